"""Turns the differences between two versions of an object into edits, the lines of a row.

A change describes its differences twice. Its *keys* are the paths of all differing leaves, with
list items by index, and they go into the hash. Its *edits* are for the reviewer: one inserted
container is one edit, although it changes many keys. Each edit lists the keys that it explains.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import islice, product
from typing import Any, Literal

from sluiceway.adapters.kubernetes.objects import LiveObject, as_mapping
from sluiceway.adapters.kubernetes.sides import SideBuilder
from sluiceway.adapters.kubernetes.tree_diff import Difference, Side, TreeDiff
from sluiceway.model.changes import Change, Edit, EditOp, ShownValue
from sluiceway.model.order import natural_key, sorted_unique
from sluiceway.model.paths import Path, ancestors, is_within, write_path
from sluiceway.model.show_values import to_readable_value
from sluiceway.model.sides import FieldSides
from sluiceway.model.trees import MISSING, changed_paths

ShowsValue = Callable[[str], bool]
"""Decides whether the value at a path may be shown, as the option ``showValues`` does."""

IndexBase = Literal["before", "both"]
"""The version to whose lists the indexes in some keys refer.

It is ``both`` if the keys come from comparing the two versions index by index.
"""

_MAX_SPELLINGS = 16
_OPPOSITE_OPS: dict[EditOp, EditOp] = {"add": "remove", "remove": "add"}


def show_nothing(_path: str) -> bool:
    return False


class Edits:
    """All differences between the trees ``before`` and ``after`` a deploy of one object.

    ``live`` is that object. It shows whether this is a Secret, and provides the merge keys.
    """

    def __init__(
        self, live: LiveObject, before: Any, after: Any, shows: ShowsValue = show_nothing
    ) -> None:
        self._tree_diff = TreeDiff(live)
        self._is_secret = live.is_secret
        self._shows = shows
        self._before = before
        self._after = after
        differences = self._tree_diff.differences(Side(before), Side(after))
        self._differences = sorted(differences, key=_display_order)

    def all_edits(self, keys: Iterable[str]) -> tuple[Edit, ...]:
        """Return every edit, each with those of the changed ``keys`` that it explains."""
        assigned_keys = self._assign_keys(keys, "both")
        return tuple(
            self._build_edit(difference, assigned_keys.get(index, ()))
            for index, difference in enumerate(self._differences)
        )

    def at_keys(self, keys: Iterable[str], index_base: IndexBase) -> tuple[Edit, ...]:
        """Return only the edits that explain ``keys``, if the trees differ in more than those."""
        wanted_keys = set(keys)
        edits = []
        for difference, own_keys, is_in_wanted_list in self._select(wanted_keys, index_base):
            edit = self._build_edit(difference, own_keys)
            # Whoever wrote one field of an item that the code removes did not add the item.
            may_be_partial = index_base == "before" and not is_in_wanted_list
            if may_be_partial and _is_partial_removal(difference, wanted_keys):
                edit = replace(edit, op="change", parts=())
            edits.append(edit)
        return tuple(edits)

    def all_sides(self) -> tuple[FieldSides, ...]:
        """Return the values of every edit. A list of scalars has one side for all its edits."""
        return self._build_sides(self._differences)

    def sides_at_keys(self, keys: Iterable[str], index_base: IndexBase) -> tuple[FieldSides, ...]:
        """Return the values of the edits that :meth:`at_keys` returns."""
        selected = self._select(set(keys), index_base)
        return self._build_sides([difference for difference, _, _ in selected])

    def with_owner_edits(self, change: Change, index_base: IndexBase) -> Change:
        """Return ``change`` with each of its holders given the edits of the fields that it owns."""
        holders = tuple(
            replace(holder, edits=self.at_keys(holder.keys, index_base))
            for holder in change.holders
        )
        return replace(change, holders=holders)

    def to_drift(
        self, change: Change, index_base: IndexBase, *, with_sides: bool = False
    ) -> Change:
        """Return ``change`` as drift, with the edits that were made outside the code."""
        change = replace(change, edits=self.at_keys(change.changed_keys, index_base))
        if with_sides:
            change = replace(change, sides=self.sides_at_keys(change.changed_keys, index_base))
        return as_drift(self.with_owner_edits(change, index_base))

    def values_shown_by_name(self) -> Iterator[ShownValue]:
        """Yield the values that may be shown only because a pattern names their list item.

        Their paths use indexes, like those of all other values of a change.
        """
        for difference in self._differences:
            for leaf, value in self._shown_values(difference):
                key = write_path(leaf.path)
                if not self._shows(key):
                    yield replace(value, path=key)

    def _select(
        self, keys: set[str], index_base: IndexBase
    ) -> Iterator[tuple[Difference, Sequence[str], bool]]:
        """Yield the differences for ``keys``, each with its keys and whether its list is wanted."""
        assigned_keys = self._assign_keys(keys, index_base)
        # If all keys of an atomic list are wanted, so are all of its edits.
        wanted_lists = {
            atomic_list.new.path
            for atomic_list in self._tree_diff.atomic_lists
            if keys.issuperset(_changed_keys(atomic_list, index_base))
        }
        for index, difference in enumerate(self._differences):
            is_in_wanted_list = _starts_with_any(difference.new.path, wanted_lists)
            if is_in_wanted_list or index in assigned_keys:
                yield difference, assigned_keys.get(index, ()), is_in_wanted_list

    def _build_sides(self, differences: Sequence[Difference]) -> tuple[FieldSides, ...]:
        builder = SideBuilder(
            self._tree_diff,
            self._differences,
            before=self._before,
            after=self._after,
            is_secret=self._is_secret,
        )
        return builder.build(differences)

    def _assign_keys(self, keys: Iterable[str], index_base: IndexBase) -> dict[int, list[str]]:
        """Return the keys that each difference explains, by the index of the difference.

        A key belongs to every difference at, above or below it. If there is none, the key differs
        only because its item moved, and it belongs to the nearest difference that shifts the list.
        """
        exactly_at: dict[str, set[int]] = defaultdict(set)
        at_or_below: dict[str, set[int]] = defaultdict(set)
        shifting: dict[str, int] = {}
        for index, difference in enumerate(self._differences):
            sides = [difference.old] if index_base == "before" else [difference.old, difference.new]
            for side in sides:
                key = write_path(side.path)
                for ancestor in ancestors(key):
                    at_or_below[ancestor].add(index)
                if _shifts_items(difference, side):
                    shifting.setdefault(key, index)
                else:
                    exactly_at[key].add(index)

        assigned_keys: dict[int, list[str]] = defaultdict(list)
        for key in keys:
            indexes = set(at_or_below.get(key, ()))
            for ancestor in ancestors(key):
                indexes.update(exactly_at.get(ancestor, ()))
            if not indexes:
                shifts = [shifting[ancestor] for ancestor in ancestors(key) if ancestor in shifting]
                indexes.update(shifts[:1])
            for index in indexes:
                assigned_keys[index].append(key)
        return assigned_keys

    def _build_edit(self, difference: Difference, keys: Iterable[str]) -> Edit:
        subject = difference.subject
        # An added or removed map lists its keys, such as `limits (cpu, memory)`.
        lists_parts = (
            difference.op != "change" and isinstance(subject.path[-1], str) and not self._is_secret
        )
        return Edit(
            op=difference.op,
            path=write_path(subject.named_path),
            keys=sorted_unique(keys),
            values=tuple(value for _, value in self._shown_values(difference)),
            parts=sorted_unique(as_mapping(subject.node)) if lists_parts else (),
        )

    def _shown_values(self, difference: Difference) -> Iterator[tuple[Side, ShownValue]]:
        """Yield each leaf of a difference whose values may be shown, with those values."""
        if self._is_secret or difference.op == "reorder":
            return
        old_leaves = self._leaves_by_relative_path(difference.old)
        new_leaves = self._leaves_by_relative_path(difference.new)
        for relative_path, leaf in {**old_leaves, **new_leaves}.items():
            if relative_path:
                old = old_leaves.get(relative_path, Side(MISSING))
                new = new_leaves.get(relative_path, Side(MISSING))
            else:
                old, new = difference.old, difference.new

            # Each side must be allowed at its own path: after a shift, an index is another item.
            if not (self._may_show(old) and self._may_show(new)):
                continue
            if value := to_readable_value(write_path(leaf.named_path), old.node, new.node):
                yield leaf, value

    def _leaves_by_relative_path(self, side: Side) -> dict[Path, Side]:
        return {leaf.path[len(side.path) :]: leaf for leaf in self._tree_diff.leaves(side)}

    def _may_show(self, side: Side) -> bool:
        return side.node is MISSING or any(map(self._shows, _path_spellings(side)))


def as_drift(change: Change) -> Change:
    """Turn a deploy's change into the drift that it reverts: opposite edits, and no values.

    The sides stay as they are: what is there now, and what the repair makes of it.
    """
    holders = tuple(replace(holder, edits=_reverse(holder.edits)) for holder in change.holders)
    return replace(change, values=(), edits=_reverse(change.edits), holders=holders)


def _reverse(edits: Sequence[Edit]) -> tuple[Edit, ...]:
    return tuple(replace(edit, op=_OPPOSITE_OPS.get(edit.op, edit.op), values=()) for edit in edits)


def _display_order(difference: Difference) -> tuple[Any, bool]:
    """Sort by path, with a removal before any other edit at the same path."""
    return natural_key(write_path(difference.subject.named_path)), difference.op != "remove"


def _shifts_items(difference: Difference, side: Side) -> bool:
    """Check whether ``side`` is a list whose items move because of the difference."""
    if difference.op == "reorder":
        return True
    adds_or_removes_item = difference.op != "change" and isinstance(
        difference.subject.path[-1], int
    )
    return adds_or_removes_item and side.node is MISSING


def _is_partial_removal(difference: Difference, keys: set[str]) -> bool:
    """Check whether a difference removes a node of which ``keys`` cover only a part."""
    if difference.op != "remove":
        return False
    return not all(is_within(key, keys) for key in _changed_keys(difference, "before"))


def _changed_keys(difference: Difference, index_base: IndexBase) -> Iterator[str]:
    base = difference.old if index_base == "before" else difference.new
    return map(write_path, changed_paths(difference.old.node, difference.new.node, base.path))


def _starts_with_any(path: Path, prefixes: set[Path]) -> bool:
    return any(path[:length] in prefixes for length in range(1, len(path) + 1))


def _path_spellings(side: Side) -> Iterator[str]:
    """Return the ways to write a path, with each list item given by index or by name."""
    choices = [dict.fromkeys(pair) for pair in zip(side.path, side.named_path, strict=True)]
    mixed_paths: Iterable[Path] = islice(product(*choices), _MAX_SPELLINGS)
    return map(write_path, {side.named_path, *mixed_paths})
