"""``sluiceway resolve``: opens a deployment record for each valid tick, and clears the others."""

from collections.abc import Collection, Mapping, Sequence

from sluiceway.dashboard.body import KNOWN_STATES, Board, Tick, clear_tick, replace_rows
from sluiceway.dashboard.body.rows import is_ticked
from sluiceway.dashboard.commits.freshness import find_stacks_without_preview, is_superseded
from sluiceway.dashboard.deployments.records import (
    Record,
    draw_record_row,
    read_records,
)
from sluiceway.dashboard.deployments.rules import get_checkout_rules, read_current_rules
from sluiceway.dashboard.errors import DashboardError, NoHistory
from sluiceway.dashboard.github import Issue
from sluiceway.dashboard.issue.comments import (
    REFUSED_HEADING,
    comment_on_stacks,
    report_ignored_ticks,
    report_waiting_ticks,
)
from sluiceway.dashboard.issue.edit_history import read_ticks
from sluiceway.dashboard.issue.lookup import find_closed_dashboard, find_dashboard, parse_issue
from sluiceway.dashboard.issue.writing import clear_ticks, update_board
from sluiceway.dashboard.resolve.batch import Batch, RemainingTicks
from sluiceway.dashboard.resolve.review import review_ticks
from sluiceway.dashboard.workflow.events import get_edited_dashboard
from sluiceway.dashboard.workflow.step import Step


def resolve(step: Step, limit: int, *, over_limit_notice: str = "") -> RemainingTicks:
    """Open up to ``limit`` records, and add those that can be applied now to the result's matrix.

    ``over_limit_notice`` is shown for the ticks beyond the limit.
    """
    attempt = step.run.require_attempt()
    issue = _find_open_dashboard(step)
    if issue is None:
        return RemainingTicks()

    try:
        board, ticked = read_ticks(step, issue.number)
        _request_scan_if_needed(step, board)
        has_ticks = bool(ticked.ticks or ticked.stray)
        records = read_records(step).values() if has_ticks or attempt.number > 1 else ()
        ticks = _drop_superseded_ticks(step, board, ticked.ticks)
        rules = read_current_rules(step) if ticks else get_checkout_rules(step)
        approvals, refusals = review_ticks(step, rules, ticks.values(), records)
    except NoHistory as error:
        report_ignored_ticks(step.github, step.run, str(error))
        step.report_missing_history(error)
        _request_scan_if_needed(step, parse_issue(issue))
        return RemainingTicks()
    except DashboardError as error:
        report_ignored_ticks(step.github, step.run, f"{error} The tick stays for the next run.")
        raise

    _fail_pointless_rerun(step, board, records)
    if not has_ticks:
        if not step.result.deployments and not step.result.rescan:
            step.log(
                "No box is ticked: nothing is deployed. To deploy a stack, tick its row in "
                f"{issue.url}"
            )
        return RemainingTicks()

    batch = Batch(step, board, records, refusals)
    batch.adopt_records_of_other_runs(ticks.values())
    try:
        batch.open_records(approvals, rules, limit, over_limit_notice)
    finally:
        # Even if GitHub stops responding, the records that were opened must reach the matrix. They
        # are what counts, and the issue only displays them.
        _report_batch(step, batch)
        try:
            update_board(
                step, issue.number, lambda current: _draw_batch(step, current, batch, ticked.stray)
            )
        finally:
            _comment_on_batch(step, issue, batch, ticks)
    return batch.remaining


def _find_open_dashboard(step: Step) -> Issue | None:
    """Return the open dashboard. Explain if there is none, or if the user edited another issue."""
    issue = find_dashboard(step)
    if issue is not None:
        step.result.url = issue.url
        # The other issue may be a dashboard that an earlier token created.
        edited_number = get_edited_dashboard(step.run)
        if edited_number in (None, issue.number):
            return issue
        problem = (
            f"The issue #{edited_number} is not the dashboard: {issue.url} is. "
            "What is ticked there deploys nothing."
        )
    elif closed := find_closed_dashboard(step):
        problem = (
            f"The dashboard {closed.url} is closed: nothing is deployed from it. "
            "A scan opens it again."
        )
    else:
        problem = "There is no dashboard yet: the first scan creates it."

    step.notice(problem)
    report_ignored_ticks(step.github, step.run, problem, include_rescan=issue is None)
    return issue


