"""Finds out which item of an old list became which item of a new one."""

from collections import defaultdict, deque
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import product, takewhile
from typing import Any

from sluiceway.model.trees import at_path, leaves

_MOST = 100
"""Items that are each held against all others. More are paired in their order, so that time stays linear."""

_Leaves = frozenset[tuple[Any, ...]]


def align_items(old: Sequence[Any], new: Sequence[Any]) -> dict[int, int]:
    """Return the new index by the old one: of items that are the same, then of similar ones at the same place.

    For lists whose items have no names: an inserted item shifts the others, and must not show them all as changed.
    """
    pairs = _equal([_leaf_values(item) for item in old], [_leaf_values(item) for item in new])
    came = _gaps(len(new), {there: there for there in pairs.values()})
    for behind, went in _gaps(len(old), pairs).items():
        pairs.update(_similar({at: old[at] for at in went}, {at: new[at] for at in came[behind]}))
    return pairs


def _leaf_values(item: Any) -> _Leaves:
    return frozenset((path, type(leaf := at_path(item, path)), str(leaf)) for path in leaves(item))


def _equal(old: list[_Leaves], new: list[_Leaves]) -> dict[int, int]:
    pairs = dict(_in_order(old, new))
    moved: dict[_Leaves, deque[int]] = defaultdict(deque)
    for there in sorted(set(range(len(new))).difference(pairs.values())):
        moved[new[there]].append(there)
    return pairs | {
        at: moved[item].popleft() for at, item in enumerate(old) if at not in pairs and moved[item]
    }


def _in_order(old: list[_Leaves], new: list[_Leaves]) -> Iterator[tuple[int, int]]:
    start = common_prefix_length(old, new)
    end = common_prefix_length(old[start:][::-1], new[start:][::-1])
    yield from ((at, at) for at in range(start))
    yield from ((len(old) - back, len(new) - back) for back in range(1, end + 1))
    old, new = old[start : len(old) - end], new[start : len(new) - end]
    if max(len(old), len(new)) <= _MOST:
        for at, there, size in SequenceMatcher(None, old, new).get_matching_blocks():
            yield from ((start + at + step, start + there + step) for step in range(size))


def common_prefix_length(*sequences: Sequence[Any]) -> int:
    """Return how many items at their start all ``sequences`` have in common."""
    return sum(takewhile(bool, (len(set(items)) == 1 for items in zip(*sequences, strict=False))))


def _gaps(length: int, pairs: dict[int, int]) -> dict[int, list[int]]:
    """Return the indexes that have no partner, by the new index of the paired item that they follow."""
    gaps: dict[int, list[int]] = defaultdict(list)
    behind = -1
    for at in range(length):
        behind = pairs.get(at, behind)
        if at not in pairs:
            gaps[behind].append(at)
    return gaps


def _similar(old: dict[int, Any], new: dict[int, Any]) -> dict[int, int]:
    """Pair the most similar first, never across another pair. Large items that share little are not one item."""
    if len(old) * len(new) > _MOST**2:
        return dict(zip(old, new, strict=False))
    was, now = ({at: _traits(item) for at, item in side.items()} for side in (old, new))
    shares = {
        (at, to): len(was[at] & now[to]) / max(len(was[at]), len(now[to]))
        for at, to in product(old, new)
    }
    pairs: dict[int, int] = {}
    for at, to in sorted(shares, key=lambda pair: -shares[pair]):
        is_one = shares[at, to] >= 1 / 3 or min(len(was[at] - now[to]), len(now[to] - was[at])) <= 1
        if is_one and all((at - other) * (to - its) > 0 for other, its in pairs.items()):
            pairs[at] = to
    return pairs


def _traits(item: Any) -> _Leaves:
    """Return what an item is known by: its leaves, wherever they stand in their lists; a ``--flag=1`` by the flag."""
    if isinstance(item, str):
        return _leaf_values(item.partition("=")[0])
    return frozenset(
        (*(step for step in path if isinstance(step, str)), text)
        for path, _, text in _leaf_values(item)
    )
