"""Reports what a deploy does beyond its row, for the rules ``protect`` and ``autoDeploy``."""

from collections.abc import Iterator, Sequence
from contextlib import suppress

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.apply import ObjectApply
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

_SCALING_FIELDS = ("replicas", "ordinals", "persistentVolumeClaimRetentionPolicy")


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
    overwritten = sorted_unique(_find_overwritten(readings, applies))
    scaled = {
        apply.after.address: (apply.live, _predict_scaling(apply))
        for apply in applies
        if is_stateful_set(apply.live)
    }
    readings.apply_method.raise_if_failed()

    return Facts(
        is_first_deploy,
        code_types=sorted_unique(_find_code_types(readings, changes)),
        overwritten=overwritten,
        collateral=find_collateral(
            HelmClusterReader(client), _find_destroyed(readings, changes), scaled
        ),
    )


def _find_code_types(readings: ReleaseReadings, changes: Sequence[Change]) -> Iterator[str]:
    """Yield the kind of each hook that is applied, and of each Job or Pod that may start."""
    changed = {change.address for change in changes}
    for manifest in readings.rendered:
        if manifest.is_hook:
            runs = manifest.is_applied_on(readings.event)
        else:
            # Any upgrade creates a missing Job again, even if the chart doesn't change it.
            may_start = manifest.address in changed or readings.live.get(manifest.ref) is None
            runs = manifest.is_task and may_start
        if runs:
            yield manifest.object.kind


def _find_overwritten(readings: ReleaseReadings, applies: Sequence[ObjectApply]) -> Iterator[str]:
    for apply in applies:
        if apply.before and apply.overwrites_manual_change:
            yield apply.after.address

    for diff in readings.diffs:
        if diff.before is None or diff.after is None or diff.after.is_hook:
            continue
        ref = diff.after.ref
        was_deleted = readings.live.lacks(ref) and not diff.before.object.deletes_itself
        # Nobody can tell what an object that can't be read looks like.
        if was_deleted or ref in readings.live.denied:
            yield diff.address


def _find_destroyed(readings: ReleaseReadings, changes: Sequence[Change]) -> dict[str, LiveObject]:
    """Return what is deleted or replaced. For an unreadable object, return its manifest."""
    addresses = {change.address for change in changes if change.op in ("delete", "replace")}
    manifests: list[ChartManifest] = [diff.manifest for diff in readings.diffs]
    return {
        manifest.address: readings.live.get(manifest.ref) or manifest.object
        for manifest in (*readings.rendered, *manifests)
        if manifest.address in addresses and not readings.live.lacks(manifest.ref)
    }


def _predict_scaling(apply: ObjectApply) -> LiveObject:
    """Return a StatefulSet after the deploy, in the fields that decide which claims it keeps."""
    spec = dict(apply.live.spec)
    rendered_spec = apply.after.object.spec
    stored_spec = apply.before.object.spec if apply.before else {}
    for key in _SCALING_FIELDS:
        if apply.ignored.covers(("spec", key)):
            continue
        if key in rendered_spec:
            spec[key] = rendered_spec[key]
        elif key in stored_spec and (key != "replicas" or apply.resets_replicas):
            spec.pop(key, None)
    return LiveObject({**apply.live.tree, "spec": spec})
