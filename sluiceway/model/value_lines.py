"""Defines the placeholders in the lines of ``--values``, and removes those lines from a row."""

from dataclasses import replace
from typing import Final

from sluiceway.model.notes import ABOUT_VALUES, get_note_id
from sluiceway.model.rows import Row

SECRET: Final = "(secret)"  # noqa: S105 - what is shown instead of one
HIDDEN: Final = "(hidden)"
"""An old value that may have been a secret when it was deployed."""
NOT_KNOWN: Final = "(known after the deploy)"
DIGEST: Final = "(a digest)"
DIGEST_CHANGES: Final = "(a digest changes)"

FOLD_SIGN: Final = "…"
"""Starts a line of a block that says what is left out."""

OPS_WITH_VALUES: Final = ("create", "update", "replace")


def without_values(row: Row) -> Row:
    """Return the row as it would be without ``--values``."""
    if not row.has_values:
        return row
    notes = tuple(note for note in row.notes if get_note_id(note) != ABOUT_VALUES)
    row = row.map_changes(lambda change: replace(change, value_lines=()))
    return replace(row, has_values=False, notes=notes)


def hides_values(row: Row) -> bool:
    """Check whether ``--values`` could show more of this row."""
    if row.has_values:
        return False
    return any(change.op in OPS_WITH_VALUES for change in row.changes_and_drift)
