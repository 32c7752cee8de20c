"""Reports rows on stdout and in the ``--output`` files.

In a GitHub Actions job, it also writes annotations and the step's summary.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain
from pathlib import Path

from sluiceway.commands.arguments import Format
from sluiceway.commands.context import CommandContext
from sluiceway.job_log.log import JobLog
from sluiceway.model.rows import Row
from sluiceway.model.shared_objects import build_sharing_notes, replace_sharing_note
from sluiceway.model.text import format_count, make_visible
from sluiceway.reports.lines import Line, as_text
from sluiceway.reports.text import FLAG_HINT, block_lines, closing_lines, late_note_lines
from sluiceway.reports.view import describe_losses

MAX_SUMMARY_BYTES = 1024 * 1024
"""GitHub's limit for one step. It shows nothing at all of a larger summary."""
_MAX_LISTED_STACKS = 10


def report(  # noqa: PLR0913 - the last three are optional
    context: CommandContext,
    rows: Iterable[Row],
    command: str,
    was_shown: Callable[[Row], bool] = lambda _row: False,
    *,
    strict: bool = False,
    before: Sequence[Row] = (),
) -> list[Row]:
    """Report ``rows`` and return them. Text is written as they arrive, other formats at the end.

    ``was_shown`` returns whether the user has just seen a row's changes at a prompt. With
    ``strict``, a difference is a failure in JUnit. ``before`` are the rows of an earlier report of
    this command, which the files include unless ``rows`` replaces them.
    """
    args = context.args
    is_text = args.format is Format.TEXT
    new_rows = _stream_rows(context, rows, was_shown) if is_text else list(rows)

    # Objects that several stacks claim can be detected only when all rows are known.
    sharing_notes = build_sharing_notes({row.stack: row.footprint for row in (*before, *new_rows)})
    new_rows = [_add_sharing_note(row, sharing_notes) for row in new_rows]

    options = args.options_to_repeat
    repository = context.project.find_name()
    render = partial(
        _render, command=command, options=options, strict=strict, repository=repository
    )
    if is_text:
        _write_lines(context, [*late_note_lines(sharing_notes), *closing_lines(new_rows, options)])
    else:
        context.output.text(render(new_rows, args.format))

    new_ids = {row.stack for row in new_rows}
    earlier_rows = [row for row in before if row.stack not in new_ids]
    context.output.write_files(partial(render, earlier_rows + new_rows))

    if args.github:
        _annotate_failures(context.log, new_rows)
        _annotate_excused_stacks(context.log, new_rows)
        if command != "deploy" and not args.quiet:
            _annotate_losses(context.log, new_rows)
        add_summary(context, new_rows, command)
    elif not args.quiet:
        _explain_job_log(context.log, new_rows)
    return new_rows


def add_summary(context: CommandContext, rows: Sequence[Row], command: str) -> None:
    """Append a report to the summary of the GitHub Actions step, if there is one.

    An error is only logged, because the same report is on stdout.
    """
    args = context.args
    summary_file = args.environ.get("GITHUB_STEP_SUMMARY")
    if not summary_file or not args.github or args.no_summary or args.in_demo:
        return

    from sluiceway.reports.markdown import summary_markdown  # noqa: PLC0415 - only on GitHub

    try:
        with Path(summary_file).open("ab") as file:
            separator = "\n" if file.tell() else ""
            free_bytes = MAX_SUMMARY_BYTES - file.tell() - len(separator)
            summary = summary_markdown(rows, command, args.options_to_repeat, free_bytes)
            if summary:
                file.write(f"{separator}{summary}".encode("utf-8", "backslashreplace"))
            else:
                context.log.write(
                    "sluiceway: the summary of this step is full, so this report was not added"
                )
    except OSError as error:
        context.log.write(f"sluiceway: the summary of this step can't be written: {error.strerror}")


