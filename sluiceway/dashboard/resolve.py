"""``sluiceway resolve``: opens a deployment record for each tick that counts, and clears all other boxes."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from sluiceway.dashboard.approvals import Refusal, review_ticks
from sluiceway.dashboard.body import KNOWN_STATES, Board, cleared, replaced
from sluiceway.dashboard.body.board import is_ticked
from sluiceway.dashboard.edit_history import read_ticks
from sluiceway.dashboard.errors import GitHubError
from sluiceway.dashboard.github import Issue, State
from sluiceway.dashboard.issue import closed_dashboard, find_dashboard
from sluiceway.dashboard.records import (
    Approval,
    Record,
    find_rival,
    matrix_entry,
    open_by_stack,
    open_record,
    read_records,
    set_status,
    working_row,
)
from sluiceway.dashboard.scope import is_superseded
from sluiceway.dashboard.step import Step
from sluiceway.dashboard.writing import comment_on_stacks, with_notes, write
from sluiceway.runs.dependencies import dependencies

_DEPLOYED = ("in-sync", "drift")
"""The states of a stack that holds nobody back: all that its code says is deployed (decision 0110)."""


@dataclass
class TicksLeft:
    """How many ticks stay: ``waiting`` for stacks that nobody deploys yet, or because there was ``no_room``."""

    waiting: int = 0
    no_room: int = 0


def resolve(step: Step, most: int) -> TicksLeft:
    """Open up to ``most`` records, and add those that can be applied now to the result's matrix.

    Where GitHub stops answering, the records that were opened are in the matrix all the same: the record is what
    counts, and the issue is a cache.
    """
    step.run.require_attempt()
    issue = _dashboard(step)
    if issue is None:
        return TicksLeft()
    board, found = read_ticks(step, issue.number)
    step.result.rescan = board.rescan
    if not (found.ticks or found.stray):
        return TicksLeft()
    ticks = []
    for tick in found.ticks:
        if is_superseded(step, board, tick.stack):
            step.notice(f"{tick.stack} stays ticked: its row is of a later commit than this run. A newer run takes it.")
        else:
            ticks.append(tick)
    records = read_records(step).values()
    approvals, refusals = review_ticks(step, ticks, records)
    batch = _Batch(step, board, open_by_stack(records), {one.id for one in records if not one.open}, refusals)
    try:
        for done, approval in enumerate(approvals):
            if len(batch.opened) == most:
                batch.left.no_room = len(approvals) - done
                break
            batch.take(approval)
    finally:
        batch.report()
        try:
            write(step, issue.number, lambda now: batch.draw(now, found.stray))
        finally:
            if notes := {one.stack: one.why for one in refusals if one.comment}:
                comment_on_stacks(step, issue.number, "Not deployed", notes)
    return batch.left


def _dashboard(step: Step) -> Issue | None:
    """Return the open dashboard; say so where there is none, or where the event is of another issue."""
    issue = find_dashboard(step)
    if issue is None:
        if closed := closed_dashboard(step):
            step.notice(f"The dashboard {closed.url} is closed: nothing is deployed from it. A scan opens it again.")
        else:
            step.notice("There is no dashboard yet: the first scan makes it.")
        return None
    step.result.url = issue.url
    edited = step.run.payload.get("issue")
    other = edited.get("number") if isinstance(edited, dict) else None
    if isinstance(other, int) and other != issue.number:  # as one that an earlier token opened
        step.notice(f"The issue #{other} is not the dashboard: {issue.url} is. What is ticked there deploys nothing.")
    return issue


@dataclass
class _Batch:
    """The records that one ``resolve`` opens. ``under_way`` are all open ones by stack, ``ended`` the ids of the rest.

    ``rivals`` are open records of other runs that came to light: a row names them, by which they are found again.
    """

    step: Step
    board: Board
    under_way: dict[str, Record]
    ended: set[int]
    refusals: list[Refusal]
    opened: list[Record] = field(default_factory=list)
    rivals: list[Record] = field(default_factory=list)
    left: TicksLeft = field(default_factory=TicksLeft)

    def take(self, approval: Approval) -> None:
        """Open a record for a tick, queued behind the records of the stacks that it depends on."""
        step, stack, rows = self.step, approval.stack, self.board.rows
        before = sorted(dependencies(step.stacks[stack], list(step.stacks.values())))
        behind = {other: self.under_way[other].id for other in before if other in self.under_way}
        stuck = [one for one in before if one not in behind and (one not in rows or rows[one].state not in _DEPLOYED)]
        if stuck:
            self.left.waiting += 1
            step.notice(f"{stack} stays ticked: it depends on {', '.join(stuck)}, which must be deployed.")
        elif record := self._open(replace(approval, behind=behind)):
            # A record that waits links to no run: whichever starts it will own it.
            words = f"Waits for {', '.join(behind)}." if behind else "Its deploy follows."
            step.github.create_status(record.id, State.QUEUED, words, "" if behind else step.run.url)
            record = replace(record, state=State.QUEUED, owner=None if behind else approval.attempt, description=words)
            self.under_way[stack] = record
            self.opened.append(record)

    def _open(self, approval: Approval) -> Record | None:
        """Open a record; None where another run was quicker."""
        record = open_record(self.step, approval)
        rival = find_rival(self.step, record, self.ended)
        if rival is None:
            return record
        # Where an answer was lost and GitHub listed the record too late, we made it twice.
        is_own = rival.state is None and rival.approval == approval
        twice = f"This record was made twice; {rival.id} is the one that counts."
        with suppress(GitHubError):  # without a status nothing deploys it, and `settle` ends it
            words = twice if is_own else f"Another run took this tick (record {rival.id})."
            set_status(self.step, record, State.ERROR, words)
        if is_own:
            return rival
        why = "Another run took this tick."
        self.refusals.append(Refusal(approval.stack, approval.hash, approval.ticker, why, comment=False))
        if rival.open:
            self.under_way[approval.stack] = rival
            self.rivals.append(rival)
        return None

    def report(self) -> None:
        """Add the records and refusals to the result and to the log."""
        step, result = self.step, self.step.result
        for record in self.opened:
            if not record.waiting:
                result.matrix.append(matrix_entry(step, record))
            result.deployments.append(record.document("waiting" if record.waiting else "queued"))
            step.say(f"{record.stack}: record {record.id}, ticked by {record.approval.ticker}. {record.description}")
        for one in self.refusals:
            if one.ticker:
                result.refused.append({"stack": one.stack, "ticker": one.ticker, "why": one.why})
            else:
                result.refused.append({"stack": one.stack, "why": one.why})
            step.notice(f"{one.stack}: not deployed. {one.why}")

    def draw(self, board: Board, stray: Sequence[str]) -> Board:
        """Return ``board`` with the rows of the records, and the boxes of refused and ``stray`` ticks cleared."""
        notes = {one.stack: one.why for one in self.refusals if is_ticked(board.rows.get(one.stack), one.hash)}
        board = with_notes(self.step, board, notes)
        strays = [board.rows[stack] for stack in stray if stack in board.rows]
        return replaced(
            board,
            *(cleared(row) for row in strays if not row.deployable and row.state in KNOWN_STATES),
            *(working_row(self.step, one, board.rows.get(one.stack)) for one in (*self.opened, *self.rivals)),
        )
