"""Checks a release for drift: changes that were made outside the code.

The diff plugin's three-way diff shows what a deploy would change in the live objects. Every such
change that the code doesn't explain is drift. The plugin misses some drift and reports some that
doesn't exist, so its result is corrected with our own forecast from the live objects.
"""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, UnreadableOutput, failure_notes
from sluiceway.adapters.helm.changes import (
    merge_changes,
    subtract_edits,
    subtract_paths,
    with_owners,
)
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.diff_plugin.structured import parse_structured_diff
from sluiceway.adapters.helm.diff_plugin.text import parse_text_diff
from sluiceway.adapters.helm.diff_plugin.three_way import PluginDiffs, find_drift
from sluiceway.adapters.helm.ignore_differences import set_up_post_renderer
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest, index_plain_objects
from sluiceway.adapters.helm.post_renderer import IgnoredFields
from sluiceway.adapters.helm.preview.notes import deploy_notes
from sluiceway.adapters.helm.preview.readings import ReleaseReadings, with_live_objects
from sluiceway.adapters.helm.preview.row import HelmPreview
from sluiceway.adapters.helm.preview.seals import compute_seals
from sluiceway.adapters.helm.preview.sides import complete_sides
from sluiceway.adapters.kubernetes.edits import as_drift
from sluiceway.adapters.kubernetes.helm_ownership import HELM_MANAGER
from sluiceway.adapters.kubernetes.old_values import read_old_values
from sluiceway.adapters.kubernetes.wording import describe_fields
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.effects import Effect
from sluiceway.model.paths import ancestors, is_within
from sluiceway.model.reasons import Reason
from sluiceway.model.results import DriftFound, Failure
from sluiceway.model.text import join_names
from sluiceway.processes import Running

_DUPLICATE_WARNING = "Found duplicate key"
"""The plugin logs this when it drops the second of two objects with the same name."""


class _RunningDiffs(NamedTuple):
    """The three runs of the diff plugin."""

    plain: Running
    three_way: Running
    three_way_text: Running


def check_drift(workplace: Workplace, preview: HelmPreview) -> DriftFound:
    client = HelmClient.for_stack(workplace)
    result = _find_all_drift(client, preview)
    return replace(
        result,
        drift=complete_sides(client, preview.readings, result.drift, drift=True),
        changes=complete_sides(client, preview.readings, result.changes),
    )


def _find_all_drift(client: HelmClient, preview: HelmPreview) -> DriftFound:
    readings = preview.readings
    code_changes = preview.diff.changes
    if readings.base is None:
        # A release that is not installed has no drift.
        return DriftFound()

    # A post-renderer needs the live objects first. Without one, they are read while the diffs run.
    if client.target.ignored:
        readings = with_live_objects(client, readings)
    running_diffs = _start_diffs(client, readings)
    readings = with_live_objects(client, readings)

    try:
        forecast = _get_forecast(client, preview, readings)
    except StepFailed:
        # Let the diffs finish, but report the earlier failure.
        with suppress(StepFailed):
            _read_diffs(client, readings, running_diffs)
        raise

    try:
        plugin_drift = find_drift(_read_diffs(client, readings, running_diffs), code_changes)
    except StepFailed as error:
        return _find_drift_without_plugin(error.failure, forecast)

    result = _combine_with_forecast(client, readings, forecast, plugin_drift, code_changes)
    if not result.drift:
        return result
    changes = (*code_changes, *result.drift, *result.changes)
    effects = preview.diff.effects if result.effects is None else result.effects
    return replace(
        result,
        effects=tuple(_subtract_drift(effects, result.drift)),
        seals=compute_seals(client, readings, forecast, changes),
    )


def _subtract_drift(effects: Iterable[Effect], drift: Sequence[Change]) -> Iterator[Effect]:
    """Yield the effects, without what the row already has as drift."""
    drift_keys = {change.address: set(change.changed_keys) for change in drift}
    for effect in effects:
        keys = drift_keys.get(effect.address)
        if keys is None or effect.kind not in ("overwrite", "recreate"):
            yield effect
            continue
        # The plugin lists the fields of a list item that the forecast has as a whole.
        parents = {parent for key in keys for parent in ancestors(key)}
        if paths := [
            path for path in effect.paths if not (path in parents or is_within(path, keys))
        ]:
            yield replace(effect, paths=tuple(paths))


