"""The ``Runner`` that answers from a recording. It starts no tool and uses no network."""

import re
import threading
import weakref
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from sluiceway.model.stacks import Stack
from sluiceway.processes import STDOUT_LIMIT_MIB, Command, Outcome, Runner
from sluiceway.processes.streams import MIB, LineSplitter, StderrFilter
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.recordings import legacy_commands, written_files
from sluiceway.recordings.format import (
    Invocation,
    RecordedCommand,
    RecordedStep,
    Recording,
    RecordingError,
    as_bytes,
    as_text,
)
from sluiceway.recordings.legacy_plans import LegacyPlans
from sluiceway.recordings.paths import PathPlaceholders
from sluiceway.recordings.reading import find_recording, load_recording

_TIME_PLACEHOLDER = re.compile(r"<time-step-(\d+)>")


class Replay:
    """Answers commands from one recorded step. It is thread-safe.

    Each recorded command answers once, and equal commands answer in their recorded order. With
    ``timed``, the placeholders for timestamps are replaced with made-up times.
    """

    def __init__(self, recording: Recording, step: RecordedStep, *, timed: bool = False) -> None:
        self.recording = recording
        self.step = step
        self.timed = timed
        self.missing: list[str] = []
        """The error for each unanswered command, because a job turns exceptions into rows."""
        self._used_numbers: set[int] = set()
        self._legacy_plans = LegacyPlans(step)
        self._lock = threading.Lock()

        cleanup = ExitStack()
        self.close = weakref.finalize(self, cleanup.close)
        """Removes the temporary files. It also runs when the replay is garbage-collected."""

        # `root` holds the step's repository. A recording of format 1 already has it on disk.
        if recording.path.is_dir():
            self.root = recording.path / "files" / step.name
        else:
            self.root = cleanup.enter_context(private_directory()) / "root"
            self._write_files()

    @classmethod
    def open(cls, reference: str, *, action: str = "", timed: bool = False) -> Self:
        """Open ``PATH`` or ``PATH:STEP``. Raises :class:`RecordingError` if either is missing.

        The default step is the first one with this ``action``, or else the first of all.
        """
        path, step_name = _split_reference(reference)
        recording = load_recording(path)
        if step_name:
            return cls(recording, recording.step(step_name), timed=timed)

        matching_steps = (step for step in recording.steps if step.action == action)
        return cls(recording, next(matching_steps, recording.steps[0]), timed=timed)

    @property
    def repository(self) -> str:
        """The recorded name of the repository. A replay ignores the name in the environment."""
        return self.recording.repository

    @contextmanager
    def runner(
        self,
        stack: Stack | None = None,
        *,
        private: Path,
        relay: Callable[[str], None],
        shown: Callable[[str], None],
    ) -> Iterator[Runner]:
        """Open a runner for a stack. ``relay`` and ``shown`` are as for ``ProcessRunner``."""
        stack_id = stack.id if stack else ""
        yield _ReplayRunner(self, stack_id=stack_id, private=private, relay=relay, show=shown)

    def find_answer(
        self, command: Command, invocation: Invocation, stack_id: str
    ) -> RecordedCommand:
        """Return the matching recorded command and mark it as used, or raise ``RecordingError``."""
        with self._lock:
            number = (
                self._legacy_plans.find_command(invocation, stack_id)
                or self._find_unused(invocation)
                or self._find_unused_older_form(command, invocation)
                or self._legacy_plans.find_init(invocation, self._used_numbers)
            )
            if number is not None:
                self._used_numbers.add(number)
                return self.step.commands[number - 1]

        has_digest = bool(self.recording.scenario_digest)
        if legacy_commands.may_be_missing(command, invocation, has_digest=has_digest):
            return RecordedCommand(invocation, exit_code=0)

        from sluiceway.recordings import missing  # noqa: PLC0415 - rarely needed

        explanation = missing.explain_missing_answer(
            self.recording, self.step, invocation, stack_id
        )
        self.missing.append(explanation)
        raise RecordingError(f"{explanation}\n  {missing.rerecord_advice(self.recording)}")

    def leftovers(self) -> tuple[str, ...]:
        """Describe each recorded command that should have been run and was not."""
        excused_numbers = self._used_numbers | self._legacy_plans.optional_numbers
        return tuple(
            f"{command.invocation} (step {self.step.name}, command {number})"
            for number, command in enumerate(self.step.commands, 1)
            if number not in excused_numbers
            and not legacy_commands.may_be_unused(command.invocation)
        )

    def _find_unused(self, invocation: Invocation) -> int | None:
        """Return the number, counted from 1, of the first unused command that is equal."""
        for number, command in enumerate(self.step.commands, 1):
            if number not in self._used_numbers and command.invocation == invocation:
                return number
        return None

    def _find_unused_older_form(self, command: Command, invocation: Invocation) -> int | None:
        for older_form in legacy_commands.older_forms(command, invocation):
            number = self._find_unused(older_form)
            if number is not None:
                return number
        return None

    def _write_files(self) -> None:
        directories = {name.rpartition("/")[0] for name in self.step.files}
        try:
            for directory in sorted({"", *directories}):
                (self.root / directory).mkdir(parents=True, exist_ok=True)
            for name, content in self.step.files.items():
                with open(f"{self.root}/{name}", "wb") as file:  # noqa: PTH123 - Path is slower
                    file.write(content)
        except OSError as error:
            raise RecordingError(
                f"the files of {self.recording.path} can't be written: {error.strerror}"
            ) from None


