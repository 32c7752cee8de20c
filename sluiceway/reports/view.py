"""Decides what a report says about a row, and in which order.

All formats and the dashboard render the same :class:`RowView`, so they can't disagree. The names in
a view are untrusted, and each format has to escape them.

The dashboard compares a ticked row with a fresh one, line by line. Rewording a count or a verb
therefore invalidates the ticks on rows that an earlier version wrote, unless ``legacy`` keeps it.
"""

import re
import shlex
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import NamedTuple

from sluiceway.model.changes import Change, Holder, ShownValue
from sluiceway.model.effects import Effect
from sluiceway.model.notes import REPEATS_EFFECT, get_note_id
from sluiceway.model.order import sort_by_code_unit, sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import AwaitedOutput, Row, count_changes
from sluiceway.model.stacks import Problem, Stack
from sluiceway.model.text import format_count, make_visible
from sluiceway.reports.field_lines import (
    VERSION_LABELS,
    FieldLine,
    Remark,
    change_lines,
    drift_lines,
    format_value,
    object_remarks,
)
from sluiceway.reports.stack_listing import describe_stack

DESTRUCTIVE = ("delete", "replace")
"""The ops that destroy an object. Reports show them first, and highlight them."""

MAX_STACKS_PER_COMMAND = 20
"""A deploy command for more stacks than this would be too long to review."""

DRIFT_CHECK_FAILED = "Drift was not checked"
EFFECTS_HEADING = "Effects:"

_OP_ORDER = (*DESTRUCTIVE, "create", "update", "none")
_STATE_LABELS = {"drift": "drifted", "in-sync": "in sync", "preview-failed": "preview failed"}
_BLOCKER_LABELS = {"hold": "held", "protect": "protected", "destroy": "can't be destroyed"}

# Objects whose lines are equal share them if there are this many. Fewer are easier to read apart,
# unless they only get the same tags or labels.
_MIN_GROUP_SIZE = 8
_MIN_TAGGED_GROUP_SIZE = 3
_TAG_PATH = re.compile(r"(?:metadata\.)?\w*(?:tags|labels|annotations)", re.IGNORECASE)


class RowView:
    """The content of a row, arranged for display.

    Each change is in exactly one of ``destructive``, ``others``, ``groups`` and ``relabelled``.
    Objects are sorted by op, starting with deletes and replaces, and then by address.

    With ``legacy``, the lines are those of the versions that had no groups, didn't put the cause of
    a replace first, and listed computed attributes.
    """

    def __init__(self, row: Row, *, legacy: bool = False) -> None:
        self.row = row
        self.state = row.shown_state
        self.state_label = describe_state(self.state)

        self.counts = summarize_changes(row.changes, row.effects)
        self.drift_summary = ""
        if row.drift:
            self.drift_summary = (
                f"{format_count(len(row.drift), 'object')} changed outside the code"
            )
            self.counts.append(Count(self.drift_summary))

        changes = _sort_for_display(_drop_owners_shown_in_drift(row))
        objects = [ObjectView(change, legacy=legacy) for change in changes]
        self.relabelled, objects = _split_off_relabelled(objects)
        self.groups, objects = ([], objects) if legacy else _split_off_groups(objects)
        self.destructive = [obj for obj in objects if obj.destructive]
        self.others = [obj for obj in objects if not obj.destructive]
        self.drift = [
            ObjectView(change, is_drift=True) for change in _sort_for_display(row.drift or ())
        ]
        self.destructive_effects = [effect for effect in row.effects if effect.is_destructive]
        self.other_effects = [effect for effect in row.effects if not effect.is_destructive]
        self.notes = [note for note in row.notes if get_note_id(note) != REPEATS_EFFECT]

    @property
    def rule_labels(self) -> list[str]:
        """Short labels for a row that destroys its stack, is blocked, or needs no approval."""
        row = self.row
        labels = []
        if row.destroys and row.changes:
            labels.append("destroys the stack")
        if row.blocked_by:
            labels.append(_BLOCKER_LABELS[row.blocked_by])
        if row.auto_deploy:
            labels.append("allowed by autoDeploy")
        return labels

    @property
    def waits(self) -> list[str]:
        """A sentence for each output that the row waits for."""
        return list(map(_describe_wait, self.row.waits_for))

    @property
    def drift_heading(self) -> str:
        if any(obj.change.value_lines for obj in self.drift):
            return "Changed outside the code (now → after a repair):"
        return "Changed outside the code:"

    @property
    def reasons(self) -> list[tuple[str, Reason]]:
        """The row's failures, each with the label to show before it."""
        reasons = []
        if self.row.reason:
            reasons.append(("Why", self.row.reason))
        if self.row.drift_reason:
            reasons.append((DRIFT_CHECK_FAILED, self.row.drift_reason))
        return reasons

    @property
    def done(self) -> dict[str, list[str]]:
        """The addresses that a deploy has ``deleted`` and ``applied``, in that order."""
        addresses: dict[str, list[str]] = {"deleted": [], "applied": []}
        for entry in self.row.done:
            verb, _, address = entry.partition(" ")
            if verb in addresses:
                addresses[verb].append(address)
        return addresses

    def command(self, options: Sequence[str] | None) -> str | None:
        """Return the command that deploys this row, if any. See :func:`deploy_command`.

        ``options`` is None if the report must not offer a command.
        """
        if options is None or not is_deployable(self.row):
            return None
        return deploy_command(self.row, options=options)


