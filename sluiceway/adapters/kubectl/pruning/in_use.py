"""Finds out which ConfigMaps, Secrets, ServiceAccounts and volume claims pods still refer to."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from sluiceway.adapters.kubectl.cluster.readings import Pairing
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.waiting.pods import replaces_pods

NO_WAIT_ADVICE = (
    "New pods may need a volume, port or quota that the old objects still use. In that case, "
    "deploy without waiting: --no-wait, or wait: false"
)

_REFERENCED_KINDS = {
    "configMap": "ConfigMap",
    "configMapRef": "ConfigMap",
    "configMapKeyRef": "ConfigMap",
    "secret": "Secret",
    "secretRef": "Secret",
    "secretKeyRef": "Secret",
    "secretName": "Secret",
    "imagePullSecrets": "Secret",
    "nodePublishSecretRef": "Secret",
    "serviceAccountName": "ServiceAccount",
    "claimName": "PersistentVolumeClaim",
}
"""The fields of a pod that name an object in its namespace, directly or by their ``name``."""


def warn_of_references(
    deletes: Sequence[Candidate], pairing: Pairing, *, waits: bool
) -> Iterator[str]:
    """Yield a note for each delete that a manifest refers to, or that old pods may still use."""
    replaced_workloads = find_fully_replaced_workloads(pairing) if waits else set()
    declared_users = find_declared_users(pairing)
    live_users = find_users(live for live in pairing.live if live.address not in replaced_workloads)

    for candidate in deletes:
        address = candidate.address
        if address in declared_users:
            yield (
                f"{address} is deleted, but {declared_users[address]} in the manifests still "
                "refers to it: new pods that require it will not start. Put it back, or remove "
                "the reference"
            )
        elif address in live_users:
            yield (
                f"{address} is deleted, and {live_users[address]} referred to it so far: its pods "
                "may need it, at least until a rollout is over. Taking it out one deploy later "
                "is safer"
            )


def find_users(objects: Iterable[LiveObject]) -> dict[str, str]:
    """Map the address of each referenced object to the address of one object that refers to it."""
    users = {}
    for live in objects:
        for kind, name in _find_references(live.tree.get("spec")):
            users[f"{kind}/{live.namespace}/{name}"] = live.address
    return users


def find_declared_users(pairing: Pairing) -> dict[str, str]:
    """Like ``find_users``, for the manifests instead of the live objects."""
    declared_objects = []
    for pair in pairing.pairs:
        tree = pair.manifest.tree
        # The cluster's metadata includes the namespace, which the manifest may omit.
        if pair.live_or_created:
            tree = {**tree, "metadata": pair.live_or_created.metadata}
        declared_objects.append(LiveObject(tree))
    return find_users(declared_objects)


def find_fully_replaced_workloads(pairing: Pairing) -> set[str]:
    """Return the addresses of the workloads that have no old pod left after a wait."""
    return {
        pair.address
        for pair in pairing.pairs
        if pair.live and replaces_pods(pair.live) and replaces_pods(LiveObject(pair.manifest.tree))
    }


def _find_references(node: Any, kind: str = "") -> Iterator[tuple[str, str]]:
    """Yield the kind and name of each reference. ``kind`` is what a name at ``node`` would mean."""
    if isinstance(node, str) and kind:
        yield kind, node
    elif isinstance(node, list):
        for item in node:
            yield from _find_references(item, kind)
    elif isinstance(node, dict):
        for key, child in node.items():
            child_kind = kind if key == "name" else _REFERENCED_KINDS.get(key, "")
            yield from _find_references(child, child_kind)
