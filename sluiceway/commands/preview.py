"""``sluiceway preview`` and ``sluiceway drift``: what a deploy would change, and what changed outside the code."""

from collections.abc import Sequence

from sluiceway.commands.arguments import Arguments, Exit
from sluiceway.commands.context import open_context
from sluiceway.commands.output import Output
from sluiceway.commands.reporting import report
from sluiceway.runs.preview import preview_stacks


def run(
    args: Arguments, output: Output, names: Sequence[str], *, drift: bool, exit_code: bool
) -> int:
    """Report the row of each of the stacks ``names`` (all where none is named), with ``drift`` what drifted too.

    With ``exit_code``, a difference where nothing failed ends with :attr:`Exit.DIFFERENT`.
    """
    command = "drift" if drift else "preview"
    with open_context(args, output, command, names) as context:
        stacks = context.project.chosen(names)
        context.progress.expect(len(stacks))
        with context.signals.deferred():
            previewed = preview_stacks(
                context.job(), stacks, drift=drift, progress=context.progress
            )
            rows = report(context, previewed, command, strict=exit_code)
    seen = [row for row in rows if not row.skipped]
    # Most likely the wrong directory or machine: nothing was looked at, so nothing is known to be well.
    if context.project.config.file is None and not (seen if exit_code else rows):
        return Exit.USAGE
    if any(row.failed for row in rows):
        return Exit.FAILED
    return (
        Exit.DIFFERENT if exit_code and any(row.state != "in-sync" for row in seen) else Exit.DONE
    )
