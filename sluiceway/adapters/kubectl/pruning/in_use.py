"""ConfigMaps, Secrets and claims that left the manifests while pods may still need them (decision 0122).

A generator gives a ConfigMap or Secret a new name with each change, and the old pods read the old one until their
rollout is over. So that one goes with a later deploy, unless the stack waits for the rollout.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Any

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import names_file
from sluiceway.adapters.kubectl.cluster.readings import Pairing
from sluiceway.adapters.kubectl.commands import NAMED
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, as_mapping, as_string
from sluiceway.adapters.kubernetes.waiting.pods import (
    may_have_old_pods,
    replaces_pods,
    workload_addresses,
)
from sluiceway.model.reasons import Reason

_HASHED = re.compile(r"(.+)-(?:([2456789bcdfghkmt]{10})|(?=\d*[a-f])[0-9a-f]{8,64})")
"""A name that ends in a hash, as kustomize and ``kubectl create --append-hash`` write one, or in hex."""

WAY_OUT = (
    "New pods may need the very volume, port or quota that old objects hold. Then a deploy without the wait gets out: "
    "--no-wait, or wait: false"
)

_LATER = "It goes with the next deploy that has something else to do"
_AFTERWARDS = "It goes with a later deploy, when nothing does"
_REFERENCES = {
    **dict.fromkeys(("configMap", "configMapRef", "configMapKeyRef"), "ConfigMap"),
    **dict.fromkeys(
        ("secret", "secretRef", "secretKeyRef", "secretName", "imagePullSecrets"), "Secret"
    ),
    "nodePublishSecretRef": "Secret",
    "serviceAccountName": "ServiceAccount",
    "claimName": "PersistentVolumeClaim",
}
"""The fields of a pod that name an object of its namespace, themselves or in their ``name``, and its kind."""


def generated_from(live: LiveObject) -> str | None:
    """Return the address of a generated ConfigMap or Secret without its hash; None of any other object."""
    found = (
        _HASHED.fullmatch(live.address)
        if live.kind in ("ConfigMap", "Secret") and not live.group
        else None
    )
    return found[1] if found else None


def generated_among(candidates: Iterable[Candidate], manifests: Iterable[Manifest]) -> set[str]:
    """Return the addresses of the generated ones. People end names in hex too: such a one needs a successor."""
    stems = {(m.kind, found[1]) for m in manifests if (found := _HASHED.fullmatch(m.name))}
    hashed = (
        (c.live, _HASHED.fullmatch(c.live.name)) for c in candidates if generated_from(c.live)
    )
    return {
        live.address
        for live, found in hashed
        if found and (found[2] or (live.kind, found[1]) in stems)
    }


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
                _kept(
                    candidate,
                    f"it is generated, and the pods that {user} had so far read it. {_AFTERWARDS}",
                )
            )
        elif not busy or candidate.live.address in replaced:
            notes.append(_kept(candidate, f"it is generated, and pods may still read it. {_LATER}"))
        else:
            due.append(candidate)
    if not kubectl.manifests:  # the whole stack goes, so there is no later deploy
        return due, notes
    unread = _unread(kubectl, due, pairing, ())  # a rollout can hang for longer than one deploy
    return unread if isinstance(unread, Reason) else (unread[0], [*notes, *unread[1]])


def generated_after_wait(
    kubectl: Kubectl, generated: Sequence[Candidate], pairing: Pairing, deletes: Sequence[Candidate]
) -> tuple[list[Candidate], list[str]] | Reason:
    """Return the same for a stack that waits: the pods that its rollouts and ``deletes`` end don't count."""
    if not kubectl.manifests:
        return list(generated), []
    users = _users(_as_stated(each.manifest, each.live or each.created) for each in pairing.pairs)
    notes = [
        _kept(it, f"{user} refers to it")
        for it in generated
        if (user := users.get(it.live.address))
    ]
    ending = _rolled_out(pairing) | {each.live.address for each in deletes}
    unread = _unread(
        kubectl, [each for each in generated if each.live.address not in users], pairing, ending
    )
    return unread if isinstance(unread, Reason) else (unread[0], [*notes, *unread[1]])


def still_read(
    kubectl: Kubectl,
    generated: Sequence[Candidate],
    deletes: Iterable[LiveObject],
    workloads: Iterable[LiveObject],
    *,
    waited: bool,
) -> dict[str, str] | Reason:
    """Return, right before the delete, a note for each generated object that stays after all, by address.

    Where pods may not be listed, the set's ``workloads`` are read again: one may have been paused during the wait.
    """
    readers = _readers(
        kubectl, generated if kubectl.manifests else (), {live.address for live in deletes}
    )
    if isinstance(readers, Reason):
        return readers
    pods, denied = readers
    unsure = [each for each in generated if each.live.namespace in denied]
    if waited:
        now = _read_again(
            kubectl,
            [live for live in workloads if live.group == "apps" and live.namespace in denied],
        )
        if isinstance(now, Reason):
            return now
        kept = _in_doubt(unsure, now, {})
    else:
        kept = {
            it.live.address: _kept(it, f"old pods may still read it. {_AFTERWARDS}")
            for it in unsure
        }
    return kept | {
        it.live.address: _kept(it, f"{pod} still reads it. {_AFTERWARDS}")
        for it in generated
        if (pod := pods.get(it.live.address))
    }


