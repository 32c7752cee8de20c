"""Reads JSON as Go does, and writes JSON that kubectl reads the same way as YAML (decision 0119)."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.goyaml import DEPTH_LIMIT
from sluiceway.model.trees import Float

_CONTENT = re.compile(r"[^ \t\r\n]")
_SURROGATES = re.compile(
    r"\\(?:\\|u(?i:d[89ab][0-9a-f]{2})\\u(?i:d[c-f][0-9a-f]{2})|(u(?i:d[89a-f][0-9a-f]{2})))"
)
_NOT_RAW = re.compile("[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]")
"""What JSON holds as it is, and YAML refuses or takes for a line break."""
_LONGEST_KEY = 1000
"""YAML looks no further than 1,024 characters for the colon of a key, unless a question mark announces it."""

_encoded = json.JSONEncoder(ensure_ascii=False).encode


@dataclass(frozen=True, slots=True)
class Value:
    """One JSON value, where it starts and ends in its text, and whether a key stands twice in one of its maps."""

    tree: Any = field(repr=False)
    start: int
    end: int
    has_repeated_keys: bool


def parse_values(text: str) -> Iterator[Value]:
    """Yield the values that ``text`` begins with, as far as it is JSON. Raises ``RecursionError``.

    Half a surrogate pair is U+FFFD, as for Go.
    """
    text = _SURROGATES.sub(lambda found: r"\ufffd" if found[1] else found[0], text)
    repeats, end = False, 0

    def mapped(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        nonlocal repeats
        built = dict(pairs)
        repeats = repeats or len(built) < len(pairs)
        return built

    decoder = json.JSONDecoder(
        parse_float=JSON.parse_float,
        parse_int=JSON.parse_int,
        parse_constant=JSON.parse_constant,
        object_pairs_hook=mapped,
    )
    while content := _CONTENT.search(text, end):
        repeats = False
        try:
            tree, end = decoder.raw_decode(text, content.start())
        except ValueError:
            return
        yield Value(tree, content.start(), end, repeats)


def dump(tree: Any, room: int) -> str:
    """Return a tree as one line, with only those escapes of JSON that YAML has too.

    Raises ``RecursionError`` for a tree that is nested too deep, and ``OverflowError`` as soon as its scalars are
    longer than ``room``: aliases make much of little.
    """

    def scalar(node: Any) -> str:
        nonlocal room
        text = str(node) if type(node) in (int, Float) else _encoded(node)
        room -= len(text)
        if room < 0:
            raise OverflowError
        return _NOT_RAW.sub(_escape, text) if "\x7f" in text or not text.isascii() else text

    def write(node: Any, depth: int) -> str:
        if not isinstance(node, (dict, list)):
            return scalar(node)
        if depth >= DEPTH_LIMIT:
            raise RecursionError
        if isinstance(node, list):
            return "[" + ", ".join([write(child, depth + 1) for child in node]) + "]"
        return (
            "{"
            + ", ".join(
                [_entry(scalar(key), write(child, depth + 1)) for key, child in node.items()]
            )
            + "}"
        )

    return write(tree, 0) + "\n"


def _entry(key: str, value: str) -> str:
    return f"? {key}: {value}" if len(key) > _LONGEST_KEY else f"{key}: {value}"


def _escape(found: re.Match[str]) -> str:
    return f"\\u{ord(found[0]):04x}"
