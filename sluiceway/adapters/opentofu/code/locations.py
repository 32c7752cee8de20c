"""Finds the block and the argument that a diagnostic points to."""

import re
from collections.abc import Collection
from dataclasses import dataclass

from sluiceway.adapters.opentofu.code import hcl
from sluiceway.adapters.opentofu.code.hcl import Block

_MARKER = re.compile(r"sluiceway_line_([0-9]{1,9})_")


@dataclass(frozen=True, slots=True)
class Location:
    """The blocks around a line, outermost first, and its argument. ``argument`` is empty in a block's header."""

    blocks: tuple[Block, ...]
    argument: str = ""


def locate_lines(code: str, line_numbers: Collection[int]) -> dict[int, Location]:
    """Return what is written on these lines of a file in native syntax, for those that have a block or an argument.

    The parser keeps no positions. So a marker is put at the start of each line, and looked for in the outline.
    """
    marked_code = "\n".join(
        f"sluiceway_line_{number}_{line.lstrip()}" if number in line_numbers else line
        for number, line in enumerate(code.split("\n"), 1)
    )
    locations: dict[int, Location] = {}
    pending: list[tuple[Block, Block, tuple[Block, ...]]] = [
        (hcl.parse(marked_code), hcl.parse(code), ())
    ]
    while pending:
        marked, original, path = pending.pop()
        locations |= dict.fromkeys(_marked_lines(marked.type), Location(path))
        for name, expression in marked.attributes.items():
            if path and (argument := _MARKER.sub("", name)) in original.attributes:
                locations |= dict.fromkeys(
                    _marked_lines(name, *expression), Location(path, argument)
                )
        if len(marked.blocks) == len(original.blocks):
            pairs = zip(marked.blocks, original.blocks, strict=True)
            pending += [(marked_inner, inner, (*path, inner)) for marked_inner, inner in pairs]
    return locations


def _marked_lines(*tokens: str) -> list[int]:
    return [int(number) for token in tokens for number in _MARKER.findall(token)]
