"""What an approval covers: the plan that a preview keeps for the deploy, and the digests of its values."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Self

from sluiceway.adapters.helm import rollback
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.ignore_differences import reset_by_rollback
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.model.changes import Change
from sluiceway.model.text import join_names


@dataclass(frozen=True, slots=True)
class HelmPlan:
    """What the preview read, and what its row said. Nothing of it is on disk."""

    readings: ReleaseReadings = field(repr=False)
    changes: tuple[Change, ...] = ()
    forecast: Forecast = field(default_factory=Forecast)
    crds: Sequence[ChartManifest] = field(default=(), repr=False)
    """What a first install creates of the chart's ``crds``, before the release. It stays whatever becomes of that."""

    idle: tuple[str, ...] = ()
    """The addresses of the hooks that helm finds from an earlier deploy, and does not run again."""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        """Remove nothing: the plan has nothing on disk."""

    @property
    def applied(self) -> tuple[str, ...]:
        """The addresses of all that a deploy applies: the whole release, hooks included."""
        made = (
            item.address
            for item in (*self.crds, *self.readings.items)
            if item.made_by(self.readings.event)
        )
        return tuple(address for address in dict.fromkeys(made) if address not in self.idle)


def rollback_objection(
    client: HelmClient, readings: ReleaseReadings, expected: Forecast
) -> str | None:
    """Return why helm must not undo this deploy if it fails; None where that loses nothing."""
    stored, items, live, lost = (
        readings.stored,
        readings.items,
        readings.live,
        expected.lost_by_rollback,
    )
    return (
        rollback.objection(readings.history, stored, items, live)
        or reset_by_rollback(client.target.ignored, stored, items, live, helm_3=readings.helm_3)
        or (
            f"helm's rollback would take away what others put into {join_names(lost)}"
            if lost
            else None
        )
    )
