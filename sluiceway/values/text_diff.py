"""Compares two texts line by line, in time that grows with their size.

Lines that occur once on each side anchor the diff, as in git's patience diff. Only short stretches
between anchors go to ``difflib``, which is quadratic.
"""

import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from itertools import groupby

from sluiceway.model.list_alignment import common_prefix_length
from sluiceway.model.value_lines import FOLD_SIGN, HIDDEN, SECRET
from sluiceway.values.redaction import Redactor
from sluiceway.values.writing import MAX_LINE_LENGTH, cut, cut_pair, fold_line

MAX_LINES_PER_SIDE = 150
"""The limit within one hunk, so that a text that is rewritten still shows both sides."""
MAX_DIFF_LINES = 400

_CONTEXT_LINES = 2
_MAX_COMPARISONS = 10_000
_FIRST_WORD = re.compile(r"\W*+[\w.-]*+")

_Hunk = tuple[range, range]
"""The old lines that are removed, and the new lines that take their place."""


def diff_texts(
    old: str, new: str, redactor: Redactor, *, hides_old: bool, hides_removed: bool
) -> tuple[str, ...]:
    """Return a block with the changed lines and a little context.

    With ``hides_old``, no old line is shown. With ``hides_removed``, only one that has a successor.
    """
    old_lines, new_lines = _split(old), _split(new)
    shown_old, shown_new = _split(redactor.redact(old)), _split(redactor.redact(new))
    hunks = list(_find_hunks(old_lines, new_lines))

    block: list[str] = []
    position = 0
    for number, (removed, added) in enumerate(hunks):
        if len(block) >= MAX_DIFF_LINES:
            rest = sum(len(removed) + len(added) for removed, added in hunks[number:])
            return (*block, fold_line(rest, "more changed line"))

        block += _write_context(shown_new[position : added.start], is_first=number == 0)
        old_part = shown_old[removed.start : removed.stop]
        new_part = shown_new[added.start : added.stop]
        if hides_old:
            old_part = [HIDDEN] * len(old_part)
        elif hides_removed:
            old_part = _hide_lines_without_successor(old_part, new_part)
        block += _write_hunk(old_part, new_part)
        position = added.stop

    if hunks:
        block += _write_context(shown_new[position:], is_last=True)
    if old and new and old.endswith("\n") != new.endswith("\n"):
        verb = "added" if new.endswith("\n") else "removed"
        block.append(f"{FOLD_SIGN} the line break at the end is {verb}")
    return tuple(block)


def _split(text: str) -> list[str]:
    return text.removesuffix("\n").split("\n") if text else []


def _find_hunks(old: list[str], new: list[str]) -> Iterator[_Hunk]:
    old_position = new_position = 0
    for old_index, new_index in (*_match_lines(old, new), (len(old), len(new))):
        if old_index > old_position or new_index > new_position:
            yield range(old_position, old_index), range(new_position, new_index)
        old_position, new_position = old_index + 1, new_index + 1


def _match_lines(old: list[str], new: list[str]) -> Iterator[tuple[int, int]]:
    """Yield the old and the new index of each line that stays, in order."""
    old_start = new_start = 0
    for old_end, new_end in (*_find_anchors(old, new), (len(old), len(new))):
        if old_end > old_start and new_end > new_start:
            matches = _match_stretch(old[old_start:old_end], new[new_start:new_end])
            for old_index, new_index in matches:
                yield old_start + old_index, new_start + new_index
        if old_end < len(old):
            yield old_end, new_end
        old_start, new_start = old_end + 1, new_end + 1


def _find_anchors(old: list[str], new: list[str]) -> list[tuple[int, int]]:
    """Return the longest sequence of unique lines that have the same order on both sides."""
    old_counts, new_counts = Counter(old), Counter(new)
    new_indexes = {line: index for index, line in enumerate(new) if new_counts[line] == 1}
    pairs = [
        (index, new_indexes[line])
        for index, line in enumerate(old)
        if old_counts[line] == 1 and line in new_indexes
    ]

    # This is patience sorting. `ends[n]` is the earliest end of a sequence of n + 1 pairs.
    ends: list[tuple[int, int]] = []
    predecessors = {}
    for pair in pairs:
        length = bisect_left(ends, pair[1], key=lambda end: end[1])
        if length:
            predecessors[pair] = ends[length - 1]
        ends[length : length + 1] = [pair]

    anchors = ends[-1:]
    while anchors and anchors[-1] in predecessors:
        anchors.append(predecessors[anchors[-1]])
    return anchors[::-1]


