"""Reads ``metadata.managedFields``, which records who owns each field of a live object.

Every client that writes to an object is a *field manager* and has an entry there. The entry's
*field set* (``fieldsV1``) is a tree that mirrors the object. Its keys are path elements: ``f:name``
for a field, ``k:{…}`` for the list item with those merge keys, ``v:…`` for an item of a set, and
``i:…`` for an index. The key ``.`` means that the manager owns the node itself, not only children.
An *atomic* list or map has no children in a field set, because it is always owned as a whole.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from typing import Any, NamedTuple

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
"""The manager that the API server invents when an object without managed fields is applied.

It becomes the owner of everything that the object had until then.
"""


class UnreadableFields(Exception):
    """A field set has an unknown format. The exception has no message: keys can contain values."""


@dataclass(frozen=True, slots=True)
class ManagedFieldsEntry:
    """One entry of ``managedFields``. Everything but ``fields`` is safe to show."""

    manager: str
    operation: str
    subresource: str | None
    time: str | None
    api_version: str
    fields: dict[str, Any] = field(repr=False)

    def is_applied_by(self, manager: str) -> bool:
        """Check whether this entry records the server-side applies of ``manager``."""
        return self.operation == "Apply" and self.manager == manager and self.subresource is None

    def to_holder(self, keys: tuple[str, ...] = ()) -> Holder:
        """Return the entry in the form in which a row names an owner of ``keys``."""
        return Holder(self.manager, self.operation, self.subresource, self.time, keys)

    def effective_fields(self, live: LiveObject) -> dict[str, Any]:
        """Return the field set. Owning a key of a Secret's ``stringData`` means owning its data."""
        if live.is_secret and "f:stringData" in self.fields:
            return with_string_data(self.fields, key_prefix="f:")
        return self.fields


def managed_entries(live: LiveObject) -> list[ManagedFieldsEntry]:
    """Return the entries of an object. There are none if its managed fields were stripped."""
    nodes = as_list(live.metadata.get("managedFields"))
    return [_parse_entry(node) for node in nodes if isinstance(node, dict)]


def _parse_entry(node: dict[str, Any]) -> ManagedFieldsEntry:
    fields = node.get("fieldsV1")
    return ManagedFieldsEntry(
        manager=as_string(node.get("manager")),
        operation=as_string(node.get("operation")),
        subresource=as_string(node.get("subresource")) or None,
        time=as_string(node.get("time")) or None,
        api_version=as_string(node.get("apiVersion")),
        fields=fields if isinstance(fields, dict) else {},
    )


def with_managed_fields(live: LiveObject, managed_fields: Any) -> LiveObject:
    metadata = {**live.metadata, "managedFields": managed_fields}
    return LiveObject({**live.tree, "metadata": metadata})


def with_string_data(secret: dict[str, Any], key_prefix: str = "") -> dict[str, Any]:
    """Return a Secret, or its field set, with the keys of ``stringData`` also in ``data``."""
    data = as_mapping(secret.get(f"{key_prefix}data"))
    string_data = as_mapping(secret.get(f"{key_prefix}stringData"))
    return {**secret, f"{key_prefix}data": {**data, **string_data}}


# Path elements


@dataclass(frozen=True, slots=True)
class PathElement:
    """One key of a field set, parsed. ``kind`` is its prefix: ``f``, ``k``, ``v`` or ``i``."""

    kind: str
    value: Any = field(repr=False)


@lru_cache(maxsize=4096)
def parse_element(element: str) -> PathElement:
    """Parse one key of a field set. Raises :class:`UnreadableFields`."""
    kind, colon, payload = element.partition(":")
    if not colon or kind not in ("f", "k", "v", "i"):
        raise UnreadableFields
    if kind == "f":
        return PathElement("f", payload)

    try:
        value = int(payload) if kind == "i" else JSON.decode(payload)
    except (ValueError, RecursionError):
        raise UnreadableFields from None
    if kind == "k" and not isinstance(value, dict):
        raise UnreadableFields
    return PathElement(kind, value)


@lru_cache(maxsize=1024)
def element_key(element: str) -> ItemKey:
    """Return the key of the list item that an element names."""
    parsed = parse_element(element)
    keys = parsed.value if parsed.kind == "k" else {WHOLE_ITEM: parsed.value}
    return tuple(sorted((name, hashable(value)) for name, value in keys.items()))


def merge_keys_in(field_sets: Iterable[Tree]) -> Iterator[dict[str, Any]]:
    """Yield the merge keys of each item that the field sets of one list name."""
    for fields in field_sets:
        for element in fields:
            if element.startswith("k:"):
                yield parse_element(element).value


class ChildFinder:
    """Looks up the children of one node of an object by path element."""

    def __init__(self, node: Any) -> None:
        self._node = node
        self._item_index = ItemIndex(as_list(node))

    def find(self, element: PathElement) -> tuple[Segment, Any] | None:
        """Return the key or index of the child, and its value.

        An absent field has the value ``MISSING``. An absent list item has no index, so the result
        is None.
        """
        if element.kind == "f":
            return element.value, as_mapping(self._node).get(element.value, MISSING)

        items = as_list(self._node)
        if element.kind == "i":
            index = element.value if 0 <= element.value < len(items) else None
        elif element.kind == "v":
            index = self._item_index.find_by_value(element.value)
        else:
            index = self._item_index.find_by_keys(element.value)
        return None if index is None else (index, items[index])


