"""Reads and writes markers, the HTML comments that store the body's data.

A marker looks like ``<!-- sluiceway:row stack="web" state="pending" -->``. GitHub does not display
it, and programs read nothing else of the body. Earlier versions wrote markers into issues that
still exist, so the format must not change.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import NamedTuple

MARKER_PREFIX = "<!-- sluiceway:"
"""No visible text contains this, because ``formatting.code_span`` escapes it in names."""

_NAME = "[a-z]+(?:-[a-z]+)*"
_KEY_AND_VALUE = re.compile(rf'({_NAME})="([^"<>]*)"')
_MARKER = re.compile(
    rf"{MARKER_PREFIX}(?P<kind>{_NAME})(?P<keys>(?: {_KEY_AND_VALUE.pattern})*) -->"
)
_MARKER_AT_END = re.compile(rf"{_MARKER.pattern}[ \t]*\Z")
_NEEDS_ESCAPE = re.compile(
    r"""
    [%"<>\x00-\x20\x7f]
    | (?<=-)-         # GitHub takes two hyphens for the end of a comment within a line.
    | \[(?=[xX]\])    # GitHub ticks the box of a line that has [x] anywhere in it.
    """,
    re.VERBOSE,
)
_ESCAPE = re.compile(rb"%([0-9A-Fa-f]{2})")
_TIMESTAMP_FORMAT = "%Y-%m-%dT%H:%MZ"


@dataclass(frozen=True, slots=True)
class Marker:
    """A marker with decoded values. Readers ignore the kinds and keys that they don't know."""

    kind: str
    keys: Mapping[str, str] = field(default_factory=dict)

    def __str__(self) -> str:
        keys = "".join(f' {key}="{encode_value(value)}"' for key, value in self.keys.items())
        return f"{MARKER_PREFIX}{self.kind}{keys} -->"


class MarkedLine(NamedTuple):
    """A line, split into the marker at its end and the text before that."""

    text: str
    marker: Marker


def split_marker(line: str) -> MarkedLine | None:
    """Split off the marker that ends a line, or return None if no valid marker ends it.

    Trailing blanks are ignored. The text of a damaged line may contain more markers.
    """
    match = _MARKER_AT_END.search(line)
    if match is None:
        return None
    marker = _parse_marker(match)
    if marker is None:
        return None
    return MarkedLine(line[: match.start()], marker)


def strip_marker(line: str) -> str:
    """Return a line without the marker at its end, if it has one."""
    marked = split_marker(line)
    return marked.text if marked else line


def find_markers(line: str) -> Iterator[Marker]:
    """Yield all valid markers anywhere in a line."""
    for match in _MARKER.finditer(line):
        if marker := _parse_marker(match):
            yield marker


def _parse_marker(match: re.Match[str]) -> Marker | None:
    keys: dict[str, str] = {}
    for key, encoded in _KEY_AND_VALUE.findall(match["keys"]):
        value = decode_value(encoded)
        if value is None or key in keys:
            return None
        keys[key] = value
    return Marker(match["kind"], keys)


def encode_value(value: str) -> str:
    """Percent-encode any string so that it stays on one line and can't end the comment."""
    if value.isprintable() and not _NEEDS_ESCAPE.search(value):
        return value
    escaped = _NEEDS_ESCAPE.sub(lambda match: _percent_encode(match[0]), value)
    return "".join(char if char.isprintable() else _percent_encode(char) for char in escaped)


def _percent_encode(char: str) -> str:
    return "".join(f"%{byte:02X}" for byte in char.encode("utf-8", "surrogatepass"))


def decode_value(value: str) -> str | None:
    """Reverse ``encode_value``. Return None if the escapes are invalid."""
    if "%" not in value:
        return value

    encoded = value.encode("utf-8", "surrogatepass")
    if b"%" in _ESCAPE.sub(b"", encoded):
        return None
    decoded = _ESCAPE.sub(lambda match: bytes([int(match[1], 16)]), encoded)
    try:
        return decoded.decode("utf-8", "surrogatepass")
    except UnicodeDecodeError:
        return None


def format_timestamp(time: datetime) -> str:
    """Format a time for a marker, in UTC and to the minute: ``2026-11-30T12:30Z``."""
    return time.astimezone(UTC).strftime(_TIMESTAMP_FORMAT)


def parse_timestamp(text: str) -> datetime | None:
    try:
        return datetime.strptime(text, _TIMESTAMP_FORMAT).replace(tzinfo=UTC)
    except ValueError:
        return None
