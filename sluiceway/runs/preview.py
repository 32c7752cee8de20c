"""Previews stacks and turns the results into rows.

A preview asks a stack's adapter what a deploy would change. An optional drift check then asks what
was changed outside the code. The row holds both answers and a hash over them, which a reviewer
approves. A row without a hash can't be approved.
"""

from collections.abc import Iterable, Iterator, Sequence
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
from sluiceway.model.rows import Row, State
from sluiceway.model.sealing import NOT_COVERED, NOT_TIED
from sluiceway.model.stacks import Stack
from sluiceway.runs.job import Job
from sluiceway.runs.values import drop_sides

_MISSING_DEPENDENCY_DETAILS = ("namespace-missing", "kind-unknown", "needs-earlier-object")
"""Failures in which the cluster lacks something that another stack may create."""


class Observer:
    """Is notified, from several threads, when work on a stack begins and ends."""

    def begin(self, stack: Stack) -> None:
        """Do nothing by default."""

    def end(self, stack: Stack, row: Row) -> None:
        """Do nothing by default."""


NO_OBSERVER = Observer()


@dataclass(frozen=True, slots=True)
class PreviewResult:
    """A row and what it was built from. If the preview failed, there is only the row."""

    row: Row
    preview: Preview | None = None
    unmasked_diff: Diff | None = field(default=None, repr=False)
    """The row's changes and drift before the secrets in shown values were masked."""


def preview_stacks(
    job: Job, stacks: Sequence[Stack], *, drift: bool = False, progress: Observer = NO_OBSERVER
) -> Iterator[Row]:
    """Preview up to ``job.concurrency`` stacks at a time. They start and are yielded in id order.

    A stack that is listed twice is previewed once. Closing the iterator early starts no more
    stacks, and waits for those that are running.
    """
    unique_stacks = {stack.id: stack for stack in stacks}.values()
    ordered = sort_by_code_unit(unique_stacks, key=lambda stack: stack.id)
    workers = max(1, min(job.concurrency, len(ordered)))
    job = job.for_scan(workers)
    job.ensure_prepared(ordered)

    def preview_with_progress(stack: Stack) -> Row:
        progress.begin(stack)
        row = preview_stack(job, stack, drift=drift)
        progress.end(stack, row)
        return row

    if workers == 1:
        yield from map(preview_with_progress, ordered)
        return

    from concurrent.futures import ThreadPoolExecutor  # noqa: PLC0415 - most runs have one stack

    pool = ThreadPoolExecutor(workers, thread_name_prefix="preview")
    try:
        futures = [pool.submit(preview_with_progress, stack) for stack in ordered]
        for future in futures:
            yield future.result()
    finally:
        pool.shutdown(wait=True, cancel_futures=True)


def preview_stack(job: Job, stack: Stack, *, drift: bool = False) -> Row:
    """Preview one stack, and check it for drift if ``drift`` is set.

    An exception from the adapter becomes a failed row, which names only the exception's type.
    """
    start_time = job.host.now()
    try:
        with job.host.open_private_directory() as private:
            row = run_preview(job, stack, private, drift=drift).row
    except Exception as error:  # noqa: BLE001 - an adapter's bug fails only this stack
        row = build_failed_row(stack, job.report_exception(stack, error), drift=drift)

    row = _excuse_discovered_stack(row, stack)
    row = add_context_to_commands(row)
    return replace(row, seconds=job.host.now() - start_time)


def run_preview(  # noqa: PLR0913 - all but three are options
    job: Job,
    stack: Stack,
    private: Path,
    *,
    keep_plan: bool = False,
    drift: bool = False,
    approved: str = "",
) -> PreviewResult:
    """Run the adapter's preview and build the row. With ``keep_plan``, the caller closes the plan.

    All commands of the preview share ``previewTimeout``. The drift check gets the same time again.
    """
    blocker = job.find_blocker(stack)
    if blocker is not None:
        return PreviewResult(build_failed_row(stack, blocker, drift=drift))

    destination = job.destination(stack)
    with job.open_workplace(stack, stack.preview_timeout, private) as workplace:
        preview = job.adapter(stack).preview(
            replace(workplace, checks_drift=drift, approved=approved), keep=keep_plan
        )
    if isinstance(preview, Preview):
        preview = _reject_duplicate_addresses(preview)
    job.observe(stack, preview)

    if isinstance(preview, Failure):
        row = build_failed_row(stack, _suggest_dependencies(preview, stack), drift=drift)
        return PreviewResult(replace(row, destination=destination))

    row = _build_row(stack, preview)
    if drift:
        row, preview = _add_drift(job, stack, row, preview)
    elif preview.hindrance is not None:
        row = replace(row, hash=None, reason=preview.hindrance)

    unmasked_diff = Diff(stack.id, row.changes, row.drift or ())
    row = job.mask_row(replace(row, destination=destination))
    row = _keep_secrets_out_of_hash(row, preview, unmasked_diff)
    row = _note_limits_of_approval(row, preview)
    return PreviewResult(drop_sides(row), preview, unmasked_diff)


def build_failed_row(stack: Stack, failure: Failure, *, drift: bool = False) -> Row:
    """Build the row of a stack whose preview failed. Such a stack is not checked for drift."""
    return Row(
        stack.id,
        stack.tool,
        "preview-failed",
        drift=() if drift else None,
        drift_checked=False if drift else None,
        notes=failure.notes,
        reason=failure.reason,
    )


def add_new_notes(row: Row, notes: Iterable[str]) -> Row:
    """Append notes to the row, and drop duplicates."""
    return replace(row, notes=tuple(dict.fromkeys((*row.notes, *notes))))


