"""Finds out from events how a Job ended that no longer exists.

A Job with a short ``ttlSecondsAfterFinished`` can finish and be deleted between two polls. Its
events outlive it. So do the events of earlier Jobs with the same name, which must not be counted.
"""

from collections.abc import Iterable, Sequence

from sluiceway.adapters.kubernetes.objects import LiveObject, as_string, format_address
from sluiceway.adapters.kubernetes.waiting.status import READY, Readiness, creation_time, run_failed
from sluiceway.model.trees import get_at_path

_FAILURE_REASONS = (
    "BackoffLimitExceeded",
    "DeadlineExceeded",
    "PodFailurePolicy",
    "FailedIndexes",
    "MaxFailedIndexesExceeded",
)


def group_by_job(events: Iterable[LiveObject]) -> dict[str, list[LiveObject]]:
    """Return events by the address of the Job that they are about."""
    events_by_job: dict[str, list[LiveObject]] = {}
    for event in events:
        kind, name = _involved(event, "kind"), _involved(event, "name")
        address = format_address("batch", kind, event.namespace, name)
        events_by_job.setdefault(address, []).append(event)
    return events_by_job


def find_job_result(events: Sequence[LiveObject], uid: str) -> Readiness | None:
    """Return how the Job with this uid ended, or None if no event says so."""
    for event in events:
        if _involved(event, "uid") != uid:
            continue
        reason = as_string(event.tree.get("reason"))
        if reason == "Completed":
            return READY
        if reason in _FAILURE_REASONS:
            return run_failed(reason)
    return None


def find_latest_job_result(events: Sequence[LiveObject], not_before: str) -> Readiness | None:
    """Return how the latest Job ended, if its uid is unknown. The oldest event comes first."""
    recent_events = [event for event in events if creation_time(event) >= not_before]
    if not recent_events:
        return None
    return find_job_result(recent_events, _involved(recent_events[-1], "uid"))


def _involved(event: LiveObject, field: str) -> str:
    return as_string(get_at_path(event.tree, ("involvedObject", field)))
