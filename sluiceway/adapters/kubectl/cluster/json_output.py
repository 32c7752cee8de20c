"""Parsing what ``kubectl get`` and ``kubectl apply`` print."""

import re
from contextlib import suppress
from typing import Any

from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.objects import LiveObject, as_mapping
from sluiceway.model.reasons import Reason, unreadable

# A role's name may hold a space.
_APPLIED = re.compile(r"^([^\s/]+/.+) serverside-applied(?: \(server dry run\))?\r?$", re.MULTILINE)
_NO_SPACE = re.compile(r"\S")


def read_objects(output: bytes, place: str) -> list[LiveObject] | Reason:
    """Return the objects of ``kubectl get --output=json``: one object, a ``List``, or nothing."""
    content = output.decode("utf-8", "surrogateescape").strip()
    try:
        tree = JSON.decode(content) if content else {"items": []}
    except (ValueError, RecursionError):
        tree = None
    if not isinstance(tree, dict):
        return unreadable(place, "one JSON object or a List")
    objects = [LiveObject(as_mapping(node)) for node in _unlisted(tree)]
    return (
        objects
        if all(live.has_identity for live in objects)
        else unreadable(place, "objects with apiVersion, kind and name")
    )


def read_stream(output: bytes) -> list[LiveObject]:
    """Return the JSON objects that kubectl printed one after the other, as far as they can be read."""
    content = output.decode("utf-8", "surrogateescape")
    objects: list[LiveObject] = []
    position = 0
    with suppress(ValueError, RecursionError):
        while start := _NO_SPACE.search(content, position):
            tree, position = JSON.raw_decode(content, start.start())
            objects.extend(LiveObject(node) for node in _unlisted(tree) if isinstance(node, dict))
    return objects


def _unlisted(tree: Any) -> list[Any]:
    found = as_mapping(tree).get("items")
    return found if isinstance(found, list) else [tree]


def applied_words(output: bytes) -> list[str]:
    """Return what an apply, or its dry run, says it took, in order: ``deployment.apps/web``."""
    return _APPLIED.findall(output.decode("utf-8", "replace"))
