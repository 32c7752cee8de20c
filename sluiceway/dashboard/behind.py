"""Stacks behind one that was just deployed: what kept them from being previewed may be there now (decision 0110)."""

from collections.abc import Sequence

from sluiceway.commands.reporting import report
from sluiceway.dashboard.age import age
from sluiceway.dashboard.body import Board, draw, parse, replaced
from sluiceway.dashboard.issue import find
from sluiceway.dashboard.scan import previews
from sluiceway.dashboard.step import Desk
from sluiceway.dashboard.writing import write
from sluiceway.model.rows import Row
from sluiceway.runs.dependencies import dependencies


def look_again(desk: Desk, deployed: str) -> None:
    """Preview the stacks again that depend on ``deployed`` and whose preview had failed; draw those that go now.

    Raises ``Halt`` where GitHub gives no answer.
    """
    known = list(desk.stacks.values())
    behind = [stack for stack in known if deployed in dependencies(stack, known)]
    issue = find(desk).issue if behind else None
    if issue is None:
        return
    board = parse(issue.body)
    stuck = [stack for stack in behind if _is_stuck(desk, board, stack.id)]
    rows = [row for row in previews(desk.session, desk.job, stuck) if row.state != "preview-failed"]
    if rows:
        report(desk.session, rows, "scan")
        write(desk, issue.number, lambda now: _drawn(desk, now, rows))


def _is_stuck(desk: Desk, board: Board, stack: str) -> bool:
    row = board.rows.get(stack)
    return row is not None and row.state == "preview-failed" and age(desk, board, desk.facts.sha).tells(stack)


def _drawn(desk: Desk, board: Board, rows: Sequence[Row]) -> Board:
    """Return the board with ``rows`` in place of those that still say that their preview failed."""
    for row in rows:
        if _is_stuck(desk, board, row.stack):
            old = board.rows[row.stack].failed
            failed = old and old.unexplained()
            board = replaced(board, draw(row, desk.settings, preview_url=desk.facts.run_page, failed=failed))
    return board
