"""The creates and updates of a row: the diff, and what the dry run hides."""

from collections.abc import Callable
from dataclasses import replace
from typing import TYPE_CHECKING

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.diff_output import ObjectDiff
from sluiceway.adapters.kubectl.cluster.readings import Readings
from sluiceway.adapters.kubectl.pruning.inventory import is_inventory
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.managed_fields import with_entries
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.changes import Change
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import write_path

if TYPE_CHECKING:
    from sluiceway.adapters.kubectl.client_side.removals import Hidden


def changes_of(session: Session, readings: Readings, hidden: "Hidden | None", name: str) -> list[Change]:
    """Return the change of each object but the inventory of that ``name``."""
    shows = session.place.shows
    shown = [diff for diff in readings.with_managed_fields() if not is_inventory(diff.either, name)]
    found = [
        replace(change, unchecked=diff.unchecked)
        for diff in shown
        if (change := _change(diff, hidden, shows)) is not None
    ]
    changes = {change.address: change for change in found}
    for live in readings.live:
        change = changes.get(live.address) or (_hidden_change(live, hidden, shows) if hidden else None)
        if live.deletion_time and not is_inventory(live, name):
            change = _being_deleted(live, change)
        if change is not None:
            changes[live.address] = change
            if session.target.left.of(live) and change.changed_keys == (write_path(object_changes.LAST_APPLIED_PATH),):
                del changes[live.address]  # the server's copy of what is applied follows the fields that are left
    return list(changes.values())


def _change(diff: ObjectDiff, hidden: "Hidden | None", shows: Callable[[str], bool]) -> Change | None:
    """Fold one object of the diff."""
    if diff.live is None:
        return object_changes.create(diff.either)
    if diff.merged is None:
        return object_changes.delete(diff.live)
    sides = hidden.after.get(diff.live.address) if hidden else None
    before, after = sides or (diff.live.tree, diff.merged.tree)
    more = hidden.more.get(diff.live.address, ()) if hidden else ()
    live = with_entries(LiveObject(before), diff.live.metadata.get("managedFields"))
    paths = [*object_changes.differing(live, after), *more]
    return object_changes.update(live, after, paths, shows) if paths else None


def _hidden_change(live: LiveObject, hidden: "Hidden", shows: Callable[[str], bool]) -> Change | None:
    """Return the change of an object that the diff does not show, and that the deploy changes all the same."""
    after = hidden.alone.get(live.address, live.tree)
    paths = object_changes.differing(live, after)
    return object_changes.update(live, after, paths, shows) if paths else None


def _being_deleted(live: LiveObject, change: Change | None) -> Change:
    """Return the change of an object that is being deleted: never in sync, although kubectl finds nothing to do."""
    if change is None:
        change = Change(live.address, live.kind, live.place, "update")
    if change.op != "update":
        return change
    return replace(change, changed_keys=sorted_unique([*change.changed_keys, "metadata.deletionTimestamp"]))
