"""Works out which item of a list or set became which, without the provider's schema.

A plan prints a set like a list, but always sorted. So blocks that are in that order before and
after the change are taken for a set. A mere reordering can't be, because only one order is sorted.
"""

import json
from itertools import pairwise
from operator import ne
from typing import Any

from sluiceway.adapters.json_trees import as_list
from sluiceway.model.list_alignment import align_items
from sluiceway.model.trees import Float

EMPTY_VALUES: tuple[Any, ...] = (None, "", [], {})
"""Older providers rewrite one of these as another in all blocks of a set if one block changes."""


def is_set_of_blocks(before: Any, after: Any) -> bool:
    """Check whether two lists look like the two sides of a set of nested blocks."""
    old_items, new_items = as_list(before), as_list(after)
    if max(len(old_items), len(new_items)) <= 1:
        return False
    if not all(isinstance(item, dict) for item in (*old_items, *new_items)):
        return False
    return _is_sorted(old_items) and _is_sorted(new_items)


def pair_items(old_items: list[Any], new_items: list[Any], *, is_set: bool) -> dict[int, int]:
    """Map the index of each old item that stays to its new index."""
    if len(old_items) == len(new_items) == 1:
        return {0: 0}

    old_items, new_items = drop_empty_attributes(old_items), drop_empty_attributes(new_items)
    pairs = align_items(old_items, new_items)
    removed = sorted(set(range(len(old_items))).difference(pairs))
    added = sorted(set(range(len(new_items))).difference(pairs.values()))
    if is_set:
        # A block that changes is sorted into another place.
        old_rest = [old_items[index] for index in removed]
        new_rest = [new_items[index] for index in added]
        moved = align_items(old_rest, new_rest)
        return pairs | {removed[old]: added[new] for old, new in moved.items()}

    if _is_sorted(old_items) and _is_sorted(new_items):
        # These may be the strings or numbers of a set, which have no places.
        return pairs

    # If it explains the change as briefly, the items of a list have stayed in their places.
    changed = sum(old_items[old] != new_items[new] for old, new in pairs.items())
    changed_in_place = sum(map(ne, old_items, new_items))
    if len(old_items) == len(new_items) and changed_in_place <= len(removed) + len(added) + changed:
        return {index: index for index in range(len(old_items))}
    return pairs


def drop_empty_attributes(items: list[Any]) -> list[Any]:
    """Return the items of a list without the attributes that have no content."""
    return [
        {name: value for name, value in item.items() if value not in EMPTY_VALUES}
        if isinstance(item, dict)
        else item
        for item in items
    ]


def _is_sorted(items: list[Any]) -> bool:
    if all(isinstance(item, Float) for item in items):
        return all(float(first) < float(second) for first, second in pairwise(items))
    if all(isinstance(item, str) for item in items):
        return all(first < second for first, second in pairwise(items))
    return all(first < second for first, second in pairwise(map(_sort_key, items)))


def _sort_key(value: Any) -> str:
    """Return the string by which the tools sort the blocks of a set."""
    if isinstance(value, dict):
        return "<" + "".join(f"{_sort_key(value[name])};" for name in sorted(value)) + ">"
    if isinstance(value, list):
        return "[" + "".join(f"{_sort_key(item)};" for item in value) + "]"
    if isinstance(value, bool):
        return "T" if value else "F"
    if isinstance(value, Float):
        return str(value)
    return "~" if value is None else json.dumps(value, ensure_ascii=False)
