"""The one place where the values that an adapter hands over leave a preview's result."""

from dataclasses import replace

from sluiceway.model.changes import Change
from sluiceway.model.rows import Row


def drop_sides(row: Row) -> Row:
    """Remove the raw values from a row, so that nothing that is reported can contain them."""
    drift = None if row.drift is None else _without_sides(row.drift)
    return replace(row, changes=_without_sides(row.changes), drift=drift)


def _without_sides(changes: tuple[Change, ...]) -> tuple[Change, ...]:
    return tuple(
        change if change.sides is None else replace(change, sides=None) for change in changes
    )
