"""Deploys a stack, held to its saved plan, and says exactly what was done."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from sluiceway.adapters.base import Plan, Workplace
from sluiceway.adapters.builtin import expect_type
from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.input_files import FILES_CHANGED
from sluiceway.adapters.private_files import PLAN_CHANGED, file_sha256
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.changes import NOTHING_WRITTEN, OF_A_REPLACE, folded
from sluiceway.adapters.pulumi.errors import failure, tell
from sluiceway.adapters.pulumi.output.events import Step, Stream
from sluiceway.adapters.pulumi.output.properties import Secrets
from sluiceway.adapters.pulumi.output.state import State, how_to_settle
from sluiceway.adapters.pulumi.preview import PreviewPlan, read_preview
from sluiceway.adapters.pulumi.saved_plan import cannot_hold, outputs_differ, spared
from sluiceway.model.order import sort_by_code_unit, sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.model.text import join_names, make_visible
from sluiceway.processes import Command, Outcome

_OTHER_OBJECTS = Reason(
    "tool-error",
    "Somebody else deployed the stack after this preview, so nothing was applied",
    "Preview again, and approve what it shows.",
    detail="set-changed",
)
_CUT_SHORT = (
    "pulumi up did not end in order: the stack may stay locked, and the state may lack what was under way. Free it "
    "with `pulumi cancel {}`; the next preview names interrupted creates"
)
_NOT_REPLACED = "needed no replacement after all. Pulumi's history has this deploy as failed for that, and all else is done"  # noqa: E501
_WORDS = {
    "create": ("creating", "created"),
    "update": ("updating", "updated"),
    "delete": ("deleting", "deleted"),
    "import": ("importing", "imported"),
    "create-replacement": ("creating the new object", "created the new object"),
    "delete-replaced": ("deleting the old object", "deleted the old object"),
}


def deploy(place: Workplace, plan: Plan) -> Deployed | Failure:
    """Run the program again, and let it do only what ``plan`` has."""
    reading = expect_type(plan, PreviewPlan)
    if reading.file and (reason := cannot_hold(reading.planned)):
        return Failure(reason, refused=True)
    if refusal := _refusal(place, reading):
        return refusal
    stream = Stream("stdout of pulumi up")
    watch = partial(_follow, place, stream)
    command = commands.up(
        place, reading.file, reading.context.config_file, watch, refresh=reading.refreshed
    )
    try:
        outcome = place.runner.run(command)
    except BaseException:  # a second signal: no row is reported any more
        place.relay(_CUT_SHORT.format(place.stack.name))
        raise
    tell(place, stream, Secrets((*stream.begun, *stream.closed)))
    return _result(place, reading, command, outcome, stream)


def _result(
    place: Workplace, reading: PreviewPlan, command: Command, outcome: Outcome, stream: Stream
) -> Deployed | Failure:
    # A component has no closing event unless it registers outputs, and is in the state from its first one.
    ended = [
        *stream.closed,
        *(it for it in stream.begun if it.is_component and it.op in ("create", "update")),
    ]
    done = _done(ended, reading)
    # One that was asked to end when it was all but done has done all.
    if succeeded(outcome) or (outcome.exit_code == 0 and stream.has_summary):
        unread = ("some of what pulumi up printed could not be read, so more may have been done",)
        return Deployed(done, unread if stream.fault else ())
    is_by_plan = reading.file is not None and (outcome.ended, outcome.exit_code) == ("exited", 1)
    if is_by_plan and (stayed := spared(stream, reading.planned)):
        return Deployed(done, (f"{join_names(sorted_unique(stayed))}: {_NOT_REPLACED}",))
    if is_by_plan and (reason := outputs_differ(stream, outcome.stderr)):
        failed = Failure(reason, moved=True)
    else:
        failed = failure(place, command, outcome, stream.diagnostics)
    notes = tuple(_left(stream, ended, reading))
    if outcome.ended == "interrupted":
        failed = replace(
            failed,
            reason=replace(failed.reason, next_step="Preview again: that shows what is left."),
        )
    return replace(
        failed,
        notes=(*notes, *_cut_short(place, outcome)),
        done=done,
        moved=failed.moved and not (done or notes),
    )


def _refusal(place: Workplace, reading: PreviewPlan) -> Failure | None:
    """Look at the state once more, since a person may have thought for long, and return why nothing is deployed."""
    command = commands.export(place)
    outcome = place.runner.run(command)
    if not succeeded(outcome):
        return failure(place, command, outcome)
    try:
        state = State.of(outcome.stdout)
    except UnreadableOutput as error:
        return Failure(error.reason)
    if state.creating:
        reason = Reason(
            "preparation-failed",
            f"Nothing was deployed: the create of {join_names(state.creating)} was interrupted, or is under way in a run "  # noqa: E501
            "that has locked the stack. A deploy could make the object twice",
            f"{how_to_settle(place.stack.name or '')}.",
            detail="create-interrupted",
            names={"object": join_names(state.creating)},
        )
        return Failure(reason, refused=True)
    # The plan knows a resource by its URN alone, and would delete another object of that name.
    if state.objects != reading.context.state.objects:
        return Failure(_OTHER_OBJECTS, moved=True)
    if reading.file and file_sha256(reading.file) != reading.digest:
        return Failure(PLAN_CHANGED, moved=True)
    # `up` runs the program again, and the plan does not hold what it left unknown.
    return (
        Failure(FILES_CHANGED, moved=True)
        if reading.coverage.files_changed(reading.context)
        else None
    )


def _follow(place: Workplace, stream: Stream, line: str) -> None:
    """Take a line of the deploy, and tell the job log of a step that begins or ends with it."""
    before = len(stream.begun), len(stream.closed)
    stream.take(line)
    for has_ended, steps in enumerate((stream.begun, stream.closed)):
        for step in steps[before[has_ended] :]:
            is_kept = step.op.startswith("delete") and step.old.get("retainOnDelete")
            if step.op in _WORDS and not step.is_component and not is_kept:
                place.relay(f"{make_visible(step.urn)}: {_WORDS[step.op][has_ended]}")


def _done(ended: Sequence[Step], reading: PreviewPlan) -> tuple[str, ...]:
    """Return what was done, by the addresses of the row. A planned update may have turned out to be none."""
    # Where a replacement stopped after its delete, only the preview has the step that tells it from a left-over one.
    replaces = [it.step for it in reading.planned if it.change.op == "replace"]
    steps, left_over = folded((*replaces, *ended))
    done = {address: _gone(step) for address, step in left_over.items()}
    created = {it.address for it in reading.changes if it.op == "create"}
    for urn, own in steps.items():
        if own.keys() & {"create", "update", "import", *OF_A_REPLACE} or any(
            it.lets_go for it in own.values()
        ):
            if urn in created or not any(it.is_root for it in own.values()):
                done[urn] = "applied"
        elif step := own.get("delete") or own.get("delete-replaced"):
            done[urn] = _gone(step)
    return tuple(f"{done[address]} {address}" for address in sort_by_code_unit(done))


def _gone(step: Step) -> str:
    return "applied" if step.old.get("retainOnDelete") else "deleted"


def _left(stream: Stream, ended: Sequence[Step], reading: PreviewPlan) -> Iterator[str]:
    """Yield what a deploy that failed has touched, besides what it has done."""
    finished = {step.identity for step in ended}
    if begun := [
        it.urn
        for it in stream.begun
        if it.op not in (*NOTHING_WRITTEN, "replace") and it.identity not in finished
    ]:
        yield f"begun and not finished: {join_names(sorted_unique(begun))}. A new preview shows what is left"
    passed = {step.urn for step in ended if step.op == "same" and not step.is_root}
    if settings := [
        it.change.address
        for it in reading.planned
        if it.step.op == "same" and it.step.urn in passed
    ]:
        yield f"{join_names(sorted_unique(settings))}: the change of the state went out"


def _cut_short(place: Workplace, outcome: Outcome) -> tuple[str, ...]:
    was_killed = outcome.exit_code is not None and outcome.exit_code < 0
    return (_CUT_SHORT.format(place.stack.name),) if was_killed else ()


def chance(place: Workplace, plan: Plan) -> Failure | None:
    """Preview once more, and return why no approval can hold if that states something else."""
    first = expect_type(plan, PreviewPlan)
    again = read_preview(
        place, place.private / "plan-again", first.context, refresh=first.refreshed
    )
    if isinstance(again, Failure):
        return None
    with again:
        unlike = [
            it
            for it in sorted_unique({*first.stated, *again.stated})
            if first.stated.get(it) != again.stated.get(it)
        ]
    if not unlike:
        return None
    return Failure(
        Reason(
            "tool-error",
            f"Two previews in a row give {unlike[0]} other values, so no approval of it can hold",
            "Take the random value or the time out of the program: a resource of the `random` provider keeps its "
            "value. If it is a name that the provider makes up, give one.",
            detail="random-render",
            names={"object": unlike[0]},
        )
    )
