"""Rows: the result of a preview, drift check or deploy for one stack, as reports and the dashboard get it."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal

from sluiceway.model.changes import Change, Edit, ShownValue
from sluiceway.model.notes import SHARED_OBJECTS, Note, edit_note, get_note_id
from sluiceway.model.order import by_code_unit, natural_key, sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.show_values import mask_value
from sluiceway.model.stacks import Destination

State = Literal["pending", "drift", "in-sync", "preview-failed"]
Outcome = Literal["deployed", "in-sync", "moved", "refused", "failed"]

_MOST = 3
"""How many stacks, and how many objects, a note names."""
BRACKETED_SEGMENT = r'\[(?:"(?:\\"|[^"])*+"?|[^\]])*+\]?'
"""An index, the name of an item or a quoted key in a written path."""


@dataclass(frozen=True, slots=True)
class Footprint:
    """The addresses of all that a stack deploys, changed or not. With an equal ``where``, one address is one object."""

    where: str = ""
    addresses: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Row:
    """One stack as it is reported.

    ``hash`` is set only with a fresh diff; ``reason`` only with a failure. ``drift`` and ``drift_checked`` are None
    where drift was not asked for. ``seconds`` is wall time. ``done`` holds ``applied <address>`` and
    ``deleted <address>`` of a deploy. ``upkeep``: a deploy has something to put in order even if no object changes.
    ``refreshed``: the drift check found other changes than the preview did, so only a repair deploys this row.
    ``running``: whether the workloads of a stack that waits ran when it was previewed; None for any other stack.
    ``excused``: nobody asked for this stack, so its reasons fail no run.
    """

    stack: str
    tool: str
    state: State
    hash: str | None = None
    seconds: float = 0.0
    changes: tuple[Change, ...] = ()
    drift: tuple[Change, ...] | None = None
    drift_checked: bool | None = None
    drift_reason: Reason | None = None
    notes: tuple[str, ...] = ()
    reason: Reason | None = None
    outcome: Outcome | None = None
    done: tuple[str, ...] = ()
    upkeep: bool = False
    footprint: Footprint = field(default=Footprint(), repr=False, compare=False)
    refreshed: bool = False
    running: bool | None = None
    excused: bool = False
    destination: Destination | None = None

    @property
    def failed(self) -> bool:
        """Whether the row has a reason that fails its run."""
        return not self.excused and (self.reason or self.drift_reason) is not None

    @property
    def skipped(self) -> bool:
        """Whether there is no preview, and that is excused."""
        return self.excused and self.state == "preview-failed"

    @property
    def shown_state(self) -> str:
        """The word that heads the row: its outcome, else ``skipped`` or its state."""
        return self.outcome or ("skipped" if self.skipped else self.state)


def count_changes(changes: Iterable[Change]) -> dict[str, int]:
    """Count the changes by op; ``tracking`` counts those that have tracking, whatever their op."""
    result = {"create": 0, "update": 0, "replace": 0, "delete": 0, "tracking": 0}
    for change in changes:
        if change.op != "none":
            result[change.op] += 1
        if change.tracking is not None:
            result["tracking"] += 1
    return result


def field_paths(keys: Iterable[str], edits: Sequence[Edit]) -> list[str]:
    """Return changed keys as a person reads them: the path of each edit, then the keys that no edit stands for."""
    return [*dict.fromkeys(edit.path for edit in edits), *keys_without_edit(keys, edits)]


def keys_without_edit(keys: Iterable[str], edits: Iterable[Edit]) -> list[str]:
    """Return the changed keys that no edit stands for, in the order a person expects."""
    return sorted(
        sorted_unique(set(keys).difference(*(edit.keys for edit in edits))), key=natural_key
    )


def build_sharing_notes(footprints: Mapping[str, Footprint]) -> dict[str, str]:
    """Return a note for each stack that shares objects with another one. Both are by the stack's id."""
    owners: dict[tuple[str, str], list[str]] = defaultdict(list)
    for stack in by_code_unit(footprints):
        for address in set(footprints[stack].addresses):
            owners[footprints[stack].where, address].append(stack)
    notes = {}
    for stack, own in footprints.items():
        if shared := [address for address in own.addresses if len(owners[own.where, address]) > 1]:
            # Enough to know that there are more than a note names: all pairs of stacks would be too many.
            others = {
                other for address in shared for other in owners[own.where, address][: _MOST + 2]
            } - {stack}
            notes[stack] = _sharing_note(by_code_unit(others), sorted_unique(shared))
    return notes


