"""The commands as the command line calls them: a desk, the work, and the ends of the run."""

import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path

from sluiceway.commands import check
from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.context import open_context
from sluiceway.commands.github_run import facts
from sluiceway.commands.output import Output, write_whole
from sluiceway.commands.project import Problems, open_project
from sluiceway.dashboard import auto as doing
from sluiceway.dashboard import scan as scanning
from sluiceway.dashboard.apply import apply
from sluiceway.dashboard.body import Part, dump
from sluiceway.dashboard.errors import Halt
from sluiceway.dashboard.events import NotHere, Nothing, asked, refused_event, refused_here
from sluiceway.dashboard.resolve import resolve
from sluiceway.dashboard.result import Command, Result, write_result
from sluiceway.dashboard.scan import Shard
from sluiceway.dashboard.settle import settle
from sluiceway.dashboard.step import Desk, Place, need_file, now, open_desk
from sluiceway.job_log.log import JobLog
from sluiceway.model.text import number, visible

LARGEST_MATRIX = 256
"""GitHub refuses a matrix of more jobs."""


@dataclass(frozen=True, slots=True)
class Asked:
    """What the command line gave beside the shared options. ``result`` is where the JSON file goes."""

    result: Path | None = None
    drift: bool | None = None
    shard: str | None = None
    rows: Path | None = None
    merge: Sequence[str] = ()


Work = Callable[[Result, JobLog], int]
"""What a command does: it adds to the result, and returns the exit code."""


def run_scan(settings: Arguments, output: Output, given: Asked, place: Place | None = None) -> int:
    """Scan, scan one shard without GitHub, or put shards together."""
    if given.shard is not None:
        clock = place.now if place else now
        return _ended(settings, "scan", given, lambda _result, _log: _shard(settings, output, given, clock))
    if given.rows is not None:
        raise UsageProblem("--rows goes with --shard")
    if given.merge:
        return _at_desk(settings, output, "scan", given, lambda desk: scanning.merge(desk, given.merge).code, place)
    return _at_desk(settings, output, "scan", given, lambda desk: scanning.scan(desk, given.drift).code, place)


def _shard(settings: Arguments, output: Output, given: Asked, clock: Callable[[], datetime]) -> int:
    """Preview one shard and write its rows down: no token, no issue. A failed preview is for ``--merge`` to show."""
    if given.rows is None or given.merge or given.shard is None:
        raise UsageProblem("--shard goes with --rows FILE, and not with --merge")
    shard = Shard.read(given.shard)
    here = facts(settings)
    if why := refused_event(here):
        raise UsageProblem(why.why)
    with open_context(replace(settings, by_tick=True), output, "scan") as opened:
        stacks, began = shard.of_all(opened.project.stacks), clock()
        rows = scanning.looked_at(opened, opened.job(), stacks, given.drift)
    try:
        write_whole(given.rows, dump(Part(tuple(rows), began, clock(), here.sha)).encode())
    except OSError as error:
        raise UsageProblem(f"--rows {visible(str(given.rows))} can't be written: {error.strerror}") from None
    return Exit.DONE


def run_resolve(settings: Arguments, output: Output, given: Asked, place: Place | None = None) -> int:
    """Open records for ticks; the outputs hold the matrix of the apply jobs."""

    def work(desk: Desk) -> int:
        if more := resolve(desk, LARGEST_MATRIX).more:
            room = f"a matrix has room for {LARGEST_MATRIX}"
            desk.notice(f"{number(more, 'tick')} more: {room}. The next run takes them.")
        return Exit.DONE

    return _at_desk(settings, output, "resolve", given, work, place)


def run_apply(settings: Arguments, output: Output, number: int, given: Asked, place: Place | None = None) -> int:
    """Deploy one record."""
    return _at_desk(settings, output, "apply", given, lambda desk: apply(desk, number), place)


def run_settle(settings: Arguments, output: Output, given: Asked, place: Place | None = None) -> int:
    """Give records their results, and start what waited; the outputs hold the matrix of the apply jobs."""

    def work(desk: Desk) -> int:
        settle(desk, LARGEST_MATRIX)
        return Exit.DONE

    return _at_desk(settings, output, "settle", given, work, place)


def run_auto(settings: Arguments, output: Output, given: Asked, place: Place | None = None) -> int:
    """Do what the event asks for."""

    def work(result: Result, log: JobLog) -> int:
        found = asked(facts(settings))
        if isinstance(found, NotHere):
            raise Halt(found.why)
        if isinstance(found, Nothing):
            log.annotate("notice", visible(found.why))
            return Exit.DONE
        if found == "check":
            return _checked(settings, output, result)
        with _desk(settings, output, "auto", place, result) as desk:
            return doing.auto(desk, found)

    return _ended(settings, "auto", given, work)


def _checked(settings: Arguments, output: Output, result: Result) -> int:
    code = check.run(settings, output)
    if code:
        result.problems.append("`check` found problems: they are annotations of this run.")
    else:
        need_file(open_project(settings))
    return code


def _at_desk(  # noqa: PLR0913, PLR0917 - a command: its options, its work, its world
    settings: Arguments,
    output: Output,
    command: Command,
    given: Asked,
    work: Callable[[Desk], int],
    place: Place | None,
) -> int:
    def opened(result: Result, _log: JobLog) -> int:
        with _desk(settings, output, command, place, result) as desk:
            return work(desk)

    return _ended(settings, command, given, opened)


@contextmanager
def _desk(settings: Arguments, output: Output, command: Command, place: Place | None, result: Result) -> Iterator[Desk]:
    """Open a desk, in a repository and on a branch that have a dashboard."""
    with open_desk(settings, output, command, place, result) as desk:
        if why := refused_here(desk.facts, desk.home):
            raise Halt(why.why)
        yield desk


def _ended(settings: Arguments, command: Command, given: Asked, work: Work) -> int:
    """Do ``work``; whatever came of it, write the outputs and the result file."""
    result, code = Result(), int(Exit.FAILED)
    with JobLog(sys.stderr, github=settings.github) as log:
        try:
            code = work(result, log)
            code = code or (Exit.FAILED if result.problems else Exit.DONE)
        except Halt as halt:
            result.problems.append(str(halt))
            log.annotate("error", visible(str(halt)))
        except (UsageProblem, Problems) as found:
            code = Exit.USAGE
            result.problems.append(visible(_words(found)))
            raise
        finally:
            for problem in write_result(settings, result.document(command, code), given.result):
                log.say(f"sluiceway: {problem}")
                code = code or Exit.FAILED
    return code


def _words(found: UsageProblem | Problems) -> str:
    if isinstance(found, UsageProblem):
        return f"{found}."
    return f"{found} in what sluiceway.yaml says: they are annotations of this run."
