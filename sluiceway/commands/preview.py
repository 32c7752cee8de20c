"""``sluiceway preview`` and ``sluiceway drift``, which is a preview plus a drift check."""

from collections.abc import Sequence

from sluiceway.commands.arguments import Arguments, Exit
from sluiceway.commands.context import open_context
from sluiceway.commands.output import Output
from sluiceway.commands.reporting import report
from sluiceway.commands.selection import NO_FILTERS, Filters, choose_stacks
from sluiceway.runs.preview import preview_stacks


def run(  # noqa: PLR0913 - the last three are options
    args: Arguments,
    output: Output,
    names: Sequence[str],
    *,
    drift: bool,
    exit_code: bool,
    filters: Filters = NO_FILTERS,
) -> int:
    """Report a row for each stack in ``names``, or for all stacks if ``names`` is empty.

    With ``exit_code``, return ``Exit.DIFFERENT`` if a stack has changes or waits, and none failed.
    """
    command = "drift" if drift else "preview"
    with open_context(args, output, command, filters.list_needed_stacks(names)) as context:
        stacks = choose_stacks(context, names, filters)
        context.progress.set_total(len(stacks))
        with context.signals.deferred():
            results = preview_stacks(context.job(), stacks, drift=drift, progress=context.progress)
            rows = report(context, results, command, strict=exit_code)

    # With neither a config file nor a result, this is probably the wrong directory or machine.
    # Exiting with 0 would claim that everything is in sync.
    previewed = [row for row in rows if not row.skipped]
    has_results = bool(previewed if exit_code else rows)
    are_all_filtered_out = bool(context.project.stacks) and not stacks
    if context.project.config.file is None and not has_results and not are_all_filtered_out:
        return Exit.USAGE

    if any(row.failed for row in rows):
        return Exit.FAILED
    if exit_code and any(row.state != "in-sync" for row in previewed):
        return Exit.DIFFERENT
    return Exit.DONE
