"""ConfigMaps, Secrets and claims that left the manifests while pods may still need them (decision 0122).

A generator gives a ConfigMap or Secret a new name with each change, and the old pods read the old one until their
rollout is over. So that one goes with a later deploy.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.readings import Pairing
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.objects import LiveObject, mapping, text
from sluiceway.model.reasons import Reason

_HASHED = re.compile(r"(.+)-(?:([2456789bcdfghkmt]{10})|(?=\d*[a-f])[0-9a-f]{8,64})")
"""A name that ends in a hash, as kustomize and ``kubectl create --append-hash`` write one, or in hex."""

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


def generated_from(live: LiveObject) -> str | None:
    """Return the address of a generated ConfigMap or Secret without its hash; None of any other object."""
    found = _HASHED.fullmatch(live.address) if live.kind in ("ConfigMap", "Secret") and not live.group else None
    return found[1] if found else None


def generated_among(candidates: Iterable[Candidate], manifests: Iterable[Manifest]) -> set[str]:
    """Return the addresses of the generated ones. People end names in hex too: such a one needs a successor."""
    stems = {(m.kind, found[1]) for m in manifests if (found := _HASHED.fullmatch(m.name))}
    hashed = ((c.live, _HASHED.fullmatch(c.live.name)) for c in candidates if generated_from(c.live))
    return {live.address for live, found in hashed if found and (found[2] or (live.kind, found[1]) in stems)}


def generated_due(
    kubectl: Kubectl, generated: Sequence[Candidate], pairing: Pairing, *, busy: bool
) -> tuple[list[Candidate], list[str]] | Reason:
    """Return the generated objects that may go now, and notes on the rest. None does unless the deploy is ``busy``."""
    users = _users(pairing.live) if busy else {}
    replaced = _replaced(generated, pairing, users)
    due, notes = [], []
    for candidate in generated:
        if user := users.get(candidate.live.address):
            notes.append(
                _kept(candidate, f"it is generated, and the pods that {user} had so far read it. {_AFTERWARDS}")
            )
        elif not busy or candidate.live.address in replaced:
            notes.append(_kept(candidate, f"it is generated, and pods may still read it. {_LATER}"))
        else:
            due.append(candidate)
    if not kubectl.manifests:  # the whole stack goes, so there is no later deploy
        return due, notes
    readers: dict[str, str] = {}  # a rollout can hang for longer than one deploy
    for namespace in dict.fromkeys(candidate.live.namespace or "" for candidate in due):
        pods = kubectl.get(kubectl.commands.get_pods(namespace), "the pods", "kubectl get pods")
        if not isinstance(pods, Reason):
            readers |= _users(pod for pod in pods if not pod.deletion_time)
        elif pods.detail == "denied":
            notes.append(
                f"the pods of {namespace} can't be listed, so whether one still reads a generated object that goes "
                "can't be told"
            )
        else:
            return pods
    notes += (
        _kept(each, f"{pod} still reads it. {_AFTERWARDS}") for each in due if (pod := readers.get(each.live.address))
    )
    return [each for each in due if each.live.address not in readers], notes


def still_needed(deletes: Sequence[Candidate], pairing: Pairing) -> Iterator[str]:
    """Yield a warning for each delete that a live object of the set refers to."""
    users = _users(pairing.live)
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
