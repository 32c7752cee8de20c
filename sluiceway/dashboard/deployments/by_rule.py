"""Decides when a row that ``autoDeploy`` allows is deployed without a tick.

Only the run of a push deploys by rule. Its scan marks the rows of the stacks that the push touched,
``resolve.by_rule`` opens their records, and ``apply`` checks everything again. Such a record never
waits for another run: what its own run can't deploy keeps its box.
"""

import re
from collections.abc import Iterable

from sluiceway.commands.github_run import Attempt
from sluiceway.dashboard.body import Board
from sluiceway.dashboard.commits.freshness import find_touched_since
from sluiceway.dashboard.deployments.records import Record, read_record
from sluiceway.dashboard.github import State
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.rows import Row

NOT_PUSHED = (
    "`autoDeploy` allows this, but only a push that touches the stack deploys by rule, and no "
    "re-run does."
)
FAILED_BEFORE = "`autoDeploy` allows this, but the last deploy of this very change failed."
LATER_COMMIT = "A later commit of the default branch touches the stack, or GitHub can't tell."

_COMMIT = re.compile("(?!0+$)[0-9a-f]{40,64}")
"""The push that creates a branch has only zeros as its previous commit."""


def may_deploy_by_rule(step: Step) -> bool:
    """Check that this is the first attempt of a push's run, in a project that has rules."""
    run = step.run
    is_first_attempt = run.attempt is not None and run.attempt.number == 1
    if run.event != "push" or not is_first_attempt or not run.sha or not step.settings.has_boxes:
        return False
    return any(stack.rules.auto_deploy for stack in step.stacks.values())


def find_pushed_stacks(step: Step, board: Board) -> frozenset[str]:
    """Return the stacks with rules that this run's push is known to touch.

    The push is compared with its previous commit, since another run may have scanned it already,
    and with the last scan, since this run may have replaced the waiting runs of earlier pushes.
    """
    if not may_deploy_by_rule(step):
        return frozenset()

    scanned_sha = board.root.scan_sha if board.root else ""
    previous_sha = str(step.run.payload.get("before"))
    pushed: set[str] = set()
    for sha in sorted({previous_sha, scanned_sha} - {step.run.sha}):
        if _COMMIT.fullmatch(sha) and (touched := find_touched_since(step, sha)):
            pushed |= touched.stacks
    return frozenset(stack for stack in pushed if step.stacks[stack].rules.auto_deploy)


def is_allowed_by_rule(row: Row) -> bool:
    """Check that ``autoDeploy`` allows a row, and that deploying it would repair no drift."""
    return bool(row.auto_deploy and row.hash) and not (row.drift or row.refreshed or row.reason)


def has_failed_before(step: Step, records: Iterable[Record], diff_hash: str | None) -> bool:
    """Check whether the last deploy of a hash failed. ``records`` are its stack's, newest first."""
    for record in records:
        if record.approval.hash != diff_hash or record.is_open:
            continue
        if record.succeeded:
            return False
        # Any other error means that the record was refused, and so that nothing was tried.
        if record.state is State.FAILURE or _has_died(step, record):
            return True
    return False


def _has_died(step: Step, record: Record) -> bool:
    """Check whether another run had to end the record. This needs all of its statuses."""
    complete = read_record(step, record.id)
    return complete is None or Attempt.from_url(complete.log_url) != complete.owner
