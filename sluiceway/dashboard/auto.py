"""``sluiceway auto``: settles, resolves, applies and scans in one job, as the event requires."""

from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

from sluiceway.commands.arguments import Exit
from sluiceway.dashboard.apply.command import apply
from sluiceway.dashboard.body import Board
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.resolve.by_rule import list_marked_rows, open_rule_records
from sluiceway.dashboard.resolve.command import resolve
from sluiceway.dashboard.scan.command import scan
from sluiceway.dashboard.settle import settle
from sluiceway.dashboard.workflow.events import Work
from sluiceway.dashboard.workflow.step import Step
from sluiceway.reports.result_file import GoDocument

BATCH_SIZE = 20
"""How many ticks get a record at a time. If GitHub stops responding, the others stay ticked."""


def auto(step: Step, work: Work) -> int:
    """Do the work and return the exit code. A part that fails does not stop the other parts."""
    exit_code = Exit.DONE if work == "scan" else _deploy_approved_rows(step)

    rescan_requested = step.result.rescan
    needs_scan = work != "ticks" or (rescan_requested and not step.job.is_interrupted())
    if needs_scan and not step.time_limit.reached:
        with _continue_after_error(step):
            scanned = scan(step, only_urgent=work == "ticks")
            exit_code = max(exit_code, scanned.exit_code)

            # A tick that was set while the scan wrote the issue has lost its own run. And a queued
            # record may have been waiting for this scan.
            include_queued = rescan_requested or work == "scan"
            if _has_work_to_deploy(step, scanned.board or Board(), include_queued=include_queued):
                exit_code = max(exit_code, _deploy_approved_rows(step))

    step.result.rescan = False
    return exit_code


def _has_work_to_deploy(step: Step, board: Board, *, include_queued: bool) -> bool:
    if board.ticked_rows or list_marked_rows(step, board):
        return True
    return include_queued and any(row.state == "queued" for row in board.rows.values())


def _deploy_approved_rows(step: Step) -> int:
    """Settle, resolve and apply, until nothing more can be deployed or the run is cancelled."""
    exit_code: int = Exit.DONE
    has_ticks = True
    while not step.job.is_interrupted():
        with _continue_after_error(step):
            settle(step)
        with _continue_after_error(step):
            open_rule_records(step, _get_batch_size(step))
        if has_ticks:
            has_ticks = _resolve_batch(step)

        # This job deploys the records itself, so it must not pass them on to other jobs.
        matrix = step.result.matrix
        step.result.matrix = []
        if not matrix:
            break
        exit_code = max(exit_code, _apply_all(step, matrix))
    return exit_code


def _apply_all(step: Step, matrix: Sequence[GoDocument]) -> int:
    """Apply records, ``step.parallel`` at a time. None of them depends on another."""

    def apply_entry(entry: GoDocument) -> int:
        with step.turns.take(), _continue_after_error(step, prefix=f"{entry['stack']}: "):
            return apply(step, entry["deployment"])
        # The error is among the result's problems, which fail the command in the end.
        return Exit.DONE

    if step.parallel == 1:
        return max(map(apply_entry, matrix))
    # Signals reach only this thread, and must not end it while the others record their results.
    with step.context.signals.deferred(), ThreadPoolExecutor(step.parallel) as pool:
        return max(list(pool.map(apply_entry, matrix)))


def _resolve_batch(step: Step) -> bool:
    """Open the records of the next batch of ticks. Return whether more ticks remain."""
    with _continue_after_error(step):
        remaining = resolve(step, _get_batch_size(step))
        # If the whole batch waits for other stacks, the next one may have something to deploy.
        while remaining.over_limit and not step.result.matrix:
            remaining = resolve(step, _get_batch_size(step))
        return bool(remaining.waiting or remaining.over_limit)
    return False


def _get_batch_size(step: Step) -> int:
    return max(BATCH_SIZE, step.parallel)


@contextmanager
def _continue_after_error(step: Step, prefix: str = "") -> Iterator[None]:
    try:
        yield
    except DashboardError as error:
        step.report_error(f"{prefix}{error}")
