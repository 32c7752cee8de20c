"""Reports what ``protect`` and ``autoDeploy`` need to know beyond the row."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.pulumi.changes import PlannedChange
from sluiceway.adapters.pulumi.effects import find_contents
from sluiceway.adapters.pulumi.output.events import is_provider, resource_type
from sluiceway.adapters.pulumi.preview import PreviewPlan, StackPreview
from sluiceway.adapters.pulumi.refresh import run_refresh
from sluiceway.model.facts import Collateral, Facts
from sluiceway.model.order import sorted_unique

_REFRESH_FAILED_NOTE = (
    "the objects could not be read, so autoDeploy assumes that this deploy overwrites changes "
    "made by hand. `sluiceway drift` says why"
)


def add_facts(workplace: Workplace, preview: StackPreview) -> StackPreview:
    """Add the facts if a rule needs them. For ``autoDeploy``, that may take a refresh.

    What only that refresh finds is no effect, because a job without the rule would not hash it.
    """
    if not workplace.wants_facts:
        return preview
    plan = preview.details
    written = list(_find_written_objects(plan))
    # A drift check reads the objects anyway, and brings its own facts if any has changed.
    is_checked_later = workplace.checks_drift and not plan.context.project.refreshes_always
    if not workplace.stack.rules.auto_deploy or not written or is_checked_later:
        return replace(preview, facts=build_facts(plan, overwritten=()))

    try:
        drifted_urns = run_refresh(workplace, plan).drifted_steps.keys()
    except StepFailed:
        facts = build_facts(plan, [planned.change.address for planned in written])
        return replace(preview, facts=facts, notes=(*preview.notes, _REFRESH_FAILED_NOTE))

    overwritten = [
        planned.change.address
        for planned in written
        if planned.step.urn in drifted_urns or planned.step.old_urn in drifted_urns
    ]
    return replace(preview, facts=build_facts(plan, overwritten))


def build_facts(plan: PreviewPlan, overwritten: Iterable[str]) -> Facts:
    return Facts(
        is_first_deploy=not plan.context.state.is_deployed,
        overwritten=sorted_unique(overwritten),
        collateral=_find_collateral(plan),
        previous_types={
            change.address: resource_type(change.previous_address)
            for change in plan.changes
            if change.previous_address
        },
    )


def _find_written_objects(plan: PreviewPlan) -> Iterator[PlannedChange]:
    """Yield the changes that may undo a change by hand. An update may send the whole object."""
    ops = ["update", "replace"]
    if plan.context.project.refreshes_always:
        # Such a preview shows an object that was deleted by hand as a create.
        ops.append("create")
    for planned in plan.planned_changes:
        step = planned.step
        if step.op in ops and not step.is_component and not is_provider(step.urn):
            yield planned


def _find_collateral(plan: PreviewPlan) -> dict[str, tuple[Collateral, ...] | None]:
    collateral: dict[str, tuple[Collateral, ...] | None] = {}
    for address, urns, is_complete in find_contents(plan.planned_changes, plan.context.state):
        objects = tuple(Collateral(urn, resource_type(urn)) for urn in urns)
        collateral[address] = objects if is_complete else None
    return collateral
