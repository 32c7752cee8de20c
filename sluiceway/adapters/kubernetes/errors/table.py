"""Extends the error tables of kubectl and helm with the errors of the Kubernetes API server.

Both tools pass on the server's errors, so they share ``cluster.yaml``. Those errors quote field
paths, and the key of a list item in a path can be a value. Such keys are removed here.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import takewhile
from pathlib import Path

from sluiceway.adapters.known_errors import ErrorTables, Match
from sluiceway.adapters.kubernetes.errors.quoted_values import QuotedValues
from sluiceway.job_log.gaps import apply_gaps
from sluiceway.model.text import join_names

NAME = r"[A-Za-z0-9][A-Za-z0-9.:_-]{0,252}"
"""The name of an object, a kind or a manager that is safe to show."""

KEYS = r'\[(?:[^\]"\n]|"(?:[^"\\\n]|\\.)*")*\]'
"""The key of a list item in a field path, such as ``[name="web"]``. It is never shown."""

LOGIN_FAILED = (
    r"getting credentials: exec: executable [^\n]{1,1000} failed with exit code -?\d+[^\n]*+\s*+\Z"
)
"""The end of stderr if a login program failed. Its output comes first, and can mimic an error."""

# A field path, followed by the type of its validation error.
_INVALID_FIELD = (
    r"([A-Za-z](?>[A-Za-z0-9_./-]|\[[^\[\]]{0,400}+\]){0,300}+): "
    r"(?:(?:Invalid|Required|Unsupported|Duplicate) value|Forbidden|Not found"
    r"|Too (?:long|short|many|few))"
)
_KEY_BUT_NOT_INDEX = r"\[(?!\d{1,3}\])[^\]]*\]"


class ClusterErrorTables(ErrorTables):
    """The tables in ``file``, on top of those in ``cluster.yaml``."""

    def __init__(
        self,
        file: Path,
        parts: Mapping[str, str] | None = None,
        phrases: Mapping[str, Sequence[str]] | None = None,
    ) -> None:
        super().__init__(
            Path(__file__).with_name("cluster.yaml"),
            file,
            parts={"name": NAME, "keys": KEYS, **(parts or {})},
            phrases=phrases,
        )

    def match(self, text: str, table: str = "errors") -> Match | None:
        match = super().match(text, table)
        if match is None:
            return None

        names = {key: re.sub(KEYS, "[]", name) for key, name in match.names.items()}
        if match.entry.id == "invalid":
            fields = _parse_invalid_fields(match.rest)
            safe_fields = {_remove_keys(field, names["kind"]) for field in fields}
            if safe_fields:
                names["field"] = join_names(sorted(safe_fields))
        return replace(match, names=names)


def _parse_invalid_fields(text: str) -> list[str]:
    """Return the fields that follow "is invalid": one, several in brackets, or one per line."""
    first_line, *other_lines = text.split("\n")
    if first_line.startswith(": ["):
        unquoted = apply_gaps(first_line, QuotedValues()(first_line) or ())
        # Helm continues with the next object on the same line.
        causes_of_object = unquoted.partition('" is invalid')[0]
        return re.findall(rf"(?:^: \[|, ){_INVALID_FIELD}", causes_of_object)

    if first_line.strip() == ":":
        causes = list(takewhile(lambda line: line.startswith("* "), other_lines))
    else:
        causes = [first_line]
    matches = (re.match(rf"[:*] {_INVALID_FIELD}", cause) for cause in causes)
    return [match[1] for match in matches if match]


def _remove_keys(field: str, kind: str) -> str:
    """Replace each key in a field path with ``[]``. The path of a Secret also ends at its data."""
    field = re.sub(_KEY_BUT_NOT_INDEX, "[]", field)
    return re.sub(r"^(data|stringData)\b.*", r"\1", field) if kind == "Secret" else field