def _split_reference(reference: str) -> tuple[Path, str]:
    """Split ``PATH:STEP``, unless the colon is part of an existing recording's path."""
    path, colon, step_name = reference.rpartition(":")
    if colon and find_recording(Path(reference)) is None:
        return Path(path), step_name
    return Path(reference), ""


@dataclass(frozen=True, slots=True)
class _ReplayRunner:
    """Implements ``Runner`` for one stack."""

    replay: Replay
    stack_id: str
    private: Path
    relay: Callable[[str], None]
    show: Callable[[str], None]

    def start(self, command: Command) -> "_ReplayedCommand":
        placeholders = PathPlaceholders(
            root=self.replay.root,
            private=self.private,
            named=command.placeholders,
            originals=command.originals,
        )
        invocation = Invocation.from_command(command, placeholders)
        answer = self.replay.find_answer(command, invocation, self.stack_id)
        return _ReplayedCommand(self, command=command, answer=answer, placeholders=placeholders)

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()


@dataclass(frozen=True, slots=True)
class _ReplayedCommand:
    """Implements ``Running``. It passes recorded output to the callbacks, line by line."""

    runner: _ReplayRunner
    command: Command
    answer: RecordedCommand
    placeholders: PathPlaceholders

    def wait(self) -> Outcome:
        answer = self.answer
        stderr = self._fill_placeholders(answer.stderr)
        stderr_text = stderr.decode("utf-8", "replace")
        if answer.exit_code is None:
            return Outcome("not-started", stderr=stderr_text)

        stdout = legacy_commands.upgrade_stdout(answer.invocation, answer.stdout)
        stdout = self._fill_placeholders(stdout)
        outcome = Outcome(
            "exited", exit_code=answer.exit_code, stdout=stdout, stderr=stderr_text, replayed=True
        )

        for name, content in answer.written_files.items():
            written_files.restore(name, self._fill_placeholders(content), self.placeholders)
        if not self.command.is_given_up(outcome):
            self._relay_stderr(stderr)
        if self.command.shown:
            _emit_lines(stdout, self.runner.show, keep_colour=True)
        if self.command.watch is not None:
            _emit_lines(stdout, self.command.watch)
        return outcome

    def _fill_placeholders(self, output: bytes) -> bytes:
        text = as_text(output)
        if self.runner.replay.timed:
            text = _TIME_PLACEHOLDER.sub(_make_up_time, text)
        return as_bytes(self.placeholders.fill(text))

    def _relay_stderr(self, stderr: bytes) -> None:
        stderr_filter = StderrFilter(self.command)

        def relay(line: str) -> None:
            filtered_line = stderr_filter(line)
            if filtered_line is not None:
                self.runner.relay(filtered_line)

        _emit_lines(stderr, relay)


def _make_up_time(placeholder: re.Match[str]) -> str:
    """Use the step's number as the seconds, so that later steps have later times."""
    return f"2026-11-30T12:30:{int(placeholder[1]):02}Z"


def _emit_lines(output: bytes, emit: Callable[[str], None], *, keep_colour: bool = False) -> None:
    splitter = LineSplitter(emit, max_bytes=STDOUT_LIMIT_MIB * MIB, keep_colour=keep_colour)
    splitter.feed(output)
    splitter.close()
