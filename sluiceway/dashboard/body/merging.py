"""Merges two concurrent edits of the body.

GitHub has no conditional write, so our write can overwrite a user's tick or another run's rows. The
edit history shows afterwards what was overwritten, and a three-way merge restores it. As in git,
*base* is the body that both sides started from, *ours* is what we wrote, and *theirs* is the other
edit.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace

from sluiceway.dashboard.body.board import Board, Root, sort_recent_deploys
from sluiceway.dashboard.body.building import TooLarge, build_body
from sluiceway.dashboard.body.formatting import BodySettings
from sluiceway.dashboard.body.markers import Marker
from sluiceway.dashboard.body.parsing import is_same_body, parse_body
from sluiceway.dashboard.body.rows import WORKING_STATES, DashboardRow, is_ticked, omit_keys
from sluiceway.model.order import sorted_unique


@dataclass(frozen=True, slots=True)
class MergedBody:
    """A body with the changes of both sides."""

    body: str
    stale: tuple[str, ...] = ()
    """The stacks that a user ticked meanwhile, on a hash that the merged row no longer has."""
    redrawn: tuple[str, ...] = ()
    """The stacks for which the other side's row won."""


def merge_bodies(
    base_body: str, their_body: str, our_body: str, settings: BodySettings
) -> MergedBody | TooLarge:
    """Apply the changes between ``base_body`` and ``their_body`` to ``our_body``."""
    if is_same_body(base_body, their_body):
        return MergedBody(our_body)

    base, their_board, our_board = map(parse_body, (base_body, their_body, our_body))
    merged = _merge_boards(base, their_board, our_board)
    body = build_body(merged, settings)
    if isinstance(body, TooLarge):
        return body

    return MergedBody(
        body,
        stale=_find_stale_ticks(base, their_board, merged),
        redrawn=_find_redrawn_rows(our_board, merged),
    )


def _merge_boards(base: Board, their_board: Board, our_board: Board) -> Board:
    rows = {}
    for stack in {*our_board.rows, *their_board.rows}:
        row = _merge_rows(
            base.rows.get(stack), their_board.rows.get(stack), our_board.rows.get(stack)
        )
        if row:
            rows[stack] = row

    return replace(
        our_board,
        root=_merge_roots(base.root, their_board.root, our_board.root),
        rows=rows,
        rescan=our_board.rescan if their_board.rescan == base.rescan else their_board.rescan,
        recent=sort_recent_deploys((*our_board.recent, *their_board.recent)),
        undeclared=sorted_unique(
            _merge_sets(base.undeclared, their_board.undeclared, our_board.undeclared)
        ),
        notified=_merge_sets(base.notified, their_board.notified, our_board.notified),
    )


def _merge_sets(
    base_items: Iterable[str], their_items: Iterable[str], our_items: Iterable[str]
) -> frozenset[str]:
    """Apply their additions and removals to our items."""
    before, after = frozenset(base_items), frozenset(their_items)
    return (frozenset(our_items) - (before - after)) | (after - before)


def _merge_rows(
    base_row: DashboardRow | None, their_row: DashboardRow | None, our_row: DashboardRow | None
) -> DashboardRow | None:
    if their_row is None:
        return our_row
    if our_row is None:
        # Keep a row that they added, but not one that we removed.
        return their_row if base_row is None else None

    row = their_row if _is_their_row_newer(base_row, their_row, our_row) else our_row

    # The box follows a user who changed it, as long as that user saw the same hash.
    their_tick = is_ticked(their_row, row.hash)
    if their_row.hash == row.hash and their_tick != is_ticked(base_row, row.hash):
        return row.with_tick(their_tick)
    return row.with_tick(is_ticked(our_row, row.hash))


def _is_their_row_newer(
    base_row: DashboardRow | None, their_row: DashboardRow, our_row: DashboardRow
) -> bool:
    """Decide by the markers, which other runs change but a user's click does not."""
    base_marker = _get_marker(base_row)
    if their_row.marker == base_marker:
        return False

    only_we_deploy = our_row.state in WORKING_STATES and their_row.state not in WORKING_STATES
    if only_we_deploy and our_row.marker != base_marker:
        return False

    # If they only added a note to the old row, a row that we redrew is newer.
    base_keys = _get_keys_without_note(base_row)
    they_only_added_note = _get_keys_without_note(their_row) == base_keys
    we_redrew = _get_keys_without_note(our_row) != base_keys
    return not (they_only_added_note and we_redrew)


def _merge_roots(
    base_root: Root | None, their_root: Root | None, our_root: Root | None
) -> Root | None:
    if their_root is None or our_root is None or their_root == base_root:
        return our_root or their_root
    if our_root == base_root:
        return their_root

    # Both sides have scanned, so the later scan wins. A missing time sorts first.
    is_theirs_later = str(their_root.scan_at or "") > str(our_root.scan_at or "")
    return their_root if is_theirs_later else our_root


def _find_stale_ticks(base: Board, their_board: Board, merged: Board) -> tuple[str, ...]:
    stale = []
    for row in their_board.ticked_rows:
        is_new_tick = not is_ticked(base.rows.get(row.stack), row.hash)
        merged_row = merged.rows.get(row.stack)
        if is_new_tick and (merged_row is None or merged_row.hash != row.hash):
            stale.append(row.stack)
    return sorted_unique(stale)


def _find_redrawn_rows(our_board: Board, merged: Board) -> tuple[str, ...]:
    return sorted_unique(
        stack
        for stack, row in merged.rows.items()
        if row.marker != _get_marker(our_board.rows.get(stack))
    )


def _get_marker(row: DashboardRow | None) -> Marker | None:
    return row.marker if row else None


def _get_keys_without_note(row: DashboardRow | None) -> Mapping[str, str] | None:
    return omit_keys(row.marker, "note") if row else None
