"""Deploys stacks.

A deploy previews the stack again and keeps the adapter's plan. It applies that plan only if the
fresh row has the approved hash, so what is deployed is exactly what was reviewed.
"""

from collections.abc import Callable, Collection, Generator, Mapping, Sequence
from contextlib import AbstractContextManager, ExitStack
from dataclasses import dataclass, field, replace
from pathlib import Path
from threading import Lock

from sluiceway.adapters.base import LooksAgain, Plan, Waits, Workplace
from sluiceway.adapters.input_files import FILES_CHANGED
from sluiceway.model.advice import add_context_to_commands
from sluiceway.model.notes import NEEDS_APPROVAL, REFUSED, Note, get_note_id
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.row_difference import RowDifference
from sluiceway.model.rows import Outcome, Row
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names
from sluiceway.runs.approval import explain_mismatch, matches_approval
from sluiceway.runs.claims import NO_STORE, ObjectKeys, Store, list_object_keys
from sluiceway.runs.dependencies import DependencyGraph
from sluiceway.runs.destroy import list_dependents
from sluiceway.runs.job import Job
from sluiceway.runs.preview import NO_OBSERVER, Observer, PreviewResult, preview_stack, run_preview
from sluiceway.runs.rows import (
    add_new_notes,
    build_failed_row,
    excuse_discovered_stack,
)
from sluiceway.runs.scheduling import run_when_ready

INTERRUPTED = "Nothing was deployed: the run was interrupted before this stack's deploy began."
PREVIEW_FAILED = "Nothing was deployed: the changes could not be determined."
UNKNOWN_PROGRESS = "It is not known how far the deploy got. A new preview shows what is left."
SHARED_OBJECT_HINT = "It shares an object with a stack that this run deployed earlier."
_CONTEXT_SWITCHED = (
    "Nothing was deployed: the kubeconfig's current context has changed since the preview."
)
_NOT_DEPLOYABLE = "Nothing was deployed: this deploy can't make the changes that the row shows."
_WAITING = "Nothing was deployed: the stack waits for outputs of other stacks."
_NOT_RUNNING = (
    "Nothing was deployed: the stack is in sync, and counts as done only when its workloads run."
)


@dataclass(frozen=True, slots=True)
class Approved:
    """A reviewer approved the row that has this hash, and no other."""

    hash: str
    confirm: Callable[[Row], str | None] = field(
        default=lambda _row: None, compare=False, repr=False
    )
    """A last check just before the plan is applied. It returns why to refuse, or None."""
    compare: Callable[[Row], RowDifference | None] = field(
        default=lambda _row: None, compare=False, repr=False
    )
    """Says how a row that has moved differs from the approved one. None if that is not at hand."""


@dataclass(frozen=True, slots=True)
class Declined:
    """Nobody approved the row."""

    note: str
    """A sentence for the row that says why."""


Decision = Approved | Declined


@dataclass(frozen=True, slots=True)
class DeployOptions:
    """The options that apply to all stacks of one run."""

    approve: Callable[[Row], Decision]
    """Is called with each fresh row for which a deploy has something to do."""
    repair_drift: bool = False
    minutes: float | None = None
    """The time limit for each stack's deploy commands together. None means ``deployTimeout``."""
    hashes: Mapping[str, str] = field(default_factory=dict)
    """The hashes that ``approve`` will return, by stack id, if known. They can save commands."""
    repaired_ids: Collection[str] = ()
    """The stacks whose drift is repaired even without ``repair_drift``."""

    def repairs(self, stack: Stack) -> bool:
        return self.repair_drift or stack.id in self.repaired_ids


def deploy_stacks(
    job: Job, stacks: Sequence[Stack], options: DeployOptions, *, progress: Observer = NO_OBSERVER
) -> Generator[Row, None, None]:
    """Deploy up to ``job.parallel`` stacks at a time, and yield each row when its deploy ends.

    A stack starts when those before it in ``dependsOn`` order are done. If one of them was not
    deployed, the stack is only previewed. It ends as ``refused``, with a note that names the cause.
    """
    graph = DependencyGraph([*job.stacks, *stacks])
    ordered = graph.sort(stacks)
    job.ensure_prepared(ordered)

    series = _DeploySeries(job, options, progress, graph.prerequisites_among(ordered))
    yield from run_when_ready(ordered, series.prerequisites, series.deploy, job.parallel)