def replace_sharing_note(notes: Sequence[str], note: str) -> tuple[str, ...]:
    """Return a row's notes with that one in place of an earlier one, from a shard that saw fewer stacks."""
    return *(other for other in notes if get_note_id(other) != SHARED_OBJECTS), note


def _sharing_note(others: Sequence[str], shared: Sequence[str]) -> str:
    stacks = ", ".join(others[:_MOST]) + (" and other stacks" if others[_MOST:] else "")
    objects = ", ".join(shared[:_MOST]) + (
        f" and {len(shared) - _MOST} more" if shared[_MOST:] else ""
    )
    text = f"shares objects with {stacks}, so one deploy can undo another: {objects}"
    return Note(text, SHARED_OBJECTS)


def mask_row(
    row: Row, holds_secret: Callable[[str], bool], mask_secrets: Callable[[str], str] = str
) -> Row:
    """Return ``row`` with ``***`` for each secret in a shown value, and ``[***]`` for each name that holds one.

    The name of a list item is the value of one of its fields, so it can be a secret, unless the object's address shows
    it. A value in which ``mask_secrets`` leaves a secret is masked as a whole.
    """

    def mask(text: str) -> str:
        clean = mask_secrets(text)
        return "***" if holds_secret(clean) else clean

    def mask_note(note: str) -> str:
        if not any(holds_secret(bracket[1:-1]) for bracket in re.findall(BRACKETED_SEGMENT, note)):
            return note
        changes = (*row.changes, *(row.drift or ()))
        addresses = (*row.footprint.addresses, *(change.address for change in changes))
        shown_addresses = "\n".join(address for address in addresses if address in note)
        return _hidden(note, shown_addresses, holds_secret)

    return replace(
        row,
        changes=tuple(
            _change_without_secrets(change, holds_secret, mask) for change in row.changes
        ),
        drift=row.drift
        and tuple(_change_without_secrets(change, holds_secret, mask) for change in row.drift),
        reason=row.reason and replace(row.reason, what=_hidden(row.reason.what, "", holds_secret)),
        notes=tuple(edit_note(note, mask_note) for note in row.notes),
    )


def _change_without_secrets(
    change: Change, holds_secret: Callable[[str], bool], mask: Callable[[str], str]
) -> Change:
    def value(shown: ShownValue) -> ShownValue:
        old, new = (side and mask_value(side, mask) for side in (shown.old, shown.new))
        return ShownValue(_hidden(shown.path, change.address, holds_secret), old, new)

    def edit(it: Edit) -> Edit:
        return replace(
            it,
            path=_hidden(it.path, change.address, holds_secret),
            values=tuple(map(value, it.values)),
        )

    holders = tuple(replace(held, edits=tuple(map(edit, held.edits))) for held in change.holders)
    return replace(
        change,
        values=tuple(map(value, change.values)),
        edits=tuple(map(edit, change.edits)),
        holders=holders,
    )


def _hidden(text: str, address: str, holds_secret: Callable[[str], bool]) -> str:
    def step(found: re.Match[str]) -> str:
        name = found[0][1:-1]
        is_open = name.startswith('"') or name.isdigit() or name in address
        return found[0] if is_open or not holds_secret(name) else "[***]"

    return re.sub(BRACKETED_SEGMENT, step, text)
