"""Deploys a destroy. The inventory is deleted only once everything else on the row is gone.

So whatever ends a destroy early, the next preview shows what is left.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, amend_failure
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.deleting import delete_and_wait, describe_survivors
from sluiceway.adapters.kubectl.plan import DestroyPlan
from sluiceway.adapters.kubectl.private_files import PRUNE_FILE
from sluiceway.adapters.kubectl.pruning.candidates import format_delete_file
from sluiceway.adapters.kubectl.pruning.deletion import (
    find_late_takeover,
    read_deletes,
    recheck_deletes,
)
from sluiceway.adapters.kubectl.pruning.inventory import read_inventory_with_predecessors
from sluiceway.adapters.kubectl.pruning.planning import Pruning
from sluiceway.adapters.kubectl.pruning.rules import Candidate
from sluiceway.adapters.kubernetes.objects import LiveObject, is_built_in
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure

_INCOMPLETE_NOTE = (
    "the destroy is incomplete, and the inventory stays. The next preview shows what is left"
)


def deploy_destroy(workplace: Workplace, plan: DestroyPlan) -> Deployed:
    kubectl = Kubectl.for_stack(workplace)
    pruning = plan.pruning
    done: list[str] = []
    notes: list[str] = []

    def report_progress(failure: Failure) -> Failure:
        return replace(failure, notes=(*notes, _INCOMPLETE_NOTE), done=tuple(done))

    with amend_failure(report_progress):
        for batch in _split_into_batches(pruning.deletes):
            notes += _delete_batch(kubectl, replace(pruning, deletes=batch), done)

        _check_inventories_are_unchanged(kubectl, pruning)
        inventories = pruning.inventory.config_maps
        if error := delete_and_wait(kubectl, format_delete_file(inventories)):
            raise StepFailed(error)
    done += [f"deleted {live.address}" for live in inventories]
    return Deployed(tuple(done), tuple(notes))


def _split_into_batches(deletes: Sequence[Candidate]) -> Iterator[tuple[Candidate, ...]]:
    """Put custom objects first. The operator that removes their finalizers may be in the stack."""
    for built_in in (False, True):
        if batch := tuple(item for item in deletes if is_built_in(item.live.group) == built_in):
            yield batch


def _delete_batch(kubectl: Kubectl, pruning: Pruning, done: list[str]) -> list[str]:
    """Delete some objects, append those that are gone to ``done``, and return notes."""
    planned = [candidate.live for candidate in pruning.deletes]
    kubectl.files.write(PRUNE_FILE, format_delete_file(planned))
    before = recheck_deletes(kubectl, pruning)

    error = delete_and_wait(kubectl, format_delete_file(planned)) if before else None
    try:
        after = read_deletes(kubectl, pruning)
    except StepFailed as read_error:
        raise StepFailed(error or read_error.reason) from None

    # An object with another uid was deleted, and then created again by someone else.
    planned_uids = {live.uid for live in planned}
    survivors = {address: live for address, live in after.items() if live.uid in planned_uids}
    deleted = [live for live in planned if live.address not in survivors]
    done += [f"deleted {live.address}" for live in deleted]

    takeover = find_late_takeover(kubectl, pruning, deleted)
    if takeover.reason:
        raise StepFailed(takeover.reason)
    if survivors:
        raise StepFailed(describe_survivors(list(survivors.values()), error))
    return takeover.notes


def _check_inventories_are_unchanged(kubectl: Kubectl, pruning: Pruning) -> None:
    """Stop if a deploy ran meanwhile. Its objects would be left without an inventory."""
    previewed = pruning.inventory.config_maps
    current = read_inventory_with_predecessors(kubectl).config_maps
    if _list_versions(current) <= _list_versions(previewed):
        return
    address = current[-1].address
    raise StepFailed(
        Reason(
            "tool-error",
            f"The inventory {address} has changed since the preview: another deploy ran",
            "Preview again.",
            names={"inventory": address},
        )
    )


def _list_versions(config_maps: Sequence[LiveObject]) -> set[tuple[str, str]]:
    return {(live.uid, live.resource_version) for live in config_maps}
