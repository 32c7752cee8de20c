"""Pairs each field of a manifest with its live value and with the field managers that hold it."""

import re
from collections.abc import Iterator, Sequence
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
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, Float, get_at_path, is_same_tree

_QUANTITIES = frozenset(
    {"capacity", "divisor", "hard", "limits", "overhead", "requests", "sizeLimit", "target"}
)
"""Below these the API server writes a quantity in its own way."""

_QUANTITY = re.compile(
    r"([-+]?(?:[0-9]{1,30}\.?[0-9]{0,30}|\.[0-9]{1,30})(?:[eE][-+]?[0-9]{1,2})?)([a-zA-Z]{0,2})"
)
_UNITS = {
    unit: Decimal(1000) ** power for power, unit in enumerate(("n", "u", "m", "", *"kMGTPE"), -3)
} | {f"{unit}i": Decimal(1024) ** power for power, unit in enumerate("KMGTPE", 1)}


@dataclass(frozen=True, slots=True)
class ManifestField:
    """One leaf, or all of an item that a list lacks. ``path`` is its place in the manifest, ``there`` in the cluster.

    A side that lacks it is ``MISSING``: the manifest's only within a list or map that is written as a whole. ``alike``:
    both sides mean the same, maybe in other words. ``has_parts``: the live node's parts are held one by one.
    """

    path: Path
    live_path: Path
    manifest_value: Any = field(repr=False)
    live_value: Any = field(repr=False)
    owners: tuple[ManagedFieldsEntry, ...]
    is_equivalent: bool
    has_owned_parts: bool
    in_atomic_list: bool

    @property
    def is_equal(self) -> bool:
        """Whether both sides are the same word for word, which is how a server-side apply looks for conflicts."""
        return _equal(self.manifest_value, self.live_value)


def manifest_fields(stated: Tree, live: LiveObject) -> list[ManifestField]:
    """Return the fields of a manifest. Raises :class:`~.managed_fields.UnreadableFields`."""
    held = [(entry, entry.effective_fields(live)) for entry in managed_entries(live)]
    return list(_Walk(live, is_built_in(live.group)).node(stated, live.tree, _Place((), (), held)))


@dataclass(frozen=True, slots=True)
class _Place:
    """A node on both sides, and what each entry holds of it. ``whole``: who holds a list or map above it as one."""

    path: Path
    there: Path
    held: Sequence[tuple[ManagedFieldsEntry, Tree]]
    whole: tuple[ManagedFieldsEntry, ...] = ()
    in_whole_list: bool = False

    def below(
        self, step: str | int, there: str | int, written: str, whole: tuple[ManagedFieldsEntry, ...]
    ) -> "_Place":
        held = [
            (entry, as_mapping(fields[written])) for entry, fields in self.held if written in fields
        ]
        return _Place(
            (*self.path, step),
            (*self.there, there),
            held,
            whole,
            self.in_whole_list or (bool(whole) and isinstance(step, int)),
        )

    @property
    def holders(self) -> tuple[ManagedFieldsEntry, ...]:
        return self.whole or tuple(entry for entry, _ in self.held)

    @property
    def has_parts(self) -> bool:
        return any(fields for _, fields in self.held)

    @property
    def as_one(self) -> tuple[ManagedFieldsEntry, ...]:
        """Who holds this node as one; nobody where its parts are held one by one."""
        return () if not self.path or self.has_parts else self.holders


@dataclass(frozen=True, slots=True)
class _Walk:
    live: LiveObject
    built_in: bool

    def node(self, stated: Any, live: Any, place: _Place) -> Iterator[ManifestField]:
        if place.path in NEVER_OWNED:
            return
        if stated in ({}, []) and type(live) is type(stated):  # it states only that there is one
            yield ManifestField(
                place.path,
                place.there,
                stated,
                stated,
                (),
                is_equivalent=True,
                has_owned_parts=False,
                in_atomic_list=False,
            )
        if isinstance(stated, dict) and (
            isinstance(live, dict) or (stated and _lacks_key(live, place))
        ):
            yield from self._map(stated, as_mapping(live), place)
        elif isinstance(stated, list) and (
            isinstance(live, list) or (stated and _lacks_key(live, place))
        ):
            yield from self._list(stated, as_list(live), place)
        else:
            alike = self._alike(stated, live, place)
            yield ManifestField(
                place.path,
                place.there,
                stated,
                live,
                place.holders,
                alike,
                place.has_parts,
                place.in_whole_list,
            )

    def _map(self, stated: Tree, live: Tree, place: _Place) -> Iterator[ManifestField]:
        # An entry holds a map that was empty in the same words as one that is written as a whole.
        filled = stated or any(entry.manager != HELM_MANAGER for entry in place.holders)
        whole = (
            place.as_one
            if filled and live and GRANULAR_MAPS.isdisjoint(place.path[-1:])
            else place.whole
        )
        for key in {**stated, **live} if whole else stated:
            below = place.below(key, key, f"f:{key}", whole)
            yield from self.node(stated.get(key, MISSING), live.get(key, MISSING), below)

    def _list(self, stated: list[Any], live: list[Any], place: _Place) -> Iterator[ManifestField]:
        names = {
            element_key(name): name for _, fields in place.held for name in fields if name != "."
        }
        keys = key_names_of(names)
        whole = place.as_one
        numbers = pair_by_keys(stated, live, keys) if keys else range(max(len(stated), len(live)))
        for number, there in enumerate(numbers):
            item = get_at_path(live, (there,))
            below = place.below(number, there, names.get(defaulted_item_key(item, keys), ""), whole)
            yield from self.node(get_at_path(stated, (number,)), item, below)

    def _alike(self, stated: Any, live: Any, place: _Place) -> bool:
        of_texts = not STRING_MAPS.isdisjoint(place.path[-2:-1])
        if live is MISSING or live is None:
            if of_texts or isinstance(place.path[-1], int):
                return stated is None
            # its own kinds leave out 0 and false
            return not stated and (self.built_in or not isinstance(stated, int))
        if _equal(stated, live) or not self.built_in:
            return _equal(stated, live)
        if stated is MISSING or stated in (None, ""):
            return (stated is None and not live) or (
                not of_texts and is_server_default(self.live.tree, place.there)
            )
        if of_texts or _QUANTITIES.isdisjoint(place.path):
            return False
        return _quantity(stated) is not None and _quantity(stated) == _quantity(live)


def _lacks_key(live: Any, place: _Place) -> bool:
    return (live is MISSING or live is None) and isinstance(place.path[-1], str)


def _equal(one: Any, other: Any) -> bool:
    numbers = all(type(side) in (int, float, Float) for side in (one, other))
    return bool(hashable(one) == hashable(other)) if numbers else is_same_tree(one, other)


def _quantity(value: Any) -> Decimal | None:
    found = _QUANTITY.fullmatch(str(value))
    return Decimal(found[1]) * _UNITS[found[2]] if found and found[2] in _UNITS else None
