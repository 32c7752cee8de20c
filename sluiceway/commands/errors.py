"""Turns the exceptions of a command into a message and an exit code.

The text of an unexpected exception is never printed, because it may contain a secret value.
"""

import errno
import os
import sys
from collections.abc import Callable
from pathlib import Path
from traceback import walk_tb

from sluiceway.commands.arguments import Arguments, Exit, UsageProblem
from sluiceway.commands.output import Output, parse_report_files
from sluiceway.commands.project import ConfigProblems, annotate_problems
from sluiceway.job_log.log import JobLog
from sluiceway.model.reasons import Reason, internal_error
from sluiceway.processes.temp_dirs import PrivateDirectoryError

_PACKAGE = Path(__file__).parents[1]


def run_command(args: Arguments, command: Callable[[Output], int]) -> int:
    """Run ``command`` with stdout as its output, and return the exit code.

    Only the exception of a signal propagates.
    """
    output = Output.for_stream(sys.stdout, args)
    with JobLog(sys.stderr, github=args.github) as log:
        exit_code = _run_and_log_errors(args, command, output, log)
        _log_output_errors(output, log)

    # A report that couldn't be written is a failure, but it doesn't replace a more specific one.
    if output.file_errors and exit_code in (Exit.DONE, Exit.DIFFERENT):
        return Exit.FAILED
    if output.stream_error and exit_code == Exit.DONE:
        return Exit.FAILED
    return exit_code


def describe_bug(error: Exception, *, verbose: bool) -> str:
    """Return the message for an unexpected exception."""
    message = f"sluiceway: {internal_error(error).text}"
    if verbose:
        message += f"\n{safe_traceback(error)}"
    return message


def safe_traceback(error: BaseException) -> str:
    """Return the types of ``error`` and its causes, with Sluiceway's frames and no messages."""
    lines = []
    current: BaseException | None = error
    while current is not None:
        lines.append(type(current).__name__)
        for frame, line_number in walk_tb(current.__traceback__):
            file = Path(frame.f_code.co_filename)
            if file.is_relative_to(_PACKAGE):
                name = file.relative_to(_PACKAGE.parent).as_posix()
                lines.append(f"  {name}:{line_number} in {frame.f_code.co_name}")

        context = None if current.__suppress_context__ else current.__context__
        current = current.__cause__ or context
    return "\n".join(lines)


def exception_reason(error: Exception) -> Reason:
    """Return the reason for a stack that raised ``error``. Only a system error is not a bug."""
    if isinstance(error, OSError) and error.errno:
        return Reason(
            "preparation-failed",
            f"The operating system refused a file or process operation: {os.strerror(error.errno)}",
            "Try again with --verbose to see where.",
            names={"error": type(error).__name__},
        )
    return internal_error(error)


def _run_and_log_errors(
    args: Arguments, command: Callable[[Output], int], output: Output, log: JobLog
) -> int:
    try:
        output.files = parse_report_files(args.output or ())
        return command(output)
    except ConfigProblems as error:
        annotate_problems(log, args, "error", error.problems)
        log.write(f"sluiceway: {error} in {error.where}; nothing was run")
        return Exit.USAGE
    except UsageProblem as error:
        log.write(f"sluiceway: {error}")
        return Exit.USAGE
    except PrivateDirectoryError as error:
        log.write(f"sluiceway: {error}")
        return Exit.FAILED
    except Exception as error:  # noqa: BLE001 - Python's own traceback could show a secret
        log.write(describe_bug(error, verbose=args.verbose))
        return Exit.FAILED


def _log_output_errors(output: Output, log: JobLog) -> None:
    for message in output.file_errors:
        log.write(f"sluiceway: {message}")

    # A closed pipe, as in `| head`, needs no message.
    error = output.stream_error
    if error is not None and error.errno != errno.EPIPE:
        log.write(f"sluiceway: stdout can't be written: {os.strerror(error.errno or errno.EIO)}")
