"""Updates the dashboard after a deploy: the stack's row, and comments."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime

from sluiceway.dashboard.body import (
    Board,
    FailedDeploy,
    add_recent_deploys,
    clear_tick,
    replace_rows,
)
from sluiceway.dashboard.commits.freshness import SUPERSEDED, is_superseded, make_unknown_row
from sluiceway.dashboard.deployments.records import (
    Record,
    group_by_stack,
    make_recent_deploy,
    read_records,
)
from sluiceway.dashboard.errors import GitHubError
from sluiceway.dashboard.github import Issue
from sluiceway.dashboard.issue.comments import REFUSED_HEADING, comment_on_stacks, post_comment
from sluiceway.dashboard.issue.notifications import Notifier
from sluiceway.dashboard.issue.previews import draw_preview
from sluiceway.dashboard.issue.writing import sign_note, update_board
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.rows import Outcome, Row
from sluiceway.model.text import message_to_markdown, to_code_span


@dataclass(frozen=True, slots=True)
class DeployResult:
    """How a deploy ended. Each of its strings is empty unless it ended that way."""

    record: Record
    outcome: Outcome
    row: Row
    """The row that the dashboard should show now."""
    move_cause: str
    failure: str
    refusal: str
    is_overtaken: bool = False
    """True if a deploy by rule was left to a later push, which is no failure."""


def show_result(step: Step, issue: Issue, result: DeployResult, ended_at: datetime) -> None:
    """Redraw the stack's row, and add a comment if the deploy was refused or its hash had moved."""
    if issue.closed_at is not None:
        step.notice("There is no open dashboard to show this on.")
        return

    step.result.url = issue.url
    records = read_stack_records(step, [result.row]).get(result.record.stack, [])
    notifier = Notifier(step)

    def draw(board: Board) -> Board:
        board = _draw_result(step, board, result, records, ended_at)
        return notifier.observe(board, result.row, result.failure)

    update_board(step, issue.number, draw)
    notifier.send(issue.number)
    if result.refusal and not result.is_overtaken:
        comment_on_stacks(
            step, issue.number, REFUSED_HEADING, {result.record.stack: result.refusal}
        )
    if result.outcome == "moved":
        _comment_on_move(step, issue, result)


def _draw_result(
    step: Step, board: Board, result: DeployResult, records: Sequence[Record], ended_at: datetime
) -> Board:
    stack, run_id = result.record.stack, step.run.id
    row = result.row
    if is_superseded(step, board, stack):
        row = make_unknown_row(stack, row.tool, SUPERSEDED)

    failed = None
    if result.outcome in ("moved", "refused"):
        # Nothing was deployed, so an earlier failure is still the last deploy.
        failed = get_earlier_failure(board, stack)
    elif result.failure:
        failed = FailedDeploy(ended_at, run_id, result.failure)
    drawn = draw_preview(step, row, records, failed=failed)

    if result.outcome == "moved":
        note = (
            f"What was {_get_approval_verb(result)} is no longer what a deploy would do: "
            f"it was not deployed. {result.move_cause}"
        )
        drawn = clear_tick(drawn, sign_note(note.rstrip(), run_id))
    if result.refusal:
        drawn = clear_tick(drawn, sign_note(f"{result.refusal} Nothing was deployed.", run_id))
    if result.outcome == "deployed":
        board = add_recent_deploys(board, make_recent_deploy(result.record, ended_at, run_id))
    return replace_rows(board, drawn)


def _get_approval_verb(result: DeployResult) -> str:
    return "allowed by rule" if result.record.approval.by_rule else "ticked"


def _comment_on_move(step: Step, issue: Issue, result: DeployResult) -> None:
    record = result.record
    verb = _get_approval_verb(result)
    summary = f"was not deployed: what a deploy would do is no longer what was {verb}."
    parts = [to_code_span(record.stack), summary]
    if result.move_cause:
        parts.append(message_to_markdown(result.move_cause))
    parts.append("Its row shows its current state.")
    parts.append(f"([run {step.run.id}]({step.run.url}), record {record.id})")
    post_comment(step, issue.number, " ".join(parts), plain_text=f"{record.stack} {summary}")


def get_earlier_failure(board: Board, stack: str) -> FailedDeploy | None:
    row = board.rows.get(stack)
    return row.failed.without_reason() if row and row.failed else None


def read_stack_records(step: Step, rows: Iterable[Row]) -> dict[str, list[Record]]:
    """Return the records by stack if a row is pending. Rows are drawn even if that fails."""
    if any(row.state == "pending" and row.outcome != "deployed" for row in rows):
        with suppress(GitHubError):
            return group_by_stack(read_records(step))
    return {}
