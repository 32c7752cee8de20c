"""The wait itself: looks until everything runs, tells the person meanwhile, and words how it ended."""

import shlex
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.adapters.kubernetes.waiting.readiness import assess_readiness, has_readiness
from sluiceway.adapters.kubernetes.waiting.watch import (
    Finding,
    Watch,
    format_cause,
    is_permanent_failure,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed
from sluiceway.model.text import format_count, join_names
from sluiceway.processes import interrupted_by

_MOST = 3
"""How many objects a sentence gives the cause of."""
_MOST_NAMED = 100
_DESCRIBE = "`kubectl describe` tells more."
_RUN_AGAIN = "It does not run again by itself: mend the cause, delete it, and deploy anew."


def wait_until_running(
    place: Workplace, watch: Watch, deadline: Deadline, rerun: str = _RUN_AGAIN
) -> Deployed:
    """Wait until all objects run at once. The notes of the result name what was not waited for.

    ``rerun`` says how a failed Job or Pod is run again with this tool.
    """
    deadline.reset_backoff()
    late: list[Finding] = []
    while True:
        found: list[Finding] | Reason
        try:
            found = watch.poll()
        except StepFailed as error:
            found = error.reason
        trouble = found if isinstance(found, Reason) else None
        if not isinstance(found, Reason):
            late = [each for each in found if each.state == "waiting"]
            if failed := [each for each in found if each.state == "failed"]:
                raise StepFailed(_failed(failed, rerun))
            if not late:
                return Deployed(notes=tuple(_exemptions(found)))
            place.tell(
                [f"waiting for {watch.short_name(each.live)}: {each.cause}" for each in late]
            )
        elif is_permanent_failure(found):
            raise StepFailed(
                replace(found, what=f"Whether the workloads run can't be told: {found.what}")
            )
        # that is the end of the wait, and no news
        elif found.kind == "timed-out" or interrupted_by():
            trouble = None
        else:
            place.tell([f"waiting for the cluster: {found.what}"])
        if not deadline.pause():
            raise StepFailed(_gave_up(late, trouble, deadline))


def describe_unready(place: Workplace, objects: Iterable[LiveObject]) -> str:
    """Say which of the objects that a preview has read don't run, as far as they tell it themselves; else nothing."""
    judged = ((live, assess_readiness(live)) for live in objects if has_readiness(live))
    late = [
        (live, standing) for live, standing in judged if standing.state in ("waiting", "failed")
    ]
    return _causes(
        [
            Finding(live, standing.state, format_cause(standing, place.holds_secret))
            for live, standing in late
        ]
    )


def unblocking_advice(findings: Iterable[Finding]) -> str:
    """Say how to get the first StatefulSet going again that waits for an old pod; empty if none does."""
    blocked = next((finding for finding in findings if finding.blocking_pods), None)
    if blocked is None:
        return ""
    pods = shlex.join(
        [*blocked.blocking_pods[:_MOST_NAMED], f"--namespace={blocked.live.namespace}"]
    )
    return (
        f"A StatefulSet does not replace an old pod that is not ready. Delete it with `kubectl delete pod {pods}`, "
        "and deploy again."
    )


def wait_ended_reason(
    deadline: Deadline, cause: str, step: str, names: Mapping[str, str]
) -> Reason:
    """Return the reason of a wait that a signal or the time limit has ended."""
    if interrupted_by():
        what = f"The wait was ended because Sluiceway was asked to end: {cause}"
        return Reason(
            "tool-error",
            what,
            "Deploy again to wait for the rest.",
            detail="not-ready",
            names=names,
        )
    minutes = f"{deadline.minutes:g}"
    what = f"Not ready after {minutes} minute{'' if deadline.minutes == 1 else 's'}: {cause}"
    step = f"{step} If it only needs longer, raise deployTimeout."
    return Reason("timed-out", what, step, detail="not-ready", names={**names, "minutes": minutes})


def _failed(failed: Sequence[Finding], rerun: str) -> Reason:
    first, step = failed[0], _DESCRIBE
    if first.readiness.id == "end-unknown":
        step = "Give it a ttlSecondsAfterFinished of 60 or more, or the account the right to list events."
    elif first.readiness.id == "run-failed":
        step = (
            "Mend the cause, and deploy anew."
            if first.live.deletes_itself
            else f"Its logs say why. {rerun}"
        )
    elif first.readiness.reason == "ProgressDeadlineExceeded":
        step += " If it only needs longer, raise its progressDeadlineSeconds."
    return Reason(
        "tool-error", _causes(failed), step, detail="workload-failed", names=_names(failed)
    )


def _gave_up(late: Sequence[Finding], trouble: Reason | None, deadline: Deadline) -> Reason:
    """``late`` is of the last look that was answered; ``trouble`` why the very last one was not."""
    unread = f"the cluster can't be read ({trouble.what})" if trouble else ""
    cause = "; ".join(filter(None, (_causes(late), unread))) or "the cluster has not answered yet"
    reason = wait_ended_reason(
        deadline, cause, trouble.next_step if trouble else _DESCRIBE, _names(late)
    )
    return replace(reason, next_step=unblocking_advice(late) or reason.next_step)


def _names(findings: Sequence[Finding]) -> dict[str, str]:
    objects = join_names([each.live.address for each in findings], _MOST_NAMED)
    return (
        {"object": findings[0].live.address, "cause": findings[0].cause, "objects": objects}
        if findings
        else {}
    )


def _causes(findings: Sequence[Finding]) -> str:
    more = [f"and {format_count(len(findings) - _MOST, 'more object')}"] if findings[_MOST:] else []
    return "; ".join([*(f"{each.live.address}: {each.cause}" for each in findings[:_MOST]), *more])


def _exemptions(findings: Iterable[Finding]) -> Iterable[str]:
    by_cause: dict[str, list[str]] = {}
    for each in findings:
        by_cause.setdefault(each.cause, []).append(each.live.address)
    return (
        f"not waited for: {join_names(addresses)} ({cause})"
        for cause, addresses in by_cause.items()
    )
