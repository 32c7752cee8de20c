"""Polls the cluster until all objects of a deploy run, and reports progress and the outcome."""

import shlex
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.adapters.kubernetes.waiting.findings import Finding, format_cause
from sluiceway.adapters.kubernetes.waiting.readiness import assess_readiness, has_readiness
from sluiceway.adapters.kubernetes.waiting.watch import Watch, is_permanent_failure
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed
from sluiceway.model.text import format_count, join_names
from sluiceway.processes import interrupted_by

_MAX_CAUSES = 3
"""A message explains this many objects, and only counts the rest."""
_MAX_NAMES = 100

_DESCRIBE_ADVICE = "Run `kubectl describe` for details."
_RERUN_ADVICE = "It does not run again by itself: fix the cause, delete it, and deploy again."


def wait_until_running(
    workplace: Workplace, watch: Watch, deadline: Deadline, rerun_advice: str = _RERUN_ADVICE
) -> Deployed:
    """Wait until one poll finds all objects running. Raises ``StepFailed`` otherwise.

    The notes of the result name the objects that were not waited for. ``rerun_advice`` says how to
    run a failed Job or Pod again with the stack's tool.
    """
    deadline.reset_backoff()
    waiting: list[Finding] = []
    while True:
        read_error = None
        try:
            findings = watch.poll()
        except StepFailed as error:
            read_error = _handle_read_error(workplace, error.reason)
        else:
            if failed := [finding for finding in findings if finding.state == "failed"]:
                raise StepFailed(_failure_reason(failed, rerun_advice))
            waiting = [finding for finding in findings if finding.state == "waiting"]
            if not waiting:
                return Deployed(notes=_exemption_notes(findings))
            workplace.tell([_progress_line(watch, finding) for finding in waiting])

        if not deadline.pause():
            raise StepFailed(_not_ready_reason(waiting, read_error, deadline))


def describe_unready(workplace: Workplace, objects: Iterable[LiveObject]) -> str:
    """Describe the objects whose own status shows that they don't run; empty if all do."""
    findings = []
    for live in filter(has_readiness, objects):
        readiness = assess_readiness(live)
        if readiness.state in ("waiting", "failed"):
            cause = format_cause(readiness, workplace.holds_secret)
            findings.append(Finding(live, readiness.state, cause, readiness))
    return _describe_causes(findings)


def unblocking_advice(findings: Iterable[Finding]) -> str:
    """Return the next step for the first StatefulSet that waits for an old pod, if there is one."""
    blocked = next((finding for finding in findings if finding.blocking_pods), None)
    if blocked is None:
        return ""
    arguments = [*blocked.blocking_pods[:_MAX_NAMES], f"--namespace={blocked.live.namespace}"]
    return (
        "A StatefulSet does not replace an old pod that is not ready. "
        f"Delete it with `kubectl delete pod {shlex.join(arguments)}`, and deploy again."
    )


def wait_ended_reason(
    deadline: Deadline, cause: str, next_step: str, names: Mapping[str, str]
) -> Reason:
    """Return the reason for a wait that was ended by a signal or by its time limit."""
    if interrupted_by():
        return Reason(
            "tool-error",
            f"The wait was interrupted because Sluiceway was asked to end: {cause}",
            "Deploy again to wait for the rest.",
            detail="not-ready",
            names=names,
        )

    minutes = f"{deadline.minutes:g}"
    unit = "minute" if deadline.minutes == 1 else "minutes"
    return Reason(
        "timed-out",
        f"Not ready after {minutes} {unit}: {cause}",
        f"{next_step} If it only needs longer, raise deployTimeout.",
        detail="not-ready",
        names={**names, "minutes": minutes},
    )


def _handle_read_error(workplace: Workplace, reason: Reason) -> Reason | None:
    """Raise if retrying is pointless. Otherwise return the error if the user should know of it."""
    if is_permanent_failure(reason):
        what = f"Could not check whether the workloads are running: {reason.what}"
        raise StepFailed(replace(reason, what=what))

    # The read was cut short because the wait itself is over.
    if reason.kind == "timed-out" or interrupted_by():
        return None

    workplace.tell([f"waiting for the cluster: {reason.what}"])
    return reason


def _progress_line(watch: Watch, finding: Finding) -> str:
    return f"waiting for {watch.short_name(finding.live)}: {finding.cause}"


def _failure_reason(failed: Sequence[Finding], rerun_advice: str) -> Reason:
    return Reason(
        "tool-error",
        _describe_causes(failed),
        _failure_advice(failed[0], rerun_advice),
        detail="workload-failed",
        names=_reason_names(failed),
    )


def _failure_advice(finding: Finding, rerun_advice: str) -> str:
    readiness = finding.readiness
    if readiness.id == "end-unknown":
        return "Set its ttlSecondsAfterFinished to 60 or more, or allow the account to list events."
    if readiness.id == "run-failed" and finding.live.deletes_itself:
        return "Fix the cause, and deploy again."
    if readiness.id == "run-failed":
        return f"See its logs for the cause. {rerun_advice}"
    if readiness.reason == "ProgressDeadlineExceeded":
        return f"{_DESCRIBE_ADVICE} If it only needs longer, raise its progressDeadlineSeconds."
    return _DESCRIBE_ADVICE


def _not_ready_reason(
    waiting: Sequence[Finding], read_error: Reason | None, deadline: Deadline
) -> Reason:
    """Report what the last successful poll was ``waiting`` for, and why the final one failed."""
    causes = []
    if waiting:
        causes.append(_describe_causes(waiting))
    if read_error:
        causes.append(f"the cluster can't be read ({read_error.what})")
    cause = "; ".join(causes) or "the cluster has not answered yet"

    next_step = read_error.next_step if read_error else _DESCRIBE_ADVICE
    reason = wait_ended_reason(deadline, cause, next_step, _reason_names(waiting))
    # More time doesn't help a blocked StatefulSet, so its advice replaces all other.
    return replace(reason, next_step=unblocking_advice(waiting) or reason.next_step)


def _reason_names(findings: Sequence[Finding]) -> dict[str, str]:
    if not findings:
        return {}
    addresses = [finding.live.address for finding in findings]
    return {
        "object": addresses[0],
        "cause": findings[0].cause,
        "objects": join_names(addresses, _MAX_NAMES),
    }


def _describe_causes(findings: Sequence[Finding]) -> str:
    causes = [f"{finding.live.address}: {finding.cause}" for finding in findings[:_MAX_CAUSES]]
    if len(findings) > _MAX_CAUSES:
        causes.append(f"and {format_count(len(findings) - _MAX_CAUSES, 'more object')}")
    return "; ".join(causes)


def _exemption_notes(findings: Iterable[Finding]) -> tuple[str, ...]:
    addresses_by_cause: dict[str, list[str]] = {}
    for finding in findings:
        addresses_by_cause.setdefault(finding.cause, []).append(finding.live.address)
    return tuple(
        f"not waited for: {join_names(addresses)} ({cause})"
        for cause, addresses in addresses_by_cause.items()
    )
