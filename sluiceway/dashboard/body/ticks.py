"""Finds out from the edit history who ticked each box.

GitHub says who edited an issue, but not who clicked a box. A tick therefore belongs to the newest
edit that changed its row from unticked to ticked, and changed nothing else in that row. Edits of
our own bot are skipped, because they only carry ticks over. If the history leaves any doubt, the
tick belongs to nobody and deploys nothing.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from itertools import takewhile
from typing import Literal

from sluiceway.dashboard.body.authorship import check_drawn_by_us, get_exact_content
from sluiceway.dashboard.body.history import EditHistory, IssueEdit
from sluiceway.dashboard.body.parsing import is_same_body, parse_body, split_lines
from sluiceway.dashboard.body.rows import TICKED, DashboardRow
from sluiceway.model.order import sort_by_code_unit

_HISTORY_LAGS = "The issue's edit history does not have the newest edit yet."
_HISTORY_TOO_SHORT = "The issue's edit history does not reach back to who ticked this."
_TICK_REMOVED = "An edit of the issue that may have ticked this was removed from its history."
_HANDLING_REMOVED = "An edit of the issue that may have used it up was removed from its history."
_NOBODY_TICKED = "No user's edit of the issue ticked this."
_NO_TICK_IN_HISTORY = "The issue's edit history shows none."
_TAKEN_BACK = "The tick was taken back."
_ALREADY_HANDLED = (
    "This tick was already handled, and an edit of the issue brought it back. "
    "Tick again to try again."
)
_MORE_THAN_BOX = "The edit that ticked this changed more of the row than its box."
_FROM_OLD_PAGE = (
    "The edit that ticked this may have come from a page on which somebody else had ticked it. "
    "Tick again."
)

_MAX_PAGE_AGE = timedelta(days=1)
"""An edit may come from a page that the user's browser loaded this long ago."""

_BoxState = Literal["ticked", "unticked", "absent"]


@dataclass(frozen=True, slots=True)
class Tick:
    """A ticked box on a deployable row."""

    stack: str
    hash: str
    drift: bool
    """Whether the tick asks for a repair of drift."""
    edit: IssueEdit | None = None
    """The edit that ticked the box. The caller must still check that its editor may deploy."""
    problem: str = ""
    """Why the tick belongs to nobody, if ``edit`` is None."""


@dataclass(frozen=True, slots=True)
class Ticks:
    """All ticked boxes of a body, sorted by stack."""

    ticks: tuple[Tick, ...] = ()
    stray: tuple[str, ...] = ()
    """The stacks with a ticked box on a row that can't be deployed."""
    history_lags: bool = False
    """True if the history lacks the newest edit. The caller should read it again."""


def find_ticks(body: str, edits: Sequence[IssueEdit], *, complete: bool) -> Ticks:
    """Return the ticks of ``body``, each with the edit that set it.

    ``edits`` are sorted newest first, and ``complete`` says whether they reach back to the creation
    of the issue. A body that is not a dashboard of this version has no ticks.
    """
    board = parse_body(body)
    if board.root is None:
        return Ticks()

    newest_body = edits[0].body if edits else None
    lags = newest_body is None or not is_same_body(newest_body, body)
    history = EditHistory(edits, complete=complete)

    ticks, stray = [], []
    for row in sort_by_code_unit(board.rows.values(), key=lambda row: row.stack):
        if row.has_tick:
            edit, problem = (None, _HISTORY_LAGS) if lags else _attribute_tick(history, row)
            ticks.append(Tick(row.stack, row.hash or "", row.repairs_drift, edit, problem))
        elif row.ticked:
            stray.append(row.stack)
    return Ticks(tuple(ticks), tuple(stray), history_lags=lags and bool(ticks))


def find_open_tick(
    edits: Sequence[IssueEdit], stack: str, diff_hash: str
) -> tuple[IssueEdit | None, str]:
    """Return the edit whose tick no run has handled after ``edits``, or None and the problem.

    This does not check who drew the row. The caller compares its text with a fresh preview instead.
    """
    index, problem = _find_ticking_edit(EditHistory(edits, complete=None), stack, diff_hash)
    if index is None:
        return None, problem
    if any(edit.body is None for edit in edits[:index]):
        return None, _HANDLING_REMOVED
    return edits[index], ""


def is_tick_handled(row: DashboardRow, previous_row: DashboardRow | None) -> bool:
    """Check whether an edit handled a tick on ``previous_row``, by removing the box or by a note.

    A run never clears a box without doing one of the two, except by overwriting it accidentally.
    """
    if not row.deployable:
        return True
    has_changed = previous_row is None or row.texts != previous_row.texts
    return "note" in row.marker.keys and has_changed