def still_needed(deletes: Sequence[Candidate], pairing: Pairing, *, waits: bool) -> Iterator[str]:
    """Yield a warning for each delete that the manifests refer to, or old pods that the deploy doesn't wait out."""
    safe = _rolled_out(pairing) if waits else set()
    stated = _users(_as_stated(pair.manifest, pair.live or pair.created) for pair in pairing.pairs)
    users = _users(live for live in pairing.live if live.address not in safe)
    for address in (candidate.live.address for candidate in deletes):
        if address in stated:
            yield (
                f"{address} is deleted, but {stated[address]} in the manifests still refers to it: new pods that "
                "require it will not start. Put it back, or remove the reference"
            )
        elif address in users:
            yield (
                f"{address} is deleted, and {users[address]} referred to it so far: its pods may need it, at least "
                "until a rollout is over. Taking it out one deploy later is safer"
            )


def _unread(
    kubectl: Kubectl, generated: Sequence[Candidate], pairing: Pairing, ending: Collection[str]
) -> tuple[list[Candidate], list[str]] | Reason:
    """Return those that no pod reads, and notes on the rest. Where pods may not be listed, their workloads tell."""
    readers = _readers(kubectl, generated, ending)
    if isinstance(readers, Reason):
        return readers
    pods, denied = readers
    safe = _rolled_out(pairing)
    lasting = [
        live for live in pairing.live if live.namespace in denied and live.address not in safe
    ]
    kept = _in_doubt(generated, lasting, _users(lasting))
    due = [
        each
        for each in generated
        if each.live.address not in pods and each.live.address not in kept
    ]
    going = {each.live.namespace for each in due}
    notes = [
        f"the pods of {namespace} can't be listed, so whether one still reads a generated object that goes "
        "can't be told"
        for namespace in denied
        if namespace in going
    ]
    notes += (
        _kept(it, f"{pod} still reads it. {_AFTERWARDS}")
        for it in generated
        if (pod := pods.get(it.live.address))
    )
    return due, [*notes, *kept.values()]


def _in_doubt(
    generated: Iterable[Candidate], workloads: Iterable[LiveObject], users: dict[str, str]
) -> dict[str, str]:
    """Return a note, by address, for each that has a user, or a workload with old pods beside it.

    What old pods read no longer stands in their workload, so it may be any object of their namespace.
    """
    behind = {live.namespace: live.address for live in workloads if may_have_old_pods(live)}
    return {
        it.live.address: _kept(
            it, f"pods can't be listed, and old ones of {user} may still read it. {_AFTERWARDS}"
        )
        for it in generated
        if (user := users.get(it.live.address) or behind.get(it.live.namespace))
    }


def _read_again(kubectl: Kubectl, workloads: Sequence[LiveObject]) -> list[LiveObject] | Reason:
    if not workloads:
        return []
    kubectl.commands.write(NAMED, names_file(map(ObjectRef.of, workloads)))
    return kubectl.get(kubectl.commands.get_status(NAMED), "the status", "kubectl get")


def _readers(
    kubectl: Kubectl, generated: Iterable[Candidate], ending: Collection[str]
) -> tuple[dict[str, str], list[str]] | Reason:
    """Return a pod by the address of what it reads, and the namespaces whose pods may not be listed.

    The pods of the workloads that are ``ending`` them are left out.
    """
    readers: dict[str, str] = {}
    denied = []
    for namespace in dict.fromkeys(candidate.live.namespace or "" for candidate in generated):
        pods = kubectl.get(kubectl.commands.get_pods(namespace), "the pods", "kubectl get pods")
        if not isinstance(pods, Reason):
            staying = (
                pod
                for pod in pods
                if not any(it in ending for it in (pod.address, *workload_addresses(pod)))
            )
            readers |= _users(pod for pod in staying if not pod.deletion_time)
        elif pods.detail == "denied":
            denied.append(namespace)
        else:
            return pods
    return readers, denied


def _rolled_out(pairing: Pairing) -> set[str]:
    """Return the addresses of the workloads of which no old pod is left after the wait."""
    known = (
        (each.address, each.live, LiveObject(each.manifest.tree))
        for each in pairing.pairs
        if each.live
    )
    return {
        address
        for address, live, stated in known
        if live and replaces_pods(live) and replaces_pods(stated)
    }


def _as_stated(manifest: Manifest, live: LiveObject | None) -> LiveObject:
    """Return what a manifest states, in the namespace that the cluster gives it."""
    return LiveObject({**manifest.tree, "metadata": live.metadata} if live else manifest.tree)


def _replaced(generated: Iterable[Candidate], pairing: Pairing, users: dict[str, str]) -> set[str]:
    """Return those whose successor this deploy makes: of each generator the one in use, else the newest."""

    def age(live: LiveObject) -> tuple[bool, str, str]:
        return (
            live.address in users,
            as_string(live.metadata.get("creationTimestamp")),
            live.resource_version.zfill(20),
        )

    newest = {
        generated_from(live): live.address
        for live in sorted((each.live for each in generated), key=age)
    }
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
    for key, child in as_mapping(node).items():
        yield from _references(child, kind if key == "name" else _REFERENCES.get(key, ""))
