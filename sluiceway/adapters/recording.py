"""The rules that an adapter declares so that its tool can be recorded.

Two recordings of a scenario must be identical, but tools print ids and times, and print some lines
in any order. These rules tell the recorder what to replace with a placeholder (a stand-in) and what
to sort. Only the recorder reads them.

Patterns are regular expressions in multi-line mode. A pattern's value is its first group that
matched, or else the whole match.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal, Protocol, runtime_checkable

__all__ = ["AnyOrder", "Fixed", "HasRecordingRules", "Numbered", "RecordingRules"]


@dataclass(frozen=True, slots=True)
class Numbered:
    """Replaces ids with ``<name-1>``, ``<name-2>`` and so on. Equal values get the same number.

    ``text`` overrides the placeholder. It is a format string with ``{n}`` for the number.
    """

    name: str
    pattern: str
    text: str | None = None


@dataclass(frozen=True, slots=True)
class Fixed:
    """Replaces every match, such as a time or a duration, with ``<name>`` or with ``text``."""

    name: str
    pattern: str
    text: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class AnyOrder:
    """Sorts lines or JSON items that a tool prints in any order."""

    command: str = ""
    """A pattern that is searched for in the command line."""
    stream: Literal["stdout", "stderr"] | None = None
    """None means both streams."""
    lines: str = ""
    """Each match, widened to whole lines, is one message. Consecutive messages are sorted."""
    group: str | None = None
    """Messages in which this pattern has the same value stay together, in their original order."""
    items: str | None = None
    """Sorts the items of each JSON array or object that starts after a match, and no lines."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordingRules:
    """How a tool is started for a recording, and what differs between two runs of it."""

    stand_ins: Sequence[Numbered | Fixed] = ()
    """If two of them match the same text, the first one wins."""
    order: Sequence[AnyOrder] = ()
    unordered_commands: Sequence[str] = ()
    """Patterns of the command lines that the adapter starts in any order."""
    constants: Sequence[str] = ()
    """Patterns of values that look volatile but are not, such as a build date."""
    kubernetes: bool = False
    """Whether the stand-ins of kubectl and Helm apply too, after the declared ones."""
    program: str | None = None
    """The name of the executable, if it differs from the adapter's ``tool``."""
    environment: Mapping[str, str] = field(default_factory=dict)
    """Variables for the tool. ``<state>`` means a directory that is kept between steps."""
    state_files: Sequence[str] = ()
    """Globs of files that the tool writes into the repo and needs again in the next step."""


@runtime_checkable
class HasRecordingRules(Protocol):
    """An adapter with its own recording rules. Others get those of kubectl and Helm."""

    def recording_rules(self) -> RecordingRules:
        """Return the rules. Import them in this method, so that only the recorder loads them."""
        ...
