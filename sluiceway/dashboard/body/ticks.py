"""Which boxes are ticked and by whom, from the issue's edit history; and whether the ticked row is one that we drew."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import takewhile
from typing import Literal

from sluiceway.dashboard.body.board import Board
from sluiceway.dashboard.body.parsing import parse, plain_lines, same
from sluiceway.dashboard.body.rows import TICKED, DashboardRow, as_drawn, at_least
from sluiceway.model.order import sort_by_code_unit

_BEHIND = "The issue's edit history does not hold the newest edit yet"
_CUT_OFF = "The issue's edit history does not reach back to who ticked this"
_REMOVED = "An edit of the issue that may have ticked this was removed from its history"
_ANSWER_REMOVED = "An edit of the issue that may have used it up was removed from its history"
_NOBODY = "No person's edit of the issue ticked this"
_NOT_SHOWN = "The issue's edit history shows none"
_TAKEN_BACK = "The tick was taken back"
_DEALT_WITH = "This tick was dealt with before, and an edit of the issue brought it back. Tick again to try again"
_NOT_ONLY = "The edit that ticked this changed more of the row than its box"
_BROUGHT_BACK = "The edit that ticked this may have come from a page on which somebody else had ticked it. Tick again"
_SCAN = "Scan all stacks, then tick it"
_BY_HAND = (
    f"Somebody edited this row by hand, so what it showed need not be what it deploys. {_SCAN}"
)
_UNSEEN = (
    f"An edit of the issue that may have changed this row was removed from its history. {_SCAN}"
)
_TOO_LONG = f"The issue was edited so often that it can't be told whether somebody changed this row by hand. {_SCAN}"

_LONGEST_RUN = timedelta(days=1)
"""No run takes longer from its first look at the issue to its write."""
_LONGEST_RETRY = timedelta(hours=1)
"""No run takes longer from a write to the next one, which brings back what the first overwrote."""

Box = Literal["ticked", "unticked", "absent"]
"""How a body has a row with one hash: with its box ticked, unticked, or not at all."""


@dataclass(frozen=True, slots=True)
class IssueEdit:
    """One edit of the issue's body. ``body`` is the whole text after it, None where GitHub no longer has it.

    ``editor`` is a login, None of a deleted account. ``bot``: no person made it. ``ours``: our own bot did.
    """

    body: str | None
    at: datetime
    editor: str | None = None
    bot: bool = False
    ours: bool = False


@dataclass(frozen=True, slots=True)
class Tick:
    """A ticked box of a row that can be deployed, and the edit that set it.

    ``by`` is None where that can't be told, and ``why`` then says so. The edit may be another bot's or a deleted
    account's: whether its editor may deploy is for the caller to ask.
    """

    stack: str
    hash: str
    drift: bool
    by: IssueEdit | None = None
    why: str = ""


@dataclass(frozen=True, slots=True)
class Ticks:
    """What is ticked, by stack id; ``stray`` are ticked rows that no tick deploys.

    ``behind``: the newest edit was not there yet, so nothing could be told. Ask for the edits again.
    """

    ticks: tuple[Tick, ...] = ()
    stray: tuple[str, ...] = ()
    behind: bool = False


def ticks(body: str, edits: Sequence[IssueEdit], *, complete: bool) -> Ticks:
    """Return the ticks of ``body``, each with the edit that set it, from the issue's ``edits``, the newest first.

    Our own bot's edits are looked through: they carry ticks over. ``complete`` says that the edits reach back to the
    issue's first text. Of a body that is no dashboard of this version nothing is a tick.
    """
    board = parse(body)
    if board.root is None:
        return Ticks()
    ticked = [
        row
        for row in sort_by_code_unit(board.rows.values(), key=lambda row: row.stack)
        if row.ticked
    ]
    behind = not edits or edits[0].body is None or not same(edits[0].body, body)
    history = _History(edits, complete=complete)
    found = tuple(
        _tick(row, None, f"{_BEHIND}.")
        if behind
        else _tick(row, *history.ticked_by(row.stack, row.hash or ""))
        for row in ticked
        if row.deployable
    )
    return Ticks(
        found, tuple(row.stack for row in ticked if not row.deployable), behind and bool(found)
    )


def _tick(row: DashboardRow, by: IssueEdit | None, why: str) -> Tick:
    return Tick(row.stack, row.hash or "", repairs(row), by, why)


def repairs(row: DashboardRow) -> bool:
    """Tell whether a tick of the row asks for a repair of drift."""
    return row.drift > 0 or "repair" in row.marker.keys


def find_tick(
    edits: Sequence[IssueEdit], stack: str, diff_hash: str
) -> tuple[IssueEdit | None, str]:
    """Return the edit whose tick of this row is still unanswered after ``edits``, or None and why there is none.

    Who drew the row is not looked at: the caller compares its text with a fresh preview.
    """
    index, why = _History(edits, complete=None).tick_index(stack, diff_hash)
    if index is not None and any(edit.body is None for edit in edits[:index]):
        return None, f"{_ANSWER_REMOVED}."
    return (None if index is None else edits[index]), why


def is_answered(row: DashboardRow, before: DashboardRow | None) -> bool:
    """Tell whether an edit dealt with a tick on ``before``: it left no box, or a new note (decision 0108)."""
    return not row.deployable or (
        "note" in row.marker.keys and (before is None or row.texts != before.texts)
    )


class _History:
    """The edits of an issue, each body read once. ``complete`` is None if it is not known how far they reach."""

    def __init__(self, edits: Sequence[IssueEdit], *, complete: bool | None) -> None:
        self._edits = edits
        self._complete = complete
        self._end = {True: _NOBODY, False: _CUT_OFF, None: _NOT_SHOWN}[complete]
        self._boards: list[Board | None] = [
            None if edit.body is None else parse(edit.body) for edit in edits
        ]

    def ticked_by(self, stack: str, diff_hash: str) -> tuple[IssueEdit | None, str]:
        """Return the edit that ticked the row with this hash, or None and why it can't be told.

        The ticked row has to be one that our bot drew: a row edited by hand may show one thing and approve another.
        """
        index, why = self.tick_index(stack, diff_hash)
        if index is None:
            return None, why
        forged = self._forged(index, stack)
        return (None, f"{forged}.") if forged else (self._edits[index], "")

    def tick_index(self, stack: str, diff_hash: str) -> tuple[int | None, str]:
        """Return the index of the edit that ticked the row with this hash, or None and why it can't be told.

        It is the newest edit by anybody but our bot before which the row stood there unticked, and after which ticked.
        """
        for index, edit in enumerate(self._edits):
            if edit.ours:
                if self._dealt_with(index, stack, diff_hash):
                    return None, f"{_DEALT_WITH}."
                continue
            before, after = (
                self._box(index + 1, stack, diff_hash),
                self._box(index, stack, diff_hash),
            )
            if after is None or before is None:
                return (
                    None,
                    f"{_REMOVED if after is None or index + 1 < len(self._edits) else self._end}.",
                )
            if before != after:
                why = self._why_no_tick(index, stack) if after == "ticked" else _TAKEN_BACK
                return (None, f"{why}.") if why else (index, "")
        return None, f"{self._end}."

    def _why_no_tick(self, index: int, stack: str) -> str | None:
        """Return why an edit after which a box is ticked is not its editor's tick."""
        if _marker_and_text(self._row(index + 1, stack)) != _marker_and_text(
            self._row(index, stack)
        ):
            return _NOT_ONLY
        return _BROUGHT_BACK if self._may_be_from_old_page(index, stack) else None

    def _may_be_from_old_page(self, index: int, stack: str) -> bool:
        """Tell whether an edit may have saved somebody else's tick along with a change of something else.

        That one ticks, waits until the editor has loaded the page, and unticks. By also setting the box that the editor
        is about to click, they can make the edit look like a click on theirs.
        """
        edit, row = self._edits[index], self._row(index, stack)
        recent = [
            at
            for at in range(index + 1, len(self._edits))
            if edit.at - self._edits[at].at < _LONGEST_RUN
        ]
        if self._differ_in_one_line(index, index + 1):
            pages = list(takewhile(lambda at: self._edits[at].editor != edit.editor, recent))
            if (
                any(self._boards[at] is None for at in pages)
                and (edit.body or "").lower().count(TICKED) > 1
            ):
                return True
            return any(
                self._row(at, stack) == row and self._differ_in_one_line(index, at) for at in pages
            )
        return any(
            self._boards[at] is None
            or (
                self._edits[at].editor != edit.editor
                and self._row(at, stack) == row != self._row(at + 1, stack)
            )
            for at in recent
        )

    def _differ_in_one_line(self, index: int, other: int) -> bool:
        lines, other_lines = (
            plain_lines((self._edits[at].body or "").rstrip()) for at in (index, other)
        )
        return len(lines) == len(other_lines) and sum(map(str.__ne__, lines, other_lines)) == 1

    def _dealt_with(self, index: int, stack: str, diff_hash: str) -> bool:
        """Tell whether our edit ``index`` dealt with an earlier tick of the row, so that it can't be set again by it.

        Our bot sets a tick again only where an edit of its own took it away without a word (decision 0108).
        """
        board = self._boards[index]
        if board is None:
            return False
        row = board.rows.get(stack)
        if row is None:
            return True
        if row.deployable and row.ticked:
            return row.hash != diff_hash
        return is_answered(row, self._row(index + 1, stack))

    def _forged(self, index: int, stack: str) -> str | None:
        """Return why the row as it stood after edit ``index`` is not one that our bot drew, or None where it is.

        Our bot drew it where the edit that first had it is ours. We change rows that we carry, also forged ones: notes
        come and go, and a full body takes a failed deploy. So it has to hold for the row with and without these.
        """
        return next(
            filter(
                None,
                (
                    self._not_ours(index, stack, form)
                    for form in (_marker_and_text, as_drawn, at_least)
                ),
            ),
            None,
        )

    def _not_ours(
        self, index: int, stack: str, form: Callable[[DashboardRow], object]
    ) -> str | None:
        forms = [
            row and form(row) for row in (self._row(at, stack) for at in range(len(self._edits)))
        ]
        having = [found is not None and found == forms[index] for found in forms]
        first = max(at for at, has in enumerate(having) if has)
        if not self._edits[first].ours and (self._complete or first + 1 < len(having)):
            return _BY_HAND
        sources = self._sources(first)
        if len(having) in sources and not self._complete:
            return None if self._is_drawn_anew(having) else _TOO_LONG
        return (
            _UNSEEN if any(self._boards[at] is None for at in sources if at < len(having)) else None
        )

    def _sources(self, index: int) -> list[int]:
        """Return the edits that a write of ours may have copied a row from: the last one, and any we just overwrote."""
        since = self._edits[index].at - _LONGEST_RETRY
        ours = [
            at
            for at, edit in enumerate(self._edits)
            if at > index and edit.ours and edit.at > since
        ]
        return [at + 1 for at in (index, *ours)]

    def _is_drawn_anew(self, having: Sequence[bool]) -> bool:
        """Tell whether a scan of all stacks drew a row, whoever made it before.

        Such a scan carries a row only where it was changed while the scan ran.
        """
        return any(
            has and self._is_scan_of_all(at) and self._is_settled(at, having)
            for at, has in enumerate(having)
        )

    def _is_scan_of_all(self, index: int) -> bool:
        """Tell whether an edit is the first of ours that a scan of all stacks made."""
        board = self._boards[index]
        root = board.root if board else None
        if (
            not self._edits[index].ours
            or root is None
            or not root.scan_run
            or root.full_scan_at != root.scan_at
        ):
            return False
        older = (board.root for board in self._boards[index + 1 :] if board)
        return all(root.scan_run != found.scan_run for found in older if found)

    def _is_settled(self, index: int, having: Sequence[bool]) -> bool:
        """Tell whether it is known that nobody but us changed a row while the run behind edit ``index`` was running.

        ``having`` tells after which edits the row stood there as it is.
        """
        since = self._edits[index].at - _LONGEST_RUN
        within = [at for at in range(index, len(having)) if self._edits[at].at >= since]
        if within[-1] + 1 == len(having) or any(
            self._boards[at] is None for at in (*within, within[-1] + 1)
        ):
            return False
        return all(self._edits[at].ours or having[at] == having[at + 1] for at in within)

    def _row(self, index: int, stack: str) -> DashboardRow | None:
        board = self._boards[index] if index < len(self._boards) else None
        return board.rows.get(stack) if board else None

    def _box(self, index: int, stack: str, diff_hash: str) -> Box | None:
        board = self._boards[index] if index < len(self._boards) else None
        row = board.rows.get(stack) if board else None
        if board is None:
            return None
        if row is None or not row.deployable or row.hash != diff_hash:
            return "absent"
        return "ticked" if row.ticked else "unticked"


def _marker_and_text(row: DashboardRow | None) -> object:
    return row and (row.marker, row.texts)
