"""Checks a stack for drift with ``pulumi refresh --preview-only``, which writes nothing.

A repair can do more than undo the drift, such as replace an object. So if there is drift, the
repair is previewed too, and that preview takes the place of the first one.
"""

from collections.abc import Sequence

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import UnknownStep, UnreadableOutput
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.changed_keys import add_changed_keys, find_changed_properties
from sluiceway.adapters.pulumi.changes import make_change
from sluiceway.adapters.pulumi.output.events import Step, is_provider
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.adapters.pulumi.preview import (
    PreviewPlan,
    StackPreview,
    build_preview,
    make_plan,
    read_events,
)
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

    steps, secrets = _refresh(workplace, preview.details)
    drift = _find_drift(steps, secrets)
    if not drift:
        return DriftFound()

    repair_preview = _preview_repair(workplace, preview, drift)
    notes = (_ALL_GONE_NOTE,) if _are_all_gone(steps) else ()
    return DriftFound(drift, notes=notes, preview=repair_preview)


def _refresh(workplace: Workplace, plan: PreviewPlan) -> tuple[list[Step], Secrets]:
    """Read the objects that the stack manages, and return the last step of each."""
    command = commands.refresh(workplace, plan.context.config_file)
    outcome = workplace.runner.run(command)
    # A refresh doesn't run the program, which may mark a value that the state has in clear text.
    stream, secrets = read_events(
        workplace, command, outcome, plan.context.config, plan.secrets.steps_with_secrets
    )
    steps_by_key = {step.key: step for step in stream.finished if not step.old.get("external")}
    return list(steps_by_key.values()), secrets


def _find_drift(steps: Sequence[Step], secrets: Secrets) -> tuple[Change, ...]:
    drift: dict[str, Change] = {}
    for step in steps:
        if step.op == "refresh":
            raise UnreadableOutput(step.urn, "what the refresh found")
        if step.op not in ("same", "read", "update", "delete"):
            raise UnknownStep(step.urn, (step.op,))
        # An old object that waits to be deleted is on the row already, whatever happened to it.
        if step.old.get("delete") or step.urn in drift:
            continue

        if step.op == "delete":
            drift[step.urn] = make_change(step.urn, "delete")
        elif step.op == "update":
            keys = find_changed_properties(step, secrets)
            drift[step.urn] = add_changed_keys(make_change(step.urn, "update"), keys)
    return tuple(drift.values())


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

    sealed_values = dict(repair_plan.coverage.sealed_values)
    for address, value in first_plan.coverage.sealed_values.items():
        sealed_values[address] = sealed_values.get(address, "") + value

    changes = sort_changes(list(changes_by_address.values()))
    keep = preview.plan is not None
    return build_preview(workplace, repair_plan, changes, sealed_values, keep=keep)


def _are_all_gone(steps: Sequence[Step]) -> bool:
    ops = [step.op for step in steps if not step.is_component and not is_provider(step.urn)]
    return len(ops) > 1 and set(ops) == {"delete"}
