"""Tells what a pull request changes from what is merged already and waits for a tick."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from sluiceway.model.changes import Change
from sluiceway.model.rows import Footprint, Row
from sluiceway.model.sealing import Seals
from sluiceway.model.text import format_count

_MOST_NAMED = 3
NO_SEALS = Seals(None)
UNTOLD = "the default branch can't be previewed, so some of this may be its own, and not this pull request's"
FAILS_TOO = "the preview of the default branch fails too"


@dataclass(frozen=True, slots=True)
class Seen:
    """The preview of one side. ``seals`` stand for the values of its objects, and say where they go."""

    row: Row
    seals: Seals = NO_SEALS


def attribute(merged: Seen, base: Seen | None) -> tuple[Row | None, Row | None]:
    """Return the pull request's own row of a stack and the default branch's; None for one with nothing to say.

    ``base`` is None for a stack that is new. In doubt a change is the pull request's: there a reviewer sees it.
    """
    row = replace(merged.row, hash=None, footprint=Footprint())
    if base is None:
        return row, None
    if "preview-failed" in (row.state, base.row.state):
        if base.row.state != "preview-failed":
            return row, None
        note = FAILS_TOO if row.state == "preview-failed" else UNTOLD
        return (None if row.state == "in-sync" else replace(row, notes=(note, *row.notes))), None

    before = {change.address: change for change in base.row.changes}
    same = {
        it.address
        for it in row.changes
        if before.get(it.address) == it and _same_values(it, merged, base)
    }
    own = tuple(change for change in row.changes if change.address not in same)
    old_notes = tuple(note for note in row.notes if note in base.row.notes)
    notes = (
        *_overlap([change for change in own if change.address in before]),
        *_taken_back(
            [
                before[address]
                for address in sorted(before.keys() - {it.address for it in row.changes})
            ]
        ),
        *(note for note in row.notes if note not in old_notes or (own and not same)),
    )
    others = tuple(change for change in row.changes if change.address in same)
    anyway = replace(row, changes=others, notes=old_notes, reason=None) if others else None
    if not (own or notes or row.reason not in (None, base.row.reason)):
        return None, anyway
    return replace(row, changes=own, notes=notes), anyway


def _same_values(change: Change, merged: Seen, base: Seen) -> bool:
    """Tell whether two changes that read alike are alike: both sides may set one field, each to another value."""
    ours, theirs = ((it.seals.digests or {}).get(change.address) for it in (merged, base))
    has_values = change.op not in ("delete", "none")
    return (
        merged.seals.target == base.seals.target
        and ours == theirs
        and (ours is not None or not has_values)
    )


def _overlap(changes: Sequence[Change]) -> list[str]:
    names = _named([change.address for change in changes])
    return (
        [f"the default branch has a change of {names} waiting too: this row shows both as one"]
        if changes
        else []
    )


def _taken_back(changes: Sequence[Change]) -> list[str]:
    what = format_count(len(changes), "change")
    names = _named(
        [
            f"{change.tracking if change.op == 'none' else change.op} {change.address}"
            for change in changes
        ]
    )
    return (
        [f"takes back {what} that the default branch has not deployed yet: {names}"]
        if changes
        else []
    )


def _named(names: Sequence[str]) -> str:
    return ", ".join(names[:_MOST_NAMED]) + (
        f" and {len(names) - _MOST_NAMED} more" if names[_MOST_NAMED:] else ""
    )
