"""Deploys a stack with ``pulumi up``, or retires it with ``destroy``, and reports what was done."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.input_files import FILES_CHANGED
from sluiceway.adapters.private_files import PLAN_CHANGED, file_sha256
from sluiceway.adapters.pulumi import commands, saved_plan
from sluiceway.adapters.pulumi.changes import NEW_OBJECT_OPS, READ_ONLY_OPS, group_steps
from sluiceway.adapters.pulumi.errors import explain_failure, relay_diagnostics, run_or_fail
from sluiceway.adapters.pulumi.output.events import EventStream, Step
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.adapters.pulumi.output.state import (
    State,
    digest_resources,
    parse_resources,
    pending_create_advice,
)
from sluiceway.adapters.pulumi.preview import PreviewPlan
from sluiceway.model.order import sort_by_code_unit, sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.text import join_names, make_visible
from sluiceway.processes import Command, Outcome

_STATE_CHANGED = Reason(
    "tool-error",
    "Somebody else deployed the stack after this preview, so nothing was applied",
    "Preview again, and approve what it shows.",
    detail="set-changed",
)
_KILLED_NOTE = (
    "pulumi {} did not end cleanly: the stack may stay locked, and the state may lack the last "
    "steps. Unlock it with `pulumi cancel {}`; the next preview names interrupted creates"
)
_NOT_REPLACED_NOTE = (
    "{}: needed no replacement after all. Everything else was deployed, although Pulumi's "
    "history shows this deploy as failed"
)
_UNREADABLE_NOTE = "some of what Pulumi printed could not be read, so more may have been done"


class _Progress(NamedTuple):
    begun: str
    finished: str


_PROGRESS_BY_OP = {
    "create": _Progress("creating", "created"),
    "update": _Progress("updating", "updated"),
    "delete": _Progress("deleting", "deleted"),
    "import": _Progress("importing", "imported"),
    "create-replacement": _Progress("creating the new object", "created the new object"),
    "delete-replaced": _Progress("deleting the old object", "deleted the old object"),
}
_WRITE_OPS = {"create", "update", "import", *NEW_OBJECT_OPS}


def deploy(workplace: Workplace, plan: PreviewPlan) -> Deployed:
    if plan.file:
        saved_plan.check_plan_is_usable(plan.planned_changes)
    _check_nothing_changed(workplace, plan)

    stream = EventStream("stdout of pulumi")
    command = _build_command(workplace, plan, partial(_log_progress, workplace, stream))
    try:
        outcome = workplace.runner.run(command)
    except BaseException:
        # After a second signal no row is reported, so the log is the only place for this advice.
        workplace.relay(_KILLED_NOTE.format(command.argv[1], workplace.stack.name))
        raise

    relay_diagnostics(workplace, stream, Secrets((*stream.begun, *stream.finished)))
    return _read_result(workplace, plan, command, outcome, stream)


def _build_command(
    workplace: Workplace, plan: PreviewPlan, on_line: Callable[[str], None]
) -> Command:
    config_file = plan.context.config_file
    if not plan.is_destroy:
        return commands.up(workplace, plan.file, config_file, on_line, refresh=plan.refreshed)
    has_hooks = plan.context.state.has_delete_hooks
    return commands.destroy(workplace, config_file, on_line, run_program=has_hooks)


def _check_nothing_changed(workplace: Workplace, plan: PreviewPlan) -> None:
    """Check the state and the files again, since the user may have taken long to approve."""
    export = run_or_fail(workplace, commands.export(workplace))
    state = State.parse(export)

    if state.pending_creates:
        raise StepFailed(Failure(_pending_create_reason(workplace, state), refused=True))
    # The plan identifies a resource only by its URN, and would delete another object of that name.
    if state.objects != plan.context.state.objects:
        raise StepFailed(Failure(_STATE_CHANGED, moved=True))
    # A destroy follows all of the state, such as retainOnDelete and a final snapshot's settings.
    if plan.is_destroy and digest_resources(parse_resources(export)) != plan.destroyed_state_digest:
        raise StepFailed(Failure(_STATE_CHANGED, moved=True))
    if plan.file and file_sha256(plan.file) != plan.file_digest:
        raise StepFailed(Failure(PLAN_CHANGED, moved=True))
    # The deploy runs the program again, and the plan doesn't constrain unknown values.
    if plan.coverage.has_code_changed():
        raise StepFailed(Failure(FILES_CHANGED, moved=True))


def _pending_create_reason(workplace: Workplace, state: State) -> Reason:
    names = join_names(state.pending_creates)
    return Reason(
        "preparation-failed",
        f"Nothing was deployed: the create of {names} was interrupted, or is still running in "
        "another deploy. This one could create the object twice",
        f"{pending_create_advice(workplace.stack.name or '')}.",
        detail="create-interrupted",
        names={"object": names},
    )


def _log_progress(workplace: Workplace, stream: EventStream, line: str) -> None:
    """Parse one line of the deploy, and log the step that begins or finishes with it."""
    begun_count = len(stream.begun)
    finished_count = len(stream.finished)
    stream.add_line(line)

    for step in filter(_changes_real_object, stream.begun[begun_count:]):
        workplace.relay(f"{make_visible(step.urn)}: {_PROGRESS_BY_OP[step.op].begun}")
    for step in filter(_changes_real_object, stream.finished[finished_count:]):
        workplace.relay(f"{make_visible(step.urn)}: {_PROGRESS_BY_OP[step.op].finished}")


def _changes_real_object(step: Step) -> bool:
    is_retained = step.op.startswith("delete") and step.old.get("retainOnDelete")
    return step.op in _PROGRESS_BY_OP and not step.is_component and not is_retained


def _read_result(
    workplace: Workplace, plan: PreviewPlan, command: Command, outcome: Outcome, stream: EventStream
) -> Deployed:
    """Return what a successful deploy did, or raise the failure with what it did anyway."""
    completed_steps = _list_completed_steps(stream)
    done = _describe_done(completed_steps, plan)
    # Pulumi may have finished although it was interrupted at the last moment.
    if succeeded(outcome) or (outcome.exit_code == 0 and stream.has_summary):
        return Deployed(done, (_UNREADABLE_NOTE,) if stream.parse_error else ())

    failure = None
    if plan.file and outcome.ended == "exited" and outcome.exit_code == 1:
        if urns := saved_plan.find_needless_replacements(stream, plan.planned_changes):
            return Deployed(done, (_NOT_REPLACED_NOTE.format(join_names(sorted_unique(urns))),))
        if reason := saved_plan.explain_changed_outputs(stream, outcome.stderr):
            failure = Failure(reason, moved=True)
    if failure is None:
        failure = explain_failure(workplace, command, outcome, stream.diagnostics)

    reason = failure.reason
    if outcome.ended == "interrupted":
        reason = replace(reason, next_step="Preview again: that shows what is left.")
    notes = list(_describe_partial_work(stream, completed_steps, plan))
    has_changed_anything = bool(done or notes)
    was_killed = outcome.exit_code is not None and outcome.exit_code < 0
    if was_killed:
        notes.append(_KILLED_NOTE.format(command.argv[1], workplace.stack.name))

    moved = failure.moved and not has_changed_anything
    raise StepFailed(Failure(reason, notes=tuple(notes), done=done, moved=moved))


def _list_completed_steps(stream: EventStream) -> list[Step]:
    # A component is in the state from its first event, and has a second only if it has outputs.
    ops = ("create", "update", "same")
    component_steps = [step for step in stream.begun if step.is_component and step.op in ops]
    return stream.finished + component_steps


def _describe_done(completed_steps: Sequence[Step], plan: PreviewPlan) -> tuple[str, ...]:
    """Return what was done, by the row's addresses. A planned update may not have been needed."""
    # If a replacement stopped after its delete, only the planned step shows that it is no leftover.
    replace_steps = [
        planned.step for planned in plan.planned_changes if planned.change.op == "replace"
    ]
    grouped = group_steps((*replace_steps, *completed_steps))
    created_urns = {change.address for change in plan.changes if change.op == "create"}

    verbs = {address: _removal_verb(step) for address, step in grouped.leftovers.items()}
    for urn, steps_by_op in grouped.by_urn.items():
        steps = steps_by_op.values()
        if _WRITE_OPS & steps_by_op.keys() or any(step.gives_up_ownership for step in steps):
            # The root resource counts only if the row has its create.
            if urn in created_urns or not any(step.is_root for step in steps):
                verbs[urn] = "applied"
        elif delete_step := steps_by_op.get("delete") or steps_by_op.get("delete-replaced"):
            verbs[urn] = _removal_verb(delete_step)

    if plan.is_destroy:
        # It also removes Pulumi's own resources, which the row leaves out.
        addresses = verbs.keys() & {change.address for change in plan.changes}
        verbs = {address: verbs[address] for address in addresses}
    return tuple(f"{verbs[address]} {address}" for address in sort_by_code_unit(verbs))


def _removal_verb(step: Step) -> str:
    return "applied" if step.old.get("retainOnDelete") else "deleted"


def _describe_partial_work(
    stream: EventStream, completed_steps: Sequence[Step], plan: PreviewPlan
) -> Iterator[str]:
    """Yield notes on what a failed deploy touched, beyond the objects that it completed."""
    completed_keys = {step.key for step in completed_steps}
    unfinished_urns = [
        step.urn
        for step in stream.begun
        if step.op not in (*READ_ONLY_OPS, "replace") and step.key not in completed_keys
    ]
    if unfinished_urns:
        names = join_names(sorted_unique(unfinished_urns))
        yield f"started but not finished: {names}. A new preview shows what is left"

    visited_urns = {step.urn for step in completed_steps if step.op == "same" and not step.is_root}
    state_changes = [
        planned.change.address
        for planned in plan.planned_changes
        if planned.step.op == "same" and planned.step.urn in visited_urns
    ]
    if state_changes:
        yield f"{join_names(sorted_unique(state_changes))}: the change was written to the state"
