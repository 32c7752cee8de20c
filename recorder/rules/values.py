"""Finds the volatile values that an adapter declared rules for, and writes their placeholders."""

import json
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from sluiceway.adapters.recording import Fixed, Numbered, RecordingRules

MIN_DISTINCT_LENGTH = 6
"""A value of at least this length does not appear in a second place by coincidence."""

# A word also starts after an escaped line break or tab, and after a colour code.
_WORD_START = re.compile(r"(?<![A-Za-z0-9])|(?<=\\[nt])|(?<=[\[;]\dm)|(?<=[\[;]\d\dm)")


class Value(NamedTuple):
    """A string that ``rule`` matched. A value without a rule is a constant and is not replaced."""

    text: str
    rule: Numbered | Fixed | None


Pieces = list[str | Value]
"""A string split into its values and the plain text between them."""

Occurrence = tuple[int, Value]
"""A value and the offset at which it starts."""


class ValueIndex:
    """A set of values that are recognised by their text wherever they appear as a whole word."""

    def __init__(self) -> None:
        self._by_length: dict[int, dict[str, Value]] = defaultdict(dict)

    def add(self, values: Iterable[Value]) -> None:
        for value in values:
            self._by_length[len(value.text)].setdefault(value.text, value)

    def __contains__(self, value: Value) -> bool:
        return value.text in self._by_length.get(len(value.text), ())

    def find(self, text: str) -> Iterator[Occurrence]:
        """Yield the indexed values that appear in ``text``, longest first."""
        for length, values in sorted(self._by_length.items(), reverse=True):
            for word_start in _WORD_START.finditer(text):
                start = word_start.start()
                end = start + length
                value = values.get(text[start:end])
                if value and not text[end : end + 1].isalnum():
                    yield start, value


class TakeValues:
    """The volatile values in the outputs of one take.

    A value that appears in ``scenario_text`` was written by the scenario's author, so it is a
    constant even if a rule matches it.
    """

    def __init__(self, rules: RecordingRules, outputs: Iterable[str], scenario_text: str) -> None:
        # Constants come first, because the first of two overlapping matches wins.
        self._patterns: list[tuple[str, Numbered | Fixed | None]] = []
        self._patterns += [(pattern, None) for pattern in rules.constants]
        self._patterns += [(rule.pattern, rule) for rule in rules.stand_ins]
        self._numbers_by_rule: dict[str, dict[str, int]] = defaultdict(dict)

        distinct_values: list[Value] = []
        for output in outputs:
            distinct_values += [
                piece
                for piece in _split(output, self._match_patterns(output))
                if isinstance(piece, Value) and len(piece.text) >= MIN_DISTINCT_LENGTH
            ]

        printed = ValueIndex()
        printed.add(distinct_values)
        self._scenario_constants = {value.text for _, value in printed.find(scenario_text)}

        self._ids = ValueIndex()
        self._ids.add(value for value in distinct_values if isinstance(value.rule, Numbered))

    def split_output(self, output: str) -> Pieces:
        """Split an output at the patterns' matches, and at ids that were matched elsewhere."""
        occurrences = []
        for start, value in (*self._match_patterns(output), *self._ids.find(output)):
            is_constant = value.text in self._scenario_constants
            occurrences.append((start, Value(value.text, None) if is_constant else value))
        return _split(output, occurrences)

    def split_argument(self, argument: str, printed_earlier: ValueIndex) -> Pieces:
        """Split an argument at the values that earlier commands printed.

        Other values must stay, because a replayed adapter can only pass on a placeholder that it
        has read from an output.
        """
        matches = [
            (start, value)
            for start, value in self._match_patterns(argument)
            if value.rule is None or value in printed_earlier
        ]
        return _split(argument, (*matches, *printed_earlier.find(argument)))

    def placeholder_for(self, value: Value) -> str:
        """Return what replaces ``value``. Ids are numbered in the order of these calls."""
        rule = value.rule
        if rule is None:
            return value.text
        if isinstance(rule, Fixed):
            return f"<{rule.name}>" if rule.text is None else rule.text

        numbers = self._numbers_by_rule[rule.name]
        number = numbers.setdefault(value.text, len(numbers) + 1)
        template = rule.text or f"<{rule.name}-{{n}}>"
        return template.format(n=number)

    def find_rule_that_breaks_json(self, output: str) -> str | None:
        """Return the name of a rule whose placeholder makes JSON or JSON lines invalid."""
        documents = [output] if is_json(output) else filter(is_json, output.split("\n"))
        for document in documents:
            pieces = self.split_output(document)
            rules = [piece.rule for piece in pieces if isinstance(piece, Value) and piece.rule]
            for rule in dict.fromkeys(rules):
                if not is_json(self._apply_single_rule(rule, pieces)):
                    return rule.name
        return None

    def _apply_single_rule(self, rule: Numbered | Fixed, pieces: Pieces) -> str:
        def render(value: Value) -> str:
            return self.placeholder_for(value) if value.rule == rule else value.text

        return join_pieces(pieces, render)

    def _match_patterns(self, text: str) -> Iterator[Occurrence]:
        for pattern, rule in self._patterns:
            for start, end in find_spans(pattern, text):
                yield start, Value(text[start:end], rule)


def find_spans(pattern: str, text: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each value: the first group that matched, or the whole match."""
    for match in re.finditer(pattern, text, re.MULTILINE):
        matched_groups = [
            number for number, content in enumerate(match.groups(), 1) if content is not None
        ]
        group = matched_groups[0] if matched_groups else 0
        # A line ending is not part of a value, although ``.*`` matches the CR of a CRLF.
        value = match[group].rstrip("\r\n")
        if value:
            yield match.start(group), match.start(group) + len(value)


def join_pieces(pieces: Pieces, render: Callable[[Value], str]) -> str:
    return "".join(piece if isinstance(piece, str) else render(piece) for piece in pieces)


def is_json(text: str) -> bool:
    """Return whether ``text`` is a JSON array or object."""
    try:
        return isinstance(json.loads(text), dict | list)
    except (ValueError, RecursionError):
        return False


def _split(text: str, occurrences: Iterable[Occurrence]) -> Pieces:
    """Split ``text`` at the occurrences. If two overlap, the one that is listed first wins."""
    covered_offsets: set[int] = set()
    values_by_start = {}
    for start, value in occurrences:
        offsets = range(start, start + len(value.text))
        if covered_offsets.isdisjoint(offsets):
            covered_offsets.update(offsets)
            values_by_start[start] = value

    pieces: Pieces = []
    end = 0
    for start, value in sorted(values_by_start.items()):
        pieces += [text[end:start], value]
        end = start + len(value.text)
    pieces.append(text[end:])
    return pieces
