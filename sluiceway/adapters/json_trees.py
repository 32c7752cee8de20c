"""Reads the JSON that a tool prints.

A node may have any type, so the accessors here return an empty value for an unexpected type instead
of raising. Numbers keep their original text, so that rounding never makes two of them equal.
"""

import json
from collections.abc import Iterator
from typing import Any

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.model.trees import Float

MAX_DEPTH = 200

Tree = dict[str, Any]

_CONTAINER_TYPES = (dict, list)


def load_object(output: bytes | str, place: str) -> Tree:
    """Parse output that must be one JSON object. ``place`` names the output in errors."""
    too_deep = UnreadableOutput(place, f"JSON that is nested at most {MAX_DEPTH} levels deep")
    try:
        tree = json.loads(output, parse_int=Float, parse_float=Float)
    except ValueError:
        tree = None
    except RecursionError:
        raise too_deep from None

    if not isinstance(tree, dict):
        raise UnreadableOutput(place, "one JSON object")
    if _exceeds_max_depth(tree):
        raise too_deep
    return tree


def _exceeds_max_depth(tree: Tree) -> bool:
    containers: list[Any] = [tree]
    for _ in range(MAX_DEPTH):
        nested_containers: list[Any] = []
        for container in containers:
            children = container.values() if type(container) is dict else container
            nested_containers += [child for child in children if type(child) in _CONTAINER_TYPES]
        if not nested_containers:
            return False
        containers = nested_containers
    return True


def as_mapping(node: Any) -> Tree:
    return node if isinstance(node, dict) else {}


def as_list(node: Any) -> list[Any]:
    return node if isinstance(node, list) else []


def as_string(node: Any) -> str:
    """Return a string, or the text of a number. Any other node gives an empty string."""
    return str(node) if isinstance(node, str) else ""


def get_child(node: Any, key: str | int) -> Any:
    """Return the child at a key or index, or None. The tools also print null for an unset value."""
    if isinstance(key, str):
        return node.get(key) if isinstance(node, dict) else None
    return node[key] if isinstance(node, list) and key < len(node) else None


def child_keys(node: Any) -> Iterator[str | int]:
    """Return the keys of a map or the indexes of a list. A scalar has none."""
    if isinstance(node, dict):
        return iter(node)
    if isinstance(node, list):
        return iter(range(len(node)))
    return iter(())


def contains_true(node: Any) -> bool:
    """Check whether a tree of flags, such as a plan's sensitive marks, has ``true`` anywhere."""
    return node is True or any(contains_true(node[key]) for key in child_keys(node))


def canonical_string(node: Any, *, keep_null: bool = False) -> str:
    """Serialise a tree so that the order of its keys doesn't matter.

    A key whose value is null counts as absent, unless ``keep_null`` is set.
    """
    if isinstance(node, dict):
        entries = [
            f"{key!a}:{canonical_string(node[key], keep_null=keep_null)}"
            for key in sorted(node)
            if keep_null or node[key] is not None
        ]
        return "{" + ",".join(entries) + "}"
    if isinstance(node, list | tuple):
        elements = [canonical_string(element, keep_null=keep_null) for element in node]
        return "[" + ",".join(elements) + "]"
    return str(node) if isinstance(node, Float) else ascii(node)
