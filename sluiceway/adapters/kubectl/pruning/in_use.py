"""What left the manifests while pods may still need it (decision 0122).

A generator gives a ConfigMap or Secret a new name with each change, and the old pods read the old one until their
rollout is over. So that one goes with a later deploy.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.json_output import read_objects
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests.rendering import Rendered
from sluiceway.adapters.kubectl.pairing import Pairing
from sluiceway.adapters.kubectl.pruning import rules
from sluiceway.adapters.kubectl.pruning.candidates import Stocktaking, read_holders, surroundings
from sluiceway.adapters.kubectl.pruning.rules import Candidate, Judgement, generated_from
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.objects import LiveObject, mapping, text
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure

_LATER = "It goes with the next deploy that has something else to do"
_AFTERWARDS = "It goes with a later deploy, when nothing does"

_REFERENCES = {
    **dict.fromkeys(("configMap", "configMapRef", "configMapKeyRef"), "ConfigMap"),
    **dict.fromkeys(("secret", "secretRef", "secretKeyRef", "secretName", "imagePullSecrets"), "Secret"),
    "nodePublishSecretRef": "Secret",
    "serviceAccountName": "ServiceAccount",
    "claimName": "PersistentVolumeClaim",
}
"""The fields of a pod that name an object of its namespace, themselves or in their ``name``, and its kind."""


def judge_generated(
    session: Session, stock: Stocktaking, rendered: Rendered, pairing: Pairing, *, busy: bool
) -> Judgement | Failure:
    """Tell which generated objects go with this deploy. None does unless it is ``busy`` with something else."""
    users = _users(pair.live for pair in pairing.pairs if pair.live) if busy else {}
    replaced = _replaced(stock.generated, pairing, users)
    due, notes = [], []
    for candidate in stock.generated:
        if user := users.get(candidate.live.address):
            notes.append(
                _kept(candidate, f"it is generated, and the pods that {user} had so far read it. {_AFTERWARDS}")
            )
        elif not busy or candidate.live.address in replaced:
            notes.append(_kept(candidate, f"it is generated, and pods may still read it. {_LATER}"))
        else:
            due.append(candidate)
    if not due:
        return Judgement(notes=tuple(notes))
    # Where the whole stack goes there is no later deploy.
    unread = _unread(session, due) if rendered.manifests else Judgement(tuple(due))
    if isinstance(unread, Failure):
        return unread
    holders = read_holders(session, stock.inventory, unread.deletes)
    if isinstance(holders, Failure):
        return holders
    judged = rules.judge(unread.deletes, surroundings(session, stock.inventory, rendered, holders))
    return Judgement(judged.deletes, notes=(*notes, *unread.notes, *holders.notes, *judged.notes))


def still_needed(deletes: Sequence[Candidate], pairing: Pairing) -> Iterator[str]:
    """Yield a warning for each delete that a live object of the set refers to."""
    users = _users(pair.live for pair in pairing.pairs if pair.live)
    for address in (candidate.live.address for candidate in deletes):
        if address in users:
            yield (
                f"{address} is deleted, and {users[address]} referred to it so far: its pods may need it, at least "
                "until a rollout is over. Taking it out one deploy later is safer"
            )


def _replaced(generated: Iterable[Candidate], pairing: Pairing, users: dict[str, str]) -> set[str]:
    """Return those whose successor this deploy makes: of each generator the one in use, else the newest."""

    def age(live: LiveObject) -> tuple[bool, str, str]:
        return live.address in users, text(live.metadata.get("creationTimestamp")), live.resource_version.zfill(20)

    newest = {generated_from(live): live.address for live in sorted((each.live for each in generated), key=age)}
    made = {generated_from(pair.created) for pair in pairing.pairs if pair.created}
    return {address for generator, address in newest.items() if generator in made}


def _unread(session: Session, due: list[Candidate]) -> Judgement | Failure:
    """Return as deletes those that no pod on a node reads: a rollout can hang for longer than one deploy."""
    users: dict[str, str] = {}
    notes = []
    for namespace in dict.fromkeys(candidate.live.namespace or "" for candidate in due):
        outcome = session.place.runner.run(session.commands.pods(namespace))
        pods = read_objects(outcome.stdout, "the pods") if succeeded(outcome) else failed(outcome, "kubectl get pods")
        if not isinstance(pods, Reason):
            users |= _users(pod for pod in pods if not pod.deletion_time)
        elif pods.detail == "denied":
            notes.append(
                f"the pods of {namespace} can't be listed, so whether one still reads a generated object that goes "
                "can't be told"
            )
        else:
            return Failure(pods)
    notes.extend(
        _kept(candidate, f"{users[candidate.live.address]} still reads it. {_AFTERWARDS}")
        for candidate in due
        if candidate.live.address in users
    )
    return Judgement(tuple(each for each in due if each.live.address not in users), notes=tuple(notes))


def _kept(candidate: Candidate, why: str) -> str:
    return f"{candidate.live.address} is no longer in the manifests and is kept for now: {why}"


def _users(objects: Iterable[LiveObject]) -> dict[str, str]:
    """Return the address of one of ``objects`` that refers to it, by the address of what is referred to."""
    return {
        f"{kind}/{live.namespace}/{name}": live.address
        for live in objects
        for kind, name in _references(live.tree.get("spec"))
    }


def _references(node: Any, kind: str = "") -> Iterator[tuple[str, str]]:
    if isinstance(node, str) and kind:
        yield kind, node
    for item in node if isinstance(node, list) else ():
        yield from _references(item, kind)
    for key, child in mapping(node).items():
        yield from _references(child, kind if key == "name" else _REFERENCES.get(key, ""))
