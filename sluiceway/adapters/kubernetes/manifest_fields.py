"""Pairs each field of a manifest with its live value and with the field managers that own it.

The API server rewrites some values when it stores them: ``1000m`` becomes ``1``, and ``false`` is
often dropped. So each field also says whether the two values mean the same despite such rewriting.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any

from sluiceway.adapters.kubernetes.defaults import is_server_default
from sluiceway.adapters.kubernetes.field_sets import GRANULAR_MAPS, NEVER_OWNED
from sluiceway.adapters.kubernetes.helm_ownership import HELM_MANAGER
from sluiceway.adapters.kubernetes.list_items import (
    defaulted_item_key,
    hashable,
    key_names_of,
    pair_by_keys,
)
from sluiceway.adapters.kubernetes.managed_fields import (
    ManagedFieldsEntry,
    element_key,
    managed_entries,
)
from sluiceway.adapters.kubernetes.objects import (
    STRING_MAPS,
    LiveObject,
    Tree,
    as_list,
    as_mapping,
    is_built_in,
)
from sluiceway.model.paths import Path, Segment
from sluiceway.model.trees import MISSING, Float, get_at_path, is_same_tree

_QUANTITY_FIELDS = frozenset(
    {"capacity", "divisor", "hard", "limits", "overhead", "requests", "sizeLimit", "target"}
)
"""At and below these fields, the API server rewrites quantities in its canonical form."""

_QUANTITY = re.compile(
    r"(?P<number>[-+]?(?:[0-9]{1,30}\.?[0-9]{0,30}|\.[0-9]{1,30})(?:[eE][-+]?[0-9]{1,2})?)"
    r"(?P<unit>[a-zA-Z]{0,2})"
)
_DECIMAL_UNITS = ("n", "u", "m", "", "k", "M", "G", "T", "P", "E")
_BINARY_UNITS = ("Ki", "Mi", "Gi", "Ti", "Pi", "Ei")
_UNIT_FACTORS = {
    **{unit: Decimal(1000) ** power for power, unit in enumerate(_DECIMAL_UNITS, start=-3)},
    **{unit: Decimal(1024) ** power for power, unit in enumerate(_BINARY_UNITS, start=1)},
}

_NUMBER_TYPES = (int, float, Float)

_Owners = tuple[ManagedFieldsEntry, ...]


@dataclass(frozen=True, slots=True)
class ManifestField:
    """One leaf of a manifest, or a whole list item that the live object lacks.

    A value is ``MISSING`` on the side that lacks the field. For the manifest, that happens only
    inside an atomic list or map, where an apply removes whatever the manifest leaves out.
    """

    path: Path
    live_path: Path
    manifest_value: Any = field(repr=False)
    live_value: Any = field(repr=False)
    owners: _Owners
    is_equivalent: bool
    """The two values mean the same, though they may be written differently."""
    has_owned_parts: bool
    """The live value is a list or map whose parts are owned one by one."""
    in_atomic_list: bool

    @property
    def is_equal(self) -> bool:
        """Whether the values are identical, which is how a server-side apply detects conflicts."""
        return _is_equal(self.manifest_value, self.live_value)


def manifest_fields(manifest: Tree, live: LiveObject) -> list[ManifestField]:
    """Return the fields of a manifest. Raises :class:`~.managed_fields.UnreadableFields`."""
    field_sets = [(entry, entry.effective_fields(live)) for entry in managed_entries(live)]
    root = _Position(path=(), live_path=(), field_sets=field_sets)
    return list(_FieldCollector(live).collect(manifest, live.tree, root))


@dataclass(frozen=True, slots=True)
class _Position:
    """A node in both trees, with the part of each manager's field set that describes it."""

    path: Path
    live_path: Path
    field_sets: Sequence[tuple[ManagedFieldsEntry, Tree]]
    inherited_owners: _Owners = ()
    """The owners of an atomic list or map around the node."""
    in_atomic_list: bool = False

    def child(
        self, segment: Segment, live_segment: Segment, element: str, *, atomic_owners: _Owners
    ) -> "_Position":
        field_sets = [
            (entry, as_mapping(fields[element]))
            for entry, fields in self.field_sets
            if element in fields
        ]
        is_item_of_atomic_list = bool(atomic_owners) and isinstance(segment, int)
        return _Position(
            path=(*self.path, segment),
            live_path=(*self.live_path, live_segment),
            field_sets=field_sets,
            inherited_owners=atomic_owners,
            in_atomic_list=self.in_atomic_list or is_item_of_atomic_list,
        )

    @property
    def owners(self) -> _Owners:
        return self.inherited_owners or tuple(entry for entry, _ in self.field_sets)

    @property
    def has_owned_parts(self) -> bool:
        return any(fields for _, fields in self.field_sets)

    @property
    def atomic_owners(self) -> _Owners:
        """The managers that own the node as a whole; none if its parts are owned one by one."""
        return () if not self.path or self.has_owned_parts else self.owners


