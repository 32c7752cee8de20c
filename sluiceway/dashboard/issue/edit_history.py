"""Reads the issue's edit history from GitHub, and restores the ticks that a dead run overwrote.

The history can lag behind the body for a few seconds, so it is read again until the two match.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from sluiceway.dashboard.body import (
    Board,
    DashboardRow,
    IssueEdit,
    Ticks,
    find_ticks,
    is_same_body,
    parse_body,
    replace_rows,
)
from sluiceway.dashboard.body.ticks import is_tick_handled
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import AccountKind, History, Issue, Revision
from sluiceway.dashboard.github.issues import choose_history_page_size
from sluiceway.dashboard.issue.writing import (
    HISTORY_MAY_BE_HIDDEN,
    STALE_TICK,
    clear_ticks,
    update_board,
)
from sluiceway.dashboard.workflow.step import Step

_INITIAL_EDITS = 50
MAX_EDITS = 400
"""How many edits are read if the first ones don't reach back to the tick."""
MAX_HISTORY_READS = 4
"""How often a lagging history is read. The waits add up to a few seconds."""

_HISTORY_LAGS = (
    "GitHub's edit history lags behind the dashboard, so it is not known who ticked. "
    f"Run this again. {HISTORY_MAY_BE_HIDDEN}"
)


class _TickReading(NamedTuple):
    history: History
    edits: list[IssueEdit]
    ticks: Ticks


def read_ticks(step: Step, issue_number: int) -> tuple[Board, Ticks]:
    """Return the issue's board and its ticks, after restoring any ticks that were lost."""
    reading = _read_current_ticks(step, issue_number)
    board = parse_body(reading.history.body)

    lost_rows = list(_find_lost_ticks(reading.edits))
    if _restore_ticks(step, board, lost_rows) != board:
        update_board(step, issue_number, lambda current: _restore_ticks(step, current, lost_rows))
        reading = _read_current_ticks(step, issue_number)
    return parse_body(reading.history.body), reading.ticks


def read_edits(step: Step, issue: Issue, limit: int | None = None) -> tuple[list[IssueEdit], bool]:
    """Return the newest edits, and whether those are all. By default, one page is read."""
    page_size = choose_history_page_size(issue.body)
    for attempt in range(MAX_HISTORY_READS):
        history = step.github.read_history(
            issue.number, limit=limit or page_size, attempt=attempt, page_size=page_size
        )
        if history.edits:
            is_current = is_same_body(history.edits[0].body or "", history.body)
        else:
            # If the history stays empty, the issue was never edited.
            is_current = attempt == MAX_HISTORY_READS - 1
        if is_current:
            step.revisions[issue.number] = history.edits
            return get_cached_edits(step, issue), history.complete
    raise DashboardError(_HISTORY_LAGS)


def get_cached_edits(step: Step, issue: Issue) -> list[IssueEdit]:
    """Return the edits that this step has already read, newest first."""
    return [_to_edit(step, revision) for revision in step.revisions.get(issue.number, ())]


def _read_current_ticks(step: Step, issue_number: int) -> _TickReading:
    for attempt in range(MAX_HISTORY_READS):
        history = step.github.read_history(issue_number, limit=_INITIAL_EDITS, attempt=attempt)
        reading = _attribute_ticks(step, history)
        if not history.complete and not all(tick.edit for tick in reading.ticks.ticks):
            reading = _attribute_ticks(
                step, step.github.read_history(issue_number, limit=MAX_EDITS)
            )

        if not reading.ticks.history_lags:
            step.revisions[issue_number] = reading.history.edits
            return reading
    raise DashboardError(_HISTORY_LAGS)


def _attribute_ticks(step: Step, history: History) -> _TickReading:
    edits = [_to_edit(step, revision) for revision in history.edits]
    return _TickReading(history, edits, find_ticks(history.body, edits, complete=history.complete))


def _to_edit(step: Step, revision: Revision) -> IssueEdit:
    editor = revision.editor
    return IssueEdit(
        body=revision.body,
        at=revision.at,
        editor=None if editor.kind is AccountKind.DELETED else editor.login,
        by_bot=editor.kind not in {AccountKind.PERSON, AccountKind.DELETED},
        by_us=editor == step.bot,
    )


def _find_lost_ticks(edits: Sequence[IssueEdit]) -> Iterator[DashboardRow]:
    """Yield the ticked rows that our bot unticked without a note, and nobody touched since.

    That only happens if a run overwrote a tick, and died before it could merge it back.
    """
    settled_stacks: set[str] = set()
    for edit, previous_edit in pairwise(edits):
        if edit.body is None or previous_edit.body is None:
            return

        rows_after = parse_body(edit.body).rows
        for stack, before in parse_body(previous_edit.body).rows.items():
            if stack in settled_stacks or not before.deployable:
                continue
            after = rows_after.get(stack)
            if after is None or is_tick_handled(after, before):
                settled_stacks.add(stack)
            elif after.ticked != before.ticked:
                settled_stacks.add(stack)
                if edit.by_us and before.ticked:
                    yield before


def _restore_ticks(step: Step, board: Board, lost_rows: Sequence[DashboardRow]) -> Board:
    """Tick the rows again, or add a note to those whose hash has changed since."""
    notes = {}
    for lost_row in lost_rows:
        row = board.rows.get(lost_row.stack)
        if row is None or not row.deployable or row.ticked:
            continue
        if row.hash == lost_row.hash:
            board = replace_rows(board, row.with_tick(True))
        else:
            notes[row.stack] = STALE_TICK
    return clear_ticks(step, board, notes)
