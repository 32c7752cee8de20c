"""Deploys stacks: previews each afresh, and applies its saved plan only if it hashes to what was approved."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field, replace
from pathlib import Path

from sluiceway.adapters.base import LooksAgain, Plan, Waits
from sluiceway.model.advice import add_context_to_commands
from sluiceway.model.notes import (
    REFUSED,
    Note,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.row_masking import mask_row
from sluiceway.model.rows import Outcome, Row
from sluiceway.model.stacks import Stack
from sluiceway.runs.approval import _moved_note, _other_hashes, _varying_notes
from sluiceway.runs.dependencies import sort_by_dependencies, transitive_dependencies
from sluiceway.runs.job import Job
from sluiceway.runs.preview import (
    UNOBSERVED,
    Observer,
    Previewed,
    failed_row,
    preview_row,
    preview_stack,
)

INTERRUPTED = "Nothing was deployed: the run was interrupted before this stack's deploy began."
UNSEEN = "Nothing was deployed: what would change could not be told."
CONTEXT_SWITCHED = (
    "Nothing was deployed: the kubeconfig's current context has changed since the preview."
)
IN_VAIN = "Nothing was deployed: this deploy can't do what the row asks for."
NOT_RUNNING = (
    "Nothing was deployed: the stack is in sync, and counts as done only when its workloads run."
)
UNKNOWN_END = "How far the deploy came can't be told. A new preview shows what is left."

NO_WAIT_HERE = "{flag} does not apply to {tool} stacks: a deploy ends when the tool does."
SHARED_HINT = "If it shares an object with a stack that this run deployed before it, that is why."


@dataclass(frozen=True, slots=True)
class Approved:
    """Someone approved what hashes to ``hash``, and nothing else.

    ``confirm`` has the last word on a row with that hash, just before its deploy: it returns why not, or None.
    """

    hash: str
    confirm: Callable[[Row], str | None] = field(
        default=lambda _row: None, compare=False, repr=False
    )


@dataclass(frozen=True, slots=True)
class Declined:
    """Nobody approved; ``why`` is a sentence for the row."""

    why: str


Decision = Approved | Declined


@dataclass(frozen=True, slots=True)
class DeployOptions:
    """How a deploy is done, the same for all stacks of one run.

    ``approve`` is asked about each fresh row that a deploy would do something for. ``minutes`` limits each stack's
    deploy commands together; None leaves it to the stack's ``deployTimeout``. ``hashes`` are those that ``approve``
    is going to give, by stack id, as far as they are known beforehand: an adapter may need fewer commands with them.
    """

    approve: Callable[[Row], Decision]
    repair_drift: bool = False
    minutes: float | None = None
    hashes: Mapping[str, str] = field(default_factory=dict)

    def minutes_of(self, stack: Stack) -> float | None:
        """Return the time limit of the deploy of ``stack``."""
        return stack.deploy_timeout if self.minutes is None else self.minutes


def deploy_stack(  # noqa: PLR0913 - all but two are options
    job: Job,
    stack: Stack,
    *,
    approve: Callable[[Row], Decision],
    repair_drift: bool = False,
    minutes: float | None = None,
    approved: str = "",
) -> Row:
    """Preview ``stack`` afresh, ask ``approve`` about that row, deploy exactly it, and return how that ended.

    A stack in sync, with nothing to bring up to date, ends as ``in-sync`` and nobody is asked; one that waits only
    once its workloads run. What does not hash to the approved hash ends as ``moved``, and nothing is deployed. The
    saved plan is left on every way out. Never raises for what an adapter does. ``approved`` is the hash that
    ``approve`` is going to give, if that is known beforehand.
    """
    started = job.host.now()
    options = DeployOptions(approve, repair_drift, minutes, {stack.id: approved})
    try:
        row = _preview_and_deploy(job, stack, options, started)
    except Exception as error:  # noqa: BLE001 - a bug in one adapter is that stack's failure
        row = _failed(job, stack, error, UNKNOWN_END, drift=repair_drift)
    if job.wait is not None and not isinstance(job.host.find_adapter(stack.tool), Waits):
        note = NO_WAIT_HERE.format(flag="--wait" if job.wait else "--no-wait", tool=stack.tool)
        row = replace(row, notes=(*row.notes, note))
    row = add_context_to_commands(row)
    return replace(
        mask_row(row, job.host.masker.contains_secret, job.host.masker.mask_secrets),
        seconds=job.host.now() - started,
    )


def deploy_stacks(
    job: Job, stacks: Sequence[Stack], options: DeployOptions, *, progress: Observer = UNOBSERVED
) -> Iterator[Row]:
    """Deploy ``stacks`` one after the other in the order of ``dependsOn``, and yield the row of each as it ends.

    A stack that was not deployed holds back those behind it: they are previewed, not deployed, and end as
    ``refused`` with a note that names it.
    """
    ordered = sort_by_dependencies(stacks, job.stacks)
    job.ensure_prepared(ordered)
    stuck: dict[str, Row] = {}
    any_deployed = False
    for stack in ordered:
        progress.begin(stack)
        row = _in_turn(job, stack, options, stuck)
        if row.outcome == "moved" and any_deployed:
            row = replace(row, notes=(*row.notes, SHARED_HINT))
        if row.outcome not in ("deployed", "in-sync"):
            stuck[stack.id] = row
        any_deployed = any_deployed or row.outcome == "deployed"
        progress.end(stack, row)
        yield row


def _in_turn(job: Job, stack: Stack, options: DeployOptions, stuck: dict[str, Row]) -> Row:
    before = transitive_dependencies(stack, job.stacks)
    blocker = next((row for name, row in stuck.items() if name in before), None)
    if blocker is None:
        return deploy_stack(
            job,
            stack,
            approve=options.approve,
            repair_drift=options.repair_drift,
            minutes=options.minutes,
            approved=options.hashes.get(stack.id, ""),
        )
    ended = blocker.outcome if blocker.outcome in ("moved", "failed") else "was not deployed"
    row = preview_stack(job, stack, drift=options.repair_drift)
    return _refused(row, f"Held back: it depends on {blocker.stack}, which {ended}.")


def _failed(job: Job, stack: Stack, error: Exception, note: str, *, drift: bool) -> Row:
    row = failed_row(stack, job.report_exception(stack, error), drift=drift)
    return replace(row, outcome="failed", notes=(*row.notes, note))


def _preview_and_deploy(job: Job, stack: Stack, options: DeployOptions, started: float) -> Row:
    with ExitStack() as held:
        try:
            private = held.enter_context(job.host.open_private_directory())
            approved = options.hashes.get(stack.id, "")
            previewed = preview_row(
                job, stack, private, keep=True, drift=options.repair_drift, approved=approved
            )
        except Exception as error:  # noqa: BLE001 - as above; and nothing was deployed yet, which the row must say
            return _failed(job, stack, error, UNSEEN, drift=options.repair_drift)
        previewed = replace(previewed, row=replace(previewed.row, seconds=job.host.now() - started))
        if previewed.preview is not None and previewed.preview.plan is not None:
            held.enter_context(previewed.preview.plan)
        if previewed.row.reason is not None or previewed.row.drift_reason is not None:
            if job.is_interrupted():
                return _refused(previewed.row, INTERRUPTED)
            note = IN_VAIN if previewed.row.reason and previewed.preview else UNSEEN
            return replace(previewed.row, outcome="failed", notes=(*previewed.row.notes, note))
        if previewed.row.state == "in-sync" and not previewed.row.upkeep:
            return _in_sync(job, stack, private, previewed, options)
        return _approve_and_apply(job, stack, private, previewed, options)


def _in_sync(
    job: Job, stack: Stack, private: Path, previewed: Previewed, options: DeployOptions
) -> Row:
    """End the deploy of a stack in sync. It waits like any other: else a failed wait turns green on the next try."""
    row, adapter = replace(previewed.row, running=None), job.adapter(stack)
    if (
        not isinstance(adapter, Waits)
        or previewed.preview is None
        or previewed.preview.plan is None
    ):
        return replace(row, outcome="in-sync")
    with job.open_workplace(stack, options.minutes_of(stack), private) as place:
        result = adapter.wait(place, previewed.preview.plan)
    row = replace(row, notes=tuple(dict.fromkeys((*row.notes, *result.notes))))
    if isinstance(result, Deployed):
        return replace(row, outcome="in-sync")
    return replace(row, outcome="failed", reason=result.reason, notes=(*row.notes, NOT_RUNNING))


def _approve_and_apply(
    job: Job, stack: Stack, private: Path, previewed: Previewed, options: DeployOptions
) -> Row:
    decision = (
        options.approve(add_context_to_commands(previewed.row))
        if previewed.row.hash
        else Declined(IN_VAIN)
    )
    if isinstance(decision, Declined):
        return _refused(previewed.row, decision.why)
    if decision.hash != previewed.row.hash and decision.hash not in _other_hashes(
        job, stack, private, previewed
    ):
        note = _moved_note(previewed, decision.hash, repair_drift=options.repair_drift)
        notes = (*previewed.row.notes, *_varying_notes(previewed), note)
        reason = _random_render(job, stack, private, previewed)
        return replace(previewed.row, outcome="moved", notes=notes, reason=reason)
    # a prompt may have been open for a long time
    if job.destination(stack) != previewed.row.destination:
        return replace(
            previewed.row, outcome="moved", notes=(*previewed.row.notes, CONTEXT_SWITCHED)
        )
    if job.is_interrupted():
        return _refused(previewed.row, INTERRUPTED)
    if refusal := decision.confirm(previewed.row):
        return _refused(previewed.row, refusal)
    return _apply(job, stack, private, previewed, options)


def _random_render(job: Job, stack: Stack, private: Path, previewed: Previewed) -> Reason | None:
    """Return why no approval of the stack can ever hold, if its code renders something else each time."""
    adapter = job.adapter(stack)
    if not isinstance(adapter, LooksAgain):
        return None
    with job.open_workplace(stack, stack.preview_timeout, private) as place:
        failure = adapter.chance(place, _plan(previewed))
    return failure.reason if failure else None


def _apply(
    job: Job, stack: Stack, private: Path, previewed: Previewed, options: DeployOptions
) -> Row:
    row = replace(previewed.row, running=None)  # from here on the outcome tells that
    try:
        with job.open_workplace(stack, options.minutes_of(stack), private) as place:
            # Only drift that this row shows is repaired: the fresh check found it, and the approved hash covers it.
            result = job.adapter(stack).deploy(
                place, _plan(previewed), repair_drift=bool(row.drift)
            )
    except Exception as error:  # noqa: BLE001 - the row that was approved is shown, whatever broke
        result = Failure(job.report_exception(stack, error).reason, notes=(UNKNOWN_END,))
    notes = tuple(dict.fromkeys((*row.notes, *result.notes)))
    if isinstance(result, Deployed):
        return replace(row, outcome="deployed", done=result.done, notes=notes)
    outcome: Outcome = "moved" if result.moved else "refused" if result.refused else "failed"
    return replace(row, outcome=outcome, done=result.done, notes=notes, reason=result.reason)


def _plan(previewed: Previewed) -> Plan:
    if previewed.preview is None or previewed.preview.plan is None:
        raise TypeError("the adapter kept no plan")
    return previewed.preview.plan


def _refused(row: Row, why: str) -> Row:
    return replace(row, outcome="refused", notes=(*row.notes, Note(why, REFUSED)))