class Count(NamedTuple):
    """The number of changes of one kind, such as ``2 deletes``."""

    text: str
    destructive: bool = False


@dataclass(frozen=True)
class ObjectView:
    """One object of a row: a change that a deploy would make, or drift."""

    change: Change
    is_drift: bool = False
    legacy: bool = False

    @property
    def destructive(self) -> bool:
        """Whether the object will be deleted or replaced or, in drift, is gone."""
        return self.change.op in DESTRUCTIVE

    @property
    def is_gone(self) -> bool:
        """Whether the object was deleted outside the code."""
        return self.is_drift and self.change.op == "delete"

    @property
    def verb(self) -> str:
        """What happens to the object, such as ``update``, ``take over`` or ``update and move``."""
        if self.is_drift:
            return "gone" if self.is_gone else "changed"

        op, tracking = self.change.op, self.change.tracking
        verbs: list[str] = [] if op == "none" else [op]
        if tracking == "import":
            verbs.insert(0, "take over")
        elif tracking:
            verbs.append(tracking)
        return " and ".join(verbs)

    @property
    def remarks(self) -> list[Remark]:
        """The remarks that follow the object's name."""
        return [] if self.is_drift else list(object_remarks(self.change))

    @cached_property
    def fields(self) -> list[FieldLine]:
        """The lines below the object: its changed fields and their owners."""
        if self.is_drift:
            return drift_lines(self.change)
        return change_lines(self.change, legacy=self.legacy)


@dataclass(frozen=True)
class Group:
    """Updates that have the same lines, which are shown once."""

    objects: Sequence[ObjectView]

    @property
    def summary(self) -> str:
        return f"{len(self.objects)} objects, each in the same fields"

    @property
    def fields(self) -> list[FieldLine]:
        return self.objects[0].fields


@dataclass(frozen=True)
class Relabelled:
    """Objects of which only the chart and version labels change.

    A new chart version does that to every object, so they share one line.
    """

    objects: Sequence[ObjectView]

    @property
    def summary(self) -> str:
        return f"{len(self.objects)} objects, only in their labels of chart and version"

    @property
    def values(self) -> tuple[str, ...]:
        """The label values that may be shown, without duplicates."""
        lines = [line for obj in self.objects for line in obj.change.value_lines]
        values = [ShownValue(line.path, line.old, line.new) for line in lines]
        values = values or [value for obj in self.objects for value in obj.change.values]
        return sorted_unique(f"{value.path}: {format_value(value)}" for value in values)


def describe_state(state: str) -> str:
    """Return the label for a state or an outcome."""
    return _STATE_LABELS.get(state, state)


