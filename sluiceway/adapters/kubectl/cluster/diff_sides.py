"""Parses both sides of a diff together, which is about six times faster than parsing each.

A *block* is the lines of one key of a YAML map: the key's own line and those nested below it. Most
blocks have the same text on both sides, and are skipped without being parsed. The resulting trees
differ at the same paths, and by the same values, as the full trees would. Lists are never split.
If the text is not in the block style that kubectl prints, both sides are parsed in full.
"""

import re
from contextlib import suppress
from typing import Any

from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.goscalars import KEYWORDS, json_value, resolve

_Block = list[str]
_KeyTree = dict[str, Any]

_ALWAYS_PARSED: _KeyTree = {
    "apiVersion": {},
    "kind": {},
    "metadata": {"name": {}, "namespace": {}, "managedFields": {}, "resourceVersion": {}},
}
"""These keys are parsed even if they are equal on both sides."""

_VARIABLE_KEYS = frozenset({"env", "envFrom"})
"""These are parsed beside any change. If they refer to a Secret, an old value is hidden."""

_KEY_LINE = re.compile(r"(?P<indent> *)(?P<key>[A-Za-z_][A-Za-z0-9_./-]*):(?: |\Z)")

_SIMPLE_SCALAR_LINE = re.compile(r" *[^:]+: (?P<value>[A-Za-z0-9_][A-Za-z0-9_./-]*)\Z")
"""A key whose value has no special characters, and so needs no YAML parser."""

_YAML_ONLY_LINE_BREAKS = "\r\x85\u2028\u2029"
"""These end a line for YAML, but not for ``diff``."""

_INDENT_STEP = 2


def load_sides(live_text: str, merged_text: str) -> tuple[Any, Any]:
    """Return both sides as trees, without their equal blocks. Raises ``UnreadableYAML``."""
    if _has_plain_lines(live_text) and _has_plain_lines(merged_text):
        live_lines = live_text.removesuffix("\n").split("\n")
        merged_lines = merged_text.removesuffix("\n").split("\n")
        # A block may be unreadable only by itself. Parsing the full text also finds the line.
        with suppress(goyaml.UnreadableYAML):
            if trees := _load_maps(live_lines, merged_lines, indent=0, required=_ALWAYS_PARSED):
                return trees
    return load_full_tree(live_text), load_full_tree(merged_text)


def load_full_tree(text: str) -> Any:
    """Return one side as a tree, or None if it is empty. Raises ``UnreadableYAML``."""
    return goyaml.load(text, refuse_tags=True, single_document=True)


def _has_plain_lines(text: str) -> bool:
    return text.endswith("\n") and not any(char in text for char in _YAML_ONLY_LINE_BREAKS)


def _load_maps(
    live_lines: list[str], merged_lines: list[str], *, indent: int, required: _KeyTree
) -> tuple[dict[str, Any], dict[str, Any]] | None:
    """Parse the differing and the ``required`` keys of two maps; None if one is no block map."""
    live_blocks = _split_blocks(live_lines, indent)
    merged_blocks = _split_blocks(merged_lines, indent)
    if live_blocks is None or merged_blocks is None:
        return None

    live_map, merged_map = {}, {}
    for key in live_blocks | merged_blocks:
        live_block, merged_block = live_blocks.get(key), merged_blocks.get(key)
        if live_block == merged_block and key not in required and key not in _VARIABLE_KEYS:
            continue
        live_value, merged_value = _load_values(
            key, live_block, merged_block, indent=indent, required=required.get(key, {})
        )
        if live_block:
            live_map[key] = live_value
        if merged_block:
            merged_map[key] = merged_value
    return live_map, merged_map


def _load_values(
    key: str,
    live_block: _Block | None,
    merged_block: _Block | None,
    *,
    indent: int,
    required: _KeyTree,
) -> tuple[Any, Any]:
    """Parse the value of one key on both sides."""
    inner_indent = indent + _INDENT_STEP
    live_lines = _nested_map_lines(live_block, inner_indent)
    merged_lines = _nested_map_lines(merged_block, inner_indent)
    if live_lines and merged_lines:
        maps = _load_maps(live_lines, merged_lines, indent=inner_indent, required=required)
        if maps is not None:
            return maps

    live_value = _load_value(key, live_block, indent)
    if live_block == merged_block:
        return live_value, live_value
    return live_value, _load_value(key, merged_block, indent)


def _load_value(key: str, block: _Block | None, indent: int) -> Any:
    if block is None:
        return None
    if len(block) == 1 and (match := _SIMPLE_SCALAR_LINE.match(block[0])):
        return json_value(resolve(match["value"]))

    dedented = "\n".join(line[indent:] for line in block) + "\n"
    return load_full_tree(dedented)[key]


def _nested_map_lines(block: _Block | None, inner_indent: int) -> list[str]:
    """Return the lines of a block's value if that is a map, and otherwise no lines."""
    if block is None or len(block) == 1 or not block[0].endswith(":"):
        return []
    first_key = _KEY_LINE.match(block[1])
    return block[1:] if first_key and len(first_key["indent"]) == inner_indent else []


def _split_blocks(lines: list[str], indent: int) -> dict[str, _Block] | None:
    """Split the lines of a map by key. Returns None if a line belongs to no plain key."""
    blocks: dict[str, _Block] = {}
    block: _Block = []
    for line in lines:
        # Two characters show what a line is: the last one of the indentation, and the next.
        margin = line[indent - 1 : indent + 1] if indent else f" {line[:1]}"
        is_nested_or_empty = margin in {"  ", " ", ""}
        # kubectl does not indent the items of a list.
        is_list_item = margin == " -" and line[indent + 1 : indent + 2] in ("", " ")
        if block and (is_nested_or_empty or is_list_item):
            block.append(line)
            continue

        match = _KEY_LINE.match(line)
        if match is None or len(match["indent"]) != indent:
            return None
        key = match["key"]
        if key in blocks or key in KEYWORDS:
            return None
        block = blocks[key] = [line]
    return blocks
