"""Defines the board, which is the content of the issue's body as data, and the ways to update it.

A command parses the body into a board, derives a new board from it, and builds the new body.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime

from sluiceway.dashboard.body.markers import format_timestamp
from sluiceway.dashboard.body.rows import WORKING_STATES, DashboardRow, is_ticked
from sluiceway.model.order import code_unit_key, sorted_unique

VERSION = "1"
"""The version of the body's format. No tick counts in a body of another version."""


@dataclass(frozen=True, slots=True)
class Root:
    """The root marker, which is the first line of the body and describes the last scan."""

    scan_sha: str = ""
    scan_run: str = ""
    scan_at: datetime | None = None
    full_scan_at: datetime | None = None
    """When all stacks were last scanned."""
    project: str = ""
    """The project's directory in the repo. Empty for the top directory."""
    unconfigured: bool = False
    """True if the project had no ``sluiceway.yaml``."""


@dataclass(frozen=True, slots=True)
class RecentDeploy:
    """A successful deploy, as listed under "Recently deployed"."""

    stack: str
    at: datetime
    ticker: str
    run: str
    by_rule: bool = False


@dataclass(frozen=True, slots=True)
class Board:
    """A body that was parsed, or that is to be built."""

    root: Root | None = None
    """None if the first line is not a root marker of this version."""
    rows: Mapping[str, DashboardRow] = field(default_factory=dict)
    """The intact rows, by stack id."""
    rescan: bool = False
    """Whether the box that asks for a scan is ticked."""
    recent: tuple[RecentDeploy, ...] = ()
    """Newest first."""
    damaged: tuple[str, ...] = ()
    """The stacks whose rows were duplicated, cut off or out of place."""
    version: str | None = VERSION
    """The version that the root marker names. None if there is no root marker."""
    undeclared: tuple[str, ...] = ()
    """The stacks that were deployed and have lost their entry, sorted by id."""
    notified: frozenset[str] = frozenset()
    """Opaque keys of the current drift and failures that a comment has already announced."""

    @property
    def ticked_rows(self) -> list[DashboardRow]:
        """The rows whose box is ticked, and that a tick can deploy."""
        return [row for row in self.rows.values() if row.has_tick]


@dataclass(frozen=True, slots=True)
class BoardAfterScan:
    """The result of ``apply_scan``."""

    board: Board
    stale: tuple[str, ...] = ()
    """The stacks that lost their tick, because the scan no longer found the ticked hash."""


def replace_rows(board: Board, *rows: DashboardRow) -> Board:
    """Add rows to a board, replacing the existing or damaged rows of the same stacks."""
    new_rows = {row.stack: row for row in rows}
    damaged = tuple(stack for stack in board.damaged if stack not in new_rows)
    return replace(board, rows={**board.rows, **new_rows}, damaged=damaged)


def add_recent_deploys(board: Board, *deploys: RecentDeploy) -> Board:
    return replace(board, recent=sort_recent_deploys((*deploys, *board.recent)))


def sort_recent_deploys(deploys: Iterable[RecentDeploy]) -> tuple[RecentDeploy, ...]:
    """Drop duplicates and sort newest first. Deploys of the same minute are sorted by stack."""
    unique = {(deploy.stack, format_timestamp(deploy.at), deploy.run): deploy for deploy in deploys}
    ordered = sorted(unique.values(), key=lambda deploy: (code_unit_key(deploy.stack), deploy.run))
    ordered.sort(key=lambda deploy: format_timestamp(deploy.at), reverse=True)
    return tuple(ordered)


def find_missing_stacks(board: Board, stacks: Iterable[str]) -> tuple[str, ...]:
    """Return the stacks that have no intact row. Even a partial scan has to preview them."""
    return sorted_unique(stack for stack in stacks if stack not in board.rows)


def apply_scan(  # noqa: PLR0913 - the facts of one scan, passed by keyword
    board: Board,
    fresh_rows: Iterable[DashboardRow],
    root: Root,
    *,
    known: Iterable[str],
    full: bool,
    open_rows: Iterable[DashboardRow] = (),
    rescan: bool = False,
) -> BoardAfterScan:
    """Update a board with the rows of the scan that ``root`` describes.

    A ``full`` scan replaces all rows. A partial scan keeps the rows of the other ``known`` stacks
    byte for byte. A tick survives if the fresh row has the same hash. ``open_rows`` belong to
    stacks with an open deployment record, and take precedence over fresh rows. ``rescan`` is the
    new state of the box that asks for a scan.
    """
    known_stacks = set(known)
    rows: dict[str, DashboardRow] = {}
    if not full:
        rows = {stack: row for stack, row in board.rows.items() if stack in known_stacks}

    for row in fresh_rows:
        old_row = board.rows.get(row.stack)
        rows[row.stack] = row.with_tick(True) if is_ticked(old_row, row.hash) else row
    for row in open_rows:
        old_row = board.rows.get(row.stack)
        rows[row.stack] = old_row if old_row and _shows_same_record(old_row, row) else row

    if full:
        full_scan_at = root.scan_at
        damaged = []
    else:
        full_scan_at = board.root.full_scan_at if board.root else None
        damaged = [stack for stack in board.damaged if stack in known_stacks and stack not in rows]

    new_board = Board(
        root=replace(root, full_scan_at=full_scan_at),
        rows=rows,
        rescan=rescan,
        recent=board.recent,
        damaged=tuple(damaged),
        undeclared=board.undeclared,
        notified=board.notified,
    )
    stale = [row.stack for row in board.ticked_rows if not is_ticked(rows.get(row.stack), row.hash)]
    return BoardAfterScan(new_board, sorted_unique(stale))


def _shows_same_record(old_row: DashboardRow, new_row: DashboardRow) -> bool:
    return (
        old_row.state in WORKING_STATES
        and old_row.state == new_row.state
        and old_row.deployment == new_row.deployment
    )
