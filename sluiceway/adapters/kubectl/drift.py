"""The drift of a row, read from what its preview has read."""

from collections.abc import Iterable

from sluiceway.adapters.kubectl import drifting
from sluiceway.adapters.kubectl.inventory import Listed
from sluiceway.adapters.kubectl.pairing import Pairing
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.results import DriftFound

DELETES_UNKNOWN = "without prune there is no inventory, so whether an object was deleted outside the code can't be told"


def drift_of(changes: list[Change], pairing: Pairing, listed: Iterable[Listed] | None, manager: str) -> DriftFound:
    """Return which of the ``changes`` came from outside the code; ``listed`` is None without an inventory."""
    row = {change.address for change in changes}
    diffs = [diff for diff in pairing.readings.with_managed_fields() if diff.either.address in row]
    found = drifting.deleted(listed or (), diffs, pairing.home)
    notes = [DELETES_UNKNOWN] if listed is None and any(diff.live is None for diff in diffs) else []
    for diff in diffs:
        result = drifting.updated(diff, manager)
        found.extend([result.change] if result.change else [])
        notes.extend([result.note] if result.note else [])
    return DriftFound(sort_changes(found), tuple(notes))
