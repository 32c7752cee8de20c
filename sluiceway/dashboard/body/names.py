"""What comes from outside, as it may stand in a row: names, sentences, links."""

import re
from unicodedata import bidirectional

from sluiceway.model.text import code, escaped

_UNSAFE = re.compile(r"[^A-Za-z0-9:/?#@!$&'*+,;=._~%-]")
_UNREAD = {"<": r"\x3c", "[": r"\x5b"}
_READ = re.compile(r"<(?=!--)|\[(?=[xX]\])")
_LEFT_TO_RIGHT = "\u200e"
_RIGHT_TO_LEFT = {"R", "AL", "AN"}
_CUT = 300
"""Characters of a sentence that goes into a marker, or stands on a row that is shortened."""


def named(name: str) -> str:
    """Return a name as a code span that holds nothing of a comment and no ticked box.

    Markers are looked for as they are written, and GitHub ticks the box of a line that has ``[x]`` anywhere in it. A
    name that is read from right to left does not turn the line around that it stands in, nor move the number behind it.
    """
    shown = code(_READ.sub(lambda found: _UNREAD[found[0]], name))
    turns = not shown.isascii() and any(bidirectional(char) in _RIGHT_TO_LEFT for char in shown)
    return f"{_LEFT_TO_RIGHT}{shown}{_LEFT_TO_RIGHT}" if turns else shown


def said(sentence: str) -> str:
    """Return a sentence that may hold names from outside, escaped."""
    return escaped(sentence)


def link(words: str, url: str) -> str:
    """Return a link of ``words`` of ours, or the words alone where ``url`` is no web address."""
    if not url.startswith(("https://", "http://")):
        return words
    plain = _UNSAFE.sub(lambda found: "".join(f"%{byte:02X}" for byte in found[0].encode("utf-8", "replace")), url)
    return f"[{words}]({plain})"


def cut(sentence: str, *, end: int = 0) -> str:
    """Return a sentence short enough for a marker, with its last ``end`` characters; an ellipsis says that."""
    if len(sentence) <= _CUT:
        return sentence
    return f"{sentence[: _CUT - 1 - end]}…{sentence[-end:] if end else ''}"
