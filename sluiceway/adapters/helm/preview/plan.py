"""The plan that a preview saves for the deploy."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Self

from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.ignore_differences import find_ignored_fields_risk
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.manifests import ChartManifest, drop_namespaces
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.rollback import find_undo_risk
from sluiceway.model.changes import Change
from sluiceway.model.text import join_names


@dataclass(frozen=True, slots=True)
class HelmPlan:
    """What the preview read, and what its row showed."""

    readings: ReleaseReadings = field(repr=False)
    changes: tuple[Change, ...] = ()
    forecast: Forecast = field(default_factory=Forecast)
    crds: Sequence[ChartManifest] = field(default=(), repr=False)
    """The CRDs that a first install creates before the release. They stay even if that fails."""
    skipped_hooks: tuple[str, ...] = ()
    """The addresses of the hooks that don't run, because an earlier deploy left their object."""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        """Do nothing, because the plan has no files."""

    @property
    def applied(self) -> tuple[str, ...]:
        """The addresses of everything that a deploy applies: the whole release and its hooks."""
        addresses = dict.fromkeys(
            manifest.address
            for manifest in (*self.crds, *self.readings.rendered)
            if manifest.is_applied_on(self.readings.event)
        )
        return tuple(address for address in addresses if address not in self.skipped_hooks)


def find_rollback_blocker(
    client: HelmClient, readings: ReleaseReadings, forecast: Forecast
) -> str | None:
    """Return why helm must not undo this deploy if it fails, or None if that would be safe."""
    rendered, live = readings.rendered, readings.live
    # Only the CRDs reveal which kinds have no namespace. A stored hook was read as it is stored.
    plain_objects = [manifest for manifest in readings.stored if not manifest.is_hook]
    stored = drop_namespaces(plain_objects, readings.mode.cluster_kinds)
    stored += [manifest for manifest in readings.stored if manifest.is_hook]

    if risk := find_undo_risk(readings.history, stored, rendered, live):
        return risk
    if risk := find_ignored_fields_risk(
        client.target.ignored, stored, rendered, live, is_helm_3=readings.is_helm_3
    ):
        return risk
    if forecast.damaged_by_rollback:
        return (
            "helm's rollback would remove fields that others added to "
            f"{join_names(forecast.damaged_by_rollback)}"
        )
    return None
