"""Colours the lines of a text report, and wraps them to the width of the terminal.

This is a separate module because rich is slow to import, and only a terminal needs it.
"""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise
from typing import Final

from rich.cells import cell_len
from rich.console import Console
from rich.text import Text

from sluiceway.reports.lines import Line, Span, Style

# These use only bold and the terminal's own colours, which suit its background. Words are plain or
# bold red, which is legible on light and dark. Green and yellow are not, so they mark only signs.
STYLES: Final[dict[Style, str]] = {
    "plain": "",
    "head": "bold",
    "create": "green",
    "update": "yellow",
    "delete": "bold red",
    "failed": "bold red",
    "marked": "reverse",
}

MIN_WIDTH: Final = 20
"""Below this many columns, lines are not wrapped, because the pieces would be unreadable."""

# The units that wrapping tries to keep together, from the largest to the smallest.
_UNITS: Final = (
    # A word, or everything in a pair of parentheses.
    re.compile(r"\s*(?:\([^)]*\)|\S+)"),
    # A word.
    re.compile(r"\s*\S+"),
    # A part of a name or a path, with the punctuation after it.
    re.compile(r"\s*(?:[^\s/.,:=_-]+[/.,:=_-]*|[/.,:=_-]+)"),
    # A character.
    re.compile(r"\s*\S"),
)


class Painter:
    """Renders lines with as many ANSI colours as the terminal has. It never wraps or cuts them."""

    def __init__(self) -> None:
        self._console = Console(
            force_terminal=True, highlight=False, markup=False, emoji=False, soft_wrap=True
        )

    def paint(self, line: Line) -> str:
        """Return the coloured line, including its line break."""
        with self._console.capture() as capture:
            self._console.print(to_rich_text(line))
        return capture.get()


def to_rich_text(line: Line) -> Text:
    text = Text.assemble(*((span.text, STYLES[span.style]) for span in line.spans))
    text.rstrip()
    return text


def wrap_line(line: Line, width: int) -> list[Line]:
    """Wrap a line to ``width`` columns, with its hanging indent. No character is lost."""
    text = line.text
    if line.copyable or width < MIN_WIDTH or cell_len(text) <= width:
        return [line]

    hang = min(line.hang, width // 2)
    breaks = _LineBreaker(width, hang).find_breaks(text)
    bounds = pairwise([0, *breaks, len(text)])
    first, *continuations = (_slice(line, start, end) for start, end in bounds)

    indent = Span(" " * hang)
    return [first, *(replace(piece, spans=(indent, *piece.spans)) for piece in continuations)]


class _LineBreaker:
    """Fills one line after another with the largest units that fit."""

    def __init__(self, width: int, hang: int) -> None:
        self._width = width
        self._hang = hang
        self._column = 0
        self._has_text = False

    def find_breaks(self, text: str, level: int = 0, offset: int = 0) -> Iterator[int]:
        """Yield the offsets at which new lines start. ``level`` is an index into ``_UNITS``."""
        is_smallest_unit = level == len(_UNITS) - 1
        for match in _UNITS[level].finditer(text):
            unit = match[0]
            stripped = unit.lstrip()
            fits_on_next_line = self._hang + cell_len(stripped) <= self._width

            if self._column + cell_len(unit) <= self._width:
                self._append(unit)
            elif is_smallest_unit or (self._has_text and fits_on_next_line):
                self._column = self._hang
                self._append(stripped)
                yield offset + match.end() - len(stripped)
            else:
                yield from self.find_breaks(unit, level + 1, offset + match.start())

    def _append(self, text: str) -> None:
        self._column += cell_len(text)
        self._has_text = True


def _slice(line: Line, start: int, end: int) -> Line:
    """Return the characters of a line from ``start`` to ``end``, with their styles."""
    spans = []
    span_start = 0
    for span in line.spans:
        text = span.text[max(0, start - span_start) : max(0, end - span_start)]
        if text:
            spans.append(replace(span, text=text))
        span_start += len(span.text)
    return replace(line, spans=tuple(spans))
