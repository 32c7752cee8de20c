"""Previews stacks, one or many side by side, with or without a drift check, and shows a tool's own diff."""

from collections.abc import Iterator, Sequence
from contextlib import nullcontext
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.base import Preview
from sluiceway.model.advice import add_context_to_commands
from sluiceway.model.changes import Change, Diff, repeated_address, sort_changes
from sluiceway.model.globs import make_glob
from sluiceway.model.hashing import diff_hash, drop_shown_values
from sluiceway.model.notes import CLUSTER_NOT_TIED, VALUES_NOT_COVERED, Note
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import CannotCheck, DriftFound, Failure
from sluiceway.model.row_masking import mask_row
from sluiceway.model.rows import Row
from sluiceway.model.sealing import NOT_COVERED, NOT_TIED
from sluiceway.model.stacks import Stack
from sluiceway.runs.job import Job

_MAY_COME_FIRST = ("namespace-missing", "kind-unknown", "needs-earlier-object")


class Observer:
    """Told when work on a stack starts and ends, from several threads. This one does nothing about it."""

    def begin(self, stack: Stack) -> None:
        """Work on ``stack`` starts now."""

    def end(self, stack: Stack, row: Row) -> None:
        """Work on ``stack`` ended with ``row``."""


UNOBSERVED = Observer()


@dataclass(frozen=True, slots=True)
class Previewed:
    """A fresh row, and the preview it is drawn from: None where that failed.

    ``hashed`` has the row's changes and drift as its hash covers them, before secrets in shown values were masked.
    """

    row: Row
    preview: Preview | None = None
    hashed: Diff | None = field(default=None, repr=False)


def preview_stack(job: Job, stack: Stack, *, drift: bool = False) -> Row:
    """Return the row of ``stack`` as it is now; with ``drift``, what changed outside the code stands beside it.

    Never raises for what an adapter does: an exception becomes the reason ``internal-error``, its type only.
    """
    started = job.host.now()
    try:
        with job.host.open_private_directory() as private:
            row = preview_row(job, stack, private, drift=drift).row
    except Exception as error:  # noqa: BLE001 - one stack's bug is one failed row, whatever it is
        row = failed_row(stack, job.report_exception(stack, error), drift=drift)
    return replace(add_context_to_commands(_excused(stack, row)), seconds=job.host.now() - started)


def _excused(stack: Stack, row: Row) -> Row:
    """Keep a stack that nobody asked for from failing the run, and say how to have it count, or be rid of it.

    Where the repo asks for none of its tool, that holds for any reason: missing credentials look like any other error.
    """
    reason = row.reason or row.drift_reason
    if reason is None or not (
        stack.origin == "unasked" or (stack.origin == "found" and _is_not_set_up(reason))
    ):
        return row
    note = (
        "This fails no run, since no entry of sluiceway.yaml names the stack. Give it one to make it count, "
        f'or leave it out with `ignore: ["{make_glob(stack.id)}"]`.'
    )
    return replace(row, excused=True, notes=(*row.notes, note))


def _is_not_set_up(reason: Reason) -> bool:
    return reason.kind in ("tool-missing", "tool-too-old") or (
        reason.detail == "denied" and "login" in reason.names
    )


def preview_stacks(
    job: Job, stacks: Sequence[Stack], *, drift: bool = False, progress: Observer = UNOBSERVED
) -> Iterator[Row]:
    """Yield the row of each of ``stacks`` in id order, at most ``job.concurrency`` at a time, started in id order.

    A stack named twice is previewed once. Closing the iterator early starts no further stack and waits for those that
    run.
    """
    ordered = sort_by_code_unit(
        {stack.id: stack for stack in stacks}.values(), key=lambda stack: stack.id
    )
    workers = max(1, min(job.concurrency, len(ordered)))
    job = job.for_scan(workers)

    def row(stack: Stack) -> Row:
        progress.begin(stack)
        result = preview_stack(job, stack, drift=drift)
        progress.end(stack, result)
        return result

    job.ensure_prepared(ordered)
    if workers == 1:
        yield from map(row, ordered)
        return
    # Most starts are for one stack, and the import is not free.
    from concurrent.futures import ThreadPoolExecutor  # noqa: PLC0415

    pool = ThreadPoolExecutor(workers, thread_name_prefix="preview")
    try:
        for future in [pool.submit(row, stack) for stack in ordered]:
            yield future.result()
    finally:
        pool.shutdown(wait=True, cancel_futures=True)


def preview_row(  # noqa: PLR0913 - all but three are options
    job: Job,
    stack: Stack,
    private: Path,
    *,
    keep: bool = False,
    drift: bool = False,
    approved: str = "",
) -> Previewed:
    """Preview ``stack`` and return its row; with ``keep`` the preview holds its plan, which the caller leaves.

    All commands of the preview share ``previewTimeout``; the drift check has its own, as long.
    """
    if (failure := job.find_blocker(stack)) is not None:
        return Previewed(failed_row(stack, failure, drift=drift))
    destination = job.destination(stack)
    with job.open_workplace(stack, stack.preview_timeout, private) as place:
        preview = job.adapter(stack).preview(
            replace(place, checks_drift=drift, approved=approved), keep=keep
        )
    if isinstance(preview, Preview):
        preview = _checked(preview)
    job.observe(stack, preview)
    if isinstance(preview, Failure):
        row = failed_row(stack, _with_dependencies(stack, preview), drift=drift)
        return Previewed(replace(row, destination=destination))
    row = _fresh_row(stack, preview)
    if drift:
        found = _drift(job, stack, preview)
        if isinstance(found, DriftFound) and found.preview is not None:
            # left here: the caller gets the one that takes its place
            with preview.plan or nullcontext():
                row, preview = _in_its_place(stack, row, preview, found), found.preview
        if isinstance(found, DriftFound) and found.seals is not None:
            preview = replace(preview, seals=found.seals)
        row = _with_drift(row, stack, preview, found)
    elif preview.hindrance is not None:
        row = replace(row, hash=None, reason=preview.hindrance)
    hashed = Diff(stack.id, row.changes, row.drift or ())
    row = mask_row(
        replace(row, destination=destination),
        job.host.masker.contains_secret,
        job.host.masker.mask_secrets,
    )
    if (
        row.hash
        and preview.seals
        and preview.seals.digests is None
        and _has_masked_value(row, hashed)
    ):
        row = replace(
            row, hash=diff_hash(replace(drop_shown_values(hashed), seal=preview.seals.over(())))
        )
    return Previewed(_with_notes_on_approval(row, preview), preview, hashed)


