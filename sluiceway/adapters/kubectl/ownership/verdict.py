"""Who holds what a deploy changes, for a whole row: its holders, its drift, and whether it may go out."""

import shlex
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.diff_output import ObjectDiff
from sluiceway.adapters.kubectl.ownership import drift, takeover
from sluiceway.adapters.kubectl.ownership.claims import Claims, claims_on, is_unchecked, losing
from sluiceway.adapters.kubectl.ownership.leftovers import told
from sluiceway.adapters.kubectl.pairing import Pairing
from sluiceway.adapters.kubectl.pruning.inventory import is_inventory
from sluiceway.adapters.kubernetes import field_managers
from sluiceway.adapters.kubernetes.managed_fields import entries_of
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.wording import conflict_names, fields_and_holders
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.reasons import Reason
from sluiceway.model.results import DriftFound

if TYPE_CHECKING:
    from sluiceway.adapters.kubectl.client_side.removals import Hidden
    from sluiceway.adapters.kubectl.pruning.candidates import Inventory


@dataclass(frozen=True, slots=True)
class Verdict:
    """The ``changes`` with their holders, and what follows from those; ``force``: the apply is forced."""

    changes: tuple[Change, ...]
    drift: DriftFound
    hindrance: Reason | None
    force: bool
    notes: tuple[str, ...]

    def blocked_by(self, reason: Reason) -> "Verdict":
        """Return the verdict on a row that not even a repair can deploy."""
        drift = replace(self.drift, notes=(*self.drift.notes, reason.next_step), repairable=False)
        return replace(self, drift=drift, hindrance=reason)


def judge(
    session: Session, changes: list[Change], pairing: Pairing, hidden: "Hidden | None", inventory: "Inventory | None"
) -> Verdict:
    """Judge the changes of a row by what the preview has read."""
    target, row = session.target, {change.address for change in changes}
    diffs = {diff.either.address: diff for diff in pairing.readings.diffs}
    deployed = _deployed(inventory, pairing, target.manager) if inventory else set()
    found: dict[str, Claims] = {}
    for pair in pairing.pairs:
        if (live := pair.live) and live.address in row:
            diff = diffs.get(live.address)
            new = live.address not in deployed and field_managers.is_taken_over(
                pair.manifest.tree, live, target.manager
            )
            found[live.address] = claims_on(live, _sides(live, diff, hidden), diff, target.manager, taken_over=new)
    shown = sort_changes(
        [takeover.with_holders(it, found[it.address]) if it.address in found else it for it in changes]
    )
    contested = [] if target.force_conflicts else drift.updates(found.values(), lambda claim: claim.contested)
    created = [pair.created for pair in pairing.pairs if pair.created]
    gone = drift.gone(inventory.listed if inventory else None, created, pairing.home)
    changed = drift.changed(list(found.values()), force_conflicts=target.force_conflicts)
    unchecked = [it for address, it in found.items() if is_unchecked(diffs.get(address))]
    return Verdict(
        shown,
        DriftFound(sort_changes((*gone.drift, *changed.drift)), (*gone.notes, *changed.notes)),
        _hindrance(session.place.stack.id, contested) if contested else None,
        force=target.force_conflicts or pairing.readings.forced or any(it.claims or it.taken_over for it in unchecked),
        notes=tuple(_respelled(pairing, diffs, found, target.manager)),
    )


def _deployed(inventory: "Inventory", pairing: Pairing, manager: str) -> set[str]:
    """Return the objects that the stack has deployed; none where it did so under another field manager."""
    live = pairing.readings.live
    read = (*live, *(diff.live for diff in pairing.readings.diffs if diff.live))
    entries = [entry for it in read if is_inventory(it, inventory.name) for entry in entries_of(it)]
    if entries and not any(entry.applied_by(manager) for entry in entries):
        return set()
    return {it.address for it in drift.among(inventory.listed, live, pairing.home)}


def _sides(live: LiveObject, diff: ObjectDiff | None, hidden: "Hidden | None") -> tuple[Any, Any]:
    if hidden and live.address in hidden.after:
        return hidden.after[live.address]
    if diff and diff.live:
        return diff.live.tree, diff.either.tree
    return live.tree, hidden.alone.get(live.address, live.tree) if hidden else live.tree


def _hindrance(stack: str, contested: list[Change]) -> Reason:
    return Reason(
        "tool-error",
        f"another field manager holds what the deploy would change: {fields_and_holders(contested)}",
        f"To take it back, deploy the hash of `sluiceway drift {shlex.quote(stack)}` with --repair-drift, or set "
        "forceConflicts: true. To leave it to them, list it in ignoreDifferences or take it out of the manifests.",
        detail="conflict",
        names=conflict_names(contested),
    )


def _respelled(pairing: Pairing, diffs: dict[str, ObjectDiff], found: dict[str, Claims], manager: str) -> Iterator[str]:
    """Say who loses a field of which no value changes: to the server `1000m` conflicts with `1`."""
    objects: dict[str, list[str]] = {}
    for address in (pair.live.address for pair in pairing.pairs if pair.live):
        named = [claim.entry for claim in found[address].claims] if address in found else []
        for entry in losing(diffs.get(address)):
            if entry not in named and not entry.applied_by(manager) and not field_managers.is_a_person(entry):
                said = f"a deploy takes from {entry.manager} what the manifest only spells differently; the value stays"
                objects.setdefault(said, []).append(address)
    return told(objects)
