"""Turns predicted field writes into the changes of a row."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sluiceway.adapters.helm.live.apply import (
    ObjectApply,
    others,
)
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.manifest_fields import ManifestField
from sluiceway.adapters.kubernetes.objects import as_list, as_mapping
from sluiceway.model.changes import Change, Holder
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, get_at_path


def as_change(
    one: ObjectApply,
    fields: Sequence[ManifestField],
    more: Mapping[Path, Any] | None = None,
    shows: Callable[[str], bool] = lambda _path: False,
) -> Change:
    """Return the update that sets ``fields`` as the chart has them, and ``more`` paths of the live object.

    Its keys count the items of a list as the manifest does. Its edits are made of the live object, which may have more.
    """
    places = dict(_places(one, fields))
    nodes = {place: it.manifest_value for place, it in places.items()} | {**(more or {})}
    after = _with(one.live.tree, nodes)
    change = object_changes.update_change(
        one.live, after, [*nodes, *object_changes.differing_paths(one.live, after)], shows
    )
    key = {
        _key(one, place): _key(one, places[place].path if place in places else place)
        for place in nodes
    }
    edits = tuple(
        replace(it, keys=sorted_unique(key[at] for at in it.keys if at in key))
        for it in change.edits
    )
    held: dict[Holder, set[str]] = defaultdict(set)
    for it in fields:
        for entry in others(it.owners):
            held[entry.to_holder()].add(_key(one, it.path))
    holders = tuple(
        replace(
            who,
            keys=sorted_unique(own),
            edits=tuple(it for it in edits if not own.isdisjoint(it.keys)),
        )
        for who, own in held.items()
    )
    named, keys = one.after.object, sorted_unique(key.values())
    return replace(
        change,
        address=named.address,
        name=named.namespaced_name,
        changed_keys=keys,
        edits=edits,
        holders=holders,
    )


def taken_over(one: ObjectApply, change: Change) -> Change:
    """Return the change of an object that the release takes over, with all from whom."""
    named = {it.manager for it in change.holders}
    rest = (entry.to_holder() for entry in one.authors if entry.manager not in named)
    return replace(
        change,
        op="update" if change.changed_keys else "none",
        tracking="import",
        holders=(*change.holders, *rest),
    )


def _key(one: ObjectApply, path: Path) -> str:
    return object_changes.format_paths(one.live, [path])[0]


def _places(
    one: ObjectApply, fields: Iterable[ManifestField]
) -> Iterator[tuple[Path, ManifestField]]:
    """Yield each field with its place in the live object. The items that a list lacks follow each other at its end."""
    ends: dict[Path, int] = {}
    for it in fields:
        above, step = it.live_path[:-1], it.live_path[-1]
        if it.live_value is MISSING and isinstance(step, int):
            step = ends.get(above, len(as_list(get_at_path(one.live.tree, above))))
            ends[above] = step + 1
        yield (*above, step), it


def _with(tree: Any, nodes: Mapping[Path, Any]) -> Any:
    """Return a tree with other nodes. A null or ``MISSING`` takes one out, and what is empty without it."""
    if () in nodes:
        return MISSING if nodes[()] is None else nodes[()]
    below: dict[Segment, dict[Path, Any]] = defaultdict(dict)
    for path, node in nodes.items():
        below[path[0]][path[1:]] = node
    is_list = any(isinstance(step, int) for step in below)
    parts: dict[Any, Any] = dict(enumerate(as_list(tree))) if is_list else dict(as_mapping(tree))
    parts |= {step: _with(parts.get(step), inside) for step, inside in below.items()}
    kept = {step: node for step, node in parts.items() if node is not MISSING}
    return (list(kept.values()) if is_list else kept) or MISSING
