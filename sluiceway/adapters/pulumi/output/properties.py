"""Inspects the property values of resources, which Pulumi prints as JSON trees.

Some nodes are not plain data. A map with the key ``SIGNATURE`` is a secret, an asset or a reference
to a resource, and a preview has the string ``UNKNOWN`` for a value that only the deploy will know.
"""

from collections.abc import Iterator
from typing import Any

from sluiceway.adapters.json_trees import child_keys, get_child, load_object
from sluiceway.adapters.pulumi.output.events import SECRET_SIGNATURE
from sluiceway.model.paths import Path

SIGNATURE = "4dabf18193072939515e22adb298388d"
UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
EXPORTED_RESOURCE_KEY = "@isPulumiResource"
"""A preview, but not a deploy, adds this key to a whole resource among the stack's outputs."""

# The engine puts this in place of a config secret, even in the middle of a string.
_FILTERED = "[secret]"
_CONTAINER_TYPES = (dict, list)


def load_value(json_text: str, place: str = "") -> Any:
    """Parse any JSON value, with the limits of ``load_object``."""
    return load_object(f'{{"":{json_text}}}', place)[""]


def is_secret(node: Any) -> bool:
    return bool(get_child(node, SIGNATURE) == SECRET_SIGNATURE)


def walk_leaves(tree: Any, path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield the path and the node of each scalar and each secret."""
    if is_secret(tree) or not isinstance(tree, dict | list):
        yield path, tree
        return
    for key in child_keys(tree):
        yield from walk_leaves(get_child(tree, key), (*path, key))


def find_secret_paths(tree: Any) -> set[Path]:
    """Return the paths of a tree's secrets. It skips scalars, since it runs on every state."""
    paths: set[Path] = set()
    pending: list[tuple[Path, Any]] = [((), tree)] if isinstance(tree, dict | list) else []
    while pending:
        path, node = pending.pop()
        if type(node) is dict and node.get(SIGNATURE) == SECRET_SIGNATURE:
            paths.add(path)
            continue
        children = node.items() if type(node) is dict else enumerate(node)
        for key, child in children:
            if type(child) in _CONTAINER_TYPES:
                pending.append(((*path, key), child))
    return paths


def plain_strings(tree: Any) -> Iterator[str]:
    """Yield the strings and numbers that are neither secret nor unknown."""
    for _, node in walk_leaves(tree):
        if isinstance(node, str) and not has_secret_or_unknown(node):
            yield str(node)


def has_secret(tree: Any) -> bool:
    return any(_is_secret_or_filtered(node) for _, node in walk_leaves(tree))


def has_unknown(tree: Any) -> bool:
    return any(node == UNKNOWN for _, node in walk_leaves(tree))


def has_secret_or_unknown(tree: Any) -> bool:
    """Check whether any part of a value is not printed, including a part of a string."""
    return any(
        _is_secret_or_filtered(node) or (isinstance(node, str) and UNKNOWN in node)
        for _, node in walk_leaves(tree)
    )


def has_exported_resource(output: Any) -> bool:
    return any(EXPORTED_RESOURCE_KEY in path for path, _ in walk_leaves(output))


def surely_differ(old: Any, new: Any) -> bool:
    """Check whether two values differ, whatever the unknown parts of ``new`` turn out to be."""
    if isinstance(old, dict) and isinstance(new, dict):
        if old.keys() != new.keys() - {EXPORTED_RESOURCE_KEY}:
            return True
        return any(surely_differ(old[key], new[key]) for key in old)
    if isinstance(old, list) and isinstance(new, list):
        return len(old) != len(new) or any(map(surely_differ, old, new))
    return new != UNKNOWN and (type(old) is not type(new) or old != new)


def _is_secret_or_filtered(node: Any) -> bool:
    return is_secret(node) or (isinstance(node, str) and _FILTERED in node)
