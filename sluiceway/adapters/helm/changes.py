"""Merges and subtracts the changes that different comparisons report for the same object.

Changes come from the code, from the diff plugin and from the live objects. A change has *keys*,
which are paths with list indexes and go into the hash, and *edits*, which name list items and are
what a user reads. The same item can have a different index in each comparison, so only edits can
be matched reliably inside a list.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from sluiceway.model.changes import Change, Edit, Holder
from sluiceway.model.order import natural_key, sort_by_code_unit, sorted_unique
from sluiceway.model.paths import ancestors, is_within, write_path
from sluiceway.model.sides import FieldSides


def merge_changes(*sources: Iterable[Change]) -> list[Change]:
    """Return one change for each object. Two updates are combined; otherwise the later one wins."""
    merged: dict[str, Change] = {}
    for changes in sources:
        for change in changes:
            earlier = merged.get(change.address)
            if earlier and earlier.op == change.op == "update":
                merged[change.address] = _merge_updates(earlier, change)
            else:
                merged[change.address] = change
    return list(merged.values())


def _merge_updates(first: Change, second: Change) -> Change:
    values = {value.path: value for value in (*first.values, *second.values)}
    return replace(
        second,
        changed_keys=sorted_unique((*first.changed_keys, *second.changed_keys)),
        values=tuple(values[path] for path in sort_by_code_unit(values)),
        edits=_merge_edits(first.edits, second.edits),
        holders=tuple(dict.fromkeys((*first.holders, *second.holders))),
        old_values=(*first.old_values, *second.old_values),
        sides=tuple((_index_sides(first) | _index_sides(second)).values()) or None,
    )


def _index_sides(change: Change) -> dict[str, FieldSides]:
    return {write_path(side.path): side for side in change.sides or ()}


def _merge_edits(first: Sequence[Edit], second: Sequence[Edit]) -> tuple[Edit, ...]:
    """Return all edits. If two have the same path, the second is kept and gets the keys of both."""
    first_keys = {edit.path: edit.keys for edit in first}
    second_paths = {edit.path for edit in second}

    merged = [edit for edit in first if edit.path not in second_paths]
    for edit in second:
        keys = sorted_unique((*first_keys.get(edit.path, ()), *edit.keys))
        merged.append(replace(edit, keys=keys))
    return tuple(sorted(merged, key=lambda edit: natural_key(edit.path)))


def subtract_paths(changes: Iterable[Change], known: Iterable[Change]) -> list[Change]:
    """Remove the keys that the ``known`` changes cover. Updates that become empty are dropped."""
    known_keys = {change.address: set(change.changed_keys) for change in known}
    remaining = []
    for change in changes:
        covered = known_keys.get(change.address, ())
        keys = {key for key in change.changed_keys if not is_within(key, covered)}
        if not keys and change.op == "update":
            continue
        edits = tuple(
            replace(edit, keys=sorted_unique(keys.intersection(edit.keys)))
            for edit in change.edits
            if not edit.keys or not keys.isdisjoint(edit.keys)
        )
        remaining.append(replace(change, changed_keys=sorted_unique(keys), edits=edits))
    return remaining


def subtract_edits(changes: Iterable[Change], known: Iterable[Change]) -> list[Change]:
    """Remove the edits that the ``known`` changes explain, whatever index a list item has there."""
    known_edits_by_address = {change.address: change.edits for change in known}
    remaining = []
    for change in changes:
        known_edits = known_edits_by_address.get(change.address, ())
        explained = set(_find_overlapping_edits(change.edits, known_edits))
        explained -= _find_restored_items(change.edits, known_edits)

        edits = tuple(edit for edit in change.edits if edit not in explained)
        keys = _keys_without_edits(change) | _collect_keys(edits)
        if keys or change.op != "update":
            remaining.append(replace(change, changed_keys=sorted_unique(keys), edits=edits))
    return remaining


def with_live_values(changes: Iterable[Change], live_changes: Sequence[Change]) -> Iterator[Change]:
    """Make each edit show the live value as its old value, if that differs from the stored one."""
    live_edits = {
        (change.address, edit.path): edit for change in live_changes for edit in change.edits
    }
    live_sides = {
        (change.address, path): side
        for change in live_changes
        for path, side in _index_sides(change).items()
    }
    for change in changes:
        sides = [
            _with_live_value(side, live_sides.get((change.address, path), side))
            for path, side in _index_sides(change).items()
        ]
        edits = []
        for edit in change.edits:
            live_edit = live_edits.get((change.address, edit.path), edit)
            edits.append(replace(live_edit, keys=edit.keys))
        yield replace(change, edits=tuple(edits), sides=tuple(sides) or None)


def _with_live_value(side: FieldSides, live_side: FieldSides) -> FieldSides:
    is_next_to_secret = side.is_next_to_secret or live_side.is_next_to_secret
    return replace(side, before=live_side.before, is_next_to_secret=is_next_to_secret)


def with_owners(changes: Iterable[Change], live_changes: Iterable[Change]) -> Iterator[Change]:
    """Give each change those field managers from ``live_changes`` that own a part of it."""
    # Several of the live changes can list the same manager, each with other fields.
    entries_by_address: dict[str, dict[Holder, list[Holder]]] = defaultdict(dict)
    for change in live_changes:
        for owner in change.holders:
            manager = replace(owner, keys=(), edits=())
            entries_by_address[change.address].setdefault(manager, []).append(owner)

    for change in changes:
        if change.tracking:
            # A takeover already lists its previous owners.
            yield change
            continue
        managers = entries_by_address[change.address].values()
        owners = [_restrict_owner(entries, change) for entries in managers]
        yield replace(change, holders=tuple(owner for owner in owners if owner.keys))


def _restrict_owner(entries: Sequence[Holder], change: Change) -> Holder:
    """Combine the entries of one manager, and keep only what it owns of ``change``."""
    owned_edits = [edit for entry in entries for edit in entry.edits]
    edits = _find_overlapping_edits(change.edits, owned_edits)

    unexplained_keys = _keys_without_edits(change)
    keys = {key for entry in entries for key in entry.keys if is_within(key, unexplained_keys)}
    return replace(entries[0], keys=sorted_unique(keys | _collect_keys(edits)), edits=edits)


def _find_overlapping_edits(edits: Iterable[Edit], others: Sequence[Edit]) -> tuple[Edit, ...]:
    """Return the edits at, below or above one of ``others``. A reorder only overlaps a reorder."""
    reordered_paths = {other.path for other in others if other.op == "reorder"}
    changed_paths = {other.path for other in others if other.op != "reorder"}
    parent_paths = {parent for path in changed_paths for parent in ancestors(path)}

    def overlaps(edit: Edit) -> bool:
        if edit.op == "reorder":
            return edit.path in reordered_paths
        return edit.path in parent_paths or is_within(edit.path, changed_paths)

    return tuple(filter(overlaps, edits))


def _find_restored_items(edits: Iterable[Edit], known_edits: Sequence[Edit]) -> set[Edit]:
    """Return the edits that add a whole list item, of which the known edits change only a part."""
    known_paths = {edit.path for edit in known_edits}
    return {
        edit
        for edit in edits
        if edit.op == "add" and edit.path.endswith("]") and not is_within(edit.path, known_paths)
    }


def _keys_without_edits(change: Change) -> set[str]:
    return set(change.changed_keys) - _collect_keys(change.edits)


def _collect_keys(edits: Iterable[Edit]) -> set[str]:
    return {key for edit in edits for key in edit.keys}
