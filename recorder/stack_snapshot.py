"""Builds the snapshot of one stack in one step: everything that a user would see of it.

The snapshot keeps data and wording apart, so that rewording a message leaves the data unchanged.

Scenarios put the word ``CANARY`` into values, and tests search the snapshots for it to detect
leaks. This module replaces the word in the places that are allowed to show a value: shown values,
value lines, the job log, the tool's diff and its input files. Anywhere else it stays, for those
tests to find. They know a secret's canary by what follows the word, even after the replacement.
"""

import json
import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from typing import Any, Final

from recorder.inputs import InputFile, format_inputs
from recorder.scenarios.player import StackResult
from sluiceway.job_log import gaps
from sluiceway.model.changes import Change, ShownValue, ValueLine
from sluiceway.model.facts import Facts
from sluiceway.model.rows import Row
from sluiceway.reports.text import row_lines

_CANARY: Final = "CANARY"
MARKER: Final = "<marker>"
"""The replacement for ``CANARY``."""

NAMES_WITH_WORDING: Final = ("cause", "expected", "place")
"""The keys of a reason's ``names`` whose values are prose."""

_CUT_NOTE_TOKENS: Final = {
    gaps.LINE_CUT_NOTE: " <line cut>",
    gaps.OUTPUT_CUT_NOTE: " <output cut>",
}
_WORD: Final = re.compile(r"[^\s,;()`]+")


@dataclass
class PrintedOutput:
    """What a step printed for one stack besides its row, already masked."""

    log: list[str] = field(default_factory=list)
    """The tool's stderr."""
    diff: list[str] = field(default_factory=list)
    """The part of the tool's stdout that is meant for the user."""
    messages: list[str] = field(default_factory=list)
    """The log lines that Sluiceway or the adapter wrote."""
    inputs: list[InputFile] = field(default_factory=list)
    """The private files that commands named, if the scenario has ``showInputs``."""


@dataclass(frozen=True, slots=True)
class StackSnapshot:
    """One stack in one step. Rewording a message changes ``text`` but never ``data``."""

    data: dict[str, Any]
    text: list[str]

    @property
    def stack_id(self) -> str:
        return str(self.data["stack"])


def build_stack_snapshot(
    result: StackResult,
    row: Row | None,
    printed: PrintedOutput,
    row_with_all_values: Row | None = None,
) -> StackSnapshot:
    """Split a stack's result into data and wording.

    ``row`` is None for actions that produce no row, such as a version check.
    ``row_with_all_values`` is the row as it would be if ``showValues`` matched every path.
    """
    data = _build_result_data(result, row)

    optional_data: dict[str, Any] = {}
    if row:
        optional_data["upkeep"] = row.upkeep
        optional_data["refreshed"] = row.refreshed
        optional_data["footprint"] = list(row.footprint.addresses)
        # No report prints them, but a finished row must not carry values that may be secret.
        optional_data["rawValues"] = [
            change.address for change in row.changes_and_drift if change.sides is not None
        ]
        optional_data["facts"] = row.facts and _build_facts_data(row.facts)
    if row_with_all_values:
        optional_data["allValues"] = _list_values_by_address(row_with_all_values)
    optional_data["log"] = [_normalize_tool_line(line) for line in printed.log]
    optional_data["diff"] = [_normalize_tool_line(line) for line in printed.diff]
    optional_data["inputs"] = [_replace_canary(line) for line in format_inputs(printed.inputs)]
    data |= {key: value for key, value in optional_data.items() if value}

    return StackSnapshot(data, _build_text(result, row, printed))


def _build_text(result: StackResult, row: Row | None, printed: PrintedOutput) -> list[str]:
    lines: list[str] = []
    if row:
        lines += [line.text for line in row_lines(_normalize_row(row))]
    else:
        for finding in (*_get_reasons(result).values(), *result.get("problems", ())):
            lines += finding["text"].splitlines()

    lines += [f"log: {_replace_canary(message)}".rstrip() for message in printed.messages]
    return lines


def _build_result_data(result: StackResult, row: Row | None) -> dict[str, Any]:
    """Return a copy of ``result`` in which reasons and notes are reduced to their facts."""
    row_names = _collect_names(row) if row else set()
    data = dict(json.loads(json.dumps(result), object_hook=_replace_canary_in_json_object))

    # Snapshots of earlier releases lack these keys, and must keep passing. The text shows them.
    for change in data.get("changes", ()):
        change.pop("computedKeys", None)
        change.pop("deferredKeys", None)

    if not data.get("effects"):
        data.pop("effects", None)

    for entry in (*data.get("problems", ()), *data.get("effects", ())):
        del entry["text"]
    for key, reason in _get_reasons(result).items():
        data[key] = _build_reason_data(reason, row_names)
    if row:
        data["notes"] = [{"mentions": _find_mentions(note, row_names)} for note in row.notes]
    return data


