"""Shows progress on stderr: which stacks are at work, for how long, and how many are done."""

import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import timedelta
from threading import Event, Lock, RLock, Thread
from typing import TYPE_CHECKING, TextIO

from sluiceway.job_log.log import JobLog
from sluiceway.model.rows import Row
from sluiceway.model.stacks import Stack
from sluiceway.model.text import format_duration, make_visible
from sluiceway.runs.preview import Observer

if TYPE_CHECKING:
    from rich.console import RenderableType
    from rich.live import Live

_SPINNER = "-\\|/"
_MOST_AWAITED = 5
_STATE_WORDS = {"in-sync": "in sync", "preview-failed": "preview failed"}


class Progress(Observer):
    """Shows nothing, as ``--quiet`` asks; the base of those that show something."""

    def __init__(self) -> None:
        self._total = self._done = 0
        self._lock = RLock()
        """Held while the terminal is somebody else's."""

    def expect(self, count: int) -> None:
        """Count up to ``count`` stacks from now on."""
        self._total, self._done = count, 0

    def waits(self, stack: Stack, lines: Sequence[str]) -> None:
        """Show what the deploy of ``stack`` waits for now."""

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Keep the terminal free for a row or a question."""
        with self._lock:
            yield

    def close(self) -> None:
        """Show nothing any more."""

    def _count(self) -> str:
        return f"{self._done} of {self._total} done" if self._total > 1 else ""


def _awaited(lines: Sequence[str]) -> list[str]:
    more = [f"waiting for {len(lines) - _MOST_AWAITED} more"] if lines[_MOST_AWAITED:] else []
    return [*map(make_visible, lines[:_MOST_AWAITED]), *more]


class LogProgress(Progress):
    """For a log: a line when work on a stack starts, one ``every`` so many seconds, and one when it ends."""

    def __init__(self, log: JobLog, every: float = 30.0) -> None:
        super().__init__()
        self._log = log
        self._every = every
        self._counting = Lock()
        self._over: dict[str, Event] = {}
        self._awaited: dict[str, list[str]] = {}

    def begin(self, stack: Stack) -> None:
        """Say that work on ``stack`` starts."""
        self._log.write(f"{make_visible(stack.id)}: started")
        over = self._over[stack.id] = Event()
        Thread(target=self._remind, args=(stack, over), daemon=True).start()

    def waits(self, stack: Stack, lines: Sequence[str]) -> None:
        """Say what is waited for, as far as that is news."""
        before, self._awaited[stack.id] = self._awaited.get(stack.id, []), _awaited(lines)
        for line in self._awaited[stack.id]:
            if line not in before:
                self._log.write(f"{make_visible(stack.id)}: {line}")

    def end(self, stack: Stack, row: Row) -> None:
        """Say how work on ``stack`` ended, and how long it took."""
        self._over.pop(stack.id, Event()).set()
        self._awaited.pop(stack.id, None)
        ended = row.shown_state
        with self._counting:
            self._done += 1
            count = self._count() and f" ({self._count()})"
            self._log.write(
                f"{make_visible(stack.id)}: {_STATE_WORDS.get(ended, ended)} after {format_duration(row.seconds)}{count}"  # noqa: E501
            )

    def close(self) -> None:
        """Remind of no stack any more."""
        with self._lock:
            for over in list(self._over.values()):
                over.set()

    def _remind(self, stack: Stack, over: Event) -> None:
        began = time.monotonic()
        while not over.wait(self._every):
            with self._lock:
                if not over.is_set():
                    self._log.write(
                        f"{make_visible(stack.id)}: still at work after {format_duration(time.monotonic() - began)}"
                    )


class TerminalProgress(Progress):
    """For a terminal: a line with a clock for each stack at work, at its foot. It is the job log's stream too."""

    def __init__(self, stream: TextIO) -> None:
        from rich.console import Console  # noqa: PLC0415 - rich is slow to import, and only a terminal needs it

        super().__init__()
        self.encoding = stream.encoding
        self.flush = stream.flush
        self._console = Console(file=stream)
        self._first_began = 0.0
        self._began: dict[str, float] = {}
        self._awaited: dict[str, list[str]] = {}
        self._display: Live | None = None

    def begin(self, stack: Stack) -> None:
        """Show ``stack`` at work."""
        with self.paused():
            self._first_began = self._first_began or time.monotonic()
            self._began[stack.id] = time.monotonic()

    def waits(self, stack: Stack, lines: Sequence[str]) -> None:
        """Show what is waited for below the line of ``stack``."""
        self._awaited[stack.id] = _awaited(lines)

    def end(self, stack: Stack, row: Row) -> None:  # noqa: ARG002 - the row is reported on stdout
        """Show ``stack`` no more."""
        with self.paused():
            self._began.pop(stack.id, None)
            self._awaited.pop(stack.id, None)
            self._done += 1

    def close(self) -> None:
        """Take the lines away for good."""
        with self.paused():
            self._began.clear()

    def write(self, text: str) -> None:
        """Write whole lines above those at the foot."""
        with self._lock:
            if self._display is None:
                self._console.file.write(text)
            else:
                self._console.out(text, end="", highlight=False)

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Take the lines away, and draw those of the stacks at work afterwards."""
        from rich.live import Live  # noqa: PLC0415 - as above

        with self._lock:
            if self._display is not None:
                self._display.stop()
                self._display = None
            try:
                yield
            finally:
                # A new one each time: started again, rich's display wipes as many lines as it had drawn before,
                # whatever was written there since.
                if self._began and self._display is None:
                    self._display = Live(
                        console=self._console, get_renderable=self._lines, transient=True, vertical_overflow="crop",
                        redirect_stdout=False, redirect_stderr=False, refresh_per_second=10,
                    )  # fmt: skip
                    self._display.start(refresh=True)

    def _lines(self) -> "RenderableType":
        from rich.text import Text  # noqa: PLC0415 - as above

        now, lines = time.monotonic(), []
        count = [(self._count(), self._first_began)] if self._count() else []
        for name, began in (*count, *self._began.items()):
            clock = (
                f"{_SPINNER[int(now * 8) % len(_SPINNER)]} {timedelta(seconds=int(now - began))} "
            )
            shown, room = make_visible(name), self._console.width - len(clock)
            # A name that is too long keeps its end, where paths differ.
            lines.append(
                clock + (shown if len(shown) <= room else f"...{shown[-max(room - 3, 1) :]}")
            )
            lines += (f"    {line}" for line in self._awaited.get(name, ()))
        return Text("\n".join(lines), no_wrap=True, overflow="crop")
