"""Splits a preview's stdout into its three parts: the event log, the JSON document and the saved plan.

Only the events have every step and the stack's outputs, only the document has the resources' options, and only the plan
tells which secrets change. The runner appends the two files to stdout.
"""

import re
from dataclasses import dataclass, field

from sluiceway.processes.protocol import APPENDED_FILE_MARKER

_DOCUMENT = re.compile(rb'\{\n {4}"(?:config|steps|diagnostics|duration|changeSummary)": ')


@dataclass(frozen=True, slots=True)
class Printout:
    """The parts of a command's stdout. A part that the command was not asked for is None."""

    events: bytes = field(repr=False)
    document: bytes | None = field(default=None, repr=False)
    plan: bytes | None = field(default=None, repr=False)

    @classmethod
    def of(cls, stdout: bytes) -> "Printout":
        """Split the stdout of ``preview`` or ``refresh``. Without an event log, the events are on stdout itself."""
        printed, *files = stdout.rsplit(APPENDED_FILE_MARKER, 2)
        if len(files) <= 1:
            return cls(printed, plan=files[0] if files else None)
        events, plan = files
        start = _DOCUMENT.search(printed)
        if start is None:
            # Whatever was printed instead may be a document of another form, full of values.
            return cls(events, b"", plan)
        installer_output = printed[: start.start()]
        document = printed[start.start() : printed.rfind(b"\n}") + 2]
        return cls(
            installer_output + b"\n" + events if installer_output else events, document, plan
        )
