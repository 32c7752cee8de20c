"""The ``Runner`` that answers from a recording. It starts no tool and reaches no network."""

import re
import threading
import weakref
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from itertools import chain
from pathlib import Path
from typing import Self

from sluiceway.model.stacks import Stack
from sluiceway.processes import STDOUT_LIMIT_MIB, Command, Outcome, Runner
from sluiceway.processes.streams import MIB, LineSplitter, StderrFilter
from sluiceway.processes.temp_dirs import private_directory
from sluiceway.recordings import legacy_commands
from sluiceway.recordings.format import (
    Invocation,
    RecordedCommand,
    RecordedStep,
    Recording,
    RecordingError,
    as_bytes,
    as_text,
)
from sluiceway.recordings.legacy_plans import OlderPlans
from sluiceway.recordings.paths import PathPlaceholders
from sluiceway.recordings.reading import find_recording, load_recording

_TIME = re.compile(r"<time-step-(\d+)>")
"""What a recording holds in the place of a time."""


class Replay:
    """Answers the commands of one recorded step: each recorded command once, in order, from any thread.

    ``missing`` keeps the text of every command that had no answer, for a caller whose exceptions are caught on the
    way. ``timed`` answers have times, made up, where the recording holds stand-ins for them.

    ``root`` holds the repository's files as the step saw them, until ``close()`` is called or the replay is dropped.
    """

    def __init__(self, recording: Recording, step: RecordedStep, *, timed: bool = False) -> None:
        self.recording = recording
        self.step = step
        self.timed = timed
        self.missing: list[str] = []
        self._used: set[int] = set()
        self._older = OlderPlans(step)
        self._lock = threading.Lock()
        held = ExitStack()
        self.close = weakref.finalize(self, held.close)
        if recording.path.is_dir():
            self.root = recording.path / "files" / step.name
        else:
            self.root = held.enter_context(private_directory()) / "root"
            self._write_files()

    def _write_files(self) -> None:
        paths = {self.root / name: data for name, data in self.step.files.items()}
        try:
            for directory in {self.root, *(path.parent for path in paths)}:
                directory.mkdir(parents=True, exist_ok=True)
            for path, data in paths.items():
                path.write_bytes(data)
        except OSError as error:
            raise RecordingError(
                f"the files of {self.recording.path} can't be written: {error.strerror}"
            ) from None

    @classmethod
    def open(cls, text: str, *, action: str = "", timed: bool = False) -> Self:
        """Open ``PATH`` or ``PATH:STEP``; without a step, the first that ``does`` what is asked, else the first.

        Raises :class:`RecordingError` when there is no such recording or step.
        """
        path, name = _split(text)
        recording = load_recording(path)
        if name:
            return cls(recording, recording.step(name), timed=timed)
        step = next((step for step in recording.steps if step.action == action), recording.steps[0])
        return cls(recording, step, timed=timed)

    @property
    def repository(self) -> str:
        """The repository's name that was recorded; a replay ignores the environment's."""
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
        """Give a ``Runner`` for ``stack``, whose private files are under ``private``.

        ``relay`` gets each line of a replayed stderr, ``shown`` each line of a stdout that is shown to a person.
        """
        yield _Replayer(self, stack.id if stack else "", private, relay, shown)

    def leftovers(self) -> tuple[str, ...]:
        """Return the recorded commands that nobody asked for, as a person reads them."""
        return tuple(
            f"{command.invocation} (step {self.step.name}, command {number})"
            for number, command in enumerate(self.step.commands, 1)
            if number not in self._used
            and number not in self._older.optional
            and not legacy_commands.may_be_unused(command.invocation)
        )

    def take(self, command: Command, asked: Invocation, stack_id: str = "") -> RecordedCommand:
        """Return the first unused recorded command that equals ``asked``; raise :class:`RecordingError` if none."""
        forms = chain([asked], legacy_commands.older_forms(command, asked))
        with self._lock:
            number = (
                self._older.answer(asked, stack_id)
                or self._first_unused(forms)
                or self._older.init_for(asked, self._used)
            )
            if number is not None:
                self._used.add(number)
                return self.step.commands[number - 1]
        if legacy_commands.may_be_missing(command, asked):
            return RecordedCommand(asked, 0)
        # rarely needed
        from sluiceway.recordings.missing import how_to_record, no_answer  # noqa: PLC0415

        text = no_answer(self.recording, self.step, asked, stack_id)
        self.missing.append(text)
        raise RecordingError(f"{text}\n  {how_to_record(self.recording)}")

    def _first_unused(self, spellings: Iterable[Invocation]) -> int | None:
        for wanted in spellings:
            for number, command in enumerate(self.step.commands, 1):
                if number not in self._used and command.invocation == wanted:
                    return number
        return None


def _split(text: str) -> tuple[Path, str]:
    path, colon, step = text.rpartition(":")
    if colon and find_recording(Path(text)) is None:
        return Path(path), step
    return Path(text), ""


@dataclass(frozen=True, slots=True)
class _Replayer:
    """The runner of one stack (a ``Runner``)."""

    replay: Replay
    stack_id: str
    private: Path
    relay: Callable[[str], None]
    shown: Callable[[str], None]

    def start(self, command: Command) -> "_Replayed":
        places = PathPlaceholders(
            self.replay.root, self.private, command.placeholders, command.originals
        )
        recorded = self.replay.take(
            command, Invocation.from_command(command, places), self.stack_id
        )
        return _Replayed(self, command, recorded, places)

    def run(self, command: Command) -> Outcome:
        return self.start(command).wait()


@dataclass(frozen=True, slots=True)
class _Replayed:
    """A recorded command that was asked for (a ``Running``)."""

    replayer: _Replayer
    command: Command
    recorded: RecordedCommand
    places: PathPlaceholders

    def wait(self) -> Outcome:
        upgraded = legacy_commands.upgrade_stdout(self.recorded.invocation, self.recorded.stdout)
        stdout, stderr = self._printed(upgraded), self._printed(self.recorded.stderr)
        text = stderr.decode("utf-8", "replace")
        if self.recorded.exit_code is None:
            return Outcome("not-started", stderr=text)
        outcome = Outcome("exited", self.recorded.exit_code, stdout, text, replayed=True)
        if not self.command.is_given_up(outcome):
            stderr_filter = StderrFilter(self.command)
            _pass_on(stderr, lambda line: self._relay(stderr_filter(line)))
        if self.command.shown:
            _pass_on(stdout, self.replayer.shown, keep_colour=True)
        if self.command.watch is not None:
            _pass_on(stdout, self.command.watch)
        return outcome

    def _relay(self, line: str | None) -> None:
        if line is not None:
            self.replayer.relay(line)

    def _printed(self, recorded: bytes) -> bytes:
        printed = as_text(recorded)
        if self.replayer.replay.timed:
            printed = _TIME.sub(lambda step: f"2026-11-30T12:30:{int(step[1]):02}Z", printed)
        return as_bytes(self.places.fill(printed))


def _pass_on(printed: bytes, emit: Callable[[str], None], *, keep_colour: bool = False) -> None:
    lines = LineSplitter(emit, bound=STDOUT_LIMIT_MIB * MIB, keep_colour=keep_colour)
    lines.feed(printed)
    lines.close()
