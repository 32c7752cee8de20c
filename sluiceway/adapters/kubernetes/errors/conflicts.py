"""Parses the conflict error of a server-side apply: which field managers own which fields.

The error has one of two forms, depending on how many fields conflict::

    conflict with "hpa" using apps/v1: .spec.replicas

    conflicts with "kubectl-edit" using v1:
    - .data.a
    - .data.b
"""

import re
from collections.abc import Iterable

from sluiceway.adapters.kubernetes.errors.table import KEYS, NAME
from sluiceway.model.paths import write_path
from sluiceway.model.text import join_names

# The patterns are compiled on first use, because most runs have no conflict.
_MANAGER_LINE = (
    # A manager whose name is not safe to show is matched, but not captured.
    rf'conflicts? with "(?:(?P<manager>{NAME})|[^"\n]{{0,300}})"'
    r'(?: with subresource "[^"\n]{1,300}")?'
    r"(?: using [^\s:]{1,300})?"
    r":(?: (?P<field>\.\S{1,300}))?"
)
_FIELD_LINE = r"- (?P<item>\.[^\n]{1,300})"
_SAFE_FIELD = r"\.[A-Za-z0-9_.\[\]/=-]{1,200}"

_FLAT_MAP = r"\.(?:labels|annotations|matchLabels|nodeSelector|limits|requests)"
_CONFIG_MAP_DATA = r"^\.(?:data|binaryData)"
_KEY_WITH_DOT_OR_SLASH = r"[^\[]*[./][^\[]*"


def match_conflict_line(line: str) -> re.Match[str] | None:
    return re.fullmatch(f"{_MANAGER_LINE}|{_FIELD_LINE}", line)


def parse_conflicts(errors: Iterable[tuple[str, Iterable[str]]]) -> dict[str, str]:
    """Return the ``manager`` and ``field`` names of a reason.

    ``errors`` has the kind and the error lines of each object. The first line of another form ends
    an object's conflicts.
    """
    managers, fields = [], []
    for kind, lines in errors:
        for line in lines:
            match = match_conflict_line(line)
            if match is None:
                break
            if match["manager"]:
                managers.append(match["manager"])
            if field := _safe_field(match["field"] or match["item"] or "", kind):
                fields.append(field)

    names = {}
    if managers:
        names["manager"] = ", ".join(dict.fromkeys(managers))
    if fields:
        names["field"] = join_names(list(dict.fromkeys(fields)))
    return names


def _safe_field(field: str, kind: str) -> str:
    """Rewrite a field path of the API server as a row prints it; empty if it is unsafe to show."""
    # The key of a list item, as in `[name="web"]`, can be a value.
    field = re.sub(KEYS, "[]", field)
    if kind == "Secret" and field.startswith((".data.", ".stringData.")):
        return field.split(".")[1]
    if not re.fullmatch(_SAFE_FIELD, field):
        return ""
    return _quote_map_key(field, kind).removeprefix(".")


def _quote_map_key(field: str, kind: str) -> str:
    """Quote a key with a dot or a slash, which the API server prints like several fields."""
    flat_maps = f"{_FLAT_MAP}|{_CONFIG_MAP_DATA}" if kind == "ConfigMap" else _FLAT_MAP
    match = re.search(rf"(?:{flat_maps})\.(?P<key>{_KEY_WITH_DOT_OR_SLASH})\Z", field)
    if match is None:
        return field
    map_path = field[: match.start("key")].removesuffix(".")
    return map_path + write_path([match["key"]])
