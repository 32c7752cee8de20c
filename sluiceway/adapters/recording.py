"""What an adapter declares so that its tool can be recorded. Only the recorder reads it.

Patterns are regular expressions, in which ``^`` and ``$`` match at each line. The value that a pattern finds is its
first group that matched, or else the whole match.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal, Protocol, runtime_checkable

__all__ = ["AnyOrder", "Fixed", "HasRecordingRules", "Numbered", "RecordingRules"]


@dataclass(frozen=True, slots=True)
class Numbered:
    """A stand-in for ids: ``<name-1>``, ``<name-2>`` and so on, the same number for the same value.

    ``text`` is another spelling, a format string with ``{n}`` for the number.
    """

    name: str
    pattern: str
    text: str | None = None


@dataclass(frozen=True, slots=True)
class Fixed:
    """A stand-in for times and durations, which are equal only by chance: ``<name>`` or ``text`` for every value."""

    name: str
    pattern: str
    text: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class AnyOrder:
    """Lines or JSON items that a tool prints in any order, and that a recording holds sorted.

    ``command`` is searched in the command line; ``stream`` is None for both. Each match of ``lines``, widened to whole
    lines, is one message, and messages that follow each other are sorted. Those in which ``group`` finds the same
    value stay together, in the order they were printed.

    With ``items`` no lines are sorted, but the items of each JSON array or object that opens where a match ends.
    """

    command: str = ""
    stream: Literal["stdout", "stderr"] | None = None
    lines: str = ""
    group: str | None = None
    items: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordingRules:
    """How a tool is started for a recording, and what differs between two runs of it."""

    stand_ins: Sequence[Numbered | Fixed] = ()
    """Where two find the same text, the first one wins."""
    order: Sequence[AnyOrder] = ()
    unordered_commands: Sequence[str] = ()
    """Patterns of the command lines that the adapter starts in any order."""
    constants: Sequence[str] = ()
    """Patterns of what only looks volatile, such as a build date."""
    kubernetes: bool = False
    """Whether the stand-ins of kubectl and Helm apply too, after the declared ones."""
    program: str | None = None
    """The executable, where it has another name than the adapter."""
    environment: Mapping[str, str] = field(default_factory=dict)
    """Variables for the tool. ``<state>`` in a value is a directory that lasts from step to step."""
    state_files: Sequence[str] = ()
    """Globs of what the tool writes into the repo and must find again in the next step."""


@runtime_checkable
class HasRecordingRules(Protocol):
    """An adapter that declares how its tool is recorded. Without it, the stand-ins of kubectl and Helm apply."""

    def recording_rules(self) -> RecordingRules:
        """Return the rules. Import them inside this method, so that no job loads them."""
        ...
