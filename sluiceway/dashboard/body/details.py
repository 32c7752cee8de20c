"""What stands below a row's line: warnings, reasons, notes, and the folds of changes and of drift."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from sluiceway.dashboard.body.names import named, said
from sluiceway.model.changes import Change
from sluiceway.model.order import by_code_unit
from sluiceway.model.reasons import Kind, Reason
from sluiceway.model.sealing import NOT_COVERED
from sluiceway.model.text import number
from sluiceway.reports import field_lines, relabelled
from sluiceway.reports.view import LOUD, as_read, does

_GONE = {"delete": "deleted", "replace": "replaced"}
_WHY: dict[Kind, str] = {
    "tool-error": "The tool ended with an error",
    "timed-out": "The time limit ran out",
    "unreadable-output": "The tool's output can't be read",
    "output-too-large": "The tool printed too much",
    "unknown-step": "The tool printed a step that is not known",
    "tool-missing": "The tool is missing",
    "tool-too-old": "The tool is too old",
    "preparation-failed": "The preparation failed",
    "internal-error": "Sluiceway itself failed",
}
_NAMELESS = re.compile(rf"(?:{'|'.join(map(re.escape, _WHY.values()))})(?: \([a-z-]*(?:, )?(?:exit code -?\d+)?\))?\.")


@dataclass(frozen=True, slots=True)
class OpenReason(Reason):
    """A reason that names nothing but stacks, so that a redacted dashboard says it too (decision 0103)."""


def warnings(changes: Sequence[Change], *, paths: bool) -> Iterator[str]:
    """Yield a line for each delete and replace, with the paths of a replace where ``paths`` are wanted."""
    for change in _loud(changes):
        yield f"- **Will be {_GONE[change.op]}:** {_object(change)}{_fields(change, paths=paths)}"
        yield from _paths(change) if paths else ()


def unlisted_warnings(changes: Sequence[Change]) -> Iterator[str]:
    """Yield one sentence in place of all warnings: some of them alone would look like all."""
    if loud := _loud(changes):
        yield f"- **{number(len(loud), 'object')} will be deleted or replaced**, not listed here."


def redacted_warnings(changes: Sequence[Change]) -> Iterator[str]:
    """Yield a line for each kind of delete and replace, without the names."""
    for (op, type_), count in _by_type((change.op, change.type) for change in _loud(changes)):
        yield f"- **Will be {_GONE[op]}:** {count} of type {named(type_)}"


def quiet(changes: Sequence[Change]) -> list[Change]:
    """Return the changes that take nothing away."""
    return [change for change in as_read(changes) if change.op not in LOUD]


def other_lines(changes: Sequence[Change], *, paths: bool) -> Iterator[str]:
    """Yield a line for each of the other changes, and below it its paths, with the values that may be shown."""
    listed, folded = relabelled.apart(changes)
    for change in listed:
        yield f"- {does(change)} {_object(change)}{_fields(change, paths=paths)}"
        yield from _paths(change) if paths else ()
    yield from _relabelled(folded, values=paths)


def redacted_lines(changes: Sequence[Change]) -> Iterator[str]:
    """Yield a line for each kind of the other changes, without the names."""
    listed, folded = relabelled.apart(changes)
    for (verb, type_), count in _by_type((does(change), change.type) for change in listed):
        yield f"- {verb} {count} of type {named(type_)}"
    yield from _relabelled(folded, values=False)
    if unchecked := sum(change.unchecked for change in changes):
        yield f"- {unchecked} of them not checked yet"


def drift_lines(drift: Sequence[Change]) -> Iterator[str]:
    """Yield a line for each object that changed outside the code, and below it who holds which paths."""
    for change in as_read(drift):
        yield f"- {_drifted(change)} {named(change.address)}"
        yield from field_lines.as_markdown(field_lines.drift_lines(change), named)


def redacted_drift(drift: Sequence[Change]) -> Iterator[str]:
    """Yield a line for each kind of drift, without the names."""
    for (verb, type_), count in _by_type((_drifted(change), change.type) for change in drift):
        yield f"- {verb} {count} of type {named(type_)}"


def fold(summary: str, lines: Iterable[str]) -> list[str]:
    """Return a fold; ``summary`` is ours, ``lines`` are Markdown. The blank lines make GitHub read that as such."""
    return ["", f"<details><summary>{summary}</summary>", "", *lines, "", "</details>"]


def why(reason: Reason, *, redact: bool) -> str:
    """Return a reason as a sentence that is not escaped yet; without the names it holds where they are to stay out."""
    if not redact or isinstance(reason, OpenReason):
        return reason.text
    facts = [reason.detail or "", "" if reason.exit_code is None else f"exit code {reason.exit_code}"]
    known = ", ".join(fact for fact in facts if fact)
    return f"{_WHY[reason.kind]}{f' ({known})' if known else ''}."


def nameless(sentence: str) -> str:
    """Return a sentence that :func:`why` gave without names; in place of any other, one that says no reason.

    Why a deploy failed is carried from row to row, and may have been written before names were to stay out.
    """
    return sentence if _NAMELESS.fullmatch(sentence) else "The log of the run says why."


def notes(texts: Sequence[str], *, listed: bool) -> Iterator[str]:
    """Yield a row's notes, or how many there are where they are not ``listed``: they hold names."""
    if listed:
        yield from (f"- Note: {said(text)}" for text in texts)
    elif texts:
        open_values = " A tick does not cover values." if any(text.startswith(NOT_COVERED) for text in texts) else ""
        yield f"- {number(len(texts), 'note')}, not listed here.{open_values}"


def _loud(changes: Sequence[Change]) -> list[Change]:
    return [change for change in as_read(changes) if change.op in LOUD]


def _relabelled(folded: Sequence[Change], *, values: bool) -> Iterator[str]:
    if folded:
        yield f"- update {relabelled.words(folded)}"
        yield from (f"  - {named(shown)}" for shown in relabelled.values(folded) if values)


def _object(change: Change) -> str:
    return named(change.address) + field_lines.bracketed(field_lines.object_remarks(change), named)


def _fields(change: Change, *, paths: bool) -> str:
    found = 0 if paths else field_lines.count(field_lines.change_lines(change))
    return f", {number(found, 'field')}" if found else ""


def _paths(change: Change) -> Iterator[str]:
    return field_lines.as_markdown(field_lines.change_lines(change), named)


def _drifted(change: Change) -> str:
    return "**gone**" if change.op == "delete" else "changed"


def _by_type(found: Iterable[tuple[str, str]]) -> list[tuple[tuple[str, str], int]]:
    counted = Counter(found)
    ordered = by_code_unit(counted, key=lambda pair: pair[1])
    return [(pair, counted[pair]) for pair in sorted(ordered, key=lambda pair: pair[0])]
