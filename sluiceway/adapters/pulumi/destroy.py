"""Previews the destroy of a stack.

``pulumi destroy`` deletes exactly what the state lists, so the row is made from the state. Pulumi's
own preview would tell no more, and takes the stack's lock.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, UnreadableOutput
from sluiceway.adapters.json_trees import Tree, as_string
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.changed_keys import is_engine_provider
from sluiceway.adapters.pulumi.changes import (
    HiddenChanges,
    PlannedChange,
    make_change,
    plan_changes,
)
from sluiceway.adapters.pulumi.context import StackContext
from sluiceway.adapters.pulumi.effects import list_effects
from sluiceway.adapters.pulumi.errors import run_or_fail
from sluiceway.adapters.pulumi.neighbours import check_nothing_is_shared
from sluiceway.adapters.pulumi.output.events import EventStream, Step, resource_type
from sluiceway.adapters.pulumi.output.planned_values import PlannedValues
from sluiceway.adapters.pulumi.output.resource_options import ResourceOptions
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.adapters.pulumi.output.state import (
    Config,
    State,
    digest_resources,
    find_stack_outputs,
    parse_resources,
)
from sluiceway.adapters.pulumi.preview import (
    PreviewPlan,
    StackPreview,
    build_preview,
    make_config_file,
    read_usable_project,
)
from sluiceway.adapters.pulumi.seal.approval import Coverage, Sealer
from sluiceway.adapters.pulumi.seal.random_names import RandomNames
from sluiceway.model.changes import sort_changes
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names


def preview_destroy(workplace: Workplace, *, keep: bool) -> StackPreview:
    context, resources = _read_context(workplace)
    _check_nothing_is_protected(resources)
    if resources:
        check_nothing_is_shared(workplace, resources)

    stream = EventStream("the state")
    stream.finished = list(_list_steps(resources))
    options = ResourceOptions(context.state.options, None, stream.finished)
    planned_changes = _plan_deletes(stream.finished, options, context)
    changes = [planned.change for planned in planned_changes]
    if workplace.wants_values:
        changes = [replace(change, sides=()) for change in changes]

    sealer = Sealer(workplace, context, PlannedValues(), options, RandomNames())
    coverage = (
        sealer.cover(planned_changes, stream, is_held_to_plan=True) if changes else Coverage()
    )
    plan = PreviewPlan(
        context=context,
        file=None,
        file_digest="",
        refreshed=False,
        planned_changes=tuple(planned_changes),
        changes=sort_changes(changes),
        effects=tuple(list_effects(planned_changes, context.state)),
        coverage=coverage,
        secrets=Secrets(()),
        has_options=True,
        changed_outputs=sorted_unique(find_stack_outputs(resources)),
        destroyed_state_digest=digest_resources(resources),
    )
    return build_preview(workplace, plan, plan.changes, plan.coverage.sealed_values, keep=keep)


def _read_context(workplace: Workplace) -> tuple[StackContext, list[Tree]]:
    project = read_usable_project(workplace)
    commands.check_version_output(workplace.runner.run(commands.version(workplace.root)))
    export = run_or_fail(workplace, commands.export(workplace))
    state = State.parse(export)
    workplace.conceal([state.seal_key])

    # With nothing left, the config may lack values that came from a stack that is gone too.
    config_file = None
    config = Config({}, frozenset(), ())
    if state.objects:
        config_file = make_config_file(workplace, project)
        config = Config.parse(run_or_fail(workplace, commands.config(workplace, config_file)))
        workplace.conceal(config.secrets)

    stack_file = project.stack_file(workplace.stack.name or "")
    return StackContext(project, config, state, stack_file, config_file), parse_resources(export)


def _check_nothing_is_protected(resources: Sequence[Tree]) -> None:
    urns = [as_string(resource.get("urn")) for resource in resources if resource.get("protect")]
    if urns:
        names = join_names(sorted_unique(urns))
        reason = Reason(
            "tool-error",
            f"The stack can't be destroyed, because Pulumi's option `protect` is set on {names}",
            "Take `destroy` out of the entry, remove that option in the program, "
            "and deploy that first.",
            detail="protected",
            names={"object": names},
        )
        raise StepFailed(reason)


def _list_steps(resources: Sequence[Tree]) -> Iterator[Step]:
    """Yield the step that Pulumi takes for each resource of the state."""
    for resource in resources:
        urn = as_string(resource.get("urn"))
        if not resource_type(urn):
            raise UnreadableOutput("the state", "a URN for each resource")

        op = "delete"
        if resource.get("external"):
            op = "discard"
        elif resource.get("delete"):
            op = "delete-replaced"
        yield Step(op, urn, old=resource, new={}, metadata={})


def _plan_deletes(
    steps: Sequence[Step], options: ResourceOptions, context: StackContext
) -> list[PlannedChange]:
    hidden = HiddenChanges(options, has_local_plugins=bool(context.project.plugin_paths))
    changes = plan_changes([step for step in steps if not step.is_root], Secrets(()), hidden)
    if changes:
        return changes

    # Pulumi's own resources are on the row only if nothing else is left.
    own_steps = [step for step in steps if step.is_root]
    own_steps = own_steps or [step for step in steps if is_engine_provider(step.urn)]
    steps_by_urn = {step.urn: step for step in own_steps}
    return [PlannedChange(make_change(urn, "delete"), step) for urn, step in steps_by_urn.items()]
