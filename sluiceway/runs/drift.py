"""Checks a previewed stack for drift, and adds the result to its row and hash."""

from dataclasses import replace

from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Change, repeated_address, sort_changes
from sluiceway.model.hashing import diff_hash
from sluiceway.model.reasons import unreadable
from sluiceway.model.results import CannotCheck, DriftFound, Failure
from sluiceway.model.rows import Row, State
from sluiceway.model.stacks import Stack
from sluiceway.runs.job import Job, Settings
from sluiceway.runs.rows import (
    add_new_notes,
    build_row,
    close_plan,
    cover_outputs,
    reject_duplicate_addresses,
    seal_row,
)
from sluiceway.runs.settings import seal_outputs


def add_drift(
    job: Job, stack: Stack, row: Row, preview: Preview, settings: Settings
) -> tuple[Row, Preview]:
    """Check for drift. Return the updated row, and the preview that a repair would deploy."""
    result = _check_drift(job, stack, preview, settings)
    if isinstance(result, Failure):
        row = replace(row, hash=None, drift=(), drift_checked=False, drift_reason=result.reason)
        return add_new_notes(row, result.notes), preview
    if isinstance(result, CannotCheck):
        row = replace(row, drift=(), drift_checked=False)
        return add_new_notes(row, [result.note]), preview

    if result.preview is not None:
        # The caller receives only the new preview, so the first one's plan is closed here.
        close_plan(preview)
        result = replace(result, preview=cover_outputs(result.preview, settings))
        row = _build_refreshed_row(stack, row, preview, result)
        preview = result.preview
    if result.seals is not None:
        preview = replace(preview, seals=seal_outputs(result.seals, settings))

    drift = sort_changes(result.drift)
    changes = sort_changes((*row.changes, *result.changes))
    effects = preview.diff.effects if result.effects is None else result.effects
    preview = replace(preview, diff=replace(preview.diff, changes=changes, effects=effects))
    diff = seal_row(stack, preview, drift)
    row = replace(
        row,
        state=_state_with_drift(row.state, drift),
        hash=diff_hash(diff) if result.repairable else None,
        changes=changes,
        drift=drift,
        effects=diff.effects,
        drift_checked=True,
    )
    return add_new_notes(row, result.notes), preview


def _check_drift(
    job: Job, stack: Stack, preview: Preview, settings: Settings
) -> DriftFound | CannotCheck | Failure:
    if stack.destroy:
        return CannotCheck("A stack with `destroy` is not checked for drift.")
    try:
        # The check gets its own private directory, so that it can't alter the preview's plan.
        with job.open_scratch_workplace(stack, settings) as workplace:
            result = job.adapter(stack).drift(workplace, preview)
    except Exception as error:  # noqa: BLE001 - the preview succeeded, so its row is still shown
        return job.report_exception(stack, error)
    if not isinstance(result, DriftFound):
        return result

    address = repeated_address(result.drift)
    if address is not None:
        return Failure(unreadable(address, "one drifted object at each address"))
    if result.preview is not None:
        new_preview = reject_duplicate_addresses(result.preview)
        if isinstance(new_preview, Failure):
            return new_preview
    return result


def _build_refreshed_row(
    stack: Stack, first_row: Row, first_preview: Preview, result: DriftFound
) -> Row:
    """Build the row for the new preview that a drift check returned."""
    row = build_row(stack, result.preview)
    # Changes that only repair drift don't make the stack pending.
    if result.drift and first_row.state != "pending":
        row = replace(row, state="in-sync")
    needs_repair = row.hash != first_row.hash or first_preview.hindrance is not None
    return replace(row, refreshed=needs_repair)


def _state_with_drift(state: State, drift: tuple[Change, ...]) -> State:
    if state == "pending":
        return "pending"
    return "drift" if drift else "in-sync"
