"""Compares two trees of an object as a person would: list items by name, and an added or removed subtree once."""

import json
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import combinations
from typing import Any

from sluiceway.adapters.kubernetes.managed_fields import (
    KEY_DEFAULTS,
    UnreadableFields,
    entries_of,
    read_element,
)
from sluiceway.adapters.kubernetes.objects import SECRET_PARTS, LiveObject, Tree, items, mapping
from sluiceway.model.changes import EditOp
from sluiceway.model.paths import ItemName, Path, Segment
from sluiceway.model.trees import MISSING, aligned, at_path, same

ITEM_KEYS = ("name", "mountPath", "containerPort", "port")
"""What tells the items of a list apart, where the managed fields don't say it."""

_MOST_KEYS = 8
_PLAIN = re.compile(r"(?![0-9]+\Z)[A-Za-z0-9_./:@-]+")
"""A name that needs no quotes, and can't be taken for an index."""


@dataclass(frozen=True, slots=True)
class Side:
    """A node on one side, or ``MISSING``: its ``path`` by indexes, and the same with the items that are ``named``."""

    node: Any = field(repr=False)
    path: Path = ()
    named: Path = ()

    def below(self, step: Segment, name: str = "") -> "Side":
        """Return the side one step further in."""
        return Side(
            at_path(self.node, (step,)), (*self.path, step), (*self.named, ItemName(name) or step)
        )


@dataclass(frozen=True, slots=True)
class Difference:
    """One thing that differs. The side that lacks an item has the path of its list."""

    op: EditOp
    old: Side
    new: Side

    @property
    def either(self) -> Side:
        """The new side, or the old one of what is removed."""
        return self.old if self.op == "remove" else self.new


class TreeDiff:
    """Compares trees of the object ``live``, whose managed fields tell the keys of its lists."""

    def __init__(self, live: LiveObject) -> None:
        self._live = live
        self._keys: dict[Path, list[str]] = {}
        self.whole_lists: list[Difference] = []
        """The lists that differ and have no merge key: whoever writes one, writes all of it."""

    def differences(self, old: Side, new: Side) -> Iterator[Difference]:
        """Yield what differs. Of a Secret neither the keys of its data nor the names of list items are given."""
        if same(old.node, new.node):
            return
        whole = Difference(
            "add" if old.node is MISSING else "remove" if new.node is MISSING else "change",
            old,
            new,
        )
        if not self._is_split(whole):
            yield whole
        elif isinstance(whole.either.node, list):
            yield from self._list(old, new)
        else:
            for key in {**mapping(old.node), **mapping(new.node)}:
                yield from self.differences(old.below(key), new.below(key))

    def leaves(self, side: Side) -> Iterator[Side]:
        """Yield each scalar at or below ``side``."""
        if isinstance(side.node, dict):
            for key in side.node:
                yield from self.leaves(side.below(key))
        elif isinstance(side.node, list):
            for item in _items(side, self._names(side.node, side.path)):
                yield from self.leaves(item)
        elif side.node is not MISSING:
            yield side

    def named(self, paths: Iterable[Path]) -> Iterator[Path]:
        """Yield paths of the live object with the items by their names."""
        lists: dict[Path, dict[Segment, Side]] = {}
        for path in paths:
            side = Side(self._live.tree)
            for step in path:
                if side.path not in lists and isinstance(side.node, list):
                    lists[side.path] = dict(
                        enumerate(_items(side, self._names(side.node, side.path)))
                    )
                side = lists.get(side.path, {}).get(step) or side.below(step)
            yield side.named

    def _is_split(self, whole: Difference) -> bool:
        """Tell whether to go deeper: into what is added or removed only while it has one child, or named items."""
        node, path = whole.either.node, whole.either.path
        if not isinstance(node, dict | list) or (
            self._live.is_secret and not SECRET_PARTS.isdisjoint(path[:1])
        ):
            return False
        if whole.op == "change":
            return type(whole.old.node) is type(node)
        # the field goes, not just its `type`
        if "openAPIV3Schema" in path and path[-2:-1] == ("properties",):
            return False
        return len(node) == 1 or bool(self._names(items(node), path))

    def _list(self, old: Side, new: Side) -> Iterator[Difference]:
        before, after = items(old.node), items(new.node)
        names = self._names([*before, *after], new.path)
        if not self._merge_keys(new.path):
            self.whole_lists.append(Difference("change", old, new))
        pairs = _paired(before, after, names)
        was, now = _items(old, names[: len(before)]), _items(new, names[len(before) :])
        for at, item in enumerate(was):
            if at in pairs:
                yield from self.differences(item, now[pairs[at]])
            else:
                yield Difference("remove", item, Side(MISSING, new.path, new.named))
        order = [pairs[at] for at in sorted(pairs)]
        for at in sorted(set(range(len(now))).difference(order)):
            yield Difference("add", Side(MISSING, old.path, old.named), now[at])
        if order != sorted(order):
            yield Difference("reorder", old, new)

    def _names(self, listed: list[Any], at: Path) -> list[str]:
        return [] if self._live.is_secret else _names_of(listed, at, self._merge_keys(at))

    def _merge_keys(self, at: Path) -> list[str]:
        anywhere = tuple(0 if isinstance(step, int) else step for step in at)
        if anywhere not in self._keys:
            self._keys[anywhere] = _merge_keys(self._live, anywhere)
        return self._keys[anywhere]


