"""The view of a row that every report and the dashboard draw: what is said of a stack, in which words and order.

Names in it come from outside and are not escaped yet: that is each format's job.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from shlex import quote
from typing import NamedTuple

from sluiceway.model.changes import Change, Holder
from sluiceway.model.order import by_code_unit, sorted_unique
from sluiceway.model.paths import write_path
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row, count_changes
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import number, visible
from sluiceway.reports.field_lines import (
    FieldLine,
    Remark,
    change_lines,
    drift_lines,
    format_value,
    object_remarks,
)

DESTRUCTIVE = ("delete", "replace")
"""The ops that take something away: shown first, and not to be missed."""
MAX_STACKS_PER_COMMAND = 20
"""Stacks in one deploy command: with more, it is longer than anyone looks through."""

_OPS = (*DESTRUCTIVE, "create", "update", "none")
_STATE_WORDS = {"drift": "drifted", "in-sync": "in sync", "preview-failed": "preview failed"}
_VERSION_LABELS = frozenset(
    write_path(("metadata", "labels", label))
    for label in ("helm.sh/chart", "chart", "app.kubernetes.io/version")
)
"""Only the object's own labels: one in a pod template restarts pods, and one in a selector selects others."""


class Count(NamedTuple):
    """How many changes of one kind there are, as ``2 deletes``."""

    words: str
    destructive: bool = False


@dataclass(frozen=True)
class ObjectView:
    """One object of a row: a change that a deploy makes or, with ``is_drift``, one that was made outside the code."""

    change: Change
    is_drift: bool = False

    @property
    def destructive(self) -> bool:
        """Whether the object is deleted, replaced or gone."""
        return self.change.op in DESTRUCTIVE

    @property
    def verb(self) -> str:
        """What happens to it: ``update``, ``take over``, ``update and move``; of drift, ``gone`` or ``changed``."""
        op, tracking = self.change.op, self.change.tracking
        if self.is_drift:
            return "gone" if op == "delete" else "changed"
        verbs = ("take over", op) if tracking == "import" else (op, tracking)
        return " and ".join(verb for verb in verbs if verb and verb != "none")

    @property
    def remarks(self) -> list[Remark]:
        """What stands in brackets behind its name."""
        return [] if self.is_drift else list(object_remarks(self.change))

    @cached_property
    def fields(self) -> list[FieldLine]:
        """The lines below it: its fields, and who holds them."""
        return drift_lines(self.change) if self.is_drift else change_lines(self.change)


@dataclass(frozen=True)
class Relabelled:
    """Updates of nothing but the labels of chart and version. They share a line: a new chart does that to all."""

    objects: Sequence[ObjectView]

    @property
    def words(self) -> str:
        """What their line says."""
        return f"{len(self.objects)} objects, only in their labels of chart and version"

    @property
    def values(self) -> tuple[str, ...]:
        """What ``dashboard.showValues`` lets out of their labels, each once."""
        return sorted_unique(
            f"{shown.path}: {format_value(shown)}"
            for it in self.objects
            for shown in it.change.values
        )


class RowView:
    """What is said of ``row``. Lists of objects are in reading order: deletes, replaces, the rest; each by address.

    Each change stands in one of ``destructive``, ``others`` and ``relabelled``.
    """

    def __init__(self, row: Row) -> None:
        self.row = row
        self.state = row.shown_state
        self.state_words = describe_state(self.state)
        self.drift_summary = (
            f"{number(len(row.drift), 'object')} changed outside the code" if row.drift else ""
        )
        self.counts = [
            *summarize_changes(row.changes),
            *([Count(self.drift_summary)] if row.drift else []),
        ]

        changes = [ObjectView(change) for change in _in_reading_order(_without_drift_holders(row))]
        labels = [it for it in changes if _only_version_labels(it.change)]
        self.relabelled = Relabelled(labels) if len(labels) > 1 else None
        listed = (
            [it for it in changes if not _only_version_labels(it.change)]
            if self.relabelled
            else changes
        )
        self.destructive = [it for it in listed if it.destructive]
        self.others = [it for it in listed if not it.destructive]
        self.drift = [
            ObjectView(change, is_drift=True) for change in _in_reading_order(row.drift or ())
        ]

    @property
    def reasons(self) -> list[tuple[str, Reason]]:
        """Why the preview, the deploy or the drift check failed, each behind its label."""
        both = (("Why", self.row.reason), ("Drift was not checked", self.row.drift_reason))
        return [(label, reason) for label, reason in both if reason]

    @property
    def done(self) -> dict[str, list[str]]:
        """The addresses that a deploy has ``deleted`` and ``applied``, in that order."""
        entries = [entry.partition(" ") for entry in self.row.done]
        return {
            verb: [address for did, _, address in entries if did == verb]
            for verb in ("deleted", "applied")
        }

    def command(self, options: Sequence[str] | None) -> str | None:
        """Return the command that deploys exactly this, with ``options``; None where they are, or none would."""
        return (
            deploy_command(self.row, options=options)
            if options is not None and is_deployable(self.row)
            else None
        )


