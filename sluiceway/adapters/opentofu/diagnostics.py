"""Parses diagnostics, which is what the tools call their errors and warnings."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from sluiceway.adapters.json_trees import Tree, as_mapping, as_string, get_child

# Captures the severity and the summary. `Error refreshing state` has no colon after the severity.
_HEADING = re.compile(r"^(Error|Warning)(?:: | (?=refreshing state))(.*)\n?", re.MULTILINE)
_LOCATION = re.compile(r"^  on (.{1,300}?) line ([0-9]{1,9})\b", re.MULTILINE)


@dataclass(frozen=True, slots=True)
class Diagnostic:
    """An error or a warning of the tool. ``summary`` and ``detail`` may contain values."""

    severity: str
    summary: str = field(repr=False)
    detail: str = field(default="", repr=False)
    address: str = ""
    file: str = ""
    line: str = ""
    function: str = ""
    """The function whose call failed."""

    @property
    def text(self) -> str:
        """The summary and the detail, separated by a line break."""
        return f"{self.summary}\n{self.detail}"


def parse_json_diagnostic(diagnostic: Tree) -> Diagnostic:
    """Parse the ``diagnostic`` object of a message that a command with ``-json`` printed."""
    source_range = as_mapping(diagnostic.get("range"))
    function_call = get_child(diagnostic.get("snippet"), "function_call")
    return Diagnostic(
        severity=as_string(diagnostic.get("severity")),
        summary=as_string(diagnostic.get("summary")),
        detail=as_string(diagnostic.get("detail")),
        address=as_string(diagnostic.get("address")),
        file=as_string(source_range.get("filename")),
        line=as_string(get_child(source_range.get("start"), "line")),
        function=as_string(get_child(function_call, "called_as")),
    )


def parse_plain_diagnostics(stderr: str) -> Iterator[Diagnostic]:
    """Parse the stderr of a command without ``-json``, joining the lines that the tool wrapped."""
    # After the text before the first heading, each diagnostic is split into three parts.
    _, *parts = _HEADING.split(stderr)
    for severity, summary, body in zip(parts[::3], parts[1::3], parts[2::3], strict=True):
        location = _LOCATION.search(body)
        file, line = location.groups() if location else ("", "")
        detail = " ".join(body.split())
        yield Diagnostic(severity.lower(), summary, detail, file=file, line=line)
