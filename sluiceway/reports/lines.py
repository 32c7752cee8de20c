"""The lines of a text report, made of styled spans.

A terminal may colour the spans, but the meaning never depends on colour.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Literal

Style = Literal["plain", "head", "create", "update", "delete", "failed", "marked"]

INDENT = "  "


@dataclass(frozen=True, slots=True)
class Span:
    """A piece of a line that has one style."""

    text: str
    style: Style = "plain"


@dataclass(frozen=True, slots=True)
class Line:
    """One line, without the line break."""

    spans: tuple[Span, ...]
    hang: int = 0
    """The hanging indent: the column at which the line continues if a terminal wraps it."""
    copyable: bool = False
    """True for a line that users copy, such as a command. It is never wrapped."""

    @property
    def text(self) -> str:
        return "".join(span.text for span in self.spans).rstrip()


def make_line(
    *parts: str | Span, depth: int = 0, hang: int | None = None, copyable: bool = False
) -> Line:
    """Build a line that is indented ``depth`` levels. By default, it wraps one level deeper."""
    spans = [part if isinstance(part, Span) else Span(part) for part in parts]
    if depth:
        spans.insert(0, Span(INDENT * depth))
    if hang is None:
        hang = len(INDENT) * (depth + 1)
    return Line(tuple(spans), hang, copyable)


def as_text(lines: Iterable[Line]) -> str:
    return "".join(f"{line.text}\n" for line in lines)
