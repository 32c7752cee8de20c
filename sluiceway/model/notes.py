"""Notes: the sentences on a row that are not failures.

A note is a string. If code has to recognise a note later, its author makes it a :class:`Note`
with an id, so that its wording can change freely.
"""

from collections.abc import Callable
from typing import Self

from sluiceway.model.sealing import NOT_COVERED, NOT_TIED

VALUES_NOT_COVERED = "values-not-covered"
CLUSTER_NOT_TIED = "cluster-not-tied"
SHARED_OBJECTS = "shared-objects"
ABOUT_VALUES = "about-values"
REFUSED = "refused"
BLOCKED = "blocked"
NEEDS_APPROVAL = "needs-approval"
STALE_UNPROTECT = "stale-unprotect"
RETIRED = "retired"
REPEATS_EFFECT = "repeats-effect"
"""A note that says no more than an effect does. Only the JSON has it, for programs that read it."""

MOVED = "moved"
"""The note that a stack no longer has the approved hash."""
MOVE_CAUSE = "move-cause"
"""A note that says what has moved, or may have."""


class Note(str):
    """A note with an id. Users never see the id."""

    __slots__ = ("id",)
    id: str

    def __new__(cls, text: str, note_id: str = "") -> Self:
        note = super().__new__(cls, text)
        note.id = note_id
        return note


def get_note_id(note: str) -> str:
    """Return the id of a note, or an empty string if it has none."""
    if isinstance(note, Note):
        return note.id

    # Adapters of other packages pass these two public constants as plain strings.
    if note.startswith(NOT_COVERED):
        return VALUES_NOT_COVERED
    if note.startswith(NOT_TIED):
        return CLUSTER_NOT_TIED
    return ""


def edit_note(note: str, edit: Callable[[str], str]) -> str:
    """Apply ``edit`` to the text of a note, and keep its id."""
    return Note(edit(note), note.id) if isinstance(note, Note) else edit(note)
