"""Compares two trees of an object as a person would: list items by name, and an added or removed subtree once."""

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
    """A node on one side, or ``MISSING``: its ``path`` by indexes, and the same with the items that are ``named``."""

    node: Any = field(repr=False)
    path: Path = ()
    named_path: Path = ()

    def child(self, step: Segment, name: str = "") -> "Side":
        """Return the side one step further in."""
        return Side(
            get_at_path(self.node, (step,)),
            (*self.path, step),
            (*self.named_path, ItemName(name) or step),
        )


@dataclass(frozen=True, slots=True)
class Difference:
    """One thing that differs. The side that lacks an item has the path of its list."""

    op: EditOp
    old: Side
    new: Side

    @property
    def subject(self) -> Side:
        """The new side, or the old one of what is removed."""
        return self.old if self.op == "remove" else self.new


class TreeDiff:
    """Compares trees of the object ``live``, whose managed fields tell the keys of its lists."""

    def __init__(self, live: LiveObject) -> None:
        self._live = live
        self._keys: dict[Path, list[str]] = {}
        self.atomic_lists: list[Difference] = []
        """The lists that differ and have no merge key: whoever writes one, writes all of it."""

    def differences(self, old: Side, new: Side) -> Iterator[Difference]:
        """Yield what differs. Of a Secret neither the keys of its data nor the names of list items are given."""
        if is_same_tree(old.node, new.node):
            return
        whole = Difference(
            "add" if old.node is MISSING else "remove" if new.node is MISSING else "change",
            old,
            new,
        )
        if not self._is_split(whole):
            yield whole
        elif isinstance(whole.subject.node, list):
            yield from self._list(old, new)
        else:
            for key in {**as_mapping(old.node), **as_mapping(new.node)}:
                yield from self.differences(old.child(key), new.child(key))

    def leaves(self, side: Side) -> Iterator[Side]:
        """Yield each scalar at or below ``side``."""
        if isinstance(side.node, dict):
            for key in side.node:
                yield from self.leaves(side.child(key))
        elif isinstance(side.node, list):
            for item in _items(side, self._names(side.node, side.path)):
                yield from self.leaves(item)
        elif side.node is not MISSING:
            yield side

    def name_paths(self, paths: Iterable[Path]) -> Iterator[Path]:
        """Yield paths of the live object with the items by their names."""
        lists: dict[Path, dict[Segment, Side]] = {}
        for path in paths:
            side = Side(self._live.tree)
            for step in path:
                if side.path not in lists and isinstance(side.node, list):
                    lists[side.path] = dict(
                        enumerate(_items(side, self._names(side.node, side.path)))
                    )
                side = lists.get(side.path, {}).get(step) or side.child(step)
            yield side.named_path

    def _is_split(self, whole: Difference) -> bool:
        """Tell whether to go deeper: into what is added or removed only while it has one child, or named items."""
        node, path = whole.subject.node, whole.subject.path
        if not isinstance(node, dict | list) or (
            self._live.is_secret and not SECRET_DATA_FIELDS.isdisjoint(path[:1])
        ):
            return False
        if whole.op == "change":
            return type(whole.old.node) is type(node)
        # the field goes, not just its `type`
        if "openAPIV3Schema" in path and path[-2:-1] == ("properties",):
            return False
        return len(node) == 1 or bool(self._names(as_list(node), path))

    def _list(self, old: Side, new: Side) -> Iterator[Difference]:
        before, after = as_list(old.node), as_list(new.node)
        names = self._names([*before, *after], new.path)
        if not self._merge_keys(new.path):
            self.atomic_lists.append(Difference("change", old, new))
        pairs = pair_by_names(before, after, names)
        was, now = _items(old, names[: len(before)]), _items(new, names[len(before) :])
        for at, item in enumerate(was):
            if at in pairs:
                yield from self.differences(item, now[pairs[at]])
            else:
                yield Difference("remove", item, Side(MISSING, new.path, new.named_path))
        order = [pairs[at] for at in sorted(pairs)]
        for at in sorted(set(range(len(now))).difference(order)):
            yield Difference("add", Side(MISSING, old.path, old.named_path), now[at])
        if order != sorted(order):
            yield Difference("reorder", old, new)

    def _names(self, listed: list[Any], at: Path) -> list[str]:
        return [] if self._live.is_secret else name_items(listed, at, self._merge_keys(at))

    def _merge_keys(self, at: Path) -> list[str]:
        anywhere = tuple(0 if isinstance(step, int) else step for step in at)
        if anywhere not in self._keys:
            self._keys[anywhere] = _merge_keys(self._live, anywhere)
        return self._keys[anywhere]


def _items(side: Side, names: list[str]) -> list[Side]:
    called = number_duplicates(names)
    return [side.child(at, next(called, "")) for at in range(len(as_list(side.node)))]


def _merge_keys(live: LiveObject, at: Path) -> list[str]:
    """Return the keys by which the API server merges the list at a path, as far as the managed fields tell."""
    nodes: list[Tree] = [
        entry.fields for entry in managed_entries(live) if entry.api_version == live.api_version
    ]
    for step in at:
        if isinstance(step, int):
            nodes = [as_mapping(item) for node in nodes for item in node.values()]
        else:
            nodes = [as_mapping(node.get(f"f:{step}")) for node in nodes]
    try:
        return sorted({name for keys in merge_keys_in(nodes) for name in keys})
    except UnreadableFields:
        return []
