"""Checks an approved hash against a fresh preview, and explains a mismatch.

A row's hash covers its changes and a seal, which is a keyed digest of the values that the code
sets. The key often comes from the cluster or the state, so it may not have existed yet when the row
was approved. A stack whose fresh hash differs from the approved one has *moved*.
"""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from sluiceway.model.changes import Diff
from sluiceway.model.covered_files import CoveredFiles
from sluiceway.model.hashing import diff_hash, drop_shown_values
from sluiceway.model.notes import (
    MOVED,
    MOVED_BEFORE_SEALS,
    MOVED_BY_VALUES,
    MOVED_WITHOUT_KEY,
    Note,
)
from sluiceway.model.order import sorted_unique
from sluiceway.model.rows import Row
from sluiceway.model.sealing import Seals
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names
from sluiceway.runs.job import Job
from sluiceway.runs.preview import PreviewResult
from sluiceway.runs.settings import seal_outputs

REPAIR_HINT = (
    "If the approved hash is one that `sluiceway drift` gave, deploy it with --repair-drift."
)
VALUES_HINT = "A value that the row does not show may have changed."
UNREADABLE_KEY_HINT = (
    "The approval may have covered the values with a key that this job can't read. Give the job "
    "permission to read that key."
)
OLD_APPROVAL_HINT = (
    "The approval comes from an older Sluiceway whose approvals did not cover values. Preview and "
    "approve the stack again."
)
_OTHER_CLUSTER_HINT = "Or it was approved for another cluster."
_UNKNOWN_CLUSTER_HINT = "Or it was approved for a cluster that this job can't identify."

_MAX_LISTED_VALUES = 6


def matches_approval(
    job: Job, stack: Stack, private: Path, result: PreviewResult, approved: str
) -> bool:
    """Check whether ``approved`` is the hash of this row under the current key or an earlier one.

    A deploy since the approval may have created the key, for example with the stack's namespace.
    """
    if approved == result.row.hash:
        return True
    preview, diff = result.preview, result.unmasked_diff
    if diff is None or preview is None or preview.seals is None:
        return False

    keyless_seals = replace(preview.seals, digests=None)
    if approved in _possible_hashes(diff, keyless_seals, preview.files):
        return True

    # Other keys come last, because the adapter may have to run commands to get them.
    changes = (*diff.changes, *diff.drift)
    if preview.other_seals is None or not changes:
        return False
    with job.open_workplace(stack, stack.preview_timeout, private, result.settings) as workplace:
        other_seals = [
            seal_outputs(seals, result.settings)
            for seals in preview.other_seals(workplace, changes)
        ]
    return any(approved in _possible_hashes(diff, seals, preview.files) for seals in other_seals)


def explain_mismatch(result: PreviewResult, approved: str, *, repair_drift: bool) -> list[str]:
    """Return the notes for a stack that has moved, with the likely causes."""
    seals = result.preview.seals if result.preview else None
    notes: list[str] = []
    if seals is not None and seals.varying:
        names = join_names(seals.varying, _MAX_LISTED_VALUES)
        notes.append(f"The hash covers values that can differ from job to job: {names}.")
    notes.append(_build_moved_note(result, seals, approved, repair_drift=repair_drift))
    return notes


def describe_external_settings(stack: Stack, row: Row) -> list[str]:
    """Return a note on the values of ``set`` that can change the hash without a change of code."""
    names = sorted_unique(
        setting.env or f"{setting.output} of {setting.stack}"
        for setting in stack.settings
        if not setting.is_literal
    )
    if not names or row.state == "in-sync":
        return []
    listed = join_names(names, _MAX_LISTED_VALUES)
    return [f"`set` reads values that may have changed since the approval: {listed}."]


def predates_seals(row: Row, approved: str | None) -> bool:
    """Check whether ``approved`` is this row's hash from a release whose hashes had no seal."""
    if row.hash in (None, approved):
        return False
    return approved == diff_hash(Diff(row.stack, row.changes, row.drift or ()))


def _possible_hashes(diff: Diff, seals: Seals, files: CoveredFiles | None) -> Iterator[str]:
    seal = seals.over((*diff.changes, *diff.drift), diff.effects, files)
    yield diff_hash(replace(diff, seal=seal))
    # Without a key, a row that has a masked value is hashed without its shown values.
    if seals.digests is None:
        yield diff_hash(replace(drop_shown_values(diff), seal=seal))


def _build_moved_note(
    result: PreviewResult, seals: Seals | None, approved: str, *, repair_drift: bool
) -> Note:
    row = result.row
    summary = f"Nothing was deployed: {approved} was approved, and the stack now gives {row.hash}."
    if seals is not None and predates_seals(row, approved):
        return Note(f"{summary} {OLD_APPROVAL_HINT}", MOVED_BEFORE_SEALS)

    sentences = [summary]
    note_id = MOVED
    # An in-sync row has no seal, so if either side is in sync, the seal is not the cause.
    is_or_was_in_sync = row.state == "in-sync" or approved == diff_hash(Diff(row.stack))
    if seals is not None and not is_or_was_in_sync:
        covers_values = seals.digests is not None or bool(seals.outputs)
        note_id = MOVED_BY_VALUES if covers_values else MOVED_WITHOUT_KEY
        sentences.append(VALUES_HINT if covers_values else UNREADABLE_KEY_HINT)
        if seals.tied is not None:
            sentences.append(_OTHER_CLUSTER_HINT if seals.tied else _UNKNOWN_CLUSTER_HINT)

    is_free_of_drift = result.preview is not None and result.preview.is_free_of_drift
    if not repair_drift and not is_free_of_drift:
        sentences.append(REPAIR_HINT)
    return Note(" ".join(sentences), note_id)
