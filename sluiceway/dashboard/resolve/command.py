"""``sluiceway resolve``: opens a deployment record for each tick that counts, and clears all other boxes."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace

from sluiceway.dashboard.body import KNOWN_STATES, Board, Tick, cleared, replaced
from sluiceway.dashboard.body.board import is_ticked
from sluiceway.dashboard.commits.freshness import (
    OUTDATED,
    is_superseded,
    outdated_stacks,
    unscanned_stacks,
    unseen_stacks,
)
from sluiceway.dashboard.deployments.approvals import Refusal, review_ticks
from sluiceway.dashboard.deployments.records import (
    Approval,
    Record,
    affordable,
    find_rival,
    matrix_entry,
    open_by_stack,
    open_record,
    read_records,
    set_status,
    working_row,
)
from sluiceway.dashboard.deployments.rules import Rules, checkout_rules, current_rules
from sluiceway.dashboard.errors import DashboardError, GitHubError, NoHistory
from sluiceway.dashboard.github import Issue, State
from sluiceway.dashboard.issue.comments import tell_rerun, tell_stuck, tell_waiting
from sluiceway.dashboard.issue.edit_history import read_ticks
from sluiceway.dashboard.issue.lookup import board_of, closed_dashboard, find_dashboard
from sluiceway.dashboard.issue.writing import comment_on_stacks, with_notes, write
from sluiceway.dashboard.workflow.events import edited_dashboard
from sluiceway.dashboard.workflow.step import Step
from sluiceway.runs.dependencies import transitive_dependencies

UNSCANNED = (
    "The branch is at {}, with changes that bear on it and that no scan has seen. It is scanned first: the tick is "
    "deployed only if its row stays the same."
)
NO_REQUESTS = (
    "GitHub's hourly limit of requests has no room for its deploy now. The first run after {} takes it: to start one, "
    "tick “Scan all stacks now”."
)


@dataclass
class TicksLeft:
    """How many ticks stay: ``waiting`` for other stacks, a scan or the rate limit, or because there was ``no_room``."""

    waiting: int = 0
    no_room: int = 0


def resolve(
    step: Step, most: int, why_no_more: str = "", *, deploys_here: bool = False
) -> TicksLeft:
    """Open up to ``most`` records, and add those that can be applied now to the result's matrix.

    ``why_no_more`` is told to those whose ticks are left for that, unless this job comes back for them. Where GitHub
    stops answering, the records that were opened are in the matrix all the same: the record is what counts, and the
    issue is a cache. ``deploys_here`` says that this job applies the records, so that its time limit counts.
    """
    attempt = step.run.require_attempt()
    issue = _dashboard(step)
    if issue is None:
        return TicksLeft()
    try:
        board, found = read_ticks(step, issue.number)
        _ask_for_scan(step, board)
        records = (
            read_records(step).values() if found.ticks or found.stray or attempt.number > 1 else ()
        )
        ticks = {
            tick.stack: tick
            for tick in found.ticks
            if not _is_left_to_a_later_run(step, board, tick)
        }
        rules = current_rules(step) if ticks else checkout_rules(step)
        approvals, refusals = review_ticks(step, rules, list(ticks.values()), records)
    except NoHistory as error:
        tell_stuck(step.github, step.run, str(error))
        step.lacks_history(error)
        _ask_for_scan(step, board_of(issue))
        return TicksLeft()
    except DashboardError as error:
        tell_stuck(step.github, step.run, f"{error} The tick stays for the next run.")
        raise
    tell_rerun(step, board, records)
    if not (found.ticks or found.stray):
        if not (step.result.deployments or step.result.rescan):
            step.say(
                f"No box is ticked: nothing is deployed. To deploy a stack, tick its row in {issue.url}"
            )
        return TicksLeft()
    ended = {record.id for record in records if not record.open}
    batch = _Batch(step, board, open_by_stack(records), ended, refusals, deploys_here)
    batch.rivals += _opened_by_others(ticks, batch.under_way)
    try:
        batch.take_all(approvals, rules, most, why_no_more)
    finally:
        batch.report()
        try:
            write(step, issue.number, lambda now: batch.draw(now, found.stray))
        finally:
            if notes := {one.stack: one.why for one in refusals if one.comment}:
                comment_on_stacks(step, issue.number, "Not deployed", notes)
            tell_waiting(
                step, issue.number, {ticks[stack]: why for stack, why in batch.waiting.items()}
            )
    return batch.left


def _dashboard(step: Step) -> Issue | None:
    """Return the open dashboard; say so where there is none, or where the event is of another issue."""
    issue, edited, why = find_dashboard(step), edited_dashboard(step.run), ""
    if issue is not None:
        step.result.url = issue.url
        if edited not in (None, issue.number):  # as one that an earlier token opened
            why = f"The issue #{edited} is not the dashboard: {issue.url} is. What is ticked there deploys nothing."
    elif closed := closed_dashboard(step):
        why = f"The dashboard {closed.url} is closed: nothing is deployed from it. A scan opens it again."
    else:
        why = "There is no dashboard yet: the first scan makes it."
    if why:
        step.notice(why)
        tell_stuck(step.github, step.run, why, scan_too=issue is None)
    return issue


def _ask_for_scan(step: Step, board: Board) -> None:
    """Have a scan follow where somebody ticked its box, or where a stack has no row that a preview drew."""
    unseen = unseen_stacks(step, board)
    if unseen:
        step.notice(f"The dashboard lacks a preview of {', '.join(unseen)}: a scan draws it anew.")
    step.result.rescan |= board.rescan or bool(unseen)


def _is_left_to_a_later_run(step: Step, board: Board, tick: Tick) -> bool:
    """Tell, and say, that a tick is on a row of a later commit. It has started a run of its own, which has that."""
    if is_later := is_superseded(step, board, tick.stack):
        step.notice(
            f"{tick.stack} stays ticked: its row is of a later commit than this run. A newer run takes it."
        )
    return is_later


def _opened_by_others(
    ticks: Mapping[str, Tick], under_way: Mapping[str, Record]
) -> Iterator[Record]:
    """Yield the open records of these very ticks. Their rows must name them: a note would use the tick up."""
    for stack, tick in ticks.items():
        record = under_way.get(stack)
        if (
            record
            and tick.by
            and record.approval.tick == (stack, tick.hash, tick.by.at.isoformat())
        ):
            yield record


@dataclass
class _Batch:
    """The records that one ``resolve`` opens. ``under_way`` are all open ones by stack, ``ended`` the ids of the rest.

    ``rivals`` are open records of other runs that came to light: a row names them, by which they are found again.
    ``waiting`` says why stacks stay ticked.
    """

    step: Step
    board: Board
    under_way: dict[str, Record]
    ended: set[int]
    refusals: list[Refusal]
    deploys_here: bool
    opened: list[Record] = field(default_factory=list)
    rivals: list[Record] = field(default_factory=list)
    left: TicksLeft = field(default_factory=TicksLeft)
    waiting: dict[str, str] = field(default_factory=dict)

    def take_all(
        self, approvals: Sequence[Approval], rules: Rules, most: int, why_no_more: str
    ) -> None:
        """Open records for up to ``most`` ticks, and for no more than the hour's requests can see to the end."""
        step = self.step
        unscanned = unscanned_stacks(step, self.board) if approvals else set()
        outdated = outdated_stacks(
            step, {approval.stack: approval.ticked for approval in approvals}
        )
        # Asked once, before the records are paid for: their cost is part of a deploy's.
        room = affordable(step, sum(not record.waiting for record in self.under_way.values()))
        allowance = step.github.allowance()
        for approval in approvals:
            stack = approval.stack
            before = sorted(transitive_dependencies(step.stacks[stack], list(step.stacks.values())))
            if stack in outdated or stack in rules.outdated:
                self._leave(stack, OUTDATED)
            elif unscanned.intersection((stack, *before)):
                step.result.rescan = True
                self._leave(stack, UNSCANNED.format(step.run.sha[:7]))
            elif (
                why := step.time_limit.why_no_deploy(step.stacks[stack])
                if self.deploys_here
                else None
            ):
                self._leave(stack, why)
            elif allowance and len(self.opened) == room:
                self._leave(
                    stack,
                    NO_REQUESTS.format(
                        f"{allowance.until.astimezone(step.settings.zone):%H:%M %Z}"
                    ),
                )
            elif len(self.opened) == most:
                self.left.no_room += 1
                self.waiting |= {stack: why_no_more} if why_no_more else {}
            else:
                self._take(approval, before)

    def _leave(self, stack: str, why: str) -> None:
        self.left.waiting += 1
        self.waiting[stack] = why

    def _take(self, approval: Approval, before: Sequence[str]) -> None:
        """Open a record for a tick, queued behind the records of the stacks ``before`` it."""
        step, stack, rows = self.step, approval.stack, self.board.rows
        behind = {other: self.under_way[other].id for other in before if other in self.under_way}
        stuck = [
            one for one in before if one not in behind and (one not in rows or not rows[one].done)
        ]
        if stuck:
            has_boxes = all(one in rows and rows[one].deployable for one in stuck)
            advice = "tick that too" if has_boxes else "a row without a box says what it lacks"
            self._leave(
                stack, f"It depends on {', '.join(stuck)}, which must be deployed first: {advice}."
            )
        elif record := self._open(replace(approval, behind=behind)):
            # A record that waits links to no run: whichever starts it will own it.
            words = f"Waits for {', '.join(behind)}." if behind else "Its deploy follows."
            step.github.create_status(
                record.id, State.QUEUED, words, "" if behind else step.run.url
            )
            record = replace(
                record,
                state=State.QUEUED,
                owner=None if behind else approval.attempt,
                description=words,
            )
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
        self.refusals.append(
            Refusal(approval.stack, approval.hash, approval.ticker, why, comment=False)
        )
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
            step.say(
                f"{record.stack}: record {record.id}, ticked by {record.approval.ticker}. {record.description}"
            )
        # GitHub shows ten notices of a step, so those that wait for the same share one.
        for why in dict.fromkeys(self.waiting.values()):
            stacks = [stack for stack, own in self.waiting.items() if own == why]
            step.notice(f"{', '.join(stacks)} {'stay' if stacks[1:] else 'stays'} ticked. {why}")
        for one in self.refusals:
            if one.ticker:
                result.refused.append({"stack": one.stack, "ticker": one.ticker, "why": one.why})
            else:
                result.refused.append({"stack": one.stack, "why": one.why})
            step.notice(f"{one.stack}: not deployed. {one.why}")

    def draw(self, board: Board, stray: Sequence[str]) -> Board:
        """Return ``board`` with the rows of the records, and the boxes of refused and ``stray`` ticks cleared."""
        notes = {
            one.stack: one.why
            for one in self.refusals
            if is_ticked(board.rows.get(one.stack), one.hash)
        }
        board = with_notes(self.step, board, notes)
        strays = [board.rows[stack] for stack in stray if stack in board.rows]
        return replaced(
            board,
            *(cleared(row) for row in strays if not row.deployable and row.state in KNOWN_STATES),
            *(
                working_row(self.step, one, board.rows.get(one.stack))
                for one in (*self.opened, *self.rivals)
            ),
        )
