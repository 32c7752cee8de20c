"""Compares two versions of an object the way a reviewer would.

List items are matched by name instead of by index, so that an inserted container is one
difference. A subtree that is added or removed is also one difference, not one for each leaf.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.kubernetes.list_items import name_items, number_duplicates, pair_by_names
from sluiceway.adapters.kubernetes.managed_fields import (
    UnreadableFields,
    managed_entries,
    merge_keys_in,
)
from sluiceway.adapters.kubernetes.objects import (
    SECRET_DATA_FIELDS,
    LiveObject,
    Tree,
    as_list,
    as_mapping,
)
from sluiceway.model.changes import EditOp
from sluiceway.model.paths import ItemName, Path, Segment
from sluiceway.model.trees import MISSING, get_at_path, is_same_tree


@dataclass(frozen=True, slots=True)
class Side:
    """A node in one of the two trees. ``node`` is ``MISSING`` if that tree lacks it."""

    node: Any = field(repr=False)
    path: Path = ()
    named_path: Path = ()
    """The same path, with the name of a list item in place of its index if it has one."""

    def child(self, segment: Segment, item_name: str = "") -> "Side":
        named_segment = ItemName(item_name) if item_name else segment
        node = get_at_path(self.node, (segment,))
        return Side(node, (*self.path, segment), (*self.named_path, named_segment))


@dataclass(frozen=True, slots=True)
class Difference:
    """One difference. For an added or removed item, the other side has the path of the list."""

    op: EditOp
    old: Side
    new: Side

    @property
    def subject(self) -> Side:
        """The side that a row names: the old one for a removal, otherwise the new one."""
        return self.old if self.op == "remove" else self.new


class TreeDiff:
    """Compares versions of the object ``live``, whose managed fields provide the merge keys.

    For a Secret, it reports neither the keys of the data nor the names of list items.
    """

    def __init__(self, live: LiveObject) -> None:
        self._live = live
        self._merge_keys_by_list: dict[Path, list[str]] = {}
        self.atomic_lists: list[Difference] = []
        """The differing lists without merge keys seen so far. Any write replaces such a list."""

    def differences(self, old: Side, new: Side) -> Iterator[Difference]:
        if is_same_tree(old.node, new.node):
            return
        difference = Difference(_edit_op(old, new), old, new)
        if not self._should_descend(difference):
            yield difference
        elif isinstance(difference.subject.node, list):
            yield from self._list_differences(old, new)
        else:
            for key in {**as_mapping(old.node), **as_mapping(new.node)}:
                yield from self.differences(old.child(key), new.child(key))

    def leaves(self, side: Side) -> Iterator[Side]:
        """Yield each scalar at or below ``side``."""
        if isinstance(side.node, dict):
            for key in side.node:
                yield from self.leaves(side.child(key))
        elif isinstance(side.node, list):
            for item in self._named_items(side):
                yield from self.leaves(item)
        elif side.node is not MISSING:
            yield side

    def item_names(self, side: Side) -> list[str]:
        """Return the names of the items of a list, or nothing if they have none."""
        return list(number_duplicates(self._item_names(side.node, side.path)))

    def name_paths(self, paths: Iterable[Path]) -> Iterator[Path]:
        """Yield paths of the live object with the names of list items in place of their indexes."""
        items_by_list: dict[Path, dict[Segment, Side]] = {}
        for path in paths:
            side = Side(self._live.tree)
            for segment in path:
                if side.path not in items_by_list and isinstance(side.node, list):
                    items_by_list[side.path] = dict(enumerate(self._named_items(side)))
                items = items_by_list.get(side.path, {})
                side = items[segment] if segment in items else side.child(segment)
            yield side.named_path

    def _should_descend(self, difference: Difference) -> bool:
        """Check whether to report the children of a node instead of the node itself."""
        node, path = difference.subject.node, difference.subject.path
        if not isinstance(node, dict | list):
            return False
        if self._live.is_secret and not SECRET_DATA_FIELDS.isdisjoint(path[:1]):
            return False
        if difference.op == "change":
            return type(difference.old.node) is type(node)

        # If a CRD loses a property, the row names the property and not just its `type`.
        is_schema_property = "openAPIV3Schema" in path and path[-2:-1] == ("properties",)
        if is_schema_property:
            return False
        # An added or removed subtree is entered only if it has a single child, or named items.
        return len(node) == 1 or bool(self._item_names(as_list(node), path))

    def _list_differences(self, old: Side, new: Side) -> Iterator[Difference]:
        if not self._merge_keys(new.path):
            self.atomic_lists.append(Difference("change", old, new))

        old_nodes, new_nodes = as_list(old.node), as_list(new.node)
        names = self._item_names([*old_nodes, *new_nodes], new.path)
        old_items = _item_sides(old, names[: len(old_nodes)])
        new_items = _item_sides(new, names[len(old_nodes) :])
        new_index_of = pair_by_names(
            old_nodes, new_nodes, names or self._limit_types([*old_nodes, *new_nodes], new.path)
        )

        kept_indexes = []
        for old_index, old_item in enumerate(old_items):
            if old_index in new_index_of:
                new_index = new_index_of[old_index]
                kept_indexes.append(new_index)
                yield from self.differences(old_item, new_items[new_index])
            else:
                yield Difference("remove", old_item, Side(MISSING, new.path, new.named_path))

        added_indexes = set(range(len(new_items))).difference(kept_indexes)
        for new_index in sorted(added_indexes):
            yield Difference("add", Side(MISSING, old.path, old.named_path), new_items[new_index])

        if kept_indexes != sorted(kept_indexes):
            yield Difference("reorder", old, new)

    def _named_items(self, side: Side) -> list[Side]:
        return _item_sides(side, self._item_names(side.node, side.path))

    def _item_names(self, items: list[Any], path: Path) -> list[str]:
        if self._live.is_secret:
            return []
        return name_items(items, path, self._merge_keys(path))

    def _limit_types(self, items: list[Any], path: Path) -> list[str]:
        """Identify the items of a LimitRange, which rows name by their index.

        Similarity can't pair them: a new ``max`` also changes the defaults copied from it.
        """
        is_limit_range = (self._live.group, self._live.kind) == ("", "LimitRange")
        return name_items(items, path, ["type"]) if is_limit_range else []

    def _merge_keys(self, path: Path) -> list[str]:
        # A nested list has the same merge keys in every item of the outer list.
        generic_path = tuple(0 if isinstance(segment, int) else segment for segment in path)
        if generic_path not in self._merge_keys_by_list:
            self._merge_keys_by_list[generic_path] = _read_merge_keys(self._live, generic_path)
        return self._merge_keys_by_list[generic_path]


def _edit_op(old: Side, new: Side) -> EditOp:
    if old.node is MISSING:
        return "add"
    return "remove" if new.node is MISSING else "change"


def _item_sides(list_side: Side, names: list[str]) -> list[Side]:
    """Return a side for each item of a list. ``names`` is empty if the items have no names."""
    unique_names = number_duplicates(names)
    indexes = range(len(as_list(list_side.node)))
    return [list_side.child(index, next(unique_names, "")) for index in indexes]


def _read_merge_keys(live: LiveObject, path: Path) -> list[str]:
    """Return the merge keys of the list at ``path``, as far as the managed fields show them."""
    field_sets: list[Tree] = [
        entry.fields for entry in managed_entries(live) if entry.api_version == live.api_version
    ]
    for segment in path:
        if isinstance(segment, int):
            field_sets = [as_mapping(item) for fields in field_sets for item in fields.values()]
        else:
            field_sets = [as_mapping(fields.get(f"f:{segment}")) for fields in field_sets]

    try:
        return sorted({name for keys in merge_keys_in(field_sets) for name in keys})
    except UnreadableFields:
        return []
