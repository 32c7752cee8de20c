"""The volume claims that StatefulSets make. They are in no release, and go only where a retention policy says so."""

from collections.abc import Iterable, Iterator
from typing import Any

from sluiceway.adapters.helm.live.lookup import Named
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.kubernetes.objects import items, mapping, text
from sluiceway.model.trees import at_path

_MOST_REPLICAS = 100


def claims_of(rendered: Iterable[Item]) -> Iterator[Named]:
    """Yield the claims of the StatefulSets among some objects."""
    for live in (item.object for item in _stateful_sets(rendered).values()):
        spec = mapping(live.tree.get("spec"))
        first, count = _number(mapping(spec.get("ordinals")).get("start"), 0), _number(spec.get("replicas"), 1)
        for template in items(spec.get("volumeClaimTemplates")):
            name = text(mapping(mapping(template).get("metadata")).get("name"))
            for number in range(first, first + min(count, _MOST_REPLICAS)):
                yield Named("v1", "PersistentVolumeClaim", live.namespace or "", f"{name}-{live.name}-{number}")


def deleted_claims(before: Iterable[Item], after: Iterable[Item]) -> Iterator[Named]:
    """Yield the claims that the cluster deletes when a release goes from one of these to the other."""
    later = _stateful_sets(after)
    for address, old in _stateful_sets(before).items():
        new = later.get(address)
        policy = ("spec", "persistentVolumeClaimRetentionPolicy", "whenScaled" if new else "whenDeleted")
        if at_path((new or old).tree, policy) == "Delete":
            staying = set(claims_of([new] if new else []))
            yield from (claim for claim in claims_of([old]) if claim not in staying)


def _stateful_sets(rendered: Iterable[Item]) -> dict[str, Item]:
    return {item.address: item for item in rendered if item.group_kind == ("apps", "StatefulSet")}


def _number(node: Any, default: int) -> int:
    return node if type(node) is int else default
