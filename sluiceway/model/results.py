"""What adapters return. Results are values, never exceptions."""

from dataclasses import dataclass
from typing import Any

from sluiceway.model.changes import Change, Diff
from sluiceway.model.reasons import Reason
from sluiceway.model.sealing import Seals


@dataclass(frozen=True, slots=True)
class Failure:
    """A step that could not be done, and why."""

    reason: Reason
    notes: tuple[str, ...] = ()
    done: tuple[str, ...] = ()
    """Of a failed deploy: what was done all the same, as ``applied <address>`` or ``deleted <address>``."""
    moved: bool = False
    """Of a deploy: nothing was applied, because the stack no longer is what was previewed."""
    refused: bool = False
    """Of a deploy: nothing was applied, because the adapter will not deploy the stack from here."""


@dataclass(frozen=True, slots=True)
class DriftFound:
    """What changed outside the code: ops update and delete only, each with its holders. May be empty."""

    drift: tuple[Change, ...] = ()
    notes: tuple[str, ...] = ()
    seals: Seals | None = None
    """In place of the preview's, where a repair applies objects that those don't cover."""
    changes: tuple[Change, ...] = ()
    """What a repair does besides, to objects that are not on the preview's row."""
    repairable: bool = True
    """False where a deploy would fail, or change nothing at all: the row has no hash, and a note names what helps."""
    preview: Any = None
    """A ``Preview`` that takes the first one's place, with its plan: where a repair does more than put fields back."""


@dataclass(frozen=True, slots=True)
class CannotCheck:
    """The drift check can't be made for this stack; ``note`` says why."""

    note: str


@dataclass(frozen=True, slots=True)
class Deployed:
    """A deploy that went through; ``done`` holds ``applied <address>`` and ``deleted <address>``."""

    done: tuple[str, ...] = ()
    notes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class ToolDiff:
    """The tool's own diff was shown; ``differs`` says whether it showed a difference."""

    differs: bool


__all__ = ["CannotCheck", "Deployed", "Diff", "DriftFound", "Failure", "ToolDiff"]
