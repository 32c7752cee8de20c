"""Reads ``metadata.managedFields``: which field manager holds which part of a live object."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from typing import Any

from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.list_items import (
    WHOLE_ITEM,
    ItemIndex,
    ItemKey,
    find_with_omitted_keys,
    hashable,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping, as_string
from sluiceway.model.changes import Holder
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, get_at_path

BEFORE_FIRST_APPLY = "before-first-apply"
"""The manager that the API server gives all of an object without managed fields, when that is applied."""


@dataclass(frozen=True, slots=True)
class PathElement:
    """One step of a managed path: a field, the list item with these keys or this value, or an index."""

    kind: str
    value: Any = field(repr=False)


@dataclass(frozen=True, slots=True)
class FieldSetNode:
    """A node that an entry holds, as a property path of the live object.

    ``leaf``: the entry holds the whole of it, nothing is said of what is below (a scalar, an atomic list or map).
    ``explicit`` is False for a node that is only passed through on the way to what is held.
    """

    path: Path
    is_leaf: bool
    is_owned: bool


@dataclass(frozen=True, slots=True)
class ManagedFieldsEntry:
    """One entry of an object's managed fields. Managers, operations and times are not values and may be shown."""

    manager: str
    operation: str
    subresource: str | None
    time: str | None
    api_version: str
    fields: dict[str, Any] = field(repr=False)

    def is_applied_by(self, manager: str) -> bool:
        """Tell whether this is the ``Apply`` entry of ``manager``: the stack's own."""
        return self.operation == "Apply" and self.manager == manager and self.subresource is None

    def to_holder(self, keys: tuple[str, ...] = ()) -> Holder:
        """Return the entry as a row names it."""
        return Holder(self.manager, self.operation, self.subresource, self.time, keys)

    def effective_fields(self, live: LiveObject) -> dict[str, Any]:
        """Return the fields as they stand in the object: ``stringData`` of a Secret holds its ``data``."""
        return (
            with_string_data(self.fields, "f:")
            if live.is_secret and "f:stringData" in self.fields
            else self.fields
        )


def with_string_data(secret: dict[str, Any], mark: str = "") -> dict[str, Any]:
    """Return a Secret whose ``data`` has the keys of its ``stringData`` too; ``mark`` stands before each name."""
    data, strings = f"{mark}data", f"{mark}stringData"
    return {**secret, data: {**as_mapping(secret.get(data)), **as_mapping(secret.get(strings))}}


class UnreadableFields(Exception):
    """Managed fields of a shape that is not known. Carries no text of them."""


def managed_entries(live: LiveObject) -> list[ManagedFieldsEntry]:
    """Return the entries of an object; none where the managed fields are missing, empty or stripped."""
    return [
        _entry(node)
        for node in as_list(live.metadata.get("managedFields"))
        if isinstance(node, dict)
    ]


def with_managed_fields(live: LiveObject, managed_fields: Any) -> LiveObject:
    """Return the object with other managed fields."""
    return LiveObject({**live.tree, "metadata": {**live.metadata, "managedFields": managed_fields}})


def _entry(node: dict[str, Any]) -> ManagedFieldsEntry:
    fields = node.get("fieldsV1")
    return ManagedFieldsEntry(
        manager=as_string(node.get("manager")),
        operation=as_string(node.get("operation")),
        subresource=as_string(node.get("subresource")) or None,
        time=as_string(node.get("time")) or None,
        api_version=as_string(node.get("apiVersion")),
        fields=fields if isinstance(fields, dict) else {},
    )


@lru_cache(maxsize=4096)
def parse_element(written: str) -> PathElement:
    """Read one key of ``fieldsV1``: ``f:name``, ``k:{…}``, ``v:…`` or ``i:…``. Raises :class:`UnreadableFields`."""
    kind, colon, rest = written.partition(":")
    if not colon or kind not in ("f", "k", "v", "i"):
        raise UnreadableFields
    if kind == "f":
        return PathElement("f", rest)
    try:
        value = int(rest) if kind == "i" else JSON.decode(rest)
    except (ValueError, RecursionError):
        raise UnreadableFields from None
    if kind == "k" and not isinstance(value, dict):
        raise UnreadableFields
    return PathElement(kind, value)


@lru_cache(maxsize=1024)
def element_key(written: str) -> ItemKey:
    """Return the key of the list item that an element names."""
    element = parse_element(written)
    keys = element.value if element.kind == "k" else {WHOLE_ITEM: element.value}
    return tuple(sorted((name, hashable(value)) for name, value in keys.items()))


def merge_keys_in(field_sets: Iterable[Tree]) -> Iterator[dict[str, Any]]:
    """Yield the merge keys of each item that the field sets of one list name."""
    for fields in field_sets:
        for written in fields:
            if written.startswith("k:"):
                yield parse_element(written).value


