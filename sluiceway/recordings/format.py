"""What a recording holds, as values."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.processes import Command
from sluiceway.recordings.paths import PathPlaceholders

SUFFIX = ".yaml"
MANIFEST = "recording.yaml"
"""The file that makes a directory a recording of format 1."""


class RecordingError(Exception):
    """A recording that is missing, damaged, or does not hold what was asked of it. Its text holds names only."""


@dataclass(frozen=True, slots=True)
class Invocation:
    """A command with placeholders for every private path: what a recorded one must equal."""

    argv: tuple[str, ...]
    cwd: str
    env: Mapping[str, str] = field(default_factory=dict)

    @classmethod
    def from_command(cls, command: Command, places: PathPlaceholders) -> "Invocation":
        """Return ``command`` as a recording holds it."""
        return cls(
            tuple(places.hide(word) for word in command.argv),
            places.hide(str(command.cwd)),
            {name: places.hide(value) for name, value in sorted(command.env.items())},
        )

    def __str__(self) -> str:
        return " ".join(self.argv)


@dataclass(frozen=True, slots=True)
class RecordedCommand:
    """One command and how it ended. ``exit_code`` is None when the tool could not be started."""

    invocation: Invocation
    exit_code: int | None = 0
    stdout: bytes = field(default=b"", repr=False)
    stderr: bytes = field(default=b"", repr=False)


@dataclass(frozen=True, slots=True)
class RecordedStep:
    """One recorded step of a scenario. ``does`` is its kind (``preview``), ``name`` is unique in the recording.

    ``files`` are all files of the repository as the step saw them, by relative path.
    """

    name: str
    action: str
    commands: tuple[RecordedCommand, ...] = ()
    files: Mapping[str, bytes] = field(default_factory=dict, repr=False)


@dataclass(frozen=True, slots=True)
class Recording:
    """What a real tool printed for one scenario.

    ``cluster`` is the kind of cluster that made it (``kind``, ``local``, or ``none`` where none was needed),
    ``versions`` are those of client and server by name. ``scenario_digest`` stands for the steps of the scenario that
    was played, also those that were not recorded; older recordings have none.
    """

    path: Path = field(compare=False)
    scenario: str
    description: str
    repository: str
    cluster: str
    versions: Mapping[str, str]
    steps: tuple[RecordedStep, ...]
    scenario_digest: str = ""

    def step(self, name: str) -> RecordedStep:
        """Return the step called ``name``; raise :class:`RecordingError` that lists the steps there are."""
        for step in self.steps:
            if step.name == name:
                return step
        known = ", ".join(step.name for step in self.steps)
        raise RecordingError(f"{self.path} has no recorded step {name!r}; it has: {known}")

    def printed(self) -> Iterator[tuple[str, bytes]]:
        """Yield each text that a tool printed, after its place in words."""
        for step in self.steps:
            for number, command in enumerate(step.commands, 1):
                for stream, text in (("stdout", command.stdout), ("stderr", command.stderr)):
                    if text:
                        yield f"step {step.name}, command {number}, {stream}", text


def as_text(data: bytes) -> str:
    """Return ``data`` as text that :func:`as_bytes` turns back into it, UTF-8 or not."""
    return data.decode("utf-8", "surrogateescape")


def as_bytes(text: str) -> bytes:
    """Return the bytes that :func:`as_text` made ``text`` of."""
    return text.encode("utf-8", "surrogateescape")
