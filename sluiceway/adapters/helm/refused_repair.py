"""Drift that makes the cluster refuse the chart. The plugin's three-way diff fails on it; the live objects tell it."""

from dataclasses import replace

from sluiceway.adapters.helm.joining import joined, with_holders
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.kubernetes.errors.conflicts import told
from sluiceway.adapters.kubernetes.object_changes import as_drift
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.reasons import Reason
from sluiceway.model.results import DriftFound, Failure


def _despite_refusal(failure: Failure, ours: Forecast) -> DriftFound | Failure:
    """Return the drift of all objects where the diff failed on one that has some; else the failure."""
    held = (*ours.outside, *ours.unseen, *ours.conflicts, *ours.in_the_way)
    changed = list(with_holders(joined(held), held))
    if not changed:
        return failure
    refused = next((it for it in changed if _is_refused(it, failure.reason)), None)
    if refused is None:
        note = f"changed outside the code; if the cluster refuses the chart for that, undo it by hand: {told(changed)}"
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
