"""The ``Runner`` protocol, and the command and outcome it speaks of."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal, Protocol

from sluiceway.job_log.gaps import Gap

End = Literal["exited", "not-started", "timed-out", "too-large", "interrupted"]

Sieve = Callable[[str], Sequence[Gap] | None]
"""Gets the lines of one command's stderr in their order, and tells what of each is left out; None for all of it."""

STDOUT_LIMIT_MIB = 128
"""At most this much of a tool's stdout is kept; more is a failure."""

APPENDED_FILE_MARKER = b"\n==> file <==\n"
"""Precedes each of a command's ``appended`` files in its stdout."""


@dataclass(frozen=True, slots=True)
class Command:
    """One tool command, as an adapter asks for it. There is no shell, and stdin is empty."""

    argv: tuple[str, ...]
    cwd: Path
    env: Mapping[str, str] = field(default_factory=dict)
    """Variables that are added to the environment."""
    without: tuple[str, ...] = ()
    """Variables that are taken out of it: names, or prefixes that end in ``*``."""
    placeholders: Mapping[str, str] = field(default_factory=dict)
    """What a recording holds in the place of private paths: ``{"<set>": "/…/manifests.yaml"}``."""
    shown: bool = False
    """Whether stdout goes to the person too, live."""
    writes: bool = False
    """Whether it changes the cluster: it then gets a longer grace when it has to be ended."""
    answers: frozenset[str] = frozenset()
    """Lines of stderr (or prefixes that end in ``*``) that are answers, such as ``not found``: never relayed."""
    cut: tuple[str, ...] = ()
    """Texts behind which a line of stderr may hold a value: the rest of the line is not relayed."""
    cut_all: tuple[str, ...] = ()
    """Texts behind which nothing more of stderr is relayed."""
    tried: bool = False
    """Whether another command stands in where this one fails: none of its stderr is relayed."""
    tried_above: int | None = None
    """The exit code above which it counts as ``tried``, if stdout is empty. Its stderr waits until it ends."""
    newer: tuple[str, ...] = ()
    """The last words of ``argv`` that older recordings lack. If all, their replay succeeds with no output."""
    sieve: Callable[[], Sieve] | None = None
    """Makes, for each run, what finds the values in stderr that no fixed text announces."""
    tuning: Mapping[str, str] = field(default_factory=dict)
    """Variables that change only the speed: the person's own go first, and no recording holds them."""
    originals: Mapping[str, str] = field(default_factory=dict)
    """By the path of a private copy, what it is a copy of: the job log and recordings name that."""
    chatter: tuple[str, ...] = ()
    """A line of stderr that holds one of these is not relayed."""
    formerly: tuple[str, ...] = ()
    """The ``argv`` that older recordings have for this command."""
    watch: Callable[[str], None] | None = None
    """Gets each line of stdout as it comes."""
    patient: bool = False
    """Whether its grace counts from its last output, so that it is not killed while it still prints."""
    seconds: float | None = None
    """A time limit of its own, within the runner's."""
    look: int = 0
    """Of a command that polls, which round it belongs to, from 1. A recording keeps only the last round."""
    appended: tuple[Path, ...] = ()
    """Files that the tool writes. Each is added to stdout after a marker, so that recordings hold it too."""
    crash_code: int | None = None
    """The exit code of a crash, after which the processes that the tool left behind are ended."""
    former_env: Mapping[str, str] | None = None
    """The ``env`` that older recordings have with ``formerly``, if it differs."""

    def is_given_up(self, outcome: "Outcome") -> bool:
        """Tell whether the command ended with an exit code above ``tried_above``, and nothing on stdout."""
        code = outcome.exit_code if outcome.ended == "exited" and not outcome.stdout else None
        return self.tried_above is not None and code is not None and code > self.tried_above


def replace_private_copies(text: str, originals: Mapping[str, str]) -> str:
    """Return ``text`` with the original in the place of each private copy (:class:`Command`)."""
    for copy, original in originals.items():
        text = text.replace(f"{copy}/", f"{original.rstrip('/')}/").replace(copy, original)
    return text


@dataclass(frozen=True, slots=True)
class Outcome:
    """How a command ended. ``stdout`` and ``stderr`` may hold values: they stay in the adapter, out of every ``repr``.

    ``exit_code`` is None when the tool never started; a tool ended by a signal has minus its number.
    ``limit`` is the time limit in minutes that ran out, with ``timed-out`` only.
    ``replayed``: a recording answered, so no file that the tool writes is there.
    """

    ended: End
    exit_code: int | None = None
    stdout: bytes = field(default=b"", repr=False)
    stderr: str = field(default="", repr=False)
    limit: float | None = None
    replayed: bool = field(default=False, compare=False)


class Running(Protocol):
    """A command that was started. What it writes to stderr is relayed from the first :meth:`wait` on.

    So whoever runs commands side by side can learn from one which values another must not print; of one that is given
    up, because another failed, nothing is relayed.
    """

    def wait(self) -> Outcome:
        """Wait until the command ended, within its runner's time limit, and return how."""
        ...


class Runner(Protocol):
    """Runs the commands of one stack, in its environment and within its time limit."""

    def start(self, command: Command) -> Running:
        """Start ``command`` and return at once; commands are started in the order of these calls."""
        ...

    def run(self, command: Command) -> Outcome:
        """Start ``command`` and wait for it."""
        ...
