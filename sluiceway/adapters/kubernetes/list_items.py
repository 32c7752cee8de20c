"""Identifies the items of a list, so that two versions of an object can be compared item by item.

Kubernetes merges most lists by *merge keys*: a container is identified by its ``name``, a port by
its ``port`` and ``protocol``. In a list that is a set, each item is its own key. An index
identifies nothing, because inserting one item shifts all later ones.

Callers differ in what they know. Some have the exact key of an item from the managed fields, some
only the names of the key fields, and some nothing but the two lists. Each case has a section below.
"""

import json
import re
from collections import Counter, defaultdict, deque
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import combinations
from typing import Any, NamedTuple

from sluiceway.adapters.kubernetes.objects import Tree, as_mapping
from sluiceway.model.list_alignment import align_items
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, Float, is_same_tree

KEY_DEFAULTS = {"protocol": "TCP"}
"""The only built-in merge key with a default: the protocol of a container's or a Service's port."""

WHOLE_ITEM = ""
"""The key name that refers to the item itself, in a list that is a set."""

ItemKey = tuple[tuple[str, Any], ...]
"""The merge keys of one item, as pairs of a name and a hashable value."""

_IDENTIFYING_FIELDS = ("name", "mountPath", "containerPort", "port")
"""Fields that usually identify an item, the most reliable first."""

_AMBIGUOUS_PATCH_KEYS = {
    "env": ("name",),
    "hostAliases": ("ip",),
    "ports": ("port", "containerPort"),
    "topologySpreadConstraints": ("topologyKey",),
}
"""The merge keys of a client-side patch, for the lists in which two items may share one.

The managed fields use other keys for these lists, or none.
"""

_MAX_CANDIDATE_KEYS = 8
"""Limits :func:`could_be_named`, which tries every combination of the candidates."""

_PLAIN_NAME = re.compile(r"(?![0-9]+\Z)[A-Za-z0-9_./:@-]+")
"""A name that needs no quotes and can't be mistaken for an index."""


# The key of an item


def item_key(item: Any, key_names: Sequence[str]) -> ItemKey:
    """Return the merge keys that an item sets itself."""
    values = ((name, _key_value(item, name)) for name in key_names)
    return tuple((name, hashable(value)) for name, value in values if value is not None)


def defaulted_item_key(item: Any, key_names: Sequence[str]) -> ItemKey:
    """Return the merge keys of an item, with the default for a key that is absent or empty."""
    key = []
    for name in key_names:
        value = _key_value(item, name)
        if not value:
            value = KEY_DEFAULTS.get(name, value)
        if value is not None:
            key.append((name, hashable(value)))
    return tuple(key)


def key_names_of(keys: Collection[ItemKey]) -> list[str]:
    """Return the sorted names that appear in any of ``keys``."""
    return sorted({name for key in keys for name, _ in key})


def hashable(value: Any) -> Any:
    """Return a form of ``value`` that can be a dict key, in which floats compare as numbers."""
    if isinstance(value, dict):
        return frozenset((key, hashable(child)) for key, child in value.items())
    if isinstance(value, list):
        return tuple(map(hashable, value))
    return float(value) if isinstance(value, Float) else value


def _key_value(item: Any, key_name: str) -> Any:
    return item if key_name == WHOLE_ITEM else as_mapping(item).get(key_name)


# Finding an item whose key is known


class ItemIndex:
    """Finds the first item with an exact key or value, without scanning the list for each query.

    Types count: ``80``, ``"80"`` and ``True`` are three different keys.
    """

    def __init__(self, items: Sequence[Any]) -> None:
        self._items = items
        self._tables: dict[tuple[str, ...], dict[tuple[Any, ...], list[int]]] = {}

    def find_by_keys(self, keys: dict[str, Any]) -> int | None:
        candidates = self._candidates(keys)
        return next((index for index in candidates if has_keys(self._items[index], keys)), None)

    def find_by_value(self, value: Any) -> int | None:
        candidates = self._candidates(value)
        return next(
            (index for index in candidates if is_same_tree(self._items[index], value)), None
        )

    def _candidates(self, wanted: Any) -> list[int]:
        """Return the indexes of the items that have the same scalars as ``wanted``."""
        key_names = tuple(as_mapping(wanted))
        if key_names not in self._tables:
            table = self._tables[key_names] = {}
            for index, item in enumerate(self._items):
                table.setdefault(_scalars(item, key_names), []).append(index)
        return self._tables[key_names].get(_scalars(wanted, key_names), [])


def _scalars(item: Any, key_names: tuple[str, ...]) -> tuple[Any, ...]:
    values = map(item.get, key_names) if isinstance(item, dict) else (item,)
    return tuple(value for value in values if not isinstance(value, dict | list))