def resolve_fields(fields: dict[str, Any], tree: Any, at: Path = ()) -> Iterator[FieldSetNode]:
    """Yield what ``fields`` hold, as paths of ``tree``. An item that is not there any more gives none."""
    there = ChildFinder(tree)
    for written, below in fields.items():
        if written == ".":
            continue
        step = there.find(parse_element(written))
        if step is None:
            continue
        key, child = step
        children = {name: node for name, node in as_mapping(below).items() if name != "."}
        path = (*at, key)
        yield FieldSetNode(
            path,
            is_leaf=not children and "." not in as_mapping(below),
            is_owned=not children or "." in below,
        )
        if children:
            yield from resolve_fields(children, child, path)


class ChildFinder:
    """The children of one node, found as managed fields name them. A list is gone through once, not for each item."""

    def __init__(self, node: Any) -> None:
        self._node = node
        self._index = ItemIndex(as_list(node))

    def find(self, element: PathElement) -> tuple[str | int, Any] | None:
        """Return the key or index of an element, and the node there (``MISSING`` for a field that is gone)."""
        if element.kind == "f":
            return element.value, as_mapping(self._node).get(element.value, MISSING)
        listed = as_list(self._node)
        if element.kind == "i":
            found = element.value if 0 <= element.value < len(listed) else None
        elif element.kind == "v":
            found = self._index.find_by_value(element.value)
        else:
            found = self._index.find_by_keys(element.value)
        return None if found is None else (found, listed[found])


@dataclass(frozen=True, slots=True)
class Ownership:
    """All that one entry holds of a live object, ready to be asked about a path."""

    entry: ManagedFieldsEntry
    owned_paths: frozenset[Path]
    leaf_paths: frozenset[Path]

    @classmethod
    def resolve(cls, entry: ManagedFieldsEntry, live: LiveObject) -> "Ownership":
        """Resolve an entry against the object. Raises :class:`UnreadableFields`."""
        nodes = list(resolve_fields(entry.effective_fields(live), live.tree))
        return cls(
            entry,
            owned_paths=frozenset(node.path for node in nodes if node.is_owned),
            leaf_paths=frozenset(node.path for node in nodes if node.is_leaf),
        )

    def owns(self, path: Path) -> bool:
        """Tell whether the entry holds ``path``: itself, or a leaf above it (an atomic list or map)."""
        return path in self.owned_paths or any(
            path[:length] in self.leaf_paths for length in range(1, len(path))
        )


class PathTranslator:
    """Where one of ``fields`` describes a list as keyed or as a set, its items are found by key or value, not by index.

    Each list is matched once: keep one of these for all paths of an object.
    """

    def __init__(self, fields: Sequence[Tree], live: Any, other: Any) -> None:
        self._fields, self._live, self._other = fields, live, other
        self._children = ChildFinder(other)
        self._steps: dict[Segment, tuple[Segment, PathTranslator] | None] = {}

    def translate(self, path: Path) -> Path | None:
        """Return where the node at ``path`` of the live tree stands in the other, or None when it is not there."""
        if not path:
            return ()
        if path[0] not in self._steps:
            self._steps[path[0]] = self._step(path[0])
        if (step := self._steps[path[0]]) is None:
            return None
        key, below = step
        rest = below.translate(path[1:])
        return None if rest is None else (key, *rest)

    def find_node(self, path: Path) -> Any:
        """Return the node that stands for ``path`` of the live tree, null too; ``MISSING`` for none."""
        place = self.translate(path)
        return MISSING if place is None else get_at_path(self._other, place)

    def find_value(self, path: Path) -> Any:
        """Return the same, but ``MISSING`` for null."""
        node = self.find_node(path)
        return MISSING if node is None else node

    def _step(self, step: Segment) -> "tuple[Segment, PathTranslator] | None":
        keyed = self._item_names.get(step, [])
        key, other = step, get_at_path(self._other, (step,))
        if keyed:
            element = parse_element(keyed[0])
            key, other = (
                self._children.find(element) or _lenient(element, self._other) or (step, MISSING)
            )
        if other is MISSING:
            return None
        names = [f"f:{step}"] if isinstance(step, str) else [*keyed, f"i:{step}"]
        fields = [
            as_mapping(known[name]) for known in self._fields for name in names if name in known
        ]
        return key, PathTranslator(fields, get_at_path(self._live, (step,)), other)

    @cached_property
    def _item_names(self) -> dict[Segment, list[str]]:
        """How the fields name the items of the live list; of two items with the same keys they name the first."""
        names: dict[Segment, list[str]] = {}
        children = ChildFinder(self._live)
        for name in dict.fromkeys(name for known in self._fields for name in known):
            if name[:2] in ("k:", "v:") and (found := children.find(parse_element(name))):
                names.setdefault(found[0], []).append(name)
        return names


def _lenient(element: PathElement, other: Any) -> tuple[str | int, Any] | None:
    """Find an item that leaves out a key which the API server sets by default (a port's protocol)."""
    index = find_with_omitted_keys(as_list(other), element.value) if element.kind == "k" else None
    return None if index is None else (index, other[index])
