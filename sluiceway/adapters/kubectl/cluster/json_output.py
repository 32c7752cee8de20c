"""Parses what ``kubectl get`` and ``kubectl apply`` print."""

import re
from contextlib import suppress
from typing import Any

from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.objects import LiveObject, as_mapping

# The name after the slash can contain spaces, for example that of a role.
_APPLIED_LINE = re.compile(
    r"^([^\s/]+/.+) serverside-applied(?: \(server dry run\))?\r?$", re.MULTILINE
)
_NON_SPACE = re.compile(r"\S")


def parse_objects(output: bytes, description: str) -> list[LiveObject]:
    """Parse the output of ``kubectl get --output=json``: one object, a ``List``, or nothing.

    Anything else raises ``UnreadableOutput``, which names the output by ``description``.
    """
    text = output.decode("utf-8", "surrogateescape").strip()
    if not text:
        return []

    try:
        tree = JSON.decode(text)
    except (ValueError, RecursionError):
        tree = None
    if not isinstance(tree, dict):
        raise UnreadableOutput(description, "one JSON object or a List")

    objects = [LiveObject(as_mapping(node)) for node in _unwrap_list(tree)]
    if not all(live.has_identity for live in objects):
        raise UnreadableOutput(description, "objects with apiVersion, kind and name")
    return objects


def parse_object_stream(output: bytes) -> list[LiveObject]:
    """Parse consecutive JSON objects, and stop quietly at anything that is not JSON."""
    text = output.decode("utf-8", "surrogateescape")
    objects: list[LiveObject] = []
    position = 0
    with suppress(ValueError, RecursionError):
        while next_value := _NON_SPACE.search(text, position):
            tree, position = JSON.raw_decode(text, next_value.start())
            objects += [LiveObject(node) for node in _unwrap_list(tree) if isinstance(node, dict)]
    return objects


def parse_applied_names(output: bytes) -> list[str]:
    """Return the objects that an apply or its dry run reports, such as ``deployment.apps/web``."""
    return _APPLIED_LINE.findall(output.decode("utf-8", "replace"))


def _unwrap_list(tree: Any) -> list[Any]:
    items = as_mapping(tree).get("items")
    return items if isinstance(items, list) else [tree]
