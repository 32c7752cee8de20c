"""Some fields of a live object as a change: what a deploy makes of them, and who holds them."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from sluiceway.adapters.helm.live.applying import Applying, others
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.objects import items, mapping
from sluiceway.adapters.kubernetes.stated_fields import Field
from sluiceway.model.changes import Change, Holder
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, at_path


def setting(
    one: Applying,
    fields: Sequence[Field],
    more: Mapping[Path, Any] | None = None,
    shows: Callable[[str], bool] = lambda _path: False,
) -> Change:
    """Return the update that sets ``fields`` as the chart has them, and ``more`` paths of the live object.

    Its keys count the items of a list as the manifest does. Its edits are made of the live object, which may have more.
    """
    places = dict(_places(one, fields))
    nodes = {place: it.stated for place, it in places.items()} | {**(more or {})}
    after = _with(one.live.tree, nodes)
    change = object_changes.update(one.live, after, [*nodes, *object_changes.differing(one.live, after)], shows)
    key = {_key(one, place): _key(one, places[place].path if place in places else place) for place in nodes}
    edits = tuple(replace(it, keys=sorted_unique(key[at] for at in it.keys if at in key)) for it in change.edits)
    held: dict[Holder, set[str]] = defaultdict(set)
    for field in fields:
        for entry in others(field.holders):
            held[entry.holder()].add(_key(one, field.path))
    holders = tuple(
        replace(who, keys=sorted_unique(own), edits=tuple(it for it in edits if not own.isdisjoint(it.keys)))
        for who, own in held.items()
    )
    named, keys = one.after.object, sorted_unique(key.values())
    return replace(change, address=named.address, name=named.place, changed_keys=keys, edits=edits, holders=holders)


def taken_over(one: Applying, change: Change) -> Change:
    """Return the change of an object that the release takes over, with all from whom."""
    named = {it.manager for it in change.holders}
    rest = (entry.holder() for entry in one.authors if entry.manager not in named)
    return replace(
        change, op="update" if change.changed_keys else "none", tracking="import", holders=(*change.holders, *rest)
    )


def _key(one: Applying, path: Path) -> str:
    return object_changes.keys_of(one.live, [path])[0]


def _places(one: Applying, fields: Iterable[Field]) -> Iterator[tuple[Path, Field]]:
    """Yield each field with its place in the live object. The items that a list lacks follow each other at its end."""
    ends: dict[Path, int] = {}
    for field in fields:
        above, step = field.there[:-1], field.there[-1]
        if field.live is MISSING and isinstance(step, int):
            step = ends.get(above, len(items(at_path(one.live.tree, above))))
            ends[above] = step + 1
        yield (*above, step), field


def _with(tree: Any, nodes: Mapping[Path, Any]) -> Any:
    """Return a tree with other nodes. A null or ``MISSING`` takes one out, and what is empty without it."""
    if () in nodes:
        return MISSING if nodes[()] is None else nodes[()]
    below: dict[Segment, dict[Path, Any]] = defaultdict(dict)
    for path, node in nodes.items():
        below[path[0]][path[1:]] = node
    is_list = any(isinstance(step, int) for step in below)
    parts: dict[Any, Any] = dict(enumerate(items(tree))) if is_list else dict(mapping(tree))
    parts |= {step: _with(parts.get(step), inside) for step, inside in below.items()}
    kept = {step: node for step, node in parts.items() if node is not MISSING}
    return (list(kept.values()) if is_list else kept) or MISSING
