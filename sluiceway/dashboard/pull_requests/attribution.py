"""Separates a pull request's changes from those that are merged already and wait for a tick.

A preview compares code with the cluster, so the preview of a pull request also contains whatever
the default branch has not deployed yet. Previewing both sides tells the two apart. If in doubt, a
change is attributed to the pull request, where a reviewer sees it.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from sluiceway.model.changes import Change
from sluiceway.model.effects import Effect
from sluiceway.model.rows import Footprint, Row
from sluiceway.model.sealing import Seals
from sluiceway.model.text import format_count, join_names

NO_SEALS = Seals(None)
BASE_UNKNOWN = (
    "the default branch can't be previewed, so some of this may come from it, and not from this "
    "pull request"
)
BASE_FAILS_TOO = "the preview of the default branch fails too"
_MAX_NAMES = 3


@dataclass(frozen=True, slots=True)
class SidePreview:
    """The preview of a stack, either with or without the pull request."""

    row: Row
    seals: Seals = NO_SEALS
    """Digests of the objects' values, and of where they are deployed to."""


class Attribution(NamedTuple):
    """A stack's row, split by origin. A part is None if it has nothing to show."""

    pull_request: Row | None
    default_branch: Row | None = None


def attribute(merged: SidePreview, base: SidePreview | None) -> Attribution:
    """Split the ``merged`` preview. ``base`` is None for a new stack."""
    row = replace(merged.row, hash=None, footprint=Footprint())
    if base is None or row.state == "waiting":
        return Attribution(row)
    if row.state == "preview-failed":
        fails_too = base.row.state == "preview-failed"
        return Attribution(replace(row, notes=(BASE_FAILS_TOO, *row.notes)) if fails_too else row)
    if base.row.state in ("preview-failed", "waiting"):
        if row.state == "in-sync":
            return Attribution(None)
        return Attribution(replace(row, notes=(BASE_UNKNOWN, *row.notes)))
    return _split_changes(row, merged, base)


def _split_changes(row: Row, merged: SidePreview, base: SidePreview) -> Attribution:
    base_changes = {change.address: change for change in base.row.changes}
    own_changes, inherited_changes = [], []
    for change in row.changes:
        is_same = base_changes.get(change.address) == replace(change, value_lines=())
        if is_same and _has_same_values(change, merged, base):
            inherited_changes.append(change)
        else:
            own_changes.append(change)

    # No tick would follow the merge, so this is the last chance to review the waiting changes.
    if row.auto_deploy and inherited_changes:
        count = format_count(len(inherited_changes), "change")
        note = f"includes {count} of the default branch, which the merge would deploy too"
        return Attribution(replace(row, notes=(note, *row.notes)))

    # Notes that both sides have go with the inherited changes, if there are any.
    common_notes = tuple(note for note in row.notes if note in base.row.notes)
    own_notes = _describe_overlap(row, own_changes, base_changes)
    if own_changes and not inherited_changes:
        own_notes += row.notes
    else:
        own_notes += [note for note in row.notes if note not in common_notes]

    own_effects, inherited_effects = _split_effects(merged, base, own_changes, inherited_changes)

    own_row = inherited_row = None
    if own_changes or own_effects or own_notes or row.reason not in (None, base.row.reason):
        own_row = replace(
            row, changes=tuple(own_changes), effects=own_effects, notes=tuple(own_notes)
        )
    if inherited_changes or any(effect.is_work for effect in inherited_effects):
        inherited_row = replace(
            row,
            changes=tuple(inherited_changes),
            effects=inherited_effects,
            notes=common_notes,
            reason=None,
        )
    return Attribution(own_row, inherited_row)


def _split_effects(
    merged: SidePreview,
    base: SidePreview,
    own_changes: Sequence[Change],
    inherited_changes: Sequence[Change],
) -> tuple[tuple[Effect, ...], tuple[Effect, ...]]:
    """Return the pull request's effects, and the inherited ones.

    An effect of both sides, such as a hook, still comes with the pull request's own changes,
    unless it belongs to something that is inherited.
    """
    base_effects = set(base.row.effects)
    inherited_addresses = {change.address for change in inherited_changes}
    digests, base_digests = merged.seals.digests or {}, base.seals.digests or {}

    own_effects, inherited_effects = [], []
    for effect in merged.row.effects:
        address = effect.address
        is_same = effect in base_effects and digests.get(address) == base_digests.get(address)
        if is_same and (not own_changes or effect.is_work or address in inherited_addresses):
            inherited_effects.append(effect)
        else:
            own_effects.append(effect)
    return tuple(own_effects), tuple(inherited_effects)


def _has_same_values(change: Change, merged: SidePreview, base: SidePreview) -> bool:
    """Compare the digests, since both sides may set the same field to different values."""
    merged_digest = (merged.seals.digests or {}).get(change.address)
    base_digest = (base.seals.digests or {}).get(change.address)
    if merged.seals.target != base.seals.target or merged_digest != base_digest:
        return False
    sets_no_values = change.op in ("delete", "none")
    return merged_digest is not None or sets_no_values


def _describe_overlap(
    row: Row, own_changes: Sequence[Change], base_changes: dict[str, Change]
) -> list[str]:
    """Return notes on the waiting changes that the pull request alters or reverts."""
    notes = []
    altered = [change.address for change in own_changes if change.address in base_changes]
    if altered:
        notes.append(
            f"the default branch has a change to {join_names(altered, _MAX_NAMES)} waiting too: "
            "this row shows both as one"
        )

    reverted = sorted(base_changes.keys() - {change.address for change in row.changes})
    if reverted:
        count = format_count(len(reverted), "change")
        descriptions = [_describe_change(base_changes[address]) for address in reverted]
        names = join_names(descriptions, _MAX_NAMES)
        notes.append(f"reverts {count} that the default branch has not deployed yet: {names}")
    return notes


def _describe_change(change: Change) -> str:
    verb = change.tracking if change.op == "none" else change.op
    return f"{verb} {change.address}"
