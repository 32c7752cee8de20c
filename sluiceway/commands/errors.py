"""Turns whatever goes wrong in a command into a message and an exit code. An exception's text may hold values."""

import errno
import os
import sys
from collections.abc import Callable
from pathlib import Path
from traceback import walk_tb

from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.output import Output, report_files
from sluiceway.commands.project import ConfigProblems, annotate_problems
from sluiceway.job_log.log import JobLog
from sluiceway.model.reasons import Reason, internal_error
from sluiceway.processes.temp_dirs import PrivateDirectoryError

_OURS = Path(__file__).parents[1]


def run_command(args: Arguments, command: Callable[[Output], int]) -> int:
    """Run ``command`` with an :class:`Output` on stdout, and return its exit code. Only a signal's exception passes."""
    output = Output.on(sys.stdout, args)
    with JobLog(sys.stderr, github=args.github) as log:
        code = _run(args, command, output, log)
        for problem in output.unwritten:
            log.write(f"sluiceway: {problem}")
        # A reader that went away (`| head`) has seen all it wanted.
        if output.lost is not None and output.lost.errno != errno.EPIPE:
            log.write(
                f"sluiceway: stdout can't be written: {os.strerror(output.lost.errno or errno.EIO)}"
            )
    if output.unwritten and code == Exit.DIFFERENT:
        return Exit.FAILED
    return code or (Exit.FAILED if output.unwritten or output.lost else Exit.DONE)


def _run(args: Arguments, command: Callable[[Output], int], output: Output, log: JobLog) -> int:
    try:
        output.files = report_files(args.output or ())
        return command(output)
    except ConfigProblems as found:
        annotate_problems(log, args, "error", found.problems)
        log.write(f"sluiceway: {found} in {found.where}; nothing was run")
        return Exit.USAGE
    except UsageProblem as problem:
        log.write(f"sluiceway: {problem}")
        return Exit.USAGE
    except PrivateDirectoryError as error:
        log.write(f"sluiceway: {error}")
    except Exception as error:  # noqa: BLE001 - the last stop: no traceback ever reaches a person
        log.write(bug_report(error, verbose=args.verbose))
    return Exit.FAILED


def bug_report(error: Exception, *, verbose: bool) -> str:
    """Return what a person is told of an exception that no code foresaw."""
    return f"sluiceway: {internal_error(error).text}" + (
        f"\n{safe_traceback(error)}" if verbose else ""
    )


def safe_traceback(error: BaseException) -> str:
    """Return the type of ``error`` and of what led to it, each with our own frames, and without its text."""
    lines: list[str] = []
    link: BaseException | None = error
    while link is not None:
        lines.append(type(link).__name__)
        for frame, line in walk_tb(link.__traceback__):
            if (file := Path(frame.f_code.co_filename)).is_relative_to(_OURS):
                lines.append(
                    f"  {file.relative_to(_OURS.parent).as_posix()}:{line} in {frame.f_code.co_name}"
                )
        link = link.__cause__ or (None if link.__suppress_context__ else link.__context__)
    return "\n".join(lines)


def reason_for(error: Exception) -> Reason:
    """Return the reason for ``error``: what the machine refused, else that Sluiceway itself failed."""
    if isinstance(error, OSError) and error.errno:
        return Reason(
            "preparation-failed",
            f"The machine refused a file or a process: {os.strerror(error.errno)}",
            "Run it again with --verbose to see where.",
            names={"error": type(error).__name__},
        )
    return internal_error(error)
