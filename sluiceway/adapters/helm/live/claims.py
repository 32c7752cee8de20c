"""The volume claims of StatefulSets."""

from collections.abc import Iterable, Iterator
from typing import Any

from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.kubernetes.objects import (
    ObjectRef,
    as_list,
    as_mapping,
    as_string,
)
from sluiceway.model.trees import get_at_path

_MOST_REPLICAS = 100


def claims_of(rendered: Iterable[ChartManifest]) -> Iterator[ObjectRef]:
    """Yield the volume claims that the StatefulSets among some objects create. They are in no release."""
    for live in (item.object for item in _stateful_sets(rendered).values()):
        spec = as_mapping(live.tree.get("spec"))
        first, count = (
            _number(as_mapping(spec.get("ordinals")).get("start"), 0),
            _number(spec.get("replicas"), 1),
        )
        for template in as_list(spec.get("volumeClaimTemplates")):
            name = as_string(as_mapping(as_mapping(template).get("metadata")).get("name"))
            for number in range(first, first + min(count, _MOST_REPLICAS)):
                yield ObjectRef(
                    "v1",
                    "PersistentVolumeClaim",
                    live.namespace,
                    f"{name}-{live.name}-{number}",
                )


def deleted_claims(
    before: Iterable[ChartManifest], after: Iterable[ChartManifest]
) -> Iterator[ObjectRef]:
    """Yield the claims that the cluster deletes when a release goes from one of these to the other."""
    later = _stateful_sets(after)
    for address, old in _stateful_sets(before).items():
        new = later.get(address)
        policy = (
            "spec",
            "persistentVolumeClaimRetentionPolicy",
            "whenScaled" if new else "whenDeleted",
        )
        if get_at_path((new or old).tree, policy) == "Delete":
            staying = set(claims_of([new] if new else []))
            yield from (claim for claim in claims_of([old]) if claim not in staying)


def _stateful_sets(rendered: Iterable[ChartManifest]) -> dict[str, ChartManifest]:
    return {item.address: item for item in rendered if item.group_kind == ("apps", "StatefulSet")}


def _number(node: Any, default: int) -> int:
    return node if type(node) is int else default
