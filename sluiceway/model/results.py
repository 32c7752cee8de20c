"""The results that adapters return. An adapter reports a failure as a value, not by raising."""

from dataclasses import dataclass
from typing import Any

from sluiceway.model.changes import Change, Diff
from sluiceway.model.effects import Effect
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import AwaitedOutput
from sluiceway.model.sealing import Seals

__all__ = ["CannotCheck", "Deployed", "Diff", "DriftFound", "Failure", "ToolDiff"]


@dataclass(frozen=True, slots=True)
class Failure:
    """A step that failed, and why. ``done`` and ``moved`` apply only to a deploy."""

    reason: Reason
    notes: tuple[str, ...] = ()
    done: tuple[str, ...] = ()
    """What the deploy completed before it failed, in the same form as ``Deployed.done``."""
    moved: bool = False
    """True if nothing was applied because the stack has changed since the preview."""
    refused: bool = False
    """True if the adapter refuses to deploy or destroy the stack. A deploy ends as ``refused``."""
    waits_for: tuple[AwaitedOutput, ...] = ()
    """The outputs that a preview lacks. If there are any, its row waits instead of failing."""


@dataclass(frozen=True, slots=True)
class DriftFound:
    """The result of a drift check: what changed outside the code, which may be nothing."""

    drift: tuple[Change, ...] = ()
    """Updates and deletes only, each with the owners of its fields."""
    notes: tuple[str, ...] = ()
    seals: Seals | None = None
    """Replaces the preview's seals, if a repair applies objects that those do not cover."""
    changes: tuple[Change, ...] = ()
    """Further changes that a repair makes, to objects that are not in the preview."""
    repairable: bool = True
    """False if a deploy would fail or change nothing. The row then has no hash, only a note."""
    preview: Any = None
    """A ``Preview`` and plan that replace the first, if a repair does more than restore fields."""
    effects: tuple[Effect, ...] | None = None
    """Replaces the preview's effects, if a repair has others."""


@dataclass(frozen=True, slots=True)
class CannotCheck:
    """This stack can't be checked for drift. ``note`` explains why."""

    note: str


@dataclass(frozen=True, slots=True)
class Deployed:
    """A successful deploy."""

    done: tuple[str, ...] = ()
    """One entry per object: ``applied <address>`` or ``deleted <address>``."""
    notes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class ToolDiff:
    """The tool's own diff was shown. ``differs`` is true if it found a difference."""

    differs: bool
