"""The drift check: the plugin's three-way diff, and the live objects themselves where that diff is blind or fails."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm.changes import joined, with_holders, without_edits_of, without_paths_of
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.diff_plugin.structured import Entry, read_structured
from sluiceway.adapters.helm.diff_plugin.text import read_diff_output
from sluiceway.adapters.helm.diff_plugin.three_way import Diffs, drift_in
from sluiceway.adapters.helm.ignore_differences import by_address, set_up
from sluiceway.adapters.helm.live.forecast import Forecast, forecast
from sluiceway.adapters.helm.post_renderer import IgnoredFields
from sluiceway.adapters.helm.preview.notes import deploy_notes
from sluiceway.adapters.helm.preview.readings import ReleaseReadings, with_live
from sluiceway.adapters.helm.preview.row import HelmPreview
from sluiceway.adapters.helm.preview.seals import seals
from sluiceway.adapters.kubernetes.edits import as_drift
from sluiceway.adapters.kubernetes.helm_ownership import HELM_MANAGER
from sluiceway.adapters.kubernetes.wording import describe_fields
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import DriftFound, Failure
from sluiceway.model.text import join_names
from sluiceway.processes import Outcome, Running

_DUPLICATE = "Found duplicate key"
"""What the plugin writes to stderr when it drops the second of two objects of one name."""


def drift(place: Workplace, preview: HelmPreview) -> DriftFound | Failure:
    """Return what was changed outside the code. A release that is not installed has none; no value leaves the check."""
    client, changes = HelmClient.at(place), preview.diff.changes
    if preview.readings.start is None:
        return DriftFound()
    # A post-renderer needs the live objects. Without one they are read while the diffs run.
    readings = with_live(client, preview.readings) if client.target.ignored else preview.readings
    if isinstance(readings, Reason):
        return Failure(readings)
    diffs = _start_diffs(client, readings)
    if isinstance(diffs, Reason):
        return Failure(diffs)
    readings = with_live(client, readings)
    if isinstance(readings, Reason):
        return Failure(readings)
    is_new = readings is not preview.readings
    ours = (
        forecast(client, readings.compared, readings.live, readings.method)
        if is_new
        else preview.forecast
    )
    found = _read_diffs(client, readings, diffs, changes)
    if isinstance(ours, Reason):
        return Failure(ours)
    if isinstance(found, Failure):
        return _despite_refusal(found, ours)
    found = _with_ours(client, readings, ours, found, changes)
    if isinstance(found, Failure) or not found.drift:
        return found
    return replace(found, seals=seals(client, readings, (*changes, *found.drift, *found.changes)))


def _start_diffs(client: HelmClient, readings: ReleaseReadings) -> Sequence[Running] | Reason:
    """Start the plain diff, and the three-way one in both of its forms.

    Its dry runs keep the ignored fields, or the cluster may refuse them.
    """
    stored = readings.release.items if readings.release else ()
    fields = IgnoredFields(client.target.ignored, by_address(stored), readings.live)
    post = set_up(client, fields, readings.items, helm_3=readings.helm_3)
    if isinstance(post, Reason):
        return post
    three_way = (post.on(client.commands.three_way(output)) for output in ("structured", "diff"))
    return [client.start(command) for command in (client.commands.diff(), *three_way)]


def _read_diffs(
    client: HelmClient,
    readings: ReleaseReadings,
    diffs: Sequence[Running],
    changes: Sequence[Change],
) -> DriftFound | Failure:
    """Return what a deploy would put back, as far as the plugin sees it."""
    plain = _plain_entries(client, diffs[0].wait(), readings)
    if isinstance(plain, Reason):
        return Failure(plain)
    doing, namespace = "helm diff upgrade --three-way-merge", client.target.namespace
    outcome = diffs[1].wait()
    entries = (
        read_structured(outcome.stdout, namespace)
        if succeeded(outcome)
        else client.failed(outcome, doing)
    )
    if isinstance(entries, Reason):
        return Failure(entries)
    outcome, doing = diffs[2].wait(), f"{doing} --output=diff"
    sides = (
        read_diff_output(outcome.stdout, namespace)
        if succeeded(outcome)
        else client.failed(outcome, doing)
    )
    if isinstance(sides, Reason):
        return Failure(sides)
    stored = readings.release.items if readings.release else ()
    return drift_in(
        Diffs(plain, entries, sides, stored, client.target.ignored, readings.live), changes
    )


def _plain_entries(
    client: HelmClient, outcome: Outcome, readings: ReleaseReadings
) -> Sequence[Entry] | Reason:
    if not succeeded(outcome):
        return client.failed(outcome, "helm diff upgrade")
    sides = (readings.items, readings.release.items if readings.release else ())
    if _DUPLICATE in outcome.stderr and all(
        len({it.address for it in side}) == len(side) for side in sides
    ):
        return unreadable("helm diff upgrade", "each object once")
    return read_structured(outcome.stdout, client.target.namespace)


def _with_ours(
    client: HelmClient,
    readings: ReleaseReadings,
    ours: Forecast,
    found: DriftFound,
    changes: Sequence[Change],
) -> DriftFound | Failure:
    """Add the drift that only the live objects show, and what a repair would do beside it."""
    found = replace(
        found, drift=tuple(without_edits_of(without_paths_of(found.drift, ours.spared), changes))
    )
    unseen = list(without_paths_of(ours.unseen, joined(changes, found.drift)))
    lasting = list(without_paths_of(unseen, joined(ours.outside, ours.conflicts)))
    drifted = joined(
        found.drift,
        unseen,
        without_paths_of(ours.conflicts, found.drift),
        _shifted(ours.outside, changes),
    )
    notes = (*found.notes, *_not_repaired(client, readings, lasting))
    found = DriftFound(
        sort_changes([as_drift(it) for it in with_holders(drifted, ours.held)]), notes
    )
    if changes or not drifted:
        return found
    if not any(without_paths_of(drifted, lasting)):
        return replace(found, repairable=False)
    # Nothing but drift calls for a deploy, and a repair is an upgrade like any other.
    hooked = readings.hooks.foresee(client, readings.live, ())
    if isinstance(hooked, Reason):
        objects = join_names([change.address for change in found.drift])
        return Failure(
            hooked,
            notes=(f"changed outside the code, and a repair would run the hooks: {objects}",),
        )
    notes = (*notes, *ours.on_fields, *hooked.notes, *deploy_notes(client, readings, ours))
    return replace(found, changes=hooked.changes, notes=notes)


def _shifted(outside: Sequence[Change], changes: Sequence[Change]) -> Iterator[Change]:
    """Yield the drift whose paths the code changes only because it puts another item at that index."""
    return without_edits_of(
        without_paths_of(outside, list(without_paths_of(outside, changes))), changes
    )


def _not_repaired(
    client: HelmClient, readings: ReleaseReadings, lasting: Sequence[Change]
) -> Iterator[str]:
    namespace = client.target.namespace_flag()
    way_out = (
        f"This does, with all that the release has: `helm get manifest {client.target.release} {namespace} | "
        f"kubectl apply {namespace} --server-side --force-conflicts --field-manager={HELM_MANAGER} -f -`"
    )
    elsewhere = {item.object.namespace for item in readings.stored} - {
        None,
        client.target.namespace,
    }
    if elsewhere or client.target.ignored:  # kubectl would refuse the one, and reset the other
        way_out = "Set it by hand, with `kubectl patch --type=json`"
    if lasting:
        yield f"no deploy puts back {describe_fields(lasting)}: helm patches this release client-side. {way_out}"


def _despite_refusal(failure: Failure, ours: Forecast) -> DriftFound | Failure:
    """Where drift makes the cluster refuse the three-way diff, return it from the live objects; else the failure."""
    held = (*ours.outside, *ours.unseen, *ours.conflicts, *ours.in_the_way)
    changed = list(with_holders(joined(held), held))
    if not changed:
        return failure
    refused = next((it for it in changed if _is_refused(it, failure.reason)), None)
    if refused is None:
        fields = describe_fields(changed)
        note = f"changed outside the code; if the cluster refuses the chart for that, undo it by hand: {fields}"
        return replace(failure, notes=(note,))
    field = failure.reason.names.get("field", "a field that can't be changed in place")
    note = (
        f"no deploy can repair this: the cluster refuses what helm would make of {refused.address} ({field}). Undo the "
        "change with `kubectl edit`, or make it in the chart too, then check again. If the chart itself is what the "
        "cluster refuses, the job log says why"
    )
    gone = (replace(it, op="delete") for it in ours.gone)
    return DriftFound(sort_changes([*gone, *map(as_drift, changed)]), (note,), repairable=False)


def _is_refused(change: Change, reason: Reason) -> bool:
    is_invalid = "field" in reason.names or reason.detail == "immutable-field"
    named = reason.names.get("kind"), reason.names.get("object")
    return is_invalid and named == (change.type, change.name.rpartition("/")[2])
