"""Comparing two trees (parsed YAML or JSON): which leaves differ, and which list item became which.

A tree is made of ``dict`` (text keys), ``list`` and scalars: ``str``, ``int``, ``bool``, ``None``, ``float`` and
:class:`Float`. Two scalars are the same only when their types are the same too: ``1``, ``True`` and ``"1"`` differ.
"""

from collections import defaultdict, deque
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import product, takewhile
from typing import Any, Final

from sluiceway.model.paths import Path

_MOST = 100
"""Items that are each held against all others. More are paired in their order, so that time stays linear."""

_Leaves = frozenset[tuple[Any, ...]]


class Float(str):
    """A float kept as it was written, so that no two texts become one number by rounding."""

    __slots__ = ()


class _Missing:
    """The side of a comparison that has no such node."""


MISSING: Final = _Missing()


def changed_paths(before: Any, after: Any, at: Path = ()) -> Iterator[Path]:
    """Yield the path of each leaf that differs between ``before`` and ``after``, each once.

    Leaves are scalars and null. A subtree that only one side has gives each of its leaves; lists are compared by
    index. An empty map or list is a leaf where the other side has nothing or another type there, and none where the
    other side has a filled one. A scalar against a map or list gives the node's path and the leaves below.
    """
    if before is after:
        return
    if isinstance(before, dict) and isinstance(after, dict):
        for key in [*before, *(key for key in after if key not in before)]:
            yield from changed_paths(before.get(key, MISSING), after.get(key, MISSING), (*at, key))
    elif isinstance(before, list) and isinstance(after, list):
        for index in range(max(len(before), len(after))):
            yield from changed_paths(_item(before, index), _item(after, index), (*at, index))
    elif not same(before, after):
        seen: set[Path] = set()
        for path in (*leaves(before, at), *leaves(after, at)):
            if path not in seen:
                seen.add(path)
                yield path


def leaves(tree: Any, at: Path = ()) -> Iterator[Path]:
    """Yield the path of each leaf of ``tree``; an empty map or list is a leaf of its own."""
    if tree is MISSING:
        return
    if isinstance(tree, dict) and tree:
        for key, child in tree.items():
            yield from leaves(child, (*at, key))
    elif isinstance(tree, list) and tree:
        for index, child in enumerate(tree):
            yield from leaves(child, (*at, index))
    else:
        yield at


def same(before: Any, after: Any) -> bool:
    """Tell whether two trees are the same, types of scalars included."""
    if type(before) is not type(after):
        return False
    if isinstance(before, dict):
        return before.keys() == after.keys() and all(
            same(child, after[key]) for key, child in before.items()
        )
    if isinstance(before, list):
        return len(before) == len(after) and all(map(same, before, after))
    return bool(before == after)


def at_path(tree: Any, path: Path) -> Any:
    """Return the node at ``path``, or :data:`MISSING`."""
    for segment in path:
        if isinstance(tree, dict) and isinstance(segment, str):
            tree = tree.get(segment, MISSING)
        elif isinstance(tree, list) and isinstance(segment, int):
            tree = _item(tree, segment)
        else:
            return MISSING
    return tree


def without_paths(node: Any, gone: set[Path], at: Path = ()) -> Any:
    """Return a tree without some of its nodes, and without the maps and lists that this leaves empty."""
    if at in gone:
        return MISSING
    if not node or not isinstance(node, dict | list):
        return node
    children = node.items() if isinstance(node, dict) else enumerate(node)
    rest = {
        key: new
        for key, child in children
        if (new := without_paths(child, gone, (*at, key))) is not MISSING
    }
    return (rest if isinstance(node, dict) else list(rest.values())) or MISSING


def with_numbers(tree: Any) -> Any:
    """Return a tree in which a float is a number, not the text that it is kept as."""
    if isinstance(tree, dict):
        return {key: with_numbers(node) for key, node in tree.items()}
    if isinstance(tree, list):
        return [with_numbers(node) for node in tree]
    return float(tree) if isinstance(tree, Float) else tree


def _item(items: list[Any], index: int) -> Any:
    return items[index] if index < len(items) else MISSING


def aligned(old: Sequence[Any], new: Sequence[Any]) -> dict[int, int]:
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
    start = shared_start(old, new)
    end = shared_start(old[start:][::-1], new[start:][::-1])
    yield from ((at, at) for at in range(start))
    yield from ((len(old) - back, len(new) - back) for back in range(1, end + 1))
    old, new = old[start : len(old) - end], new[start : len(new) - end]
    if max(len(old), len(new)) <= _MOST:
        for at, there, size in SequenceMatcher(None, old, new).get_matching_blocks():
            yield from ((start + at + step, start + there + step) for step in range(size))


def shared_start(*sequences: Sequence[Any]) -> int:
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
