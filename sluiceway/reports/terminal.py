"""Text reports in a terminal: colours, and folding to its width. Kept apart because rich is slow to import."""

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from rich.cells import cell_len
from rich.console import Console
from rich.text import Text

from sluiceway.reports.lines import Line, Span, Style

STYLES: Final[dict[Style, str]] = {
    "plain": "",
    "head": "bold",
    "create": "green",
    "update": "yellow",
    "delete": "bold red",
    "failed": "bold red",
}
"""How each kind of words looks, as rich spells it. Only bold and the terminal's own colours, which fit its background.
Words are plain or bold red, which have contrast on light and dark; green and yellow do not, and are only for signs."""

MIN_WIDTH: Final = 20
"""Columns. Below that nothing is folded: every part would be a syllable."""

# From the whole to its parts: what stands in brackets, words, the parts of a name or path, characters.
_LEVELS: Final = tuple(
    re.compile(expression)
    for expression in (
        r"\s*(?:\([^)]*\)|\S+)",
        r"\s*\S+",
        r"\s*(?:[^\s/.,:=_-]+[/.,:=_-]*|[/.,:=_-]+)",
        r"\s*\S",
    )
)


def wrap_line(line: Line, width: int) -> list[Line]:
    """Return ``line`` as lines of at most ``width`` columns, each after the first ``line.hang`` to the right.

    No character is lost but the space where it is folded.
    """
    text = line.text
    if line.copyable or width < MIN_WIDTH or cell_len(text) <= width:
        return [line]
    hang = min(line.hang, width // 2)
    starts = [0, *_Folding(width, hang).starts(text)]
    pieces = [
        _between(line, start, end)
        for start, end in zip(starts, [*starts[1:], len(text)], strict=True)
    ]
    return [
        pieces[0],
        *(replace(piece, spans=(Span(" " * hang), *piece.spans)) for piece in pieces[1:]),
    ]


class _Folding:
    """Finds where a text is to be folded: it fills line after line."""

    def __init__(self, width: int, hang: int) -> None:
        self._width, self._hang = width, hang
        self._used, self._empty = 0, True

    def starts(self, text: str, level: int = 0, offset: int = 0) -> Iterator[int]:
        """Yield the offset in ``text`` of each part but the first."""
        for found in _LEVELS[level].finditer(text):
            piece, word = found[0], found[0].lstrip()
            if self._used + cell_len(piece) <= self._width:
                self._take(cell_len(piece))
            elif level == len(_LEVELS) - 1 or (
                not self._empty and self._hang + cell_len(word) <= self._width
            ):
                self._used = self._hang
                self._take(cell_len(word))
                yield offset + found.end() - len(word)
            else:
                yield from self.starts(piece, level + 1, offset + found.start())

    def _take(self, cells: int) -> None:
        self._used += cells
        self._empty = False


def _between(line: Line, start: int, end: int) -> Line:
    spans, at = [], 0
    for span in line.spans:
        text = span.text[max(0, start - at) : max(0, end - at)]
        at += len(span.text)
        if text:
            spans.append(replace(span, text=text))
    return replace(line, spans=tuple(spans))


class Painter:
    """Turns lines into text with ANSI colours, as many as the terminal has. No line is wrapped or cut."""

    def __init__(self) -> None:
        self._console = Console(
            force_terminal=True, highlight=False, markup=False, emoji=False, soft_wrap=True
        )

    def paint(self, line: Line) -> str:
        """Return ``line`` and its end."""
        with self._console.capture() as capture:
            self._console.print(to_rich_text(line))
        return capture.get()


def to_rich_text(line: Line) -> Text:
    """Return ``line`` as rich takes it, without spaces at its end."""
    text = Text.assemble(*((span.text, STYLES[span.style]) for span in line.spans))
    text.rstrip()
    return text
