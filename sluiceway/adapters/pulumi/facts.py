"""Reports what a deploy does beyond its row, for ``protect`` and ``autoDeploy``."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.json_trees import as_string
from sluiceway.adapters.pulumi.changes import PlannedChange
from sluiceway.adapters.pulumi.output.events import ROOT_TYPE, is_provider, resource_type
from sluiceway.adapters.pulumi.preview import PreviewPlan, StackPreview
from sluiceway.adapters.pulumi.refresh import run_refresh
from sluiceway.model.facts import Collateral, Facts
from sluiceway.model.order import sorted_unique

_HELM_RELEASE = r"kubernetes:helm\.sh/\w+:Release"
# A Helm release runs the hooks of its chart.
_RUNS_CODE = re.compile(
    rf"command:.*|kubernetes:batch/\w+:Job|{_HELM_RELEASE}|aws:lambda/invocation:Invocation"
)
# Deleting one of these deletes objects in a cluster, which the state doesn't list.
_HAS_UNLISTED_CONTENTS = re.compile(
    rf"kubernetes:core/v1:Namespace|kubernetes:[\w./]+:CustomResourceDefinition|{_HELM_RELEASE}"
)
_REFRESH_FAILED_NOTE = (
    "the objects could not be read, so autoDeploy assumes that this deploy overwrites changes "
    "made by hand. `sluiceway drift` says why"
)


def add_facts(workplace: Workplace, preview: StackPreview) -> StackPreview:
    """Add the facts if a rule needs them. For ``autoDeploy``, that may take a refresh."""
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
        code_types=sorted_unique(_find_code_types(plan)),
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


def _find_code_types(plan: PreviewPlan) -> Iterator[str]:
    if plan.file is None and plan.changes and not plan.is_destroy:
        # Without a saved plan, the program may do what the row doesn't show.
        yield ROOT_TYPE
    for planned in plan.planned_changes:
        may_have_hooks = not plan.has_options
        calls_provider = planned.step.op != "same" and planned.change.op != "none"
        is_code = calls_provider and _RUNS_CODE.fullmatch(planned.change.type)
        if planned.runs_code or may_have_hooks or is_code:
            yield planned.change.type


def _find_collateral(plan: PreviewPlan) -> dict[str, tuple[Collateral, ...] | None]:
    """Return what each delete takes along, according to the ``deletedWith`` in the state."""
    urns_by_owner: dict[str, list[str]] = defaultdict(list)
    for key, options in plan.context.state.options.items():
        urns_by_owner[as_string(options.get("deletedWith"))].append(key.urn)

    collateral: dict[str, tuple[Collateral, ...] | None] = {}
    for planned in plan.planned_changes:
        old = planned.step.old
        is_kept = old.get("retainOnDelete") or old.get("external")
        if planned.change.op not in ("delete", "replace") or is_kept:
            continue
        urns = _follow_owners(planned.step.old_urn, urns_by_owner)
        types = [planned.change.type, *map(resource_type, urns)]
        if any(map(_HAS_UNLISTED_CONTENTS.fullmatch, types)):
            collateral[planned.change.address] = None
        elif urns:
            objects = (Collateral(urn, resource_type(urn)) for urn in urns)
            collateral[planned.change.address] = tuple(objects)
    return collateral


def _follow_owners(owner: str, urns_by_owner: dict[str, list[str]]) -> tuple[str, ...]:
    visited = {owner}
    pending = [owner]
    while pending:
        new_urns = set(urns_by_owner.get(pending.pop(), ())) - visited
        visited |= new_urns
        pending += new_urns
    return sorted_unique(visited - {owner})