def deploy_stack(  # noqa: PLR0913 - all but two are options
    job: Job,
    stack: Stack,
    *,
    approve: Callable[[Row], Decision],
    repair_drift: bool = False,
    minutes: float | None = None,
    approved: str = "",
) -> Row:
    """Preview a stack, ask ``approve`` about the row, and deploy exactly that row.

    A stack with nothing to do ends as ``in-sync`` without asking. If the row does not have the
    approved hash, it ends as ``moved`` and nothing is deployed. An exception from the adapter
    becomes a failed row. ``approved`` is the hash that ``approve`` will return, if known.
    """
    start_time = job.host.now()
    options = DeployOptions(
        approve=approve, repair_drift=repair_drift, minutes=minutes, hashes={stack.id: approved}
    )
    try:
        row = _preview_and_deploy(job, stack, options, start_time)
    except Exception as error:  # noqa: BLE001 - an adapter's bug fails only this stack
        row = _build_crashed_row(job, stack, options, error).with_notes(UNKNOWN_PROGRESS)

    if job.wait is not None and not isinstance(job.host.find_adapter(stack.tool), Waits):
        flag = "--wait" if job.wait else "--no-wait"
        note = f"{flag} does not apply to {stack.tool} stacks: a deploy ends when the tool does."
        row = row.with_notes(note)

    job.outputs.record(row)
    if stack.destroy and row.outcome in ("deployed", "in-sync"):
        job.destroyed_ids.add(stack.id)
    row = job.mask_row(add_context_to_commands(row))
    return replace(row, seconds=job.host.now() - start_time)


@dataclass(slots=True)
class _DeploySeries:
    """The deploys of one call of :func:`deploy_stacks`, which may run in several threads."""

    job: Job
    options: DeployOptions
    progress: Observer
    prerequisites: Mapping[str, Collection[str]]
    _blockers: dict[str, Row] = field(default_factory=dict)
    """For each stack that holds back its dependents, the row that is the first cause."""
    _deployed_objects: set[tuple[str, str]] = field(default_factory=set)
    _approval_lock: Lock = field(default_factory=Lock)

    def deploy(self, stack: Stack) -> Row:
        self.progress.begin(stack)
        blocking_ids = [other for other in self.prerequisites[stack.id] if other in self._blockers]
        if blocking_ids:
            blocker = self._blockers[min(blocking_ids)]
            self._blockers[stack.id] = blocker
            row = self._hold_back(stack, blocker)
        else:
            row = self._deploy_unblocked(stack)
        self.progress.end(stack, row)
        return row

    def _deploy_unblocked(self, stack: Stack) -> Row:
        row = deploy_stack(
            self.job,
            stack,
            approve=self._approve,
            repair_drift=self.options.repairs(stack),
            minutes=self.options.minutes,
            approved=self.options.hashes.get(stack.id, ""),
        )
        objects = list_object_keys(row)
        if row.outcome == "moved" and not objects.isdisjoint(self._deployed_objects):
            row = row.with_notes(SHARED_OBJECT_HINT)

        if row.outcome == "deployed":
            self._deployed_objects.update(objects)
        elif row.state != "in-sync" or row.outcome == "failed":
            self._blockers[stack.id] = row
        return excuse_discovered_stack(row, stack) if row.state == "preview-failed" else row

    def _approve(self, row: Row) -> Decision:
        with self._approval_lock:
            return Declined(INTERRUPTED) if self.job.is_interrupted() else self.options.approve(row)

    def _hold_back(self, stack: Stack, blocker: Row) -> Row:
        row = preview_stack(self.job, stack, drift=self.options.repairs(stack))
        outcome = blocker.outcome if blocker.outcome in ("moved", "failed") else "was not deployed"
        relation = "it goes after" if stack.destroy else "it depends on"
        return _refuse(row, f"Held back: {relation} {blocker.stack}, which {outcome}.")


