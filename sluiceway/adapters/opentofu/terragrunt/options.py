"""The options of a stack with ``tool: terragrunt``."""

from sluiceway.adapters.options import Options


class UnitOptions(Options):
    """A stack with `tool: terragrunt` has no options, because its unit's files say everything."""
