"""The data model of a recording.

A recording is a sequence of steps, such as a preview and then a deploy. Each step has the files of
the repository at that time, and the commands that ran with what they printed.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Self

from sluiceway.processes import Command
from sluiceway.recordings.paths import PathPlaceholders

SUFFIX = ".yaml"
MANIFEST = "recording.yaml"
"""A recording of format 1 is a directory that contains this file."""


class RecordingError(Exception):
    """A recording is missing, damaged or lacks an answer. The message never quotes tool output."""


@dataclass(frozen=True, slots=True)
class Invocation:
    """The parts of a command by which a replay recognises it, with placeholders for local paths."""

    argv: tuple[str, ...]
    cwd: str
    env: Mapping[str, str] = field(default_factory=dict)

    @classmethod
    def from_command(cls, command: Command, placeholders: PathPlaceholders) -> Self:
        return cls(
            argv=tuple(placeholders.hide(argument) for argument in command.argv),
            cwd=placeholders.hide(str(command.cwd)),
            env={name: placeholders.hide(value) for name, value in sorted(command.env.items())},
        )

    def __str__(self) -> str:
        return " ".join(self.argv)


@dataclass(frozen=True, slots=True)
class RecordedCommand:
    """One command and its result."""

    invocation: Invocation
    exit_code: int | None = 0
    """None if the tool could not be started."""
    stdout: bytes = field(default=b"", repr=False)
    stderr: bytes = field(default=b"", repr=False)
    written_files: Mapping[str, bytes] = field(default_factory=dict, repr=False)
    """What the command wrote, of the files that its scenario keeps. See ``written_files``."""


@dataclass(frozen=True, slots=True)
class RecordedStep:
    """One recorded step of a scenario."""

    name: str
    """Unique within the recording."""
    action: str
    """What Sluiceway did, such as ``preview`` or ``deploy``."""
    commands: tuple[RecordedCommand, ...] = ()
    files: Mapping[str, bytes] = field(default_factory=dict, repr=False)
    """All files of the repository during this step, by relative path."""


@dataclass(frozen=True, slots=True)
class Recording:
    """What a real tool printed for one scenario."""

    path: Path = field(compare=False)
    scenario: str
    description: str
    repository: str
    cluster: str
    """The type of cluster that it was recorded on: ``kind``, ``local`` or ``none``."""
    versions: Mapping[str, str]
    """The versions of the programs involved, by name. The recorded tool comes first."""
    steps: tuple[RecordedStep, ...]
    scenario_digest: str = ""
    """A digest of all steps of the scenario, recorded or not. Older recordings have none."""

    def step(self, name: str) -> RecordedStep:
        """Return the step with this name, or raise :class:`RecordingError`."""
        for step in self.steps:
            if step.name == name:
                return step
        names = ", ".join(step.name for step in self.steps)
        raise RecordingError(f"{self.path} has no recorded step {name!r}; it has: {names}")

    def outputs(self) -> Iterator[tuple[str, bytes]]:
        """Yield a label and the content of each stdout, stderr and written file, unless empty."""
        for step in self.steps:
            for number, command in enumerate(step.commands, 1):
                label = f"step {step.name}, command {number}"
                if command.stdout:
                    yield f"{label}, stdout", command.stdout
                if command.stderr:
                    yield f"{label}, stderr", command.stderr
                for name, content in command.written_files.items():
                    if content:
                        yield f"{label}, {name}", content


def as_text(data: bytes) -> str:
    """Decode bytes so that :func:`as_bytes` restores them, even if they are not UTF-8."""
    return data.decode("utf-8", "surrogateescape")


def as_bytes(text: str) -> bytes:
    return text.encode("utf-8", "surrogateescape")
