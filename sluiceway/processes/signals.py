"""Handles SIGINT, SIGTERM and SIGHUP so that tools stop and their results are still reported.

A command that starts tools has this shape::

    with handle_signals() as signals:     # once, in the main thread
        stacks = discover(...)            # a signal raises Interrupted here at once
        with signals.deferred():          # a signal stops the tools but raises nothing
            results = deploy(stacks)      # each Running.wait() returns "interrupted"
            report(results)               # the user learns what was and was not deployed
    # A deferred signal raises Interrupted here.

- The first signal calls :func:`interrupt_all`. Running tools get SIGINT, a grace period and then
  SIGKILL, and no new tool starts. Outside of ``deferred`` it also raises :class:`Interrupted`.
- The second signal kills the tools at once, and raises even inside ``deferred``.
- On GitHub Actions nobody sends a second signal on purpose: the runner's SIGTERM follows its SIGINT
  after 7.5 seconds. There, later signals are ignored, and tools that write may use most of the time
  that a cancelled job has.
- The handler raises at most once, so that no signal interrupts the cleanup, which ``with`` blocks
  do as for any other exception.
"""

import signal
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from types import FrameType

CANCEL_SECONDS = 240.0
"""The tools' share of a cancelled job's five minutes.

GitHub's runner takes 15 seconds, and the rest is needed for the report.
"""

_HANDLED_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
_DUPLICATE_WINDOW_SECONDS = 1.0
"""Signals this close to the first are ignored: ``timeout`` signals a program and also its group."""


class Interrupted(BaseException):
    """Like ``KeyboardInterrupt``, but for any of the handled signals.

    It is not an ``Exception``, so code that turns errors into failed rows lets it pass.
    """

    def __init__(self, signal_number: int) -> None:
        super().__init__(f"ended by {signal.Signals(signal_number).name}")
        self.signal_number = signal_number

    @property
    def exit_code(self) -> int:
        """The exit code that a shell reports for a program that this signal ended."""
        return 128 + self.signal_number


@contextmanager
def handle_signals(*, github: bool = False) -> Iterator["SignalHandler"]:
    """Install the signal handlers for the duration of the block. Call it from the main thread.

    On exit, the previous handlers are restored and tools may start again. :class:`Interrupted` is
    raised if a signal was deferred, or if its exception was swallowed.
    """
    handler = SignalHandler(github=github)
    previous_handlers = {
        number: signal.signal(number, _choose_handler(number, handler))
        for number in _HANDLED_SIGNALS
    }
    # If the parent process left SIGCHLD ignored, the exit codes of the tools would be lost.
    previous_handlers[signal.SIGCHLD] = signal.signal(signal.SIGCHLD, signal.SIG_DFL)

    try:
        yield handler
    finally:
        for number, previous in previous_handlers.items():
            signal.signal(number, signal.SIG_DFL if previous is None else previous)
        forget_interrupt()

    if handler.signal_number is not None:
        raise Interrupted(handler.signal_number)


def _choose_handler(
    signal_number: int, handler: "SignalHandler"
) -> Callable[[int, FrameType | None], None] | signal.Handlers:
    """Keep ignoring a signal that was ignored at start, as under ``nohup`` or in the background."""
    if signal.getsignal(signal_number) != signal.SIG_IGN:
        return handler.receive

    # Tools would inherit SIG_IGN and so ignore the SIGINT that stops them. They don't inherit a
    # handler that does nothing.
    if signal_number == signal.SIGINT:
        return lambda _number, _frame: None
    return signal.SIG_IGN


class SignalHandler:
    """Reacts to the signals of one :func:`handle_signals` block."""

    def __init__(self, *, github: bool = False) -> None:
        self.signal_number: int | None = None
        """The first signal that arrived, if any."""
        self._github = github
        self._first_signal_time = 0.0
        self._deferral_depth = 0
        self._has_raised = False

    @contextmanager
    def deferred(self) -> Iterator[None]:
        """Defer the first signal's exception, so that a run can return and report its results."""
        self._deferral_depth += 1
        try:
            yield
        finally:
            self._deferral_depth -= 1

    def receive(self, signal_number: int, _frame: FrameType | None = None) -> None:
        is_first = self.signal_number is None
        if is_first:
            self._first_signal_time = time.monotonic()
            self.signal_number = signal_number
        elif self._github or time.monotonic() - self._first_signal_time < _DUPLICATE_WINDOW_SECONDS:
            return

        within = CANCEL_SECONDS if self._github else None
        interrupt_all(signal_number, at_once=not is_first, within=within)

        is_deferred = is_first and self._deferral_depth > 0
        if not is_deferred and not self._has_raised:
            self._has_raised = True
            raise Interrupted(signal_number)


class _Interrupt:
    """The process-wide request to stop all tools, which the thread of each tool polls.

    It has no lock, so that a signal handler can set it at any moment.
    """

    signal_number = 0
    skips_grace = False
    kill_deadline: float | None = None


def interrupt_all(
    signal_number: int, *, at_once: bool = False, within: float | None = None
) -> None:
    """Stop the process group of every tool in every ``ProcessRunner`` with SIGINT, then SIGKILL.

    This returns immediately, and is safe in a signal handler. Running commands end as
    ``interrupted``, and later ones do so without starting. ``at_once`` sends SIGKILL now, also to
    tools that are in their grace period. ``within`` is the grace period in seconds for tools that
    write, and the upper limit for all others.
    """
    if within is not None and _Interrupt.kill_deadline is None:
        _Interrupt.kill_deadline = time.monotonic() + within
    if not _Interrupt.signal_number:
        _Interrupt.signal_number = signal_number
    if at_once:
        _Interrupt.skips_grace = True


def interrupted_by() -> int | None:
    """Return the signal number of the first call of :func:`interrupt_all`, or None."""
    return _Interrupt.signal_number or None


def must_kill_now() -> bool:
    return _Interrupt.skips_grace or seconds_left() == 0


def seconds_left() -> float | None:
    """Return the time until tools are killed, or None if no interrupt has set a deadline."""
    if _Interrupt.kill_deadline is None:
        return None
    return max(0.0, _Interrupt.kill_deadline - time.monotonic())


def forget_interrupt() -> None:
    """Allow tools to start again, for a program that continues after an interrupt."""
    _Interrupt.signal_number = 0
    _Interrupt.skips_grace = False
    _Interrupt.kill_deadline = None