class _FieldCollector:
    """Walks a manifest and its live object together."""

    def __init__(self, live_object: LiveObject) -> None:
        self._live_object = live_object
        self._is_built_in = is_built_in(live_object.group)

    def collect(self, manifest: Any, live: Any, position: _Position) -> Iterator[ManifestField]:
        if position.path in NEVER_OWNED:
            return
        if manifest in ({}, []) and type(live) is type(manifest):
            yield _empty_collection_field(manifest, position)

        if _should_descend(dict, manifest, live, position):
            yield from self._collect_map(manifest, as_mapping(live), position)
        elif _should_descend(list, manifest, live, position):
            yield from self._collect_list(manifest, as_list(live), position)
        else:
            yield ManifestField(
                path=position.path,
                live_path=position.live_path,
                manifest_value=manifest,
                live_value=live,
                owners=position.owners,
                is_equivalent=self._is_equivalent(manifest, live, position),
                has_owned_parts=position.has_owned_parts,
                in_atomic_list=position.in_atomic_list,
            )

    def _collect_map(
        self, manifest: Tree, live: Tree, position: _Position
    ) -> Iterator[ManifestField]:
        # In a field set, a map that helm applied empty looks the same as an atomic map.
        was_applied_empty = not manifest and all(
            entry.manager == HELM_MANAGER for entry in position.owners
        )
        may_be_atomic = (
            bool(live) and not was_applied_empty and GRANULAR_MAPS.isdisjoint(position.path[-1:])
        )
        atomic_owners = position.atomic_owners if may_be_atomic else position.inherited_owners

        keys = {**manifest, **live} if atomic_owners else manifest
        for key in keys:
            child = position.child(key, key, f"f:{key}", atomic_owners=atomic_owners)
            yield from self.collect(manifest.get(key, MISSING), live.get(key, MISSING), child)

    def _collect_list(
        self, manifest: list[Any], live: list[Any], position: _Position
    ) -> Iterator[ManifestField]:
        elements = {
            element_key(element): element
            for _, fields in position.field_sets
            for element in fields
            if element != "."
        }
        key_names = key_names_of(elements)
        live_indexes: Iterable[int]
        if key_names:
            live_indexes = pair_by_keys(manifest, live, key_names)
        else:
            live_indexes = range(max(len(manifest), len(live)))

        atomic_owners = position.atomic_owners
        for index, live_index in enumerate(live_indexes):
            live_item = get_at_path(live, (live_index,))
            element = elements.get(defaulted_item_key(live_item, key_names), "")
            child = position.child(index, live_index, element, atomic_owners=atomic_owners)
            yield from self.collect(get_at_path(manifest, (index,)), live_item, child)

    def _is_equivalent(self, manifest: Any, live: Any, position: _Position) -> bool:
        in_string_map = len(position.path) > 1 and position.path[-2] in STRING_MAPS
        if live is MISSING or live is None:
            if in_string_map or isinstance(position.path[-1], int):
                return manifest is None
            # Every kind drops empty values, but only built-in kinds also drop 0 and false.
            return not manifest and (self._is_built_in or not isinstance(manifest, int))

        if _is_equal(manifest, live):
            return True
        if not self._is_built_in:
            return False

        if manifest is None and not live:
            return True
        if in_string_map:
            return False
        if manifest is MISSING or manifest in (None, ""):
            return is_server_default(self._live_object.tree, position.live_path)
        return not _QUANTITY_FIELDS.isdisjoint(position.path) and _is_same_quantity(manifest, live)


def _empty_collection_field(empty: Any, position: _Position) -> ManifestField:
    """Return the field for ``{}`` or ``[]``, which only declares that the map or list exists."""
    return ManifestField(
        path=position.path,
        live_path=position.live_path,
        manifest_value=empty,
        live_value=empty,
        owners=(),
        is_equivalent=True,
        has_owned_parts=False,
        in_atomic_list=False,
    )


def _should_descend(collection_type: type, manifest: Any, live: Any, position: _Position) -> bool:
    """Check whether to compare the children of a node instead of the node as a whole."""
    if not isinstance(manifest, collection_type):
        return False
    if isinstance(live, collection_type):
        return True
    # A missing field is compared leaf by leaf, but a missing list item stays in one piece.
    is_missing_field = (live is MISSING or live is None) and isinstance(position.path[-1], str)
    return bool(manifest) and is_missing_field


def _is_equal(first: Any, second: Any) -> bool:
    if type(first) in _NUMBER_TYPES and type(second) in _NUMBER_TYPES:
        return bool(hashable(first) == hashable(second))
    return is_same_tree(first, second)


def _is_same_quantity(first: Any, second: Any) -> bool:
    quantity = _parse_quantity(first)
    return quantity is not None and quantity == _parse_quantity(second)


def _parse_quantity(value: Any) -> Decimal | None:
    match = _QUANTITY.fullmatch(str(value))
    if match is None or match["unit"] not in _UNIT_FACTORS:
        return None
    return Decimal(match["number"]) * _UNIT_FACTORS[match["unit"]]
