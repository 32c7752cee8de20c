"""Reads the conflict error of a server-side apply: which field managers hold which fields."""

import re
from collections.abc import Iterable
from itertools import takewhile

from sluiceway.adapters.kubernetes.errors.table import KEYS, NAME
from sluiceway.model.paths import write_path
from sluiceway.model.text import join_names

_LINE = (
    rf'conflicts? with "(?:(?P<manager>{NAME})|[^"\n]{{0,300}})"(?: with subresource "[^"\n]{{1,300}}")?'
    r"(?: using [^\s:]{1,300})?:(?: (?P<field>\.\S{1,300}))?|- (?P<item>\.[^\n]{1,300})"
)
"""A manager, with its field where it has only one; or one field of a list below a manager."""

_FLAT_MAP = r"\.(?:labels|annotations|matchLabels|nodeSelector|limits|requests)"


def match_conflict_line(line: str) -> re.Match[str] | None:
    """Match a line of a conflict error."""
    return re.fullmatch(_LINE, line)


def parse_conflicts(objects: Iterable[tuple[str, Iterable[str]]]) -> dict[str, str]:
    """Return the names for a reason, from the kind and the lines of each object; the first other line ends those.

    The fields of a Secret stop at its data. The key of a list item (``[name="web"]``) can be a value, and is cut.
    """
    managers: dict[str, None] = {}
    fields: dict[str, None] = {}
    for kind, lines in objects:
        for found in filter(None, takewhile(bool, map(match_conflict_line, lines))):
            if found["manager"]:
                managers[found["manager"]] = None
            field = re.sub(KEYS, "[]", found["field"] or found["item"] or "")
            if kind == "Secret" and field.startswith((".data.", ".stringData.")):
                field = "." + field.split(".")[1]
            if re.fullmatch(r"\.[A-Za-z0-9_.\[\]/=-]{1,200}", field):
                fields[_as_on_a_row(field, kind)] = None
    names = {"manager": ", ".join(managers), "field": join_names(list(fields))}
    return {key: name for key, name in names.items() if name}


def _as_on_a_row(field: str, kind: str) -> str:
    """Quote a key with a dot or a slash, which the API server writes like several names."""
    maps = rf"{_FLAT_MAP}|^\.(?:data|binaryData)" if kind == "ConfigMap" else _FLAT_MAP
    return re.sub(
        rf"({maps})\.([^\[]*[./][^\[]*)\Z",
        lambda key: key[1] + write_path([key[2]]),
        field,
        count=1,
    )[1:]
