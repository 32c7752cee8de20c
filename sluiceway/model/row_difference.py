"""Says how a fresh row differs from the approved one, for a deploy that ends as moved.

The approved row comes from a JSON report or from the dashboard's text. Whoever reads it outlines
both rows in the same way, so that only real differences remain.
"""

from collections.abc import Mapping
from dataclasses import dataclass

from sluiceway.model.text import join_names

Outline = Mapping[str, set[str]]
"""The entries of a row, such as ``update Service/shop/web``, each with its keys."""

_MAX_KEYS = 3


@dataclass(frozen=True, slots=True)
class RowDifference:
    """It is empty if the rows agree. Its strings are untrusted."""

    dropped: tuple[str, ...] = ()
    added: tuple[str, ...] = ()
    is_of_earlier_release: bool = False
    """True if the approved row can't be compared, because its release showed no effects."""


def compare_outlines(approved: Outline, fresh: Outline) -> RowDifference:
    return RowDifference(_subtract(approved, fresh), _subtract(fresh, approved))


def _subtract(outline: Outline, other: Outline) -> tuple[str, ...]:
    """List the entries that ``other`` lacks, and the keys that it lacks of the remaining ones."""
    missing = []
    for entry, keys in outline.items():
        if entry not in other:
            missing.append(entry)
        elif missing_keys := sorted(keys - other[entry]):
            missing.append(f"{entry} ({join_names(missing_keys, _MAX_KEYS)})")
    return tuple(missing)