def _request_scan_if_needed(step: Step, board: Board) -> None:
    without_preview = find_stacks_without_preview(step, board)
    if without_preview:
        stacks = ", ".join(without_preview)
        step.notice(f"The dashboard lacks a preview of {stacks}: a scan redraws it.")
    if without_preview or board.rescan:
        step.result.rescan = True


def _drop_superseded_ticks(step: Step, board: Board, ticks: Sequence[Tick]) -> dict[str, Tick]:
    """Leave out ticks on rows of a later commit. Each has triggered a run that has that commit."""
    current = {}
    for tick in ticks:
        if is_superseded(step, board, tick.stack):
            step.notice(
                f"{tick.stack} stays ticked: its row is from a later commit than this run. "
                "A newer run takes it."
            )
        else:
            current[tick.stack] = tick
    return current


def _fail_pointless_rerun(step: Step, board: Board, records: Collection[Record]) -> None:
    """Fail if an earlier attempt of this run left a stack undeployed, and it is not ticked again.

    A re-run deploys nothing, but if it succeeded the user would think that the stack is deployed.
    """
    attempt = step.run.require_attempt()
    newest_records = {record.stack: record for record in records}
    for stack, record in newest_records.items():
        owner = record.owner or record.approval.attempt
        is_other_attempt = owner.run == attempt.run and owner != attempt
        if not is_other_attempt or record.succeeded or record.is_waiting:
            continue

        row = board.rows.get(stack)
        if row is not None and not row.ticked and (row.state != "in-sync" or row.upkeep):
            step.report_error(
                f"{stack} was not deployed by attempt {owner.number} of this run, and its box is "
                "not ticked now. Running a job again repeats no deploy: "
                f"tick it again on the dashboard, {step.result.url}"
            )


def _report_batch(step: Step, batch: Batch) -> None:
    """Add the batch's records, waiting ticks and refusals to the result and the log."""
    batch.report_records()

    # GitHub shows only ten notices of a step, so stacks that wait for the same reason share one.
    stacks_by_reason: dict[str, list[str]] = {}
    for stack, reason in batch.wait_reasons.items():
        stacks_by_reason.setdefault(reason, []).append(stack)
    for reason, stacks in stacks_by_reason.items():
        verb = "stays" if len(stacks) == 1 else "stay"
        step.notice(f"{', '.join(stacks)} {verb} ticked. {reason}")

    for refusal in batch.refusals:
        step.result.add_refusal(refusal.stack, refusal.ticker, refusal.reason)
        step.notice(f"{refusal.stack}: not deployed. {refusal.reason}")


def _draw_batch(step: Step, board: Board, batch: Batch, stray_ticks: Sequence[str]) -> Board:
    """Clear the refused and the stray ticks, and draw the rows of the open records."""
    notes = {
        refusal.stack: refusal.reason
        for refusal in batch.refusals
        if is_ticked(board.rows.get(refusal.stack), refusal.hash)
    }
    board = clear_ticks(step, board, notes)

    new_rows = []
    for stack in stray_ticks:
        row = board.rows.get(stack)
        if row is not None and not row.deployable and row.state in KNOWN_STATES:
            new_rows.append(clear_tick(row))
    records = (*batch.opened, *batch.adopted)
    new_rows += [draw_record_row(step, record, board.rows.get(record.stack)) for record in records]
    return replace_rows(board, *new_rows)


def _comment_on_batch(step: Step, issue: Issue, batch: Batch, ticks: Mapping[str, Tick]) -> None:
    notes = {refusal.stack: refusal.reason for refusal in batch.refusals if refusal.needs_comment}
    if notes:
        comment_on_stacks(step, issue.number, REFUSED_HEADING, notes)

    # A waiting tick gets no note on its row, because a note would mark the tick as handled.
    wait_reasons = {ticks[stack]: reason for stack, reason in batch.wait_reasons.items()}
    report_waiting_ticks(step, issue.number, wait_reasons)