# What an entry owns


@dataclass(frozen=True, slots=True)
class FieldSetNode:
    """A node of a field set, with the ``path`` that it has in the object."""

    path: Path
    is_leaf: bool
    """The manager owns the node as a whole: it is a scalar, or an atomic list or map."""
    is_owned: bool
    """False if the node only lies on the way to owned children."""


def resolve_fields(fields: dict[str, Any], tree: Any, parent: Path = ()) -> Iterator[FieldSetNode]:
    """Yield the nodes of a field set, skipping list items that ``tree`` no longer has."""
    finder = ChildFinder(tree)
    for element, subtree in fields.items():
        if element == ".":
            continue
        child = finder.find(parse_element(element))
        if child is None:
            continue

        segment, value = child
        path = (*parent, segment)
        child_fields = dict(as_mapping(subtree))
        owns_itself = "." in child_fields
        child_fields.pop(".", None)
        yield FieldSetNode(
            path,
            is_leaf=not child_fields and not owns_itself,
            is_owned=not child_fields or owns_itself,
        )
        if child_fields:
            yield from resolve_fields(child_fields, value, path)


@dataclass(frozen=True, slots=True)
class Ownership:
    """The paths of a live object that one entry owns."""

    entry: ManagedFieldsEntry
    owned_paths: frozenset[Path]
    leaf_paths: frozenset[Path]

    @classmethod
    def resolve(cls, entry: ManagedFieldsEntry, live: LiveObject) -> "Ownership":
        """Resolve an entry against its object. Raises :class:`UnreadableFields`."""
        nodes = list(resolve_fields(entry.effective_fields(live), live.tree))
        return cls(
            entry,
            owned_paths=frozenset(node.path for node in nodes if node.is_owned),
            leaf_paths=frozenset(node.path for node in nodes if node.is_leaf),
        )

    def owns(self, path: Path) -> bool:
        """Check whether the entry owns ``path`` itself, or an atomic list or map around it."""
        if path in self.owned_paths:
            return True
        return any(path[:length] in self.leaf_paths for length in range(1, len(path)))


# The same node in another version of the object


class _TranslatedChild(NamedTuple):
    segment: Segment
    translator: "PathTranslator"


class PathTranslator:
    """Translates paths of the live object into paths of another version of that object.

    List items are matched by key or value if one of the ``field_sets`` names them that way, and
    by index otherwise. Matches are cached, so use one translator for all paths of an object.
    """

    def __init__(self, field_sets: Sequence[Tree], live: Any, other: Any) -> None:
        self._field_sets = field_sets
        self._live = live
        self._other = other
        self._other_children = ChildFinder(other)
        self._children: dict[Segment, _TranslatedChild | None] = {}

    def translate(self, live_path: Path) -> Path | None:
        """Return the path in the other tree, or None if that tree lacks the node."""
        if not live_path:
            return ()
        segment = live_path[0]
        if segment not in self._children:
            self._children[segment] = self._translate_child(segment)
        child = self._children[segment]
        if child is None:
            return None
        subpath = child.translator.translate(live_path[1:])
        return None if subpath is None else (child.segment, *subpath)

    def find_node(self, live_path: Path) -> Any:
        """Return the node of the other tree, which may be null, or ``MISSING``."""
        path = self.translate(live_path)
        return MISSING if path is None else get_at_path(self._other, path)

    def find_value(self, live_path: Path) -> Any:
        """Return the node of the other tree, or ``MISSING`` if it is absent or null."""
        node = self.find_node(live_path)
        return MISSING if node is None else node

    def _translate_child(self, segment: Segment) -> _TranslatedChild | None:
        item_elements = self._elements_by_index.get(segment, [])
        other_segment = self._find_other_item(item_elements[0]) if item_elements else segment
        if other_segment is None:
            return None
        other_child = get_at_path(self._other, (other_segment,))
        if other_child is MISSING:
            return None

        elements = (
            [f"f:{segment}"] if isinstance(segment, str) else [*item_elements, f"i:{segment}"]
        )
        field_sets = [
            as_mapping(fields[element])
            for fields in self._field_sets
            for element in elements
            if element in fields
        ]
        live_child = get_at_path(self._live, (segment,))
        return _TranslatedChild(other_segment, PathTranslator(field_sets, live_child, other_child))

    def _find_other_item(self, element: str) -> Segment | None:
        parsed = parse_element(element)
        if exact_match := self._other_children.find(parsed):
            return exact_match[0]
        # A manifest may omit a key that the API server fills in, such as the protocol of a port.
        if parsed.kind == "k":
            return find_with_omitted_keys(as_list(self._other), parsed.value)
        return None

    @cached_property
    def _elements_by_index(self) -> dict[Segment, list[str]]:
        """The elements that name each live item. Of two items with equal keys, only the first."""
        all_elements = dict.fromkeys(element for fields in self._field_sets for element in fields)
        live_children = ChildFinder(self._live)
        elements_by_index: dict[Segment, list[str]] = {}
        for element in all_elements:
            if not element.startswith(("k:", "v:")):
                continue
            if child := live_children.find(parse_element(element)):
                index, _ = child
                elements_by_index.setdefault(index, []).append(element)
        return elements_by_index
