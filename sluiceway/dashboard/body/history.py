"""The issue's edit history, with each revision parsed into a board.

GitHub records who made each edit, when, and the whole body after it. Nobody can forge the editor or
the time, which makes the history the only evidence of who ticked a box. Users with write access
can remove the text of a revision, though, and GitHub only keeps about the newest hundred.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from sluiceway.dashboard.body.board import Board
from sluiceway.dashboard.body.parsing import parse_body
from sluiceway.dashboard.body.rows import DashboardRow


@dataclass(frozen=True, slots=True)
class IssueEdit:
    """One edit of the issue's body."""

    body: str | None
    """The whole body after the edit. None if that revision was removed."""
    at: datetime
    editor: str | None = None
    """A login. None if the account was deleted."""
    by_bot: bool = False
    """True if the editor is an account that does not belong to a user."""
    by_us: bool = False
    """True if the editor is our own bot."""


class EditHistory:
    """The edits of an issue, newest first. So the edit before ``index`` is ``index + 1``."""

    def __init__(self, edits: Sequence[IssueEdit], *, complete: bool | None) -> None:
        self.edits = edits
        self.complete = complete
        """Whether the edits reach back to the creation of the issue. None if that is unknown."""
        self.boards = [None if edit.body is None else parse_body(edit.body) for edit in edits]

    def get_board(self, index: int) -> Board | None:
        """Return the board after an edit. Return None if it was removed or is beyond the oldest."""
        return self.boards[index] if index < len(self.boards) else None

    def get_row(self, index: int, stack: str) -> DashboardRow | None:
        board = self.get_board(index)
        return board.rows.get(stack) if board else None

    def is_removed(self, index: int) -> bool:
        return index < len(self.boards) and self.boards[index] is None

    def find_edits_before(self, index: int, period: timedelta) -> list[int]:
        """Return the indexes of the edits that were made less than ``period`` before an edit."""
        since = self.edits[index].at - period
        earlier = range(index + 1, len(self.edits))
        return [other for other in earlier if self.edits[other].at > since]
