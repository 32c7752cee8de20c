"""Fields that the cluster dropped in a deploy: helm only warns of them, unless it applies server-side."""

import re
from collections.abc import Iterator

from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.order import sorted_unique

_UNKNOWN = re.compile(r'\bunknown field \\?"([A-Za-z0-9_.\[\]/-]{1,200})\\?"')


def dropped_fields(stderr: str) -> Iterator[str]:
    """Name them, from what a deploy that went well wrote. The warnings name no object."""
    fields = sorted_unique(_UNKNOWN.findall(stderr))
    if fields:
        yield f"the cluster dropped fields that it does not know, although the release has them: {listed(fields)}"
