"""Previews stacks and turns the results into rows.

A preview asks a stack's adapter what a deploy would change. An optional drift check then asks what
was changed outside the code. The row holds both answers and a hash over them, which a reviewer
approves. A row without a hash can't be approved.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path

from sluiceway.adapters.base import Preview
from sluiceway.adapters.capabilities import Destroys
from sluiceway.model.advice import add_context_to_commands
from sluiceway.model.changes import Diff
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.rows import Row
from sluiceway.model.rules import apply_rules
from sluiceway.model.settings import Forecast
from sluiceway.model.stacks import Destination, Stack
from sluiceway.runs.destroy import review_destroy
from sluiceway.runs.drift import add_drift
from sluiceway.runs.job import Job, Settings, unsupported_key_failure
from sluiceway.runs.rows import (
    add_new_notes,
    build_failed_row,
    build_row,
    close_plan,
    cover_outputs,
    excuse_discovered_stack,
    keep_secrets_out_of_hash,
    note_limits_of_approval,
    reject_duplicate_addresses,
    seal_row,
)
from sluiceway.runs.scheduling import run_when_ready
from sluiceway.runs.settings import Resolution, Sources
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
    """All that the hash covers, before the secrets in shown values were masked."""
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
    # Rows arrive as their previews end, so each waits here until those before it are yielded.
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
    previewer = _Previewer(job, stack, private, keep_plan=keep_plan, drift=drift, approved=approved)
    result = previewer.run()

    # A found stack that the user names counts as an entry, but not for `autoDeploy`.
    origin = job.stacks_by_id.get(stack.id, stack).origin
    row = apply_rules(
        result.row, replace(stack, origin=origin), deploys_disabled_by=job.deploys_disabled_by
    )
    if stack.destroy and result.preview is not None:
        row = review_destroy(job, stack, row)
    return replace(result, row=row)


@dataclass(frozen=True, slots=True)
class _Previewer:
    """Previews one stack. Its fields are the arguments of :func:`run_preview`."""

    job: Job
    stack: Stack
    private: Path
    keep_plan: bool
    drift: bool
    approved: str

    def run(self) -> PreviewResult:
        job, stack = self.job, self.stack
        blocker = job.find_blocker(stack)
        resolution = blocker or job.resolve_settings(stack, _make_sources(job, stack))
        if isinstance(resolution, Failure):
            return PreviewResult(build_failed_row(stack, resolution, drift=self.drift))

        if not resolution.waits_for:
            return self._preview(resolution)
        if stack.destroy:
            return self._preview_destroy_without_outputs(resolution)
        return self._fail(resolution.as_failure(), job.destination(stack))

    def _preview(self, resolution: Resolution) -> PreviewResult:
        result = self._preview_with_settings(resolution.values)
        row = add_new_notes(result.row, resolution.notes) if resolution.notes else result.row
        return replace(result, row=row, settings=resolution.values)

    def _preview_destroy_without_outputs(self, resolution: Resolution) -> PreviewResult:
        """Accept missing outputs if nothing is left to destroy: their source may be gone too."""
        result = self._preview(resolution)
        if result.preview is not None:
            if not result.row.has_work:
                return result
            close_plan(result.preview)

        failure = _check_destroyed_sources(self.job, self.stack, resolution)
        return self._fail(failure or resolution.as_failure(), self.job.destination(self.stack))

    def _preview_with_settings(self, settings: Settings) -> PreviewResult:
        job, stack = self.job, self.stack
        destination = job.destination(stack)
        preview = self._ask_adapter(settings)
        if isinstance(preview, Preview):
            preview = reject_duplicate_addresses(preview)
        job.observe(stack, preview)
        if isinstance(preview, Failure):
            return self._fail(_suggest_dependencies(preview, stack), destination)

        preview = cover_outputs(preview, settings)
        row = build_row(stack, preview)
        if self.drift:
            row, preview = add_drift(job, stack, row, preview, settings)
        if preview.hindrance is not None and not self._checks_drift:
            row = replace(row, hash=None, reason=preview.hindrance)

        unmasked_diff = seal_row(stack, preview, row.drift or ())
        row = replace_sides(job, stack, row, preview, settings)
        row = job.mask_row(replace(row, destination=destination))
        row = keep_secrets_out_of_hash(row, preview, unmasked_diff)
        row = note_limits_of_approval(row, preview, unmasked_diff)
        return PreviewResult(row, preview, unmasked_diff)

    def _ask_adapter(self, settings: Settings) -> Preview | Failure:
        job, stack = self.job, self.stack
        adapter = job.adapter(stack)
        if not stack.destroy:
            preview_method = adapter.preview
        elif isinstance(adapter, Destroys):
            preview_method = adapter.preview_destroy
        else:
            return unsupported_key_failure(stack, "destroy")

        with job.open_workplace(stack, stack.preview_timeout, self.private, settings) as workplace:
            preview_workplace = replace(
                workplace,
                checks_drift=self._checks_drift,
                approved=self.approved,
                forecast_of=self._find_forecast,
            )
            return preview_method(preview_workplace, keep=self.keep_plan)

    @property
    def _checks_drift(self) -> bool:
        return self.drift and not self.stack.destroy

    def _find_forecast(self, source: Stack, probe: bool) -> Forecast | None:
        sources = _make_sources(self.job, self.stack)
        return sources.probe(source.id) if probe else sources.get_forecast(source.id)

    def _fail(self, failure: Failure, destination: Destination | None) -> PreviewResult:
        row = build_failed_row(self.stack, failure, drift=self.drift)
        return PreviewResult(replace(row, destination=destination), is_refused=failure.refused)


def _make_sources(job: Job, reader: Stack) -> Sources:
    """Give a stack access to the stacks whose outputs it reads."""
    # A destroy uses the outputs that the stack was deployed with, even if they are about to change.
    if reader.destroy:
        return Sources(job.read_outputs)
    probe = partial(_probe_source, job)
    get_forecast = probe if job.previews_sources else job.outputs.get_forecast
    return Sources(job.read_outputs, get_forecast, probe)


def _probe_source(job: Job, source_id: str) -> Forecast:
    def preview_source() -> Row:
        with job.host.open_private_directory() as private:
            return run_preview(job, job.stacks_by_id[source_id], private).row

    return job.outputs.probe(source_id, preview_source)


def _check_destroyed_sources(job: Job, stack: Stack, resolution: Resolution) -> Failure | None:
    """Fail if a missing output will never appear, because its source has ``destroy`` too."""
    for setting in stack.settings:
        if setting.key not in resolution.values and job.stacks_by_id[setting.stack].destroy:
            what = (
                f"set.{setting.key} reads the output {setting.output} of {setting.stack}, "
                "which is gone because that stack has `destroy`"
            )
            next_step = "Set it to a literal until this stack is destroyed too."
            names = {"key": setting.key, "stack": setting.stack, "output": setting.output}
            return Failure(Reason("preparation-failed", what, next_step, names=names))
    return None


def _suggest_dependencies(failure: Failure, stack: Stack) -> Failure:
    """Advise deploying the stack's dependencies first, if they may create what is missing."""
    reason = failure.reason
    if not stack.depends_on or reason.detail not in _MISSING_DEPENDENCY_DETAILS:
        return failure
    advice = f"Deploy {', '.join(stack.depends_on)} first (dependsOn). If that does not help:"
    return replace(failure, reason=replace(reason, next_step=f"{advice} {reason.next_step}"))
