"""Checks a stack for drift, by a refresh that writes nothing.

A repair can do more than undo the drift, such as replace an object. So if there is drift, the
repair is previewed too, and that preview takes the place of the first one.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.pulumi.changed_keys import add_changed_keys, find_changed_properties
from sluiceway.adapters.pulumi.changes import make_change
from sluiceway.adapters.pulumi.edits import pair_list_items
from sluiceway.adapters.pulumi.facts import build_facts
from sluiceway.adapters.pulumi.old_values import read_drifted_values
from sluiceway.adapters.pulumi.output.events import Step
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.adapters.pulumi.preview import (
    PreviewPlan,
    StackPreview,
    build_preview,
    make_plan,
)
from sluiceway.adapters.pulumi.refresh import Refresh, run_refresh
from sluiceway.adapters.pulumi.seal.random_names import RandomNames
from sluiceway.adapters.pulumi.sides import SideBuilder
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.results import CannotCheck, DriftFound

_REFRESHES_ALWAYS_NOTE = (
    "drift can't be separated from the code's changes: with `options.refresh: always` in the "
    "project file, every preview shows both and every deploy repairs"
)
_ALL_GONE_NOTE = (
    "every object of the stack is gone. That nearly always means the wrong account or region: "
    "check the credentials before a repair recreates them all"
)


def check_drift(workplace: Workplace, preview: StackPreview) -> DriftFound | CannotCheck:
    if preview.details.context.project.refreshes_always:
        return CannotCheck(_REFRESHES_ALWAYS_NOTE)

    refresh = run_refresh(workplace, preview.details)
    if not refresh.drifted_steps:
        return DriftFound()

    drift = [_describe_drift(step, refresh.secrets) for step in refresh.drifted_steps.values()]
    repair_preview = _preview_repair(workplace, preview, drift)
    repair_plan = repair_preview.details
    drift = list(_add_old_values(drift, refresh, repair_plan))
    if workplace.wants_values:
        drift = list(_add_sides(drift, refresh, repair_plan))
    if workplace.wants_facts:
        facts = build_facts(repair_plan, overwritten=())
        repair_preview = replace(repair_preview, facts=facts)

    notes = (_ALL_GONE_NOTE,) if refresh.are_all_gone else ()
    return DriftFound(tuple(drift), notes=notes, preview=repair_preview)


def _describe_drift(step: Step, secrets: Secrets) -> Change:
    if step.op == "delete":
        return make_change(step.urn, "delete")
    keys = find_changed_properties(step, secrets)
    change = add_changed_keys(make_change(step.urn, "update"), keys)
    return pair_list_items(change, step, keys, secrets)


def _add_old_values(
    drift: Sequence[Change], refresh: Refresh, repair: PreviewPlan
) -> Iterator[Change]:
    """Add what the repair replaces. The row leaves out a change that only undoes the drift."""
    repair_changes = {
        change.previous_address or change.address: change for change in repair.changes
    }
    for change in drift:
        repair_change = repair_changes.get(change.address)
        if repair_change is None or "delete" in (change.op, repair_change.op):
            yield change
            continue
        # An update may send the whole object, and so undo more than it names.
        step = refresh.drifted_steps[change.address]
        keys = find_changed_properties(step, refresh.secrets)
        unnamed_keys = [key for key in keys if key.text not in repair_change.changed_keys]
        old_values = (*repair_change.old_values, *read_drifted_values(step, unnamed_keys))
        yield replace(change, old_values=old_values)


def _add_sides(drift: Sequence[Change], refresh: Refresh, repair: PreviewPlan) -> Iterator[Change]:
    """Add what each object is now, and what the repair makes of it."""
    options = ResourceOptions(repair.context.state.options, None, ())
    builder = SideBuilder(refresh.secrets, options, RandomNames())
    repair_steps = {planned.step.urn: planned.step for planned in repair.planned_changes}
    repair_changes = {change.address: change for change in repair.changes}
    for change in drift:
        step = refresh.drifted_steps[change.address]
        if change.op == "delete":
            recreated = repair_changes.get(change.address)
            sides = recreated.sides if recreated else ()
        else:
            repair_step = repair_steps.get(change.address)
            repaired = repair_step.new if repair_step else step.old
            keys = find_changed_properties(step, refresh.secrets)
            sides = tuple(builder.for_properties(step, keys, before=step.new, after=repaired))
        yield replace(change, sides=sides)


def _preview_repair(
    workplace: Workplace, preview: StackPreview, drift: Sequence[Change]
) -> StackPreview:
    """Return the code's changes, together with whatever a repair does beyond undoing ``drift``."""
    first_plan = preview.details
    # The drift check's own directory is removed when it ends, but a kept plan must outlast that.
    directory = first_plan.file.parent if first_plan.file else workplace.private
    repair_plan = make_plan(workplace, directory / "plan-drift", first_plan.context, refresh=True)

    undo_ops = {change.address: "create" if change.op == "delete" else "update" for change in drift}
    changes_by_address = {change.address: change for change in preview.diff.changes}
    for change in repair_plan.changes:
        if change.op != undo_ops.get(change.address):
            changes_by_address[change.address] = change

    # The row has these as its drift.
    effects = [
        effect
        for effect in repair_plan.effects
        if effect.kind not in ("overwrite", "recreate") or effect.address not in undo_ops
    ]
    repair_plan = replace(repair_plan, effects=tuple(effects))

    sealed_values = dict(repair_plan.coverage.sealed_values)
    for address, value in first_plan.coverage.sealed_values.items():
        sealed_values[address] = sealed_values.get(address, "") + value

    changes = sort_changes(list(changes_by_address.values()))
    keep = preview.plan is not None
    return build_preview(workplace, repair_plan, changes, sealed_values, keep=keep)
