"""Tables of known errors: patterns over a tool's stderr, each with our own words for it.

``cluster.yaml`` explains the format. A pattern is matched only where the tool's own error begins, and only what its
groups capture is ever shown: the rest of the text may hold values.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cache, cached_property
from itertools import takewhile
from pathlib import Path
from typing import Any

from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.errors.quoted_values import QuotedValues
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.job_log.masking import apply_gaps
from sluiceway.model.reasons import Detail

NAME = r"[A-Za-z0-9][A-Za-z0-9.:_-]{0,252}"
"""The name of an object, a kind or a manager that is safe to show."""

KEYS = r'\[(?:[^\]"\n]|"(?:[^"\\\n]|\\.)*")*\]'
"""How a field path names an item of a list (``[name="web"]``). The key can be a value, and is never shown."""

LOGIN_FAILED = (
    r"getting credentials: exec: executable [^\n]{1,1000} failed with exit code -?\d+[^\n]*+\s*+\Z"
)
"""How stderr ends where a login program failed. Its own words come first, and may look like the tool's error."""

_SHARED = Path(__file__).with_name("cluster.yaml")
_PART = r"(?<!\(\?P)<([a-z ]+)>"
_PLACEHOLDER = r"\{(\w+)\}"
_INVALID_FIELD = (
    r"([A-Za-z](?:[A-Za-z0-9_./-]|\[[^\[\]]{0,400}+\]){0,300}+): "
    r"(?:(?:Invalid|Required|Unsupported|Duplicate) value|Forbidden|Not found|Too (?:long|short|many|few))"
)


@dataclass(frozen=True, slots=True)
class KnownError:
    """One entry of a table, with the parts of its ``pattern`` filled in."""

    id: str
    pattern: str
    what: str = ""
    next: str = ""
    detail: Detail | None = None
    next_by_kind: Mapping[str, str] = field(default_factory=dict)
    state: str | None = None

    def next_step(self, kind: str | None) -> str:
        """Return the next step for an object of that kind."""
        more = self.next_by_kind.get(kind or "other", self.next_by_kind.get("other"))
        return f"{self.next} {more}" if more else self.next


@dataclass(frozen=True, slots=True)
class Match:
    """The entry that matched, the names that it captured, and the text behind them."""

    entry: KnownError
    names: Mapping[str, str]
    rest: str = field(repr=False)


class ErrorTables:
    """The tables of one tool, over those that the tools share. Nothing is read until the first error."""

    def __init__(self, file: Path, parts: Mapping[str, str]) -> None:
        self._file = file
        self._parts = {"name": NAME, "keys": KEYS, **parts}

    @cached_property
    def phrases(self) -> Mapping[str, list[str]]:
        """The texts that a placeholder may stand for where it is no captured name, best first."""
        return {**_read(_SHARED)["phrases"], **_read(self._file).get("phrases", {})}

    @cached_property
    def tables(self) -> Mapping[str, list[KnownError]]:
        """The entries of each table, in the order in which they are tried."""
        written = {**_read(_SHARED), **_read(self._file)}
        parts = {**self._parts, **_read(_SHARED)["parts"], **written["parts"]}

        def expanded(pattern: str | list[str]) -> str:
            return re.sub(_PART, lambda part: expanded(parts[part[1]]), "".join(pattern))

        def entries(table: str) -> Iterator[KnownError]:
            for entry in written[table]:
                if "include" in entry:
                    yield from entries(entry["include"])
                else:
                    yield KnownError(**{**entry, "pattern": expanded(entry["pattern"])})

        return {
            table: list(entries(table)) for table in written if table not in ("parts", "phrases")
        }

    def __getitem__(self, name: str) -> KnownError:
        """Return an entry of ``errors`` by its id: for code that foresees that error, or can say more about it."""
        return {entry.id: entry for entry in self.tables["errors"]}[name]

    def match(self, text: str, table: str = "errors") -> Match | None:
        """Return the first entry of a table that matches at the start of ``text``."""
        for entry in self.tables[table]:
            if found := re.match(entry.pattern, text, re.MULTILINE):
                names = {
                    key: re.sub(KEYS, "[]", value)
                    for key, value in found.groupdict().items()
                    if value
                }
                rest = text[found.end() :]
                if entry.id == "invalid" and (
                    fields := _invalid_fields(rest, secret=names["kind"] == "Secret")
                ):
                    names["field"] = listed(fields)
                return Match(entry, names, rest)
        return None

    def what(self, entry: KnownError, names: Mapping[str, str]) -> str:
        """Return what an entry says happened, with its placeholders filled from ``names``."""

        def filled(placeholder: re.Match[str]) -> str:
            if placeholder[1] in names:
                return names[placeholder[1]]
            texts = self.phrases.get(placeholder[1], ())
            return next(
                (it for it in texts if names.keys() >= {*re.findall(_PLACEHOLDER, it)}), "?"
            ).format_map(names)

        return re.sub(_PLACEHOLDER, filled, entry.what)


@cache
def _read(file: Path) -> Any:
    return goyaml.load(file.read_text(encoding="utf-8"))


def _invalid_fields(rest: str, *, secret: bool) -> list[str]:
    """Return the fields that follow "is invalid": one, several in brackets, or one in each line.

    An index stays, a key is cut to ``[]``, and the fields of a Secret stop at its data.
    """
    first, *lines = rest.split("\n")
    if first.startswith(": ["):
        own = apply_gaps(first, QuotedValues()(first) or ()).partition('" is invalid')[
            0
        ]  # helm goes on with the next object
        fields = re.findall(rf"(?:^: \[|, ){_INVALID_FIELD}", own)
    else:
        causes = (
            takewhile(lambda line: line.startswith("* "), lines)
            if first.strip() == ":"
            else [first]
        )
        fields = [
            found[1] for cause in causes if (found := re.match(rf"[:*] {_INVALID_FIELD}", cause))
        ]
    fields = [re.sub(r"\[(?!\d{1,3}\])[^\]]*\]", "[]", it) for it in fields]
    return sorted({re.sub(r"^(data|stringData)\b.*", r"\1", it) if secret else it for it in fields})
