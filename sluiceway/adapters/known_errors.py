"""The table of the errors that an adapter explains: a YAML list of :class:`KnownError`, tried in its order."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

import yaml

from sluiceway.model.reasons import Detail, Kind, Reason
from sluiceway.model.results import Failure


@dataclass(frozen=True, slots=True)
class KnownError:
    """One entry. ``pattern`` is matched at the start of an error's text, of which only its named groups are shown."""

    id: str
    pattern: str
    what: str
    next: str
    kind: Kind = "tool-error"
    detail: Detail | None = None
    commands: Sequence[str] = ()
    """The commands that it holds for; all, if there are none."""
    moved: bool = False
    """A deploy ends as moved, unless it has changed something."""
    noted: bool = False
    """Where it is not the first error, it is a note on the row."""
    names: Mapping[str, str] = field(default_factory=dict)
    """Names that its reason always has."""

    def failure(
        self, said: str, command: str, names: Mapping[str, str], words: Mapping[str, str]
    ) -> Failure | None:
        """Return the failure if this is what a command ``said``.

        The reason has ``names`` and those that the pattern finds. Its placeholders stand for these, or for ``words``.
        """
        found = (
            re.match(self.pattern, said, re.DOTALL)
            if command in (self.commands or (command,))
            else None
        )
        if found is None:
            return None
        names = {
            **self.names,
            **names,
            **{key: name for key, name in found.groupdict().items() if name},
        }
        what, step = (text.format_map({**words, **names}) for text in (self.what, self.next))
        return Failure(
            Reason(self.kind, what, step, detail=self.detail, names=names), moved=self.moved
        )


@cache
def known_errors(beside: str) -> tuple[KnownError, ...]:
    """Return the entries of the ``errors.yaml`` beside a module's file."""
    entries = yaml.safe_load(Path(beside).with_name("errors.yaml").read_text("utf-8"))
    return tuple(KnownError(**entry) for entry in entries)
