"""A row is the result of a preview, a drift check or a deploy of one stack.

Runs produce rows, and all reports and the dashboard are rendered from them.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal

from sluiceway.model.changes import Change, Edit
from sluiceway.model.effects import Effect
from sluiceway.model.facts import Facts
from sluiceway.model.order import natural_key, sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.stacks import Destination

State = Literal["pending", "drift", "in-sync", "preview-failed", "waiting"]
Outcome = Literal["deployed", "in-sync", "moved", "refused", "failed"]
Blocker = Literal["hold", "protect", "destroy"]


@dataclass(frozen=True, slots=True)
class AwaitedOutput:
    """An output of another stack that is missing, or that a pending deploy changes."""

    stack: str
    output: str
    """The name, or an empty string for all outputs of the stack."""
    cause: Literal["missing", "changing"]


@dataclass(frozen=True, slots=True)
class Footprint:
    """All objects that a stack deploys, whether or not they change."""

    where: str = ""
    """Identifies the destination. Equal addresses mean the same object only if this is equal."""
    addresses: tuple[str, ...] = ()
    alias: str = ""
    """The destination's own id, if it was read. It is equal whichever setting leads there."""

    @property
    def places(self) -> tuple[str, ...]:
        """Two stacks have the same destination if they have one of these in common."""
        return (self.where, self.alias) if self.alias else (self.where,)


@dataclass(frozen=True, slots=True)
class Row:
    """Everything that is reported about one stack."""

    stack: str
    tool: str
    state: State
    hash: str | None = None
    """What a reviewer approves. It is set only if the row has a fresh diff."""
    seconds: float = 0.0
    """Wall time."""
    changes: tuple[Change, ...] = ()
    drift: tuple[Change, ...] | None = None
    """None, like ``drift_checked``, if no drift check was requested."""
    drift_checked: bool | None = None
    drift_reason: Reason | None = None
    """Why the drift check failed."""
    notes: tuple[str, ...] = ()
    reason: Reason | None = None
    """Why the preview or the deploy failed."""
    outcome: Outcome | None = None
    """How the deploy ended, if there was one."""
    done: tuple[str, ...] = ()
    """What the deploy did, as ``applied <address>`` and ``deleted <address>``."""
    upkeep: bool = False
    """True if a deploy has bookkeeping to do, even if no object changes."""
    footprint: Footprint = field(default=Footprint(), repr=False, compare=False)
    refreshed: bool = False
    """True if the drift check found other changes than the preview, so only a repair deploys it."""
    running: bool | None = None
    """Whether the workloads were running during the preview. None if the stack does not wait."""
    excused: bool = False
    """True if nobody asked for this stack, so its failures do not fail the run."""
    destination: Destination | None = None
    waits_for: tuple[AwaitedOutput, ...] = ()
    """What a row in the state ``waiting`` needs before it can be previewed."""
    destroys: bool = False
    """True if the row retires its stack."""
    blocked_by: Blocker | None = None
    """The key that keeps this row from being deployed. It then has no hash, and a note says why."""
    auto_deploy: bool | None = None
    """Whether ``autoDeploy`` approves the row. None if the stack has no such rules."""
    changed_outputs: tuple[str, ...] = ()
    """The outputs that a deploy of this row would add, change or remove."""
    has_values: bool = False
    """True if the row was made with ``--values``. See ``value_lines.without_values``."""
    target_name: str | None = None
    """The stack's target, if its entry has targets."""
    facts: Facts | None = field(default=None, repr=False, compare=False)
    """What the adapter reported for the rules. Like ``covers_values``, it is never stored."""
    covers_values: bool = field(default=False, repr=False, compare=False)
    """Whether the hash changes if a value does."""
    effects: tuple[Effect, ...] = ()
    """What a deploy does apart from ``changes`` and ``drift``."""

    @property
    def changes_and_drift(self) -> tuple[Change, ...]:
        return (*self.changes, *(self.drift or ()))

    @property
    def has_work(self) -> bool:
        """Whether a deploy would do anything."""
        return self.state in ("pending", "drift") or self.upkeep

    @property
    def failed(self) -> bool:
        """Whether this row fails the run."""
        has_reason = self.reason is not None or self.drift_reason is not None
        return has_reason and not self.excused

    @property
    def skipped(self) -> bool:
        return self.excused and self.state == "preview-failed"

    @property
    def shown_state(self) -> str:
        """The state that reports show in the row's heading."""
        if self.outcome:
            return self.outcome
        return "skipped" if self.skipped else self.state

    def with_notes(self, *notes: str) -> "Row":
        """Return a copy with ``notes`` appended."""
        return replace(self, notes=(*self.notes, *notes))

    def map_changes(self, convert: Callable[[Change], Change]) -> "Row":
        """Return a copy with ``convert`` applied to each change and each drifted object."""
        drift = None if self.drift is None else tuple(map(convert, self.drift))
        return replace(self, changes=tuple(map(convert, self.changes)), drift=drift)


def count_changes(changes: Iterable[Change]) -> dict[str, int]:
    """Count the changes by op. A change with tracking also counts under ``tracking``."""
    counts = {"create": 0, "update": 0, "replace": 0, "delete": 0, "tracking": 0}
    for change in changes:
        if change.op != "none":
            counts[change.op] += 1
        if change.tracking is not None:
            counts["tracking"] += 1
    return counts


def field_paths(keys: Iterable[str], edits: Sequence[Edit]) -> list[str]:
    """Return the paths to show for changed keys: those of the edits, then the remaining keys."""
    edit_paths = dict.fromkeys(edit.path for edit in edits)
    return [*edit_paths, *keys_without_edit(keys, edits)]


def keys_without_edit(keys: Iterable[str], edits: Iterable[Edit]) -> list[str]:
    """Return the changed keys that no edit covers, in natural order."""
    remaining = set(keys)
    for edit in edits:
        remaining.difference_update(edit.keys)
    # The first sort breaks ties, such as between `a1` and `a01`.
    return sorted(sorted_unique(remaining), key=natural_key)
