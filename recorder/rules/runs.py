"""Finds the messages that come in any order: lines, and the items of JSON arrays and objects."""

import json
import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise
from operator import itemgetter
from typing import NamedTuple

from recorder.rules.values import Value, Values, spans
from sluiceway.adapters.recording import AnyOrder

_JSON = json.JSONDecoder()
_BRACKET = re.compile(r'["\s:]*[\[{]')
_BETWEEN = re.compile(r"[\s,:]*")


class Run(NamedTuple):
    """Messages that may change places. Each is followed by a gap, such as a comma, which stays where it is."""

    messages: list["Message"]
    gaps: list["Message"]


Message = list[str | Value | Run]


def runs(text: str, rules: Sequence[AnyOrder], values: Values) -> Message:
    """Cut ``text``, which ends with a line break, into runs, and their messages at the values."""
    items = [rule.items for rule in rules if rule.items]
    found: Message = []
    for texts in _lines(text, [rule for rule in rules if not rule.items]):
        ends = [each[len(each.rstrip("\r\n")) :] for each in texts]
        # Often only the last message lacks its blank line or line break, whichever message that is.
        gaps = ends if len(set(ends[:-1])) == 1 else [""] * len(texts)
        messages = [
            _message(each, gap, items, values) for each, gap in zip(texts, gaps, strict=True)
        ]
        found.append(Run(messages, [[gap] for gap in gaps]))
    return found


def _lines(text: str, rules: Sequence[AnyOrder]) -> Iterator[list[str]]:
    """Yield the texts of the messages of each run of lines."""
    if not rules:
        yield [text]
        return
    rule, *others = rules
    for matched, parts in groupby(_parts(text, rule.lines), itemgetter(0)):
        texts = [part for _, part in parts]
        yield from [_grouped(texts, rule.group)] if matched else _lines(texts[0], others)


def _parts(text: str, lines: str) -> Iterator[tuple[bool, str]]:
    """Yield the messages (True) and what stands between them (False)."""
    pattern, end = re.compile(lines, re.MULTILINE), 0
    while (found := pattern.search(text, end)) and found.start() < len(text):
        start = text.rfind("\n", 0, found.start()) + 1
        if start > end:
            yield False, text[end:start]
        end = text.index("\n", max(found.start(), found.end() - 1)) + 1
        yield True, text[start:end]
    if end < len(text):
        yield False, text[end:]


def _grouped(messages: list[str], group: str | None) -> list[str]:
    groups: dict[str | int, list[str]] = defaultdict(list)
    for index, message in enumerate(messages):
        span = next(spans(group, message), None) if group else None
        groups[message[slice(*span)] if span else index].append(message)
    return ["".join(each) for each in groups.values()]


def _message(text: str, gap: str, items: Sequence[str], values: Values) -> Message:
    """Cut ``text`` without its ``gap`` at the values, and at the arrays and objects that ``items`` find."""
    *pieces, last = values.in_output(text)
    pieces.append(str(last).removesuffix(gap))
    if not items:
        return [*pieces]
    # One cell for each character. A value or a run stands in its first cell, and leaves the others empty.
    cells: Message = []
    for piece in pieces:
        cells += piece if isinstance(piece, str) else [piece, *[""] * (len(piece.text) - 1)]
    for bracket in sorted(set(_brackets(text, items)), reverse=True):
        if cuts := _item_bounds(text, bracket):
            parts = [_compact(cells[start:end]) for start, end in pairwise(cuts)]
            cells[cuts[0] : cuts[-1]] = [
                Run(parts[::2], [*parts[1::2], []]),
                *[""] * (cuts[-1] - cuts[0] - 1),
            ]
    return _compact(cells)


def _brackets(text: str, items: Sequence[str]) -> Iterator[int]:
    """Yield where each array or object opens: at the end of a match, or right behind it."""
    for found in (found for pattern in items for found in re.finditer(pattern, text, re.MULTILINE)):
        if opening := found if found[0].endswith(("[", "{")) else _BRACKET.match(text, found.end()):
            yield opening.end() - 1


def _item_bounds(text: str, bracket: int) -> list[int]:
    """Return the start and end of each item of the JSON that opens at ``bracket``; nothing if it is no JSON."""
    try:
        closing = _JSON.raw_decode(text, bracket)[1] - 1
    except (ValueError, RecursionError):
        return []
    cuts: list[int] = []
    end = bracket + 1
    while (between := _BETWEEN.match(text, end)) and between.end() < closing:
        end = _JSON.raw_decode(text, between.end())[1]
        if ":" in between[0]:
            cuts[-1] = end
        else:
            cuts += [between.end(), end]
    return cuts


def _compact(cells: Message) -> Message:
    groups = groupby(cells, type)
    return [
        piece
        for kind, alike in groups
        for piece in (["".join(map(str, alike))] if kind is str else alike)
    ]
