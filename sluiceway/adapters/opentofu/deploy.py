"""Applies a saved plan, and says exactly what was done."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Plan, Workplace
from sluiceway.adapters.builtin import expect_type
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.input_files import FILES_CHANGED
from sluiceway.adapters.opentofu.errors import failure, left_behind
from sluiceway.adapters.opentofu.init.initialise import ReadyStack, initialised
from sluiceway.adapters.opentofu.job_log.report import report_diagnostics
from sluiceway.adapters.opentofu.output.messages import Heard
from sluiceway.adapters.opentofu.plan.saved_plan import SavedPlan
from sluiceway.adapters.opentofu.planner import planning
from sluiceway.adapters.opentofu.row import preview_of
from sluiceway.adapters.private_files import PLAN_CHANGED, file_sha256
from sluiceway.model.changes import Change
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.text import join_names

_STATE_WOULD_BE_LOST = Reason(
    "preparation-failed",
    "Nothing was deployed: there is no backend and CI is set, so the state would be gone with this machine",
    "Add a backend. If this machine keeps the checkout, set localState: true in the stack's options.",
)
_CUT_SHORT = (
    "the apply was cut short: the state may lack what was done, and its lock may be left behind. The next deploy "
    "names the lock's ID; free it with `{} force-unlock ID`"
)


def deploy(place: Workplace, plan: Plan) -> Deployed | Failure:
    """Apply exactly ``plan``, in the workspace and with the var files that it was made with."""
    saved = expect_type(plan, SavedPlan)
    if not saved.refreshed:  # of a stack that is in sync
        return Deployed()
    with initialised(place) as ready:
        return _apply(ready, saved)


def _apply(ready: ReadyStack, saved: SavedPlan) -> Deployed | Failure:
    place = ready.place
    if ready.loses_state and place.environment.get("CI", "").lower() not in ("", "0", "false"):
        return Failure(_STATE_WOULD_BE_LOST, refused=True)
    if file_sha256(saved.file) != saved.digest:
        return Failure(PLAN_CHANGED, moved=True)
    if saved.files_changed():
        return Failure(FILES_CHANGED, moved=True)
    heard = Heard(ready.log, "5 minutes")
    command = ready.commands.apply(saved.file, heard.take)
    try:
        outcome = place.runner.run(command)
    except BaseException:  # a second signal: no row is reported any more
        ready.log.say(_CUT_SHORT.format(ready.commands.tool.program))
        raise
    report_diagnostics(ready, heard.diagnostics, shown=True)
    done = tuple(_done(heard.finished, saved.changes))
    # A tool that was asked to end during its last step finishes it, and has then done all.
    if succeeded(outcome) or (outcome.exit_code == 0 and heard.complete):
        return Deployed(done, left_behind(command, heard.diagnostics))
    failed = failure(command, outcome, heard.diagnostics)
    return replace(
        failed,
        notes=(*failed.notes, *_unfinished(list(heard.begun))),
        done=done,
        moved=failed.moved and not (done or heard.begun),
    )


def _done(finished: Sequence[tuple[str, str]], changes: Sequence[Change]) -> Iterator[str]:
    """Yield what the tool reported, by address. A planned update may have turned out to be none."""
    # The tool reports a deposed object, and each invocation of an action, without what tells it from the others.
    rows: dict[tuple[str, str], list[str]] = {}
    for change in reversed(changes):
        if change.type.startswith("action "):
            rows.setdefault(("invoke", change.address.rstrip("0123456789 ")), []).append(
                change.address
            )
        elif change.op in ("delete", "replace"):
            address = (
                change.address
                if change.address.endswith("]")
                else change.address.rsplit(" deposed ", 1)[0]
            )
            rows.setdefault(("delete", address), []).append(change.address)
    for action, address in sort_by_code_unit(finished, key=lambda step: step[1]):
        named = rows[action, address].pop() if rows.get((action, address)) else address
        yield f"{'deleted' if action == 'delete' else 'applied'} {named}"


def _unfinished(addresses: list[str]) -> Iterator[str]:
    if addresses:
        yield f"begun and not finished: {join_names(sorted(addresses))}. A new preview shows what is left"


def chance(place: Workplace, plan: Plan) -> Failure | None:
    """Plan once more, and return why no approval can hold if that states something else."""
    first = expect_type(plan, SavedPlan)
    try:
        with planning(place) as planner:
            modules = planner.ready.commands.modules
            if any("plantimestamp" in text for module in modules for text in module.files.values()):
                place.next_second()
            second = expect_type(preview_of(planner.refreshing_again()).plan, SavedPlan)
    except StepFailed:
        return None
    before, after = {**first.stated, **first.inputs}, {**second.stated, **second.inputs}
    name = next((name for name, value in before.items() if after.get(name, value) != value), None)
    if name is None:
        return None
    if name in first.stated:
        next_step = (
            "Take plantimestamp(), or the data source that answers otherwise each time, out of its arguments, or name "
            "that argument in ignore_changes."
        )
    else:
        next_step = "The plan does not state all that the deploy does, so its inputs count. Make this one steady."
    what = f"Two plans in a row give {name} other values, so no approval of it can hold"
    return Failure(
        Reason("tool-error", what, next_step, detail="random-render", names={"object": name})
    )
