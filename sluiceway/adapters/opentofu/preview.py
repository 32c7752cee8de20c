"""Previews a stack: runs the plans that are needed, and picks the one that the row shows.

A stack is in sync if the plain plan is empty. Otherwise the row shows the refreshing plan. The
plain plan contains the state's old values, and a provider's update sends the whole object, so
applying it would reset manual changes, even those under ``ignore_changes``.
"""

import shlex
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.opentofu.drift_detection import find_drift, refresh_found_differences
from sluiceway.adapters.opentofu.errors import require_success
from sluiceway.adapters.opentofu.output.outline import DESTRUCTIVE_ACTIONS
from sluiceway.adapters.opentofu.outputs import is_state_empty
from sluiceway.adapters.opentofu.planner import Planner, PlanRun, open_planner
from sluiceway.adapters.opentofu.row import build_preview
from sluiceway.adapters.opentofu.shared_objects import check_nothing_is_shared
from sluiceway.model.changes import Change, Diff
from sluiceway.model.hashing import diff_hash
from sluiceway.model.notes import REPEATS_EFFECT, Note
from sluiceway.model.reasons import Reason
from sluiceway.model.results import ToolDiff
from sluiceway.model.rows import field_paths
from sluiceway.model.text import join_names

_MAX_NAMES = 3
_ONLY_STATE_CHANGES = "the objects already match the changed code: a deploy only updates the state"


def preview(workplace: Workplace, *, keep: bool) -> Preview:
    """Return what a deploy would change. With ``keep``, the plan file stays for that deploy."""
    with open_planner(workplace, keep=keep) as planner:
        run, result = _choose_plan(planner)
        return keep_plan_if_requested(planner, run, result)


def preview_destroy(workplace: Workplace, *, keep: bool) -> Preview:
    """Return what is left to delete. Only a refresh can tell that, so there is no plain plan."""
    for setting in workplace.stack.settings:
        # The stack whose output is missing may have been destroyed after this one.
        if setting.key not in workplace.settings:
            return _preview_without_variable(workplace, setting.key)

    check_nothing_is_shared(workplace)
    with open_planner(workplace, keep=keep) as planner:
        run = planner.refreshing_plan()
        result = replace(build_preview(run), is_free_of_drift=True)
        return keep_plan_if_requested(planner, run, result)


def _preview_without_variable(workplace: Workplace, variable: str) -> Preview:
    """Return that nothing is left, or fail. A plan would use the variable's default instead."""
    if is_state_empty(workplace):
        return Preview(Diff(workplace.stack.id), is_free_of_drift=True)
    what = f"The variable {variable} has no value, because the output that sets it is missing"
    next_step = "Set it to a literal until the stack is destroyed."
    names = {"variable": variable}
    raise StepFailed(
        Reason("preparation-failed", what, next_step, detail="variable-missing", names=names)
    )


def _choose_plan(planner: Planner) -> tuple[PlanRun, Preview]:
    workplace = planner.stack.workplace

    # If changes were approved, the refreshing plan is needed anyway, and is often enough.
    in_sync_hash = diff_hash(Diff(workplace.stack.id))
    expects_changes = workplace.approved not in ("", in_sync_hash)
    if not expects_changes and not planner.code_differs_from_state():
        plain = planner.plain_plan()
        plain.report_warnings()
        return plain, build_preview(plain)

    run = planner.refreshing_plan()
    pending = build_preview(run)
    if not pending.diff.changes:
        # If only `destroy = false` changes, a refresh would write more than the row says.
        if pending.diff.has_work and not planner.code_differs_from_state():
            plain = planner.plain_plan()
            return plain, build_preview(plain)
        upkeep = mark_as_upkeep(pending)
        if pending.diff.has_work or (expects_changes and upkeep.hash_with() != workplace.approved):
            return run, pending
        return run, upkeep

    # Unless this very plan was approved, find out which of its changes the code asks for.
    drift = find_drift(run)
    if refresh_found_differences(run) and pending.hash_with() != workplace.approved:
        if not planner.code_differs_from_state():
            plain = planner.plain_plan()
            return plain, build_preview(plain)
        pending = replace(pending, hindrance=find_destructive_drift(planner))

    if drift:
        pending = replace(pending, notes=(*pending.notes, _describe_overwritten_drift(drift)))
    return run, replace(pending, is_free_of_drift=not drift)


def keep_plan_if_requested(planner: Planner, run: PlanRun, result: Preview) -> Preview:
    """Keep the file of ``run`` if a deploy follows. Otherwise remove the plan from ``result``."""
    run.is_kept = planner.keep
    return result if planner.keep else replace(result, plan=None)


def mark_as_upkeep(result: Preview) -> Preview:
    """Mark a preview in which the objects already match the code, but the state doesn't."""
    return replace(result, upkeep=True, notes=(*result.notes, _ONLY_STATE_CHANGES))


def find_destructive_drift(planner: Planner, *, has_plain_plan: bool = True) -> Reason | None:
    """Return a blocker if the refreshing plan has a delete or replace that the plain plan lacks.

    Scripts deploy the hash of a preview unattended, and expect only the code's changes from it.
    If the plain plan failed, no delete or replace is known to be one of those.
    """
    destructive_steps = Counter[tuple[str, str]]()
    for planned in planner.refreshing_plan().content.changes:
        if planned.is_object and planned.change.op in DESTRUCTIVE_ACTIONS:
            destructive_steps[planned.change.op, str(planned.entry["address"])] += 1

    if has_plain_plan:
        destructive_steps -= planner.plain_plan().messages.outline.destructive_steps
    extra_steps = sorted(destructive_steps)
    if not extra_steps:
        return None

    actions = join_names([f"{action} {address}" for action, address in extra_steps], _MAX_NAMES)
    _, first_address = extra_steps[0]
    stack_id = shlex.quote(planner.stack.workplace.stack.id)
    return Reason(
        "tool-error",
        f"Because of changes outside the code, a deploy would {actions}",
        f"To go ahead, review and deploy the repair that `sluiceway drift {stack_id}` offers "
        "(`--repair-drift`). Otherwise change the code to match the objects.",
        detail="conflict",
        names={"object": first_address},
    )


def _describe_overwritten_drift(drift: Sequence[Change]) -> str:
    descriptions = []
    for change in drift:
        paths = join_names(field_paths(change.changed_keys, change.edits), _MAX_NAMES)
        descriptions.append(f"{change.address} ({paths or 'deleted'})")
    objects = join_names(descriptions, _MAX_NAMES)
    note = f"this deploy also overwrites changes made outside the code: {objects}"
    return Note(note, REPEATS_EFFECT)


def show_tool_diff(workplace: Workplace) -> ToolDiff:
    """Print the plan in the tool's own text format, with the secrets that we know masked."""
    with open_planner(workplace) as planner:
        if planner.code_differs_from_state():
            run = planner.refreshing_plan()
        else:
            run = planner.plain_plan()
            run.report_warnings()

        # Read the JSON first, which masks the plan's secrets. The text hides marked values, but
        # shows unmarked copies of them, including copies of a secret that is being replaced.
        has_changes = bool(run.content.changes)
        command = planner.stack.commands.show(run.file, run.messages.tool_version, as_text=True)
        require_success(command, workplace.runner.run(command))
        return ToolDiff(has_changes)
