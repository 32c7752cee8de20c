"""Counts the canaries that each surface gives away."""

import sys
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field

from canaries import Canary, Flock


@dataclass
class Surface:
    """One kind of output, such as a command's stdout, and what was found in it."""

    texts: int = 0
    canaries: int = 0
    leaked: set[Canary] = field(default_factory=set)
    by_design: set[Canary] = field(default_factory=set)
    other_findings: int = 0

    @property
    def findings(self) -> int:
        return len(self.leaked) + self.other_findings

    def describe(self) -> str:
        total = f" of {self.canaries}" if self.canaries else ""
        by_design = f"; by design {len(self.by_design)}" if self.by_design else ""
        return f"found {self.findings}{total} in {self.texts}{by_design}"


class Table:
    """All surfaces, by names of the form ``tool: surface``."""

    def __init__(self) -> None:
        self.surfaces: dict[str, Surface] = {}

    def look(self, name: str, text: str, flock: Flock, is_allowed: Callable[[Canary], bool]) -> None:
        """Search a text for canaries. Those that are allowed there are counted apart."""
        surface = self._add_text(name, len(flock))
        for canary in flock.found_in(text):
            if is_allowed(canary):
                surface.by_design.add(canary)
            elif canary not in surface.leaked:
                surface.leaked.add(canary)
                _print_leak(name, canary, text)

    def count(self, name: str, findings: Sequence[str], tried: int = 0) -> None:
        """Count anything else that must not happen, out of ``tried`` chances."""
        self._add_text(name, tried).other_findings += len(findings)
        for finding in findings[:5]:
            print(f"FOUND {name}: {finding[:200]!r}", file=sys.stderr)

    def rows(self) -> Iterator[str]:
        """Yield the table as Markdown: a row for each surface, a column for each tool."""
        kinds = list(dict.fromkeys(name.partition(": ")[2] for name in self.surfaces))
        tools = list(dict.fromkeys(name.partition(": ")[0] for name in self.surfaces))
        yield f"| surface | {' | '.join(tools)} |"
        yield "| --- |" + " --- |" * len(tools)
        for kind in kinds:
            cells = (self.surfaces.get(f"{tool}: {kind}") for tool in tools)
            yield f"| {kind} | {' | '.join(cell.describe() if cell else '' for cell in cells)} |"

    @property
    def findings(self) -> int:
        return sum(surface.findings for surface in self.surfaces.values())

    def _add_text(self, name: str, canaries: int) -> Surface:
        surface = self.surfaces.setdefault(name, Surface())
        surface.texts += 1
        surface.canaries = max(surface.canaries, canaries)
        return surface


def _print_leak(name: str, canary: Canary, text: str) -> None:
    line = next((line for line in text.splitlines() if canary.is_in(line)), "")
    start = min((line.find(mark) for mark in canary.marks if mark in line), default=0)
    excerpt = line[max(0, start - 90) : start + 60]
    print(f"FOUND {name}: {canary.place}, {canary.shape}, {canary.side}: {excerpt!r}", file=sys.stderr)
