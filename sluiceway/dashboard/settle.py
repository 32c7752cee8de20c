"""``sluiceway settle``: results for records whose run never gave one, and the start of those that waited."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime

from sluiceway.commands.github_run import Attempt
from sluiceway.dashboard.age import age, passed
from sluiceway.dashboard.body import (
    Board,
    DashboardRow,
    FailedDeploy,
    OpenReason,
    Recent,
    draw,
    parse,
    replaced,
    with_recent,
)
from sluiceway.dashboard.body.rows import WORKING
from sluiceway.dashboard.errors import sure
from sluiceway.dashboard.github import NotFound, State
from sluiceway.dashboard.issue import find
from sluiceway.dashboard.records import Standing, all_standing, one_standing, tell, working_row
from sluiceway.dashboard.result import Go
from sluiceway.dashboard.step import Desk
from sluiceway.dashboard.tickers import Doorkeeper
from sluiceway.dashboard.writing import write
from sluiceway.model.rows import Row

DIED = "The run ended without a result: how far the deploy came can't be told."
NEVER = "The run ended before the deploy began. Nothing was deployed."


@dataclass
class Settled:
    """``started`` are the records to apply now: those that waited, and whose turn has come."""

    started: list[Standing] = field(default_factory=list)

    @property
    def matrix(self) -> tuple[Go, ...]:
        """The records to apply now."""
        return tuple(Go(one.id, one.ticket.stack) for one in self.started)


@dataclass
class _Runs:
    """Asks GitHub about each attempt of a run once."""

    desk: Desk
    _ended: dict[Attempt, datetime | None] = field(default_factory=dict)

    def ended(self, attempt: Attempt) -> datetime | None:
        """Return when an attempt ended, at the latest; None of one that goes on. Raises ``Halt``.

        One that GitHub no longer has is over.
        """
        if attempt == self.desk.facts.attempt:
            return None
        if attempt not in self._ended:
            run = self.desk.github.run(attempt.run, attempt=attempt.number)
            if isinstance(run, NotFound):
                self._ended[attempt] = self.desk.now()
            else:
                self._ended[attempt] = sure(run).updated_at if sure(run).over else None
        return self._ended[attempt]


def settle(desk: Desk, most: int | None = None) -> Settled:
    """Give results to the records whose run is over, end or start those that wait, and mend the rows of all.

    No more than ``most`` are started. Raises ``Halt`` where GitHub gives no answer.
    """
    desk.facts.needed()
    issue = find(desk).issue
    before = parse(issue.body) if issue else Board()
    known = with_shown(desk, before, all_standing(desk))
    own = age(desk, before, desk.facts.sha)
    records = {number: one for number, one in known.items() if one is not None}
    settled, door = Settled(), Doorkeeper(desk)
    try:
        end_dead(desk, records)
        for one in sorted(records.values(), key=lambda one: one.id):
            is_ours = one.waiting and own.tells(one.ticket.stack)
            if is_ours and (most is None or len(settled.started) < most):
                _move_on(desk, door, records, settled, one)
    finally:
        desk.result.matrix.extend(settled.matrix)
    if issue is not None:
        desk.result.url = issue.url
        write(desk, issue.number, lambda board: mended(desk, board, {**known, **records}, before))
    return settled


def end_dead(desk: Desk, records: dict[int, Standing]) -> None:
    """End the records whose run is over; ``records`` has them as they stand afterwards."""
    runs = _Runs(desk)
    for one in sorted(records.values(), key=lambda one: one.id):
        if not one.open or one.owner is None or not runs.ended(one.owner):
            continue
        # It may have got its result since it was read. Now that its run is over, nobody gives it one any more.
        now = one_standing(desk, one.id)
        if now is None:
            continue
        records[one.id] = now
        if not now.open and now.state is not None:  # a claim that came too late stands over it
            sure(desk.github.create_status(now.id, now.state, description=now.description, log_url=now.page))
        elif now.owner is not None and (at := runs.ended(now.owner)):
            if now.state is State.IN_PROGRESS:
                _end(desk, records, replace(now, since=at), State.ERROR, DIED)
            else:
                _end(desk, records, now, State.ERROR, NEVER)


def _move_on(desk: Desk, door: Doorkeeper, records: dict[int, Standing], settled: Settled, one: Standing) -> None:
    """End a waiting record where a stack before it failed, start it where all were deployed.

    Who ticked it may have lost the right to since: that is asked once more.
    """
    stack = desk.stacks.get(one.ticket.stack)
    if stack is None:
        _end(desk, records, one, State.ERROR, "There is no such stack any more. Nothing was deployed.")
        return
    before = {stack: records.get(number) or one_standing(desk, number) for stack, number in one.ticket.behind.items()}
    failed = [stack for stack, other in before.items() if other is None or other.failed]
    if failed:
        words = f"{', '.join(sorted(failed))}, which it depends on, was not deployed. Nothing was deployed."
        _end(desk, records, one, State.FAILURE, words)
    elif all(other is not None and other.succeeded for other in before.values()):
        if why := door.refusal_of(one.ticket.ticker, stack):
            _end(desk, records, one, State.ERROR, f"{why} Nothing was deployed.")
            return
        _start(desk, records, settled, one)


def _start(desk: Desk, records: dict[int, Standing], settled: Settled, one: Standing) -> None:
    """Start a waiting record, unless another run has: of several, the first start decides whose it is."""
    now = one_standing(desk, one.id)
    if now is not None and now.waiting:
        sure(tell(desk, one.id, State.QUEUED, "Its deploy follows."))
        now = one_standing(desk, one.id)
    if now is None:
        return
    records[one.id] = now
    if now.state is State.QUEUED and now.owner == desk.facts.needed():
        settled.started.append(now)
        _note(desk, now, "queued")
        desk.say(f"{now.ticket.stack}: record {now.id} waits no longer. {now.description}")


def _end(desk: Desk, records: dict[int, Standing], one: Standing, state: State, words: str) -> None:
    sure(tell(desk, one.id, state, words))
    ended = replace(one, state=state, description=words)
    records[one.id] = ended
    _note(desk, ended, "failed" if state is State.FAILURE else "error")
    desk.notice(f"{one.ticket.stack}: record {one.id} ended. {words}")


def _note(desk: Desk, one: Standing, outcome: str) -> None:
    desk.result.deployments.append(
        {
            "deployment": one.id,
            "stack": one.ticket.stack,
            "hash": one.ticket.hash,
            "ticker": one.ticket.ticker,
            "outcome": outcome,  # type: ignore[typeddict-item]  # one of its words
            "note": one.description,
        }
    )


Known = Mapping[int, Standing | None]
"""Records by id; None where there is no such record."""


def with_shown(desk: Desk, board: Board, records: Mapping[int, Standing]) -> dict[int, Standing | None]:
    """Return ``records`` with those that rows show as open and of which more has to be asked.

    They are too old to be among them, or inactive, which anybody can have made them before they had a result.
    """
    shown = {row.deployment for row in board.rows.values() if row.state in WORKING and row.deployment}
    known = {number for number, one in records.items() if one.state is not State.INACTIVE}
    return {**records, **{number: one_standing(desk, number) for number in sorted(shown - known)}}


def open_by_stack(records: Iterable[Standing]) -> dict[str, Standing]:
    """Return the open record of each stack; of several, which only a race leaves for a moment, the oldest."""
    found: dict[str, Standing] = {}
    for one in sorted(records, key=lambda one: one.id, reverse=True):
        if one.open:
            found[one.ticket.stack] = one
    return found


def mended(desk: Desk, board: Board, records: Known, before: Board) -> Board:
    """Return the board with the rows of open records drawn, and those redrawn whose record is no longer open.

    A row of a record that was opened since ``records`` were read stays as it is, and so does one that somebody drew
    since: ``before`` is the board as it was before that.
    """
    under_way = open_by_stack(one for one in records.values() if one)
    for stack, one in under_way.items():
        old = board.rows.get(stack)
        row = working_row(desk, one, old)
        then = before.rows.get(stack)
        is_anew = old is not None and old.state not in WORKING and (then is None or then.marker != old.marker)
        if not is_anew and (old is None or (old.state, old.deployment) != (row.state, row.deployment)):
            board = replaced(board, row)
    for row in board.rows.values():
        known = row.deployment is None or row.deployment in records
        if row.state in WORKING and row.stack not in under_way and known:
            board = _redrawn(desk, board, row, records.get(row.deployment or 0))
    return board


def _redrawn(desk: Desk, board: Board, row: DashboardRow, one: Standing | None) -> Board:
    """Return the board with the row of a stack that nobody deploys any more, without a fresh preview of it."""
    stack = desk.stacks.get(row.stack)
    tool = stack.tool if stack else ""
    if one is not None and one.succeeded:
        board = with_recent(board, Recent(row.stack, one.since, one.ticket.ticker, one.run))
        is_passed = not age(desk, board, one.sha).tells(row.stack)
        fresh = passed(row.stack, tool) if is_passed else Row(row.stack, tool, "in-sync", outcome="deployed")
        return replaced(board, draw(fresh, desk.settings))
    why = one.description if one is not None else "Its deployment record is gone."
    failed = FailedDeploy(one.since, one.run, why) if one is not None else row.failed
    reason = OpenReason("preparation-failed", why.rstrip("."), "The next scan draws this row anew.")
    return replaced(board, draw(Row(row.stack, tool, "preview-failed", reason=reason), desk.settings, failed=failed))