def _attribute_tick(history: EditHistory, row: DashboardRow) -> tuple[IssueEdit | None, str]:
    """Return the edit that ticked a row which our bot drew, or None and the problem."""
    index, problem = _find_ticking_edit(history, row.stack, row.hash or "")
    if index is None:
        return None, problem
    if forgery := check_drawn_by_us(history, index, row.stack):
        return None, forgery
    return history.edits[index], ""


def _find_ticking_edit(history: EditHistory, stack: str, diff_hash: str) -> tuple[int | None, str]:
    """Return the index of the edit that ticked the row with this hash, or None and the problem."""
    for index, edit in enumerate(history.edits):
        if edit.by_us:
            if _has_handled_tick(history, index, stack, diff_hash):
                return None, _ALREADY_HANDLED
            continue

        if history.is_removed(index) or history.is_removed(index + 1):
            return None, _TICK_REMOVED
        if index + 1 == len(history.edits):
            break

        before = _get_box_state(history.get_row(index + 1, stack), diff_hash)
        after = _get_box_state(history.get_row(index, stack), diff_hash)
        if before == after:
            continue
        problem = _check_is_click(history, index, stack) if after == "ticked" else _TAKEN_BACK
        return (None, problem) if problem else (index, "")

    if history.complete is None:
        return None, _NO_TICK_IN_HISTORY
    return None, _NOBODY_TICKED if history.complete else _HISTORY_TOO_SHORT


def _get_box_state(row: DashboardRow | None, diff_hash: str) -> _BoxState:
    if row is None or not row.deployable or row.hash != diff_hash:
        return "absent"
    return "ticked" if row.ticked else "unticked"


def _has_handled_tick(history: EditHistory, index: int, stack: str, diff_hash: str) -> bool:
    """Check whether our edit at ``index`` used up all earlier ticks of the row.

    An edit that only unticked the box did not. It overwrote the tick, and a later edit of ours
    may restore it.
    """
    if history.is_removed(index):
        return False
    row = history.get_row(index, stack)
    if row is None:
        return True
    if row.has_tick:
        return row.hash != diff_hash
    return is_tick_handled(row, history.get_row(index + 1, stack))


def _check_is_click(history: EditHistory, index: int, stack: str) -> str | None:
    """Return why an edit that left the box ticked was not its editor's click on it, or None."""
    before = history.get_row(index + 1, stack)
    after = history.get_row(index, stack)
    if before is None or after is None or get_exact_content(before) != get_exact_content(after):
        return _MORE_THAN_BOX
    if _may_come_from_old_page(history, index, stack):
        return _FROM_OLD_PAGE
    return None


def _may_come_from_old_page(history: EditHistory, index: int, stack: str) -> bool:
    """Check whether an edit may have saved somebody else's tick along with another change.

    A browser saves the whole body as it was loaded. So an attacker can tick a box, wait until the
    victim has loaded the page, and untick it. The victim's next edit then ticks the box again.
    """
    if _differ_in_one_line(history, index, index + 1):
        return _may_be_click_on_other_box(history, index, stack)

    editor = history.edits[index].editor
    row = history.get_row(index, stack)
    for earlier in history.find_edits_before(index, _MAX_PAGE_AGE):
        if history.is_removed(earlier):
            return True
        introduced_tick = (
            history.get_row(earlier, stack) == row and history.get_row(earlier + 1, stack) != row
        )
        if introduced_tick and history.edits[earlier].editor != editor:
            return True
    return False


def _may_be_click_on_other_box(history: EditHistory, index: int, stack: str) -> bool:
    """Check whether an edit of a single line may have been a click on another box of an old page.

    If the attacker also ticks the box that the victim is about to click, the victim's edit changes
    only the attacker's box, and so looks like a click on that one.
    """
    edit = history.edits[index]
    row = history.get_row(index, stack)
    # The editor's page can't be older than their own previous edit.
    recent = history.find_edits_before(index, _MAX_PAGE_AGE)
    pages = list(takewhile(lambda page: history.edits[page].editor != edit.editor, recent))

    has_other_tick = (edit.body or "").lower().count(TICKED) > 1
    if has_other_tick and any(map(history.is_removed, pages)):
        return True
    return any(
        history.get_row(page, stack) == row and _differ_in_one_line(history, index, page)
        for page in pages
    )


def _differ_in_one_line(history: EditHistory, index: int, other_index: int) -> bool:
    lines = split_lines((history.edits[index].body or "").rstrip())
    other_lines = split_lines((history.edits[other_index].body or "").rstrip())
    if len(lines) != len(other_lines):
        return False
    return sum(line != other for line, other in zip(lines, other_lines, strict=True)) == 1
