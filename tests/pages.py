"""Parses the tutorial and the guides: the files that a reader writes, and the commands that they type.

    python -m tests.pages

lists every console block of the pages, and who runs it. The line before a block says so:

- nothing: ``tests/live/test_pages.py``, ``test_system.py`` or a tool's ``test_tutorial.py`` types it and compares the
  output, in which a line ``…`` stands for any lines,
- ``<!-- not run: REASON -->``: nobody does, for that reason,
- ``<!-- run by .ci/run -->``: it is a step of that script,
- ``<!-- run by tests/test_adapter_example.py -->``: that test types it, without a cluster; ``…`` is any text,
- between ``<!-- generated: ... -->`` and ``<!-- /generated -->``: ``docs/generate.py`` makes it of a recording.

A block below a line `` `FILE`: `` is that file; where it is a diff, its ``-`` lines become its ``+`` lines.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).parents[1]
HOW_TO = ROOT / "docs" / "how-to"
SYSTEM = HOW_TO / "system.md"
"""This page is one guide, which starts from a copy of ``examples/system``."""
PAGES = [ROOT / "README.md", ROOT / "docs" / "tutorial.md", *sorted(HOW_TO.glob("*.md"))]

_BLOCK = re.compile(
    r"(?:^<!-- (?P<marker>[^\n]*) -->\n\n?|^`(?P<title>[^`\n]+)`:\n\n)?^```(?P<language>\w*)\n(?P<text>.*?)^```$",
    re.MULTILINE | re.DOTALL,
)
_NOT_RUN = re.compile(r"not run: (\w.+)")
BY_CI = "run by .ci/run"
BY_ADAPTER_TEST = "run by tests/test_adapter_example.py"


@dataclass(frozen=True)
class Block:
    """A fenced block: where its text starts in the page, and the comment or the name of a file in front of it."""

    start: int
    language: str
    title: str
    text: str
    marker: str

    @property
    def reason(self) -> str:
        """Why nobody runs the block; empty where that is not so."""
        found = _NOT_RUN.fullmatch(self.marker)
        return found[1] if found else ""

    @property
    def is_typed(self) -> bool:
        """Whether the live test types what stands here."""
        return self.language == "console" and not self.marker

    @property
    def runs(self) -> str:
        """Who runs a console block, for people."""
        if self.marker.startswith("generated: "):
            return "docs/generate.py"
        return "tests/live" if self.is_typed else f"nobody: {self.reason}" if self.reason else self.marker

    def steps(self) -> Iterator[tuple[str, str]]:
        """Give each command, and what it prints."""
        for part in re.split(r"^\$ ", self.text, flags=re.MULTILINE)[1:]:
            command, _, output = part.partition("\n")
            while command.endswith("\\"):
                more, _, output = output.partition("\n")
                command = f"{command}\n{more}"
            yield command, output


def blocks(text: str) -> list[Block]:
    """Return the fenced blocks of a page."""
    return [
        Block(found.start("text"), found["language"], found["title"] or "", found["text"], found["marker"] or "")
        for found in _BLOCK.finditer(text)
    ]


def guides(path: Path) -> dict[str, str]:
    """Return the parts of a page that start from an empty directory and cluster, by heading.

    In a how-to page that is each ``##`` section, and elsewhere the whole page, up to a section that starts again with
    another tool. Parts with nothing to type are left out.
    """
    text = path.read_text(encoding="utf-8")
    has_many_guides = path.parent == HOW_TO and path != SYSTEM
    parts = re.split(r"^(?=## )" if has_many_guides else r"^(?=## The same with )", text, flags=re.MULTILINE)
    return {part.partition("\n")[0].lstrip("# "): part for part in parts if any(it.is_typed for it in blocks(part))}


def cases(needs: str) -> list[tuple[Path, str]]:
    """Return the page and heading of each guide that ``needs`` a ``cluster``, or ``opentofu`` or ``pulumi`` instead."""
    found = [(path, heading, guide) for path in PAGES if path != SYSTEM for heading, guide in guides(path).items()]
    return [(path, heading) for path, heading, guide in found if _needs(guide) == needs]


def _needs(guide: str) -> str:
    return "opentofu" if "tool: opentofu" in guide else "pulumi" if "$ pulumi " in guide else "cluster"


def is_known(block: Block) -> bool:
    """Tell whether the comment in front of a console block is one that says who runs it."""
    return block.marker in ("", BY_CI, BY_ADAPTER_TEST) or bool(block.reason) or block.marker.startswith("generated: ")


def main() -> None:
    """Print every console block of the pages, by its first command."""
    for path in PAGES:
        text = path.read_text(encoding="utf-8")
        for block in (each for each in blocks(text) if each.language == "console"):
            line = text.count("\n", 0, block.start) + 1
            print(f"{path.relative_to(ROOT)}:{line}: {block.text.partition(chr(10))[0]}  [{block.runs}]")  # noqa: T201


if __name__ == "__main__":
    main()
