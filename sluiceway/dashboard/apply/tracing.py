"""Traces a deployment record back to a user's tick in the issue's edit history, or to a push.

Any job of the repo can create a record, so its payload proves nothing. The editor and time of an
edit can't be forged, though. A tick belongs to the first record that its row names afterwards.
Records can be deleted but edits can't, so each tick counts only once.

A record by rule has no such proof, and needs none: the gate judges its fresh preview by the default
branch's rules. It is traced to the push that this job runs for, and to the row of that run's scan.

In the lists of edits, the newest comes first.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from sluiceway.dashboard.body import (
    WORKING_STATES,
    Board,
    DashboardRow,
    IssueEdit,
    parse_body,
    replace_rows,
)
from sluiceway.dashboard.body.authorship import SCAN_AND_TICK
from sluiceway.dashboard.body.comparing import HIDDEN, may_be_hidden
from sluiceway.dashboard.body.rows import utf16_length
from sluiceway.dashboard.body.ticks import find_open_tick
from sluiceway.dashboard.deployments.by_rule import may_deploy_by_rule
from sluiceway.dashboard.deployments.records import Approval, Record, draw_record_row
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import Issue
from sluiceway.dashboard.issue.edit_history import MAX_EDITS, get_cached_edits, read_edits
from sluiceway.dashboard.issue.writing import update_board
from sluiceway.dashboard.workflow.step import Step

NO_TICK = "This record can't be traced to a tick."
NO_RULE = "This record can't be traced to a push that deploys by rule."


class Untraced(DashboardError):
    """The history has no tick that the record may deploy. ``detail`` says what it has instead."""

    def __init__(self, message: str, detail: str = "") -> None:
        super().__init__(message)
        self.detail = detail


@dataclass(frozen=True, slots=True)
class TickedRow:
    """A row as its ticker saw it."""

    row: DashboardRow
    body_size: int
    """The size of the largest body that contained the row in this form."""


def trace_to_tick(step: Step, issue: Issue, record: Record) -> TickedRow:
    """Return the row whose tick the record deploys.

    Raises ``Untraced`` if there is none, and another ``DashboardError`` if GitHub can't tell.
    """
    edits = _load_edits(step, issue, record)
    naming_index = _find_naming_edit(edits, record)
    if naming_index is None:
        raise Untraced(NO_TICK, "The dashboard does not name it.")

    earlier_edits = edits[naming_index + 1 :]
    tick, row = _require_matching_tick(record, earlier_edits)
    tick_index = edits.index(tick, naming_index)
    _require_still_valid(record, edits, naming_index=naming_index, tick_index=tick_index)
    if may_be_hidden(tick.body or "", row):
        raise Untraced(HIDDEN, SCAN_AND_TICK)
    _require_dependencies(step, record, parse_body(edits[naming_index].body or ""))

    bodies = [edit.body or "" for edit in earlier_edits if _contains_row(edit, row)]
    return TickedRow(row, body_size=max(map(utf16_length, bodies)))


def trace_to_push(step: Step, issue: Issue, record: Record) -> None:
    """Check that this run opened a record by rule for a row that its scan had marked.

    Raises ``Untraced`` if it did not, and another ``DashboardError`` if GitHub can't tell.
    """
    attempt = step.run.require_attempt()
    expected = Approval.for_rule(record.stack, record.approval.hash, attempt)
    if not may_deploy_by_rule(step) or record.approval != expected or record.sha != step.run.sha:
        raise Untraced(NO_RULE, "It is not from the first attempt of this push's run.")

    edits = get_cached_edits(step, issue)
    if not _follows_marked_row(edits, record):
        edits = _read_edits_until(_follows_marked_row, step, issue, record)

    naming_index = _find_naming_edit(edits, record)
    if naming_index is None or not _follows_marked_row(edits, record):
        raise Untraced(NO_RULE, "No scan of this run has marked its row.")
    _require_dependencies(step, record, parse_body(edits[naming_index].body or ""))


def _follows_marked_row(edits: Sequence[IssueEdit], record: Record) -> bool:
    """Check that the record is the first one that the row names after our bot has marked it."""
    naming_index = _find_naming_edit(edits, record)
    if naming_index is None:
        return False

    for edit in edits[naming_index + 1 :]:
        row = _get_row(edit, record.stack)
        if edit.body is None or (row is not None and row.state in WORKING_STATES):
            return False
        if edit.by_us and row is not None and row.rule_run == str(record.approval.attempt.run):
            return row.hash == record.approval.hash
    return False


def _load_edits(step: Step, issue: Issue, record: Record) -> list[IssueEdit]:
    """Return the edits back to the record's tick, after making sure that a row names the record."""
    edits = get_cached_edits(step, issue)
    if _find_naming_edit(edits, record) is None or not _includes_tick(edits, record):
        edits = _read_edits_until(_includes_tick, step, issue, record)
    if _find_naming_edit(edits, record) is not None:
        return edits

    # The run that opened the record could not write the issue, so that is done now.
    def name_record(board: Board) -> Board:
        return replace_rows(board, draw_record_row(step, record, board.rows.get(record.stack)))

    _require_matching_tick(record, edits)
    update_board(step, issue.number, name_record)
    return _read_edits_until(_includes_tick, step, issue, record)


