"""Shows progress on stderr: which stacks are running, for how long, and how many are done."""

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

# ruff: noqa: PLC0415 - rich is slow to import, and only a terminal needs it

_SPINNER_FRAMES = "-\\|/"
_SPINNER_FRAMES_PER_SECOND = 8
_MAX_WAITING_LINES = 5
_STATE_LABELS = {"in-sync": "in sync", "preview-failed": "preview failed"}


class Progress(Observer):
    """The base class. It shows nothing, and is used for ``--quiet``."""

    def __init__(self) -> None:
        self._total = 0
        self._done = 0
        self._screen_lock = RLock()

    def set_total(self, count: int) -> None:
        """Start counting from zero up to ``count`` stacks."""
        self._total = count
        self._done = 0

    def show_waiting(self, stack: Stack, lines: Sequence[str]) -> None:
        """Show what the deploy of ``stack`` is waiting for."""

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Keep the terminal free while a row or a prompt is written."""
        with self._screen_lock:
            yield

    def close(self) -> None:
        """Stop showing progress."""

    def _format_count(self) -> str:
        return f"{self._done} of {self._total} done" if self._total > 1 else ""


class LogProgress(Progress):
    """Logs a line when a stack starts, a reminder every ``interval`` seconds, and its result."""

    def __init__(self, log: JobLog, interval: float = 30.0) -> None:
        super().__init__()
        self._log = log
        self._interval = interval
        self._count_lock = Lock()
        self._finished_events: dict[str, Event] = {}
        self._waiting_lines: dict[str, list[str]] = {}

    def begin(self, stack: Stack) -> None:
        self._write(stack, "started")
        finished = Event()
        self._finished_events[stack.id] = finished
        Thread(target=self._remind_until, args=(stack, finished), daemon=True).start()

    def show_waiting(self, stack: Stack, lines: Sequence[str]) -> None:
        """Log the lines that are new since the last call."""
        previous_lines = self._waiting_lines.get(stack.id, [])
        self._waiting_lines[stack.id] = _limit_waiting_lines(lines)
        for line in self._waiting_lines[stack.id]:
            if line not in previous_lines:
                self._write(stack, line)

    def end(self, stack: Stack, row: Row) -> None:
        if finished := self._finished_events.pop(stack.id, None):
            finished.set()
        self._waiting_lines.pop(stack.id, None)

        state = _STATE_LABELS.get(row.shown_state, row.shown_state)
        message = f"{state} after {format_duration(row.seconds)}"
        with self._count_lock:
            self._done += 1
            if count := self._format_count():
                message += f" ({count})"
            self._write(stack, message)

    def close(self) -> None:
        with self._screen_lock:
            for finished in list(self._finished_events.values()):
                finished.set()

    def _remind_until(self, stack: Stack, finished: Event) -> None:
        start = time.monotonic()
        while not finished.wait(self._interval):
            with self._screen_lock:
                # The stack may have finished while this thread waited for the lock.
                if not finished.is_set():
                    duration = format_duration(time.monotonic() - start)
                    self._write(stack, f"still running after {duration}")

    def _write(self, stack: Stack, message: str) -> None:
        self._log.write(f"{make_visible(stack.id)}: {message}")


class TerminalProgress(Progress):
    """Animates a status line for each running stack at the bottom of the terminal.

    It is also the job log's stream, so that log lines appear above the status lines.
    """

    def __init__(self, stream: TextIO) -> None:
        from rich.console import Console

        super().__init__()
        self.encoding = stream.encoding
        self.flush = stream.flush
        self._console = Console(file=stream)
        self._first_start_time = 0.0
        self._start_times: dict[str, float] = {}
        self._waiting_lines: dict[str, list[str]] = {}
        self._display: Live | None = None

    def begin(self, stack: Stack) -> None:
        with self.paused():
            self._first_start_time = self._first_start_time or time.monotonic()
            self._start_times[stack.id] = time.monotonic()

    def show_waiting(self, stack: Stack, lines: Sequence[str]) -> None:
        self._waiting_lines[stack.id] = _limit_waiting_lines(lines)

    def end(self, stack: Stack, row: Row) -> None:  # noqa: ARG002 - the row is reported on stdout
        with self.paused():
            self._start_times.pop(stack.id, None)
            self._waiting_lines.pop(stack.id, None)
            self._done += 1

    def close(self) -> None:
        with self.paused():
            self._start_times.clear()

    def write(self, text: str) -> None:
        """Write complete lines above the status lines."""
        with self._screen_lock:
            if self._display is None:
                self._console.file.write(text)
            else:
                self._console.out(text, end="", highlight=False)

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Erase the status lines, and draw them again afterwards if any stack is running."""
        with self._screen_lock:
            if self._display is not None:
                self._display.stop()
                self._display = None
            try:
                yield
            finally:
                if self._start_times and self._display is None:
                    self._start_display()

    def _start_display(self) -> None:
        from rich.live import Live

        # A stopped display can't be reused. When restarted, it erases as many lines as it drew
        # last, even if other output has been written there since.
        self._display = Live(
            console=self._console,
            get_renderable=self._render,
            transient=True,
            vertical_overflow="crop",
            redirect_stdout=False,
            redirect_stderr=False,
            refresh_per_second=10,
        )
        self._display.start(refresh=True)

    def _render(self) -> "RenderableType":
        from rich.text import Text

        now = time.monotonic()
        lines = []
        if count := self._format_count():
            lines.append(self._format_status(count, self._first_start_time, now))
        # This runs on rich's thread, so iterate over a copy.
        for stack_id, start_time in list(self._start_times.items()):
            lines.append(self._format_status(stack_id, start_time, now))
            lines += [f"    {line}" for line in self._waiting_lines.get(stack_id, ())]
        return Text("\n".join(lines), no_wrap=True, overflow="crop")

    def _format_status(self, label: str, start_time: float, now: float) -> str:
        frame = int(now * _SPINNER_FRAMES_PER_SECOND) % len(_SPINNER_FRAMES)
        elapsed = timedelta(seconds=int(now - start_time))
        prefix = f"{_SPINNER_FRAMES[frame]} {elapsed} "
        return prefix + _truncate_start(make_visible(label), self._console.width - len(prefix))


def _limit_waiting_lines(lines: Sequence[str]) -> list[str]:
    limited = [make_visible(line) for line in lines[:_MAX_WAITING_LINES]]
    if len(lines) > _MAX_WAITING_LINES:
        limited.append(f"waiting for {len(lines) - _MAX_WAITING_LINES} more")
    return limited


def _truncate_start(label: str, width: int) -> str:
    """Shorten a label to ``width``. Keep its end, because that is where paths differ."""
    if len(label) <= width:
        return label
    kept_length = max(width - len("..."), 1)
    return f"...{label[-kept_length:]}"
