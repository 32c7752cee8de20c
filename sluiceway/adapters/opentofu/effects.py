"""Lists what applying a plan does apart from the changes of its row."""

from collections.abc import Iterator

from sluiceway.adapters.json_trees import Tree, as_list, as_mapping, as_string, get_child
from sluiceway.adapters.opentofu.drift_detection import find_drift
from sluiceway.adapters.opentofu.facts import deletes_unlisted_objects
from sluiceway.adapters.opentofu.planner import PlanRun
from sluiceway.adapters.opentofu.seal.analysis import PlanAnalysis
from sluiceway.model.effects import Effect
from sluiceway.model.order import sorted_unique


def find_effects(run: PlanRun, analysis: PlanAnalysis) -> Iterator[Effect]:
    # The old values of these are those of the change at the same address.
    for drift in find_drift(run):
        if drift.op == "delete":
            yield Effect("recreate", drift.address, drift.type)
        else:
            yield Effect("overwrite", drift.address, drift.type, paths=drift.changed_keys)

    for planned in analysis.objects:
        change = planned.change
        if deletes_unlisted_objects(planned):
            yield Effect("delete-contents", change.address, change.type)
        for provisioner in analysis.provisioners.list_for(planned):
            name = f"provisioner {provisioner.type}"
            yield Effect("run", change.address, change.type, name, provisioner.event)

    for node in analysis.deferred_programs:
        yield Effect("run", node.address, node.head[1], "program", "apply")
    yield from _list_actions(analysis.plan)

    if analysis.outputs.unlisted_values:
        yield Effect("add-outputs", objects=sorted_unique(analysis.outputs.unlisted_values))


def _list_actions(plan: Tree) -> Iterator[Effect]:
    for entry in as_list(plan.get("action_invocations")):
        trigger = as_mapping(entry.get("lifecycle_action_trigger"))
        yield Effect(
            "run",
            address=as_string(get_child(trigger, "triggering_resource_address")),
            type=f"action {entry['type']}",
            name=entry["address"].replace(f"action.{entry['type']}.", "", 1),
            event=as_string(get_child(trigger, "action_trigger_event")),
        )
