"""The creates and updates of a row: the diff, what the dry run hides, and the objects that are being deleted."""

from collections.abc import Callable
from dataclasses import replace

from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.managed_fields import with_managed_fields
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED_PATH, differing_paths
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.changes import Change
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import write_path

_ONLY_LAST_APPLIED = (write_path(LAST_APPLIED_PATH),)


def changes_of(kubectl: Kubectl, readings: ClusterReadings, removals: Removals) -> list[Change]:
    """Return the change of each object that has one, the inventory aside."""
    diffs = {
        diff.either.address: diff
        for diff in readings.diffs
        if not kubectl.is_inventory(diff.either)
    }
    objects = {live.address: live for live in readings.live if not kubectl.is_inventory(live)}
    changes = []
    for address in diffs | objects:
        diff, live = diffs.get(address), objects.get(address)
        change = _change(diff, live, removals, kubectl.place.shows)
        if live and live.deletion_time:
            change = _being_deleted(live, change)
        if (
            change
            and live
            and change.changed_keys == _ONLY_LAST_APPLIED
            and kubectl.target.ignored.paths_for(live)
        ):
            continue  # the server's copy of what was applied follows the ignored fields
        if change:
            changes.append(change)
    return changes


def _change(
    diff: DryRunDiff | None,
    live: LiveObject | None,
    removals: Removals,
    shows: Callable[[str], bool],
) -> Change | None:
    unchecked = diff is not None and diff.unchecked
    if diff and diff.live is None:
        return replace(object_changes.create_change(diff.either), unchecked=unchecked)
    if diff and diff.merged is None:
        return object_changes.delete_change(diff.either)
    known = diff.live if diff else live
    if known is None or (diff is None and known.address not in removals.sides):
        return None
    before, after = removals.sides_of(known, diff)
    tracked = with_managed_fields(
        LiveObject(before), live.metadata.get("managedFields") if live else None
    )
    paths = [
        *differing_paths(tracked, after),
        *(removals.secret_paths.get(known.address, ()) if diff else ()),
    ]
    return (
        replace(object_changes.update_change(tracked, after, paths, shows), unchecked=unchecked)
        if paths
        else None
    )


def _being_deleted(live: LiveObject, change: Change | None) -> Change:
    """Return the change of an object that is being deleted: never in sync, although kubectl finds nothing to do."""
    if change is None:
        change = Change(live.address, live.kind, live.namespaced_name, "update")
    if change.op != "update":
        return change
    return replace(
        change, changed_keys=sorted_unique([*change.changed_keys, "metadata.deletionTimestamp"])
    )
