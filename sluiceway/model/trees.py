"""Reads and compares trees, which are parsed YAML or JSON documents.

A tree consists of dicts with string keys, lists and scalars. A scalar is a ``str``, ``int``,
``bool``, ``float``, :class:`Float` or None. Comparisons include the type, so ``1``, ``True`` and
``"1"`` all differ.
"""

from collections.abc import Iterator
from typing import Any, Final

from sluiceway.model.paths import Path


class Float(str):
    """A float kept as it was written, so that rounding can't make two different numbers equal."""

    __slots__ = ()


class _Missing:
    """The type of :data:`MISSING`."""


MISSING: Final = _Missing()
"""A node that does not exist, as opposed to one that is null."""


def changed_paths(before: Any, after: Any, prefix: Path = ()) -> Iterator[Path]:
    """Yield the path of each leaf that differs between two trees, once.

    - Lists are compared by index.
    - If only one side has a subtree, all its leaves differ.
    - If the types of two nodes differ, the leaves of both differ.
    - An empty map or list counts as a leaf, unless the other side has a filled one.
    """
    if before is after:
        return

    if isinstance(before, dict) and isinstance(after, dict):
        for key in before | after:
            old, new = before.get(key, MISSING), after.get(key, MISSING)
            yield from changed_paths(old, new, (*prefix, key))
    elif isinstance(before, list) and isinstance(after, list):
        for index in range(max(len(before), len(after))):
            old, new = _get_item(before, index), _get_item(after, index)
            yield from changed_paths(old, new, (*prefix, index))
    elif not is_same_tree(before, after):
        paths = (*leaf_paths(before, prefix), *leaf_paths(after, prefix))
        yield from dict.fromkeys(paths)


def leaf_paths(tree: Any, prefix: Path = ()) -> Iterator[Path]:
    """Yield the path of each leaf of ``tree``. An empty map or list counts as a leaf."""
    if tree is MISSING:
        return

    if isinstance(tree, dict) and tree:
        for key, child in tree.items():
            yield from leaf_paths(child, (*prefix, key))
    elif isinstance(tree, list) and tree:
        for index, child in enumerate(tree):
            yield from leaf_paths(child, (*prefix, index))
    else:
        yield prefix


def is_same_tree(before: Any, after: Any) -> bool:
    """Check whether two trees are equal, including the types of their scalars."""
    if type(before) is not type(after):
        return False
    if isinstance(before, dict):
        if before.keys() != after.keys():
            return False
        return all(is_same_tree(child, after[key]) for key, child in before.items())
    if isinstance(before, list):
        return len(before) == len(after) and all(map(is_same_tree, before, after))
    return bool(before == after)


def get_at_path(tree: Any, path: Path) -> Any:
    """Return the node at ``path``, or :data:`MISSING`."""
    node = tree
    for segment in path:
        if isinstance(node, dict) and isinstance(segment, str):
            node = node.get(segment, MISSING)
        elif isinstance(node, list) and isinstance(segment, int):
            node = _get_item(node, segment)
        else:
            return MISSING
    return node


def remove_paths(tree: Any, paths: set[Path], prefix: Path = ()) -> Any:
    """Return a copy of ``tree`` without the nodes at ``paths``.

    A map or list that this empties is removed too. If nothing is left, the result is ``MISSING``.
    """
    if prefix in paths:
        return MISSING
    if not tree or not isinstance(tree, dict | list):
        return tree

    children = tree.items() if isinstance(tree, dict) else enumerate(tree)
    remaining = {}
    for key, child in children:
        new_child = remove_paths(child, paths, (*prefix, key))
        if new_child is not MISSING:
            remaining[key] = new_child

    if not remaining:
        return MISSING
    return remaining if isinstance(tree, dict) else list(remaining.values())


def convert_floats(tree: Any) -> Any:
    """Return a copy of ``tree`` in which each :class:`Float` is a real ``float``."""
    if isinstance(tree, dict):
        return {key: convert_floats(child) for key, child in tree.items()}
    if isinstance(tree, list):
        return [convert_floats(child) for child in tree]
    return float(tree) if isinstance(tree, Float) else tree


def _get_item(items: list[Any], index: int) -> Any:
    return items[index] if index < len(items) else MISSING
