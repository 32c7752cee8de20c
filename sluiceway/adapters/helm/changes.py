"""Joins and subtracts the changes that several readings give of one object: the code's, the plugin's, the cluster's."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from sluiceway.model.changes import Change, Edit, Holder
from sluiceway.model.order import natural_key, sort_by_code_unit, sorted_unique
from sluiceway.model.paths import ancestors, is_within


def joined(*sides: Iterable[Change]) -> list[Change]:
    """Return one change for each object: two updates become one, else the later one counts."""
    found: dict[str, Change] = {}
    for change in (change for side in sides for change in side):
        first = found.get(change.address)
        found[change.address] = (
            _both(first, change) if first and first.op == change.op == "update" else change
        )
    return list(found.values())


def without_paths_of(changes: Iterable[Change], known: Sequence[Change]) -> Iterator[Change]:
    """Yield the changes with only those paths that the ``known`` ones do not cover."""
    covered = {change.address: set(change.changed_keys) for change in known}
    for change in changes:
        keys = {
            key
            for key in change.changed_keys
            if not is_within(key, covered.get(change.address, ()))
        }
        kept = (it for it in change.edits if not it.keys or not keys.isdisjoint(it.keys))
        edits = tuple(replace(it, keys=sorted_unique(keys.intersection(it.keys))) for it in kept)
        if keys or change.op != "update":
            yield replace(change, changed_keys=sorted_unique(keys), edits=edits)


def without_edits_of(changes: Iterable[Change], known: Sequence[Change]) -> Iterator[Change]:
    """Yield the changes without the lines of the ``known`` ones, at whatever index those have an item."""
    lines = {change.address: change.edits for change in known}
    for change in changes:
        known_edits = lines.get(change.address, ())
        explained = set(_touching(change.edits, known_edits)) - _missing_items(
            change.edits, known_edits
        )
        edits = tuple(edit for edit in change.edits if edit not in explained)
        keys = _without_lines(change).union(*(it.keys for it in edits))
        if keys or change.op != "update":
            yield replace(change, changed_keys=sorted_unique(keys), edits=edits)


def with_live_values(changes: Iterable[Change], held: Iterable[Change]) -> Iterator[Change]:
    """Yield the code's changes. A line that ``held`` has too starts from the cluster's value, not the stored one."""
    live = {(change.address, it.path): it for change in held for it in change.edits}
    for change in changes:
        edits = (
            replace(live.get((change.address, it.path), it), keys=it.keys) for it in change.edits
        )
        yield replace(change, edits=tuple(edits))


def with_holders(changes: Iterable[Change], held: Iterable[Change]) -> Iterator[Change]:
    """Yield the changes, each with those holders of ``held`` that hold some of it. A take-over has its own."""
    holders: dict[str, dict[Holder, list[Holder]]] = {}
    for change in held:
        for it in change.holders:
            holders.setdefault(change.address, {}).setdefault(
                replace(it, keys=(), edits=()), []
            ).append(it)
    for change in changes:
        shares = (_share(change, same) for same in holders.get(change.address, {}).values())
        yield (
            change
            if change.tracking
            else replace(change, holders=tuple(it for it in shares if it.keys))
        )


def _share(change: Change, same: Sequence[Holder]) -> Holder:
    """Return what one manager holds of a change. Lines go by names: each reading counts the items of another list."""
    edits = _touching(change.edits, [edit for it in same for edit in it.edits])
    bare = _without_lines(change)
    keys = [key for it in same for key in it.keys if is_within(key, bare)]
    return replace(
        same[0], keys=sorted_unique([*keys, *(key for it in edits for key in it.keys)]), edits=edits
    )


def _touching(edits: Iterable[Edit], others: Sequence[Edit]) -> tuple[Edit, ...]:
    """Return the edits at, in or around one of ``others``. The order of a list touches none of its items."""
    orders = {it.path for it in others if it.op == "reorder"}
    paths = {it.path for it in others if it.op != "reorder"}
    around = {place for path in paths for place in ancestors(path)}
    return tuple(
        it
        for it in edits
        if (
            it.path in orders
            if it.op == "reorder"
            else it.path in around or is_within(it.path, paths)
        )
    )


def _missing_items(edits: Iterable[Edit], known: Sequence[Edit]) -> set[Edit]:
    """Return the edits that put back a list item, of which the ``known`` ones change only a part."""
    paths = {edit.path for edit in known}
    return {
        edit
        for edit in edits
        if edit.op == "add" and edit.path.endswith("]") and not is_within(edit.path, paths)
    }


def _without_lines(change: Change) -> set[str]:
    return set(change.changed_keys).difference(*(it.keys for it in change.edits))


def _both(first: Change, second: Change) -> Change:
    values = {value.path: value for value in (*first.values, *second.values)}
    return replace(
        second,
        changed_keys=sorted_unique((*first.changed_keys, *second.changed_keys)),
        values=tuple(values[path] for path in sort_by_code_unit(values)),
        edits=_lines(first.edits, second.edits),
        holders=tuple(dict.fromkeys((*first.holders, *second.holders))),
    )


def _lines(first: Sequence[Edit], second: Sequence[Edit]) -> tuple[Edit, ...]:
    """Return the edits of both; where both have one at a path, the second one stands for the keys of both."""
    keys, paths = {it.path: it.keys for it in first}, {it.path for it in second}
    later = (replace(it, keys=sorted_unique((*keys.get(it.path, ()), *it.keys))) for it in second)
    return tuple(
        sorted(
            (*(it for it in first if it.path not in paths), *later),
            key=lambda it: natural_key(it.path),
        )
    )
