"""The ``Runner`` that starts real processes."""

import os
import threading
import time
from collections.abc import Callable, Mapping
from dataclasses import replace
from types import TracebackType
from typing import Self

from sluiceway.processes.environment import command_environment
from sluiceway.processes.protocol import Command, Outcome
from sluiceway.processes.supervision import RunningCommand, RunSettings


class ProcessRunner:
    """Runs commands as processes. When its ``with`` block ends, it stops those that still run.

    ``environment`` is the complete environment of the tools. ``limit`` is the number of minutes for
    all commands together, counted from now. ``grace`` and ``write_grace`` are the seconds between
    SIGINT and SIGKILL for commands that read and commands that write.

    ``relay`` receives each line of stderr, without escape sequences. ``shown`` receives each line
    of stdout of a ``shown`` command, with its colours. Both are called from the command's thread.

    A command's whole session is killed if it times out, exceeds ``STDOUT_LIMIT_MIB``, is
    interrupted or dies from a signal. If a tool exits by itself, its children are left running,
    such as a browser that a credential plugin opened. Their output is read for one more second.
    """

    def __init__(  # noqa: PLR0913 - six independent keyword options
        self,
        *,
        environment: Mapping[str, str],
        relay: Callable[[str], None],
        shown: Callable[[str], None],
        limit: float | None = None,
        grace: float = 5.0,
        write_grace: float = 120.0,
    ) -> None:
        self._settings = RunSettings(
            environment=dict(environment),
            relay=relay,
            show=shown,
            limit_minutes=limit,
            deadline=None if limit is None else time.monotonic() + limit * 60,
            grace_seconds=grace,
            write_grace_seconds=write_grace,
            runner_closed=threading.Event(),
        )
        self._running_commands: list[RunningCommand] = []
        self._start_lock = threading.Lock()

    def start(self, command: Command) -> RunningCommand:
        """Start a command, and return when its process is running or has failed to start.

        A failure to start is the outcome ``not-started``, whose stderr gives the cause.
        """
        settings = self._build_settings(command)
        executable = _find_executable(command.argv[0], settings.environment)
        running = RunningCommand(command, executable, settings)

        with self._start_lock:
            unfinished = [other for other in self._running_commands if not other.has_ended]
            self._running_commands = [*unfinished, running]
            running.launch()
        return running

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        exception_type: type[BaseException] | None,
        exception: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        self._settings.runner_closed.set()
        try:
            self._join_all()
        except BaseException:
            # A signal arrived during the wait. The tools must be gone before it propagates.
            self._join_all()
            raise

    def _build_settings(self, command: Command) -> RunSettings:
        """Apply the command's own variables and time limit to the runner's settings."""
        environment = command_environment(self._settings.environment, command)
        settings = replace(self._settings, environment=environment)
        if command.seconds is None:
            return settings

        deadline = time.monotonic() + command.seconds
        if settings.deadline is not None and settings.deadline <= deadline:
            return settings
        return replace(settings, limit_minutes=command.seconds / 60, deadline=deadline)

    def _join_all(self) -> None:
        for running in self._running_commands:
            running.join()


def _find_executable(name: str, environment: Mapping[str, str]) -> str | None:
    """Look up a program on the ``PATH`` of ``environment``, and return its absolute path.

    Relative paths are ignored, because they would run a program from the stack's own directory.
    """
    if "/" in name:
        return name if name.startswith("/") else None

    for directory in environment.get("PATH", os.defpath).split(os.pathsep):
        candidate = f"{directory}/{name}"
        if not candidate.startswith("/"):
            continue
        # Path.is_file would raise for a directory on PATH that is not readable.
        if os.path.isfile(candidate) and os.access(candidate, os.X_OK):  # noqa: PTH113
            return candidate
    return None
