"""What kubectl answers, read."""

import re
from typing import Any

from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.objects import LiveObject, items, mapping, text
from sluiceway.model.reasons import Reason, unreadable

# A role's name may hold a space.
_APPLIED = re.compile(r"^([^\s/]+/.+) serverside-applied(?: \(server dry run\))?\r?$", re.MULTILINE)


def read_objects(output: bytes, place: str) -> list[LiveObject] | Reason:
    """Return the objects of ``kubectl get --output=json``: one object, a ``List``, or nothing."""
    content = output.decode("utf-8", "surrogateescape").strip()
    if not content:
        return []
    trees = _trees(content)
    if trees is None:
        return unreadable(place, "one JSON object or a List")
    objects = [LiveObject(tree) for tree in trees if isinstance(tree, dict)]
    if len(objects) != len(trees) or not all(item.is_object for item in objects):
        return unreadable(place, "objects with apiVersion, kind and name")
    return objects


def _trees(content: str) -> list[Any] | None:
    try:
        tree = JSON.decode(content)
    except (ValueError, RecursionError):
        return None
    if not isinstance(tree, dict):
        return None
    return tree["items"] if isinstance(tree.get("items"), list) else [tree]


def applied_words(output: bytes) -> list[str]:
    """Return what an apply, or its dry run, says it took, in order: ``deployment.apps/web``."""
    return _APPLIED.findall(output.decode("utf-8", "replace"))


def read_versions(output: bytes) -> list[str]:
    """Return the versions of an ``APIGroup``, each with its group (``apps/v1``)."""
    trees = _trees(output.decode("utf-8", "surrogateescape")) or [{}]
    return [text(mapping(version).get("groupVersion")) for version in items(mapping(trees[0]).get("versions"))]


def read_kinds(output: bytes) -> frozenset[str]:
    """Return the kinds of an ``APIResourceList``."""
    trees = _trees(output.decode("utf-8", "surrogateescape")) or [{}]
    return frozenset(text(mapping(resource).get("kind")) for resource in items(mapping(trees[0]).get("resources")))


def read_stream(output: bytes) -> list[LiveObject]:
    """Return the objects that ``kubectl apply --output=json`` printed one after the other, as far as it can be read."""
    content = output.decode("utf-8", "surrogateescape")
    objects: list[LiveObject] = []
    position = 0
    while position < len(content):
        if content[position].isspace():
            position += 1
            continue
        try:
            tree, position = JSON.raw_decode(content, position)
        except (ValueError, RecursionError):
            break
        found = tree["items"] if isinstance(tree, dict) and isinstance(tree.get("items"), list) else [tree]
        objects.extend(LiveObject(node) for node in found if isinstance(node, dict))
    return objects
