"""Turns SIGTERM into ``SystemExit``, so that the recorder cleans up before it exits.

Python raises a signal handler's exception wherever the main thread happens to be. Inside
``subprocess.run``, that can be just after the child has started and before anything would kill it.
``run`` therefore defers the exception until the child can be killed.
"""

import signal
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

_SIGNAL_EXIT_BASE = 128
"""By convention, a process that is stopped by a signal exits with this plus the signal's number."""


@dataclass
class _Deferral:
    """Whether signals are being deferred, and the signal that arrived in the meantime."""

    active: bool = False
    pending_signal: int | None = None


_deferral = _Deferral()


def exit_on_sigterm() -> None:
    """Make SIGTERM raise ``SystemExit`` in the main thread."""
    signal.signal(signal.SIGTERM, _handle_signal)


def run(
    argv: Sequence[str], *, timeout: float | None = None, grace: float = 0, **options: Any
) -> "subprocess.CompletedProcess[str]":
    """Run a program like ``subprocess.run(text=True)``. Call this only from the main thread.

    On any exception, the program is killed. With ``grace``, it first gets SIGINT and that many
    seconds to clean up.
    """
    _deferral.active = True
    try:
        process = subprocess.Popen(argv, text=True, **options)
    except BaseException:
        _stop_deferring()
        raise

    with process:
        try:
            _stop_deferring()
            stdout, stderr = process.communicate(timeout=timeout)
        except BaseException:
            try:
                if grace:
                    _interrupt(process, grace)
            finally:
                process.kill()
            raise
    return subprocess.CompletedProcess(argv, process.returncode, stdout, stderr)


def _interrupt(process: "subprocess.Popen[str]", grace: float) -> None:
    process.send_signal(signal.SIGINT)
    with suppress(subprocess.TimeoutExpired):
        process.wait(grace)


def _stop_deferring() -> None:
    """Let the handler raise again, and raise for a signal that was deferred."""
    _deferral.active = False
    signal_number = _deferral.pending_signal
    if signal_number is not None:
        _deferral.pending_signal = None
        raise SystemExit(_SIGNAL_EXIT_BASE + signal_number)


def _handle_signal(signal_number: int, _frame: object) -> None:
    if not _deferral.active:
        raise SystemExit(_SIGNAL_EXIT_BASE + signal_number)
    _deferral.pending_signal = signal_number