def has_keys(item: Any, keys: Mapping[str, Any]) -> bool:
    if not isinstance(item, dict):
        return False
    return all(is_same_tree(item.get(name, MISSING), value) for name, value in keys.items())


def find_with_omitted_keys(items: Sequence[Any], keys: Mapping[str, Any]) -> int | None:
    """Return the first item that has some of ``keys`` and leaves the rest to the API server.

    A port without a protocol matches TCP only. A key whose default is unknown matches any value.
    """
    if len(keys) == 1:
        return None
    for index, item in enumerate(items):
        written = {name: value for name, value in keys.items() if name in as_mapping(item)}
        if not written or not has_keys(item, written):
            continue
        omitted_with_default = (keys.keys() - written.keys()) & KEY_DEFAULTS.keys()
        if all(keys[name] == KEY_DEFAULTS[name] for name in omitted_with_default):
            return index
    return None


def locate_keys(items: Sequence[Any], keys: Collection[ItemKey]) -> dict[ItemKey, int]:
    """Return the index of the item for each of ``keys`` that has one. No item is used twice.

    An item that omits a merge key is first tried with the default. If that matches nothing, it
    takes a remaining key that agrees with the merge keys that it does set.
    """
    key_names = key_names_of(keys)
    indexes: dict[ItemKey, int] = {}
    incomplete: dict[ItemKey, int] = {}
    for index, item in enumerate(items):
        written = item_key(item, key_names)
        key = written if written in keys else tuple(sorted(_with_defaults(dict(written)).items()))
        if key in keys:
            indexes.setdefault(key, index)
        elif len(written) < len(key_names):
            incomplete[written] = index

    for written_names in {frozenset(dict(written)) for written in incomplete}:
        for key in keys:
            partial_key = tuple((name, value) for name, value in key if name in written_names)
            if key not in indexes and partial_key in incomplete:
                indexes[key] = incomplete.pop(partial_key)
    return indexes


# Matching two lists whose key names are known


def pair_by_keys(
    manifest_items: Sequence[Any], live_items: Sequence[Any], key_names: Sequence[str]
) -> Iterator[int]:
    """Yield the live index of each manifest item, or ``len(live_items)`` if it has none.

    An item is matched by those merge keys that it sets. Items with equal keys pair up in order.
    """
    tables: dict[tuple[str, ...], dict[ItemKey, deque[int]]] = {}
    for item in manifest_items:
        key = defaulted_item_key(item, key_names)
        written_names = tuple(name for name, _ in key)
        if written_names not in tables:
            table = tables[written_names] = defaultdict(deque)
            for index, live_item in enumerate(live_items):
                table[defaulted_item_key(live_item, written_names)].append(index)

        unpaired = tables[written_names][key]
        yield unpaired.popleft() if unpaired else len(live_items)


def find_same_item(item: Any, candidates: Sequence[Any], key_names: Sequence[str]) -> Any:
    """Return the first candidate that agrees with ``item`` in all merge keys, or None."""

    def key_values(node: Any) -> list[Any]:
        return [as_mapping(node).get(name, KEY_DEFAULTS.get(name)) for name in key_names]

    wanted = key_values(item)
    return next((candidate for candidate in candidates if key_values(candidate) == wanted), None)


def has_duplicate_patch_keys(items: Sequence[Any], path: Path) -> bool:
    """Check whether a client-side patch would mistake two items of the list at ``path`` for one."""
    values: list[str] = []
    for name in _AMBIGUOUS_PATCH_KEYS.get(str(path[-1]), ()):
        values.extend(str(item[name]) for item in items if name in as_mapping(item))
    return len(set(values)) < len(values)


def _with_defaults(item: Tree) -> dict[str, Any]:
    return {**KEY_DEFAULTS, **item}


# Matching two lists without knowing their keys


class UniqueFieldMatch(NamedTuple):
    """The live index of each manifest item (None if it has none), and the fields that were used."""

    live_indexes: list[int | None]
    fields: list[str]


def match_by_unique_fields(
    manifest_items: Sequence[Any], live_items: Sequence[Any]
) -> UniqueFieldMatch:
    """Match items by the usual identifying fields that are unique within both lists."""
    tables = {}
    for field in _IDENTIFYING_FIELDS:
        if _index_by_field(manifest_items, field) and (table := _index_by_field(live_items, field)):
            tables[field] = table

    live_indexes = []
    for item in manifest_items:
        matches = (table[item[field]] for field, table in tables.items() if item[field] in table)
        live_indexes.append(next(matches, None))
    return UniqueFieldMatch(live_indexes, list(tables))


