"""Runs the command line, and handles the errors that occur outside of a command."""

import errno
import os
import sys
from collections.abc import Callable, Sequence
from copy import copy
from functools import cache
from pathlib import Path

import typer

from sluiceway.cli.declaration import app
from sluiceway.commands.arguments import Exit

# ruff: noqa: PLC0415 - the modules for errors are imported only if there is one


def run(arguments: Sequence[str]) -> int:
    """Run a command and return its exit code. Only ``KeyboardInterrupt`` propagates."""
    _replace_closed_streams()
    try:
        parser = _build_parser(arguments[0] if arguments else "")
        parser(args=list(arguments), prog_name="sluiceway")
    except SystemExit as error:
        return _flush_stdout(error.code if isinstance(error.code, int) else Exit.DONE)
    except OSError as error:
        return _handle_stdout_error(error)
    except Exception as error:  # noqa: BLE001 - a bug in typer or in shell completion
        from sluiceway.commands.errors import describe_bug

        verbose = "--verbose" in arguments or "-v" in arguments
        sys.stderr.write(describe_bug(error, verbose=verbose) + "\n")
        return Exit.FAILED
    except BaseException as error:
        from sluiceway.processes.signals import Interrupted

        if not isinstance(error, Interrupted):
            raise
        sys.stderr.write(f"sluiceway: {error}\n")
        return _flush_stdout(error.exit_code)
    return Exit.DONE


@cache
def _build_parser(command_name: str) -> Callable[..., object]:
    """Build the parser of one command, or of all commands if none has this name.

    Each command adds a millisecond or two to the start-up time.
    """
    matching = [command for command in app.registered_commands if command.name == command_name]
    reduced_app = copy(app)
    reduced_app.registered_commands = matching or app.registered_commands
    return typer.main.get_command(reduced_app)


def _replace_closed_streams() -> None:
    """Python sets a standard stream to None if it was closed at start. Use /dev/null instead."""
    for name, mode in (("stdin", "r"), ("stdout", "w"), ("stderr", "w")):
        if getattr(sys, name) is None:
            stream = Path(os.devnull).open(mode, encoding="utf-8")  # noqa: SIM115 - it stays open
            setattr(sys, name, stream)


def _flush_stdout(exit_code: int) -> int:
    """Return ``exit_code``, or a failure if the command succeeded but its output was lost."""
    try:
        sys.stdout.flush()
    except OSError as error:
        return exit_code or _handle_stdout_error(error)
    return exit_code


def _handle_stdout_error(error: OSError) -> int:
    # Send the buffered rest to /dev/null, or Python would print an error when it exits.
    with Path(os.devnull).open("wb") as devnull:
        os.dup2(devnull.fileno(), sys.stdout.fileno())

    # A closed pipe, as in `| head`, needs no message.
    if error.errno != errno.EPIPE:
        cause = os.strerror(error.errno or errno.EIO)
        sys.stderr.write(f"sluiceway: stdout can't be written: {cause}\n")
    return Exit.FAILED
