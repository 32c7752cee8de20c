"""Lists the PersistentVolumeClaims of StatefulSets.

The cluster creates these claims, so they are in no release. But depending on its retention policy,
deleting a StatefulSet or scaling it down deletes them, and their data.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.kubernetes.objects import ObjectRef, as_list, as_string
from sluiceway.model.trees import get_at_path

_MAX_REPLICAS = 100
_RETENTION_POLICY_PATH = ("spec", "persistentVolumeClaimRetentionPolicy")


def list_claims(manifests: Iterable[ChartManifest]) -> Iterator[ObjectRef]:
    """Yield the claims that the StatefulSets among ``manifests`` create."""
    for manifest in _index_stateful_sets(manifests).values():
        stateful_set = manifest.object
        spec = stateful_set.spec
        first_ordinal = _as_int(get_at_path(spec, ("ordinals", "start")), default=0)
        replicas = min(_as_int(spec.get("replicas"), default=1), _MAX_REPLICAS)

        for template in as_list(spec.get("volumeClaimTemplates")):
            template_name = as_string(get_at_path(template, ("metadata", "name")))
            for ordinal in range(first_ordinal, first_ordinal + replicas):
                name = f"{template_name}-{stateful_set.name}-{ordinal}"
                yield ObjectRef("v1", "PersistentVolumeClaim", stateful_set.namespace, name)


def find_deleted_claims(
    before: Iterable[ChartManifest], after: Iterable[ChartManifest]
) -> Iterator[ObjectRef]:
    """Yield the claims that are deleted if a release changes from ``before`` to ``after``."""
    new_sets = _index_stateful_sets(after)
    for address, old in _index_stateful_sets(before).items():
        if new := new_sets.get(address):
            policy = get_at_path(new.tree, (*_RETENTION_POLICY_PATH, "whenScaled"))
        else:
            policy = get_at_path(old.tree, (*_RETENTION_POLICY_PATH, "whenDeleted"))

        if policy == "Delete":
            remaining = set(list_claims([new])) if new else set()
            yield from (claim for claim in list_claims([old]) if claim not in remaining)


def _index_stateful_sets(manifests: Iterable[ChartManifest]) -> dict[str, ChartManifest]:
    return {
        manifest.address: manifest
        for manifest in manifests
        if manifest.group_kind == ("apps", "StatefulSet")
    }


def _as_int(node: Any, default: int) -> int:
    return node if type(node) is int else default
