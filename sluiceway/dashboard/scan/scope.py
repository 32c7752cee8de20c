"""Chooses the stacks that a scan previews.

A push is compared with the last scanned commit, and not with the previous push, because GitHub
drops the runs of pushes that are still waiting when another push arrives.
"""

from collections.abc import Iterable
from dataclasses import dataclass

from sluiceway.dashboard.body import Board, DashboardRow
from sluiceway.dashboard.body.rows import DEPLOYABLE_STATES
from sluiceway.dashboard.commits.freshness import (
    NO_PREVIOUS_SCAN,
    find_changes_since_scan,
    find_stacks_without_preview,
    find_still_current_stacks,
)
from sluiceway.dashboard.deployments.by_rule import find_pushed_stacks
from sluiceway.dashboard.workflow.step import Step
from sluiceway.model.order import sorted_unique


@dataclass(frozen=True, slots=True)
class Scope:
    """The stacks to preview, with a sentence for the log."""

    stacks: tuple[str, ...]
    explanation: str
    full: bool = True
    """A full scan removes the rows of stacks that no longer exist."""
    superseded: bool = False
    """True if a later commit was already scanned, so that nothing should be written."""


def choose_scope(step: Step, board: Board, *, only_urgent: bool = False) -> Scope:
    """Choose the stacks. ``only_urgent`` is ignored if a user has asked for a scan of all."""
    only_urgent = only_urgent and not board.rescan

    still_current = find_still_current_stacks(step, board, step.run.sha)
    if still_current is not None:
        return _choose_for_old_checkout(step, board, still_current, only_urgent=only_urgent)
    if step.run.event == "push" or only_urgent:
        return _choose_changed_stacks(step, board, only_urgent=only_urgent)
    return Scope(tuple(step.stacks), "All stacks are scanned.")


def _choose_for_old_checkout(
    step: Step, board: Board, still_current: frozenset[str], *, only_urgent: bool
) -> Scope:
    """Limit the scan to the stacks that the later, scanned commit has not changed."""
    is_push = step.run.event == "push"
    wanted: Iterable[str] = step.stacks
    if is_push:
        # Their rows are up to date, but only this run may deploy them by rule.
        wanted = sorted_unique(find_pushed_stacks(step, board))
    elif only_urgent:
        wanted = find_stacks_without_preview(step, board)
    stacks = tuple(stack for stack in wanted if stack in still_current)

    later_commit = board.root.scan_sha[:7] if board.root else ""
    if not stacks:
        return Scope((), f"A later commit ({later_commit}) was scanned already.", superseded=True)
    if is_push:
        explanation = f"A later commit ({later_commit}) was scanned. Only stacks with rules remain."
        return Scope(stacks, explanation, full=False)
    explanation = (
        f"{len(stacks)} of {len(step.stacks)} stacks are scanned: "
        f"a later commit ({later_commit}) touches the others."
    )
    return Scope(stacks, explanation, full=not only_urgent)


def _choose_changed_stacks(step: Step, board: Board, *, only_urgent: bool) -> Scope:
    changed, reason_for_all = find_changes_since_scan(step, board)
    # After a force push, the scanned commit may be later than the branch.
    if step.run.payload.get("forced") is True:
        reason_for_all = "the branch was force-pushed"
    if reason_for_all or board.root is None or not board.root.full_scan_at:
        explanation = f"All stacks are scanned: {reason_for_all or NO_PREVIOUS_SCAN}."
        return Scope(tuple(step.stacks), explanation)

    changed = changed | find_pushed_stacks(step, board)
    extra = set(find_stacks_without_preview(step, board))
    if not only_urgent:
        extra.update(row.stack for row in board.rows.values() if not _is_from_good_preview(row))
    extra = extra.intersection(step.stacks) - changed

    explanation = (
        f"The pushed files belong to {len(changed)} of {len(step.stacks)} stacks; "
        f"{len(extra)} more need a preview."
    )
    return Scope(sorted_unique(changed | extra), explanation, full=False)


def _is_from_good_preview(row: DashboardRow) -> bool:
    if row.blocked:
        return True
    return row.state == "in-sync" or (row.state in DEPLOYABLE_STATES and row.hash is not None)