def _items(side: Side, names: list[str]) -> list[Side]:
    called = _numbered(names)
    return [side.below(at, next(called, "")) for at in range(len(items(side.node)))]


def _merge_keys(live: LiveObject, at: Path) -> list[str]:
    """Return the keys by which the API server merges the list at a path, as far as the managed fields tell."""
    nodes: list[Tree] = [
        entry.fields for entry in entries_of(live) if entry.api_version == live.api_version
    ]
    for step in at:
        if isinstance(step, int):
            nodes = [mapping(item) for node in nodes for item in node.values()]
        else:
            nodes = [mapping(node.get(f"f:{step}")) for node in nodes]
    try:
        return sorted(
            {
                key
                for node in nodes
                for name in node
                if name[:2] == "k:"
                for key in read_element(name).value
            }
        )
    except UnreadableFields:
        return []


def usual_names(listed: Sequence[Any], at: Path) -> list[set[str]]:
    """Return the names that a row may give each item if the managed fields don't tell the list's keys."""
    names = [set[str]() for _ in listed]
    for keys in _usual_keys(at):
        plain = [_name(mapping(item), keys) for item in listed]
        for own, name, numbered in zip(names, plain, _numbered(plain), strict=True):
            own.update([numbered] if name else [])
    return names


def has_merge_name(item: Any, name: str) -> bool:
    """Tell whether a row would call ``item`` by ``name`` if some of its fields were the list's merge keys."""
    scalars = {
        key: part
        for key, part in {**KEY_DEFAULTS, **mapping(item)}.items()
        if isinstance(part, str | int)
    }
    in_name = (key for key, part in scalars.items() if str(part) in name or f"{key}=" in name)
    keys = sorted(key for key in in_name if key != "value")[:_MOST_KEYS]
    return any(
        _name(mapping(item), some) == name
        for size in range(len(keys))
        for some in combinations(keys, size + 1)
    )


def _names_of(listed: Sequence[Any], at: Path, keys: Sequence[str]) -> list[str]:
    """Return the name of each item, by the merge ``keys`` or else the usual ones; nothing unless each has one."""
    for tried in [keys] if keys else _usual_keys(at):
        names = [_name(mapping(item), tried) for item in listed]
        if all(names):
            return names
    return []


def _usual_keys(at: Path) -> Iterator[tuple[str, ...]]:
    name, mount, container_port, port = ITEM_KEYS
    if at[-1] == "ports":
        yield (port if at == ("spec", "ports") else container_port, *KEY_DEFAULTS)
    if at[-1] == "volumeMounts":
        yield (mount,)
    yield (name,)


def _name(item: Tree, keys: Sequence[str]) -> str:
    given = {key: item[key] for key in keys if isinstance(item.get(key), str | int)}
    if not given or (len(keys) > 1 and given.keys() <= KEY_DEFAULTS.keys()):
        return ""
    parts = {
        key: part for key in keys if (part := given.get(key, KEY_DEFAULTS.get(key))) is not None
    }
    name = "/".join(map(str, parts.values()))
    if _PLAIN.fullmatch(name):
        return name
    return ",".join(f"{key}={json.dumps(part, ensure_ascii=False)}" for key, part in parts.items())


def _numbered(names: Sequence[str]) -> Iterator[str]:
    """Yield the names, with ``#2`` behind the second of its kind."""
    seen: Counter[str] = Counter()
    for name in names:
        seen[name] += 1
        yield name if seen[name] == 1 else f"{name}#{seen[name]}"


def _paired(old: Sequence[Any], new: Sequence[Any], names: Sequence[str]) -> dict[int, int]:
    """Return the new index by the old one. ``names`` are those of the old items and then the new ones, or none."""
    if not names:
        return aligned(old, new)
    namesakes: dict[str, tuple[list[int], list[int]]] = defaultdict(lambda: ([], []))
    for side, called in enumerate((names[: len(old)], names[len(old) :])):
        for at, name in enumerate(called):
            namesakes[name][side].append(at)
    pairs: dict[int, int] = {}
    for was, now in namesakes.values():
        found = (
            {0: 0}
            if len(was) == len(now) == 1
            else aligned([old[at] for at in was], [new[at] for at in now])
        )
        pairs.update((was[at], now[to]) for at, to in found.items())
    return pairs