def describe_state(state: str) -> str:
    """Return a state or an outcome as a person reads it."""
    return _STATE_WORDS.get(state, state)


def summarize_changes(changes: Sequence[Change]) -> list[Count]:
    """Return a count for each kind of change there is, deletes and replaces first."""
    found = count_changes(changes)
    taken_over = all(change.tracking in (None, "import") for change in changes)
    nouns = {op: op for op in _OPS[:-1]} | {
        "tracking": "takeover" if taken_over else "tracking change"
    }
    return [
        Count(number(found[op], noun), op in DESTRUCTIVE) for op, noun in nouns.items() if found[op]
    ]


def describe_losses(row: Row) -> str:
    """Return what a deploy of ``row`` takes away, as ``2 deletes, 1 replace``; empty where nothing is."""
    return ", ".join(count.words for count in summarize_changes(row.changes) if count.destructive)


def is_deployable(row: Row) -> bool:
    """Tell whether a deploy would do something for ``row``: it shows a difference, and a hash to approve it by."""
    free = row.hash is not None and row.reason is None
    return free and row.state in {"pending", "drift"} and row.outcome in {None, "moved", "refused"}


def select_deployable(rows: Iterable[Row]) -> list[Row]:
    """Return the rows that one command for all would deploy: not those that a person has just refused."""
    return [row for row in rows if is_deployable(row) and row.outcome != "refused"]


def deploy_command(*rows: Row, options: Sequence[str] = ()) -> str:
    """Return the command that deploys exactly what ``rows`` show; ``options`` are those that led to the rows."""
    # An id that begins with a hyphen would be taken for an option.
    words = [
        "sluiceway",
        "deploy",
        *(f"./{row.stack}" if row.stack.startswith("-") else row.stack for row in rows),
    ]
    for row in rows:
        words += ["--hash", row.hash or "" if len(rows) == 1 else f"{row.stack}={row.hash}"]
    return " ".join(quote(visible(word)) for word in words) + deploy_options(rows, options)


def deploy_options(rows: Sequence[Row], options: Sequence[str]) -> str:
    """Return the end of a command that deploys any of ``rows``, each word behind a blank."""
    words = [
        *options,
        *(["--repair-drift"] if any(row.drift or row.refreshed for row in rows) else []),
    ]
    return "".join(f" {quote(visible(word))}" for word in words)


def format_location(problem: Problem) -> str:
    """Return where a problem is, as ``sluiceway.yaml:3:stacks[0].path``, as far as it is known."""
    return ":".join(str(part) for part in (problem.file, problem.line, problem.key) if part)


def stack_options(stacks: Iterable[Stack]) -> Iterator[tuple[Stack, list[tuple[str, str]]]]:
    """Yield the stacks by id, each with its options as ``sluiceway.yaml`` spells them."""
    for stack in by_code_unit(stacks, key=lambda stack: stack.id):
        yield (
            stack,
            [(name, _spelled(stack.options[name])) for name in sorted_unique(stack.options)],
        )


def _spelled(given: object) -> str:
    if isinstance(given, bool):
        return "true" if given else "false"
    if isinstance(given, list | tuple):
        return ", ".join(map(_spelled, given))
    if isinstance(given, dict):
        return "{" + ", ".join(f"{key}: {_spelled(item)}" for key, item in given.items()) + "}"
    return str(given)


def _in_reading_order(changes: Iterable[Change]) -> list[Change]:
    return sorted(
        by_code_unit(changes, key=lambda change: change.address),
        key=lambda change: _OPS.index(change.op),
    )


def _without_drift_holders(row: Row) -> list[Change]:
    """Return the changes of a row without the holders that its drift names for the same fields."""
    named = {
        (it.address, held.manager, key)
        for it in row.drift or ()
        for held in it.holders
        for key in held.keys
    }

    def others(change: Change) -> Iterator[Holder]:
        for held in change.holders:
            if not held.keys or any(
                (change.address, held.manager, key) not in named for key in held.keys
            ):
                yield held

    return [
        replace(it, holders=tuple(others(it))) if named and it.tracking != "import" else it
        for it in row.changes
    ]


def _only_version_labels(change: Change) -> bool:
    paths = {*change.changed_keys, *(shown.path for shown in change.values)}
    is_plain = change.tracking is None and not change.holders and not change.unchecked
    return change.op == "update" and is_plain and bool(paths) and paths <= _VERSION_LABELS