def _preview_and_deploy(job: Job, stack: Stack, options: DeployOptions, start_time: float) -> Row:
    """Preview and deploy under a claim. Start over if another deploy had one of the objects."""
    objects: ObjectKeys = frozenset()
    while True:
        with ExitStack() as cleanup:
            try:
                # A deploy that runs alone has nobody to wait for, so its store doesn't matter.
                store = job.find_store(stack) if job.parallel > 1 else Store(object, NO_STORE)
                claim = cleanup.enter_context(job.claims.hold(store, objects))
                deploy = _preview_for_deploy(job, stack, options, cleanup, start_time)
            except Exception as error:  # noqa: BLE001 - this row can say that nothing was deployed
                return _build_crashed_row(job, stack, options, error).with_notes(PREVIEW_FAILED)

            objects |= list_object_keys(deploy.row)
            if job.claims.extend(claim, objects):
                return deploy.run()


def _preview_for_deploy(
    job: Job, stack: Stack, options: DeployOptions, cleanup: ExitStack, start_time: float
) -> "_PreviewedDeploy":
    private = cleanup.enter_context(job.host.open_private_directory())
    result = run_preview(
        job,
        stack,
        private,
        keep_plan=True,
        drift=options.repair_drift,
        approved=options.hashes.get(stack.id, ""),
    )
    timed_row = replace(result.row, seconds=job.host.now() - start_time)
    deploy = _PreviewedDeploy(job, stack, options, private, replace(result, row=timed_row))
    if deploy.plan is not None:
        cleanup.enter_context(deploy.plan)
    return deploy


