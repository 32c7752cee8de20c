"""``sluiceway auto``: settles, resolves, applies and scans in one job, as the event asks."""

from collections.abc import Iterator
from contextlib import contextmanager

from sluiceway.commands.arguments import Exit
from sluiceway.dashboard.apply.command import apply
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.resolve.command import resolve
from sluiceway.dashboard.scan.command import scan
from sluiceway.dashboard.settle import settle
from sluiceway.dashboard.workflow.events import Work
from sluiceway.dashboard.workflow.step import Step

AT_ONCE = 20
"""How many ticks get a record at a time: where GitHub stops answering, the others stay ticked."""


def auto(step: Step, work: Work) -> int:
    """Do ``work`` and return the exit code. A part that fails does not keep the rest from being done."""
    code = Exit.DONE if work == "scan" else _deploy_ticks(step)
    was_behind = step.result.rescan
    if not step.time_limit.reached and (
        work != "ticks" or (was_behind and not step.job.is_interrupted())
    ):
        with _going_on(step):
            scanned = scan(step, only_due=work == "ticks")
            code = max(code, scanned.code)
            # A tick that was set while the issue was written has lost its own wake-up, and one that waited may go on.
            rows = scanned.board.rows.values() if scanned.board else ()
            is_due = was_behind or work == "scan"
            if any(
                (row.deployable and row.ticked) or (row.state == "queued" and is_due)
                for row in rows
            ):
                code = max(code, _deploy_ticks(step))
    step.result.rescan = False
    return code


def _deploy_ticks(step: Step) -> int:
    """Settle, resolve and apply, until nothing is left that can be deployed now."""
    code, has_ticks = int(Exit.DONE), True
    while not step.job.is_interrupted():  # a run that is cancelled takes up no more ticks
        with _going_on(step):
            settle(step)
        if has_ticks:
            has_ticks = False
            with _going_on(step):
                left = resolve(step, AT_ONCE, deploys_here=True)
                # all that got a record wait: there is room again
                while left.no_room and not step.result.matrix:
                    left = resolve(step, AT_ONCE, deploys_here=True)
                has_ticks = bool(left.waiting or left.no_room)
        jobs, step.result.matrix = step.result.matrix, []  # this job does them, so no other is to
        if not jobs:
            return code
        for job in jobs:
            with _going_on(step, f"{job['stack']}: "):
                code = max(code, apply(step, job["deployment"]))
    return code


@contextmanager
def _going_on(step: Step, prefix: str = "") -> Iterator[None]:
    """Report an error of the block, and go on after it."""
    try:
        yield
    except DashboardError as error:
        step.fail(f"{prefix}{error}")