def _stream_rows(
    context: CommandContext, rows: Iterable[Row], was_shown: Callable[[Row], bool]
) -> list[Row]:
    """Write each row as text as soon as it arrives, and return all rows."""
    collected: list[Row] = []

    def collect_rows() -> Iterator[tuple[Row, bool]]:
        for row in rows:
            collected.append(row)
            yield row, was_shown(row)

    for block in block_lines(collect_rows(), hint=FLAG_HINT if _offers_values(context) else ""):
        _write_lines(context, block)
    return collected


def _offers_values(context: CommandContext) -> bool:
    args = context.args
    is_typed_command = not (args.github or args.by_tick or args.in_demo)
    return is_typed_command and not args.values and context.output.stream.isatty()


def _write_lines(context: CommandContext, lines: Iterable[Line]) -> None:
    with context.progress.paused():
        context.output.lines(lines)


def _add_sharing_note(row: Row, notes_by_stack: Mapping[str, str]) -> Row:
    if row.stack not in notes_by_stack:
        return row
    return replace(row, notes=replace_sharing_note(row.notes, notes_by_stack[row.stack]))


def _render(  # noqa: PLR0913 - all but two are options
    rows: Sequence[Row],
    report_format: Format,
    *,
    command: str,
    options: Sequence[str] | None,
    strict: bool,
    repository: str,
) -> str:
    if report_format is Format.TEXT:
        blocks = block_lines((row, False) for row in rows)
        return as_text(chain(*blocks, closing_lines(rows, options)))

    if report_format is Format.JSON:
        from sluiceway.reports import json  # noqa: PLC0415 - text doesn't need it

        return json.to_json(json.rows_document(rows, repository))

    from sluiceway.reports import html, junit, markdown  # noqa: PLC0415 - nor does JSON need these

    match report_format:
        case Format.MARKDOWN:
            return markdown.rows_markdown(rows, options)
        case Format.HTML:
            return html.rows_html(rows, options, command)
        case Format.JUNIT:
            return junit.rows_junit(rows, options, command, strict=strict)


def _annotate_failures(log: JobLog, rows: Sequence[Row]) -> None:
    for row in rows:
        for reason in (row.reason, row.drift_reason):
            if row.failed and reason is not None:
                log.annotate("error", make_visible(f"{row.stack}: {reason.text}"))


def _annotate_excused_stacks(log: JobLog, rows: Sequence[Row]) -> None:
    """Write one notice for all found stacks that aren't set up, which is not a failure."""
    stack_ids = [make_visible(row.stack) for row in rows if row.excused]
    if stack_ids:
        log.annotate(
            "notice",
            "These stacks were found but not fully checked. Their rows say how to set them up or "
            f"ignore them: {_join_stacks(stack_ids)}",
        )


def _annotate_losses(log: JobLog, rows: Sequence[Row]) -> None:
    """Write one notice for all deletes and replacements. GitHub shows only ten notices a step."""
    descriptions = []
    for row in rows:
        if losses := describe_losses(row):
            descriptions.append(f"{make_visible(row.stack)} ({losses})")  # noqa: PERF401 - clearer
    if descriptions:
        listed = _join_stacks(descriptions)
        log.annotate("notice", f"A deploy would delete or replace objects: {listed}")


def _join_stacks(stacks: list[str]) -> str:
    listed = stacks[:_MAX_LISTED_STACKS]
    if len(stacks) > _MAX_LISTED_STACKS:
        listed.append(format_count(len(stacks) - _MAX_LISTED_STACKS, "more stack"))
    return ", ".join(listed)


def _explain_job_log(log: JobLog, rows: Sequence[Row]) -> None:
    """Outside of GitHub, say once where the output of a failed tool is."""
    for row in rows:
        if row.reason and log.has_tool_output(row.stack):
            log.write(
                "sluiceway: the job log is stderr: see the lines above that begin with "
                f'"{make_visible(row.stack)} |".'
            )
            return
