"""Rows on stdout in the form that was asked for, and beside it in files and where GitHub shows them in a job."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

from sluiceway.commands.annotations import annotate_rows
from sluiceway.commands.forms import About, rows_as
from sluiceway.commands.report_files import copies, write_copies
from sluiceway.commands.session import Session
from sluiceway.commands.settings import Format
from sluiceway.commands.summary import add_summary
from sluiceway.model.rows import Row, sharing_notes, with_sharing
from sluiceway.model.text import visible
from sluiceway.reports.lines import Line
from sluiceway.reports.text import block_lines, closing_lines, late_notes


def report(  # noqa: PLR0913 - what is reported, and how
    session: Session,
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
    settings = session.settings
    about = About(act, settings.repeated, strict)
    as_text = settings.format is Format.TEXT
    found = _as_text(session, rows, shown) if as_text else list(rows)
    shared = sharing_notes({row.stack: row.footprint for row in (*before, *found)})
    found = [
        replace(row, notes=with_sharing(row.notes, shared[row.stack])) if row.stack in shared else row for row in found
    ]
    if as_text:
        _write(session, [*late_notes(shared), *closing_lines(found, settings.repeated)])
    else:
        session.output.text(rows_as(settings.format, found, about))
    new = {row.stack for row in found}
    every = [*(row for row in before if row.stack not in new), *found]
    write_copies(session.output, copies(settings), lambda form: rows_as(form, every, about))
    if settings.github:
        annotate_rows(session.log, found, pending=act != "deploy" and not settings.quiet)
        add_summary(session, found, about)
    elif not settings.quiet:
        _point_to_the_log(session, found)
    return found


def _point_to_the_log(session: Session, rows: Sequence[Row]) -> None:
    """Say what a reason means by the job log, where there is no job."""
    stack = next((row.stack for row in rows if row.reason and "job log" in row.reason.text), None)
    if stack is not None:
        session.log.say(f'sluiceway: the job log is stderr: see the lines above that begin with "{visible(stack)} |".')


def _as_text(session: Session, rows: Iterable[Row], shown: Callable[[Row], bool]) -> list[Row]:
    found: list[Row] = []

    def kept() -> Iterator[tuple[Row, bool]]:
        for row in rows:
            found.append(row)
            yield row, shown(row)

    for block in block_lines(kept()):
        _write(session, block)
    return found


def _write(session: Session, lines: Iterable[Line]) -> None:
    with session.progress.aside():
        session.output.lines(lines)
