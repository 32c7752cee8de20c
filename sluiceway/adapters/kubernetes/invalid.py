"""Which fields of an object the API server refuses as invalid."""

import re
from collections.abc import Mapping
from itertools import takewhile

from sluiceway.adapters.kubernetes.errors.quoted_values import Quoted
from sluiceway.adapters.kubernetes.errors.table import Match
from sluiceway.adapters.kubernetes.refusals import INVALID
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.job_log.masking import without

_FIELD = (
    r"([A-Za-z](?:[A-Za-z0-9_./-]|\[[^\[\]]{0,400}+\]){0,300}+): "
    r"(?:(?:Invalid|Required|Unsupported|Duplicate) value|Forbidden|Not found|Too (?:long|short|many|few))"
)


def with_fields(match: Match) -> Mapping[str, str]:
    """Return the names of a match, and of an invalid object its fields: an index stays, a key is cut to ``[]``."""
    if match.pattern is not INVALID:
        return match.names
    fields = [re.sub(r"\[(?!\d{1,3}\])[^\]]*\]", "[]", field) for field in _written(match.rest)]
    if match.names["kind"] == "Secret":
        fields = [re.sub(r"^(data|stringData)\b.*", r"\1", field) for field in fields]
    return {**match.names, "field": listed(sorted(set(fields)))} if fields else match.names


def _written(said: str) -> list[str]:
    """Return the paths in what follows "is invalid": one, several in brackets, or one in each line."""
    first, *lines = said.split("\n")
    if first.startswith(": ["):
        own = without(first, Quoted()(first) or ()).partition('" is invalid')[0]  # helm goes on with the next object
        return re.findall(rf"(?:^: \[|, ){_FIELD}", own)
    causes = takewhile(lambda line: line.startswith("* "), lines) if first.strip() == ":" else [first]
    return [found[1] for cause in causes if (found := re.match(rf"[:*] {_FIELD}", cause))]
