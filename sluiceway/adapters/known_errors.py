"""Loads an adapter's ``errors.yaml``: the errors of a tool that Sluiceway explains.

A tool's error can quote secrets, so a reason never repeats it. Instead, a pattern recognises the
error, and the reason is written in our own words with only the names that the pattern captures.

Each key of the file names a table, which is a list of entries. The main table is ``errors``. The
first entry that matches is used, so narrow patterns come first. ``- include: NAME`` inserts
another table. An entry has these keys:

    id            Becomes ``Reason.id``. Code and tests use it, and users never see it.
    pattern       A regular expression, or a list of pieces that are joined. It is matched at the
                  start of the error, with ``re.MULTILINE``. Named groups become ``Reason.names``
                  and are shown to everyone, so a group must never be able to capture a value.
    what          What happened.
    next          What the user can do about it.
    next_by_kind  A sentence to add to ``next``, by the captured ``kind``. The default is ``other``.
    kind, detail  As in ``Reason``. The default kind is ``tool-error``.
    names         Names that the reason always has.
    commands      The subcommands to which the entry applies. The default is all of them.
    moved         If true, a deploy ends as moved, unless it has already changed something.
    noted         If true, the error becomes a note when it is not the first one (OpenTofu).
    state         What became of the release (Helm's table ``wrappers``).

Two keys of the file are not tables:

    parts         Pieces of patterns. A pattern refers to one as ``<part>``. The part ``<anything>``
                  is built in: it skips any text, including line breaks.
    phrases       Fallbacks for placeholders. ``{name}`` in ``what`` or ``next`` is a captured name,
                  a value that the adapter supplies, or else the first alternative of the phrase
                  ``name`` whose own placeholders are all known.

Each entry needs an example of the tool's real output under ``tests/adapters/<tool>/``.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache, cached_property
from pathlib import Path
from typing import Any

import yaml

from sluiceway.model.reasons import Detail, Kind, Reason
from sluiceway.yaml_errors import FastSafeLoader

_BUILT_IN_PARTS = {"anything": r"(?s:.*?)"}

# `<part>`, but not the `<name>` of a named group.
_PART_REFERENCE = r"(?<!\(\?P)<([a-z ]+)>"
_PLACEHOLDER = r"\{(\w+)\}"


@dataclass(frozen=True, slots=True)
class KnownError:
    """One entry of a table, with the parts of its pattern expanded."""

    id: str
    pattern: str
    what: str = ""
    next: str = ""
    next_by_kind: Mapping[str, str] = field(default_factory=dict)
    kind: Kind = "tool-error"
    detail: Detail | None = None
    names: Mapping[str, str] = field(default_factory=dict)
    commands: Sequence[str] = ()
    moved: bool = False
    noted: bool = False
    state: str | None = None
    phrases: Mapping[str, Sequence[str]] = field(default_factory=dict, repr=False)

    def match(self, text: str, command: str = "") -> "Match | None":
        """Match the start of ``text``, an error of the subcommand ``command``."""
        if self.commands and command not in self.commands:
            return None
        match = re.match(self.pattern, text, re.MULTILINE)
        if match is None:
            return None
        names = {key: name for key, name in match.groupdict().items() if name}
        return Match(self, names, text[match.end() :])

    def format_what(self, values: Mapping[str, str] | None = None) -> str:
        return self._fill_placeholders(self.what, values or {})

    def format_next_step(self, values: Mapping[str, str] | None = None) -> str:
        values = values or {}
        default = self.next_by_kind.get("other")
        addition = self.next_by_kind.get(values.get("kind", ""), default)
        template = f"{self.next} {addition}" if addition else self.next
        return self._fill_placeholders(template, values)

    def to_reason(
        self, names: Mapping[str, str], values: Mapping[str, str] | None = None
    ) -> Reason:
        """Build the reason. ``values`` fill placeholders too, but do not become its names."""
        names = {**self.names, **names}
        values = {**(values or {}), **names}
        return Reason(
            self.kind,
            self.format_what(values),
            self.format_next_step(values),
            detail=self.detail,
            names=names,
            id=self.id,
        )

    def has_placeholder(self, name: str) -> bool:
        return name in re.findall(_PLACEHOLDER, self.what)

    def _fill_placeholders(self, template: str, values: Mapping[str, str]) -> str:
        def fill(placeholder: re.Match[str]) -> str:
            name = placeholder[1]
            if name in values:
                return values[name]
            for alternative in self.phrases.get(name, ()):
                if all(needed in values for needed in re.findall(_PLACEHOLDER, alternative)):
                    return alternative.format_map(values)
            return "?"

        return re.sub(_PLACEHOLDER, fill, template)


@dataclass(frozen=True, slots=True)
class Match:
    """The entry that matched, the names that it captured, and the text after the match."""

    entry: KnownError
    names: Mapping[str, str]
    rest: str = field(repr=False)


class ErrorTables:
    """The tables of one tool. Nothing is read until the first error.

    Later ``files`` extend and override earlier ones. ``parts`` and ``phrases`` add those that are
    defined in code.
    """

    def __init__(
        self,
        *files: Path,
        parts: Mapping[str, str] | None = None,
        phrases: Mapping[str, Sequence[str]] | None = None,
    ) -> None:
        self._files = files
        self._parts = parts or {}
        self._phrases = phrases or {}

    def match(self, text: str, table: str = "errors") -> Match | None:
        """Return the match of the first entry of ``table`` that matches the start of ``text``."""
        for entry in self.tables[table]:
            if match := entry.match(text):
                return match
        return None

    def __getitem__(self, error_id: str) -> KnownError:
        """Return an entry of the table ``errors``, for code that predicts or refines that error."""
        return {entry.id: entry for entry in self.tables["errors"]}[error_id]

    @cached_property
    def tables(self) -> Mapping[str, list[KnownError]]:
        """The entries of each table, in the order in which they are tried."""
        parts: dict[str, str | list[str]] = {**_BUILT_IN_PARTS, **self._parts}
        phrases = dict(self._phrases)
        raw_tables: dict[str, list[dict[str, Any]]] = {}
        for file in self._files:
            document = dict(_load_yaml(file))
            parts |= document.pop("parts", {})
            phrases |= document.pop("phrases", {})
            raw_tables |= document

        def build_entries(table: str) -> Iterator[KnownError]:
            for raw_entry in raw_tables[table]:
                if "include" in raw_entry:
                    yield from build_entries(raw_entry["include"])
                else:
                    pattern = _expand_parts(raw_entry["pattern"], parts)
                    yield KnownError(**{**raw_entry, "pattern": pattern}, phrases=phrases)

        return {table: list(build_entries(table)) for table in raw_tables}


@cache
def _load_yaml(file: Path) -> Mapping[str, Any]:
    document: Mapping[str, Any] = yaml.load(file.read_text("utf-8"), FastSafeLoader)  # noqa: S506 - a safe loader
    return document


def _expand_parts(pattern: str | list[str], parts: Mapping[str, str | list[str]]) -> str:
    def expand(reference: re.Match[str]) -> str:
        return _expand_parts(parts[reference[1]], parts)

    return re.sub(_PART_REFERENCE, expand, "".join(pattern))
