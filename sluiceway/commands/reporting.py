"""Reports rows: on stdout, in the files of ``--output``, and in a GitHub job as annotations and the step's summary."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from sluiceway.commands.arguments import Format
from sluiceway.commands.context import CommandContext
from sluiceway.job_log.log import JobLog
from sluiceway.model.phrases import JOB_LOG
from sluiceway.model.rows import Row
from sluiceway.model.shared_objects import build_sharing_notes, replace_sharing_note
from sluiceway.model.text import format_count, make_visible
from sluiceway.reports.lines import Line, as_text
from sluiceway.reports.text import block_lines, closing_lines, late_note_lines
from sluiceway.reports.view import describe_losses

SUMMARY_LIMIT = 1024 * 1024
"""Bytes that GitHub takes of one step's summary; of more it shows nothing at all."""
_MOST_NAMED = 10


def report(  # noqa: PLR0913 - what is reported, and how
    context: CommandContext,
    rows: Iterable[Row],
    command: str,
    shown: Callable[[Row], bool] = lambda _row: False,
    *,
    strict: bool = False,
    before: Sequence[Row] = (),
) -> list[Row]:
    """Report the ``rows`` of ``command`` and return them all. Text is written as rows come, all else at the end.

    ``shown`` tells whether a row's changes were just shown to the person. ``strict`` makes a difference a failure in
    formats that have one. ``before`` are rows that were reported already: the files hold those too, unless ``rows`` has
    a newer one.
    """
    args = context.args
    found = _write_rows(context, rows, shown) if args.format is Format.TEXT else list(rows)
    shared = build_sharing_notes({row.stack: row.footprint for row in (*before, *found)})
    found = [
        replace(row, notes=replace_sharing_note(row.notes, shared[row.stack]))
        if row.stack in shared
        else row
        for row in found
    ]
    render = partial(_render, command=command, options=args.repeated, strict=strict)
    if args.format is Format.TEXT:
        _write(context, [*late_note_lines(shared), *closing_lines(found, args.repeated)])
    else:
        context.output.text(render(found, args.format))
    new = {row.stack for row in found}
    context.output.write_files(
        partial(render, [*(row for row in before if row.stack not in new), *found])
    )
    if args.github:
        _annotate(context.log, found, pending=command != "deploy" and not args.quiet)
        add_summary(context, found, command)
    elif not args.quiet:
        _point_to_the_log(context, found)
    return found


def _render(
    rows: Sequence[Row], form: Format, *, command: str, options: Sequence[str] | None, strict: bool
) -> str:
    if form is Format.TEXT:
        blocks = block_lines((row, False) for row in rows)
        return as_text(line for lines in (*blocks, closing_lines(rows, options)) for line in lines)
    from sluiceway.reports import json  # noqa: PLC0415 - text needs none of them

    if form is Format.JSON:
        return json.to_json(json.rows_document(rows))
    from sluiceway.reports import html, junit, markdown  # noqa: PLC0415 - nor does JSON need these

    match form:
        case Format.MARKDOWN:
            return markdown.rows_markdown(rows, options)
        case Format.HTML:
            return html.rows_html(rows, options, command)
        case Format.JUNIT:
            return junit.rows_junit(rows, options, command, strict=strict)


def _write_rows(
    context: CommandContext, rows: Iterable[Row], shown: Callable[[Row], bool]
) -> list[Row]:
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


def _annotate(log: JobLog, rows: Sequence[Row], *, pending: bool) -> None:
    """Write an annotation for each failure, and with ``pending`` one for all that a deploy would take away.

    GitHub shows ten of a kind in a step, so one has to do for what did not fail.
    """
    for row in rows:
        for reason in (row.reason, row.drift_reason):
            if reason is not None and row.failed:
                log.annotate("error", make_visible(f"{row.stack}: {reason.text}"))
    if excused := [make_visible(row.stack) for row in rows if row.excused]:
        said = (
            "Found, and not looked at in full; their rows say how to set them up or to ignore them"
        )
        log.annotate("notice", f"{said}: {_listed(excused)}")
    lost = (
        [
            f"{make_visible(row.stack)} ({describe_losses(row)})"
            for row in rows
            if describe_losses(row)
        ]
        if pending
        else []
    )
    if lost:
        log.annotate("notice", f"A deploy would delete or replace objects: {_listed(lost)}")


def _listed(stacks: Sequence[str]) -> str:
    more = (
        [format_count(len(stacks) - _MOST_NAMED, "more stack")] if len(stacks) > _MOST_NAMED else []
    )
    return ", ".join((*stacks[:_MOST_NAMED], *more))


def add_summary(context: CommandContext, rows: Sequence[Row], command: str) -> None:
    """Add the report of ``rows`` to what the step's summary holds, unless there is none or it is not wanted.

    One that can't be written is said and no failure: the report is on stdout.
    """
    args = context.args
    name = args.environ.get("GITHUB_STEP_SUMMARY")
    if not (name and args.github) or args.no_summary or args.in_demo:
        return
    from sluiceway.reports.markdown import summary_markdown  # noqa: PLC0415 - only in a GitHub job

    try:
        with Path(name).open("ab") as file:
            before = "\n" if file.tell() else ""
            text = summary_markdown(
                rows, command, args.repeated, SUMMARY_LIMIT - file.tell() - len(before)
            )
            if text:
                file.write(f"{before}{text}".encode("utf-8", "backslashreplace"))
            else:
                context.log.write(
                    "sluiceway: the summary of this step is full: this report is not in it"
                )
    except OSError as error:
        context.log.write(f"sluiceway: the summary of this step can't be written: {error.strerror}")


def _point_to_the_log(context: CommandContext, rows: Sequence[Row]) -> None:
    """Say what a reason means by the job log, where there is no job."""
    stack = next((row.stack for row in rows if row.reason and JOB_LOG in row.reason.text), None)
    if stack is not None:
        context.log.write(
            f'sluiceway: the job log is stderr: see the lines above that begin with "{make_visible(stack)} |".'
        )
