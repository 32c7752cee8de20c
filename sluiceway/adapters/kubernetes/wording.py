"""Words that several reasons and notes share: a failure that a preview foresees reads like one that a tool reports."""

from collections.abc import Sequence

UNUSUAL = "with an unusual name"


def listed(names: Sequence[str], most: int = 5) -> str:
    """Write names one after the other: at most ``most``, and how many more there are."""
    more = f" and {len(names) - most} more" if len(names) > most else ""
    return ", ".join(names[:most]) + more
