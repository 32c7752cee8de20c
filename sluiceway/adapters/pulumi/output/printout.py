"""Splits a preview's stdout into the event log, the JSON document and the saved plan.

Only the events have every step and the stack's outputs. Only the document has the resources'
options, and only the plan shows which secrets change. Pulumi writes the log and the plan to files,
and the runner appends those to stdout so that recordings contain them.
"""

import re
from dataclasses import dataclass, field

from sluiceway.processes.protocol import APPENDED_FILE_MARKER

_DOCUMENT_START = re.compile(rb'\{\n {4}"(?:config|steps|diagnostics|duration|changeSummary)": ')
_DOCUMENT_END = b"\n}"


@dataclass(frozen=True, slots=True)
class Printout:
    """The parts of a command's stdout. A part that was not requested is None."""

    events: bytes = field(repr=False)
    document: bytes | None = field(default=None, repr=False)
    plan: bytes | None = field(default=None, repr=False)

    @classmethod
    def split(cls, stdout: bytes) -> "Printout":
        """Split the stdout of ``preview`` or ``refresh``."""
        printed, *files = stdout.rsplit(APPENDED_FILE_MARKER, 2)
        if len(files) <= 1:
            # Without an event log, Pulumi prints the events itself.
            return cls(printed, plan=files[0] if files else None)

        events, plan = files
        start = _DOCUMENT_START.search(printed)
        if start is None:
            # Drop what was printed: it could be a document in an unknown format, full of values.
            return cls(events, b"", plan)

        end = printed.rfind(_DOCUMENT_END) + len(_DOCUMENT_END)
        installer_output = printed[: start.start()]
        if installer_output:
            events = installer_output + b"\n" + events
        return cls(events, printed[start.start() : end], plan)