def _build_facts_data(facts: Facts) -> dict[str, Any]:
    collateral = {
        address: None if objects is None else [obj.address for obj in objects]
        for address, objects in facts.collateral.items()
    }
    optional_data = {
        "codeTypes": list(facts.code_types),
        "overwritten": list(facts.overwritten),
        "collateral": collateral,
        "previousTypes": dict(facts.previous_types),
    }
    present_data = {key: value for key, value in optional_data.items() if value}
    return {"isFirstDeploy": facts.is_first_deploy, **present_data}


def _get_reasons(result: StackResult) -> dict[str, dict[str, Any]]:
    return {key: result[key] for key in ("reason", "driftReason") if result.get(key)}


def _build_reason_data(reason: dict[str, Any], row_names: set[str]) -> dict[str, Any]:
    data = {key: value for key, value in reason.items() if key != "text"}
    data["names"] = {
        key: "<text>" if key in NAMES_WITH_WORDING else name
        for key, name in reason["names"].items()
    }
    if mentions := _find_mentions(reason["text"], row_names):
        data["mentions"] = mentions
    return data


def _collect_names(row: Row) -> set[str]:
    """Return the addresses, object names, field paths and field managers in ``row``."""
    names: set[str] = set()
    for address in row.footprint.addresses:
        _kind, _, name = address.partition("/")
        names.update((address, name))

    for change in (*row.changes, *(row.drift or ())):
        names.update((change.address, change.name))
        names.update(change.changed_keys)
        names.update(edit.path for edit in change.edits)
        names.update(owner.manager for owner in change.holders)
    return names


def _find_mentions(text: str, row_names: set[str]) -> list[str]:
    """Return the row's names that occur in ``text``, sorted."""
    words = {word.rstrip(".:") for word in _WORD.findall(text)}

    # A name that consists only of letters could be part of the wording.
    return sorted(name for name in words & row_names if name and not name.isalpha())


def _list_values_by_address(row: Row) -> dict[str, dict[str, list[str]]]:
    values_by_address = {}
    for change in row.changes:
        change_values = _format_values(change.values)
        edit_values = _format_values(value for edit in change.edits for value in edit.values)
        if not change_values and not edit_values:
            continue

        values_by_address[change.address] = {"values": change_values}
        if edit_values != change_values:
            values_by_address[change.address]["edits"] = edit_values
    return values_by_address


def _format_values(values: Iterable[ShownValue]) -> list[str]:
    lines = []
    for value in values:
        old = _replace_canary(repr(value.old))
        new = _replace_canary(repr(value.new))
        lines.append(f"{value.path}: {old} -> {new}")
    return lines


def _normalize_tool_line(line: str) -> str:
    """Replace the canary, and our notes about cut output, whose wording must stay out of data."""
    line = _replace_canary(line)
    for note, token in _CUT_NOTE_TOKENS.items():
        line = line.replace(note, token)
    return line


def _normalize_row(row: Row) -> Row:
    """Return ``row`` without its duration, and with the canary replaced in its shown values."""
    changes = tuple(map(_replace_canary_in_change, row.changes))
    drift = row.drift and tuple(map(_replace_canary_in_change, row.drift))
    return replace(row, seconds=0.0, changes=changes, drift=drift)


def _replace_canary_in_change(change: Change) -> Change:
    edits = (replace(edit, values=_replace_canary_in_values(edit.values)) for edit in change.edits)
    return replace(
        change,
        values=_replace_canary_in_values(change.values),
        edits=tuple(edits),
        value_lines=tuple(map(_replace_canary_in_value_line, change.value_lines)),
    )


def _replace_canary_in_value_line(line: ValueLine) -> ValueLine:
    return replace(
        line,
        old=line.old and _replace_canary(line.old),
        new=line.new and _replace_canary(line.new),
        block=tuple(map(_replace_canary, line.block)),
        context=_replace_canary(line.context),
    )


def _replace_canary_in_values(values: Iterable[ShownValue]) -> tuple[ShownValue, ...]:
    replaced = []
    for value in values:
        old = None if value.old is None else _replace_canary(value.old)
        new = None if value.new is None else _replace_canary(value.new)
        replaced.append(replace(value, old=old, new=new))
    return tuple(replaced)


def _replace_canary_in_json_object(json_object: dict[str, Any]) -> dict[str, Any]:
    """Replace the canary if the object is a shown value or a value line, which have a ``path``."""
    if "path" in json_object:
        for key in json_object.keys() & {"old", "new", "context"}:
            json_object[key] = _replace_canary(json_object[key])
        if "block" in json_object:
            json_object["block"] = list(map(_replace_canary, json_object["block"]))
    return json_object


def _replace_canary(text: str) -> str:
    return text.replace(_CANARY, MARKER)
