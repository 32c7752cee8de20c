"""How a command ends: whatever happens, a sentence for a person and an exit code."""

import errno
import os
import sys
from collections.abc import Callable
from pathlib import Path
from traceback import walk_tb

from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.output import Output, copies
from sluiceway.commands.project import Problems, annotate_problems
from sluiceway.job_log.log import JobLog
from sluiceway.model.reasons import Reason, internal_error

_OURS = Path(__file__).parents[1]


def frames(error: BaseException) -> list[str]:
    """Return the lines of ours that ``error`` passed through, the innermost last: ``sluiceway/cli.py:12 in run``."""
    found = []
    for frame, line in walk_tb(error.__traceback__):
        file = Path(frame.f_code.co_filename)
        if file.is_relative_to(_OURS):
            found.append(f"{file.relative_to(_OURS.parent).as_posix()}:{line} in {frame.f_code.co_name}")
    return found


def safe_traceback(error: BaseException) -> str:
    """Return the type of ``error`` and of what led to it, each with our frames, one a line."""
    lines: list[str] = []
    seen: BaseException | None = error
    while seen is not None:
        lines += [type(seen).__name__, *(f"  {frame}" for frame in frames(seen))]
        seen = seen.__cause__ or (None if seen.__suppress_context__ else seen.__context__)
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


Work = Callable[[Output], int]


def exit_code_of(args: Arguments, work: Work) -> int:
    """Do ``work`` with an :class:`Output` on stdout, and return its exit code. No exception of ours leaves it.

    A signal's exception passes: the outermost caller ends with its exit code.
    """
    output = Output.on(sys.stdout, args)
    with JobLog(sys.stderr, github=args.github) as log:
        code = _worked(args, work, output, log)
        for problem in output.unwritten:
            log.say(f"sluiceway: {problem}")
        if output.unwritten and code == Exit.DIFFERENT:
            code = Exit.FAILED
        if output.lost is None:
            return code or (Exit.FAILED if output.unwritten else Exit.DONE)
        # A reader that went away (`| head`) has seen all it wanted.
        if output.lost.errno != errno.EPIPE:
            log.say(f"sluiceway: stdout can't be written: {os.strerror(output.lost.errno or errno.EIO)}")
        return code or Exit.FAILED


def _worked(args: Arguments, work: Work, output: Output, log: JobLog) -> int:
    try:
        copies(args)
        return work(output)
    except Problems as found:
        annotate_problems(log, args, "error", found.problems)
        log.say(f"sluiceway: {found} in what sluiceway.yaml says; nothing was run")
        return Exit.USAGE
    except UsageProblem as problem:
        log.say(f"sluiceway: {problem}")
        return Exit.USAGE
    except Exception as error:  # noqa: BLE001 - the last stop: no traceback ever reaches a person
        return _failed(args, error, log)


def _failed(args: Arguments, error: Exception, log: JobLog) -> int:
    from sluiceway.processes.temp_dirs import PrivateDirectoryError  # noqa: PLC0415 - most commands have no private files

    if isinstance(error, PrivateDirectoryError):
        log.say(f"sluiceway: {error}")
        return Exit.FAILED
    log.say(f"sluiceway: {internal_error(error).text}")
    if args.verbose:
        log.say(safe_traceback(error))
    return Exit.FAILED
