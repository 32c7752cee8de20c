"""Checks a stack for drift.

The refreshing plan shows both what the code changes and what a repair undoes, so one run serves the
preview and the drift check. The plain plan runs only if it is needed to separate the two.
"""

from dataclasses import dataclass, field, replace

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.opentofu.drift_detection import (
    find_drift,
    find_drifted_inputs,
    only_restores_state,
    refresh_found_differences,
)
from sluiceway.adapters.opentofu.plan.saved_plan import SavedPlan
from sluiceway.adapters.opentofu.planner import Planner, open_planner
from sluiceway.adapters.opentofu.preview import (
    find_destructive_drift,
    keep_plan_if_requested,
    mark_as_upkeep,
)
from sluiceway.adapters.opentofu.row import build_preview
from sluiceway.model.changes import Diff
from sluiceway.model.results import DriftFound, Failure


@dataclass(frozen=True, slots=True)
class PreviewWithDrift(Preview):
    """A preview that carries the result of the drift check, until ``check_drift`` asks for it."""

    drift_result: DriftFound | Failure = field(default_factory=DriftFound)


def check_drift(workplace: Workplace, preview: Preview) -> DriftFound:
    """Return the drift, with a preview of the refreshing plan that replaces ``preview``."""
    if not isinstance(preview, PreviewWithDrift):
        preview = _preview_again(workplace, preview)
    if isinstance(preview.drift_result, Failure):
        raise StepFailed(preview.drift_result)
    return preview.drift_result


def _preview_again(workplace: Workplace, preview: Preview) -> PreviewWithDrift:
    """Run the check for a caller that didn't set ``checks_drift`` for the preview."""
    kept_plan = preview.plan if isinstance(preview.plan, SavedPlan) else None
    # A plan for a deploy must outlive this step's private directory, as the first plan does.
    parent = kept_plan.file.parent if kept_plan else workplace.private
    directory = parent / "drift"
    directory.mkdir()
    return preview_with_drift(replace(workplace, private=directory), keep=kept_plan is not None)


def preview_with_drift(workplace: Workplace, *, keep: bool) -> PreviewWithDrift:
    with open_planner(workplace, keep=keep) as planner:
        try:
            planner.refreshing_plan()
        except StepFailed as error:
            # A role that can read the state but not the objects still gets a preview.
            if keep or error.reason.kind != "tool-error" or _code_differs(planner) is not False:
                raise
            in_sync = Diff(workplace.stack.id)
            return PreviewWithDrift(in_sync, planner.stack.notes, drift_result=error.failure)
        return _separate_code_from_drift(planner)


def _separate_code_from_drift(planner: Planner) -> PreviewWithDrift:
    workplace = planner.stack.workplace
    run = planner.refreshing_plan()
    outline = run.messages.outline
    repair = build_preview(run)
    drift = find_drift(run)
    is_pending = repair.diff.has_work
    blocker = None

    if not repair.diff.changes:
        if (
            planner.keep
            and not repair.diff.effects
            and outline.has_drift
            and _code_differs(planner)
        ):
            repair = mark_as_upkeep(repair)
    elif repair.hash_with(drift) == workplace.approved:
        # This very plan was approved, so an estimate is enough, and saves the plain plan.
        is_pending = not drift or not only_restores_state(run)
    elif refresh_found_differences(run):
        code_differs = _code_differs(planner)
        is_pending = code_differs is not False
        if is_pending:
            blocker = find_destructive_drift(planner, has_plain_plan=code_differs is not None)

        # If the code doesn't ask for a delete or replace, the row must list some drift. Only then
        # does its hash require --repair-drift.
        only_drift_destroys = code_differs is False and bool(outline.destructive_steps)
        if not drift and (blocker or only_drift_destroys):
            drift = find_drifted_inputs(run)

    is_pending = is_pending or any(effect.is_work for effect in repair.diff.effects)
    return PreviewWithDrift(
        repair.diff if is_pending else Diff(workplace.stack.id),
        shape=repair.shape,
        seals=repair.seals,
        files=repair.files,
        hindrance=blocker,
        facts=repair.facts,
        inputs=repair.inputs,
        changed_outputs=repair.changed_outputs,
        drift_result=DriftFound(drift, preview=keep_plan_if_requested(planner, run, repair)),
    )


def _code_differs(planner: Planner) -> bool | None:
    """Check whether the code differs from the state. Return None if the plain plan fails.

    Some code can only be planned with a refresh, so that failure is no error. Unreadable output is.
    """
    try:
        return planner.code_differs_from_state(quiet=True)
    except UnreadableOutput:
        raise
    except StepFailed:
        return None
