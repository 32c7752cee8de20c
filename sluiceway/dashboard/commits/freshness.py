"""Which stacks commits touch: what a scan previews, what no scan has seen, and what an old checkout may not speak for.

Where GitHub can't tell which files changed, all stacks count as touched (decisions 0109 and 0113).
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass

from sluiceway.dashboard.body import Board, OpenReason, Root, missing
from sluiceway.dashboard.commits.stack_files import touched_stacks
from sluiceway.dashboard.errors import Unreachable
from sluiceway.dashboard.workflow.events import began_after_tick
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.order import sorted_unique
from sluiceway.model.rows import Row
from sluiceway.model.text import make_visible

SUPERSEDED = "A later commit, which touches this stack, was scanned while this run was at work"
OUTDATED = (
    "The default branch has changes of it that this run's commit lacks, or GitHub can't tell. A newer run takes it: "
    "to start one, tick “Scan all stacks now”."
)
TICK_AGAIN = "The next run, or “Scan all stacks now”, draws this row anew; if it has a box then, tick it again."
MOST_SKIPPED = 20
"""Skipped stacks that get a row: hundreds of samples must not take the room of the stacks that were asked for."""
_NO_SCAN = "there was no scan to compare with"


@dataclass(frozen=True, slots=True)
class Scope:
    """The stacks to preview, and ``why`` in a sentence. A ``full`` scan drops the rows of all others.

    ``outdated``: a later commit was scanned already, and nothing is to be written.
    """

    stacks: tuple[str, ...]
    why: str
    full: bool = True
    outdated: bool = False


def scan_scope(step: Step, board: Board, *, only_due: bool = False) -> Scope:
    """Return what a scan has to preview; with ``only_due`` what can't wait for the next push, unless all is asked for.

    A push is compared with the last commit that was scanned, since GitHub may drop the run of a push that waited.
    """
    run, everything, only_due = step.run, tuple(step.stacks), only_due and not board.rescan
    untouched = untouched_stacks(step, board, run.sha)
    if untouched is not None and board.root is not None:
        wanted, later = (
            unseen_stacks(step, board) if only_due else everything,
            board.root.scan_sha[:7],
        )
        rest = tuple(stack for stack in wanted if stack in untouched)
        if run.event == "push" or not rest:
            return Scope((), f"A later commit ({later}) was scanned already.", outdated=True)
        scanned = f"{len(rest)} of {len(everything)} stacks are scanned"
        return Scope(
            rest, f"{scanned}: a later commit ({later}) touches the others.", full=not only_due
        )
    if run.event != "push" and not only_due:
        return Scope(everything, "All stacks are scanned.")
    touched, why_all = _since_scan(step, board)
    # what was scanned may be later than what the branch has now
    if run.payload.get("forced") is True:
        why_all = "the branch was moved by force"
    if why_all or board.root is None or not board.root.full_scan_at:
        return Scope(everything, f"All stacks are scanned: {why_all or _NO_SCAN}.")
    more = {*unseen_stacks(step, board), *(() if only_due else _unreliable(board))}.intersection(
        everything
    ) - touched
    why = f"The pushed files belong to {len(touched)} of {len(everything)} stacks; {len(more)} more need a look."
    return Scope(sorted_unique(touched | more), why, full=False)


def unseen_stacks(step: Step, board: Board) -> tuple[str, ...]:
    """Return the stacks that this checkout can speak for and that have no row, or one that no preview drew."""
    without = (row.stack for row in board.rows.values() if row.unseen and row.stack in step.stacks)
    # Only some of the stacks that are skipped get a row, and no scan changes that.
    skips = sum(row.state == "skipped" for row in board.rows.values()) >= MOST_SKIPPED
    due = [stack.id for stack in step.stacks.values() if not skips or stack.origin == "entry"]
    found = step.stacks if board.root is None else sorted_unique((*missing(board, due), *without))
    return tuple(stack for stack in found if not is_superseded(step, board, stack))


def unscanned_stacks(step: Step, board: Board) -> set[str]:
    """Return the stacks that commits between the last scan and this checkout touch: their rows may be past."""
    if not step.run.sha or untouched_stacks(step, board, step.run.sha) is not None:
        return set()
    return _since_scan(step, board)[0]


def outdated_stacks(step: Step, ticks: Mapping[str, str]) -> set[str]:
    """Return those of the ticked stacks that the default branch has changed since this checkout.

    ``ticks`` says when each was ticked. GitHub is asked, since any job can rewrite the issue's marker. It need not
    be for the ticks that began this run: its commit was the newest then.
    """
    stacks = {
        stack for stack, ticked_at in ticks.items() if not began_after_tick(step.run, ticked_at)
    }
    branch = f"heads/{step.run.default_branch}"
    with suppress(Unreachable):  # the answer holds the commit's diff, which GitHub may give up on
        if not stacks or not step.run.sha or step.github.commit(branch) == step.run.sha:
            return set()
    comparison = step.github.compare(step.run.sha, branch)
    if comparison is None or comparison.files is None:
        return stacks
    return stacks & _touched_by(step, comparison.files)[0]


def _since_scan(step: Step, board: Board) -> tuple[set[str], str]:
    """Return the stacks that changed from the last scan to the checkout, and why where all count as changed."""
    scanned = board.root.scan_sha if board.root else ""
    if not (scanned and step.run.sha):
        return set(step.stacks), _NO_SCAN
    if scanned == step.run.sha:
        return set(), ""
    if scanned not in step.touched:
        changed = step.github.compare(scanned, step.run.sha)
        if changed is None or changed.files is None:
            step.touched[scanned] = set(step.stacks), "GitHub can't tell what changed"
        else:
            touched, shared = _touched_by(step, changed.files)
            step.touched[scanned] = (
                touched,
                "" if shared is None else f"{make_visible(shared)} belongs to none alone",
            )
    return step.touched[scanned]


def _unreliable(board: Board) -> Iterator[str]:
    """Yield the stacks whose row is not from a good preview."""
    for row in board.rows.values():
        if row.state != "in-sync" and (row.state not in ("pending", "drift") or row.hash is None):
            yield row.stack


def is_superseded(step: Step, board: Board, stack: str, sha: str | None = None) -> bool:
    """Tell whether a commit later than ``sha``, by default the run's, was scanned and touches ``stack``."""
    untouched = untouched_stacks(step, board, step.run.sha if sha is None else sha)
    return untouched is not None and stack not in untouched


