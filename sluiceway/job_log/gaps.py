"""Parts of a line that are left out."""

from collections.abc import Iterable
from typing import NamedTuple, Self

LINE_CUT_NOTE = " (the rest of the line is left out)"

OUTPUT_CUT_NOTE = " (all that follows is left out)"


class Gap(NamedTuple):
    """A part of a line that is left out, and what stands in its place."""

    start: int
    end: int
    words: str = "***"


def apply_gaps(line: str, gaps: Iterable[Gap]) -> str:
    """Return ``line`` without ``gaps``; those that overlap go together, and where it is cut off that is said."""
    kept: list[str] = []
    done = 0
    for start, end, words in sorted(gaps):
        if words in (LINE_CUT_NOTE, OUTPUT_CUT_NOTE):
            return "".join((*kept, line[done:start], words))
        if start >= done:
            kept += line[done:start], words
        done = max(done, end)
    return "".join(kept) + line[done:]


class GappedLine(str):
    """The text of a line without its gaps, which remembers the whole.

    A gap may lie within a value that is known. Only in the whole line can that be found, and the rest of it concealed.
    """

    __slots__ = ("gaps", "whole")
    whole: str
    gaps: tuple[Gap, ...]

    def __new__(cls, whole: str, gaps: tuple[Gap, ...]) -> Self:
        """Leave ``gaps`` out of the line ``whole``."""
        line = super().__new__(cls, apply_gaps(whole, gaps))
        line.whole, line.gaps = whole, gaps
        return line
