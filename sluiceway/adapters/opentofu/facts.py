"""Finds what ``protect`` and ``autoDeploy`` must know about a plan, without a further command."""

from sluiceway.adapters.json_trees import as_mapping, as_string, get_child
from sluiceway.adapters.opentofu.code.configuration import INSTANCE_KEY
from sluiceway.adapters.opentofu.plan.changes import PlannedChange
from sluiceway.adapters.opentofu.plan.secrets import prior_resources
from sluiceway.adapters.opentofu.planner import PlanRun
from sluiceway.model.facts import Facts

NO_CHANGES = Facts(is_first_deploy=True)
"""The facts of an empty plan. It is not read, so we can't tell whether there is a state."""

# Deleting one of these deletes objects in a cluster, which the state doesn't list.
_CONTAINER_TYPES = ("helm_release", "kubernetes_namespace", "kubernetes_namespace_v1")
_MANIFEST_TYPES = ("kubernetes_manifest", "kubectl_manifest")
_CONTAINER_KINDS = ("Namespace", "CustomResourceDefinition")


def find_facts(run: PlanRun) -> Facts:
    return Facts(
        is_first_deploy=not _was_deployed(run),
        collateral={
            planned.change.address: None
            for planned in run.content.changes
            if deletes_unlisted_objects(planned)
        },
        previous_types=_find_previous_types(run),
    )


def deletes_unlisted_objects(planned: PlannedChange) -> bool:
    if planned.change.op not in ("delete", "replace"):
        return False
    if planned.change.type not in _MANIFEST_TYPES:
        return planned.change.type in _CONTAINER_TYPES

    before = as_mapping(get_child(planned.entry.get("change"), "before"))
    kind = get_child(before.get("manifest"), "kind") or before.get("kind")
    return kind in _CONTAINER_KINDS


def _find_previous_types(run: PlanRun) -> dict[str, str]:
    previous_types = {}
    for planned in run.content.changes:
        previous_address = as_string(planned.entry.get("previous_address"))
        if previous_address:
            *_, previous_type, _name = INSTANCE_KEY.sub("", previous_address).split(".")
            if previous_type != planned.change.type:
                previous_types[planned.change.address] = previous_type
    return previous_types


def _was_deployed(run: PlanRun) -> bool:
    """Check whether the state had an object or an output before the plan."""
    plan = run.content.tree
    outputs = as_mapping(plan.get("output_changes")).values()
    has_outputs = any(get_child(output, "before") is not None for output in outputs)
    if has_outputs or plan.get("resource_drift"):
        return True

    # The plan adds the objects that it imports to its prior state.
    changes = [planned.change for planned in run.content.changes]
    imported = {change.address for change in changes if change.tracking == "import"}
    return any(
        resource.get("mode") == "managed" and as_string(resource.get("address")) not in imported
        for resource in prior_resources(plan)
    )
