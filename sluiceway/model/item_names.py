"""The name of a list item is the value of one of its fields. Where that is known to be a secret, a row hides it."""

import re
from collections.abc import Callable
from dataclasses import replace

from sluiceway.model.changes import Change, Edit
from sluiceway.model.rows import Row

BRACKET = r'\[(?:"(?:\\"|[^"])*+"?|[^\]])*+\]?'
"""An index, the name of an item or a quoted key in a written path."""


def without_secrets(row: Row, holds_secret: Callable[[str], bool]) -> Row:
    """Return ``row`` with ``[***]`` for each name that holds a secret, unless the object's address shows it."""
    return replace(
        row,
        changes=tuple(_change(it, holds_secret) for it in row.changes),
        drift=row.drift and tuple(_change(it, holds_secret) for it in row.drift),
        reason=row.reason and replace(row.reason, what=_hidden(row.reason.what, "", holds_secret)),
        notes=tuple(_hidden(note, note.partition(": ")[0].partition("[")[0], holds_secret) for note in row.notes),
    )


def _change(change: Change, holds_secret: Callable[[str], bool]) -> Change:
    def edit(it: Edit) -> Edit:
        values = tuple(replace(value, path=_hidden(value.path, change.address, holds_secret)) for value in it.values)
        return replace(it, path=_hidden(it.path, change.address, holds_secret), values=values)

    holders = tuple(replace(held, edits=tuple(map(edit, held.edits))) for held in change.holders)
    return replace(change, edits=tuple(map(edit, change.edits)), holders=holders)


def _hidden(text: str, address: str, holds_secret: Callable[[str], bool]) -> str:
    def step(found: re.Match[str]) -> str:
        name = found[0][1:-1]
        is_open = name.startswith('"') or name.isdigit() or name in address
        return found[0] if is_open or not holds_secret(name) else "[***]"

    return re.sub(BRACKET, step, text)
