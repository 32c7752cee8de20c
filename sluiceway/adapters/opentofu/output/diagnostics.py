"""The errors and warnings of the tools, read from their JSON messages or from plain text."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from sluiceway.adapters.json_trees import as_mapping, as_string, get_child

_PLAIN = re.compile(r"^(Error|Warning)(?:: | (?=refreshing state))(.*)\n?", re.MULTILINE)
_PLAIN_PLACE = re.compile(r"^  on (.{1,300}?) line ([0-9]{1,9})\b", re.MULTILINE)


@dataclass(frozen=True, slots=True)
class Diagnostic:
    """An error or a warning of the tool. ``summary`` and ``detail`` may hold values."""

    severity: str
    summary: str = field(repr=False)
    detail: str = field(default="", repr=False)
    address: str = ""
    file: str = ""
    line: str = ""
    function: str = ""
    """The function whose call failed."""


def json_diagnostic(said: dict[str, Any]) -> Diagnostic:
    """Return the diagnostic of a message of ``-json``."""
    place = as_mapping(said.get("range"))
    severity, summary, detail, address = (
        as_string(said.get(key)) for key in ("severity", "summary", "detail", "address")
    )
    file, line = (
        as_string(place.get("filename")),
        as_string(as_mapping(place.get("start")).get("line")),
    )
    function = as_string(get_child(get_child(said.get("snippet"), "function_call"), "called_as"))
    return Diagnostic(severity, summary, detail, address, file, line, function)


def plain_diagnostics(stderr: str) -> Iterator[Diagnostic]:
    """Yield the diagnostics of a command without ``-json``, their lines joined where the tool wrapped them."""
    _, *parts = _PLAIN.split(stderr)
    for severity, summary, rest in zip(parts[::3], parts[1::3], parts[2::3], strict=True):
        place = _PLAIN_PLACE.search(rest)
        file, line = place.groups() if place else ("", "")
        yield Diagnostic(severity.lower(), summary, " ".join(rest.split()), "", file, line)
