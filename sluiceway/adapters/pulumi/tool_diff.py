"""Shows Pulumi's own diff, for ``sluiceway diff``.

Pulumi hides marked secrets, but prints unmarked copies of them. Only the events and the state show
which strings those are, so a normal preview runs first.
"""

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.pulumi import commands
from sluiceway.adapters.pulumi.errors import explain_failure, mask_state_secrets
from sluiceway.adapters.pulumi.preview import make_plan
from sluiceway.model.reasons import Reason
from sluiceway.model.results import ToolDiff

_SECRETS_UNREADABLE = Reason(
    "tool-error",
    "The diff is not shown: it may contain the state's secrets, which could not be read",
    "Check that `pulumi stack export --show-secrets` works here.",
)


def show_diff(workplace: Workplace) -> ToolDiff:
    with make_plan(workplace, workplace.private / "plan") as plan:
        state_secrets = (
            mask_state_secrets(workplace, plan.secrets, plan.context) if plan.changes else []
        )
    if state_secrets is None:
        raise StepFailed(_SECRETS_UNREADABLE)
    workplace.conceal(list(plan.secrets.find_diff_fragments(state_secrets)))
    steps = (planned.step for planned in plan.planned_changes)
    workplace.conceal(list(plan.secrets.find_secret_keys(steps)))

    command = commands.diff(workplace, plan.context.config_file)
    outcome = workplace.runner.run(command)
    if not succeeded(outcome):
        raise StepFailed(explain_failure(workplace, command, outcome))
    return ToolDiff(differs=bool(plan.changes))
