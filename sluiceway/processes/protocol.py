"""The ``Runner`` protocol, and the command and outcome it speaks of."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal, Protocol

from sluiceway.job_log.masking import Gap

End = Literal["exited", "not-started", "timed-out", "too-large", "interrupted"]

Sieve = Callable[[str], Sequence[Gap] | None]
"""Gets the lines of one command's stderr in their order, and tells what of each is left out; None for all of it."""

STDOUT_LIMIT_MIB = 128
"""At most this much of a tool's stdout is kept; more is a failure."""


@dataclass(frozen=True, slots=True)
class Command:
    """One tool command, as an adapter asks for it. There is no shell, and stdin is empty.

    ``env`` holds what the adapter adds to the environment, ``without`` the variables it takes out (a name, or a
    prefix that ends in ``*``). ``placeholders`` name private paths (``{"<set>": "/…/manifests.yaml"}``), so that a
    recording holds the placeholder instead. ``shown`` lets stdout go to the person, live, as well as to the outcome.
    ``writes`` marks a command that changes the cluster: it gets a longer grace when it has to be ended.
    ``answers`` are lines of stderr that answer what was asked (``not found``) and tell of no trouble, or how they begin
    (ending in ``*``): the outcome holds them, the job log does not. Behind one of ``cut`` a line of stderr may hold a
    value that nobody can know beforehand: the rest of the line is not relayed. Behind a line with one of ``cut_all``
    nothing more is. ``tried`` says that another command stands in where this one fails: none of its stderr is relayed.
    ``newer`` are the last words of ``argv`` that older recordings of the command lack: a replay of one goes without.
    Where it is all of them those lack the command, which then ends well and says nothing.
    ``formerly`` is the ``argv`` by which older recordings have the command, where a word of it was another.
    ``sieve`` makes, for each run, what finds the values that no fixed text announces.
    ``tuning`` are variables that change only the speed: those of the person go first, and no recording holds them.
    ``originals`` say, by the path of a private copy, what it is a copy of: the job log and recordings name that.
    A line of stderr with one of ``chatter`` in it is not relayed. ``watch`` gets each line of stdout as it comes.
    A ``patient`` command that is to end is not killed while it still prints: its grace counts from its last output.
    """

    argv: tuple[str, ...]
    cwd: Path
    env: Mapping[str, str] = field(default_factory=dict)
    without: tuple[str, ...] = ()
    placeholders: Mapping[str, str] = field(default_factory=dict)
    shown: bool = False
    writes: bool = False
    answers: frozenset[str] = frozenset()
    cut: tuple[str, ...] = ()
    cut_all: tuple[str, ...] = ()
    tried: bool = False
    newer: tuple[str, ...] = ()
    sieve: Callable[[], Sieve] | None = None
    tuning: Mapping[str, str] = field(default_factory=dict)
    originals: Mapping[str, str] = field(default_factory=dict)
    chatter: tuple[str, ...] = ()
    formerly: tuple[str, ...] = ()
    watch: Callable[[str], None] | None = None
    patient: bool = False


def with_originals(text: str, originals: Mapping[str, str]) -> str:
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
