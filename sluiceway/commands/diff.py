"""``sluiceway diff``: the tool's own diff, for a person."""

from sluiceway.commands.arguments import Arguments, Exit
from sluiceway.commands.context import open_context
from sluiceway.commands.output import Output
from sluiceway.model.results import Failure
from sluiceway.runs.diff import diff_stack


def run(args: Arguments, output: Output, name: str) -> int:
    """Show the tool's diff of stack ``name`` on stdout, live; differences are no failure."""
    with open_context(args, output, "diff", [name]) as context:
        (stack,) = context.project.chosen([name])
        with context.signals.deferred():
            shown = diff_stack(context.job(), stack)
            if isinstance(shown, Failure):
                for line in (shown.reason.text, *shown.notes):
                    context.log.write(f"sluiceway: {stack.id}: {line}")
                return Exit.FAILED
            if not shown.differs and not args.quiet:
                context.log.write(f"{stack.id}: no differences")
    return Exit.DONE
