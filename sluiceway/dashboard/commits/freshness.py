"""Compares a run's checkout with the last scanned commit and with the default branch.

Runs can wait, overtake each other and be re-run, so the three commits often differ. For one stack:

- It is *unscanned* if the checkout has changes to it that the dashboard does not show yet.
- It is *superseded* if the dashboard shows changes to it that the checkout lacks.
- It is *outdated* if the default branch has changes to it that the checkout lacks.

If GitHub can't list the changed files, all stacks count as changed.
"""

from collections.abc import Iterable, Mapping
from contextlib import suppress

from sluiceway.commands.touched_stacks import TouchedStacks, find_touched_stacks
from sluiceway.dashboard.body import Board, PublicReason, Root, find_missing_stacks
from sluiceway.dashboard.errors import Unreachable
from sluiceway.dashboard.workflow.events import was_triggered_after_tick
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.order import sorted_unique
from sluiceway.model.rows import Row
from sluiceway.model.text import make_visible

SUPERSEDED = "A later commit, which touches this stack, was scanned during this run"
OUTDATED = (
    "The default branch has changes to it that this run's commit lacks, or GitHub can't tell. "
    "A newer run takes it: to start one, tick “Scan all stacks now”."
)
TICK_AGAIN = (
    "The next run, or “Scan all stacks now”, redraws this row. If it has a box then, tick it again."
)
NO_PREVIOUS_SCAN = "there was no scan to compare with"

MAX_SKIPPED_ROWS = 20
"""Only this many skipped stacks get a row, so that a repo's samples don't crowd out real stacks."""


def find_unscanned_stacks(step: Step, board: Board) -> set[str]:
    """Return the stacks that changed between the last scan and this checkout."""
    if not step.run.sha or find_still_current_stacks(step, board, step.run.sha) is not None:
        return set()
    changed_stacks, _ = find_changes_since_scan(step, board)
    return changed_stacks


def find_changes_since_scan(step: Step, board: Board) -> tuple[set[str], str]:
    """Return the stacks that changed since the last scan, and why, if that is all of them."""
    scanned_sha = board.root.scan_sha if board.root else ""
    if not scanned_sha or not step.run.sha:
        return set(step.stacks), NO_PREVIOUS_SCAN
    if scanned_sha == step.run.sha:
        return set(), ""

    touched = find_touched_since(step, scanned_sha)
    if touched is None:
        return set(step.stacks), "GitHub can't tell what changed"
    if touched.shared_file is None:
        return touched.stacks, ""
    return touched.stacks, f"{make_visible(touched.shared_file)} belongs to no single stack"


def find_touched_since(step: Step, sha: str) -> TouchedStacks | None:
    """Return the stacks that changed from ``sha`` to this checkout. None if GitHub can't tell."""
    if sha not in step.touched_stacks_cache:
        comparison = step.github.compare(sha, step.run.sha)
        files = comparison.files if comparison else None
        step.touched_stacks_cache[sha] = None if files is None else _match_files(step, files)
    return step.touched_stacks_cache[sha]


def is_superseded(step: Step, board: Board, stack: str, sha: str | None = None) -> bool:
    """Check whether a scanned commit after ``sha``, by default the run's, touches the stack."""
    still_current = find_still_current_stacks(step, board, step.run.sha if sha is None else sha)
    return still_current is not None and stack not in still_current


def find_still_current_stacks(step: Step, board: Board, sha: str) -> frozenset[str] | None:
    """If a later commit than ``sha`` was scanned, return the stacks that are the same in both.

    Return None if ``sha`` is not older than the scanned commit.
    """
    root = board.root
    if root is None or not sha or root.scan_sha in ("", sha):
        return None

    key = (sha, root.scan_sha)
    if key not in step.current_stacks_cache:
        step.current_stacks_cache[key] = _compare_with_scan(step, sha, root)
    return step.current_stacks_cache[key]


