"""Parses an output into the parts that a tool prints in any order.

An ``AnyOrder`` rule names either lines, or the items of a JSON array or object. Each such line or
item is a *message*, and neighbouring messages that may change places form a *run*. JSON nests, so a
message can contain runs of its own.
"""

import json
import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple

from recorder.rules.values import TakeValues, Value, find_spans
from sluiceway.adapters.recording import AnyOrder

_JSON_DECODER = json.JSONDecoder()
_UP_TO_OPENING_BRACKET = re.compile(r'["\s:]*[\[{]')
_JSON_SEPARATOR = re.compile(r"[\s,:]*")


class Run(NamedTuple):
    """Messages that may change places. The gap after each, such as a comma, does not move."""

    messages: list["Message"]
    gaps: list["Message"]


Message = list[str | Value | Run]


class _Section(NamedTuple):
    """Whole lines: either one match of a rule, or the text between two matches."""

    text: str
    is_match: bool


def parse_runs(output: str, rules: Sequence[AnyOrder], values: TakeValues) -> Message:
    """Parse ``output``, which must end with a line break."""
    line_rules = [rule for rule in rules if not rule.items]
    item_patterns = [rule.items for rule in rules if rule.items]

    runs: Message = []
    for texts in _split_into_line_runs(output, line_rules):
        # Often only the last message lacks its blank line, whichever message comes last. In that
        # case the line endings must stay where they are.
        endings = [text[len(text.rstrip("\r\n")) :] for text in texts]
        gaps = endings if len(set(endings[:-1])) == 1 else [""] * len(texts)
        messages = [
            _parse_message(text, gap, item_patterns, values)
            for text, gap in zip(texts, gaps, strict=True)
        ]
        runs.append(Run(messages, [[gap] for gap in gaps]))
    return runs


def _split_into_line_runs(text: str, rules: Sequence[AnyOrder]) -> Iterator[list[str]]:
    """Yield the messages of each run. Text that no rule matches is a run of one message."""
    if not rules:
        yield [text]
        return

    rule, *other_rules = rules
    sections = _split_into_sections(text, rule.lines)
    for is_match, neighbours in groupby(sections, lambda section: section.is_match):
        texts = [section.text for section in neighbours]
        if is_match:
            yield _join_groups(texts, rule.group)
        else:
            yield from _split_into_line_runs(texts[0], other_rules)


def _split_into_sections(text: str, line_pattern: str) -> Iterator[_Section]:
    pattern = re.compile(line_pattern, re.MULTILINE)
    end = 0
    while (match := pattern.search(text, end)) and match.start() < len(text):
        start = text.rfind("\n", 0, match.start()) + 1
        if start > end:
            yield _Section(text[end:start], is_match=False)
        last_matched_offset = max(match.start(), match.end() - 1)
        end = text.index("\n", last_matched_offset) + 1
        yield _Section(text[start:end], is_match=True)
    if end < len(text):
        yield _Section(text[end:], is_match=False)


def _join_groups(messages: list[str], group_pattern: str | None) -> list[str]:
    """Join the messages in which ``group_pattern`` finds the same value, keeping their order."""
    groups: dict[str | int, list[str]] = defaultdict(list)
    for index, message in enumerate(messages):
        span = next(find_spans(group_pattern, message), None) if group_pattern else None
        key = message[slice(*span)] if span else index
        groups[key].append(message)
    return ["".join(group) for group in groups.values()]


def _parse_message(
    text: str, gap: str, item_patterns: Sequence[str], values: TakeValues
) -> Message:
    """Split ``text``, without its trailing ``gap``, at its values and its unordered JSON."""
    *pieces, last_piece = values.split_output(text)
    pieces.append(str(last_piece).removesuffix(gap))
    if not item_patterns:
        return [*pieces]

    # There is one cell for each character, so offsets in the text stay valid while runs are
    # inserted. A value or a run occupies its first cell and leaves the others empty.
    cells: Message = []
    for piece in pieces:
        if isinstance(piece, str):
            cells.extend(piece)
        else:
            cells.append(piece)
            cells.extend([""] * (len(piece.text) - 1))

    # Going backwards turns the inner arrays and objects into runs first.
    for bracket in sorted(set(_find_opening_brackets(text, item_patterns)), reverse=True):
        bounds = _find_item_bounds(text, bracket)
        if not bounds:
            continue
        parts = [_merge_strings(cells[start:end]) for start, end in pairwise(bounds)]
        run = Run(messages=parts[::2], gaps=[*parts[1::2], []])
        padding = [""] * (bounds[-1] - bounds[0] - 1)
        cells[bounds[0] : bounds[-1]] = [run, *padding]
    return _merge_strings(cells)


def _find_opening_brackets(text: str, item_patterns: Sequence[str]) -> Iterator[int]:
    """Yield the offset of each bracket that ends a match or directly follows one."""
    for pattern in item_patterns:
        for match in re.finditer(pattern, text, re.MULTILINE):
            if match[0].endswith(("[", "{")):
                yield match.end() - 1
            elif opening := _UP_TO_OPENING_BRACKET.match(text, match.end()):
                yield opening.end() - 1


def _find_item_bounds(text: str, bracket: int) -> list[int]:
    """Return the start and end of each item of the array or object that opens at ``bracket``.

    The list is flat: start, end, start, end. It is empty if no valid JSON starts there.
    """
    try:
        _, json_end = _JSON_DECODER.raw_decode(text, bracket)
    except (ValueError, RecursionError):
        return []

    closing_bracket = json_end - 1
    bounds: list[int] = []
    end = bracket + 1
    while (separator := _JSON_SEPARATOR.match(text, end)) and separator.end() < closing_bracket:
        _, end = _JSON_DECODER.raw_decode(text, separator.end())
        if ":" in separator[0]:
            # A key and its value are one item.
            bounds[-1] = end
        else:
            bounds += [separator.end(), end]
    return bounds


def _merge_strings(cells: Message) -> Message:
    merged: Message = []
    for cell_type, neighbours in groupby(cells, type):
        if cell_type is str:
            merged.append("".join(map(str, neighbours)))
        else:
            merged.extend(neighbours)
    return merged
