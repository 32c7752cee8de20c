"""Lays out the lines of ``--values``: on one line or as a block, with the difference marked."""

from collections.abc import Iterable, Sequence
from itertools import groupby, pairwise
from typing import Final, NamedTuple

from sluiceway.model.changes import ValueLine, ValueRemark
from sluiceway.model.differences import split_at_differences
from sluiceway.model.paths import ancestors, is_within
from sluiceway.model.text import make_visible
from sluiceway.model.value_lines import HIDDEN, NOT_KNOWN, SECRET

VALUE_REMARKS: Final[dict[ValueRemark, str]] = {
    "changes": "changes",
    "same": "does not change",
    "may-change": "may change",
    "layout": "only the layout or the order of keys changes",
    "comments": "its comments change too",
}

_MAX_INLINE_LENGTH = 56
"""Two values that are longer together go below each other, where they can be compared."""
_MAX_EXCERPT_LENGTH = 40
_NOTHING = "(none)"


class BlockLine(NamedTuple):
    """A line of a text or a tree, with its invisible characters already escaped."""

    sign: str
    """``+``, ``-``, a space, or ``…`` for a line that says what is left out."""
    parts: tuple[str, ...]
    """The pieces of the text. Every second one differs from the other side, and is highlighted."""

    @property
    def text(self) -> str:
        return f"{self.sign} {''.join(self.parts)}"


class ValueDisplay(NamedTuple):
    """What follows the path of a field."""

    value: str | None = None
    excerpt: str = ""
    """For two long values, only the parts that differ."""
    block: tuple[BlockLine, ...] = ()


def display_value(line: ValueLine, *, is_drift: bool = False) -> ValueDisplay:
    if line.block:
        return ValueDisplay(block=_mark_differences(line.block))

    old, new = line.old, line.new
    if is_drift and line.op in ("add", "remove"):
        old, new = old or _NOTHING, new or _NOTHING
    if old is None or new is None or old == new:
        value = new or old
        return ValueDisplay(value and make_visible(value))

    has_placeholder = not {old, new}.isdisjoint((HIDDEN, SECRET, NOT_KNOWN, _NOTHING))
    if has_placeholder or len(old) + len(new) <= _MAX_INLINE_LENGTH:
        return ValueDisplay(f"{make_visible(old)} → {make_visible(new)}")

    block = _mark_differences((f"- {old}", f"+ {new}"))
    return ValueDisplay(excerpt=_write_excerpt(*block), block=block)


def select_lines(lines: Sequence[ValueLine], paths: Iterable[str]) -> list[bool]:
    """Return for each line whether it is about one of ``paths``.

    An adapter may number the items of a set differently. If a path lies in a field but matches none
    of its lines, all lines of that field are selected.
    """
    wanted = PathSet(paths)
    is_match = [wanted.touches(line.path) for line in lines]
    matched_fields = {line.field for line, match in zip(lines, is_match, strict=True) if match}
    return [
        match or (line.field not in matched_fields and wanted.touches(line.field))
        for line, match in zip(lines, is_match, strict=True)
    ]


class PathSet:
    """A set of written field paths, which also finds their parents and children."""

    def __init__(self, paths: Iterable[str]) -> None:
        self._paths = set(paths) - {""}
        self._parents = {parent for path in self._paths for parent in ancestors(path)}

    def touches(self, path: str) -> bool:
        """Check whether a path is one of these, or lies above or below one."""
        if not path or not self._paths:
            return False
        return path in self._parents or is_within(path, self._paths)


def _mark_differences(block: Sequence[str]) -> tuple[BlockLine, ...]:
    """Mark the differences in each run of removed lines that as many added lines follow."""
    lines = [BlockLine(text[0], (make_visible(text)[2:],)) for text in block]
    runs = [list(run) for _, run in groupby(lines, key=lambda line: line.sign)]
    for removed, added in pairwise(runs):
        if (removed[0].sign, added[0].sign) == ("-", "+") and len(removed) == len(added):
            for index, (old, new) in enumerate(zip(removed, added, strict=True)):
                removed[index], added[index] = _mark_pair(old, new)
    return tuple(line for run in runs for line in run)


def _mark_pair(old: BlockLine, new: BlockLine) -> tuple[BlockLine, BlockLine]:
    old_parts, new_parts = split_at_differences(old.parts[0], new.parts[0])
    has_common_part = "".join(old_parts[::2]).strip()
    if not has_common_part or HIDDEN in old.text:
        return old, new
    return BlockLine(old.sign, tuple(old_parts)), BlockLine(new.sign, tuple(new_parts))


def _write_excerpt(removed: BlockLine, added: BlockLine) -> str:
    """Return only the parts that differ, or nothing if one of them is long."""
    pairs = list(zip(removed.parts[1::2], added.parts[1::2], strict=True))
    if any(len(part) > _MAX_EXCERPT_LENGTH for pair in pairs for part in pair):
        return ""
    if len(pairs) > 1:
        pairs = [(_drop_separator(old), _drop_separator(new)) for old, new in pairs]
    return "; ".join(f"{old or _NOTHING} → {new or _NOTHING}" for old, new in pairs if old != new)


def _drop_separator(part: str) -> str:
    return part.lstrip(",; ")
