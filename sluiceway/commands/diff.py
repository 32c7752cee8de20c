"""``sluiceway diff``: prints the tool's own diff of one stack."""

from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.context import open_context
from sluiceway.commands.output import Output
from sluiceway.model.results import Failure
from sluiceway.runs.diff import diff_stack


def run(args: Arguments, output: Output, name: str) -> int:
    """Stream the diff of the stack ``name`` to stdout. Differences don't make the command fail."""
    with open_context(args, output, "diff", [name]) as context:
        stack, *others = context.project.select_stacks([name])
        if others:
            raise UsageProblem(f"diff shows one stack, and the glob matches {len(others) + 1}")
        with context.signals.deferred():
            result = diff_stack(context.job(), stack)
            if isinstance(result, Failure):
                for line in (result.reason.text, *result.notes):
                    context.log.write(f"sluiceway: {stack.id}: {line}")
                return Exit.FAILED
            if not result.differs and not args.quiet:
                context.log.write(f"{stack.id}: no differences")
    return Exit.DONE
