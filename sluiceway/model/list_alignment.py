"""Works out which item of an old list became which item of a new one.

This is for lists whose items have no names, such as a container's ``args``. Inserting an item
shifts all later ones, so a comparison by index would report each of them as changed.
"""

from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Sequence
from difflib import SequenceMatcher
from itertools import product
from typing import Any

from sluiceway.model.trees import get_at_path, leaf_paths

# Comparing each item with every other takes quadratic time, so longer lists are paired in order.
_MAX_PAIRWISE_ITEMS = 100
_MIN_SIMILARITY = 1 / 3

# The leaves of an item in a hashable form.
_Leaves = frozenset[tuple[Any, ...]]


def align_items(old: Sequence[Any], new: Sequence[Any]) -> dict[int, int]:
    """Map the index of each old item to its new index. Removed items are left out.

    Equal items are paired first. The remaining items form gaps between those pairs, and similar
    items in the same gap are paired next.
    """
    pairs = _pair_equal_items(list(map(_freeze, old)), list(map(_freeze, new)))

    old_gaps = _find_gaps(len(old), pairs)
    new_gaps = _find_gaps(len(new), {new_index: new_index for new_index in pairs.values()})
    for anchor, old_indexes in old_gaps.items():
        old_items = {index: old[index] for index in old_indexes}
        new_items = {index: new[index] for index in new_gaps[anchor]}
        pairs.update(_pair_similar_items(old_items, new_items))
    return pairs


def common_prefix_length(*sequences: Sequence[Any]) -> int:
    """Count the leading items that all ``sequences`` have in common."""
    length = 0
    for items in zip(*sequences, strict=False):
        if len(set(items)) > 1:
            break
        length += 1
    return length


def _pair_equal_items(old: list[_Leaves], new: list[_Leaves]) -> dict[int, int]:
    pairs = dict(_pair_unmoved_items(old, new))

    # Any other equal items have moved.
    paired_new_indexes = set(pairs.values())
    unpaired: dict[_Leaves, deque[int]] = defaultdict(deque)
    for new_index, item in enumerate(new):
        if new_index not in paired_new_indexes:
            unpaired[item].append(new_index)
    for old_index, item in enumerate(old):
        if old_index not in pairs and unpaired[item]:
            pairs[old_index] = unpaired[item].popleft()
    return pairs


def _pair_unmoved_items(old: list[_Leaves], new: list[_Leaves]) -> Iterator[tuple[int, int]]:
    """Yield the old and new indexes of the equal items that have kept their order."""
    prefix = common_prefix_length(old, new)
    for index in range(prefix):
        yield index, index

    suffix = common_prefix_length(old[prefix:][::-1], new[prefix:][::-1])
    for distance in range(1, suffix + 1):
        yield len(old) - distance, len(new) - distance

    old_middle = old[prefix : len(old) - suffix]
    new_middle = new[prefix : len(new) - suffix]
    if max(len(old_middle), len(new_middle)) > _MAX_PAIRWISE_ITEMS:
        return
    blocks = SequenceMatcher(None, old_middle, new_middle).get_matching_blocks()
    for old_start, new_start, size in blocks:
        for offset in range(size):
            yield prefix + old_start + offset, prefix + new_start + offset


def _find_gaps(length: int, new_indexes: dict[int, int]) -> dict[int, list[int]]:
    """Group the unpaired indexes by their anchor: the new index of the paired item before them."""
    gaps: dict[int, list[int]] = defaultdict(list)
    anchor = -1
    for index in range(length):
        if index in new_indexes:
            anchor = new_indexes[index]
        else:
            gaps[anchor].append(index)
    return gaps


def _pair_similar_items(old: dict[int, Any], new: dict[int, Any]) -> dict[int, int]:
    """Pair the items of one gap, which are given by index. The most similar ones go first."""
    if len(old) * len(new) > _MAX_PAIRWISE_ITEMS**2:
        return dict(zip(old, new, strict=False))

    old_features = {index: _extract_features(item) for index, item in old.items()}
    new_features = {index: _extract_features(item) for index, item in new.items()}
    candidates = sorted(
        product(old, new),
        key=lambda pair: _similarity(old_features[pair[0]], new_features[pair[1]]),
        reverse=True,
    )

    pairs: dict[int, int] = {}
    for old_index, new_index in candidates:
        is_same_item = _could_be_same_item(old_features[old_index], new_features[new_index])
        if is_same_item and _keeps_order(old_index, new_index, pairs.items()):
            pairs[old_index] = new_index
    return pairs


def _similarity(old: _Leaves, new: _Leaves) -> float:
    return len(old & new) / max(len(old), len(new))


def _could_be_same_item(old: _Leaves, new: _Leaves) -> bool:
    """Accept items that share enough, or of which one has at most one feature of its own."""
    return _similarity(old, new) >= _MIN_SIMILARITY or min(len(old - new), len(new - old)) <= 1


def _keeps_order(old_index: int, new_index: int, pairs: Iterable[tuple[int, int]]) -> bool:
    """Check that a new pair neither crosses an existing pair nor shares an item with it."""
    return all(
        (old_index - paired_old) * (new_index - paired_new) > 0 for paired_old, paired_new in pairs
    )


def _extract_features(item: Any) -> _Leaves:
    """Return an item's leaves without list indexes. ``--flag=1`` is identified by its flag."""
    if isinstance(item, str):
        return _freeze(item.partition("=")[0])

    features = set()
    for path, _type, value in _freeze(item):
        keys = (segment for segment in path if isinstance(segment, str))
        features.add((*keys, value))
    return frozenset(features)


def _freeze(item: Any) -> _Leaves:
    """Return the path, the type and the text of each leaf."""
    values = ((path, get_at_path(item, path)) for path in leaf_paths(item))
    return frozenset((path, type(value), str(value)) for path, value in values)
