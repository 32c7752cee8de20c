"""Reads a stack's objects with ``pulumi refresh --preview-only``, which writes nothing."""

from dataclasses import dataclass, field

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import UnknownStep, UnreadableOutput
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.output.events import Step, is_provider
from sluiceway.adapters.pulumi.output.secrets import Secrets
from sluiceway.adapters.pulumi.preview import PreviewPlan, read_events


@dataclass(frozen=True, slots=True)
class Refresh:
    """What a refresh found."""

    drifted_steps: dict[str, Step] = field(repr=False)
    """An update or a delete for each object that differs from the state, by its URN."""
    are_all_gone: bool
    secrets: Secrets = field(repr=False)


def run_refresh(workplace: Workplace, plan: PreviewPlan) -> Refresh:
    command = commands.refresh(workplace, plan.context.config_file)
    outcome = workplace.runner.run(command)
    # A refresh doesn't run the program, which may mark a value that the state has in clear text.
    stream, secrets = read_events(
        workplace, command, outcome, plan.context, plan.secrets.steps_with_secrets
    )
    last_steps = {step.key: step for step in stream.finished if not step.old.get("external")}

    drifted_steps: dict[str, Step] = {}
    object_ops = []
    for step in last_steps.values():
        if step.op == "refresh":
            raise UnreadableOutput(step.urn, "what the refresh found")
        if step.op not in ("same", "read", "update", "delete"):
            raise UnknownStep(step.urn, (step.op,))
        if not step.is_component and not is_provider(step.urn):
            object_ops.append(step.op)
        # An old object that waits to be deleted is on the row already, whatever happened to it.
        if step.op in ("update", "delete") and not step.old.get("delete"):
            drifted_steps.setdefault(step.urn, step)

    are_all_gone = len(object_ops) > 1 and set(object_ops) == {"delete"}
    return Refresh(drifted_steps, are_all_gone, secrets)
