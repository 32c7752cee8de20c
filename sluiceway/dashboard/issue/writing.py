"""Writes the issue's body without losing concurrent edits.

GitHub has no conditional write and no lock. So the body is read as late as possible, changed and
written. The edit history then shows whether that write overwrote somebody's edit, or was itself
overwritten. If so, the edits are merged and the body is written again.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import pairwise
from typing import TypeVar

from sluiceway.dashboard.body import (
    WORKING_STATES,
    Board,
    TooLarge,
    build_body,
    clear_tick,
    is_same_body,
    merge_bodies,
    parse_body,
)
from sluiceway.dashboard.errors import DashboardError, NoHistory, Outdated
from sluiceway.dashboard.github import Issue
from sluiceway.dashboard.issue.comments import comment_on_stacks
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.order import sorted_unique

T = TypeVar("T")
BoardChange = Callable[[Board], Board]
"""Derives the desired board from the current one. It is called again after a concurrent edit."""

STALE_TICK = (
    "This row, or a value that it does not show, changed after it was ticked. "
    "Review it, then tick it again."
)
BOX_GONE = "The row changed after it was ticked. It has no box now, or is gone."
HISTORY_MAY_BE_HIDDEN = (
    "If this persists, GitHub hides the history from this token, and no tick deploys anything."
)

_MAX_WRITES = 3
_HISTORY_LIMITS = (4, 50, 50, 50)
"""How many revisions each try reads, until our write and the edit before it are among them."""
_CLOCK_TOLERANCE = timedelta(seconds=1)


@dataclass(frozen=True, slots=True)
class WriteResult:
    """The board that the issue shows after a write."""

    board: Board
    redrawn: frozenset[str] = frozenset()
    """The stacks whose rows are not ours, because another run has just drawn them."""


def update_board(
    step: Step,
    issue_number: int,
    change: BoardChange,
    *,
    repair: bool = False,
    cached_issue: Issue | None = None,
) -> WriteResult:
    """Apply ``change`` to the issue's body, and keep the ticks that users set meanwhile.

    A body with a damaged root marker is left alone, because its ticks would become valid in a
    rebuilt body. Only a scan, which clears those ticks, may ``repair`` it. If ``cached_issue`` was
    read a moment ago and needs no change, no request is sent.
    """
    writer = _Writer(step, issue_number, change, repair=repair)
    if cached_issue is not None:
        writer.start_from(cached_issue)
        if writer.is_unchanged() and parse_body(cached_issue.body).root is not None:
            return writer.finish()

    writer.reload()
    writes = 0
    while writer.needs_write():
        if writes == _MAX_WRITES:
            raise DashboardError(
                f"The dashboard was edited while it was written, {_MAX_WRITES} times in a row. "
                "Run this again."
            )
        writer.write()
        writes += 1
    return writer.finish()


def clear_ticks(step: Step, board: Board, notes: Mapping[str, str]) -> Board:
    """Untick the rows of the given stacks, and add a note that names this run to each."""
    rows = dict(board.rows)
    for stack, note in notes.items():
        if stack in rows:
            rows[stack] = clear_tick(rows[stack], sign_note(note, step.run.id))
    return replace(board, rows=rows)


def explain_lost_ticks(step: Step, board: Board, notes: Mapping[str, str]) -> Board:
    """Add notes like ``clear_ticks``, but skip the rows that a user has ticked again since."""
    ticked = {stack for stack, row in board.rows.items() if row.ticked}
    remaining = {stack: note for stack, note in notes.items() if stack not in ticked}
    return clear_ticks(step, board, remaining)


def sign_note(note: str, run_id: str) -> str:
    """Add the run to a note, so that the edit history shows each clearing of a box as a change."""
    return f"{note} (run {run_id})" if run_id else note


def render_board(step: Step, board: Board) -> str:
    """Return the body of a board. Raises ``DashboardError`` if it is too large for GitHub."""
    return _require_fit(build_body(board, step.settings))


class _Writer:
    """Tracks one update of the body across its writes and merges."""

    _base_time: datetime
    """When the issue had the body ``_base``."""

    def __init__(self, step: Step, issue_number: int, change: BoardChange, *, repair: bool) -> None:
        self._step = step
        self._issue_number = issue_number
        self._change = change
        self._repair = repair

        # The body that the issue has, and the body that is to replace it.
        self._base = ""
        self._draft = ""
        # Stacks that were ticked meanwhile, on a hash that their row no longer has.
        self._stale_ticks: set[str] = set()
        # Ticked stacks that lose their box in the draft, and those that did so in a write.
        self._ticks_to_drop: set[str] = set()
        self._dropped_ticks: set[str] = set()
        self._redrawn: set[str] = set()

    def reload(self) -> None:
        self.start_from(self._step.github.get_issue(self._issue_number))

    def start_from(self, issue: Issue) -> None:
        self._base = self._draft = issue.body
        self._base_time = issue.updated_at
        if not self._must_leave_alone():
            self._draft, self._ticks_to_drop = self._apply_change(self._base)

    def is_unchanged(self) -> bool:
        return is_same_body(self._base, self._draft)

    def needs_write(self) -> bool:
        if self._must_leave_alone():
            self._step.notice(
                "The dashboard's first line is damaged: it stays as it is until the next scan "
                "redraws it."
            )
            return False
        return not self.is_unchanged()

    def write(self) -> None:
        """Write the draft, and prepare the next one if there were concurrent edits."""
        # This comes first, because a write can take effect although its response is lost.
        self._dropped_ticks |= self._ticks_to_drop
        try:
            self._step.github.write_body(self._issue_number, self._draft, base=self._base)
        except Outdated:
            self.reload()
        else:
            self._merge_concurrent_edits()

    def finish(self) -> WriteResult:
        board = parse_body(self._draft)
        lost_ticks = self._stale_ticks | self._dropped_ticks
        boxless = sorted_unique(stack for stack in lost_ticks if _has_lost_box(board, stack))
        if boxless:
            notes = dict.fromkeys(boxless, BOX_GONE)
            try:
                comment_on_stacks(self._step, self._issue_number, "Ticks that were cleared", notes)
            except DashboardError as error:
                # The body is written, so the caller must still get to do what follows from that.
                self._step.report_error(
                    f"{error} The ticks of {', '.join(boxless)} were cleared, and no comment says "
                    "so."
                )

        self._step.result.board = board
        return WriteResult(board, frozenset(self._redrawn))

    def _must_leave_alone(self) -> bool:
        return not self._repair and parse_body(self._base).root is None

    def _apply_change(self, body: str) -> tuple[str, set[str]]:
        """Return the changed body, and the ticked stacks that lose their box in it."""
        before = parse_body(body)
        after = self._change(before)
        dropped = {row.stack for row in before.ticked_rows if _has_lost_box(after, row.stack)}
        return render_board(self._step, after), dropped

    def _merge_concurrent_edits(self) -> None:
        written = self._draft
        overwritten, current = self._read_bodies_around_write()

        draft = written
        if not is_same_body(self._base, overwritten):
            draft = self._merge(self._base, overwritten, draft)
        if not is_same_body(written, current):
            draft, dropped = self._apply_change(self._merge(written, current, draft))
            self._dropped_ticks |= dropped
        if self._stale_ticks:
            notes = dict.fromkeys(self._stale_ticks, STALE_TICK)
            board = explain_lost_ticks(self._step, parse_body(draft), notes)
            draft = render_board(self._step, board)

        self._base, self._draft = current, draft

    def _merge(self, base_body: str, their_body: str, our_body: str) -> str:
        merged = _require_fit(merge_bodies(base_body, their_body, our_body, self._step.settings))
        self._stale_ticks.update(merged.stale)
        self._redrawn.update(merged.redrawn)
        return merged.body

    def _read_bodies_around_write(self) -> tuple[str, str]:
        """Return the body that our write replaced, and the current body."""
        step = self._step
        for attempt, limit in enumerate(_HISTORY_LIMITS):
            try:
                history = step.github.read_history(self._issue_number, limit=limit, attempt=attempt)
            except NoHistory as error:
                # The rows are still useful. No tick counts without a history, so none is lost.
                step.report_missing_history(error)
                return self._base, self._draft
            step.extend_history(self._issue_number, history.edits)

            for edit, previous in pairwise(history.edits):
                # While the history lags, an older edit of ours may have the same text.
                is_recent = edit.at >= self._base_time - _CLOCK_TOLERANCE
                is_ours = edit.editor == step.bot
                if is_recent and is_ours and is_same_body(edit.body or "", self._draft):
                    self._base_time = history.edits[0].at
                    overwritten = self._base if previous.body is None else previous.body
                    return overwritten, history.body

        raise DashboardError(
            "GitHub's edit history doesn't contain what was just written, so a tick may have "
            f"been lost. {HISTORY_MAY_BE_HIDDEN}"
        )


def _has_lost_box(board: Board, stack: str) -> bool:
    """Check that a stack has no row to carry a note, and none that shows a deploy in progress."""
    row = board.rows.get(stack)
    return row is None or (not row.deployable and row.state not in WORKING_STATES)


def _require_fit(result: T | TooLarge) -> T:
    if isinstance(result, TooLarge):
        raise DashboardError(
            f"The dashboard would have {result.size} characters, more than GitHub allows, so it "
            "was not updated. Exclude stacks with `ignore`, or move some to another repo."
        )
    return result
