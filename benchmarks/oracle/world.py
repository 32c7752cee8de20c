"""What exists of a stack at one moment, read without Sluiceway, and the writes between two such moments."""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Literal

FieldPath = tuple[str | int, ...]


@dataclass(frozen=True)
class LiveObject:
    """An object with the value of each leaf. It has no fields that the server or provider only computes."""

    fields: Mapping[FieldPath, Any]
    identity: str = ""
    """Changes if the object is deleted and created again."""
    is_job: bool = False
    is_transient: bool = False
    """Whether it is a hook or deletes itself, so that an approval does not cover whether it exists."""


@dataclass(frozen=True)
class Run:
    """One run of a script. ``name`` is that of its hook, or the address of its provisioner."""

    name: str
    words: tuple[str, ...]


@dataclass(frozen=True)
class World:
    """The objects by address, the addresses of the volume claims, and all runs so far."""

    objects: Mapping[str, LiveObject]
    claims: frozenset[str] = frozenset()
    runs: tuple[Run, ...] = ()


@dataclass(frozen=True)
class Write:
    """What happened to one object, with the old and new value of each field that differs."""

    address: str
    op: Literal["create", "update", "replace", "delete"]
    values: Mapping[FieldPath, tuple[Any, Any]]


def find_writes(before: World, after: World) -> Iterator[Write]:
    for address in sorted(before.objects.keys() | after.objects.keys()):
        old, new = before.objects.get(address), after.objects.get(address)
        if new is None:
            yield Write(address, "delete", {})
        elif old is None or (new.is_job and new.identity != old.identity):
            yield Write(address, "create", {path: (None, value) for path, value in new.fields.items()})
        elif old != new:
            pairs = {path: (old.fields.get(path), new.fields.get(path)) for path in {**old.fields, **new.fields}}
            values = {path: pair for path, pair in pairs.items() if pair[0] != pair[1]}
            yield Write(address, "update" if old.identity == new.identity else "replace", values)


def flatten(tree: Any, path: FieldPath = ()) -> dict[FieldPath, Any]:
    """Return each leaf that is not null by its path."""
    if not isinstance(tree, dict | list):
        return {} if tree is None else {path: tree}
    leaves = {}
    for key, child in tree.items() if isinstance(tree, dict) else enumerate(tree):
        leaves |= flatten(child, (*path, key))
    return leaves


def set_leaf(tree: Any, path: FieldPath, value: Any) -> None:
    for key in path[:-1]:
        tree = tree.setdefault(key, {}) if isinstance(tree, dict) else tree[key]
    tree[path[-1]] = value


def without_order(value: Any) -> Any:
    """Return a form of a value that is the same for all orders of a string that is JSON."""
    if isinstance(value, str) and value.startswith("{"):
        return _sort(json.loads(value))
    return value


def _sort(tree: Any) -> Any:
    if isinstance(tree, dict):
        return {key: _sort(tree[key]) for key in sorted(tree)}
    return sorted(map(_sort, tree), key=json.dumps) if isinstance(tree, list) else tree
