"""Pairs each field of a manifest with its live value and with the field managers that hold it."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any

from sluiceway.adapters.kubernetes.defaults import is_filled_in
from sluiceway.adapters.kubernetes.field_sets import NEVER_HELD, NOT_ATOMIC
from sluiceway.adapters.kubernetes.helm_ownership import MANAGER
from sluiceway.adapters.kubernetes.list_items import (
    defaulted_item_key,
    hashable,
    key_names_of,
    pair_by_keys,
)
from sluiceway.adapters.kubernetes.managed_fields import (
    Entry,
    element_key,
    entries_of,
)
from sluiceway.adapters.kubernetes.objects import (
    TEXT_MAPS,
    LiveObject,
    Tree,
    is_built_in,
    items,
    mapping,
)
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, Float, at_path, same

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
class Field:
    """One leaf, or all of an item that a list lacks. ``path`` is its place in the manifest, ``there`` in the cluster.

    A side that lacks it is ``MISSING``: the manifest's only within a list or map that is written as a whole. ``alike``:
    both sides mean the same, maybe in other words. ``has_parts``: the live node's parts are held one by one.
    """

    path: Path
    there: Path
    stated: Any = field(repr=False)
    live: Any = field(repr=False)
    holders: tuple[Entry, ...]
    alike: bool
    has_parts: bool
    in_whole_list: bool

    @property
    def equal(self) -> bool:
        """Whether both sides are the same word for word, which is how a server-side apply looks for conflicts."""
        return _equal(self.stated, self.live)


def stated_fields(stated: Tree, live: LiveObject) -> list[Field]:
    """Return the fields of a manifest. Raises :class:`~.managed_fields.UnreadableFields`."""
    held = [(entry, entry.fields_in(live)) for entry in entries_of(live)]
    return list(_Walk(live, is_built_in(live.group)).node(stated, live.tree, _Place((), (), held)))


@dataclass(frozen=True, slots=True)
class _Place:
    """A node on both sides, and what each entry holds of it. ``whole``: who holds a list or map above it as one."""

    path: Path
    there: Path
    held: Sequence[tuple[Entry, Tree]]
    whole: tuple[Entry, ...] = ()
    in_whole_list: bool = False

    def below(
        self, step: str | int, there: str | int, written: str, whole: tuple[Entry, ...]
    ) -> "_Place":
        held = [
            (entry, mapping(fields[written])) for entry, fields in self.held if written in fields
        ]
        return _Place(
            (*self.path, step),
            (*self.there, there),
            held,
            whole,
            self.in_whole_list or (bool(whole) and isinstance(step, int)),
        )

    @property
    def holders(self) -> tuple[Entry, ...]:
        return self.whole or tuple(entry for entry, _ in self.held)

    @property
    def has_parts(self) -> bool:
        return any(fields for _, fields in self.held)

    @property
    def as_one(self) -> tuple[Entry, ...]:
        """Who holds this node as one; nobody where its parts are held one by one."""
        return () if not self.path or self.has_parts else self.holders


@dataclass(frozen=True, slots=True)
class _Walk:
    live: LiveObject
    built_in: bool

    def node(self, stated: Any, live: Any, place: _Place) -> Iterator[Field]:
        if place.path in NEVER_HELD:
            return
        if stated in ({}, []) and type(live) is type(stated):  # it states only that there is one
            yield Field(
                place.path,
                place.there,
                stated,
                stated,
                (),
                alike=True,
                has_parts=False,
                in_whole_list=False,
            )
        if isinstance(stated, dict) and (
            isinstance(live, dict) or (stated and _lacks_key(live, place))
        ):
            yield from self._map(stated, mapping(live), place)
        elif isinstance(stated, list) and (
            isinstance(live, list) or (stated and _lacks_key(live, place))
        ):
            yield from self._list(stated, items(live), place)
        else:
            alike = self._alike(stated, live, place)
            yield Field(
                place.path,
                place.there,
                stated,
                live,
                place.holders,
                alike,
                place.has_parts,
                place.in_whole_list,
            )

    def _map(self, stated: Tree, live: Tree, place: _Place) -> Iterator[Field]:
        # An entry holds a map that was empty in the same words as one that is written as a whole.
        filled = stated or any(entry.manager != MANAGER for entry in place.holders)
        whole = (
            place.as_one
            if filled and live and NOT_ATOMIC.isdisjoint(place.path[-1:])
            else place.whole
        )
        for key in {**stated, **live} if whole else stated:
            below = place.below(key, key, f"f:{key}", whole)
            yield from self.node(stated.get(key, MISSING), live.get(key, MISSING), below)

    def _list(self, stated: list[Any], live: list[Any], place: _Place) -> Iterator[Field]:
        names = {
            element_key(name): name for _, fields in place.held for name in fields if name != "."
        }
        keys = key_names_of(names)
        whole = place.as_one
        numbers = pair_by_keys(stated, live, keys) if keys else range(max(len(stated), len(live)))
        for number, there in enumerate(numbers):
            item = at_path(live, (there,))
            below = place.below(number, there, names.get(defaulted_item_key(item, keys), ""), whole)
            yield from self.node(at_path(stated, (number,)), item, below)

    def _alike(self, stated: Any, live: Any, place: _Place) -> bool:
        of_texts = not TEXT_MAPS.isdisjoint(place.path[-2:-1])
        if live is MISSING or live is None:
            if of_texts or isinstance(place.path[-1], int):
                return stated is None
            # its own kinds leave out 0 and false
            return not stated and (self.built_in or not isinstance(stated, int))
        if _equal(stated, live) or not self.built_in:
            return _equal(stated, live)
        if stated is MISSING or stated in (None, ""):
            return (stated is None and not live) or (
                not of_texts and is_filled_in(self.live.tree, place.there)
            )
        if of_texts or _QUANTITIES.isdisjoint(place.path):
            return False
        return _quantity(stated) is not None and _quantity(stated) == _quantity(live)


def _lacks_key(live: Any, place: _Place) -> bool:
    return (live is MISSING or live is None) and isinstance(place.path[-1], str)


def _equal(one: Any, other: Any) -> bool:
    numbers = all(type(side) in (int, float, Float) for side in (one, other))
    return bool(hashable(one) == hashable(other)) if numbers else same(one, other)


def _quantity(value: Any) -> Decimal | None:
    found = _QUANTITY.fullmatch(str(value))
    return Decimal(found[1]) * _UNITS[found[2]] if found and found[2] in _UNITS else None
