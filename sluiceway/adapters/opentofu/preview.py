"""Previews a stack: decides which plans are needed, and which one the row shows.

A plan that did not refresh holds the state's old values, and a provider's update sends the whole object. Applied, it
would reset what was changed by hand, also in ``ignore_changes``. So a pending row is always the refreshing plan's.
"""

from collections import Counter
from dataclasses import dataclass, field, replace

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.opentofu.errors import failure
from sluiceway.adapters.opentofu.output.outline import DESTRUCTIVE
from sluiceway.adapters.opentofu.plan.drift import drifted, drifted_inputs, is_only_a_repair
from sluiceway.adapters.opentofu.plan.saved_plan import SavedPlan
from sluiceway.adapters.opentofu.planner import Planner, PlanRun, planning
from sluiceway.adapters.opentofu.row import preview_of
from sluiceway.model.changes import Change, Diff
from sluiceway.model.hashing import diff_hash
from sluiceway.model.phrases import CHECK_DRIFT_AND_REPAIR
from sluiceway.model.reasons import Reason
from sluiceway.model.results import DriftFound, Failure, ToolDiff
from sluiceway.model.rows import field_paths
from sluiceway.model.text import join_names

_MOST = 3
_ONLY_THE_STATE = (
    "what the code changes was done outside it already: a deploy only brings the state up to date"
)


@dataclass(frozen=True, slots=True)
class CheckedPreview(Preview):
    """What a preview alone would show, with the result of the drift check that the same plans gave."""

    result: DriftFound | Failure = field(default_factory=DriftFound)


def preview(place: Workplace, *, keep: bool) -> Preview:
    """Return what a deploy would change; with ``keep`` the plan file stays for it."""
    with planning(place, keep=keep) as planner:
        return _check_drift(planner) if place.checks_drift else _preview(planner)


def drift(place: Workplace, first: Preview) -> DriftFound | Failure:
    """Return what changed outside the code, with the preview that takes the place of ``first``."""
    if isinstance(first, CheckedPreview):
        return first.result
    # The caller did not announce the check. A plan that is kept has to outlast the check's own directory.
    kept = first.plan if isinstance(first.plan, SavedPlan) else None
    directory = (kept.file.parent if kept else place.private) / "drift"
    directory.mkdir()
    with planning(replace(place, private=directory), keep=kept is not None) as planner:
        return _check_drift(planner).result


def _preview(planner: Planner) -> Preview:
    place = planner.ready.place
    # A deploy that was approved to change something expects to need the refreshing plan, and often no other.
    expects_changes = place.approved not in ("", diff_hash(Diff(place.stack.id)))
    if not expects_changes and not planner.code_differs():
        planner.plain().report()
        return _kept(planner, planner.plain(), preview_of(planner.plain()))

    run = planner.refreshing
    pending = preview_of(run)
    if not pending.diff.changes:
        return _kept(planner, run, pending if expects_changes else _as_upkeep(pending))
    changed_outside = drifted(run)
    if _refresh_made_a_difference(run) and pending.hash_with() != place.approved:
        if not planner.code_differs():
            return _kept(planner, planner.plain(), preview_of(planner.plain()))
        pending = replace(pending, hindrance=_destroys_for_drift(planner))
    if changed_outside:
        note = f"this deploy also writes over what was changed outside the code: {_described(changed_outside)}"
        pending = replace(pending, notes=(*pending.notes, note))
    return _kept(planner, run, replace(pending, is_free_of_drift=not changed_outside))


