"""Supervises one process from its start to its last byte, with a time limit on every wait.

Each command has its own thread, which starts the process, reads its output and stops it if needed.
Python raises a signal's exception only in the main thread, so a signal can't leave a process
unattended.
"""

import os
import selectors
import signal
import subprocess
import threading
import time
from collections.abc import Callable, Mapping
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from functools import partial
from typing import IO

from sluiceway.processes import signals
from sluiceway.processes.protocol import (
    APPENDED_FILE_MARKER,
    STDOUT_LIMIT_MIB,
    Command,
    End,
    Outcome,
)
from sluiceway.processes.streams import MIB, DeferredRelay, LineSplitter, StderrBuffer, StdoutBuffer
from sluiceway.repo_files import read_first_bytes

DRAIN_SECONDS = 1.0
"""How long a pipe is still read after the process has exited, if a child keeps it open."""

_POLL_SECONDS = 0.05
"""How often the deadline, the interrupt flag and the process are checked while it is silent."""
_MIN_POLL_SECONDS = 0.0005
_READ_SIZE = 64 * 1024
_MAX_STDOUT_BYTES = STDOUT_LIMIT_MIB * MIB


@dataclass(frozen=True, slots=True)
class RunSettings:
    """The settings of a ``ProcessRunner``, as they apply to one of its commands."""

    environment: Mapping[str, str] = field(repr=False)
    relay: Callable[[str], None]
    show: Callable[[str], None]
    limit_minutes: float | None
    deadline: float | None
    """A time on the monotonic clock."""
    grace_seconds: float
    write_grace_seconds: float
    runner_closed: threading.Event

    def find_stop_cause(self) -> End | None:
        """Return why the command may not run any longer, or None."""
        if signals.interrupted_by() or self.runner_closed.is_set():
            return "interrupted"
        if self.deadline is not None and time.monotonic() >= self.deadline:
            return "timed-out"
        return None

    def exceeded_limit(self, ended: End) -> float | None:
        return self.limit_minutes if ended == "timed-out" else None


class RunningCommand:
    """A command and the thread that supervises it. Implements ``Running``."""

    def __init__(self, command: Command, executable: str | None, settings: RunSettings) -> None:
        self._command = command
        self._executable = executable
        self._settings = settings
        self._stderr_relay = DeferredRelay(settings.relay, command)
        self._started = threading.Event()
        self._ended = threading.Event()
        self._outcome: Outcome | None = None
        self._error: BaseException | None = None
        self._thread = threading.Thread(target=self._supervise, name=f"sluiceway {command.argv[0]}")

    def launch(self) -> None:
        """Start the thread, and return when the process is running or has failed to start."""
        self._thread.start()
        self._started.wait()

    def wait(self) -> Outcome:
        """Wait for the outcome. This raises only if a callback raised, or because of a bug."""
        # With tried_above, only the outcome decides whether stderr is relayed.
        if self._command.tried_above is None:
            self._stderr_relay.release()

        self._ended.wait()
        if self._error is not None:
            raise self._error
        assert self._outcome is not None  # noqa: S101 - the thread sets an error or an outcome

        if not self._command.is_given_up(self._outcome):
            self._stderr_relay.release()
        return self._outcome

    def join(self) -> None:
        """Wait for the thread to finish, without relaying anything."""
        if self._thread.is_alive():
            self._thread.join()

    @property
    def has_ended(self) -> bool:
        return self._ended.is_set()

    def _supervise(self) -> None:
        try:
            self._outcome = self._run()
        except BaseException as error:  # noqa: BLE001 - wait() raises it in the caller's thread
            self._error = error
        finally:
            self._started.set()
            self._ended.set()

    def _run(self) -> Outcome:
        cause = self._settings.find_stop_cause()
        if cause is not None:
            return Outcome(cause, limit=self._settings.exceeded_limit(cause))

        try:
            process = _start_process(self._command, self._executable, self._settings.environment)
        except _StartFailed as error:
            return Outcome("not-started", stderr=f"{self._command.argv[0]}: {error}")
        self._started.set()

        return _ProcessWatcher(process, self._command, self._settings, self._stderr_relay).watch()


class _StartFailed(Exception):
    """A process could not be started. The message contains none of its arguments."""


