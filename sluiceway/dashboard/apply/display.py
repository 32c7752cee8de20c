"""Updates the dashboard after a deploy: the stack's row, comments, and the rows of dependents."""

from dataclasses import dataclass
from datetime import datetime

from sluiceway.commands.reporting import report
from sluiceway.dashboard.body import (
    Board,
    FailedDeploy,
    RecentDeploy,
    add_recent_deploys,
    clear_tick,
    draw_row,
    replace_rows,
)
from sluiceway.dashboard.commits.freshness import SUPERSEDED, is_superseded, make_unknown_row
from sluiceway.dashboard.deployments.records import Record
from sluiceway.dashboard.github import Issue
from sluiceway.dashboard.issue.comments import REFUSED_HEADING, comment_on_stacks, post_comment
from sluiceway.dashboard.issue.lookup import find_dashboard, parse_issue
from sluiceway.dashboard.issue.writing import sign_note, update_board
from sluiceway.dashboard.scan.command import preview_for_dashboard
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.rows import Outcome, Row
from sluiceway.model.text import message_to_markdown, to_code_span


@dataclass(frozen=True, slots=True)
class DeployResult:
    """How a deploy ended. Each of the last three fields is empty unless it ended that way."""

    record: Record
    outcome: Outcome
    row: Row
    """The row that the dashboard should show now."""
    move_cause: str
    failure: str
    refusal: str


def show_result(step: Step, issue: Issue, result: DeployResult, ended_at: datetime) -> None:
    """Redraw the stack's row, and add a comment if the deploy was refused or its hash had moved."""
    if issue.closed_at is not None:
        step.notice("There is no open dashboard to show this on.")
        return

    step.result.url = issue.url
    update_board(step, issue.number, lambda board: _draw_result(step, board, result, ended_at))
    if result.refusal:
        comment_on_stacks(
            step, issue.number, REFUSED_HEADING, {result.record.stack: result.refusal}
        )
    if result.outcome == "moved":
        _comment_on_move(step, issue, result)


def _draw_result(step: Step, board: Board, result: DeployResult, ended_at: datetime) -> Board:
    stack, run_id = result.record.stack, step.run.id
    row = result.row
    if is_superseded(step, board, stack):
        row = make_unknown_row(stack, row.tool, SUPERSEDED)

    failed = None
    if result.outcome in ("moved", "refused"):
        # Nothing was deployed, so an earlier failure is still the last deploy.
        failed = _get_earlier_failure(board, stack)
    elif result.failure:
        failed = FailedDeploy(ended_at, run_id, result.failure)
    drawn = draw_row(row, step.settings, preview_url=step.run.url, failed=failed)

    if result.outcome == "moved":
        note = (
            "What was ticked is no longer what a deploy would do: it was not deployed. "
            f"{result.move_cause}"
        )
        drawn = clear_tick(drawn, sign_note(note.rstrip(), run_id))
    if result.refusal:
        drawn = clear_tick(drawn, sign_note(f"{result.refusal} Nothing was deployed.", run_id))
    if result.outcome == "deployed":
        deploy = RecentDeploy(stack, ended_at, result.record.approval.ticker, run_id)
        board = add_recent_deploys(board, deploy)
    return replace_rows(board, drawn)


def _comment_on_move(step: Step, issue: Issue, result: DeployResult) -> None:
    record = result.record
    summary = "was not deployed: what a deploy would do is no longer what was ticked."
    parts = [to_code_span(record.stack), summary]
    if result.move_cause:
        parts.append(message_to_markdown(result.move_cause))
    parts.append("Its row shows its current state.")
    parts.append(f"([run {step.run.id}]({step.run.url}), record {record.id})")
    post_comment(step, issue.number, " ".join(parts), plain_text=f"{record.stack} {summary}")


def retry_failed_dependents(step: Step, deployed_stack: str) -> None:
    """Preview dependents again whose preview failed. The deploy may have created what they lack."""
    dependents = [stack for stack in step.stacks if deployed_stack in step.get_dependencies(stack)]
    issue = find_dashboard(step) if dependents else None
    if issue is None:
        return

    board = parse_issue(issue)
    stacks = [step.stacks[stack] for stack in dependents if _has_failed_preview(step, board, stack)]
    if not stacks:
        return

    previews = preview_for_dashboard(step.context, step.job, stacks)
    rows = [row for row in previews if row.state != "preview-failed"]
    if rows:
        report(step.context, rows, "scan")
        update_board(step, issue.number, lambda current: _replace_failed_rows(step, current, rows))


def _replace_failed_rows(step: Step, board: Board, rows: list[Row]) -> Board:
    for row in rows:
        if _has_failed_preview(step, board, row.stack):
            failed = _get_earlier_failure(board, row.stack)
            drawn = draw_row(row, step.settings, preview_url=step.run.url, failed=failed)
            board = replace_rows(board, drawn)
    return board


def _has_failed_preview(step: Step, board: Board, stack: str) -> bool:
    """Check that the stack's preview failed, and that this checkout may redraw its row."""
    row = board.rows.get(stack)
    if row is None or row.state != "preview-failed":
        return False
    return not is_superseded(step, board, stack)


def _get_earlier_failure(board: Board, stack: str) -> FailedDeploy | None:
    row = board.rows.get(stack)
    return row.failed.without_reason() if row and row.failed else None