def _with_old_values(
    drift: Sequence[Change], repaired: Iterable[Change], live: ClusterState, forecast: Forecast
) -> Iterator[Change]:
    """Give the drift the live values that a repair replaces."""
    live_objects = {obj.address: obj for obj in live.objects.values() if obj}
    repaired_keys = {change.address: change.changed_keys for change in repaired}
    # The forecast knows where a shifted list item is, and which keys the code changes too.
    foreseen = {effect.address: effect.old_values for effect in forecast.effects if effect.paths}
    for change in drift:
        old_values = foreseen.get(change.address, ())
        if live_object := live_objects.get(change.address):
            keys = repaired_keys.get(change.address, ())
            old_values += read_old_values(live_object, keys, reset_keys=set(keys))
        yield replace(change, old_values=old_values)


def _get_forecast(client: HelmClient, preview: HelmPreview, readings: ReleaseReadings) -> Forecast:
    """Reuse the preview's forecast, unless the live objects were read only after it."""
    if readings is not preview.readings:
        return readings.forecast(client)
    if preview.forecast_failure:
        raise StepFailed(preview.forecast_failure)
    return preview.forecast


def _start_diffs(client: HelmClient, readings: ReleaseReadings) -> _RunningDiffs:
    # The three-way diff makes dry runs, which the cluster may refuse if they reset ignored fields.
    stored = index_plain_objects(readings.last_manifests)
    ignored_fields = IgnoredFields(client.target.ignored, stored, readings.live)
    post_renderer = set_up_post_renderer(
        client, ignored_fields, readings.rendered, is_helm_3=readings.is_helm_3
    )

    commands = client.commands
    return _RunningDiffs(
        plain=client.start(commands.diff()),
        three_way=client.start(post_renderer.add_to(commands.three_way("structured"))),
        three_way_text=client.start(post_renderer.add_to(commands.three_way("diff"))),
    )


def _read_diffs(
    client: HelmClient, readings: ReleaseReadings, running_diffs: _RunningDiffs
) -> PluginDiffs:
    namespace = client.target.namespace

    outcome = running_diffs.plain.wait()
    client.require_success(outcome, "helm diff upgrade")
    # The warning is harmless only if we know of such a pair, like a hook and a plain object.
    if _DUPLICATE_WARNING in outcome.stderr and not (
        _has_duplicate_address(readings.rendered) or _has_duplicate_address(readings.last_manifests)
    ):
        raise UnreadableOutput("helm diff upgrade", "each object once")
    plain = parse_structured_diff(outcome.stdout, namespace)

    outcome = running_diffs.three_way.wait()
    client.require_success(outcome, "helm diff upgrade --three-way-merge")
    three_way = parse_structured_diff(outcome.stdout, namespace)

    outcome = running_diffs.three_way_text.wait()
    client.require_success(outcome, "helm diff upgrade --three-way-merge --output=diff")
    sides = parse_text_diff(outcome.stdout, namespace)

    return PluginDiffs(
        plain=plain,
        three_way=three_way,
        sides=sides,
        stored=readings.last_manifests,
        ignored=client.target.ignored,
        live=readings.live,
        with_sides=client.workplace.wants_values,
    )


def _has_duplicate_address(manifests: Sequence[ChartManifest]) -> bool:
    return len({manifest.address for manifest in manifests}) < len(manifests)


def _combine_with_forecast(
    client: HelmClient,
    readings: ReleaseReadings,
    forecast: Forecast,
    plugin_result: DriftFound,
    code_changes: Sequence[Change],
) -> DriftFound:
    """Correct the plugin's drift with what the live objects show, and describe the repair."""
    plugin_drift = subtract_paths(plugin_result.drift, forecast.false_drift)
    plugin_drift = subtract_edits(plugin_drift, code_changes)
    missed_drift = subtract_paths(
        forecast.drift_missed_by_plugin, merge_changes(code_changes, plugin_drift)
    )
    unrepairable_drift = subtract_paths(
        missed_drift, merge_changes(forecast.reverted_drift, forecast.conflicts)
    )
    all_drift = merge_changes(
        plugin_drift,
        missed_drift,
        subtract_paths(forecast.conflicts, plugin_drift),
        _find_drift_at_shifted_indexes(forecast.reverted_drift, code_changes),
    )

    repaired_drift = subtract_paths(all_drift, unrepairable_drift)
    old_drift = _with_old_values(all_drift, repaired_drift, readings.live, forecast)
    owned_drift = with_owners(old_drift, forecast.live_differences)
    result = DriftFound(
        drift=sort_changes([as_drift(change) for change in owned_drift]),
        notes=(*plugin_result.notes, *_unrepairable_notes(client, readings, unrepairable_drift)),
    )
    if code_changes or not all_drift:
        return result
    if not repaired_drift:
        return replace(result, repairable=False)
    return _add_repair_effects(client, readings, forecast, result)


