"""Opens the records of the rows that this run's scan has marked for a deploy by rule.

Any job can write such a mark. So it only says where to look, and ``apply`` decides.
"""

from sluiceway.dashboard.body import WORKING_STATES, Board, DashboardRow, replace_rows
from sluiceway.dashboard.commits.freshness import find_outdated_stacks
from sluiceway.dashboard.deployments.by_rule import LATER_COMMIT, may_deploy_by_rule
from sluiceway.dashboard.deployments.records import (
    Approval,
    count_affordable_deploys,
    draw_record_row,
    get_open_records,
    read_records,
)
from sluiceway.dashboard.deployments.rules import read_current_rules
from sluiceway.dashboard.issue.lookup import find_dashboard, parse_issue
from sluiceway.dashboard.issue.writing import explain_lost_ticks, update_board
from sluiceway.dashboard.resolve.batch import Batch
from sluiceway.dashboard.workflow.step import Step

_OUT_OF_TIME = "The job is too near its time limit."
_RATE_LIMITED = "GitHub's hourly limit of requests has no room for its deploy."


def open_rule_records(step: Step, limit: int) -> None:
    """Open records, and add them to the result's matrix until that has ``limit`` entries.

    A stack whose dependency is still to be deployed gets no record yet. A later call takes it.
    """
    issue = find_dashboard(step) if may_deploy_by_rule(step) else None
    board = parse_issue(issue)
    rows = list_marked_rows(step, board)
    if issue is None or not rows:
        return

    opener = _Opener(step, board)
    try:
        opener.open_records(rows, limit - len(step.result.matrix))
    finally:
        # Even if GitHub stops responding, the records that were opened must reach the matrix.
        opener.batch.report_records()
        for stack, note in opener.notes.items():
            step.notice(f"{stack}: {note}")
        update_board(step, issue.number, opener.draw, cached_issue=issue)


def list_marked_rows(step: Step, board: Board) -> list[DashboardRow]:
    """Return the rows that this run may deploy by rule. A tick on one takes precedence."""
    if board.root is None:
        return []
    return [
        row
        for row in board.rows.values()
        if row.rule_run == step.run.id
        and row.deployable
        and not row.ticked
        and row.stack in step.stacks
    ]


class _Opener:
    """Opens the records of marked rows, and notes why a row needs a tick instead."""

    def __init__(self, step: Step, board: Board) -> None:
        self._step = step
        self._board = board
        self._attempt = step.run.require_attempt()
        self._records = read_records(step).values()
        self._locked_stacks = get_open_records(self._records).keys()

        self.batch = Batch(step, board, self._records, ())
        self.notes: dict[str, str] = {}
        """Why stacks are not deployed by rule."""

    def open_records(self, rows: list[DashboardRow], limit: int) -> None:
        step = self._step
        skipped_stacks = self._list_tried_stacks().union(self._locked_stacks)
        rows = [row for row in rows if row.stack not in skipped_stacks]
        # Dependencies come first, so that a note on one is known for its dependents.
        rows.sort(key=lambda row: len(step.get_dependencies(row.stack)))

        rules = read_current_rules(step)
        outdated = find_outdated_stacks(step, {row.stack for row in rows}) | rules.outdated
        affordable = count_affordable_deploys(step, running=len(self._locked_stacks))

        for row in rows:
            awaited = self._list_undeployed_dependencies(row.stack)
            if row.stack in outdated:
                self._decline(row, LATER_COMMIT)
            elif refusal := rules.check_auto_deploy(step.stacks[row.stack]):
                self._decline(row, refusal)
            elif stuck := [stack for stack in awaited if not self._is_under_way(stack)]:
                names = ", ".join(stuck)
                self._decline(row, f"It depends on {names}, which must be deployed first.")
            elif awaited or len(self.batch.opened) >= limit:
                # The row stays marked, for a later call.
                continue
            elif self.batch.check_time_limit(row.stack):
                self._decline(row, _OUT_OF_TIME)
            elif len(self.batch.opened) == affordable:
                self._decline(row, _RATE_LIMITED)
            else:
                approval = Approval.for_rule(row.stack, row.hash or "", self._attempt)
                self.batch.queue(approval, dependencies=())

    def draw(self, board: Board) -> Board:
        """Add the notes to the rows that are still marked, and draw the rows of the records."""
        marked = {row.stack for row in list_marked_rows(self._step, board)}
        notes = {stack: note for stack, note in self.notes.items() if stack in marked}
        board = explain_lost_ticks(self._step, board, notes)

        for record in (*self.batch.opened, *self.batch.adopted):
            row = draw_record_row(self._step, record, board.rows.get(record.stack))
            board = replace_rows(board, row)
        return board

    def _decline(self, row: DashboardRow, reason: str) -> None:
        self.notes[row.stack] = f"Not deployed by rule, so it needs a tick. {reason}"

    def _list_tried_stacks(self) -> set[str]:
        """Return the stacks for which this attempt has already opened a record by rule."""
        return {
            record.stack
            for record in self._records
            if record.approval.by_rule and record.approval.attempt == self._attempt
        }

    def _list_undeployed_dependencies(self, stack: str) -> list[str]:
        undeployed = []
        for dependency in self._step.get_dependencies(stack):
            row = self._board.rows.get(dependency)
            if row is None or not row.unblocks_dependents or dependency in self._locked_stacks:
                undeployed.append(dependency)
        return undeployed

    def _is_under_way(self, stack: str) -> bool:
        """Check whether a dependency may still be deployed without a further tick."""
        row = self._board.rows.get(stack)
        if row is None:
            return False
        is_marked = row.rule_run == self._step.run.id and stack not in self.notes
        return is_marked or row.has_tick or row.state in WORKING_STATES
