"""Turns the readings of the cluster into the creates and updates of a row.

Most changes come from the diff. Two kinds are not in it: fields that an object loses because it
was applied client-side, and objects that someone is deleting.
"""

from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.readings import Pairing
from sluiceway.adapters.kubectl.replaced_jobs import as_replace
from sluiceway.adapters.kubernetes.managed_fields import with_managed_fields
from sluiceway.adapters.kubernetes.object_changes import (
    LAST_APPLIED_PATH,
    create_change,
    delete_change,
    differing_paths,
    update_change,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree
from sluiceway.model.changes import Change
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import write_path


def list_changes(kubectl: Kubectl, pairing: Pairing, removals: Removals) -> list[Change]:
    """Return a change for each object that has one, except for the inventory."""
    workplace, readings = kubectl.workplace, pairing.readings
    diffs = {
        diff.address: diff for diff in readings.diffs if not kubectl.is_inventory(diff.subject)
    }
    live_objects = {live.address: live for live in readings.live if not kubectl.is_inventory(live)}
    declared = {
        pair.address: pair.manifest.tree for pair in pairing.pairs if workplace.wants_values
    }

    changes = []
    for address in diffs | live_objects:
        live = live_objects.get(address)
        change = _build_change(workplace, diffs.get(address), live, declared.get(address), removals)
        if live and live.deletion_time:
            change = _mark_as_being_deleted(live, change)
        if change and not _only_reflects_ignored_fields(kubectl, change, live):
            changes.append(change)
    return changes


def _build_change(
    workplace: Workplace,
    diff: DryRunDiff | None,
    live: LiveObject | None,
    declared: Tree | None,
    removals: Removals,
) -> Change | None:
    if diff is None:
        if live is None or live.address not in removals.trees:
            return None
        before, after = removals.before_and_after(live, None)
    elif diff.live is None:
        return replace(create_change(diff.subject, declared), unchecked=diff.is_predicted)
    elif diff.merged is None:
        return delete_change(diff.subject)
    else:
        before, after = removals.before_and_after(diff.live, diff)

    # The diff has no managed fields. They are needed for the merge keys of lists.
    managed_fields = live.metadata.get("managedFields") if live else None
    old_object = with_managed_fields(LiveObject(before), managed_fields)
    paths = differing_paths(old_object, after)
    if diff:
        paths += removals.secret_paths.get(diff.address, [])
    if not paths:
        return None

    change = update_change(
        old_object, after, paths, workplace.shows, with_sides=workplace.wants_values
    )
    if diff and diff.is_replace:
        return as_replace(change)
    return replace(change, unchecked=diff is not None and diff.is_predicted)


def _mark_as_being_deleted(live: LiveObject, change: Change | None) -> Change:
    """Keep an object that is about to vanish from being in sync, even if nothing differs."""
    if change is None:
        change = Change(live.address, live.kind, live.namespaced_name, "update", sides=())
    if change.op != "update":
        return change
    changed_keys = sorted_unique([*change.changed_keys, "metadata.deletionTimestamp"])
    return replace(change, changed_keys=changed_keys)


def _only_reflects_ignored_fields(
    kubectl: Kubectl, change: Change, live: LiveObject | None
) -> bool:
    """Check whether only the last-applied annotation changes, by copying the ignored fields."""
    if live is None or change.changed_keys != (write_path(LAST_APPLIED_PATH),):
        return False
    return bool(kubectl.target.ignore_rules.paths_for(live))