def _match_stretch(old: list[str], new: list[str]) -> Iterator[tuple[int, int]]:
    """Match the lines between two anchors. If there are many, only those in the same place do."""
    prefix = common_prefix_length(old, new)
    suffix = common_prefix_length(old[prefix:][::-1], new[prefix:][::-1])
    old_middle, new_middle = old[prefix : len(old) - suffix], new[prefix : len(new) - suffix]

    for index in range(prefix):
        yield index, index

    if len(old_middle) * len(new_middle) <= _MAX_COMPARISONS:
        matcher = SequenceMatcher(None, old_middle, new_middle, autojunk=False)
        for old_start, new_start, size in matcher.get_matching_blocks():
            for offset in range(size):
                yield prefix + old_start + offset, prefix + new_start + offset
    elif len(old_middle) == len(new_middle):
        for index in range(prefix, len(old) - suffix):
            if old[index] == new[index]:
                yield index, index

    for distance in range(suffix, 0, -1):
        yield len(old) - distance, len(new) - distance


def _hide_lines_without_successor(old: Sequence[str], new: Sequence[str]) -> list[str]:
    """Hide each old line, unless a new line starts with the same word or replaces it alone."""
    if len(old) == len(new) == 1 and new[0].strip():
        return list(old)

    successors = Counter(map(_get_first_word, new))
    lines = []
    for line in old:
        word = _get_first_word(line)
        successors[word] -= 1
        lines.append(line if successors[word] >= 0 or not line.strip() else HIDDEN)
    return lines


def _get_first_word(line: str) -> str:
    match = _FIRST_WORD.match(line)
    return match[0].strip() if match else ""


def _write_context(lines: list[str], *, is_first: bool = False, is_last: bool = False) -> list[str]:
    """Write the unchanged lines between two hunks, and fold all but those next to a hunk."""
    leading = 0 if is_first else _CONTEXT_LINES
    trailing = 0 if is_last else _CONTEXT_LINES
    folded = len(lines) - leading - trailing
    if folded <= 1:
        return _write_lines(" ", lines)
    return [
        *_write_lines(" ", lines[:leading]),
        f"{FOLD_SIGN} {folded} unchanged lines",
        *_write_lines(" ", lines[leading + folded :]),
    ]


def _write_lines(sign: str, lines: list[str]) -> list[str]:
    return [f"{sign} {cut(line, MAX_LINE_LENGTH)}" for line in lines]


def _write_hunk(old: list[str], new: list[str]) -> Iterator[str]:
    old, new = _join_placeholders(old), _join_placeholders(new)
    old_lines = [cut(line, MAX_LINE_LENGTH) for line in old[:MAX_LINES_PER_SIDE]]
    new_lines = [cut(line, MAX_LINE_LENGTH) for line in new[:MAX_LINES_PER_SIDE]]
    for index in range(min(len(old_lines), len(new_lines))):
        old_lines[index], new_lines[index] = cut_pair(old[index], new[index], MAX_LINE_LENGTH)

    for sign, lines, total in (("-", old_lines, len(old)), ("+", new_lines, len(new))):
        for line in lines:
            # Nobody could see a space at the end, and it may be all that changes.
            yield f"{sign} {line[:-1]}\\x20" if line.endswith(" ") else f"{sign} {line}"
        if total > len(lines):
            noun = "more removed line" if sign == "-" else "more added line"
            yield fold_line(total - len(lines), noun)


def _join_placeholders(lines: list[str]) -> list[str]:
    """Turn a run of lines of which nothing is shown into one line."""
    joined: list[str] = []
    for line, run in groupby(lines):
        count = len(list(run))
        if line == HIDDEN and count > 1:
            joined.append(f"{HIDDEN}, {count} lines")
        elif line.strip() == SECRET:
            joined.append(line)
        else:
            joined += [line] * count
    return joined