def _build_row(stack: Stack, preview: Preview) -> Row:
    changes = sort_changes(preview.diff.changes)
    return Row(
        stack.id,
        stack.tool,
        "pending" if changes else "in-sync",
        hash=_compute_hash(stack, preview, changes),
        changes=changes,
        notes=preview.notes,
        upkeep=preview.upkeep,
        footprint=preview.footprint,
        running=preview.running,
        changed_outputs=preview.changed_outputs,
    )


def _compute_hash(
    stack: Stack, preview: Preview, changes: tuple[Change, ...], drift: tuple[Change, ...] = ()
) -> str:
    return replace(preview, diff=Diff(stack.id, changes)).hash_with(drift)


def _reject_duplicate_addresses(preview: Preview) -> Preview | Failure:
    address = repeated_address(preview.diff.changes)
    if address is None:
        return preview
    _close_plan(preview)
    return Failure(unreadable(address, "one change at each address"))


def _close_plan(preview: Preview) -> None:
    with preview.plan or nullcontext():
        pass


def _suggest_dependencies(failure: Failure, stack: Stack) -> Failure:
    """Advise deploying the stack's dependencies first, if they may create what is missing."""
    reason = failure.reason
    if not stack.depends_on or reason.detail not in _MISSING_DEPENDENCY_DETAILS:
        return failure
    advice = f"Deploy {', '.join(stack.depends_on)} first (dependsOn). If that does not help:"
    return replace(failure, reason=replace(reason, next_step=f"{advice} {reason.next_step}"))


def _add_drift(job: Job, stack: Stack, row: Row, preview: Preview) -> tuple[Row, Preview]:
    """Check for drift. Return the updated row, and the preview that a repair would deploy."""
    result = _check_drift(job, stack, preview)
    if isinstance(result, Failure):
        row = replace(row, hash=None, drift=(), drift_checked=False, drift_reason=result.reason)
        return add_new_notes(row, result.notes), preview
    if isinstance(result, CannotCheck):
        row = replace(row, drift=(), drift_checked=False)
        return add_new_notes(row, [result.note]), preview

    if result.preview is not None:
        # The caller receives only the new preview, so the first one's plan is closed here.
        _close_plan(preview)
        row = _build_refreshed_row(stack, row, preview, result)
        preview = result.preview
    if result.seals is not None:
        preview = replace(preview, seals=result.seals)

    drift = sort_changes(result.drift)
    changes = sort_changes((*row.changes, *result.changes))
    row = replace(
        row,
        state=_state_with_drift(row.state, drift),
        hash=_compute_hash(stack, preview, changes, drift) if result.repairable else None,
        changes=changes,
        drift=drift,
        drift_checked=True,
    )
    return add_new_notes(row, result.notes), preview


def _check_drift(job: Job, stack: Stack, preview: Preview) -> DriftFound | CannotCheck | Failure:
    try:
        # The check gets its own private directory, so that it can't alter the preview's plan.
        with job.open_scratch_workplace(stack) as workplace:
            result = job.adapter(stack).drift(workplace, preview)
    except Exception as error:  # noqa: BLE001 - the preview succeeded, so its row is still shown
        return job.report_exception(stack, error)
    if not isinstance(result, DriftFound):
        return result

    address = repeated_address(result.drift)
    if address is not None:
        return Failure(unreadable(address, "one drifted object at each address"))
    if result.preview is not None:
        new_preview = _reject_duplicate_addresses(result.preview)
        if isinstance(new_preview, Failure):
            return new_preview
    return result


def _build_refreshed_row(
    stack: Stack, first_row: Row, first_preview: Preview, result: DriftFound
) -> Row:
    """Build the row for the new preview that a drift check returned."""
    row = _build_row(stack, result.preview)
    # Changes that only repair drift don't make the stack pending.
    if result.drift and not first_row.changes:
        row = replace(row, state="in-sync")
    needs_repair = row.hash != first_row.hash or first_preview.hindrance is not None
    return replace(row, refreshed=needs_repair)


def _state_with_drift(state: State, drift: tuple[Change, ...]) -> State:
    if state == "pending":
        return "pending"
    return "drift" if drift else "in-sync"


def _keep_secrets_out_of_hash(row: Row, preview: Preview, unmasked_diff: Diff) -> Row:
    """Hash the row without its shown values if one was masked and the seals have no key.

    Otherwise anyone could test guesses of the masked secret against the public hash.
    """
    seals = preview.seals
    if not row.hash or seals is None or seals.digests is not None:
        return row

    masked_changes = (*row.changes, *(row.drift or ()))
    unmasked_changes = (*unmasked_diff.changes, *unmasked_diff.drift)
    pairs = zip(masked_changes, unmasked_changes, strict=True)
    if all(masked.values == unmasked.values for masked, unmasked in pairs):
        return row

    diff = replace(drop_shown_values(unmasked_diff), seal=seals.over(()))
    return replace(row, hash=diff_hash(diff))


def _note_limits_of_approval(row: Row, preview: Preview) -> Row:
    """Add a note if an approval of the row would cover no values, or be tied to no cluster."""
    seals = preview.seals
    if row.hash is None or row.state == "in-sync" or seals is None:
        return row

    notes = []
    if seals.digests is None:
        notes.append(Note(f"{NOT_COVERED}: {seals.why}", VALUES_NOT_COVERED))
    if seals.tied is False:
        notes.append(Note(NOT_TIED, CLUSTER_NOT_TIED))
    return add_new_notes(row, notes)


def _excuse_discovered_stack(row: Row, stack: Stack) -> Row:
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
    return replace(row, excused=True, notes=(*row.notes, note))


def _is_setup_problem(reason: Reason) -> bool:
    is_logged_out = reason.detail == "denied" and "login" in reason.names
    return is_logged_out or reason.kind in ("tool-missing", "tool-too-old")
