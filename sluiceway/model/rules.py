"""Applies a stack's ``hold``, ``protect`` and ``autoDeploy`` to its row.

This is the only place where they are decided. It knows no tool: it reads the row's changes, and the
facts that the adapter reported with them.
"""

from dataclasses import replace

from sluiceway.model.auto_deploy import find_need_for_approval
from sluiceway.model.notes import BLOCKED, NEEDS_APPROVAL, STALE_UNPROTECT, Note, get_note_id
from sluiceway.model.protection import explain_protected_losses, explain_stale_unprotect
from sluiceway.model.rows import Blocker, Row
from sluiceway.model.stacks import Stack

_RULE_NOTE_IDS = (BLOCKED, NEEDS_APPROVAL, STALE_UNPROTECT)


def apply_rules(row: Row, stack: Stack, *, deploys_disabled_by: str = "") -> Row:
    """Set the row's ``blocked_by`` and ``auto_deploy``, and add the notes that explain them.

    This can be repeated with other rules, but a blocked row stays blocked because its hash is gone.
    ``deploys_disabled_by`` is a setting such as ``deploys: false``, which overrides ``autoDeploy``.
    """
    rules = stack.rules
    row = replace(row, auto_deploy=None if rules.auto_deploy is None else False)
    if row.blocked_by:
        return row
    other_notes = tuple(note for note in row.notes if get_note_id(note) not in _RULE_NOTE_IDS)
    row = replace(row, notes=other_notes)

    if rules.hold:
        note = f"On hold: {rules.hold.rstrip('. ')}. Nothing is deployed until `hold` is removed."
        row = block_row(row, "hold", note)
    if row.state in ("preview-failed", "waiting"):
        return row

    if row.has_work and (note := explain_protected_losses(row, stack)):
        row = block_row(row, "protect", note)
    if note := explain_stale_unprotect(row, rules):
        row = row.with_notes(Note(note, STALE_UNPROTECT))

    if rules.auto_deploy is None or row.state == "in-sync" or not row.hash:
        return row
    cause = find_need_for_approval(row, stack, deploys_disabled_by)
    if cause is None:
        return replace(row, auto_deploy=True)
    return row.with_notes(Note(f"This row needs an approval: {cause}.", NEEDS_APPROVAL))


def block_row(row: Row, blocker: Blocker, note: str) -> Row:
    """Add the note and, if a deploy would do anything, make the row pending without a hash."""
    row = row.with_notes(Note(note, BLOCKED))
    if not row.has_work:
        return row

    # A blocked row fails no scan. During an incident, a held stack often has conflicts.
    if row.reason is not None:
        row = row.with_notes(f"Apart from that, a deploy would fail: {row.reason.text}")
        row = replace(row, reason=None)
    state = "pending" if row.state == "drift" else row.state
    return replace(row, state=state, hash=None, blocked_by=row.blocked_by or blocker)
