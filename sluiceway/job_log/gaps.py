"""Gaps: the parts of a line of output that are left out because they may contain a secret."""

from collections.abc import Iterable
from typing import NamedTuple, Self

LINE_CUT_NOTE = " (the rest of the line is left out)"
OUTPUT_CUT_NOTE = " (all that follows is left out)"


class Gap(NamedTuple):
    """A range of a line, and the text that is shown in its place."""

    start: int
    end: int
    replacement: str = "***"


def apply_gaps(line: str, gaps: Iterable[Gap]) -> str:
    """Replace each gap in the line. Overlapping gaps are merged, and a cut note ends the line."""
    pieces: list[str] = []
    position = 0
    for start, end, replacement in sorted(gaps):
        if replacement in (LINE_CUT_NOTE, OUTPUT_CUT_NOTE):
            return "".join((*pieces, line[position:start], replacement))
        if start >= position:
            pieces += [line[position:start], replacement]
        position = max(position, end)
    return "".join(pieces) + line[position:]


class GappedLine(str):
    """A line with its gaps applied, which remembers the original.

    A gap may cover only part of a known secret. The masker needs the original line to recognise
    that secret and mask the rest of it.
    """

    __slots__ = ("gaps", "original")
    original: str
    gaps: tuple[Gap, ...]

    def __new__(cls, original: str, gaps: tuple[Gap, ...]) -> Self:
        line = super().__new__(cls, apply_gaps(original, gaps))
        line.original = original
        line.gaps = gaps
        return line
