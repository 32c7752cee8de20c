"""What the items of a list are called, and which item of one side is which of the other."""

import json
import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

from sluiceway.adapters.kubernetes.managed_fields import KEY_DEFAULTS, UnreadableFields, entries_of, read_element
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, mapping
from sluiceway.model.aligning import aligned
from sluiceway.model.paths import Path

ITEM_KEYS = ("name", "mountPath", "containerPort", "port")
"""What tells the items of a list apart, where the managed fields don't say it."""

_PLAIN = re.compile(r"(?![0-9]+\Z)[A-Za-z0-9_./:@-]+")
"""A name that needs no quotes, and can't be taken for an index."""


def merge_keys(live: LiveObject, at: Path) -> list[str]:
    """Return the keys by which the API server merges the list at a path, as far as the managed fields tell."""
    nodes: list[Tree] = [entry.fields for entry in entries_of(live) if entry.api_version == live.api_version]
    for step in at:
        if isinstance(step, int):
            nodes = [mapping(item) for node in nodes for item in node.values()]
        else:
            nodes = [mapping(node.get(f"f:{step}")) for node in nodes]
    try:
        return sorted({key for node in nodes for name in node if name[:2] == "k:" for key in read_element(name).value})
    except UnreadableFields:
        return []


def names_of(listed: Sequence[Any], at: Path, keys: Sequence[str]) -> list[str]:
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
    parts = {key: part for key in keys if (part := given.get(key, KEY_DEFAULTS.get(key))) is not None}
    name = "/".join(map(str, parts.values()))
    if _PLAIN.fullmatch(name):
        return name
    return ",".join(f"{key}={json.dumps(part, ensure_ascii=False)}" for key, part in parts.items())


def numbered(names: Sequence[str]) -> Iterator[str]:
    """Yield the names, with ``#2`` behind the second of its kind."""
    seen: Counter[str] = Counter()
    for name in names:
        seen[name] += 1
        yield name if seen[name] == 1 else f"{name}#{seen[name]}"


def paired(old: Sequence[Any], new: Sequence[Any], names: Sequence[str]) -> dict[int, int]:
    """Return the new index by the old one. ``names`` are those of the old items and then the new ones, or none."""
    if not names:
        return aligned(old, new)
    namesakes: dict[str, tuple[list[int], list[int]]] = defaultdict(lambda: ([], []))
    for side, called in enumerate((names[: len(old)], names[len(old) :])):
        for at, name in enumerate(called):
            namesakes[name][side].append(at)
    pairs: dict[int, int] = {}
    for was, now in namesakes.values():
        found = {0: 0} if len(was) == len(now) == 1 else aligned([old[at] for at in was], [new[at] for at in now])
        pairs.update((was[at], now[to]) for at, to in found.items())
    return pairs
