"""The interface through which adapters run tools: a ``Runner`` turns a command into an outcome."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal, Protocol

from sluiceway.job_log.gaps import Gap

End = Literal["exited", "not-started", "timed-out", "too-large", "interrupted"]

Sieve = Callable[[str], Sequence[Gap] | None]
"""Receives each line of stderr in order, and returns the parts to omit, or None to omit it all."""

STDOUT_LIMIT_MIB = 128
"""A command that prints more than this to stdout fails."""

APPENDED_FILE_MARKER = b"\n==> file <==\n"
"""Precedes each of a command's ``appended`` files in its stdout."""


@dataclass(frozen=True, slots=True)
class Command:
    """One invocation of a tool. It runs without a shell.

    To *relay* a line of stderr means to mask it and write it to the job log.
    """

    argv: tuple[str, ...]
    cwd: Path
    env: Mapping[str, str] = field(default_factory=dict)
    """Variables to add to the environment."""
    without: tuple[str, ...] = ()
    """Variables to remove from the environment: names, or prefixes that end in ``*``."""
    placeholders: Mapping[str, str] = field(default_factory=dict)
    """Names for private paths in a recording, such as ``{"<set>": "/…/manifests.yaml"}``."""
    shown: bool = False
    """Whether stdout is also shown to the user as it arrives."""
    writes: bool = False
    """Whether the command changes the target. If it must be stopped, it gets more time to exit."""
    answers: frozenset[str] = frozenset()
    """Expected lines of stderr that are not relayed: whole lines, or prefixes that end in ``*``."""
    cut: tuple[str, ...] = ()
    """Strings after which a line of stderr may contain a value. The rest of the line is omitted."""
    cut_all: tuple[str, ...] = ()
    """Strings after which all the rest of stderr is omitted."""
    tried: bool = False
    """Whether the adapter has a fallback if the command fails. Its stderr is then not relayed."""
    tried_above: int | None = None
    """A higher exit code with empty stdout counts as ``tried``. Stderr is held back until exit."""
    newer: tuple[str, ...] = ()
    """The trailing arguments that older recordings lack.

    If this is all of ``argv``, replaying such a recording succeeds with no output.
    """
    sieve: Callable[[], Sieve] | None = None
    """Creates, for each run, a filter for values in stderr that ``cut`` can't describe."""
    tuning: Mapping[str, str] = field(default_factory=dict)
    """Variables that affect only speed. The user's own values win, and recordings omit them."""
    originals: Mapping[str, str] = field(default_factory=dict)
    """Maps the path of a private copy to its original, which the job log and recordings show."""
    chatter: tuple[str, ...] = ()
    """A line of stderr that contains one of these strings is not relayed."""
    formerly: tuple[str, ...] = ()
    """The ``argv`` that this command has in older recordings."""
    watch: Callable[[str], None] | None = None
    """Receives each line of stdout as it arrives."""
    patient: bool = False
    """Whether output restarts the grace period, so that the tool is not killed while it prints."""
    seconds: float | None = None
    """A time limit for this command. The runner's limit applies too."""
    look: int = 0
    """The round of a command that polls, counted from 1. A recording keeps only the last round."""
    appended: tuple[Path, ...] = ()
    """Files that the tool writes. They are appended to stdout, so that recordings contain them."""
    crash_code: int | None = None
    """The exit code of a crash, after which the tool's remaining child processes are killed."""
    former_env: Mapping[str, str] | None = None
    """The ``env`` that goes with ``formerly``, if it differs."""
    stdin: bytes = field(default=b"", repr=False)
    """What the tool reads from stdin. It may be a secret: it is never logged or recorded."""

    def is_given_up(self, outcome: "Outcome") -> bool:
        """Check for an exit code above ``tried_above`` together with an empty stdout."""
        if self.tried_above is None or outcome.ended != "exited" or outcome.stdout:
            return False
        return outcome.exit_code is not None and outcome.exit_code > self.tried_above


@dataclass(frozen=True, slots=True)
class Outcome:
    """How a command ended. Its output may contain secrets, so it must stay inside the adapter."""

    ended: End
    exit_code: int | None = None
    """None if the tool never started. If a signal ended it, the negative number of the signal."""
    stdout: bytes = field(default=b"", repr=False)
    stderr: str = field(default="", repr=False)
    limit: float | None = None
    """The time limit in minutes, if the command timed out."""
    replayed: bool = field(default=False, compare=False)
    """Whether this comes from a recording. If so, the files that the tool writes don't exist."""


class Running(Protocol):
    """A command that was started. Its stderr is held back until the first call of :meth:`wait`.

    An adapter that runs commands concurrently can thus learn secrets from one command before the
    output of another is relayed. If it never waits for a command, that stderr is never relayed.
    """

    def wait(self) -> Outcome:
        """Wait until the command exits or reaches its time limit."""
        ...


class Runner(Protocol):
    """Runs the commands of one stack, in its environment and within its time limit."""

    def start(self, command: Command) -> Running:
        """Start a command without waiting for it. Commands start in the order of these calls."""
        ...

    def run(self, command: Command) -> Outcome:
        """Start a command and wait for it."""
        ...


def replace_private_copies(text: str, originals: Mapping[str, str]) -> str:
    """Replace the path of each private copy with its original. See ``Command.originals``."""
    for copy, original in originals.items():
        text = text.replace(f"{copy}/", f"{original.rstrip('/')}/")
        text = text.replace(copy, original)
    return text