def _check_drift(planner: Planner) -> CheckedPreview:
    place = planner.ready.place
    try:
        run = planner.refreshing
    except StepFailed as error:
        # A role that may read the state and not the objects still learns that the code is deployed.
        if (
            planner.keep
            or error.failure.reason.kind != "tool-error"
            or _code_differs(planner) is not False
        ):
            raise
        return CheckedPreview(Diff(place.stack.id), planner.ready.notes, result=error.failure)

    repair, changed_outside, hindrance = preview_of(run), drifted(run), None
    code_differs = bool(repair.diff.changes)
    if not repair.diff.changes:
        if planner.keep and run.heard.outline.has_drift and _code_differs(planner):
            repair = _as_upkeep(repair)
    elif repair.hash_with(changed_outside) == place.approved:
        code_differs = not changed_outside or not is_only_a_repair(run)
    elif _refresh_made_a_difference(run):
        answer = _code_differs(planner)
        code_differs = answer is not False
        hindrance = _destroys_for_drift(planner) if answer else None
        # Named drift makes the hash one that only --repair-drift deploys.
        if not changed_outside and (
            hindrance or (answer is False and run.heard.outline.destructive)
        ):
            changed_outside = drifted_inputs(run)
    return CheckedPreview(
        repair.diff if code_differs else Diff(place.stack.id),
        shape=repair.shape,
        seals=repair.seals,
        hindrance=hindrance,
        result=DriftFound(changed_outside, preview=_kept(planner, run, repair)),
    )


def _code_differs(planner: Planner) -> bool | None:
    """Tell whether the code differs from the state; None if it can't be planned without a refresh."""
    try:
        return planner.code_differs(is_quiet=True)
    except UnreadableOutput:
        raise
    except StepFailed:
        return None


def _refresh_made_a_difference(run: PlanRun) -> bool:
    """Tell whether the plain plan can differ from this refreshing one."""
    return bool(run.reading.tree.get("resource_drift"))


def _kept(planner: Planner, run: PlanRun, preview: Preview) -> Preview:
    run.is_kept = planner.keep
    return preview if planner.keep else replace(preview, plan=None)


def _as_upkeep(preview: Preview) -> Preview:
    return replace(preview, upkeep=True, notes=(*preview.notes, _ONLY_THE_STATE))


def _destroys_for_drift(planner: Planner) -> Reason | None:
    """Return why the row gets no hash, if only the refresh calls for a delete or a replace.

    Scripts deploy the hash of a preview unattended, and expect no more of it than the code's changes.
    """
    destructive = Counter[tuple[str, str]](
        (planned.change.op, str(planned.entry["address"]))
        for planned in planner.refreshing.reading.changes
        if planned.is_object and planned.change.op in DESTRUCTIVE
    )
    unasked = sorted(destructive - planner.plain().heard.outline.destructive)
    if not unasked:
        return None
    actions = join_names([f"{action} {address}" for action, address in unasked], _MOST)
    return Reason(
        "tool-error",
        f"Because of changes outside the code, a deploy would {actions}",
        f"To go ahead, {CHECK_DRIFT_AND_REPAIR.for_stack(planner.ready.place.stack.id)}. "
        "Otherwise change the code to match the objects.",
        detail="conflict",
        names={"object": unasked[0][1]},
    )


def _described(changes: tuple[Change, ...]) -> str:
    paths = (
        join_names(field_paths(change.changed_keys, change.edits), _MOST) or "deleted"
        for change in changes
    )
    return join_names(
        [f"{change.address} ({what})" for change, what in zip(changes, paths, strict=True)], _MOST
    )


def tool_diff(place: Workplace) -> ToolDiff:
    """Show the preview's plan as the tool writes it. It hides what is marked; we add what we know to be secret."""
    with planning(place) as planner:
        run = planner.refreshing if planner.code_differs() else planner.plain()
        if not run.refreshed:
            run.report()
        # The text has copies of a secret without their mark, also of one that is replaced. Only the JSON tells them.
        differs = bool(run.reading.changes)
        command = planner.ready.commands.show(run.file, run.heard.version, as_text=True)
        outcome = place.runner.run(command)
        if not succeeded(outcome):
            raise StepFailed(failure(command, outcome))
        return ToolDiff(differs)
