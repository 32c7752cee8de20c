"""Deletes the objects that a preview chose to prune, with checks just before and just after.

``kubectl delete`` takes no precondition, so everything is read again right before it. Another stack
can still take an object over between that read and the delete. The inventories reveal that
afterwards, and the deploy then fails with advice, although it can't undo the delete.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import NamedTuple

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.private_files import PRUNE_FILE
from sluiceway.adapters.kubectl.pruning.candidates import (
    format_delete_file,
    read_at_any_version,
    reread_if_version_unserved,
)
from sluiceway.adapters.kubectl.pruning.inventory import Inventory, format_listing
from sluiceway.adapters.kubectl.pruning.other_stacks import inventory_uses, reread_inventories
from sluiceway.adapters.kubectl.pruning.planning import Pruning
from sluiceway.adapters.kubectl.pruning.releases import find_release_uses
from sluiceway.adapters.kubectl.pruning.rules import (
    Rules,
    describe_change_since_preview,
    index_uses,
)
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure

_ByAddress = dict[str, LiveObject]

_PREVIEW_AGAIN = "Preview again; the objects to delete are still in the inventory."


class LateTakeover(NamedTuple):
    """``reason`` is set if someone took over an object in the moment in which it was deleted."""

    reason: Reason | None
    notes: list[str]


def recheck_deletes(kubectl: Kubectl, pruning: Pruning) -> _ByAddress:
    """Return the deletes as they are now. Raises if any is no longer as the preview judged it."""
    current_objects = read_deletes(kubectl, pruning)
    release_uses = find_release_uses(kubectl, current_objects.values())
    # The inventories are read last, because a concurrent deploy writes its inventory last.
    inventory, other_uses = reread_inventories(kubectl, pruning.inventory, current_objects.values())
    _check_inventory_is_ours(inventory, pruning)

    manager = kubectl.target.manager
    rules = Rules(
        kubectl.manifests,
        manager,
        inventory,
        other_uses + release_uses,
        is_destroy=pruning.is_destroy,
    )
    for candidate in pruning.deletes:
        live = current_objects.get(candidate.address)
        if live and (cause := _find_new_reason_to_keep(candidate.live, live, rules)):
            what = f"{live.address} is not what the preview judged any more: {cause}"
            names = {"object": live.address}
            raise StepFailed(Reason("tool-error", what, _PREVIEW_AGAIN, names=names))
    return current_objects


def delete_objects(
    kubectl: Kubectl, pruning: Pruning, before: _ByAddress, applied: tuple[str, ...]
) -> Deployed:
    """Delete, and report what is gone. ``before`` is the result of ``recheck_deletes``."""
    planned = {candidate.address: candidate.live for candidate in pruning.deletes}
    # The apply may have removed the API version at which the preview found an object.
    if any(live.api_version != planned[address].api_version for address, live in before.items()):
        kubectl.files.write(PRUNE_FILE, format_delete_file(before.values()))

    command = kubectl.commands.delete_pruned(own_namespaces=_has_own_namespaces(pruning))
    outcome = kubectl.run(command)
    delete_error = None if succeeded(outcome) else explain_failure(outcome, "kubectl delete")

    try:
        after = read_deletes(kubectl, pruning)
    except StepFailed as error:
        note = (
            f"the set was applied; it is unknown which of {', '.join(planned)} are gone. The next "
            "preview shows what is left"
        )
        notes = (note, *_finalizer_notes(before.values()))
        raise StepFailed(Failure(delete_error or error.reason, notes, applied)) from None

    # An object with another uid was deleted, and then created again by someone else.
    remaining = {
        address: live for address, live in after.items() if live.uid == planned[address].uid
    }
    done = applied + tuple(f"deleted {address}" for address in planned if address not in remaining)
    takeover = find_late_takeover(kubectl, pruning, _select_deleted(pruning, after))

    failure: Reason | None
    if delete_error:
        failure, notes = delete_error, _describe_failed_delete(remaining)
    else:
        failure, notes = _find_surviving_objects(remaining), _describe_delete(after, remaining)
    if failure and takeover.reason:
        notes += (takeover.reason.text,)
    notes += tuple(takeover.notes)

    if reason := failure or takeover.reason:
        raise StepFailed(Failure(reason, notes, done))
    return Deployed(done, notes)


def find_late_takeover(
    kubectl: Kubectl, pruning: Pruning, deleted: list[LiveObject]
) -> LateTakeover:
    """Check whether an inventory now lists one of the objects that were just deleted."""
    if not deleted:
        return LateTakeover(None, [])
    try:
        inventory, uses = reread_inventories(kubectl, pruning.inventory)
    except StepFailed as error:
        addresses = ", ".join(live.address for live in deleted)
        note = (
            f"whether someone took over {addresses} meanwhile could not be checked: "
            f"{error.reason.what}"
        )
        return LateTakeover(None, [note])

    # With the same mark, the stack's inventory lists them only because its deploy deletes them too.
    if inventory.leaving_mark != pruning.leaving_mark:
        uses += inventory_uses(inventory, "another deploy of this stack")
    use_index = index_uses(uses)
    if not any(map(use_index.find, deleted)):
        return LateTakeover(None, [])

    # A deploy that came after the delete has created the object again, and has lost nothing.
    try:
        still_deleted = _select_deleted(pruning, read_deletes(kubectl, pruning))
    except StepFailed:
        still_deleted = deleted
    missing_addresses = {live.address for live in still_deleted}
    notes = [
        _recreated_note(live.address) for live in deleted if live.address not in missing_addresses
    ]

    users = {live.address: use.user for live in still_deleted if (use := use_index.find(live))}
    return LateTakeover(_late_takeover_reason(users) if users else None, notes)


def _check_inventory_is_ours(inventory: Inventory, pruning: Pruning) -> None:
    has_same_listing = format_listing(inventory.refs) == pruning.listing
    if has_same_listing and inventory.leaving_mark == pruning.leaving_mark:
        return
    address = inventory.live.address if inventory.live else f"ConfigMap/{inventory.name}"
    expected = "the preview read" if pruning.is_destroy else "was just applied"
    what = (
        f"The inventory {address} is not the one that {expected}: another deploy of the stack ran"
    )
    raise StepFailed(Reason("tool-error", what, _PREVIEW_AGAIN, names={"inventory": address}))


def _find_new_reason_to_keep(previewed: LiveObject, live: LiveObject, rules: Rules) -> str | None:
    if change := describe_change_since_preview(previewed, live, rules.manager):
        return change
    if rules.is_in_set(live):
        return "the set that was just applied contains it"
    # It does no harm if someone else has started to delete the object.
    return None if live.deletion_time else rules.find_reason_to_keep(live)


# Reading the deletes


def read_deletes(kubectl: Kubectl, pruning: Pruning) -> _ByAddress:
    """Return those deletes that exist, in their planned order."""
    command = kubectl.commands.get_pruned(own_namespaces=_has_own_namespaces(pruning))
    try:
        live_objects = kubectl.get(command, "the live objects of the prune file")
    except StepFailed as error:
        if error.reason.detail != "kind-unknown":
            raise
        # A deleted CRD took its kind with it, and kubectl then reads nothing at all.
        by_address = {}
        search = read_at_any_version(kubectl, [candidate.ref for candidate in pruning.deletes])
    else:
        by_address = {live.address: live for live in live_objects}
        missing_refs = [
            replace(candidate.ref, api_version=candidate.live.api_version)
            for candidate in pruning.deletes
            if candidate.address not in by_address
        ]
        search = reread_if_version_unserved(kubectl, missing_refs)

    by_address |= {candidate.address: candidate.live for candidate in search.candidates}
    addresses = [candidate.address for candidate in pruning.deletes]
    return {address: by_address[address] for address in addresses if address in by_address}


def _has_own_namespaces(pruning: Pruning) -> bool:
    """Check whether to omit ``--namespace``. The delete file names every object's namespace."""
    return any(candidate.ref.namespace is not None for candidate in pruning.deletes)


