"""Parsed JSON of a tool, in which a node may be anything, and a number is kept as it was written."""

import json
from collections.abc import Iterator
from typing import Any

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.model.trees import Float

DEEPEST = 200
"""How deep the JSON may be nested."""

Tree = dict[str, Any]


def loaded(printed: bytes | str, place: str) -> Tree:
    """Return the object that a command printed. Each number is a :class:`Float`: no two become one by rounding."""
    too_deep = UnreadableOutput(place, f"JSON that is nested at most {DEEPEST} levels deep")
    try:
        tree = json.loads(printed, parse_int=Float, parse_float=Float)
    except ValueError:
        tree = None
    except RecursionError:
        raise too_deep from None
    if not isinstance(tree, dict):
        raise UnreadableOutput(place, "one JSON object")
    level: list[Any] = [tree]
    for _ in range(DEEPEST):
        level = [
            it
            for node in level
            for it in (node.values() if type(node) is dict else node)
            if type(it) in _NESTED
        ]
        if not level:
            return tree
    raise too_deep


_NESTED = (dict, list)


def mapping(node: Any) -> Tree:
    """Return a node that is a map; an empty one for any other."""
    return node if isinstance(node, dict) else {}


def items(node: Any) -> list[Any]:
    """Return a node that is a list; an empty one for any other."""
    return node if isinstance(node, list) else []


def text(node: Any) -> str:
    """Return a node that is a text or a number; an empty text for any other."""
    return str(node) if isinstance(node, str) else ""


def child(node: Any, key: str | int) -> Any:
    """Return what a map or a list has at ``key``. The tools print null for what is not set, so absent is None too."""
    if isinstance(key, str):
        return node.get(key) if isinstance(node, dict) else None
    return node[key] if isinstance(node, list) and key < len(node) else None


def keys(node: Any) -> Iterator[str | int]:
    """Yield the keys of a map or the indexes of a list."""
    return iter(
        node if isinstance(node, dict) else range(len(node)) if isinstance(node, list) else ()
    )


def holds_true(node: Any) -> bool:
    """Tell whether a tree of marks or unknowns has one anywhere."""
    return node is True or any(holds_true(node[key]) for key in keys(node))


def canonical(node: Any, *, keep_null: bool = False) -> str:
    """Return a text that is the same for trees that say the same, whatever the order of their keys.

    A key whose value is null counts as absent, unless ``keep_null`` is set.
    """
    if isinstance(node, dict):
        names = [key for key in sorted(node) if keep_null or node[key] is not None]
        return (
            "{"
            + ",".join(f"{key!a}:{canonical(node[key], keep_null=keep_null)}" for key in names)
            + "}"
        )
    if isinstance(node, list | tuple):
        return "[" + ",".join(canonical(element, keep_null=keep_null) for element in node) + "]"
    return str(node) if isinstance(node, Float) else ascii(node)