def untouched_stacks(step: Step, board: Board, sha: str) -> frozenset[str] | None:
    """Return the stacks that no commit between ``sha`` and the last scan touches; None unless ``sha`` is the older."""
    root = board.root
    if root is None or not sha or root.scan_sha in ("", sha):
        return None
    if (sha, root.scan_sha) not in step.untouched:
        step.untouched[sha, root.scan_sha] = _compared(step, sha, root)
    return step.untouched[sha, root.scan_sha]


def _compared(step: Step, sha: str, root: Root) -> frozenset[str] | None:
    def leads(base: str, head: str) -> bool | None:
        found = step.github.compare(base, head)
        return found is not None and found.ahead

    # The branch may have been moved by force. So its tip is never the older, nor is any commit on it older than one
    # that is on it no more.
    branch, scanned = f"heads/{step.run.default_branch}", root.scan_sha
    with suppress(Unreachable):  # the answer holds the commit's diff, which GitHub may give up on
        if step.github.commit(branch) == sha:
            return None
    if (since := step.github.compare(sha, scanned)) is None:
        return None
    if not since.ahead:
        is_later = leads(scanned, sha)
        if is_later or (
            is_later is None and sha == step.run.sha and _began_after(step, root.scan_run)
        ):
            return None
    if leads(sha, branch) and leads(scanned, branch) is False:
        return None
    return (
        frozenset()
        if since.files is None
        else frozenset(step.stacks) - _touched_by(step, since.files)[0]
    )


def _began_after(step: Step, run: str) -> bool:
    """Tell whether this run got its id after another, so that its commit is the later where GitHub can't compare."""
    return (len(step.run.id), step.run.id) > (len(run), run)


def unknown_row(stack: str, tool: str, why: str, advice: str = "The next scan shows it.") -> Row:
    """Return the row of a stack whose state nobody knows: it has no hash, so nothing can be approved."""
    return Row(stack, tool, "preview-failed", reason=OpenReason("preparation-failed", why, advice))


def _touched_by(step: Step, files: Iterable[str]) -> tuple[set[str], str | None]:
    return touched_stacks([step.context.project], step.directory, files)
