"""All that a user gets from one step for one stack, split into data and wording."""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from typing import Any, Final

from recorder.inputs import input_lines
from recorder.scenarios.player import StackResult
from sluiceway.job_log import gaps
from sluiceway.model.changes import ShownValue
from sluiceway.model.rows import Row
from sluiceway.reports.text import row_lines

MARKER: Final = "<marker>"
"""Replaces ``CANARY`` in the places that may show a value: shown values, the job log and the tool's diff."""

_CANARY: Final = "CANARY"
_NAMES_WITH_WORDING: Final = ("cause", "expected", "place")
_CUTS: Final = {gaps.LINE_CUT_NOTE: " <line cut>", gaps.OUTPUT_CUT_NOTE: " <output cut>"}
_TOKEN: Final = re.compile(r"[^\s,;()`]+")


@dataclass
class PrintedOutput:
    """What a step printed for one stack besides its row, already masked."""

    log: list[str] = field(default_factory=list)
    """The tool's stderr."""
    diff: list[str] = field(default_factory=list)
    """The tool's stdout that is meant for a person."""
    messages: list[str] = field(default_factory=list)
    """Log lines that Sluiceway or the adapter composed."""
    inputs: list[tuple[str, list[str]]] = field(default_factory=list)
    """The private files that commands named, if the scenario has ``showInputs``."""


@dataclass(frozen=True, slots=True)
class StackSnapshot:
    """One stack in one step. Rewording a message changes ``text`` and never ``data``."""

    data: dict[str, Any]
    text: list[str]

    @property
    def stack(self) -> str:
        """The stack's id."""
        return str(self.data["stack"])


def shown(
    seen: StackResult,
    row: Row | None,
    printed: PrintedOutput,
    row_with_all_values: Row | None = None,
) -> StackSnapshot:
    """Split a stack's result. ``row_with_all_values`` is its row if ``showValues`` matched every path."""
    known_names = set(_known_names(row)) if row else set()
    data = _with_values_unmarked(seen)
    text = [line.text for line in row_lines(_row_unmarked(row))] if row else []
    for key in ("reason", "driftReason"):
        if reason := seen.get(key):
            data[key] = _reason_data(reason, known_names)
            text += [] if row else reason["text"].splitlines()
    if row:
        data["notes"] = [{"mentions": _mentions(note, known_names)} for note in row.notes]
    extras = {
        "upkeep": row and row.upkeep,
        "refreshed": row and row.refreshed,
        "footprint": row and list(row.footprint.addresses),
        "allValues": row_with_all_values and _all_values(row_with_all_values),
        "log": [_without_cut_wording(_unmarked(line)) for line in printed.log],
        "diff": [_without_cut_wording(_unmarked(line)) for line in printed.diff],
        "inputs": [_unmarked(line) for line in input_lines(printed.inputs)],
    }
    text += [f"log: {_unmarked(line)}".rstrip() for line in printed.messages]
    return StackSnapshot(data | {key: value for key, value in extras.items() if value}, text)


def _reason_data(reason: dict[str, Any], known_names: set[str]) -> dict[str, Any]:
    data = {key: value for key, value in reason.items() if key != "text"}
    data["names"] = {
        key: "<text>" if key in _NAMES_WITH_WORDING else name
        for key, name in reason["names"].items()
    }
    mentions = _mentions(reason["text"], known_names)
    return data | {"mentions": mentions} if mentions else data


def _known_names(row: Row) -> Iterator[str]:
    """Yield the addresses, names and paths of the row."""
    yield from row.footprint.addresses
    yield from (address.partition("/")[2] for address in row.footprint.addresses)
    for change in (*row.changes, *(row.drift or ())):
        yield from (
            change.address,
            change.name,
            *change.changed_keys,
            *(edit.path for edit in change.edits),
        )
        yield from (holder.manager for holder in change.holders)


def _mentions(text: str, known_names: set[str]) -> list[str]:
    """Return the row's names in ``text``, sorted. A name that is a plain word could be part of the wording."""
    tokens = {token.rstrip(".:") for token in _TOKEN.findall(text)}
    return sorted(token for token in tokens & known_names if token and not token.isalpha())


def _all_values(row: Row) -> dict[str, dict[str, list[str]]]:
    by_address = {}
    for change in row.changes:
        values = _value_lines(change.values)
        edits = _value_lines(value for edit in change.edits for value in edit.values)
        if values or edits:
            by_address[change.address] = (
                {"values": values} if edits == values else {"values": values, "edits": edits}
            )
    return by_address


def _value_lines(values: Iterable[ShownValue]) -> list[str]:
    return [
        f"{value.path}: {_unmarked(repr(value.old))} -> {_unmarked(repr(value.new))}"
        for value in values
    ]


def _with_values_unmarked(seen: StackResult) -> dict[str, Any]:
    """Return a copy of ``seen``. A marker stays wherever no value may be, so that a search for markers finds it."""

    def unmark(node: dict[str, Any]) -> dict[str, Any]:
        return node | {
            side: _unmarked(node[side])
            for side in ("old", "new")
            if side in node and "path" in node
        }

    return dict(json.loads(json.dumps(seen), object_hook=unmark))


def _row_unmarked(row: Row) -> Row:
    def unmark(values: Iterable[ShownValue]) -> tuple[ShownValue, ...]:
        return tuple(
            replace(
                value,
                old=value.old and _unmarked(value.old),
                new=value.new and _unmarked(value.new),
            )
            for value in values
        )

    changes = (
        replace(
            change,
            values=unmark(change.values),
            edits=tuple(replace(edit, values=unmark(edit.values)) for edit in change.edits),
        )
        for change in row.changes
    )
    return replace(row, seconds=0.0, changes=tuple(changes))


def _unmarked(text: str) -> str:
    return text.replace(_CANARY, MARKER)


def _without_cut_wording(line: str) -> str:
    for wording, token in _CUTS.items():
        line = line.replace(wording, token)
    return line
