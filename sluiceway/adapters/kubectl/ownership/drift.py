"""Drift and conflicts of a row: which changes came from outside the code, who made them, and whether a deploy may run.

All of it is read from the preview's own diff and live objects (decision 0131).
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.readings import Pairing
from sluiceway.adapters.kubectl.ownership import takeover
from sluiceway.adapters.kubectl.ownership.claims import Claim, Claims, claims_on, losing
from sluiceway.adapters.kubectl.ownership.leftovers import grouped_notes
from sluiceway.adapters.kubernetes.field_managers import is_takeover, is_user_command
from sluiceway.adapters.kubernetes.managed_fields import managed_entries
from sluiceway.adapters.kubernetes.object_changes import find_edits
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.adapters.kubernetes.wording import conflict_names, describe_fields
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path
from sluiceway.model.phrases import DEPLOY_REPAIR
from sluiceway.model.reasons import Reason
from sluiceway.model.results import DriftFound

DELETES_UNKNOWN = "without prune there is no inventory, so whether an object was deleted outside the code can't be told"


@dataclass(frozen=True, slots=True)
class Ownership:
    """The ``changes`` with their field managers, and what follows from those.

    ``hindrance`` is why a plain deploy must not run; ``force`` says that the apply needs ``--force-conflicts``.
    """

    changes: tuple[Change, ...]
    drift: DriftFound
    hindrance: Reason | None
    force: bool
    notes: tuple[str, ...]

    def blocked_by(self, reason: Reason) -> "Ownership":
        """Return the same for a row that not even a repair can deploy."""
        drift = replace(self.drift, notes=(*self.drift.notes, reason.next_step), repairable=False)
        return replace(self, drift=drift, hindrance=reason)


def ownership_of(
    kubectl: Kubectl,
    changes: list[Change],
    pairing: Pairing,
    removals: Removals,
    listed: Sequence[ObjectRef] | None,
) -> Ownership:
    """Find who holds the fields that ``changes`` touch. ``listed`` is what the inventory lists; None without one."""
    target, row = kubectl.target, {change.address for change in changes}
    deployed = _deployed(kubectl, listed or (), pairing)
    found: dict[str, Claims] = {}
    for each in pairing.pairs:
        if (live := each.live) and each.address in row:
            new = each.address not in deployed and is_takeover(
                each.manifest.tree, live, target.manager
            )
            found[each.address] = claims_on(
                live, removals.sides_of(live, each.diff), each.diff, target.manager, taken_over=new
            )
    contested = (
        [] if target.force_conflicts else _updates(found.values(), lambda claim: claim.contested)
    )
    gone = deleted(listed, [each.created for each in pairing.pairs if each.created], pairing.home)
    edited = changed(list(found.values()), force_conflicts=target.force_conflicts)
    unchecked = [
        found[each.address] for each in pairing.pairs if each.unchecked and each.address in found
    ]
    return Ownership(
        sort_changes(
            [
                takeover.with_holders(it, found[it.address]) if it.address in found else it
                for it in changes
            ]
        ),
        DriftFound(sort_changes((*gone.drift, *edited.drift)), (*gone.notes, *edited.notes)),
        _hindrance(kubectl.place.stack.id, contested) if contested else None,
        force=target.force_conflicts
        or pairing.readings.forced
        or any(it.claims or it.taken_over for it in unchecked),
        notes=tuple(_respelled(pairing, found, target.manager)),
    )


def _deployed(kubectl: Kubectl, listed: Sequence[ObjectRef], pairing: Pairing) -> set[str]:
    """Return the objects that the stack has deployed; none where it did so under another field manager."""
    live = pairing.readings.live
    read = (*live, *(diff.live for diff in pairing.readings.diffs if diff.live))
    entries = [entry for it in read if kubectl.is_inventory(it) for entry in managed_entries(it)]
    if entries and not any(entry.is_applied_by(kubectl.target.manager) for entry in entries):
        return set()
    return {it.address for it in _among(listed, live, pairing.home)}


def deleted(
    listed: Iterable[ObjectRef] | None, created: Sequence[LiveObject], home: str | None
) -> DriftFound:
    """Return which of the objects that a deploy creates were there before; ``listed`` is None without an inventory.

    That a Job deleted itself is what the code asks for.
    """
    if listed is None:
        return DriftFound(notes=(DELETES_UNKNOWN,) if created else ())
    found = (it for it in _among(listed, created, home) if not it.deletes_itself)
    return DriftFound(
        tuple(Change(it.address, it.kind, it.namespaced_name, "delete") for it in found)
    )


def _among(
    listed: Iterable[ObjectRef], objects: Iterable[LiveObject], home: str | None
) -> list[LiveObject]:
    """Return the objects that an inventory lists; one of the cluster may be listed with any namespace."""
    names = {
        (it.group, it.kind, namespace, it.name)
        for it in listed
        for namespace in (it.namespace or home, None)
    }
    return [it for it in objects if (it.group, it.kind, it.namespace, it.name) in names]


def changed(objects: Sequence[Claims], *, force_conflicts: bool) -> DriftFound:
    """Return what was changed outside the code, and with it all that only a repair may take."""
    notes = [f"{it.before.address}: {it.doubt}" for it in objects if it.doubt]
    if force_conflicts:
        return DriftFound(tuple(_updates(objects, lambda claim: claim.outside)), tuple(notes))
    sure = (it for it in objects if not it.doubt)
    if shared := _updates(sure, lambda claim: set(claim.contested).difference(claim.outside)):
        notes.append(
            f"listed only because another manager sets the same value as the last deploy: {describe_fields(shared)}"
        )
    return DriftFound(
        tuple(_updates(objects, lambda claim: claim.contested or claim.outside)), tuple(notes)
    )


def _updates(objects: Iterable[Claims], paths: Callable[[Claim], Collection[Path]]) -> list[Change]:
    """Return some ``paths`` of the claims on each object as an update, with their holders."""
    found = []
    for it in objects:
        if holders := it.holders(
            (claim.entry, held) for claim in it.claims if (held := paths(claim))
        ):
            live, keys = it.before, sorted_unique(key for holder in holders for key in holder.keys)
            change = Change(
                live.address, live.kind, live.namespaced_name, "update", keys, holders=holders
            )
            found.append(find_edits(live, it.after.tree).to_drift(change, "before"))
    return list(sort_changes(found))


def _hindrance(stack: str, contested: list[Change]) -> Reason:
    return Reason(
        "tool-error",
        f"another field manager holds what the deploy would change: {describe_fields(contested)}",
        f"To take it back, {DEPLOY_REPAIR.for_stack(stack)}, or set "
        "forceConflicts: true. To leave it to them, list it in ignoreDifferences or take it out of the manifests.",
        detail="conflict",
        names=conflict_names(contested),
    )


def _respelled(pairing: Pairing, found: dict[str, Claims], manager: str) -> Iterator[str]:
    """Say who loses a field of which no value changes: to the server `1000m` conflicts with `1`."""
    objects: dict[str, list[str]] = {}
    for each in (each for each in pairing.pairs if each.live):
        named = (
            [claim.entry for claim in found[each.address].claims] if each.address in found else []
        )
        for entry in losing(each.diff):
            if (
                entry not in named
                and not entry.is_applied_by(manager)
                and not is_user_command(entry)
            ):
                said = f"a deploy takes from {entry.manager} what the manifest only spells differently; the value stays"
                objects.setdefault(said, []).append(each.address)
    return grouped_notes(objects)
