"""Parses HCL's JSON syntax, as in ``main.tf.json``, into the same outline as native syntax.

JSON does not distinguish a block from an attribute, and writes each label of a block as one more
level of objects. So this module lists the blocks that Sluiceway looks for. Every other property
becomes an attribute.
"""

import json
from collections.abc import Iterator, Mapping
from typing import Any

from sluiceway.adapters.opentofu.code.hcl import Block, Expression, Quoted

# The number of labels of each type of block.
_TOP_LEVEL_BLOCKS = {
    "terraform": 0,
    "locals": 0,
    "variable": 1,
    "module": 1,
    "output": 1,
    "provider": 1,
    "resource": 2,
    "data": 2,
    "ephemeral": 2,
    "action": 2,
    "check": 1,
    "import": 0,
    "moved": 0,
    "removed": 0,
}
_BLOCKS_IN_TERRAFORM = {"backend": 1, "cloud": 0, "state_store": 1, "encryption": 0}
_BLOCKS_IN_RESOURCE = {"provisioner": 1, "lifecycle": 0}
_NESTED_BLOCKS = {
    "terraform": _BLOCKS_IN_TERRAFORM,
    "resource": _BLOCKS_IN_RESOURCE,
    "removed": _BLOCKS_IN_RESOURCE,
}


class _JsonObject(tuple[tuple[str, Any], ...]):
    """A JSON object as pairs, because the tools read every value of a repeated key."""

    __slots__ = ()


class _Sign(str):
    """Punctuation that is queued between JSON values, as opposed to a JSON string."""

    __slots__ = ()


def parse_code(text: str, label_counts: Mapping[str, int] = _TOP_LEVEL_BLOCKS) -> Block:
    """Return the body of a file of code. Invalid JSON gives an empty body."""
    return _build_block("", (), _load(text), label_counts)


def parse_settings(text: str) -> dict[str, Expression]:
    """Return the attributes of a file that has no blocks, such as a var file."""
    return _build_block("", (), _load(text), {}).attributes


def _load(text: str) -> Any:
    try:
        return json.loads(text, object_pairs_hook=_JsonObject, parse_int=str, parse_float=str)
    except (ValueError, RecursionError):
        return _JsonObject()


def _build_block(
    block_type: str, labels: tuple[str, ...], body: Any, label_counts: Mapping[str, int]
) -> Block:
    """Convert a JSON body. The properties named in ``label_counts`` become nested blocks."""
    block = Block(block_type, labels)
    attributes: dict[str, list[str]] = {}
    for name, value in _iter_properties(body):
        if name not in label_counts:
            attributes.setdefault(name, []).extend(_to_native_tokens(value))
            continue

        inner_label_counts = _NESTED_BLOCKS.get(name, {})
        for inner_labels, inner_body in _iter_labelled_bodies(value, label_counts[name]):
            block.blocks.append(_build_block(name, inner_labels, inner_body, inner_label_counts))

    block.attributes = {name: tuple(tokens) for name, tokens in attributes.items()}
    return block


def _iter_labelled_bodies(value: Any, label_count: int) -> Iterator[tuple[tuple[str, ...], Any]]:
    """Yield the labels and the body of each block in ``value``."""
    if label_count == 0:
        for body in _as_list(value):
            yield (), body
        return

    for label, inner in _iter_properties(value):
        for other_labels, body in _iter_labelled_bodies(inner, label_count - 1):
            yield (label, *other_labels), body


def _iter_properties(value: Any) -> Iterator[tuple[str, Any]]:
    for element in _as_list(value):
        if isinstance(element, _JsonObject):
            yield from element


def _as_list(value: Any) -> list[Any]:
    """Wrap a single value. The tools accept an object or a list of objects at every level."""
    return value if isinstance(value, list) else [value]


def _to_native_tokens(value: Any) -> Iterator[str]:
    """Yield the tokens that a JSON value would have in native syntax."""
    # A stack instead of recursion, because values can be nested to any depth.
    pending = [value]
    while pending:
        node = pending.pop()
        if isinstance(node, _Sign):
            yield str(node)
        elif isinstance(node, _JsonObject):
            entries = [[key, _Sign("="), child] for key, child in node]
            pending += reversed(_enclose("{", entries, "}"))
        elif isinstance(node, list):
            elements = [[child] for child in node]
            pending += reversed(_enclose("[", elements, "]"))
        elif isinstance(node, str):
            yield Quoted(node)
        else:
            yield json.dumps(node)


def _enclose(opening: str, items: list[list[Any]], closing: str) -> list[Any]:
    """Return ``items`` separated by commas, between two brackets."""
    parts: list[Any] = [_Sign(opening)]
    for index, item in enumerate(items):
        if index > 0:
            parts.append(_Sign(","))
        parts += item
    parts.append(_Sign(closing))
    return parts