def _find_drift_at_shifted_indexes(
    drift: Sequence[Change], code_changes: Sequence[Change]
) -> list[Change]:
    """Return the drift whose paths the code changes only because it moves another item there."""
    at_other_paths = subtract_paths(drift, code_changes)
    at_same_paths = subtract_paths(drift, at_other_paths)
    return subtract_edits(at_same_paths, code_changes)


def _add_repair_effects(
    client: HelmClient, readings: ReleaseReadings, forecast: Forecast, result: DriftFound
) -> DriftFound:
    """Add the effects and notes of a deploy to a row that has only drift. A repair is an upgrade."""
    objects = join_names([change.address for change in result.drift])
    with failure_notes(
        "a repair would run the hooks, and is needed because these were changed outside the code: "
        f"{objects}"
    ):
        hook_effects = readings.hooks.predict(client, readings.live, ())

    notes = (
        *result.notes,
        *forecast.field_notes,
        *hook_effects.notes,
        *deploy_notes(client, readings, forecast),
    )
    effects = (*forecast.effects, *hook_effects.effects)
    changes = merge_changes(subtract_paths(forecast.changes, result.drift), hook_effects.changes)
    return replace(result, changes=tuple(changes), effects=effects, notes=notes)


def _unrepairable_notes(
    client: HelmClient, readings: ReleaseReadings, drift: Sequence[Change]
) -> Iterator[str]:
    if not drift:
        return

    target = client.target
    flag = target.namespace_flag()
    namespaces = {manifest.object.namespace for manifest in readings.stored}
    # `kubectl apply` would refuse objects of other namespaces, and would reset ignored fields.
    if namespaces - {None, target.namespace} or target.ignored:
        advice = "Set it by hand, with `kubectl patch --type=json`"
    else:
        advice = (
            f"To restore it, apply the whole release: `helm get manifest {target.release} {flag} | "
            f"kubectl apply {flag} --server-side --force-conflicts --field-manager={HELM_MANAGER} "
            "-f -`"
        )
    yield (
        f"no deploy restores {describe_fields(drift)}, because helm patches this release "
        f"client-side. {advice}"
    )


def _find_drift_without_plugin(plugin_failure: Failure, forecast: Forecast) -> DriftFound:
    """Report drift from the live objects alone, if it made the cluster refuse the three-way diff.

    If the plugin failed for another reason, raise its failure.
    """
    live_differences = (
        *forecast.reverted_drift,
        *forecast.drift_missed_by_plugin,
        *forecast.conflicts,
        *forecast.blocking_fields,
    )
    drift = list(with_owners(merge_changes(live_differences), live_differences))
    if not drift:
        raise StepFailed(plugin_failure)

    refused = _find_refused_object(drift, plugin_failure.reason)
    if refused is None:
        note = (
            "these fields were changed outside the code. If the cluster refuses the chart because "
            f"of them, revert them by hand: {describe_fields(drift)}"
        )
        raise StepFailed(replace(plugin_failure, notes=(note,)))

    field = plugin_failure.reason.names.get("field", "a field that can't be changed in place")
    note = (
        f"no deploy can repair this: the cluster refuses helm's update of {refused.address} "
        f"({field}). Undo the change with `kubectl edit`, or make it in the chart too, then check "
        "again. If the cluster refuses the chart itself, the job log shows why"
    )
    deletions = [replace(change, op="delete") for change in forecast.missing_objects]
    return DriftFound(sort_changes([*deletions, *map(as_drift, drift)]), (note,), repairable=False)


def _find_refused_object(drift: Iterable[Change], reason: Reason) -> Change | None:
    """Return the drift of the object that ``reason`` calls invalid, if there is one."""
    if "field" not in reason.names and reason.detail != "immutable-field":
        return None
    for change in drift:
        _, _, name = change.name.rpartition("/")
        if (change.type, name) == (reason.names.get("kind"), reason.names.get("object")):
            return change
    return None
