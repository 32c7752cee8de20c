"""Previews the stacks whose rows a deploy may have outdated, and redraws them.

These are the stacks that read its outputs, and the dependents whose preview lacked something.
"""

from collections.abc import Sequence

from sluiceway.dashboard.apply.display import get_earlier_failure, read_stack_records
from sluiceway.dashboard.body import WORKING_STATES, Board, DashboardRow, replace_rows
from sluiceway.dashboard.body.rows import is_ticked, omit_keys
from sluiceway.dashboard.commits.freshness import is_superseded, make_unknown_row
from sluiceway.dashboard.deployments.by_rule import may_deploy_by_rule
from sluiceway.dashboard.deployments.records import Record
from sluiceway.dashboard.issue.lookup import find_dashboard, parse_issue
from sluiceway.dashboard.issue.notifications import Notifier
from sluiceway.dashboard.issue.previews import draw_preview
from sluiceway.dashboard.issue.writing import STALE_TICK, clear_ticks, update_board
from sluiceway.dashboard.scan.command import preview_for_dashboard
from sluiceway.dashboard.workflow.reporting import report_rows
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.rows import Outcome, Row
from sluiceway.runs.dependencies import find_readers

_INCOMPLETE_STATES = ("preview-failed", "waiting")


def preview_dependents(step: Step, source: str, outcome: Outcome) -> None:
    """Update the rows that depend on ``source``, after its deploy has ended with ``outcome``."""
    readers: frozenset[str] = frozenset()
    # A deploy that failed halfway may have changed outputs too.
    if outcome in ("deployed", "in-sync", "failed"):
        readers = find_readers([source], step.stacks.values())

    dependents = []
    if outcome == "deployed" and not step.job.is_interrupted():
        dependents = [stack for stack in step.stacks if source in step.get_dependencies(stack)]
    issue = find_dashboard(step) if readers or dependents else None
    if issue is None:
        return

    board = parse_issue(issue)
    incomplete = [
        stack
        for stack in dependents
        if stack in board.rows and board.rows[stack].state in _INCOMPLETE_STATES
    ]
    step.job.outputs.forget(source)
    stacks = [stack for stack in sorted({*readers, *incomplete}) if _may_redraw(step, board, stack)]
    if rows := _preview(step, stacks, source, readers):
        _redraw(step, issue.number, board, rows)


def _may_redraw(step: Step, board: Board, stack: str) -> bool:
    row = board.rows.get(stack)
    if row is None or row.state in WORKING_STATES:
        return False
    return not is_superseded(step, board, stack)


def _preview(step: Step, stack_ids: list[str], source: str, readers: frozenset[str]) -> list[Row]:
    """Return the rows to draw. A dependent that still fails keeps the row that it has."""
    if not stack_ids:
        return []

    stacks = [step.stacks[stack] for stack in stack_ids]
    rows, unknown_rows = [], []
    for row in preview_for_dashboard(step.context, step.job, stacks):
        # A failure says something about a stack only in a job that has its credentials.
        is_conclusive = step.is_only_job and not step.job.is_interrupted()
        if row.state != "preview-failed" or (row.stack in readers and is_conclusive):
            rows.append(row)
        elif row.stack in readers:
            # This row asks for a scan.
            reason = (
                f"The outputs of {source} may have changed, and its job can't preview this stack"
            )
            unknown_rows.append(make_unknown_row(row.stack, row.tool, reason))

    if rows:
        rows = report_rows(step.context, rows, "scan")
    return rows + unknown_rows


def _redraw(step: Step, issue_number: int, initial_board: Board, rows: list[Row]) -> None:
    records = read_stack_records(step, rows)
    notifier = Notifier(step)

    def draw(board: Board) -> Board:
        for row in rows:
            is_current = _is_unchanged(initial_board.rows[row.stack], board.rows.get(row.stack))
            if is_current and not is_superseded(step, board, row.stack):
                board = _replace_row(step, board, row, records.get(row.stack, ()))
                board = notifier.observe(board, row)
        return board

    update_board(step, issue_number, draw)
    notifier.send(issue_number)


def _is_unchanged(initial_row: DashboardRow, current_row: DashboardRow | None) -> bool:
    """Check that no other run has redrawn a row, from a preview that may be newer than ours."""
    if current_row is None:
        return False
    return omit_keys(current_row.marker, "note") == omit_keys(initial_row.marker, "note")


def _replace_row(step: Step, board: Board, row: Row, records: Sequence[Record]) -> Board:
    """Draw a fresh row. Its tick stays only if the hash is the same."""
    old_row = board.rows[row.stack]
    new_row = draw_preview(
        step,
        row,
        records,
        failed=get_earlier_failure(board, row.stack),
        is_pushed=old_row.rule_run == step.run.id and may_deploy_by_rule(step),
    )
    keeps_tick = is_ticked(old_row, new_row.hash)
    board = replace_rows(board, new_row.with_tick(keeps_tick))
    if old_row.has_tick and not keeps_tick:
        board = clear_ticks(step, board, {row.stack: STALE_TICK})
    return board
