"""Checks in the edit history that a ticked row was drawn by our bot.

Without this check, a user could edit a row so that it shows one thing and approves another, and
have somebody else tick it. It is not enough that our bot wrote the row last, because every run
carries over the rows that it did not preview, including forged ones. The *first* edit that contains
the row has to be ours.
"""

from collections.abc import Callable, Sequence
from datetime import timedelta

from sluiceway.dashboard.body.history import EditHistory
from sluiceway.dashboard.body.rows import FAILURE_KEYS, DashboardRow, omit_keys, split_row

SCAN_AND_TICK = "Scan all stacks, then tick it."
_EDITED_BY_HAND = (
    f"Somebody edited this row by hand, so it may not have shown what it deploys. {SCAN_AND_TICK}"
)
_EDIT_REMOVED = (
    "An edit of the issue that may have changed this row was removed from its history. "
    f"{SCAN_AND_TICK}"
)
_TOO_MANY_EDITS = (
    "The issue has too many edits to check whether somebody changed this row by hand. "
    f"{SCAN_AND_TICK}"
)

_MAX_RUN_DURATION = timedelta(days=1)
"""The longest time between a run's first read of the issue and its write."""
_MAX_MERGE_DELAY = timedelta(hours=1)
"""The longest time between a run's write and the next one, which restores what it overwrote."""


def check_drawn_by_us(history: EditHistory, index: int, stack: str) -> str | None:
    """Return why the stack's row after the edit at ``index`` may be forged, or None.

    We also change the rows that we carry over: we add and remove notes, and drop the failed deploy
    if the body is full. That must not make a forged row ours, so the check is repeated without
    those parts.
    """
    for get_content in (get_exact_content, _get_content_without_note, _get_minimal_content):
        if problem := _check_first_appearance(history, index, stack, get_content):
            return problem
    return None


def get_exact_content(row: DashboardRow) -> object:
    """Return everything of a row but the state of its box, for comparison."""
    return row.marker, row.texts


def _get_content_without_note(row: DashboardRow) -> object:
    return omit_keys(row.marker, "note"), split_row(row.texts[0])


def _get_minimal_content(row: DashboardRow) -> object:
    return omit_keys(row.marker, "note", *FAILURE_KEYS), split_row(row.minimal_text or row.texts[0])


def _check_first_appearance(
    history: EditHistory, index: int, stack: str, get_content: Callable[[DashboardRow], object]
) -> str | None:
    edit_count = len(history.edits)
    rows = [history.get_row(other, stack) for other in range(edit_count)]
    contents = [get_content(row) if row else None for row in rows]
    has_row = [content is not None and content == contents[index] for content in contents]
    first = max(other for other in range(edit_count) if has_row[other])

    # The oldest edit of an incomplete history may only have carried the row over.
    introduced_row = history.complete or first + 1 < edit_count
    if introduced_row and not history.edits[first].by_us:
        return _EDITED_BY_HAND

    sources = _find_possible_sources(history, first)
    reaches_beyond_history = edit_count in sources and not history.complete
    if reaches_beyond_history:
        return None if _was_redrawn_by_full_scan(history, has_row) else _TOO_MANY_EDITS
    if any(map(history.is_removed, sources)):
        return _EDIT_REMOVED
    return None


def _find_possible_sources(history: EditHistory, index: int) -> list[int]:
    """Return the edits from which our write at ``index`` may have copied a row.

    These are the edit before it, and any edit that one of our recent writes overwrote.
    """
    recent = history.find_edits_before(index, _MAX_MERGE_DELAY)
    overwritten = [other + 1 for other in recent if history.edits[other].by_us]
    return [index + 1, *overwritten]


def _was_redrawn_by_full_scan(history: EditHistory, has_row: Sequence[bool]) -> bool:
    """Check whether a full scan drew the row, which makes it ours whoever wrote it before.

    A full scan only carries a row over if the row changed while the scan was running. ``has_row``
    says for each edit whether the body contained the row afterwards.
    """
    return any(
        has_row[index]
        and _is_first_write_of_full_scan(history, index)
        and _was_untouched_during_run(history, index, has_row)
        for index in range(len(has_row))
    )


def _is_first_write_of_full_scan(history: EditHistory, index: int) -> bool:
    board = history.boards[index]
    root = board.root if board else None
    if root is None or not history.edits[index].by_us:
        return False
    if not root.scan_run or root.full_scan_at != root.scan_at:
        return False

    older_roots = [older.root for older in history.boards[index + 1 :] if older and older.root]
    return all(older.scan_run != root.scan_run for older in older_roots)


def _was_untouched_during_run(history: EditHistory, index: int, has_row: Sequence[bool]) -> bool:
    """Check that nobody else changed the row during the run that made the edit at ``index``."""
    earliest_start = history.edits[index].at - _MAX_RUN_DURATION
    candidates = range(index, len(history.edits))
    during_run = [other for other in candidates if history.edits[other].at >= earliest_start]

    before_run = during_run[-1] + 1
    if history.get_board(before_run) is None or any(map(history.is_removed, during_run)):
        return False
    return all(
        history.edits[other].by_us or has_row[other] == has_row[other + 1] for other in during_run
    )