def summarize_changes(changes: Sequence[Change], effects: Sequence[Effect] = ()) -> list[Count]:
    """Count each kind of change that occurs, starting with deletes and replaces.

    Effects count only if they destroy something, or are enough to make a stack pending.
    """
    totals = count_changes(changes)
    counts = [
        Count(format_count(totals[op], op), destructive=op in DESTRUCTIVE)
        for op in _OP_ORDER
        if totals.get(op)
    ]
    if totals["tracking"]:
        only_takeovers = all(change.tracking in (None, "import") for change in changes)
        noun = "takeover" if only_takeovers else "tracking change"
        counts.append(Count(format_count(totals["tracking"], noun)))
    if losses := sum(effect.is_destructive for effect in effects):
        counts.append(Count(format_count(losses, "destructive effect"), destructive=True))
    if flags := sum(effect.is_work for effect in effects):
        counts.append(Count(format_count(flags, "lifecycle change")))
    return counts


def describe_losses(row: Row) -> str:
    """Return what a deploy would destroy, such as ``2 deletes, 1 replace``, or an empty string."""
    counts = summarize_changes(row.changes, row.effects)
    return ", ".join(count.text for count in counts if count.destructive)


def count_destroyed(row: Row) -> int:
    """Count the objects that a deploy would delete or replace, by a change or by an effect."""
    addresses = [change.address for change in row.changes if change.op in DESTRUCTIVE]
    by_effect: set[str] = set()
    for effect in row.effects:
        if effect.is_destructive:
            by_effect.update(effect.objects or [effect.address])
    return len(addresses) + len(by_effect.difference(addresses))


def is_deployable(row: Row) -> bool:
    """Check whether a row shows a difference that can still be approved by its hash."""
    return (
        row.hash is not None
        and row.reason is None
        and row.state in {"pending", "drift"}
        and row.outcome in {None, "moved", "refused"}
    )


def select_deployable(rows: Iterable[Row]) -> list[Row]:
    """Return the rows for a combined deploy command. It omits those that the user just refused."""
    return [row for row in rows if is_deployable(row) and row.outcome != "refused"]


def deploy_command(*rows: Row, options: Sequence[str] = ()) -> str:
    """Return the command that deploys exactly what ``rows`` show.

    ``options`` are the command-line options that produced the rows. The deploy must repeat them.
    """
    # An id that starts with a hyphen would be parsed as an option.
    stack_ids = [f"./{row.stack}" if row.stack.startswith("-") else row.stack for row in rows]
    arguments = ["sluiceway", "deploy", *stack_ids]
    for row in rows:
        approved = (row.hash or "") if len(rows) == 1 else f"{row.stack}={row.hash}"
        arguments += ["--hash", approved]
    return shlex.join(map(make_visible, arguments)) + deploy_options(rows, options)


def deploy_options(rows: Sequence[Row], options: Sequence[str]) -> str:
    """Return the options at the end of a deploy command for ``rows``, with a leading space."""
    arguments = list(options)
    if any(row.drift or row.refreshed for row in rows):
        arguments.append("--repair-drift")
    return "".join(f" {shlex.quote(make_visible(argument))}" for argument in arguments)


def format_location(problem: Problem) -> str:
    """Return the known parts of a location, such as ``sluiceway.yaml:3:stacks[0].path``."""
    return ":".join(str(part) for part in (problem.file, problem.line, problem.key) if part)


def stack_options(stacks: Iterable[Stack]) -> Iterator[tuple[Stack, list[tuple[str, str]]]]:
    """Yield the stacks in order of id, each with the names and formatted values of its keys."""
    for stack in sort_by_code_unit(stacks, key=lambda stack: stack.id):
        names = sorted_unique(stack.options)
        facts = [("target", stack.target)] if stack.target else []
        facts += [(name, _format_option(stack.options[name])) for name in names]
        for key, value in describe_stack(stack).items():
            if key == "set":
                facts += [(f"set {name}", _format_option(item)) for name, item in value.items()]
            else:
                facts.append((key, _format_option(value)))
        yield stack, facts


