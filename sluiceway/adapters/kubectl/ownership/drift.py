"""Finds the drift and the conflicts of a row.

A change is *drift* if it undoes something that was done outside the code. It is a *conflict* if it
takes a field from a manager that a plain deploy must not override. One hash covers the changes and
the drift, so both come from the preview's own readings, and no further command is run.
"""

import shlex
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.readings import Pairing
from sluiceway.adapters.kubectl.ownership.claims import (
    Claim,
    ObjectClaims,
    find_claims,
    find_losing_entries,
)
from sluiceway.adapters.kubectl.ownership.leftovers import format_grouped_notes
from sluiceway.adapters.kubectl.ownership.takeover import with_owners
from sluiceway.adapters.kubernetes.field_managers import is_takeover, is_user_command
from sluiceway.adapters.kubernetes.managed_fields import managed_entries
from sluiceway.adapters.kubernetes.object_changes import delete_change, find_edits
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.adapters.kubernetes.wording import conflict_names, describe_fields
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path
from sluiceway.model.reasons import Reason
from sluiceway.model.results import DriftFound

_NO_INVENTORY_NOTE = (
    "without prune there is no inventory, so Sluiceway can't detect whether an object was "
    "deleted outside the code"
)


@dataclass(frozen=True, slots=True)
class OwnershipReport:
    """The changes of a row with the owners of their fields, and what follows from those."""

    changes: tuple[Change, ...]
    drift: DriftFound
    blocker: Reason | None
    """Why a plain deploy must not run."""
    needs_force: bool
    """Whether the apply needs ``--force-conflicts``."""
    notes: tuple[str, ...]
    reset_keys: Mapping[str, Collection[str]]
    """The keys of each object that something like an autoscaler has changed."""
    unattributed_addresses: tuple[str, ...] = ()
    """The changed objects whose managed fields can't show whether someone changed them by hand."""

    def with_unrepairable_blocker(self, blocker: Reason) -> "OwnershipReport":
        drift = replace(self.drift, notes=(*self.drift.notes, blocker.next_step), repairable=False)
        return replace(self, drift=drift, blocker=blocker)


def analyse_ownership(
    kubectl: Kubectl,
    changes: list[Change],
    pairing: Pairing,
    *,
    removals: Removals,
    inventory_refs: Sequence[ObjectRef] | None,
) -> OwnershipReport:
    """Find out who owns the changed fields. ``inventory_refs`` is None without ``prune``."""
    target = kubectl.target
    changed_addresses = {change.address for change in changes}
    deployed_addresses = _find_deployed_addresses(kubectl, inventory_refs or (), pairing)

    claims: dict[str, ObjectClaims] = {}
    for pair in pairing.pairs:
        if pair.live and pair.address in changed_addresses:
            is_new_to_stack = pair.address not in deployed_addresses
            takes_over = is_new_to_stack and is_takeover(
                pair.manifest.tree, pair.live, target.manager
            )
            claims[pair.address] = find_claims(
                pair.live,
                removals.before_and_after(pair.live, pair.diff),
                diff=pair.diff,
                manager=target.manager,
                is_takeover=takes_over,
            )

    deleted = find_deleted_drift(inventory_refs, pairing.created, pairing.default_namespace)
    edited = find_edited_drift(
        claims.values(),
        force_conflicts=target.force_conflicts,
        with_sides=kubectl.workplace.wants_values,
    )
    changes_with_owners = [
        with_owners(change, claims[change.address]) if change.address in claims else change
        for change in changes
    ]
    return OwnershipReport(
        changes=sort_changes(changes_with_owners),
        drift=DriftFound(sort_changes(deleted.drift + edited.drift), deleted.notes + edited.notes),
        blocker=_find_conflict(kubectl, claims.values()),
        needs_force=target.force_conflicts or _needs_force(pairing, claims),
        notes=_respelling_notes(pairing, claims, target.manager),
        reset_keys={address: claims[address].list_reset_keys() for address in claims},
        unattributed_addresses=tuple(address for address in claims if claims[address].caveat),
    )


def find_deleted_drift(
    inventory_refs: Iterable[ObjectRef] | None,
    created: Sequence[LiveObject],
    default_namespace: str | None,
) -> DriftFound:
    """Return the objects that the deploy creates although the stack has deployed them before."""
    if inventory_refs is None:
        return DriftFound(notes=(_NO_INVENTORY_NOTE,) if created else ())
    recreated = _select_listed(created, inventory_refs, default_namespace)
    # A Job that deleted itself did what the code asks for.
    return DriftFound(tuple(delete_change(live) for live in recreated if not live.deletes_itself))


