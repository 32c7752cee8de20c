"""Reads the issue's edit history: who set each tick, and which ticks a run overwrote before it died."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from sluiceway.dashboard.body import Board, DashboardRow, IssueEdit, Ticks, parse, same, ticks
from sluiceway.dashboard.body.ticks import is_answered
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.github import Issue, Kind, Revision
from sluiceway.dashboard.github.client import revisions_a_page
from sluiceway.dashboard.issue.writing import MAY_BE_HIDDEN, STALE, with_notes, write
from sluiceway.dashboard.workflow.step import Step

FIRST, MOST = 50, 400
"""How many edits are asked for at first, and where that doesn't reach back to who ticked."""
_TRIES = 4
"""How often they are asked for until the newest is among them, some seconds in all."""
_LAGS = (
    "GitHub's edit history lags behind the dashboard: whose ticks these are can't be told. Run this again. "
    f"{MAY_BE_HIDDEN}"
)


def read_ticks(step: Step, number: int) -> tuple[Board, Ticks]:
    """Return the issue's board and its ticks, each with the edit that set it. Lost ticks are set again first."""
    board, edits, found = _read(step, number)
    lost = list(_lost(edits))
    if _restored(step, board, lost) != board:
        write(step, number, lambda now: _restored(step, now, lost))
        board, _, found = _read(step, number)
    return board, found


def _read(step: Step, number: int) -> tuple[Board, list[IssueEdit], Ticks]:
    for again in range(_TRIES):
        for most, wait in ((FIRST, again), (MOST, 0)):
            history = step.github.history(number, most=most, again=wait)
            edits = [_edit(step, revision) for revision in history.edits]
            found = ticks(history.body, edits, complete=history.whole)
            if history.whole or all(tick.by for tick in found.ticks):
                break
        if not found.behind:
            step.revisions[number] = history.edits
            return parse(history.body), edits, found
    raise DashboardError(_LAGS)


def read_edits(step: Step, issue: Issue, most: int | None = None) -> tuple[list[IssueEdit], bool]:
    """Return the newest edits, by default as many as one request holds, and whether they are all."""
    page = revisions_a_page(issue.body)
    for again in range(_TRIES):
        history = step.github.history(issue.number, most=most or page, again=again, page_size=page)
        edits = [_edit(step, revision) for revision in history.edits]
        # An issue that was never edited has no edits, and no tick.
        if same(edits[0].body or "", history.body) if edits else again == _TRIES - 1:
            step.revisions[issue.number] = history.edits
            return edits, history.whole
    raise DashboardError(_LAGS)


def known_edits(step: Step, issue: Issue) -> list[IssueEdit]:
    """Return the edits that this step has read already, the newest first."""
    return [_edit(step, revision) for revision in step.revisions.get(issue.number, ())]


def _edit(step: Step, revision: Revision) -> IssueEdit:
    editor = revision.editor
    return IssueEdit(
        body=revision.body,
        at=revision.at,
        editor=None if editor.kind is Kind.DELETED else editor.login,
        bot=editor.kind not in {Kind.PERSON, Kind.DELETED},
        ours=editor == step.bot,
    )


def _lost(edits: Sequence[IssueEdit]) -> Iterator[DashboardRow]:
    """Yield the ticked rows that an edit of ours cleared without a note, where nobody dealt with the stack since.

    Only a run that died does that: one that lives looks after its write, and carries the tick over (decision 0108).
    """
    boards = (None if edit.body is None else parse(edit.body) for edit in edits)
    dealt: set[str] = set()
    for edit, (after, before) in zip(edits, pairwise(boards), strict=False):
        if after is None or before is None:
            return
        for stack, row in before.rows.items():
            now = after.rows.get(stack)
            if stack in dealt or not row.deployable:
                continue
            if (
                edit.ours
                and row.ticked
                and now
                and now.deployable
                and not now.ticked
                and not is_answered(now, row)
            ):
                yield row
            if now is None or now.ticked != row.ticked or is_answered(now, row):
                dealt.add(stack)


def _restored(step: Step, board: Board, lost: Sequence[DashboardRow]) -> Board:
    """Return ``board`` with the ``lost`` ticks set again, or with a note where the row shows something else by now."""
    rows, stale = dict(board.rows), {}
    for row in lost:
        now = board.rows.get(row.stack)
        if now is None or not now.deployable or now.ticked:
            continue
        if now.hash == row.hash:
            rows[row.stack] = now.with_tick(True)
        else:
            stale[row.stack] = STALE
    return with_notes(step, replace(board, rows=rows), stale)
