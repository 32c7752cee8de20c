"""What a push touches: the stacks that claim its files. What is not known is everything."""

from collections.abc import Iterable
from dataclasses import dataclass

from sluiceway.dashboard.age import Age, age
from sluiceway.dashboard.body import Board, missing
from sluiceway.dashboard.claims import claimed
from sluiceway.dashboard.errors import sure
from sluiceway.dashboard.github import NotFound
from sluiceway.dashboard.step import Desk
from sluiceway.model.order import sorted_unique
from sluiceway.model.text import visible

_SETTLED = ("pending", "drift", "in-sync")


@dataclass(frozen=True, slots=True)
class Scope:
    """The stacks to preview, all where ``full``; ``why`` says it in a sentence. ``outdated``: none, and no write."""

    stacks: tuple[str, ...]
    full: bool
    why: str
    outdated: bool = False


def scope(desk: Desk, board: Board) -> Scope:
    """Return what a scan has to preview. Only a push narrows it, by all commits since the last scan (decision 0109).

    GitHub may leave out a run that waited: comparing with the last commit that was scanned loses none of its pushes.
    Of a checkout that is older than the last scan, what later commits touch is left out (decision 0113).
    """
    own = age(desk, board, desk.facts.sha)
    if own.older and board.root is not None:
        return _older(desk, board.root.scan_sha, own)
    everything = tuple(desk.stacks)
    if desk.facts.event != "push":
        return Scope(everything, full=True, why="All stacks are scanned.")
    if desk.facts.payload.get("forced") is True:  # what was scanned may be later than what stands there now
        return Scope(everything, full=True, why="All stacks are scanned: the branch was moved by force.")
    base, head = board.root.scan_sha if board.root else "", desk.facts.sha
    if not base or not head or board.root is None or board.root.full_scan_at is None:
        return Scope(everything, full=True, why="All stacks are scanned: there was no scan to compare with.")
    found = desk.github.compare(base, head)
    if isinstance(found, NotFound) or (files := sure(found).files) is None:
        return Scope(everything, full=True, why="All stacks are scanned: GitHub can't tell what changed.")
    return _narrowed(desk, board, files)


def _older(desk: Desk, scanned: str, own: Age) -> Scope:
    """Return what a scan of an older checkout can still look at. A push has nothing that was not scanned already."""
    rest = tuple(stack for stack in desk.stacks if own.tells(stack))
    if desk.facts.event == "push" or not rest:
        return Scope((), full=False, why=f"A later commit ({scanned[:7]}) was scanned already.", outdated=True)
    why = f"{len(rest)} of {len(desk.stacks)} stacks are scanned: a later commit ({scanned[:7]}) touches the others."
    return Scope(rest, full=True, why=why)


def _narrowed(desk: Desk, board: Board, files: Iterable[str]) -> Scope:
    everything = tuple(desk.stacks)
    found = claimed(desk, files)
    if found.shared is not None:
        why = f"All stacks are scanned: {visible(found.shared)} belongs to none alone."
        return Scope(everything, full=True, why=why)
    stale = {row.stack for row in board.rows.values() if row.state not in _SETTLED or _is_unseen(row.state, row.hash)}
    more = {*missing(board, everything), *(stale & set(everything))}
    count = len(found.stacks)
    why = (
        f"The pushed files belong to {count} of {len(everything)} stacks; {len(more - found.stacks)} more need a look."
    )
    return Scope(sorted_unique(found.stacks | more), full=False, why=why)


def _is_unseen(state: str, diff_hash: str | None) -> bool:
    return state in ("pending", "drift") and diff_hash is None