def find_edited_drift(
    objects: Collection[ObjectClaims], *, force_conflicts: bool, with_sides: bool = False
) -> DriftFound:
    """Return the fields that were changed outside the code, or that only a repair may take."""
    notes = [f"{claims.before.address}: {claims.caveat}" for claims in objects if claims.caveat]
    if force_conflicts:
        drift = _to_drift(objects, lambda claim: claim.drifted_paths, with_sides=with_sides)
        return DriftFound(drift, tuple(notes))

    conflicts_without_drift = _to_drift(
        [claims for claims in objects if not claims.caveat],
        lambda claim: set(claim.conflicting_paths) - set(claim.drifted_paths),
    )
    if conflicts_without_drift:
        fields = describe_fields(conflicts_without_drift)
        notes.append(
            f"listed only because another manager sets the same value as the last deploy: {fields}"
        )
    drift = _to_drift(
        objects, lambda claim: claim.conflicting_paths or claim.drifted_paths, with_sides=with_sides
    )
    return DriftFound(drift, tuple(notes))


def _to_drift(
    objects: Iterable[ObjectClaims],
    select_paths: Callable[[Claim], Collection[Path]],
    *,
    with_sides: bool = False,
) -> tuple[Change, ...]:
    """Return an update for each object, made of the selected paths of its claims."""
    drift = []
    for subject in objects:
        selected = [(claim.entry, select_paths(claim)) for claim in subject.claims]
        owners = subject.format_owners((entry, paths) for entry, paths in selected if paths)
        if not owners:
            continue
        live = subject.before
        keys = sorted_unique(key for owner in owners for key in owner.keys)
        change = Change(
            live.address, live.kind, live.namespaced_name, "update", keys, holders=owners
        )
        edits = find_edits(live, subject.after.tree)
        drift.append(edits.to_drift(change, "before", with_sides=with_sides))
    return sort_changes(drift)


def _find_conflict(kubectl: Kubectl, objects: Iterable[ObjectClaims]) -> Reason | None:
    if kubectl.target.force_conflicts:
        return None
    conflicts = _to_drift(objects, lambda claim: claim.conflicting_paths)
    if not conflicts:
        return None
    stack_id = shlex.quote(kubectl.workplace.stack.id)
    repair = f"deploy the repair that `sluiceway drift {stack_id}` offers (`--repair-drift`)"
    return Reason(
        "tool-error",
        "another field manager owns fields that the deploy would change: "
        f"{describe_fields(conflicts)}",
        f"To overwrite them, {repair}, or set forceConflicts: true. To leave them to that "
        "manager, list them in ignoreDifferences or remove them from the manifests.",
        detail="conflict",
        names=conflict_names(conflicts),
    )


def _needs_force(pairing: Pairing, claims: Mapping[str, ObjectClaims]) -> bool:
    """Check whether the dry run had a conflict, or an object without a dry run may have one."""
    if pairing.readings.is_forced:
        return True
    for pair in pairing.pairs:
        subject = claims.get(pair.address)
        if pair.is_predicted and subject and (subject.claims or subject.is_takeover):
            return True
    return False


def _find_deployed_addresses(
    kubectl: Kubectl, inventory_refs: Sequence[ObjectRef], pairing: Pairing
) -> set[str]:
    """Return the objects that the stack has deployed under its current field manager."""
    readings = pairing.readings
    inventory_entries = []
    for live in (*readings.live, *(diff.live for diff in readings.diffs)):
        if live and kubectl.is_inventory(live):
            inventory_entries += managed_entries(live)

    manager = kubectl.target.manager
    if inventory_entries and not any(entry.is_applied_by(manager) for entry in inventory_entries):
        return set()
    listed = _select_listed(readings.live, inventory_refs, pairing.default_namespace)
    return {live.address for live in listed}


def _select_listed(
    objects: Iterable[LiveObject], refs: Iterable[ObjectRef], default_namespace: str | None
) -> list[LiveObject]:
    identities = set()
    for ref in refs:
        identities.add((ref.group, ref.kind, ref.namespace or default_namespace, ref.name))
        # A cluster-scoped object may be listed with any namespace.
        identities.add((ref.group, ref.kind, None, ref.name))
    return [live for live in objects if ObjectRef.of(live).identity in identities]


def _respelling_notes(
    pairing: Pairing, claims: Mapping[str, ObjectClaims], manager: str
) -> tuple[str, ...]:
    """Name the managers that lose a field although its value does not change.

    The server reports a conflict between two spellings of a value, such as ``1000m`` and ``1``.
    """
    addresses_by_note: dict[str, list[str]] = {}
    for pair in pairing.pairs:
        if pair.live is None:
            continue
        subject = claims.get(pair.address)
        entries_on_row = [claim.entry for claim in subject.claims] if subject else []
        for entry in find_losing_entries(pair.diff):
            if entry in entries_on_row or entry.is_applied_by(manager) or is_user_command(entry):
                continue
            note = (
                f"a deploy takes over fields from {entry.manager} because the manifest spells "
                "their values differently; the values stay the same"
            )
            addresses_by_note.setdefault(note, []).append(pair.address)
    return tuple(format_grouped_notes(addresses_by_note))
