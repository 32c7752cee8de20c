"""The real ``Runner``: starts the tools of one stack, within one environment and one time limit."""

import math
import os
import threading
import time
from collections.abc import Callable, Mapping
from dataclasses import replace
from types import TracebackType
from typing import Self

from sluiceway.processes.environment import command_environment
from sluiceway.processes.protocol import Command, Outcome
from sluiceway.processes.supervision import RunnerState, RunningCommand


class ProcessRunner:
    """Runs commands as processes; leaving it ends whatever it started that still runs.

    ``environment`` is the tools' whole environment (:func:`tool_environment`). ``limit`` is minutes for all commands
    of this runner together, counted from here. Each stderr line goes to ``relay`` while the tool runs, as text with no
    escapes, control characters or line end; each stdout line of a command with ``shown`` goes to ``shown``, colours
    kept. Both are called from threads of the runner, one line after another for each command. ``grace`` and
    ``write_grace`` are the seconds between SIGINT and SIGKILL for commands that read and that write.

    A command over the limit, over ``STDOUT_LIMIT_MIB``, interrupted, or still running when the runner is left, is
    ended with its whole session, as is one that a signal killed. What a tool that ended by itself leaves behind (a
    browser that a credential plugin opened) is left alone, and read from for a second at most.
    """

    def __init__(  # noqa: PLR0913  # six independent options, all by name
        self,
        *,
        environment: Mapping[str, str],
        relay: Callable[[str], None],
        shown: Callable[[str], None],
        limit: float | None = None,
        grace: float = 5.0,
        write_grace: float = 120.0,
    ) -> None:
        self._state = RunnerState(
            environment=dict(environment),
            relay=relay,
            shown=shown,
            limit=limit,
            deadline=None if limit is None else time.monotonic() + limit * 60,
            grace=grace,
            write_grace=write_grace,
            closing=threading.Event(),
        )
        self._running: list[RunningCommand] = []
        self._starting = threading.Lock()

    def start(self, command: Command) -> RunningCommand:
        """Start ``command`` and return once its process runs (or is known not to).

        ``not-started`` is an outcome like the others, with the cause in our words as its stderr.
        """
        environment = command_environment(self._state.environment, command)
        state = replace(self._state, environment=environment)
        if command.seconds is not None and (own := time.monotonic() + command.seconds) < (
            state.deadline or math.inf
        ):
            state = replace(state, limit=command.seconds / 60, deadline=own)
        supervised = RunningCommand(command, find_tool(command.argv[0], environment), state)
        with self._starting:
            self._running = [running for running in self._running if not running.ended] + [
                supervised
            ]
            supervised.launch()
        return supervised

    def run(self, command: Command) -> Outcome:
        """Start ``command`` and wait for it."""
        return self.start(command).wait()

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self._state.closing.set()
        try:
            self._join()
        # a signal that came while waiting: the tools end before it goes on its way
        except BaseException:
            self._join()
            raise

    def _join(self) -> None:
        for running in self._running:
            running.join()


def find_tool(name: str, environment: Mapping[str, str]) -> str | None:
    """Return the absolute path of a program, looked up on the ``PATH`` of ``environment``, or None.

    Relative entries of ``PATH`` are passed over: they would start a program out of the stack's own directory.
    """
    if "/" in name:
        return name if name.startswith("/") else None
    for directory in environment.get("PATH", os.defpath).split(os.pathsep):
        candidate = f"{directory}/{name}"
        # Path.is_file raises where a directory on PATH may not be read; os.path takes it as no file.
        if (
            candidate.startswith("/")
            and os.path.isfile(candidate)  # noqa: PTH113
            and os.access(candidate, os.X_OK)
        ):
            return candidate
    return None