def _compare_with_scan(step: Step, sha: str, root: Root) -> frozenset[str] | None:
    # After a force push, ancestry alone does not say which commit is older. The branch's tip is
    # never the older one, nor is a commit on the branch older than one that has left the branch.
    if _is_branch_tip(step, sha):
        return None

    comparison = step.github.compare(sha, root.scan_sha)
    if comparison is None:
        return None
    if not comparison.ahead and _is_after_scan(step, sha, root):
        return None

    branch = _get_branch_ref(step)
    if _is_ancestor(step, sha, branch) and _is_ancestor(step, root.scan_sha, branch) is False:
        return None

    if comparison.files is None:
        return frozenset()
    return frozenset(step.stacks) - _match_files(step, comparison.files).stacks


def _is_after_scan(step: Step, sha: str, root: Root) -> bool:
    is_descendant = _is_ancestor(step, root.scan_sha, sha)
    if is_descendant is not None:
        return is_descendant

    # If GitHub can't compare the commits, the run with the higher id has the later one. The ids are
    # compared as strings, because a user may have put anything into the marker.
    is_later_run = (len(step.run.id), step.run.id) > (len(root.scan_run), root.scan_run)
    return sha == step.run.sha and is_later_run


def find_outdated_ticks(step: Step, tick_times: Mapping[str, str]) -> set[str]:
    """Return the outdated stacks among those that were ticked at the given times.

    A tick that triggered this run needs no check, since the run's commit was the newest then.
    """
    earlier_ticks = {
        stack
        for stack, ticked_at in tick_times.items()
        if not was_triggered_after_tick(step.run, ticked_at)
    }
    return find_outdated_stacks(step, earlier_ticks)


def find_outdated_stacks(step: Step, stacks: set[str]) -> set[str]:
    """Return those of ``stacks`` that the default branch has changed since this checkout.

    This asks GitHub, because any job can rewrite the scanned commit in the issue.
    """
    if not stacks or not step.run.sha or _is_branch_tip(step, step.run.sha):
        return set()

    comparison = step.github.compare(step.run.sha, _get_branch_ref(step))
    if comparison is None or comparison.files is None:
        return stacks
    return stacks & _match_files(step, comparison.files).stacks


def find_stacks_without_preview(step: Step, board: Board) -> tuple[str, ...]:
    """Return the stacks whose row is missing or not from a preview, unless they are superseded."""
    if board.root is None:
        return tuple(step.stacks)

    # Once the rows of skipped stacks are at their limit, no scan would add the missing ones.
    skipped_rows = sum(row.state == "skipped" for row in board.rows.values())
    has_room = skipped_rows < MAX_SKIPPED_ROWS
    expected = [stack.id for stack in step.stacks.values() if has_room or stack.origin == "entry"]

    unseen = [row.stack for row in board.rows.values() if row.unseen and row.stack in step.stacks]
    stacks = sorted_unique((*find_missing_stacks(board, expected), *unseen))
    return tuple(stack for stack in stacks if not is_superseded(step, board, stack))


def make_unknown_row(
    stack: str, tool: str, reason: str, advice: str = "The next scan shows it."
) -> Row:
    """Return the row of a stack whose state is unknown. It has no hash, so it can't be ticked."""
    public_reason = PublicReason("preparation-failed", reason, advice)
    return Row(stack, tool, "preview-failed", reason=public_reason)


def _get_branch_ref(step: Step) -> str:
    return f"heads/{step.run.default_branch}"


def _is_branch_tip(step: Step, sha: str) -> bool:
    # The response includes the commit's diff, which GitHub may fail to produce.
    with suppress(Unreachable):
        return step.github.resolve_ref(_get_branch_ref(step)) == sha
    return False


def _is_ancestor(step: Step, base: str, head: str) -> bool | None:
    """Return None if GitHub can't compare the commits, and False if one of them is gone."""
    comparison = step.github.compare(base, head)
    return False if comparison is None else comparison.ahead


def _match_files(step: Step, files: Iterable[str]) -> TouchedStacks:
    return find_touched_stacks([step.context.project], step.directory, files)