def _select_deleted(pruning: Pruning, current_objects: _ByAddress) -> list[LiveObject]:
    """Return the deletes that are gone, or that only wait for their finalizers."""
    alive = {address for address, live in current_objects.items() if not live.deletion_time}
    return [candidate.live for candidate in pruning.deletes if candidate.address not in alive]


# Messages


def _describe_delete(after: _ByAddress, remaining: _ByAddress) -> tuple[str, ...]:
    notes = [_recreated_note(address) for address in after if address not in remaining]
    for address, live in remaining.items():
        if live.deletion_time:
            finalizers = ", ".join(live.finalizers)
            notes.append(f"{address} is being deleted and waits for its finalizers ({finalizers})")
    return tuple(notes)


def _describe_failed_delete(remaining: _ByAddress) -> tuple[str, ...]:
    addresses = ", ".join(remaining) or "none"
    note = (
        f"the set was applied; not deleted, and still listed: {addresses}. The next deploy tries "
        "again"
    )
    return (note, *_finalizer_notes(live for live in remaining.values() if live.deletion_time))


def _find_surviving_objects(remaining: _ByAddress) -> Reason | None:
    addresses = ", ".join(address for address, live in remaining.items() if not live.deletion_time)
    if not addresses:
        return None
    return Reason(
        "tool-error",
        f"kubectl delete exited with code 0, and the cluster still has {addresses}",
        "They stay listed; the next deploy tries again.",
        exit_code=0,
        names={"objects": addresses},
    )


def _late_takeover_reason(users_by_address: dict[str, str]) -> Reason:
    losses = [
        f"{address} was deleted, and {user} took it over in that moment"
        for address, user in users_by_address.items()
    ]
    users = dict.fromkeys(users_by_address.values())
    return Reason(
        "tool-error",
        "; ".join(losses),
        "Preview that stack, which shows a create, and deploy it again.",
        names={"objects": ", ".join(users_by_address), "holders": ", ".join(users)},
    )


def _finalizer_notes(live_objects: Iterable[LiveObject]) -> list[str]:
    return [
        f"{live.address} waits for its finalizers ({', '.join(live.finalizers)})"
        for live in live_objects
        if live.finalizers
    ]


def _recreated_note(address: str) -> str:
    return f"{address} was deleted, and someone has recreated it since"
