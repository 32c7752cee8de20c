"""Reads JSON as Go does, and writes JSON that means the same when kubectl reads it as YAML.

JSON is almost a subset of YAML. The exceptions are some raw characters and very long keys.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.goyaml import DEPTH_LIMIT
from sluiceway.model.trees import Float

_NOT_WHITESPACE = re.compile(r"[^ \t\r\n]")

_SURROGATE_ESCAPE = re.compile(
    r"""
    \\(?:
        \\                                                  # An escaped backslash.
      | u(?i:d[89ab][0-9a-f]{2})\\u(?i:d[c-f][0-9a-f]{2})   # A complete surrogate pair.
      | (?P<lone>u(?i:d[89a-f][0-9a-f]{2}))                 # Half a pair.
    )
    """,
    re.VERBOSE,
)

_UNSAFE_IN_YAML = re.compile("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]")
"""Characters that JSON allows unescaped, but that YAML rejects or reads as a line break."""

_MAX_PLAIN_KEY_LENGTH = 1000
"""YAML looks at most 1,024 characters ahead for a key's colon, unless ``?`` precedes the key."""

_encode = json.JSONEncoder(ensure_ascii=False).encode


@dataclass(frozen=True, slots=True)
class Value:
    """One top-level JSON value, with the offsets at which it starts and ends."""

    tree: Any = field(repr=False)
    start: int
    end: int
    has_repeated_keys: bool


def parse_values(text: str) -> Iterator[Value]:
    """Yield the JSON values at the start of ``text``, and stop at anything that is not JSON.

    Raises ``RecursionError`` for a value that is nested too deeply.
    """
    text = _SURROGATE_ESCAPE.sub(_replace_lone_surrogate, text)
    has_repeated_keys = False

    def build_object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        nonlocal has_repeated_keys
        mapping = dict(pairs)
        if len(mapping) < len(pairs):
            has_repeated_keys = True
        return mapping

    decoder = json.JSONDecoder(
        parse_float=JSON.parse_float,
        parse_int=JSON.parse_int,
        parse_constant=JSON.parse_constant,
        object_pairs_hook=build_object,
    )
    end = 0
    while first_character := _NOT_WHITESPACE.search(text, end):
        start = first_character.start()
        has_repeated_keys = False
        try:
            tree, end = decoder.raw_decode(text, start)
        except ValueError:
            return
        yield Value(tree, start, end, has_repeated_keys)


def _replace_lone_surrogate(escape: re.Match[str]) -> str:
    """Go reads half a surrogate pair as the replacement character."""
    return r"\ufffd" if escape["lone"] else escape[0]


def dump(tree: Any, max_length: int) -> str:
    """Return a tree as one line of JSON that is also valid YAML.

    Raises ``RecursionError`` if the tree is nested too deeply. Raises ``OverflowError`` as soon as
    its scalars exceed ``max_length``, because YAML aliases can make a small file expand hugely.
    """
    remaining_length = max_length

    def dump_scalar(node: Any) -> str:
        nonlocal remaining_length
        text = str(node) if type(node) in (int, Float) else _encode(node)
        remaining_length -= len(text)
        if remaining_length < 0:
            raise OverflowError
        if text.isascii() and "\x7f" not in text:
            return text
        return _UNSAFE_IN_YAML.sub(_unicode_escape, text)

    def dump_node(node: Any, depth: int) -> str:
        if not isinstance(node, (dict, list)):
            return dump_scalar(node)
        if depth >= DEPTH_LIMIT:
            raise RecursionError
        if isinstance(node, list):
            items = [dump_node(child, depth + 1) for child in node]
            return "[" + ", ".join(items) + "]"
        entries = [
            _format_entry(dump_scalar(key), dump_node(child, depth + 1))
            for key, child in node.items()
        ]
        return "{" + ", ".join(entries) + "}"

    return dump_node(tree, 0) + "\n"


def _format_entry(key: str, value: str) -> str:
    return f"? {key}: {value}" if len(key) > _MAX_PLAIN_KEY_LENGTH else f"{key}: {value}"


def _unicode_escape(character: re.Match[str]) -> str:
    return f"\\u{ord(character[0]):04x}"
