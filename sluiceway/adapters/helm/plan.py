"""The saved plan: what the render held, in memory, and what the row said (record 0069, The deploy)."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from types import TracebackType
from typing import Self

from sluiceway.adapters.helm.commands import PLAIN, Way
from sluiceway.adapters.helm.drawn import Drawn
from sluiceway.adapters.helm.history import History
from sluiceway.adapters.helm.hooks import Hooks
from sluiceway.adapters.helm.lookup import Live, Named
from sluiceway.adapters.helm.manifests import Item
from sluiceway.model.changes import Change


@dataclass(frozen=True, slots=True)
class HelmPlan:
    """What the preview rendered. Nothing of it is on disk."""

    changes: tuple[Change, ...]
    applied: tuple[str, ...] = ()
    """The addresses of all that a deploy puts out: the whole release, hooks included."""
    way: Way = PLAIN
    """How the chart was rendered, and has to be again."""
    crds: Sequence[Item] = field(default=(), repr=False)
    """What a first install makes of the chart's ``crds``, before the release. It stays whatever becomes of that."""
    going: tuple[tuple[str, Named, str], ...] = field(default=(), repr=False)
    """Address, name and uid of each object that is deleted."""
    hooks: Hooks = field(default_factory=Hooks, repr=False)
    drawn: Drawn = field(default_factory=Drawn, repr=False)
    items: Sequence[Item] = field(default=(), repr=False)
    """What the chart rendered."""
    stored: Sequence[Item] = field(default=(), repr=False)
    """What the revision holds that an upgrade starts from."""
    live: Live = field(default_factory=Live, repr=False)
    """What the cluster held of both."""
    history: History = field(default_factory=History)
    """The revisions of the release."""

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Remove nothing: the plan has nothing on disk."""
