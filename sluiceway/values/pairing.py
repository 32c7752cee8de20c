"""Works out which item of an old list became which item of a new one."""

import json
from collections import defaultdict, deque
from collections.abc import Sequence
from itertools import product
from typing import Any

from sluiceway.model.list_alignment import align_items
from sluiceway.model.sides import Unordered
from sluiceway.model.trees import changed_paths
from sluiceway.values.nodes import NULL, Bare, Document, Withheld

_NAME_KEYS = ("name", "Name")
_MAX_COMPARISONS = 10_000
_MIN_LIKENESS = 0.5


def find_item_names(old: Sequence[Any], new: Sequence[Any]) -> tuple[list[str], list[str]] | None:
    """Return the names of the items of both lists, if each item has one of its own."""
    for key in _NAME_KEYS:
        old_names, new_names = _list_names(old, key), _list_names(new, key)
        if old_names is not None and new_names is not None:
            return old_names, new_names
    return None


def pair_items(old: list[Any], new: list[Any]) -> dict[int, int]:
    """Map the index of each old item without a name to its new index, unless it is removed."""
    plain_old, plain_new = list(map(_to_plain, old)), list(map(_to_plain, new))
    if is_set(old, new):
        return _pair_set_items(plain_old, plain_new)

    aligned = align_items(plain_old, plain_new)
    if len(old) != len(new):
        return aligned
    # If it takes no more lines, it is easier to read that items change where they are.
    in_place = {index: index for index in range(len(old))}
    return min(in_place, aligned, key=lambda pairs: _count_lines(pairs, plain_old, plain_new))


def is_set(old: list[Any], new: list[Any]) -> bool:
    return isinstance(old, Unordered) or isinstance(new, Unordered)


def _count_lines(pairs: dict[int, int], old: list[Any], new: list[Any]) -> int:
    """Count the lines for this pairing: added and removed items, changed leaves, and a reorder."""
    count = len(old) + len(new) - 2 * len(pairs)
    for old_index, new_index in pairs.items():
        count += len(list(changed_paths(old[old_index], new[new_index])))

    order = [pairs[index] for index in sorted(pairs)]
    return count if order == sorted(order) else count + 1


def _list_names(items: Sequence[Any], key: str) -> list[str] | None:
    names = [item.get(key) for item in items if isinstance(item, dict)]
    valid_names = [name for name in names if isinstance(name, str) and name]
    return valid_names if len(set(valid_names)) == len(items) else None


def _pair_set_items(old: list[Any], new: list[Any]) -> dict[int, int]:
    unpaired_new: dict[str, deque[int]] = defaultdict(deque)
    for index, item in enumerate(new):
        unpaired_new[_serialize(item)].append(index)

    pairs = {}
    for index, item in enumerate(old):
        if equal_items := unpaired_new[_serialize(item)]:
            pairs[index] = equal_items.popleft()

    taken = set(pairs.values())
    old_rest = {index: _list_fields(item) for index, item in enumerate(old) if index not in pairs}
    new_rest = {index: _list_fields(item) for index, item in enumerate(new) if index not in taken}
    return pairs | _pair_by_likeness(old_rest, new_rest)


def _pair_by_likeness(old: dict[int, set[str]], new: dict[int, set[str]]) -> dict[int, int]:
    """Pair the most similar items first. Too many items are shown as removed and added."""
    if len(old) * len(new) > _MAX_COMPARISONS:
        return {}

    candidates = []
    for (old_index, old_fields), (new_index, new_fields) in product(old.items(), new.items()):
        if field_count := max(len(old_fields), len(new_fields)):
            likeness = len(old_fields & new_fields) / field_count
        else:
            # Scalars have no fields, so they are alike only if there is no other choice.
            likeness = 1 if len(old) == len(new) == 1 else 0
        if likeness >= _MIN_LIKENESS:
            candidates.append((-likeness, old_index, new_index))

    pairs: dict[int, int] = {}
    taken = set()
    for _, old_index, new_index in sorted(candidates):
        if old_index not in pairs and new_index not in taken:
            pairs[old_index] = new_index
            taken.add(new_index)
    return pairs


def _list_fields(item: Any) -> set[str]:
    """Return the fields that are set. All items have the empty ones in common."""
    if not isinstance(item, dict):
        return set()
    return {_serialize([key, value]) for key, value in item.items() if value not in ("", [], {})}


def _serialize(item: Any) -> str:
    return json.dumps(item, sort_keys=True)


def _to_plain(node: Any) -> Any:
    """Return JSON data that is equal for equal nodes. It is only compared, and never shown."""
    if isinstance(node, dict):
        return {key: _to_plain(child) for key, child in node.items() if child != NULL}
    if isinstance(node, Unordered):
        return sorted(map(_to_plain, node), key=_serialize)
    if isinstance(node, list):
        return list(map(_to_plain, node))
    if isinstance(node, Withheld):
        return f"\0{node.identity if node.is_known else node.label}"
    if isinstance(node, Bare):
        return f"\0{node.text}"
    return node.text if isinstance(node, Document) else node