def _format_option(value: object) -> str:
    if value is None:
        return "null"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, list | tuple):
        return ", ".join(map(_format_option, value))
    if isinstance(value, dict):
        items = ", ".join(f"{key}: {_format_option(item)}" for key, item in value.items())
        return "{" + items + "}"
    return str(value)


def _describe_wait(awaited: AwaitedOutput) -> str:
    output = f"the output {awaited.output}" if awaited.output else "an output"
    if awaited.cause == "missing":
        return f"For {output} of {awaited.stack}, which is not there yet. Deploy that stack first."
    return f"For {output} of {awaited.stack}, which is about to change. Deploy that stack first."


def _sort_for_display(changes: Iterable[Change]) -> list[Change]:
    by_address = sort_by_code_unit(changes, key=lambda change: change.address)
    return sorted(by_address, key=lambda change: _OP_ORDER.index(change.op))


def _drop_owners_shown_in_drift(row: Row) -> list[Change]:
    """Return the row's changes without the owners that its drift names for the same fields."""
    keys_in_drift: dict[tuple[str, str], set[str]] = {}
    for change in row.drift or ():
        for holder in change.holders:
            keys_in_drift.setdefault((change.address, holder.manager), set()).update(holder.keys)

    def is_shown_in_drift(change: Change, holder: Holder) -> bool:
        shown_keys = keys_in_drift.get((change.address, holder.manager), set())
        return bool(holder.keys) and shown_keys.issuperset(holder.keys)

    def drop_owners(change: Change) -> Change:
        # A takeover always names the previous owners.
        if not keys_in_drift or change.tracking == "import":
            return change
        holders = (holder for holder in change.holders if not is_shown_in_drift(change, holder))
        return replace(change, holders=tuple(holders))

    return list(map(drop_owners, row.changes))


def _split_off_relabelled(objects: list[ObjectView]) -> tuple[Relabelled | None, list[ObjectView]]:
    """Group the objects that only get new version labels, if there are several. Return the rest."""
    relabelled = [obj for obj in objects if _changes_only_version_labels(obj.change)]
    if len(relabelled) <= 1:
        return None, objects
    others = [obj for obj in objects if not _changes_only_version_labels(obj.change)]
    return Relabelled(relabelled), others


def _split_off_groups(objects: list[ObjectView]) -> tuple[list[Group], list[ObjectView]]:
    """Group the updates that many objects have in common. Return the rest."""
    updates = [obj for obj in objects if obj.verb == "update" and not obj.remarks]
    # Counting the keys first saves building the lines of most objects.
    key_counts = Counter(obj.change.changed_keys for obj in updates)
    objects_by_lines: dict[tuple[FieldLine, ...], list[ObjectView]] = defaultdict(list)
    for obj in updates:
        keys = obj.change.changed_keys
        if keys and key_counts[keys] >= _MIN_TAGGED_GROUP_SIZE:
            objects_by_lines[tuple(obj.fields)].append(obj)

    groups = []
    for members in objects_by_lines.values():
        only_tags = _changes_only_tags(members[0].change)
        if len(members) >= (_MIN_TAGGED_GROUP_SIZE if only_tags else _MIN_GROUP_SIZE):
            groups.append(Group(members))

    grouped = {obj.change.address for group in groups for obj in group.objects}
    return groups, [obj for obj in objects if obj.change.address not in grouped]


def _changes_only_tags(change: Change) -> bool:
    stated_keys = set(change.changed_keys) - set(change.computed_keys)
    return all(_TAG_PATH.match(key) for key in stated_keys)


def _changes_only_version_labels(change: Change) -> bool:
    if change.op != "update" or change.tracking or change.holders or change.unchecked:
        return False
    paths = {*change.changed_keys, *(value.path for value in change.values)}
    # Only an object's own labels are harmless. Changing one in a pod template restarts the pods,
    # and changing one in a selector selects other pods.
    return bool(paths) and paths.issubset(VERSION_LABELS)
