"""Reports what only the rules ``protect`` and ``autoDeploy`` need, such as listed collateral."""

from collections.abc import Sequence
from contextlib import suppress

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.effects import predict_scaling
from sluiceway.adapters.helm.live.forecast import Forecast, pair_with_live_objects
from sluiceway.adapters.helm.live.listings import HelmClusterReader
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import DEPLOYED, SUPERSEDED
from sluiceway.adapters.kubernetes.collateral import find_collateral, is_stateful_set
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.changes import Change
from sluiceway.model.facts import Facts
from sluiceway.model.order import sorted_unique


def collect_facts(
    client: HelmClient, readings: ReleaseReadings, forecast: Forecast, changes: Sequence[Change]
) -> Facts:
    """Describe the deploy of ``changes`` or, if there are none, the repair that may follow."""
    was_deployed = readings.history.find_newest(DEPLOYED, SUPERSEDED) is not None
    is_first_deploy = readings.base is None or not was_deployed
    if not changes:
        has_drift = forecast.live_differences or forecast.missing_objects
        if not (client.workplace.checks_drift and has_drift):
            return Facts(is_first_deploy)
        # The drift check reports a hook that must not run.
        with suppress(StepFailed):
            changes = readings.hooks.predict(client, readings.live, ()).changes

    applies = pair_with_live_objects(client, readings.diffs, readings.live, readings.apply_method)
    scaled = {
        apply.after.address: (apply.live, predict_scaling(apply))
        for apply in applies
        if is_stateful_set(apply.live)
    }
    readings.apply_method.raise_if_failed()

    # Nobody can tell whether an object that can't be read was changed by hand.
    unreadable = [
        diff.address
        for diff in readings.diffs
        if diff.before and diff.after and diff.after.ref in readings.live.denied
    ]
    return Facts(
        is_first_deploy,
        overwritten=sorted_unique(unreadable),
        collateral=find_collateral(
            HelmClusterReader(client), _find_destroyed(readings, changes), scaled
        ),
    )


def _find_destroyed(readings: ReleaseReadings, changes: Sequence[Change]) -> dict[str, LiveObject]:
    """Return what is deleted or replaced. For an unreadable object, return its manifest."""
    addresses = {change.address for change in changes if change.op in ("delete", "replace")}
    manifests: list[ChartManifest] = [diff.manifest for diff in readings.diffs]
    return {
        manifest.address: readings.live.get(manifest.ref) or manifest.object
        for manifest in (*readings.rendered, *manifests)
        if manifest.address in addresses and not readings.live.lacks(manifest.ref)
    }
