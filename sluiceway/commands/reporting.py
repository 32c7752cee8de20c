"""Rows on stdout in the form that was asked for, and beside it in files and where GitHub shows them in a job."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from sluiceway.commands.arguments import Format
from sluiceway.commands.context import CommandContext
from sluiceway.commands.output import copies, write_copies
from sluiceway.job_log.log import JobLog
from sluiceway.model.rows import Row, sharing_notes, with_sharing
from sluiceway.model.text import number, visible
from sluiceway.reports.lines import Line, as_text
from sluiceway.reports.text import block_lines, closing_lines, late_notes
from sluiceway.reports.view import losses


@dataclass(frozen=True, slots=True)
class About:
    """What a report of rows is about: the command, the options that a deploy has to repeat, and what counts as wrong.

    ``options`` are None where no command deploys what is shown.
    ``strict`` makes a difference a failure where a form has such a thing.
    """

    act: str
    options: tuple[str, ...] | None = ()
    strict: bool = False


def rows_as(form: Format, rows: Sequence[Row], about: About) -> str:
    """Return the report of ``rows``."""
    match form:
        case Format.JSON:
            from sluiceway.reports.json import rows_document, written  # noqa: PLC0415 - only for this form

            return written(rows_document(rows))
        case Format.MARKDOWN:
            from sluiceway.reports.markdown import rows_markdown  # noqa: PLC0415 - only for this form

            return rows_markdown(rows, about.options)
        case Format.HTML:
            from sluiceway.reports.html import rows_html  # noqa: PLC0415 - only for this form

            return rows_html(rows, about.options, about.act)
        case Format.JUNIT:
            from sluiceway.reports.junit import rows_junit  # noqa: PLC0415 - only for this form

            return rows_junit(rows, about.options, about.act, strict=about.strict)
        case Format.TEXT:
            blocks = block_lines((row, False) for row in rows)
            return as_text(line for lines in (*blocks, closing_lines(rows, about.options)) for line in lines)


_NAMED = 10
MOST = 1024 * 1024
"""Bytes that GitHub takes of one step; of more it shows nothing at all."""


def add_summary(context: CommandContext, rows: Sequence[Row], about: About) -> None:
    """Add the report of ``rows`` to what the step's summary holds, unless there is none or it is not wanted.

    One that can't be written is said and no failure: the report is on stdout.
    """
    args = context.args
    name = args.environ.get("GITHUB_STEP_SUMMARY")
    if not name or args.no_summary or args.in_demo:
        return
    from sluiceway.reports.markdown import summary_markdown  # noqa: PLC0415 - only in a GitHub job

    try:
        with Path(name).open("ab") as file:
            before = "\n" if file.tell() else ""
            text = summary_markdown(rows, about.act, about.options, MOST - file.tell() - len(before))
            if text:
                file.write(f"{before}{text}".encode("utf-8", "backslashreplace"))
            else:
                context.log.say("sluiceway: the summary of this step is full: this report is not in it")
    except OSError as error:
        context.log.say(f"sluiceway: the summary of this step can't be written: {error.strerror}")


def report(  # noqa: PLR0913 - what is reported, and how
    context: CommandContext,
    rows: Iterable[Row],
    act: str,
    shown: Callable[[Row], bool] = lambda _row: False,
    *,
    strict: bool = False,
    before: Sequence[Row] = (),
) -> list[Row]:
    """Report ``rows`` of the command ``act`` and return them all. Text is written as rows come, all else at the end.

    ``shown`` tells whether a row's changes were just shown to the person. ``strict`` makes a difference a failure in
    forms that have one. In a GitHub job a failure is an annotation too. ``before`` are rows that were reported already:
    copies in files hold those of stacks that ``rows`` has not.
    """
    args = context.args
    about = About(act, args.repeated, strict)
    as_text = args.format is Format.TEXT
    found = _as_text(context, rows, shown) if as_text else list(rows)
    shared = sharing_notes({row.stack: row.footprint for row in (*before, *found)})
    found = [
        replace(row, notes=with_sharing(row.notes, shared[row.stack])) if row.stack in shared else row for row in found
    ]
    if as_text:
        _write(context, [*late_notes(shared), *closing_lines(found, args.repeated)])
    else:
        context.output.text(rows_as(args.format, found, about))
    new = {row.stack for row in found}
    every = [*(row for row in before if row.stack not in new), *found]
    write_copies(context.output, copies(args), lambda form: rows_as(form, every, about))
    if args.github:
        annotate_rows(context.log, found, pending=act != "deploy" and not args.quiet)
        add_summary(context, found, about)
    elif not args.quiet:
        _point_to_the_log(context, found)
    return found


def _point_to_the_log(context: CommandContext, rows: Sequence[Row]) -> None:
    """Say what a reason means by the job log, where there is no job."""
    stack = next((row.stack for row in rows if row.reason and "job log" in row.reason.text), None)
    if stack is not None:
        context.log.say(f'sluiceway: the job log is stderr: see the lines above that begin with "{visible(stack)} |".')


def _as_text(context: CommandContext, rows: Iterable[Row], shown: Callable[[Row], bool]) -> list[Row]:
    found: list[Row] = []

    def kept() -> Iterator[tuple[Row, bool]]:
        for row in rows:
            found.append(row)
            yield row, shown(row)

    for block in block_lines(kept()):
        _write(context, block)
    return found


def _write(context: CommandContext, lines: Iterable[Line]) -> None:
    with context.progress.paused():
        context.output.lines(lines)


def annotate_rows(log: JobLog, rows: Sequence[Row], *, pending: bool) -> None:
    """Write an annotation for each failure, and with ``pending`` one for all that a deploy would take away.

    GitHub shows ten of a kind in a step, so one has to do for what did not fail.
    """
    for row in rows:
        for reason in (row.reason, row.drift_reason):
            if reason is not None:
                log.annotate("error", visible(f"{row.stack}: {reason.text}"))
    lost = [f"{visible(row.stack)} ({losses(row)})" for row in rows if losses(row)] if pending else []
    if lost:
        more = [f"{number(len(lost) - _NAMED, 'more stack')}"] if len(lost) > _NAMED else []
        log.annotate("notice", f"A deploy would delete or replace objects: {', '.join((*lost[:_NAMED], *more))}")
