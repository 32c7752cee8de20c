"""On SIGTERM the recorder cleans up, and leaves no program behind that it was just starting.

Python raises a handler's exception wherever the main thread is. Inside of ``subprocess.run`` that can be after the
program was started and before anybody is there to end it, so that :func:`run` holds the exception back that long.
"""

import signal
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from typing import Any


class _Mark:
    """``starting`` stands while a program is started; ``asked`` is the signal that came meanwhile, 0 for none."""

    starting = False
    asked = 0


def exit_on_sigterm() -> None:
    """Let SIGTERM raise ``SystemExit`` in the main thread, so that what was begun is cleaned up."""
    signal.signal(signal.SIGTERM, _leave)


def run(
    argv: Sequence[str], *, timeout: float | None = None, grace: float = 0, **options: Any
) -> "subprocess.CompletedProcess[str]":
    """Do what ``subprocess.run`` does with text; for the main thread. ``timeout`` is seconds, None for ever.

    With ``grace``, a program that must end gets SIGINT and so many seconds to clean up before it is killed.
    """
    _Mark.starting = True
    try:
        process = subprocess.Popen(argv, text=True, **options)
    except BaseException:
        _started()
        raise
    with process:
        try:
            _started()
            stdout, stderr = process.communicate(timeout=timeout)
        except BaseException:
            try:
                if grace:
                    process.send_signal(signal.SIGINT)
                    with suppress(subprocess.TimeoutExpired):
                        process.wait(grace)
            finally:
                process.kill()
            raise
    return subprocess.CompletedProcess(argv, process.returncode, stdout, stderr)


def _started() -> None:
    """Let the handler raise again, and make up for what it held back."""
    asked, _Mark.asked, _Mark.starting = _Mark.asked, 0, False
    if asked:
        raise SystemExit(128 + asked)


def _leave(number: int, _frame: object) -> None:
    if not _Mark.starting:
        raise SystemExit(128 + number)
    _Mark.asked = number
