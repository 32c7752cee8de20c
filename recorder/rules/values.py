"""Finds the values that an adapter declared stand-ins for, and writes the stand-ins."""

import json
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import NamedTuple

from sluiceway.adapters.recording import Fixed, Numbered, RecordingRules

DISTINCT = 6
"""From this length on, a value that turns up in another place is no coincidence."""

# A word also starts behind an escaped line break, and behind a colour code.
_WORD_START = re.compile(r"(?<![A-Za-z0-9])|(?<=\\[nt])|(?<=[\[;]\dm)|(?<=[\[;]\d\dm)")


class Value(NamedTuple):
    """A text that ``rule`` found. Without a rule it is a constant, and stays."""

    text: str
    rule: Numbered | Fixed | None


Pieces = list[str | Value]
"""A text, cut at its values."""


def spans(pattern: str, text: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each value that ``pattern`` finds: its first group that matched, or the match."""
    for found in re.finditer(pattern, text, re.MULTILINE):
        group = next(
            (number for number, part in enumerate(found.groups(), 1) if part is not None), 0
        )
        # A line's end is no part of a value, although ``.*`` takes the CR of a CRLF.
        if value := found[group].rstrip("\r\n"):
            yield found.start(group), found.start(group) + len(value)


def joined(pieces: Pieces, write: Callable[[Value], str]) -> str:
    """Return the text, with what ``write`` makes of each value."""
    return "".join(piece if isinstance(piece, str) else write(piece) for piece in pieces)


class Known:
    """Values that are recognised by their text, wherever they stand as a word."""

    def __init__(self) -> None:
        self._by_length: dict[int, dict[str, Value]] = defaultdict(dict)

    def add(self, values: Iterable[Value]) -> None:
        """Recognise ``values`` from now on."""
        for value in values:
            self._by_length[len(value.text)].setdefault(value.text, value)

    def __contains__(self, value: Value) -> bool:
        return value.text in self._by_length.get(len(value.text), ())

    def find(self, text: str) -> Iterator[tuple[int, Value]]:
        """Yield each value in ``text`` with its start, the longest first."""
        for length, values in sorted(self._by_length.items(), reverse=True):
            for start in map(re.Match.start, _WORD_START.finditer(text)):
                end = start + length
                if (value := values.get(text[start:end])) and not text[end : end + 1].isalnum():
                    yield start, value


class Values:
    """The values in the ``outputs`` of one take. What the scenario ``stated`` itself is constant."""

    def __init__(self, rules: RecordingRules, outputs: Iterable[str], stated: str) -> None:
        self._patterns: list[tuple[str, Numbered | Fixed | None]] = [
            (pattern, None) for pattern in rules.constants
        ]
        self._patterns += [(rule.pattern, rule) for rule in rules.stand_ins]
        self._numbers: Mapping[str, dict[str, int]] = defaultdict(dict)
        pieces = (piece for text in outputs for piece in _cut(text, self._matches(text)))
        distinct = [
            piece for piece in pieces if isinstance(piece, Value) and len(piece.text) >= DISTINCT
        ]
        printed, self._ids = Known(), Known()
        printed.add(distinct)
        self._stated = {value.text for _, value in printed.find(stated)}
        self._ids.add(value for value in distinct if isinstance(value.rule, Numbered))

    def in_output(self, text: str) -> Pieces:
        """Cut an output at what a pattern finds, and at the ids that a pattern found elsewhere."""
        found = (*self._matches(text), *self._ids.find(text))
        return _cut(
            text,
            ((at, Value(it.text, None) if it.text in self._stated else it) for at, it in found),
        )

    def in_argument(self, text: str, printed: Known) -> Pieces:
        """Cut an argument at what was ``printed`` before: only there does a replayed adapter pass on a stand-in."""
        matches = (
            (at, value)
            for at, value in self._matches(text)
            if value.rule is None or value in printed
        )
        return _cut(text, (*matches, *printed.find(text)))

    def stand_in(self, value: Value) -> str:
        """Return the stand-in of ``value``. Ids are numbered in the order they are asked for."""
        rule = value.rule
        if rule is None:
            return value.text
        if isinstance(rule, Fixed):
            return f"<{rule.name}>" if rule.text is None else rule.text
        numbers = self._numbers[rule.name]
        return (rule.text or f"<{rule.name}-{{n}}>").format(
            n=numbers.setdefault(value.text, len(numbers) + 1)
        )

    def breaks_json(self, text: str) -> str | None:
        """Return the name of a stand-in with which ``text``, or a line of it, is no longer JSON."""
        for document in [text] if is_json(text) else filter(is_json, text.split("\n")):
            pieces = self.in_output(document)
            for rule in dict.fromkeys(
                piece.rule for piece in pieces if isinstance(piece, Value) and piece.rule
            ):
                alone = [
                    it.text if isinstance(it, Value) and it.rule != rule else it for it in pieces
                ]
                if not is_json(joined(alone, self.stand_in)):
                    return rule.name
        return None

    def _matches(self, text: str) -> Iterator[tuple[int, Value]]:
        for pattern, rule in self._patterns:
            yield from (
                (start, Value(text[start:end], rule)) for start, end in spans(pattern, text)
            )


def is_json(text: str) -> bool:
    """Tell whether ``text`` is a JSON array or object."""
    try:
        return isinstance(json.loads(text), dict | list)
    except (ValueError, RecursionError):
        return False


def _cut(text: str, found: Iterable[tuple[int, Value]]) -> Pieces:
    """Cut ``text`` at the values that were ``found``; of two that overlap, the first one counts."""
    taken: set[int] = set()
    values = {}
    for start, value in found:
        if taken.isdisjoint(span := range(start, start + len(value.text))):
            taken.update(span)
            values[start] = value
    pieces: Pieces = []
    end = 0
    for start, value in sorted(values.items()):
        pieces += [text[end:start], value]
        end = start + len(value.text)
    return [*pieces, text[end:]]
