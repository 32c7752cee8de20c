"""The board that a scan writes, made anew from the board as it is whenever another has written in between."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from sluiceway.dashboard.age import Age, age
from sluiceway.dashboard.body import Board, DashboardRow, FailedDeploy, Root, draw, scanned
from sluiceway.dashboard.body.rows import WORKING
from sluiceway.dashboard.github import State
from sluiceway.dashboard.records import Standing, all_standing, one_standing, working_row
from sluiceway.dashboard.settle import end_dead, open_by_stack, with_shown
from sluiceway.dashboard.sharding import Meanwhile
from sluiceway.dashboard.step import Desk
from sluiceway.dashboard.writing import BEFORE_VALUES, signed, stale_noted, with_notes
from sluiceway.model.rows import Row
from sluiceway.runs.deploy import is_from_before_values


@dataclass
class Publishing:
    """What a scan found.

    ``rows`` are fresh, of all stacks where ``full``. ``before`` is the board when it began, ``at`` when its previews
    were done; ``meanwhile`` tells of the records that got their result in between. ``kept`` are stacks that are to be
    looked at again: others drew their rows, or their deploys ended, in between.
    """

    desk: Desk
    rows: Sequence[Row]
    before: Board
    at: datetime
    full: bool
    meanwhile: Meanwhile
    kept: set[str] = field(default_factory=set)
    _stale: set[str] = field(default_factory=set)
    _early: set[str] = field(default_factory=set)
    _newest: int = 0
    _records: dict[int, Standing] = field(default_factory=dict)

    def prepare(self) -> None:
        """Read the deployment records, as late as can be. Raises ``Halt`` where GitHub gives no answer."""
        found = with_shown(self.desk, self.before, all_standing(self.desk))
        self._newest = max(found, default=0)
        self._records = {number: one for number, one in found.items() if one is not None}
        for number, one in self._records.copy().items():
            if one.state is State.INACTIVE and self.meanwhile.ended(one):  # since when it succeeded, all statuses tell
                self._records[number] = one_standing(self.desk, number) or one
        if self.desk.facts.attempt is not None:
            end_dead(self.desk, self._records)

    def __call__(self, board: Board) -> Board:
        """Return the board with what the scan found."""
        desk, board = self.desk, self._mended(board)
        own = age(desk, board, desk.facts.sha)
        found = scanned(
            board,
            list(self._drawn(board, own)),
            self._root(board, own),
            known=tuple(stack for stack in {**desk.stacks, **board.rows} if stack in desk.stacks or own.older),
            full=self.full,
            open_rows=self._working(board),
            # This scan answers who asked before it began, if it looks at all.
            rescan=board.rescan and not (self.full and self.before.rescan),
        )
        after = found.board
        if own.older and self.full and after.root is not None:
            after = replace(after, root=replace(after.root, full_scan_at=self.at))
        self._stale |= set(found.stale)
        unticked = {stack for stack in self._stale if not (row := after.rows.get(stack)) or not row.ticked}
        hashes = {stack: board.rows[stack].hash for stack in found.stale}
        self._early |= {
            row.stack for row in self.rows if row.stack in hashes and is_from_before_values(row, hashes[row.stack])
        }
        after = with_notes(after, dict.fromkeys(unticked & self._early, signed(desk, BEFORE_VALUES)))
        return stale_noted(desk, after, unticked - self._early)

    def _root(self, board: Board, own: Age) -> Root:
        """Return whose scan the board is: a later one's, where that has seen a later commit."""
        if own.older and board.root is not None:
            return board.root
        return Root(self.desk.facts.sha, self.desk.facts.run, self.at, project=self.desk.project)

    def _mended(self, board: Board) -> Board:
        """Return a board without ticks where its first line was damaged: whatever that body says deploys nothing."""
        if board.root is not None:
            return board
        self._stale |= {stack for stack, row in board.rows.items() if row.deployable and row.ticked}
        return replace(board, rows={stack: row.with_tick(ticked=False) for stack, row in board.rows.items()})

    def _working(self, board: Board) -> list[DashboardRow]:
        under_way = open_by_stack(self._records.values()).items()
        newer = [row for row in board.rows.values() if row.state in WORKING and self._is_newer(row)]
        # A stack that is gone from sluiceway.yaml keeps its row until its record has a result: by that it is found.
        return [*newer, *(working_row(self.desk, one, board.rows.get(stack)) for stack, one in under_way)]

    def _is_newer(self, row: DashboardRow) -> bool:
        """Tell whether a row's record was opened after the records were read."""
        return row.deployment is not None and row.deployment > self._newest

    def _drawn(self, board: Board, own: Age) -> Iterator[DashboardRow]:
        """Yield the fresh rows, and in place of those that are no longer so what stands there."""
        self.kept.clear()
        yield from (row for row in board.rows.values() if not own.tells(row.stack) and row.state not in WORKING)
        by_number = sorted(self._records.items())
        ended = {one.ticket.stack: one for _, one in by_number if self.meanwhile.ended(one)}
        for row in self._wanted(own):
            now, one = board.rows.get(row.stack), ended.get(row.stack)
            if one and (told := self.meanwhile.row(one, row)):
                yield self._fresh(told, now)
            elif now and now.state not in WORKING and (one or self._is_anew(now)):
                self.kept.add(row.stack)
                yield now
            else:
                yield self._fresh(row, now)

    def _wanted(self, own: Age) -> Iterator[Row]:
        """Yield the fresh rows of stacks that this checkout can still tell of."""
        yield from (row for row in self.rows if own.tells(row.stack))

    def _is_anew(self, now: DashboardRow) -> bool:
        """Tell whether another run drew a row while the previews ran."""
        then = self.before.rows.get(now.stack)
        return then is not None and now.marker != then.marker

    def _fresh(self, row: Row, now: DashboardRow | None) -> DashboardRow:
        page = self.desk.facts.run_page
        return draw(row, self.desk.settings, preview_url=page, failed=self._failed(now) if now else None)

    def _failed(self, now: DashboardRow) -> FailedDeploy | None:
        """Return the last deploy of a row if it failed, and why by its record: a person may have written the row."""
        if now.failed is None:
            return None
        records = (one for _, one in sorted(self._records.items(), reverse=True) if one.ticket.stack == now.stack)
        why = next((one.description for one in records if one.failed and one.run == now.failed.run), "")
        return replace(now.failed, why=why)