@dataclass(frozen=True, slots=True)
class _PreviewedDeploy:
    """The steps of one stack's deploy that follow its preview."""

    job: Job
    stack: Stack
    options: DeployOptions
    private: Path
    result: PreviewResult

    @property
    def row(self) -> Row:
        return self.result.row

    @property
    def plan(self) -> Plan | None:
        return self.result.preview.plan if self.result.preview else None

    def run(self) -> Row:
        row = self.row
        if row.blocked_by:
            return _refuse(row, f"Nothing was deployed: `{row.blocked_by}` blocks this row.")
        if row.state == "waiting":
            return _refuse(row, _WAITING)
        if self.result.is_refused:
            return _refuse(row, "Nothing was deployed.")
        if row.reason is not None or row.drift_reason is not None:
            return self._end_as_failed()
        if row.state == "in-sync" and not row.upkeep:
            return self._end_as_in_sync()
        if not row.hash:
            return _refuse(row, _NOT_DEPLOYABLE)
        if self.stack.destroy and (dependents := self._list_remaining_dependents()):
            return _refuse(row, f"Held back: destroy {join_names(dependents)} first (dependsOn).")
        return self._deploy_if_approved()

    def _deploy_if_approved(self) -> Row:
        row = self.row
        decision = self.options.approve(add_context_to_commands(row))
        if isinstance(decision, Declined):
            return _refuse(row, decision.note)
        if not matches_approval(self.job, self.stack, self.private, self.result, decision.hash):
            return self._end_as_moved(decision)

        # A prompt may have been open for a long time.
        if self.job.destination(self.stack) != row.destination:
            return replace(row, outcome="moved").with_notes(_CONTEXT_SWITCHED)
        if self.job.is_interrupted():
            return _refuse(row, INTERRUPTED)
        refusal = decision.confirm(row)
        if refusal:
            return _refuse(row, refusal)
        files = self.result.preview.files if self.result.preview else None
        if files and files.have_changed():
            return replace(row, outcome="moved", reason=FILES_CHANGED)

        return self._apply()

    def _list_remaining_dependents(self) -> list[str]:
        """Return the stacks that depend on this one, and that have not been destroyed yet."""
        job = self.job
        remaining_ids = []
        for dependent in list_dependents(job, self.stack):
            if dependent.id in job.destroyed_ids:
                continue
            row = preview_stack(job, dependent)
            if row.state == "in-sync" and not row.has_work:
                job.destroyed_ids.add(dependent.id)
            else:
                remaining_ids.append(dependent.id)
        return remaining_ids

    def _end_as_failed(self) -> Row:
        if self.job.is_interrupted():
            return _refuse(self.row, INTERRUPTED)

        # A preview can succeed and still have a reason why its deploy is sure to fail.
        is_sure_to_fail = self.row.reason is not None and self.result.preview is not None
        note = _NOT_DEPLOYABLE if is_sure_to_fail else PREVIEW_FAILED
        return replace(self.row, outcome="failed").with_notes(note)

    def _end_as_in_sync(self) -> Row:
        """Wait for the workloads as a deploy would, or else a failed wait would pass on a retry."""
        row = replace(self.row, running=None)
        adapter = self.job.adapter(self.stack)
        if not isinstance(adapter, Waits) or self.plan is None or self.stack.destroy:
            return replace(row, outcome="in-sync")

        with self._open_deploy_workplace() as workplace:
            wait_result = adapter.wait(workplace, self.plan)
        row = add_new_notes(row, wait_result.notes)
        if isinstance(wait_result, Deployed):
            return replace(row, outcome="in-sync")
        row = replace(row, outcome="failed", reason=wait_result.reason)
        return row.with_notes(_NOT_RUNNING)

    def _end_as_moved(self, approved: Approved) -> Row:
        difference = approved.compare(self.row)
        notes = explain_mismatch(self.job, self.stack, self.result, approved.hash, difference)
        row = replace(self.row, outcome="moved", reason=self._detect_random_render())
        return row.with_notes(*notes)

    def _detect_random_render(self) -> Reason | None:
        """Return a reason if the code renders differently each time, so no approval can match."""
        adapter = self.job.adapter(self.stack)
        if not isinstance(adapter, LooksAgain) or self.stack.destroy:
            return None

        with self._open_workplace(self.stack.preview_timeout) as workplace:
            failure = adapter.chance(workplace, self._require_plan())
        return failure.reason if failure else None

    def _apply(self) -> Row:
        # Drift is repaired only if the row shows it, because only then does the hash cover it.
        repair_drift = bool(self.row.drift)
        try:
            with self._open_deploy_workplace() as workplace:
                deploy_result = self.job.adapter(self.stack).deploy(
                    workplace, self._require_plan(), repair_drift=repair_drift
                )
        except Exception as error:  # noqa: BLE001 - the approved row is shown whatever went wrong
            failure = self.job.report_exception(self.stack, error)
            deploy_result = replace(failure, notes=(UNKNOWN_PROGRESS,))
        self.job.outputs.forget(self.stack.id)

        # `running` describes the workloads before the deploy, so it is out of date now.
        row = replace(self.row, running=None, done=deploy_result.done)
        row = add_new_notes(row, deploy_result.notes)
        if isinstance(deploy_result, Deployed):
            notes = tuple(note for note in row.notes if get_note_id(note) != NEEDS_APPROVAL)
            return replace(row, outcome="deployed", notes=notes)
        return replace(row, outcome=_failure_outcome(deploy_result), reason=deploy_result.reason)

    def _open_deploy_workplace(self) -> AbstractContextManager[Workplace]:
        minutes = self.options.minutes
        if minutes is None:
            minutes = self.stack.deploy_timeout
        return self._open_workplace(minutes)

    def _open_workplace(self, minutes: float | None) -> AbstractContextManager[Workplace]:
        return self.job.open_workplace(self.stack, minutes, self.private, self.result.settings)

    def _require_plan(self) -> Plan:
        if self.plan is None:
            raise TypeError("the adapter kept no plan")
        return self.plan


def _failure_outcome(failure: Failure) -> Outcome:
    if failure.moved:
        return "moved"
    return "refused" if failure.refused else "failed"


def _build_crashed_row(job: Job, stack: Stack, options: DeployOptions, error: Exception) -> Row:
    row = build_failed_row(stack, job.report_exception(stack, error), drift=options.repair_drift)
    return replace(row, outcome="failed")


def _refuse(row: Row, note: str) -> Row:
    return replace(row, outcome="refused").with_notes(Note(note, REFUSED))
