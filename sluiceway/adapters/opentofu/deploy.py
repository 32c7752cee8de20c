"""Applies a saved plan, and reports what the tool did."""

from collections import defaultdict, deque
from collections.abc import Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Plan, Workplace
from sluiceway.adapters.builtin import expect_type
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.opentofu.errors import describe_state_problems, explain_failure
from sluiceway.adapters.opentofu.init.initialise import InitialisedStack, initialise
from sluiceway.adapters.opentofu.job_log.report import report_diagnostics
from sluiceway.adapters.opentofu.output.messages import Messages, Step
from sluiceway.adapters.opentofu.plan.saved_plan import SavedPlan
from sluiceway.adapters.opentofu.planner import open_planner
from sluiceway.adapters.opentofu.row import build_preview
from sluiceway.adapters.private_files import PLAN_CHANGED, file_sha256
from sluiceway.model.changes import Change
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.text import join_names

_STATE_WOULD_BE_LOST = Reason(
    "preparation-failed",
    "Nothing was deployed: there is no backend and CI is set, "
    "so the state would be lost with this machine",
    "Add a backend. If this machine keeps the checkout, "
    "set localState: true in the stack's options.",
)
_APPLY_ABORTED = (
    "the apply was aborted: the state may be missing some changes, and may still be locked. "
    "The next deploy prints the lock's ID; release it with `{program} force-unlock ID`"
)


def deploy(workplace: Workplace, plan: Plan) -> Deployed:
    """Apply exactly ``plan``, with the workspace and var files that it was made with."""
    saved_plan = expect_type(plan, SavedPlan)
    if not saved_plan.has_work:
        return Deployed()

    with initialise(replace(workplace, settings=saved_plan.settings)) as stack:
        _check_before_apply(stack, saved_plan)
        return _apply(stack, saved_plan)


def _check_before_apply(stack: InitialisedStack, plan: SavedPlan) -> None:
    is_ci = stack.workplace.environment.get("CI", "").lower() not in ("", "0", "false")
    if is_ci and stack.has_unintended_local_state:
        raise StepFailed(Failure(_STATE_WOULD_BE_LOST, refused=True))
    if file_sha256(plan.file) != plan.digest:
        raise StepFailed(Failure(PLAN_CHANGED, moved=True))


def _apply(stack: InitialisedStack, plan: SavedPlan) -> Deployed:
    messages = Messages(stack.log, "5 minutes", stack.commands.originals)
    # A destroy that forgets an object would end with an error, although the row said so.
    may_forget = (
        stack.workplace.stack.destroy
        and stack.commands.can_forget(plan.tool_version)
        and any(change.tracking == "forget" for change in plan.changes)
    )
    command = stack.commands.apply(plan.file, messages.read_line, may_forget=may_forget)
    try:
        outcome = stack.workplace.runner.run(command)
    except BaseException:
        # After a second signal no row is reported, so only the job log can warn the user.
        stack.log.write(_APPLY_ABORTED.format(program=stack.commands.tool.program))
        raise

    report_diagnostics(stack.commands, stack.log, messages.diagnostics, plan_is_masked=True)
    done = tuple(_describe_steps(messages.finished_steps, plan.changes))

    # If the tool is interrupted during its last step, it still completes the apply.
    if succeeded(outcome) or (outcome.exit_code == 0 and messages.is_apply_complete):
        return Deployed(done, describe_state_problems(command, messages.diagnostics))

    failure = explain_failure(command, outcome, messages.diagnostics)
    notes = failure.notes
    if messages.unfinished_addresses:
        unfinished = join_names(sorted(messages.unfinished_addresses))
        notes += (f"started but not finished: {unfinished}. A new preview shows what is left",)

    # "Moved" promises that nothing was changed.
    moved = failure.moved and not done and not messages.unfinished_addresses
    raise StepFailed(replace(failure, notes=notes, done=done, moved=moved))


def _describe_steps(steps: Sequence[Step], changes: Sequence[Change]) -> Iterator[str]:
    """Describe the steps that the tool reported. It may skip an update that turns out empty."""
    row_addresses = _map_steps_to_row_addresses(changes)
    for step in sort_by_code_unit(steps, key=lambda step: step.address):
        candidates = row_addresses.get(step)
        address = candidates.popleft() if candidates else step.address
        verb = "deleted" if step.action == "delete" else "applied"
        yield f"{verb} {address}"


def _map_steps_to_row_addresses(changes: Sequence[Change]) -> dict[Step, deque[str]]:
    """Return the row's addresses for the steps that the tool reports under a shorter one.

    The tool omits the key of a deposed object, and the indexes of an action that is invoked twice.
    """
    row_addresses: dict[Step, deque[str]] = defaultdict(deque)
    for change in changes:
        address = change.address
        if change.type.startswith("action "):
            row_addresses[Step("invoke", address.rstrip("0123456789 "))].append(address)
        elif change.op in ("delete", "replace"):
            # An instance key in brackets could contain the word "deposed" itself.
            reported = address if address.endswith("]") else address.rsplit(" deposed ", 1)[0]
            row_addresses[Step("delete", reported)].append(address)
    return row_addresses


def check_plan_is_stable(workplace: Workplace, plan: Plan) -> None:
    """Raise ``StepFailed`` if a second plan has other values, so that no approval can match."""
    first = expect_type(plan, SavedPlan)
    try:
        second = _plan_again(workplace)
    except StepFailed:
        # The deploy is refused anyway. This check would only have given a better reason.
        return

    first_values = {**first.sealed_values, **first.sealed_inputs}
    second_values = {**second.sealed_values, **second.sealed_inputs}
    for name, value in first_values.items():
        if name in second_values and second_values[name] != value:
            raise StepFailed(_explain_unstable(name, first))


def _plan_again(workplace: Workplace) -> SavedPlan:
    with open_planner(workplace) as planner:
        # `plantimestamp()` only differs if the two plans run in different seconds.
        if planner.stack.commands.code_contains("plantimestamp"):
            workplace.next_second()
        return expect_type(build_preview(planner.repeat_refreshing_plan()).plan, SavedPlan)


def _explain_unstable(name: str, plan: SavedPlan) -> Reason:
    if name in plan.sealed_values:
        next_step = (
            "Remove plantimestamp(), or the data source whose result keeps changing, "
            "from its arguments. Or add that argument to ignore_changes."
        )
    else:
        next_step = (
            "The plan does not show everything that the deploy does, so an approval also covers "
            "its inputs. Make this input the same in every plan."
        )
    what = f"Two plans in a row give {name} different values, so it can't be approved"
    next_step += f" {plan.way_out}"
    return Reason("tool-error", what, next_step, detail="random-render", names={"object": name})
