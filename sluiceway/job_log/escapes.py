"""Removes terminal escape sequences from text, and fits text to a stream's encoding."""

import re

# The quantifiers are possessive, and no pattern reads past the start of the next sequence, so even
# a hostile line takes linear time.

# A control string (OSC, DCS, SOS, PM or APC) with its terminator.
_CONTROL_STRING = r"(?:\x1b[\]PX^_]|[\x90\x98\x9d-\x9f])[^\x07\x1b\x80-\x9f]*+(?:\x07|\x1b\\|\x9c)"
# A CSI sequence, such as a colour or a cursor movement.
_CONTROL_SEQUENCE = r"(?:\x1b\[|\x9b)[0-?]*+[ -/]*+[@-~]?"
_OTHER_ESCAPE = r"\x1b[ -/]*+[0-~]?"
_CONTROL_CHARACTER = r"[\x00-\x08\x0a-\x1f\x7f-\x9f]"
# These would display the rest of a line in another order.
_DIRECTION_MARK = r"[\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]"
_COLOUR = r"\x1b\[[0-9;:]*+m"

_ESCAPE = re.compile(
    f"{_CONTROL_STRING}|{_CONTROL_SEQUENCE}|{_OTHER_ESCAPE}|{_CONTROL_CHARACTER}|{_DIRECTION_MARK}"
)
_ESCAPE_EXCEPT_COLOUR = re.compile(f"(?!{_COLOUR})(?:{_ESCAPE.pattern})")

_ASCII_FALLBACKS = {"→": "->", "…": "..."}
"""The non-ASCII characters that Sluiceway's own messages use."""


def strip_escapes(line: str, *, keep_colour: bool = False) -> str:
    """Remove escape sequences, direction marks and control characters other than tabs."""
    if line.isascii() and line.isprintable():
        return line
    pattern = _ESCAPE_EXCEPT_COLOUR if keep_colour else _ESCAPE
    return pattern.sub("", line)


def split_at_escapes(line: str) -> list[str]:
    """Return the text between the escapes. Joined, it is the result of :func:`strip_escapes`."""
    return _ESCAPE.split(line)


def make_encodable(text: str, encoding: str | None) -> str:
    """Replace the characters that ``encoding`` lacks with ASCII fallbacks or backslash escapes."""
    encoding = encoding or "utf-8"
    if _can_encode(text, encoding):
        return text

    for character, fallback in _ASCII_FALLBACKS.items():
        if not _can_encode(character, encoding):
            text = text.replace(character, fallback)
    return text.encode(encoding, "backslashreplace").decode(encoding)


def _can_encode(text: str, encoding: str) -> bool:
    try:
        text.encode(encoding)
    except UnicodeEncodeError:
        return False
    return True
