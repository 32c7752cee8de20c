"""Finds the block and the argument on the line that one of the tool's diagnostics points to.

The parser keeps no positions. So the file is parsed a second time with a marker at the start of
each line of interest, and the two outlines are compared.
"""

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass

from sluiceway.adapters.opentofu.code import hcl
from sluiceway.adapters.opentofu.code.hcl import Block

_MARKER = re.compile(r"sluiceway_line_([0-9]{1,9})_")


@dataclass(frozen=True, slots=True)
class Location:
    """The place of a line in the outline of its file."""

    blocks: tuple[Block, ...]
    """The blocks around the line, outermost first."""
    argument: str = ""
    """The argument that the line belongs to. Empty if the line is a block's header."""


def locate_lines(code: str, line_numbers: Collection[int]) -> dict[int, Location]:
    """Return the locations of lines in a file in native syntax, by line number.

    A line that is neither a block's header nor part of an argument is left out.
    """
    marked_body = hcl.parse(_insert_markers(code, line_numbers))
    original_body = hcl.parse(code)

    locations: dict[int, Location] = {}
    for marked, path in _pair_blocks(marked_body, original_body):
        for number in _find_marked_lines(marked.type):
            locations[number] = Location(path)

        for name, expression in marked.attributes.items():
            argument = _MARKER.sub("", name)
            if path and argument in path[-1].attributes:
                for number in _find_marked_lines(name, *expression):
                    locations[number] = Location(path, argument)
    return locations


def _insert_markers(code: str, line_numbers: Collection[int]) -> str:
    lines = code.split("\n")
    for number, line in enumerate(lines, start=1):
        if number in line_numbers:
            lines[number - 1] = f"sluiceway_line_{number}_{line.lstrip()}"
    return "\n".join(lines)


def _pair_blocks(
    marked_body: Block, original_body: Block
) -> Iterator[tuple[Block, tuple[Block, ...]]]:
    """Yield each marked block with the original blocks from the top level down to its own."""
    pending: list[tuple[Block, tuple[Block, ...]]] = [(marked_body, ())]
    while pending:
        marked, path = pending.pop()
        yield marked, path

        # If a marker has changed the outline, the nested blocks can't be paired.
        original = path[-1] if path else original_body
        if len(marked.blocks) == len(original.blocks):
            for marked_inner, original_inner in zip(marked.blocks, original.blocks, strict=True):
                pending.append((marked_inner, (*path, original_inner)))


def _find_marked_lines(*tokens: str) -> Iterator[int]:
    for token in tokens:
        yield from map(int, _MARKER.findall(token))
