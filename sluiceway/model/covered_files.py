"""What an approval covers of a stack's files. ``runs.files`` has the rule that selects them."""

from collections.abc import Callable
from dataclasses import dataclass, field

from sluiceway.model.effects import Effect

__all__ = ["CoveredFiles", "PublicCode"]


@dataclass(frozen=True, slots=True)
class PublicCode:
    """What a hash covers without a key: only what its readers have anyway."""

    digest: str
    left_out: tuple[str, ...] = ()
    """The names of the files and variables that would need a key."""


@dataclass(frozen=True, slots=True)
class CoveredFiles:
    """The result of ``Workplace.cover_files``."""

    digest: str = field(repr=False)
    """It has no key, so it goes only into a seal. It is empty if no file is covered."""
    read_public_code: Callable[[], PublicCode] = field(repr=False, compare=False)
    effect: Effect | None = None
    """Set if the plan does not state all that the deploy does."""
    uncommitted: tuple[str, ...] = ()
    """The covered files that are modified or untracked, relative to the root."""
    untracked: tuple[str, ...] = ()
    """Those of them that another checkout lacks."""
    passed_over: tuple[str, ...] = ()
    """The files that don't count because they need tracking, and git doesn't track them."""
    have_changed: Callable[[], bool] = field(default=lambda: False, repr=False, compare=False)
    """Checks for an edit since the preview. The deploy may follow a long prompt."""
