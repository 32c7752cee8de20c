"""``sluiceway resolve``: from ticks to deployment records."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.dashboard import approvals, edit_history
from sluiceway.dashboard.age import age
from sluiceway.dashboard.approvals import Granted, Refused, Waits
from sluiceway.dashboard.body import KNOWN_STATES, Board, Tick, cleared, parse, replaced
from sluiceway.dashboard.errors import sure
from sluiceway.dashboard.github import Issue, State
from sluiceway.dashboard.issue import the_open
from sluiceway.dashboard.records import Standing, Ticket, all_standing, opened, rival, tell, working_row
from sluiceway.dashboard.result import Go
from sluiceway.dashboard.step import Desk
from sluiceway.dashboard.writing import STALE, comment, signed, with_notes, write


@dataclass
class Resolved:
    """What came of the ticks. ``opened`` are the records of this run.

    ``waits`` are the ticks that stay for others, ``more`` how many stay because there was no room for them.
    ``rivals`` are open records of other runs that came to light: a row names them, by which they are found again.
    """

    opened: list[Standing] = field(default_factory=list)
    refused: list[Refused] = field(default_factory=list)
    waits: list[Waits] = field(default_factory=list)
    rivals: list[Standing] = field(default_factory=list)
    stray: tuple[str, ...] = ()
    rescan: bool = False
    more: int = 0

    @property
    def matrix(self) -> tuple[Go, ...]:
        """The records to apply now."""
        return tuple(Go(one.id, one.ticket.stack) for one in self.opened if not one.waiting)


def resolve(desk: Desk, most: int | None = None) -> Resolved:
    """Open a record for each tick of somebody who may, clear the boxes of all others, and say why.

    No more than ``most`` are opened; the ticks beyond stay for a later run.

    Raises ``Halt`` where GitHub gives no answer: before the first record was opened nothing is deployed at all. After
    it, what was opened is in the result's matrix all the same: the record is what counts, the issue a cache.
    """
    desk.facts.needed()
    issue = the_open(desk)
    if issue is None:
        return Resolved()
    _say_which(desk, issue)
    reading = edit_history.read(desk, issue.number)
    _recover(desk, issue, reading)
    reading = edit_history.read(desk, issue.number)
    board = parse(reading.body)
    found = Resolved(stray=reading.ticks.stray, rescan=board.rescan)
    desk.result.rescan = board.rescan
    if reading.ticks.ticks or reading.ticks.stray:
        _settle_ticks(desk, issue, board, _timely(desk, board, reading.ticks.ticks), found, most)
    return found


def _say_which(desk: Desk, issue: Issue) -> None:
    """Say so where somebody edited another issue than the dashboard, as one that an earlier token opened."""
    edited = desk.facts.payload.get("issue")
    other = edited.get("number") if isinstance(edited, dict) else None
    if isinstance(other, int) and other != issue.number:
        desk.notice(f"The issue #{other} is not the dashboard: {issue.url} is. What is ticked there deploys nothing.")


def _timely(desk: Desk, board: Board, ticks: Sequence[Tick]) -> list[Tick]:
    """Return the ticks on rows that this checkout can tell of. The others are for the run that they started."""
    own = age(desk, board, desk.facts.sha)
    for tick in ticks:
        if not own.tells(tick.stack):
            desk.notice(f"{tick.stack} stays ticked: its row is of a later commit than this run. A newer run takes it.")
    return [tick for tick in ticks if own.tells(tick.stack)]


def _recover(desk: Desk, issue: Issue, reading: edit_history.Reading) -> None:
    note = signed(desk, STALE)
    board = parse(reading.body)
    if edit_history.recovered(board, reading.edits, note) != board:
        write(desk, issue.number, lambda now: edit_history.recovered(now, reading.edits, note))


def _settle_ticks(  # noqa: PLR0913, PLR0917 - what was read, and what is to be made of it
    desk: Desk, issue: Issue, board: Board, ticks: Sequence[Tick], found: Resolved, most: int | None
) -> None:
    records = all_standing(desk)
    judged = approvals.judge(desk, ticks, records)
    found.refused.extend(judged.refused)
    under_way = {one.ticket.stack: one for one in records.values() if one.open}
    over = {one.id for one in records.values() if not one.open}
    try:
        for done, one in enumerate(judged.granted):
            if len(found.opened) == most:
                found.more = len(judged.granted) - done
                break
            _open(desk, one, board, under_way, found, over)
    finally:
        desk.result.matrix.extend(found.matrix)
        _tell_result(desk, found)
        try:
            write(desk, issue.number, lambda now: _drawn(desk, now, found))
        finally:
            _comment(desk, issue, found.refused)


def _open(  # noqa: PLR0913, PLR0917 - a tick, and all that it meets
    desk: Desk, one: Granted, board: Board, under_way: dict[str, Standing], found: Resolved, over: Collection[int]
) -> None:
    behind = approvals.held_back(desk, one, board, under_way)
    if isinstance(behind, Waits):
        found.waits.append(behind)
        desk.notice(f"{one.stack.id} stays ticked: it depends on {', '.join(behind.others)}, which must be deployed.")
        return
    by = one.tick.by
    if by is None or by.editor is None:
        raise TypeError("a granted tick has an editor")
    attempt = desk.facts.needed()
    ticket = Ticket(one.stack.id, one.tick.hash, by.editor, approvals.when(one.tick), attempt, one.tick.drift, behind)
    made, other = _made(desk, ticket, over)
    if other is not None:
        tell(desk, made.id, State.ERROR, f"Another run took this tick (record {other.id}).")
        found.refused.append(Refused(one.tick, "Another run took this tick.", told=False))
        if other.open:
            under_way[one.stack.id] = other
            found.rivals.append(other)
        return
    words = f"Waits for {', '.join(sorted(behind))}." if behind else "Its deploy follows."
    sure(tell(desk, made.id, State.QUEUED, words, owned=not behind))
    kept = replace(made, state=State.QUEUED, owner=None if behind else attempt, description=words)
    under_way[one.stack.id] = kept
    found.opened.append(kept)


def _made(desk: Desk, ticket: Ticket, over: Collection[int]) -> tuple[Standing, Standing | None]:
    """Open a record; return it and the one that stands in its way, if any.

    Where an answer was lost and GitHub showed the record too late, it was made twice: then it is the first one.
    """
    made = opened(desk, ticket)
    other = rival(desk, made, over)
    if other is None or other.state is not None or other.ticket != ticket:
        return made, other
    tell(desk, made.id, State.ERROR, f"This record was made twice; {other.id} is the one that counts.")
    return other, None


def _drawn(desk: Desk, board: Board, found: Resolved) -> Board:
    """Return the board with the rows of opened records, and the boxes of refused ticks cleared."""
    notes = {one.tick.stack: signed(desk, one.why) for one in found.refused if _still(board, one.tick)}
    board = with_notes(board, notes)
    strays = [board.rows[stack] for stack in found.stray if stack in board.rows]
    stray = [cleared(row) for row in strays if not row.deployable and row.state in KNOWN_STATES]
    rows = [working_row(desk, one, board.rows.get(one.ticket.stack)) for one in (*found.opened, *found.rivals)]
    return replaced(board, *stray, *rows)


def _still(board: Board, tick: Tick) -> bool:
    row = board.rows.get(tick.stack)
    return row is not None and row.deployable and row.ticked is True and row.hash == tick.hash


def _tell_result(desk: Desk, found: Resolved) -> None:
    for one in found.opened:
        ticket = one.ticket
        desk.result.deployments.append(
            {
                "deployment": one.id,
                "stack": ticket.stack,
                "hash": ticket.hash,
                "ticker": ticket.ticker,
                "outcome": "waiting" if one.waiting else "queued",
            }
        )
        desk.say(f"{ticket.stack}: record {one.id}, ticked by {ticket.ticker}. {one.description}")
    for refused in found.refused:
        by = refused.tick.by
        who = {"ticker": by.editor} if by and by.editor else {}
        desk.result.refused.append({"stack": refused.tick.stack, **who, "why": refused.why})  # type: ignore[typeddict-item]  # as declared
        desk.notice(f"{refused.tick.stack}: not deployed. {refused.why}")


def _comment(desk: Desk, issue: Issue, refused: Iterable[Refused]) -> None:
    told = {one.tick.stack: one.why for one in refused if one.told}
    if told:
        comment(desk, issue.number, "Not deployed", told)