def _start_process(
    command: Command, executable: str | None, environment: Mapping[str, str]
) -> "subprocess.Popen[bytes]":
    """Start the process as the leader of a new session, so that its children can be killed too."""
    if executable is None:
        raise _StartFailed("not found on PATH")
    # Path.is_dir would raise if a parent directory is not readable.
    if not os.path.isdir(command.cwd):  # noqa: PTH112
        raise _StartFailed("its working directory is missing")

    try:
        return subprocess.Popen(
            command.argv,
            executable=executable,
            cwd=command.cwd,
            env=environment,
            stdin=subprocess.PIPE if command.stdin else subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            bufsize=0,
            start_new_session=True,
        )
    except OSError as error:
        raise _StartFailed(error.strerror) from None
    except ValueError:
        # The character is a NUL or a surrogate.
        raise _StartFailed(
            "an argument contains a character that can't be passed to a program"
        ) from None


class _ProcessWatcher:
    """Reads the output of a running process. To stop it, sends SIGINT and later SIGKILL."""

    def __init__(
        self,
        process: "subprocess.Popen[bytes]",
        command: Command,
        settings: RunSettings,
        stderr_relay: DeferredRelay,
    ) -> None:
        self._process = process
        self._command = command
        self._settings = settings

        self._unwritten_stdin = memoryview(command.stdin)
        self._stdout = StdoutBuffer()
        self._stderr = StderrBuffer()
        self._stderr_splitter = LineSplitter(
            partial(self._call_back, stderr_relay.add_line), max_bytes=MIB
        )
        self._stdout_splitters = self._create_stdout_splitters()
        self._callback_error: Exception | None = None

        self._poll_seconds = _MIN_POLL_SECONDS
        self._stop_cause: End | None = None
        self._kill_deadline = 0.0
        self._killed_at: float | None = None
        self._exited_at: float | None = None

    def watch(self) -> Outcome:
        """Run until the process has exited and its output has been read."""
        with ExitStack() as cleanup:
            selector = cleanup.enter_context(selectors.PollSelector())
            cleanup.callback(self._reap)
            self._register_pipes(selector, cleanup)
            while not self._is_finished(selector):
                self._read_output(selector)
                self._check_process()

        for splitter in (self._stderr_splitter, *self._stdout_splitters):
            splitter.close()
        if self._callback_error is not None:
            raise self._callback_error

        self._append_files()
        return self._build_outcome()

    def _create_stdout_splitters(self) -> list[LineSplitter]:
        splitters = []
        if self._command.shown:
            show = partial(self._call_back, self._settings.show)
            splitters.append(LineSplitter(show, max_bytes=_MAX_STDOUT_BYTES, keep_colour=True))
        if self._command.watch is not None:
            watch = partial(self._call_back, self._command.watch)
            splitters.append(LineSplitter(watch, max_bytes=_MAX_STDOUT_BYTES))
        return splitters

    def _call_back(self, callback: Callable[[str], None], line: str) -> None:
        """Pass a line to a callback. After an error, lines are dropped and the tool runs on."""
        if self._callback_error is None:
            try:
                callback(line)
            except Exception as error:  # noqa: BLE001 - watch() raises it at the end
                self._callback_error = error

    def _register_pipes(self, selector: selectors.BaseSelector, cleanup: ExitStack) -> None:
        consumers_by_pipe = {
            self._process.stdout: [self._stdout, *self._stdout_splitters],
            self._process.stderr: [self._stderr, self._stderr_splitter],
        }
        for pipe, consumers in consumers_by_pipe.items():
            assert pipe is not None  # noqa: S101 - the process was started with both pipes
            cleanup.enter_context(pipe)
            selector.register(pipe, selectors.EVENT_READ, consumers)

        if stdin := self._process.stdin:
            cleanup.enter_context(stdin)
            os.set_blocking(stdin.fileno(), False)
            selector.register(stdin, selectors.EVENT_WRITE)

    def _is_finished(self, selector: selectors.BaseSelector) -> bool:
        now = time.monotonic()
        if self._exited_at is not None:
            has_open_pipes = bool(selector.get_map())
            return not has_open_pipes or now >= self._exited_at + DRAIN_SECONDS

        # Give up on a process that survives SIGKILL: another user's, or one stuck in the kernel.
        return self._killed_at is not None and now >= self._killed_at + DRAIN_SECONDS

    def _read_output(self, selector: selectors.BaseSelector) -> None:
        # Once the pipes are closed the process is about to exit, so start with short waits.
        if selector.get_map():
            self._poll_seconds = _POLL_SECONDS
        else:
            self._poll_seconds = min(self._poll_seconds * 2, _POLL_SECONDS)

        for key, _ in selector.select(self._poll_seconds):
            if key.fileobj is self._process.stdin:
                self._write_stdin(selector, self._process.stdin)
                continue

            chunk = os.read(key.fd, _READ_SIZE)
            if not chunk:
                selector.unregister(key.fileobj)
                self._poll_seconds = _MIN_POLL_SECONDS
            elif self._command.patient and self._stop_cause in ("timed-out", "interrupted"):
                self._kill_deadline = time.monotonic() + self._grace_seconds()
            for consumer in key.data:
                consumer.feed(chunk)

    def _write_stdin(self, selector: selectors.BaseSelector, pipe: IO[bytes]) -> None:
        """Write as much as the pipe takes, and close it at the end or if the tool stops reading."""
        try:
            written = os.write(pipe.fileno(), self._unwritten_stdin)
        except BlockingIOError:
            return
        except BrokenPipeError:
            written = len(self._unwritten_stdin)

        self._unwritten_stdin = self._unwritten_stdin[written:]
        if not self._unwritten_stdin:
            selector.unregister(pipe)
            pipe.close()

    def _check_process(self) -> None:
        """Notice whether the process has exited, and send the next signal if one is due."""
        now = time.monotonic()
        if self._exited_at is None and self._has_exited():
            self._exited_at = now

        if self._stop_cause is None:
            self._stop_cause = self._find_stop_cause()
            if self._stop_cause is None:
                return
            self._kill_deadline = now + self._grace_seconds()
            self._signal_group(signal.SIGINT)

        if self._killed_at is None and (now >= self._kill_deadline or signals.must_kill_now()):
            self._killed_at = now
            self._signal_group(signal.SIGKILL)

    def _has_exited(self) -> bool:
        # macOS has no waitid before Python 3.13.
        if not hasattr(os, "waitid"):
            return self._process.poll() is not None

        # WNOWAIT leaves a zombie, so the id can't be reused for a group that we would then signal.
        flags = os.WEXITED | os.WNOHANG | os.WNOWAIT
        try:
            return os.waitid(os.P_PID, self._process.pid, flags) is not None
        except ChildProcessError:
            self._exited_at = time.monotonic()
            raise RuntimeError(
                "the exit code is lost: SIGCHLD is ignored in this process"
            ) from None

    def _find_stop_cause(self) -> End | None:
        if self._stdout.is_too_large:
            return "too-large"
        if self._exited_at is not None:
            return None
        return self._settings.find_stop_cause()

    def _grace_seconds(self) -> float:
        if not self._command.writes:
            return self._settings.grace_seconds
        return signals.seconds_left() or self._settings.write_grace_seconds

    def _signal_group(self, signal_number: int) -> None:
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(self._process.pid, signal_number)

    def _reap(self) -> None:
        """Collect the exit code. If the tool was stopped or crashed, kill its children too."""
        was_stopped = self._stop_cause is not None or self._exited_at is None
        if was_stopped:
            self._signal_group(signal.SIGKILL)
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(DRAIN_SECONDS)

        exit_code = self._process.returncode or 0
        has_crashed = exit_code < 0 or exit_code == self._command.crash_code
        if was_stopped or has_crashed:
            _kill_session(self._process.pid)

    def _append_files(self) -> None:
        for file in self._command.appended:
            self._stdout.feed(APPENDED_FILE_MARKER)
            with suppress(OSError):
                self._stdout.feed(read_first_bytes(file, _MAX_STDOUT_BYTES))

    def _build_outcome(self) -> Outcome:
        ended = self._stop_cause
        if ended is None:
            ended = "too-large" if self._stdout.is_too_large else "exited"
        return Outcome(
            ended,
            exit_code=self._process.returncode,
            stdout=self._stdout.content(),
            stderr=self._stderr.text(),
            limit=self._settings.exceeded_limit(ended),
        )


def _kill_session(leader_pid: int) -> None:
    """Kill every process group in a tool's session.

    Pulumi puts each plugin in a group of its own, and plugins outlive it. The leader's id is not
    reused while any process of the session is alive.
    """
    for pid in _list_process_ids():
        with suppress(ProcessLookupError, PermissionError):
            if os.getsid(pid) == leader_pid:
                os.killpg(os.getpgid(pid), signal.SIGKILL)


def _list_process_ids() -> list[int]:
    if os.path.isdir("/proc/self"):  # noqa: PTH112 - Path.is_dir can raise
        return [int(name) for name in os.listdir("/proc") if name.isdigit()]  # noqa: PTH208

    # macOS has no /proc.
    try:
        listing = subprocess.run(
            ("/bin/ps", "-A", "-o", "pid="), capture_output=True, timeout=DRAIN_SECONDS, check=False
        )
    except (OSError, subprocess.TimeoutExpired):
        return []
    return [int(word) for word in listing.stdout.split() if word.isdigit()]
