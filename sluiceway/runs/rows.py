"""Builds a stack's row from the adapter's preview, or from its failure."""

from collections.abc import Iterable
from contextlib import nullcontext
from dataclasses import replace

from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Change, Diff, repeated_address, sort_changes
from sluiceway.model.effects import Effect
from sluiceway.model.globs import make_glob
from sluiceway.model.hashing import diff_hash, drop_shown_values, seal_diff
from sluiceway.model.notes import CLUSTER_NOT_TIED, VALUES_NOT_COVERED, Note
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Failure
from sluiceway.model.rows import Row
from sluiceway.model.sealing import NOT_COVERED, NOT_TIED
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names
from sluiceway.runs.job import Settings
from sluiceway.runs.settings import seal_outputs

_MAX_UNCOVERED_NAMES = 6


def build_row(stack: Stack, preview: Preview) -> Row:
    diff = seal_row(stack, preview)
    return Row(
        stack.id,
        stack.tool,
        "pending" if diff.has_work else "in-sync",
        hash=diff_hash(diff),
        changes=sort_changes(diff.changes),
        effects=diff.effects,
        notes=preview.notes,
        upkeep=preview.upkeep,
        footprint=preview.footprint,
        running=preview.running,
        changed_outputs=preview.changed_outputs,
        destroys=stack.destroy,
        target_name=stack.target,
        facts=preview.facts,
    )


def build_failed_row(stack: Stack, failure: Failure, *, drift: bool = False) -> Row:
    """Build the row of a stack whose preview failed or waits. It is not checked for drift."""
    return Row(
        stack.id,
        stack.tool,
        "waiting" if failure.waits_for else "preview-failed",
        drift=() if drift else None,
        drift_checked=False if drift else None,
        notes=failure.notes,
        reason=None if failure.waits_for else failure.reason,
        waits_for=failure.waits_for,
        target_name=stack.target,
        destroys=stack.destroy,
    )


def seal_row(stack: Stack, preview: Preview, drift: tuple[Change, ...] = ()) -> Diff:
    """Return all that the row's hash covers, whichever id the adapter gave its diff."""
    diff = replace(preview.diff, stack_id=stack.id, drift=drift)
    return seal_diff(diff, preview.seals, preview.files, is_upkeep=preview.upkeep)


def add_new_notes(row: Row, notes: Iterable[str]) -> Row:
    """Append notes to the row, and drop duplicates."""
    return replace(row, notes=tuple(dict.fromkeys((*row.notes, *notes))))


def keep_secrets_out_of_hash(row: Row, preview: Preview, unmasked_diff: Diff) -> Row:
    """Hash the row without its shown values if one was masked and the seals have no key.

    Otherwise anyone could test guesses of the masked secret against the public hash.
    """
    seals = preview.seals
    if not row.hash or seals is None or seals.digests is not None:
        return row

    unmasked_changes = (*sort_changes(unmasked_diff.changes), *unmasked_diff.drift)
    pairs = zip(row.changes_and_drift, unmasked_changes, strict=True)
    if all(masked.values == unmasked.values for masked, unmasked in pairs):
        return row

    return replace(row, hash=diff_hash(drop_shown_values(unmasked_diff)))


def note_limits_of_approval(row: Row, preview: Preview, unmasked_diff: Diff) -> Row:
    """Add a note if an approval of the row would miss values, or be tied to no cluster."""
    seals = preview.seals
    if row.hash is None or row.state == "in-sync" or seals is None:
        return row

    row = replace(row, covers_values=seals.digests is not None)
    notes = []
    if seals.digests is None and preview.files is None:
        notes.append(Note(f"{NOT_COVERED}: {seals.why}", VALUES_NOT_COVERED))
    elif seals.digests is None and (names := _list_uncovered(preview, unmasked_diff)):
        listed = join_names(names, _MAX_UNCOVERED_NAMES)
        notes.append(Note(f"{NOT_COVERED} from {listed}: {seals.why}", VALUES_NOT_COVERED))
    if seals.tied is False:
        notes.append(Note(NOT_TIED, CLUSTER_NOT_TIED))
    return add_new_notes(row, notes)


def _list_uncovered(preview: Preview, diff: Diff) -> list[str]:
    """Name the sources of the values that a hash without a key leaves out."""
    names = list(preview.seals.uncovered if preview.seals else ())
    names += preview.files.read_public_code().left_out if preview.files else ()
    entries: tuple[Change | Effect, ...] = (*diff.changes, *diff.drift, *diff.effects)
    if any(entry.old_values for entry in entries):
        names.append("before the deploy")
    return list(dict.fromkeys(names))


def excuse_discovered_stack(row: Row, stack: Stack) -> Row:
    """Keep a stack that has no entry in ``sluiceway.yaml`` from failing the run.

    If no entry uses the stack's tool (origin ``unasked``), every failure is excused, because
    missing credentials can look like any other error. Otherwise only a missing tool or login is.
    """
    reason = row.reason or row.drift_reason
    if reason is None:
        return row
    is_excused = stack.origin == "unasked" or (
        stack.origin == "found" and _is_setup_problem(reason)
    )
    if not is_excused:
        return row

    note = (
        "This does not fail the run, because the stack has no entry in sluiceway.yaml. Add one to "
        f'make it count, or leave it out with `ignore: ["{make_glob(stack.id)}"]`.'
    )
    return replace(row, excused=True).with_notes(note)


def _is_setup_problem(reason: Reason) -> bool:
    is_logged_out = reason.detail == "denied" and "login" in reason.names
    return is_logged_out or reason.kind in ("tool-missing", "tool-too-old")


def reject_duplicate_addresses(preview: Preview) -> Preview | Failure:
    address = repeated_address(preview.diff.changes)
    if address is None:
        return preview
    close_plan(preview)
    return Failure(unreadable(address, "one change at each address"))


def cover_outputs(preview: Preview, settings: Settings) -> Preview:
    """Make the preview's hash cover the outputs that ``settings`` read from other stacks."""
    if preview.seals is None:
        return preview
    return replace(preview, seals=seal_outputs(preview.seals, settings))


def close_plan(preview: Preview) -> None:
    """Remove the files of a plan that will not be deployed."""
    with preview.plan or nullcontext():
        pass
