"""Compares an approved hash with a fresh preview."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from sluiceway.model.changes import Diff
from sluiceway.model.hashing import diff_hash, drop_shown_values
from sluiceway.model.notes import (
    MOVED,
    MOVED_BEFORE_SEALS,
    MOVED_BY_VALUES,
    MOVED_WITHOUT_KEY,
    Note,
)
from sluiceway.model.rows import Row
from sluiceway.model.sealing import Seals
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names
from sluiceway.runs.job import Job
from sluiceway.runs.preview import Previewed

REPAIR_HINT = (
    "If the approved hash is one that `sluiceway drift` gave, deploy it with --repair-drift."
)

VALUES_HINT = "A value that the row does not show may have changed."

CLUSTER_HINT = "Or it was approved for another cluster."

NO_CLUSTER_HERE = "Or it was approved for a cluster that this job can't identify."

VARYING = "The hash covers values that can differ from job to job: {}."

NO_KEY_HERE = "It may have been approved with a key for its values, which this job can't read: give it the right to."

VALUES_COUNT_NOW = (
    "It was approved before approvals covered the values too: preview and approve it anew."
)


def _moved_note(previewed: Previewed, approved: str, *, repair_drift: bool) -> Note:
    """Return the note of a stack that no longer is what was approved, with what may be behind it."""
    row, seals = previewed.row, previewed.preview.seals if previewed.preview else None
    note = f"Nothing was deployed: {approved} was approved, and the stack now gives {row.hash}."
    if seals is not None and is_from_before_values(row, approved):
        return Note(f"{note} {VALUES_COUNT_NOW}", MOVED_BEFORE_SEALS)
    # what is in sync has no seal
    if row.state == "in-sync" or approved == diff_hash(Diff(row.stack)):
        seals = None
    note_id = MOVED
    if seals is not None and seals.digests is not None:
        note, note_id = f"{note} {VALUES_HINT}", MOVED_BY_VALUES
    elif seals is not None:
        note, note_id = f"{note} {NO_KEY_HERE}", MOVED_WITHOUT_KEY
    if seals is not None and seals.tied is not None:
        note += f" {CLUSTER_HINT if seals.tied else NO_CLUSTER_HERE}"
    is_flag_useless = repair_drift or (
        previewed.preview is not None and previewed.preview.is_free_of_drift
    )
    return Note(note if is_flag_useless else f"{note} {REPAIR_HINT}", note_id)


def _varying_notes(previewed: Previewed) -> tuple[str, ...]:
    """Return a note on the covered values that another job may not have had."""
    seals = previewed.preview.seals if previewed.preview else None
    return (VARYING.format(join_names(seals.varying, 6)),) if seals and seals.varying else ()


def is_from_before_values(row: Row, approved: str | None) -> bool:
    """Tell whether ``approved`` is the hash that this row had when approvals did not cover values yet."""
    return row.hash not in (None, approved) and approved == diff_hash(
        Diff(row.stack, row.changes, row.drift or ())
    )


def _other_hashes(job: Job, stack: Stack, private: Path, previewed: Previewed) -> Iterator[str]:
    """Yield the hashes that the same row had if it was approved with another key for its values, or with none.

    A stack that was deployed since may have brought the key, as one that makes the namespace does.
    """
    hashed, preview = previewed.hashed, previewed.preview
    if hashed is None or preview is None or preview.seals is None:
        return
    changes = (*hashed.changes, *hashed.drift)

    def under(seals: Seals) -> Iterator[str]:
        for diff in (hashed, drop_shown_values(hashed)) if seals.digests is None else (hashed,):
            yield diff_hash(replace(diff, seal=seals.over(changes)))

    yield from under(replace(preview.seals, digests=None))
    if preview.other_seals is None or not changes:
        return
    with job.open_workplace(stack, stack.preview_timeout, private) as place:
        other_seals = list(preview.other_seals(place, changes))
    for seals in other_seals:
        yield from under(seals)
