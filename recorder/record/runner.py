"""The recording ``Runner``: runs what an adapter asks for, and keeps what the tool printed."""

import threading
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.processes import Command, Outcome, Runner, Running
from sluiceway.recordings import Invocation, PathPlaceholders


@dataclass(slots=True)
class Taken:
    """One command of a take, with private paths still in its output, and how it ended (None: it still runs)."""

    invocation: Invocation
    places: PathPlaceholders
    outcome: Outcome | None = None
    look: int = 0


@dataclass(slots=True)
class Tape:
    """The commands of one recorded step, in the order they were started, from any thread."""

    commands: list[Taken] = field(default_factory=list)
    _running: list["_Recorded"] = field(default_factory=list)
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def start(self, command: Command, places: PathPlaceholders, runner: Runner) -> "_Recorded":
        """Start ``command`` and keep its place in the order."""
        with self._lock:
            taken = Taken(Invocation.from_command(command, places), places, look=command.look)
            # How often a wait looks is chance, and only its last look decides.
            while self.commands and 0 < self.commands[-1].look < taken.look:
                self.commands.pop()
            running = runner.start(command)
            self.commands.append(taken)
            recorded = _Recorded(running, taken)
            self._running.append(recorded)
        return recorded

    def keep_looks(self) -> None:
        """Keep the looks that a wait has taken so far, although later ones follow."""
        with self._lock:
            for taken in self.commands:
                taken.look = 0

    def finish(self) -> None:
        """Wait for the commands that the adapter gave up: how they end must not depend on when it did so."""
        for recorded in self._running:
            if recorded.taken.outcome is None:
                recorded.wait()


@dataclass(frozen=True, slots=True)
class RecordingRunner:
    """A ``Runner`` that hands everything on to ``inner`` and keeps it on ``tape``, which is None in arranged steps.

    ``before`` is called with each command, and returns when that may start.
    """

    inner: Runner
    root: Path
    private: Path
    tape: Tape | None
    before: Callable[[Command], None]

    def start(self, command: Command) -> Running:
        """Start ``command`` when its time has come."""
        self.before(command)
        if self.tape is None:
            return self.inner.start(command)
        return self.tape.start(
            command,
            PathPlaceholders(self.root, self.private, command.placeholders, command.originals),
            self.inner,
        )

    def run(self, command: Command) -> Outcome:
        """Start ``command`` and wait for it."""
        return self.start(command).wait()


@dataclass(frozen=True, slots=True)
class _Recorded:
    running: Running
    taken: Taken

    def wait(self) -> Outcome:
        self.taken.outcome = self.running.wait()
        return self.taken.outcome
