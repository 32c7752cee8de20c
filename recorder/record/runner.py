"""A ``Runner`` that runs an adapter's commands and records what the tool printed."""

import threading
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from pathlib import Path

from recorder.record.kept_files import read_kept_files
from sluiceway.processes import Command, Outcome, Runner, Running
from sluiceway.recordings import Invocation, PathPlaceholders


@dataclass(slots=True)
class TapedCommand:
    """One command of a take. Its output still contains private paths."""

    invocation: Invocation
    placeholders: PathPlaceholders
    outcome: Outcome | None = None
    """None while the command is running."""

    poll_number: int = 0
    """Which poll of a wait the command belongs to, counted from 1. It is 0 for other commands."""

    written_files: dict[str, bytes] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class _TapedProcess:
    """A running command whose outcome goes onto the tape when it is waited for."""

    process: Running
    command: TapedCommand
    kept_globs: tuple[str, ...]
    files_before: dict[str, bytes]

    def wait(self) -> Outcome:
        self.command.outcome = self.process.wait()
        for name, content in read_kept_files(self.kept_globs, self.command.placeholders).items():
            if self.files_before.get(name) != content:
                self.command.written_files[name] = content
        return self.command.outcome


@dataclass(slots=True)
class Tape:
    """The commands of one recorded step, in the order they were started. Thread-safe."""

    commands: list[TapedCommand] = field(default_factory=list)
    kept_globs: tuple[str, ...] = ()
    _processes: list[_TapedProcess] = field(default_factory=list)
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def start(self, command: Command, placeholders: PathPlaceholders, runner: Runner) -> Running:
        with self._lock:
            invocation = Invocation.from_command(command, placeholders)
            taped = TapedCommand(invocation, placeholders, poll_number=command.look)

            # The number of polls varies between takes and only the last one decides the result,
            # so each poll replaces the earlier ones.
            while self.commands and 0 < self.commands[-1].poll_number < taped.poll_number:
                self.commands.pop()

            files_before = read_kept_files(self.kept_globs, placeholders)
            process = _TapedProcess(runner.start(command), taped, self.kept_globs, files_before)
            self.commands.append(taped)
            self._processes.append(process)
        return process

    def keep_polls(self) -> None:
        """Keep the polls that are on the tape now, even if later ones follow."""
        with self._lock:
            for command in self.commands:
                command.poll_number = 0

    def finish(self) -> None:
        """Wait for commands that the adapter abandoned, so that timing can't change their end."""
        for process in self._processes:
            if process.command.outcome is None:
                process.wait()


@dataclass(frozen=True, slots=True)
class RecordingRunner:
    """Runs commands with ``inner`` and records them on ``tape``."""

    inner: Runner
    root: Path
    private_directory: Path
    tape: Tape | None
    """None in an arranged step, which is run but not recorded."""

    before_command: Callable[[Command], None]
    """Called with each command, which starts when the call returns."""

    ignores_time_limits: bool = False
    """Whether a command may run for longer than its own ``seconds``."""

    def start(self, command: Command) -> Running:
        self.before_command(command)
        if self.ignores_time_limits:
            command = replace(command, seconds=None)
        if self.tape is None:
            return self.inner.start(command)

        placeholders = PathPlaceholders(
            self.root, self.private_directory, command.placeholders, command.originals
        )
        return self.tape.start(command, placeholders, self.inner)

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()
