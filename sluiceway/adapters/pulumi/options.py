"""The options of a stack with ``tool: pulumi``."""

from pydantic import Field

from sluiceway.adapters.options import Options


class PulumiOptions(Options):
    """Options of a stack with `tool: pulumi`."""

    exact_plan: bool = Field(
        default=True,
        description="Hold the deploy to the approved preview by Pulumi's saved plan. "
        "Set it to `false` for a program that creates resources inside an `apply`: "
        "a deploy may then do more or less than its row shows.",
    )