def _index_by_field(items: Sequence[Any], field: str) -> dict[str | int, int]:
    """Return the index of each item by its ``field``; empty unless all have distinct values."""
    indexes = {}
    for index, item in enumerate(items):
        value = as_mapping(item).get(field)
        if isinstance(value, str | int):
            indexes[value] = index
    return indexes if len(indexes) == len(items) else {}


def find_namesakes(item: Any, candidates: Sequence[Any]) -> list[int]:
    """Return the indexes of the candidates whose ``name`` equals that of ``item``."""
    name = as_mapping(item).get("name")
    return [
        index for index, other in enumerate(candidates) if as_mapping(other).get("name") == name
    ]


def pair_by_names(old: Sequence[Any], new: Sequence[Any], names: Sequence[str]) -> dict[int, int]:
    """Return the new index of each old item that is still in the list.

    ``names`` is the result of :func:`name_items` for the old items followed by the new ones. Items
    without names, and items that share a name, are paired by similarity.
    """
    if not names:
        return align_items(old, new)

    new_indexes_by_name = _group_indexes(names[len(old) :])
    pairs: dict[int, int] = {}
    for name, old_indexes in _group_indexes(names[: len(old)]).items():
        new_indexes = new_indexes_by_name.get(name, [])
        if len(old_indexes) == len(new_indexes) == 1:
            pairs[old_indexes[0]] = new_indexes[0]
            continue
        old_namesakes = [old[index] for index in old_indexes]
        new_namesakes = [new[index] for index in new_indexes]
        for old_position, new_position in align_items(old_namesakes, new_namesakes).items():
            pairs[old_indexes[old_position]] = new_indexes[new_position]
    return pairs


def _group_indexes(names: Sequence[str]) -> dict[str, list[int]]:
    indexes: dict[str, list[int]] = {}
    for index, name in enumerate(names):
        indexes.setdefault(name, []).append(index)
    return indexes


# The name of an item in a row, such as `containers[web]` or `ports[80/TCP]`


def name_items(items: Sequence[Any], path: Path, key_names: Sequence[str]) -> list[str]:
    """Return a name for each item of the list at ``path``; empty unless every item has one.

    If the ``key_names`` are unknown, the usual keys of such a list are tried.
    """
    candidates = [key_names] if key_names else _usual_key_names(path)
    for candidate in candidates:
        names = [_format_name(as_mapping(item), candidate) for item in items]
        if all(names):
            return names
    return []


def number_duplicates(names: Sequence[str]) -> Iterator[str]:
    """Yield the names, with ``#2`` appended to the second occurrence of a name, and so on."""
    counts: Counter[str] = Counter()
    for name in names:
        counts[name] += 1
        yield name if counts[name] == 1 else f"{name}#{counts[name]}"


def usual_names(items: Sequence[Any], path: Path) -> list[set[str]]:
    """Return all names that a row may give each item if the list's merge keys are unknown."""
    names_by_item = [set[str]() for _ in items]
    for key_names in _usual_key_names(path):
        names = [_format_name(as_mapping(item), key_names) for item in items]
        for index, numbered_name in enumerate(number_duplicates(names)):
            if names[index]:
                names_by_item[index].add(numbered_name)
    return names_by_item


def could_be_named(item: Any, name: str) -> bool:
    """Check whether a row would call ``item`` by ``name`` for some choice of merge keys."""
    candidates = []
    for field, value in _with_defaults(as_mapping(item)).items():
        if field == "value" or not isinstance(value, str | int):
            continue
        if str(value) in name or f"{field}=" in name:
            candidates.append(field)
    candidates = sorted(candidates)[:_MAX_CANDIDATE_KEYS]

    return any(
        _format_name(as_mapping(item), key_names) == name
        for size in range(1, len(candidates) + 1)
        for key_names in combinations(candidates, size)
    )


def _usual_key_names(path: Path) -> Iterator[Sequence[str]]:
    if path == ("spec", "ports"):
        yield ("port", "protocol")
    elif path[-1] == "ports":
        yield ("containerPort", "protocol")
    elif path[-1] == "volumeMounts":
        yield ("mountPath",)
    yield ("name",)


def _format_name(item: Tree, key_names: Sequence[str]) -> str:
    """Return a name such as ``web``, ``80/TCP`` or ``name="a b"``; empty if the item has none."""
    written = {name: item[name] for name in key_names if isinstance(item.get(name), str | int)}
    has_only_protocol = len(key_names) > 1 and written.keys() <= KEY_DEFAULTS.keys()
    if not written or has_only_protocol:
        return ""

    values = _with_defaults(written)
    parts = {name: values[name] for name in key_names if name in values}
    plain_name = "/".join(map(str, parts.values()))
    if _PLAIN_NAME.fullmatch(plain_name):
        return plain_name
    return ",".join(
        f"{name}={json.dumps(part, ensure_ascii=False)}" for name, part in parts.items()
    )
