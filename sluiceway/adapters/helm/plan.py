"""The saved plan: what the render held, in memory, and what the row said."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from types import TracebackType
from typing import Self

from sluiceway.adapters.helm.commands import PLAIN, Way
from sluiceway.adapters.helm.comparison import Compared
from sluiceway.adapters.helm.deploying import rollback
from sluiceway.adapters.helm.hooks.hooks import Hooks
from sluiceway.adapters.helm.left import leaving
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import Live
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.readings import Readings
from sluiceway.adapters.helm.render.drawn import Drawn
from sluiceway.adapters.helm.stored.history import History
from sluiceway.adapters.helm.stored.method import Method
from sluiceway.adapters.kubernetes.ignore_differences import IgnoreRules
from sluiceway.adapters.kubernetes.wording import listed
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
    compared: Sequence[Compared] = field(default=(), repr=False)
    forecast: Forecast = field(default_factory=Forecast)
    method: Method = field(default_factory=Method)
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

    def objection(self, left: IgnoreRules) -> str | None:
        """Return why helm must not undo this deploy if it fails; None where that loses nothing."""
        lost = self.forecast.lost_by_rollback
        return (
            rollback.objection(self.history, self.stored, self.items, self.live)
            or leaving.reset_by_rollback(left, self.stored, self.items, self.live, helm_3=self.way.validate)
            or (f"helm's rollback would take away what others put into {listed(lost)}" if lost else None)
        )


def plan_of(
    readings: Readings, ahead: Forecast, changes: tuple[Change, ...] = (), crds: Sequence[Item] = ()
) -> HelmPlan:
    """Return the plan of a row with these changes, for which those ``crds`` are made."""
    applied = dict.fromkeys(item.address for item in (*crds, *readings.items) if item.made_by(readings.event))
    return HelmPlan(
        changes,
        tuple(applied),
        readings.way,
        crds,
        compared=readings.compared,
        forecast=ahead,
        method=readings.method,
        hooks=readings.hooks,
        drawn=readings.drawn,
        items=readings.items,
        stored=readings.stored,
        live=readings.live,
        history=readings.history,
    )
