"""Decides whether a dashboard command shows values, and keeps them in the run's summary.

The summary is the only place for them. Issues and comments are mailed and keep their history, and
the files of a step become artifacts.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

from sluiceway.commands.context import CommandContext
from sluiceway.commands.github_run import WorkflowRun
from sluiceway.commands.reporting import add_summary, report
from sluiceway.model.rows import Row
from sluiceway.model.value_lines import without_values
from sluiceway.runs.job import Job


def create_job(context: CommandContext, get_run: Callable[[], WorkflowRun]) -> Job:
    """Return a job that has values if ``scan.values`` asks for them and the run is private.

    ``get_run`` may send a request, so it is only called if values are wanted.
    """
    setting = context.project.config.scan.values
    if not setting or not context.args.github or context.args.no_summary:
        return context.job()

    problem = get_run().check_values_allowed(allow_internal=setting == "internal")
    if problem:
        context.log.annotate("warning", f"`scan.values` is refused: {problem}.")
    return replace(context.job(), wants_values=problem is None)


def report_rows(
    context: CommandContext, rows: Iterable[Row], command: str, *, before: Sequence[Row] = ()
) -> list[Row]:
    """Report rows like ``report``. Only the summary gets their values, and the result has none."""
    full_rows: dict[str, Row] = {}

    def remove_values() -> Iterator[Row]:
        for row in rows:
            full_rows[row.stack] = row
            yield without_values(row)

    without_summary = replace(context, args=replace(context.args, no_summary=True, values=False))
    reported = report(without_summary, remove_values(), command, before=before)
    add_summary(context, [_add_new_notes(full_rows[row.stack], row) for row in reported], command)
    return reported


def _add_new_notes(full_row: Row, reported: Row) -> Row:
    """Give the row with values the notes that ``report`` added about shared objects."""
    if not full_row.has_values:
        return reported
    common_notes = without_values(full_row).notes
    notes_on_values = [note for note in full_row.notes if note not in common_notes]
    return replace(full_row, notes=(*reported.notes, *notes_on_values))
