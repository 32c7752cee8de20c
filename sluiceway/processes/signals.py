"""Handles SIGINT, SIGTERM and SIGHUP: the tools end, private files go, and what was done is still reported.

A command that starts tools is written so::

    with JobLog(...) as log, handle_signals() as signals:   # in the main thread, once
        stacks = discover(...)            # a signal raises Interrupted here, at once
        with signals.deferred():          # a signal ends the tools, and raises nothing
            results = deploy(stacks)      # ... each Running.wait() returns "interrupted", so results come back
            report(results)               # what was and was not deployed
    # Interrupted is raised on leaving, if a signal was held back

- The **first** signal always calls :func:`interrupt_all`: tools get SIGINT, their grace, SIGKILL,
  and none is started any more. Outside of ``deferred`` it then raises :class:`Interrupted` in the main thread.
- The **second** signal sends SIGKILL to the tools at once, and raises :class:`Interrupted` in ``deferred`` too.
  Signals within a second of the first are the same one: ``timeout`` sends its own to the program and to its group.
- In a job of GitHub Actions nobody sends a second signal on purpose: the runner's SIGTERM follows its SIGINT after
  7.5 seconds. There, later signals do nothing, and tools that write get as long as a cancelled job lasts.
- It is raised once and no more, so that no signal cuts the cleaning up short. Later ones only end tools.
- Whoever holds processes or private files cleans up by ``with`` on the way out, as for any exception.

``Interrupted`` is no ``Exception``: code that turns failures into results lets it pass. The outermost caller ends with
its ``exit_code``. A signal that was ignored when the program started (``nohup``, a shell's background job) stays
without effect on it; but tools do get the SIGINT that ends them, which they would inherit as ignored. ``SIGCHLD`` gets
its default back for the same reason: ignored, the exit code of a tool is lost.
"""

import signal
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from types import FrameType


class _Mark:
    """The order to end every tool: ``by`` is the signal that gave it, 0 while none has; ``at_once`` forgoes the grace.

    It has no lock, so that a signal handler may set it at any moment. The thread of each tool polls it.
    """

    by = 0
    at_once = False
    kill_at: float | None = None


def interrupt_all(
    signal_number: int, *, at_once: bool = False, within: float | None = None
) -> None:
    """End the process group of every tool that runs in any ``ProcessRunner``: SIGINT, then SIGKILL.

    Returns at once; ``Running.wait`` then gives ``interrupted``. Commands started later end as ``interrupted`` without
    being started. ``at_once`` sends SIGKILL now, also to tools that were asked before. ``within`` is the seconds
    that tools which write get in place of their grace, and that none may exceed. Safe in a signal handler.
    """
    if within is not None and _Mark.kill_at is None:
        _Mark.kill_at = time.monotonic() + within
    _Mark.by = _Mark.by or signal_number
    _Mark.at_once = _Mark.at_once or at_once


def interrupted_by() -> int | None:
    """Return the number of the signal that :func:`interrupt_all` was first called for, or None."""
    return _Mark.by or None


def at_once() -> bool:
    """Tell whether tools are to be ended without their grace."""
    return _Mark.at_once or seconds_left() == 0


def seconds_left() -> float | None:
    """Return how long tools still have after an interrupt that named a time; None without one."""
    return None if _Mark.kill_at is None else max(0.0, _Mark.kill_at - time.monotonic())


def forget_interrupt() -> None:
    """Let tools be started again: for a program that goes on after it was interrupted."""
    _Mark.by = 0
    _Mark.at_once = False
    _Mark.kill_at = None


_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
ECHO_SECONDS = 1.0
CANCEL_SECONDS = 240.0
"""What tools get of a cancelled job's five minutes. The runner keeps 15 seconds, and the rest is for the report."""


class Interrupted(BaseException):
    """The program is to end because of a signal; like ``KeyboardInterrupt``, for each of them."""

    def __init__(self, signal_number: int) -> None:
        super().__init__(f"ended by {signal.Signals(signal_number).name}")
        self.signal_number = signal_number

    @property
    def exit_code(self) -> int:
        """The exit code that a shell gives for a program that this signal ended."""
        return 128 + self.signal_number


class SignalHandler:
    """What the signals that came so far have done. ``signal_number`` is the first one's, None while none came."""

    def __init__(self, *, github: bool = False) -> None:
        self._github = github
        self.signal_number: int | None = None
        self.raised = False
        self._held = 0
        self._first_at = 0.0

    @contextmanager
    def deferred(self) -> Iterator[None]:
        """Hold the first signal's exception back, so that a run returns its results and they are reported."""
        self._held += 1
        try:
            yield
        finally:
            self._held -= 1

    def receive(self, signal_number: int, _frame: FrameType | None = None) -> None:
        """Do what a signal asks for: the handler."""
        first = self.signal_number is None
        if first:
            self._first_at = time.monotonic()
            self.signal_number = signal_number
        elif self._github or time.monotonic() - self._first_at < ECHO_SECONDS:
            return
        interrupt_all(
            signal_number, at_once=not first, within=CANCEL_SECONDS if self._github else None
        )
        if not self.raised and not (first and self._held):
            self.raised = True
            raise Interrupted(signal_number)


@contextmanager
def handle_signals(*, github: bool = False) -> Iterator[SignalHandler]:
    """Let SIGINT, SIGTERM and SIGHUP end the tools and raise :class:`Interrupted`, as told above. Main thread only.

    On leaving, the handlers that were there are back, tools may be started again, and :class:`Interrupted` is raised
    for a signal that was held back (or whose exception was swallowed on the way).
    """
    signals = SignalHandler(github=github)
    before = {number: signal.signal(number, _handler(number, signals)) for number in _SIGNALS}
    before[signal.SIGCHLD] = signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    try:
        yield signals
    finally:
        for number, handler in before.items():
            signal.signal(number, signal.SIG_DFL if handler is None else handler)
        forget_interrupt()
    if signals.signal_number is not None:
        raise Interrupted(signals.signal_number)


def _handler(
    number: int, signals: SignalHandler
) -> Callable[[int, FrameType | None], None] | signal.Handlers:
    if signal.getsignal(number) != signal.SIG_IGN:
        return signals.receive
    # A handler that does nothing ignores the signal as well, but no process that is started inherits it.
    return (lambda _number, _frame: None) if number == signal.SIGINT else signal.SIG_IGN