def _read_edits_until(
    is_enough: Callable[[Sequence[IssueEdit], Record], bool],
    step: Step,
    issue: Issue,
    record: Record,
) -> list[IssueEdit]:
    """Read the newest edits and, if those are not enough, as many as GitHub keeps."""
    edits, complete = read_edits(step, issue)
    if not complete and not is_enough(edits, record):
        edits, _ = read_edits(step, issue, MAX_EDITS)
    return edits


def _includes_tick(edits: Sequence[IssueEdit], record: Record) -> bool:
    naming_index = _find_naming_edit(edits, record)
    earlier_edits = edits if naming_index is None else edits[naming_index + 1 :]
    tick, _ = find_open_tick(earlier_edits, record.stack, record.approval.hash)
    return tick is not None


def _find_naming_edit(edits: Sequence[IssueEdit], record: Record) -> int | None:
    """Return the index of the oldest edit after which the stack's row names the record."""
    for index in reversed(range(len(edits))):
        # This only saves parsing the body.
        if str(record.id) not in (edits[index].body or ""):
            continue
        row = _get_row(edits[index], record.stack)
        if row is not None and row.state in WORKING_STATES and row.deployment == record.id:
            return index
    return None


def _require_matching_tick(
    record: Record, edits: Sequence[IssueEdit]
) -> tuple[IssueEdit, DashboardRow]:
    """Return the edit and row of the tick that is open after ``edits``, if the payload matches."""
    approval = record.approval
    edit, problem = find_open_tick(edits, record.stack, approval.hash)
    if edit is None or edit.body is None:
        raise Untraced(NO_TICK, problem)

    row = parse_body(edit.body).rows[record.stack]
    matches_payload = (
        (edit.editor or "").lower() == approval.ticker.lower()
        and edit.at.isoformat() == approval.ticked_at
        and row.repairs_drift == approval.drift
    )
    if edit.by_bot or not matches_payload:
        raise Untraced(NO_TICK, "The tick in the issue's edit history is another one.")
    return edit, row


def _require_still_valid(
    record: Record, edits: Sequence[IssueEdit], *, naming_index: int, tick_index: int
) -> None:
    """Check that no edit since the tick has voided it.

    Otherwise a job could hide a tick or its record from our runs, and bring it back when the stack
    has the same hash again.
    """
    later_edits = edits[:tick_index]
    if any(edit.body is None for edit in later_edits):
        raise Untraced(NO_TICK, "A later edit was removed from the history.")

    ticker = edits[tick_index].editor
    rows = [_get_row(edit, record.stack) for edit in edits]
    known_record_ids = {row.deployment for row in rows[naming_index:] if row is not None}
    for index, edit in enumerate(later_edits):
        row, previous_row = rows[index], rows[index + 1]
        if row is None:
            continue

        is_working = row.state in WORKING_STATES
        if is_working and row.deployment not in known_record_ids:
            raise Untraced(NO_TICK, "A later record has taken its row.")
        if edit.by_us and not is_working and row.hash != record.approval.hash:
            raise Untraced(NO_TICK, "Its row has shown something else since.")

        # A user other than the ticker may just have saved a page from before the tick.
        saw_tick = edit.editor == ticker or (previous_row is not None and previous_row.ticked)
        left_unticked = row.deployable and not row.ticked
        if index < naming_index and not edit.by_bot and saw_tick and left_unticked:
            raise Untraced(NO_TICK, "The tick was taken back.")


def _require_dependencies(step: Step, record: Record, board: Board) -> None:
    """Check that each dependency was deployed, or about to be, when the record was opened."""
    for stack in step.get_dependencies(record.stack):
        row = board.rows.get(stack)
        if row is not None:
            is_awaited = stack in record.approval.behind
            is_under_way = row.state in WORKING_STATES or row.ticked
            if row.unblocks_dependents or (is_awaited and is_under_way):
                continue
        raise Untraced(f"It depends on {stack}, which must be deployed first.")


def _contains_row(edit: IssueEdit, row: DashboardRow) -> bool:
    other = _get_row(edit, row.stack)
    return other is not None and other.hash == row.hash and other.short == row.short


def _get_row(edit: IssueEdit, stack: str) -> DashboardRow | None:
    return parse_body(edit.body or "").rows.get(stack)
