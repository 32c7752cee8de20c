"""How old a checkout is: an older one can't speak of what a later commit touches that was scanned (decision 0113)."""

from dataclasses import dataclass

from sluiceway.dashboard.body import Board, OpenReason
from sluiceway.dashboard.claims import claimed
from sluiceway.dashboard.errors import sure
from sluiceway.dashboard.github import NotFound
from sluiceway.dashboard.step import Desk
from sluiceway.model.rows import Row


@dataclass(frozen=True, slots=True)
class Age:
    """Whether a commit is ``older`` than the one that was scanned last.

    ``known`` are its stacks, without those that were touched since: of no others can it tell.
    """

    older: bool = False
    known: frozenset[str] = frozenset()

    def tells(self, stack: str) -> bool:
        """Tell whether a checkout of the commit can speak for a stack."""
        return not self.older or stack in self.known


_CURRENT = Age()


def age(desk: Desk, board: Board, sha: str) -> Age:
    """Return how old ``sha`` is beside the commit that ``board`` was last scanned at.

    All stacks are touched where GitHub can't tell which. The branch's own tip is never older, whatever was scanned, nor
    is another commit of the branch beside one that is on it no more: somebody may have moved the branch by force.
    Raises ``Halt`` where GitHub gives no answer.
    """
    scanned = board.root.scan_sha if board.root else ""
    if not sha or scanned in ("", sha):
        return _CURRENT
    if (sha, scanned) not in desk.ages:
        desk.ages[sha, scanned] = _asked(desk, sha, scanned)
    return desk.ages[sha, scanned]


def _asked(desk: Desk, sha: str, scanned: str) -> Age:
    branch = f"heads/{desk.home.branch}"
    tip = desk.github.commit(branch)
    if not isinstance(tip, NotFound) and sure(tip) == sha:
        return _CURRENT
    since = desk.github.compare(sha, scanned)
    if isinstance(since, NotFound):
        return _CURRENT
    is_behind = sure(since).ahead
    if not is_behind and _leads(desk, scanned, sha):
        return _CURRENT
    if _leads(desk, sha, branch) and not _leads(desk, scanned, branch):
        return _CURRENT
    files = sure(since).files if is_behind else None
    touched = frozenset(desk.stacks) if files is None else claimed(desk, files).stacks
    return Age(older=True, known=frozenset(desk.stacks) - touched)


def _leads(desk: Desk, base: str, head: str) -> bool:
    """Tell whether ``head`` is ``base`` or comes after it."""
    found = desk.github.compare(base, head)
    return not isinstance(found, NotFound) and sure(found).ahead


def passed(stack: str, tool: str) -> Row:
    """Return the row of a stack of which only an older commit is known. It has no hash: nothing can be approved."""
    why = "A later commit, which touches this stack, was scanned while this run was at work"
    return Row(stack, tool, "preview-failed", reason=OpenReason("preparation-failed", why, "The next scan shows it."))
