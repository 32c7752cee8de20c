"""Previews stacks and turns the results into rows.

A preview asks a stack's adapter what a deploy would change. An optional drift check then asks what
was changed outside the code. The row holds both answers and a hash over them, which a reviewer
approves. A row without a hash can't be approved.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import closing, nullcontext
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.base import Preview
from sluiceway.adapters.capabilities import Destroys
from sluiceway.model.advice import add_context_to_commands
from sluiceway.model.changes import Change, Diff, repeated_address, sort_changes
from sluiceway.model.globs import make_glob
from sluiceway.model.hashing import diff_hash, drop_shown_values
from sluiceway.model.notes import CLUSTER_NOT_TIED, VALUES_NOT_COVERED, Note
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import CannotCheck, DriftFound, Failure
from sluiceway.model.rows import Row, State
from sluiceway.model.rules import apply_rules
from sluiceway.model.sealing import NOT_COVERED, NOT_TIED
from sluiceway.model.settings import Forecast
from sluiceway.model.stacks import Stack
from sluiceway.runs.destroy import review_destroy
from sluiceway.runs.job import Job, Settings, unsupported_key_failure
from sluiceway.runs.scheduling import run_when_ready
from sluiceway.runs.settings import Resolution, Sources, seal_outputs
from sluiceway.runs.values import replace_sides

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
    settings: Settings = field(default_factory=dict, repr=False)
    """The values of ``set`` that the preview used. Its deploy must use the same."""
    is_refused: bool = False
    """True if the preview failed because the adapter refuses the deploy, as it may a destroy."""


def preview_stacks(
    job: Job,
    stacks: Sequence[Stack],
    *,
    drift: bool | Callable[[Stack], bool] = False,
    progress: Observer = NO_OBSERVER,
) -> Iterator[Row]:
    """Preview up to ``job.concurrency`` stacks at a time, and yield their rows in id order.

    They start in that order too, but a stack that reads outputs waits for the previews of their
    sources. A stack that is listed twice is previewed once. Closing the iterator early starts no
    more stacks, and waits for those that are running.
    """
    unique_stacks = {stack.id: stack for stack in stacks}.values()
    ordered = sort_by_code_unit(unique_stacks, key=lambda stack: stack.id)
    workers = max(1, min(job.concurrency, len(ordered)))
    job = job.for_scan(workers)
    job.ensure_prepared(ordered)

    def preview_with_progress(stack: Stack) -> Row:
        progress.begin(stack)
        row = preview_stack(job, stack, drift=drift(stack) if callable(drift) else drift)
        progress.end(stack, row)
        return row

    sources = {stack.id: stack.source_ids for stack in ordered}
    early_rows: dict[str, Row] = {}
    with closing(run_when_ready(ordered, sources, preview_with_progress, workers)) as rows:
        for stack in ordered:
            while stack.id not in early_rows:
                row = next(rows)
                early_rows[row.stack] = row
            yield early_rows.pop(stack.id)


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

    job.outputs.record(row)
    row = excuse_discovered_stack(row, stack)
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
    resolution = blocker or job.resolve_settings(stack, _find_sources(job, stack))
    if isinstance(resolution, Failure):
        result = PreviewResult(build_failed_row(stack, resolution, drift=drift))
    else:
        request = _Request(private, keep_plan=keep_plan, drift=drift, approved=approved)
        result = _preview_unless_waiting(job, stack, resolution, request)

    # A found stack that the user names counts as an entry, but not for `autoDeploy`.
    origin = job.stacks_by_id.get(stack.id, stack).origin
    row = apply_rules(
        result.row, replace(stack, origin=origin), deploys_disabled_by=job.deploys_disabled_by
    )
    if stack.destroy and result.preview is not None:
        row = review_destroy(job, stack, row)
    return replace(result, row=row)


@dataclass(frozen=True, slots=True)
class _Request:
    """The arguments of :func:`run_preview`."""

    private: Path
    keep_plan: bool
    drift: bool
    approved: str


def _find_sources(job: Job, reader: Stack) -> Sources:
    def probe(source_id: str) -> Forecast:
        return job.outputs.probe(source_id, lambda: preview_source(source_id))

    def preview_source(source_id: str) -> Row:
        with job.host.open_private_directory() as private:
            return run_preview(job, job.stacks_by_id[source_id], private).row

    # A destroy uses the outputs that the stack was deployed with, whatever becomes of them.
    if reader.destroy:
        return Sources(job.read_outputs)
    get_forecast = probe if job.previews_sources else job.outputs.get_forecast
    return Sources(job.read_outputs, get_forecast, probe)


def _preview_unless_waiting(
    job: Job, stack: Stack, resolution: Resolution, request: _Request
) -> PreviewResult:
    # The source of a destroyed stack may be gone too. That is fine if nothing is left.
    if not resolution.waits_for or stack.destroy:
        result = _preview_with_settings(job, stack, resolution.values, request)
        if not resolution.waits_for or (result.preview and not result.row.has_work):
            row = add_new_notes(result.row, resolution.notes) if resolution.notes else result.row
            return replace(result, row=row, settings=resolution.values)
        if result.preview:
            _close_plan(result.preview)

    failure = _find_retired_source(job, stack, resolution) or resolution.as_failure()
    row = build_failed_row(stack, failure, drift=request.drift)
    return PreviewResult(replace(row, destination=job.destination(stack)))


def _find_retired_source(job: Job, stack: Stack, resolution: Resolution) -> Failure | None:
    """Fail a destroy that would wait for the output of a stack which is destroyed too."""
    for setting in stack.settings if stack.destroy else ():
        if setting.key not in resolution.values and job.stacks_by_id[setting.stack].destroy:
            what = (
                f"set.{setting.key} reads the output {setting.output} of {setting.stack}, "
                "which is gone because that stack has `destroy`"
            )
            next_step = "Set it to a literal until this stack is destroyed too."
            names = {"key": setting.key, "stack": setting.stack, "output": setting.output}
            return Failure(Reason("preparation-failed", what, next_step, names=names))
    return None


def _preview_with_settings(
    job: Job, stack: Stack, settings: Settings, request: _Request
) -> PreviewResult:
    destination = job.destination(stack)
    preview = _ask_adapter(job, stack, settings, request)
    if isinstance(preview, Preview):
        preview = _reject_duplicate_addresses(preview)
    job.observe(stack, preview)

    if isinstance(preview, Failure):
        row = build_failed_row(stack, _suggest_dependencies(preview, stack), drift=request.drift)
        return PreviewResult(replace(row, destination=destination), is_refused=preview.refused)

    preview = _cover_outputs(preview, settings)
    row = _build_row(stack, preview)
    if request.drift:
        row, preview = _add_drift(job, stack, row, preview, settings)
    if preview.hindrance is not None and (stack.destroy or not request.drift):
        row = replace(row, hash=None, reason=preview.hindrance)

    row = replace_sides(job, stack, row, preview, settings)
    unmasked_diff = Diff(stack.id, row.changes, row.drift or ())
    row = job.mask_row(replace(row, destination=destination))
    row = _keep_secrets_out_of_hash(row, preview, unmasked_diff)
    row = _note_limits_of_approval(row, preview)
    return PreviewResult(row, preview, unmasked_diff)


def _ask_adapter(
    job: Job, stack: Stack, settings: Settings, request: _Request
) -> Preview | Failure:
    adapter = job.adapter(stack)
    if not stack.destroy:
        preview = adapter.preview
    elif isinstance(adapter, Destroys):
        preview = adapter.preview_destroy
    else:
        return unsupported_key_failure(stack, "destroy")

    def forecast_of(source: Stack, probe: bool) -> Forecast | None:
        sources = _find_sources(job, stack)
        return sources.probe(source.id) if probe else sources.get_forecast(source.id)

    checks_drift = request.drift and not stack.destroy
    with job.open_workplace(stack, stack.preview_timeout, request.private, settings) as workplace:
        return preview(
            replace(
                workplace,
                checks_drift=checks_drift,
                approved=request.approved,
                forecast_of=forecast_of,
            ),
            keep=request.keep_plan,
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


def add_new_notes(row: Row, notes: Iterable[str]) -> Row:
    """Append notes to the row, and drop duplicates."""
    return replace(row, notes=tuple(dict.fromkeys((*row.notes, *notes))))


def _cover_outputs(preview: Preview, settings: Settings) -> Preview:
    if preview.seals is None:
        return preview
    return replace(preview, seals=seal_outputs(preview.seals, settings))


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
        destroys=stack.destroy,
        target_name=stack.target,
        facts=preview.facts,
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


def _add_drift(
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
        _close_plan(preview)
        result = replace(result, preview=_cover_outputs(result.preview, settings))
        row = _build_refreshed_row(stack, row, preview, result)
        preview = result.preview
    if result.seals is not None:
        preview = replace(preview, seals=seal_outputs(result.seals, settings))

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

    row = replace(row, covers_values=seals.digests is not None)
    notes = []
    if seals.digests is None:
        notes.append(Note(f"{NOT_COVERED}: {seals.why}", VALUES_NOT_COVERED))
    if seals.tied is False:
        notes.append(Note(NOT_TIED, CLUSTER_NOT_TIED))
    return add_new_notes(row, notes)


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
    return replace(row, excused=True, notes=(*row.notes, note))


def _is_setup_problem(reason: Reason) -> bool:
    is_logged_out = reason.detail == "denied" and "login" in reason.names
    return is_logged_out or reason.kind in ("tool-missing", "tool-too-old")