def failed_row(stack: Stack, failure: Failure, *, drift: bool = False) -> Row:
    """Return the row of a stack whose preview failed; it is not checked for drift either."""
    return Row(
        stack.id,
        stack.tool,
        "preview-failed",
        drift=() if drift else None,
        drift_checked=False if drift else None,
        notes=failure.notes,
        reason=failure.reason,
    )


def _with_dependencies(stack: Stack, failure: Failure) -> Failure:
    """Point to the stacks that go first, where the cluster lacks something that they may bring."""
    if not stack.depends_on or failure.reason.detail not in _MAY_COME_FIRST:
        return failure
    first = f"Deploy {', '.join(stack.depends_on)} first (dependsOn). If that does not bring it:"
    return replace(
        failure, reason=replace(failure.reason, next_step=f"{first} {failure.reason.next_step}")
    )


def _checked(preview: Preview) -> Preview | Failure:
    address = repeated_address(preview.diff.changes)
    if address is None:
        return preview
    with preview.plan or nullcontext():
        return Failure(unreadable(address, "one change at each address"))


def _fresh_row(stack: Stack, preview: Preview) -> Row:
    changes = sort_changes(preview.diff.changes)
    return Row(
        stack.id,
        stack.tool,
        "pending" if changes else "in-sync",
        hash=_hash(stack, preview, changes),
        changes=changes,
        notes=preview.notes,
        upkeep=preview.upkeep,
        footprint=preview.footprint,
        running=preview.running,
    )


def _in_its_place(stack: Stack, first: Row, replaced: Preview, found: DriftFound) -> Row:
    """Return the row of the preview that a drift check brought. Changes that only drift calls for are not pending."""
    row = _fresh_row(stack, found.preview)
    state = "in-sync" if found.drift and not first.changes else row.state
    return replace(
        row, state=state, refreshed=row.hash != first.hash or replaced.hindrance is not None
    )


def _hash(
    stack: Stack, preview: Preview, changes: tuple[Change, ...], drift: tuple[Change, ...] = ()
) -> str:
    return replace(preview, diff=Diff(stack.id, changes)).hash_with(drift)


def _has_masked_value(row: Row, hashed: Diff) -> bool:
    pairs = zip((*row.changes, *(row.drift or ())), (*hashed.changes, *hashed.drift), strict=True)
    return any(shown.values != change.values for shown, change in pairs)


def _with_notes_on_approval(row: Row, preview: Preview) -> Row:
    """Say on a row that can be approved if its approval covers no values, or is tied to no cluster."""
    seals = preview.seals
    if row.hash is None or row.state == "in-sync" or seals is None:
        return row
    notes = []
    if seals.digests is None:
        notes.append(Note(f"{NOT_COVERED}: {seals.why}", VALUES_NOT_COVERED))
    if seals.tied is False:
        notes.append(Note(NOT_TIED, CLUSTER_NOT_TIED))
    return replace(row, notes=_joined(row, tuple(notes)))


def _with_drift(
    row: Row, stack: Stack, preview: Preview, found: DriftFound | CannotCheck | Failure
) -> Row:
    if isinstance(found, Failure):
        return replace(
            row,
            hash=None,
            drift=(),
            drift_checked=False,
            drift_reason=found.reason,
            notes=_joined(row, found.notes),
        )
    if isinstance(found, CannotCheck):
        return replace(row, drift=(), drift_checked=False, notes=_joined(row, (found.note,)))
    drift, changes = sort_changes(found.drift), sort_changes((*row.changes, *found.changes))
    return replace(
        row,
        state="pending" if row.state == "pending" else "drift" if drift else "in-sync",
        hash=_hash(stack, preview, changes, drift) if found.repairable else None,
        changes=changes,
        drift=drift,
        drift_checked=True,
        notes=_joined(row, found.notes),
    )


def _drift(job: Job, stack: Stack, preview: Preview) -> DriftFound | CannotCheck | Failure:
    # A directory of its own: the plan that the preview keeps must stay as it is.
    try:
        with (
            job.host.open_private_directory() as private,
            job.open_workplace(stack, stack.preview_timeout, private) as place,
        ):
            found = job.adapter(stack).drift(place, preview)
    except Exception as error:  # noqa: BLE001 - the preview is whole, so its row is shown
        return job.report_exception(stack, error)
    if isinstance(found, DriftFound) and (address := repeated_address(found.drift)) is not None:
        return Failure(unreadable(address, "one drifted object at each address"))
    if (
        isinstance(found, DriftFound)
        and found.preview
        and isinstance(checked := _checked(found.preview), Failure)
    ):
        return checked
    return found


def _joined(row: Row, notes: tuple[str, ...]) -> tuple[str, ...]:
    return tuple(dict.fromkeys((*row.notes, *notes)))
