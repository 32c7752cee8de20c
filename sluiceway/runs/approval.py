"""Checks an approved hash against a fresh preview, and explains a mismatch.

A row's hash covers its changes and a seal, which is a keyed digest of the values that the code
sets. The key often comes from the cluster or the state, so it may not have existed yet when the row
was approved. A stack whose fresh hash differs from the approved one has *moved*.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain, combinations, islice
from pathlib import Path

from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Change, Diff
from sluiceway.model.hashing import diff_hash, drop_shown_values
from sluiceway.model.notes import MOVE_CAUSE, MOVED, Note
from sluiceway.model.order import sorted_unique
from sluiceway.model.row_difference import RowDifference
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
EARLIER_RELEASE = (
    "The approval is from an earlier release, whose hashes covered less: review the row, and "
    "approve it again."
)

_MAX_NAMES = 6
_MAX_SUBSETS = 64
_MAX_ENTRY_LENGTH = 400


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
    if approved in _possible_hashes(diff, keyless_seals, preview):
        return True

    # Other keys come last, because the adapter may have to run commands to get them.
    if preview.other_seals is None or not (diff.has_work or diff.effects):
        return False
    changes = (*diff.changes, *diff.drift)
    with job.open_workplace(stack, stack.preview_timeout, private, result.settings) as workplace:
        other_seals = [
            seal_outputs(seals, result.settings)
            for seals in preview.other_seals(workplace, changes)
        ]
    return any(approved in _possible_hashes(diff, seals, preview) for seals in other_seals)


def explain_mismatch(
    job: Job, stack: Stack, result: PreviewResult, approved: str, difference: RowDifference | None
) -> list[Note]:
    """Return the notes for a stack that has moved. Without the approved row, pass no difference."""
    row, preview = result.row, result.preview
    summary = f"Nothing was deployed: {approved} was approved, and the stack now gives {row.hash}."
    may_have_drift = row.drift_checked is None and not (preview and preview.is_free_of_drift)
    if difference is None and may_have_drift:
        summary += f" {REPAIR_HINT}"

    # Without a seal on both sides, nothing that the rows hide can be the cause.
    is_or_was_in_sync = row.state == "in-sync" or approved == diff_hash(Diff(row.stack))
    if difference is None and (is_or_was_in_sync or not (preview and preview.seals)):
        causes = []
    elif difference is not None and difference.is_of_earlier_release:
        causes = [EARLIER_RELEASE]
    else:
        causes = list(_list_causes(job, stack, result, difference))
    return [*(Note(cause, MOVE_CAUSE) for cause in causes), Note(summary, MOVED)]


def _list_causes(
    job: Job, stack: Stack, result: PreviewResult, difference: RowDifference | None
) -> Iterator[str]:
    seals = result.preview.seals if result.preview else None
    files = result.preview.files if result.preview else None

    def name(label: str, names: Sequence[str]) -> Iterator[str]:
        if names:
            yield f"{label}: {job.host.masker.mask_secrets(join_names(names, _MAX_NAMES))}."

    if difference and (difference.dropped or difference.added):
        yield from _list_entries("approved, and no longer planned", difference.dropped)
        yield from _list_entries("new since", difference.added)
    else:
        yield _describe_unseen_change(result.row, seals, is_same_row=difference is not None)
        yield from name("Covered files differ from the commit", files.uncommitted if files else ())
        yield from name(
            "`set` reads values that may have changed since the approval", _list_set_sources(stack)
        )
        yield from name(
            "The hash covers values that can differ from job to job", seals.varying if seals else ()
        )


def _list_entries(label: str, entries: Sequence[str]) -> Iterator[str]:
    # A report can make an entry as long as it likes.
    shown = [
        entry if len(entry) <= _MAX_ENTRY_LENGTH else f"{entry[:_MAX_ENTRY_LENGTH]}…"
        for entry in entries
    ]
    if shown:
        yield f"{label}: {join_names(shown, _MAX_NAMES)}."


def _describe_unseen_change(row: Row, seals: Seals | None, *, is_same_row: bool) -> str:
    """Say what can move a hash without changing its row."""
    causes = ["a value or a covered file has changed"]
    if seals is not None and seals.digests is None:
        # Before the first deploy, no job has a key.
        is_first_deploy = all(change.op == "create" for change in row.changes)
        if seals.tied is False or not is_first_deploy:
            causes.insert(0, "the approval has a key that this job can't read")
    if seals is not None and seals.tied is not None:
        causes.append("it was approved for another cluster")

    if is_same_row:
        return f"The row lists what was approved, so {', or '.join(causes)}."
    causes.append("an earlier release made the hash")
    return f"If this is the row that was approved, {', or '.join(causes)}."


def _list_set_sources(stack: Stack) -> Sequence[str]:
    """Name what ``set`` reads that can change without a change of the code."""
    return sorted_unique(
        setting.env or f"{setting.output} of {setting.stack}"
        for setting in stack.settings
        if not setting.is_literal
    )


def _possible_hashes(diff: Diff, seals: Seals, preview: Preview) -> Iterator[str]:
    seal = seals.over((*diff.changes, *diff.drift), diff.effects, preview.files)
    for expired in _list_subsets(preview.expired):
        earlier = replace(diff, changes=(*diff.changes, *expired), seal=seal)
        yield diff_hash(earlier)
        # Without a key, a row that has a masked value is hashed without its shown values.
        if seals.digests is None:
            yield diff_hash(drop_shown_values(earlier))


def _list_subsets(changes: Sequence[Change]) -> Iterator[Sequence[Change]]:
    """Yield all the changes, and then as many of their subsets as are quick to try."""
    subsets = chain.from_iterable(combinations(changes, size) for size in range(len(changes)))
    yield changes
    yield from islice(subsets, _MAX_SUBSETS)
