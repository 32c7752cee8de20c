"""Decides what a deploy deletes, and what its new inventory lists.

That takes two steps. The inventory is part of the set, so ``plan_pruning`` runs before the diff.
``finalise_deletes`` runs after the diff, when the live objects of the set are known.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.readings import Pairing
from sluiceway.adapters.kubectl.manifests.manifest import RefusedManifest
from sluiceway.adapters.kubectl.pruning import generated
from sluiceway.adapters.kubectl.pruning.candidates import read_candidates
from sluiceway.adapters.kubectl.pruning.dependents import exclude_needed_owners
from sluiceway.adapters.kubectl.pruning.in_use import warn_of_references
from sluiceway.adapters.kubectl.pruning.inventory import (
    Inventory,
    compute_leaving_mark,
    fits_in_config_map,
    format_listing,
    is_inventory,
    read_inventory_with_predecessors,
)
from sluiceway.adapters.kubectl.pruning.other_stacks import (
    OtherUses,
    abandoned_inventory_notes,
    find_other_uses,
)
from sluiceway.adapters.kubectl.pruning.rules import Candidate, Rules, Verdicts
from sluiceway.adapters.kubernetes.neighbours import namespace_loss_notes
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.model.reasons import Reason


@dataclass(frozen=True, slots=True)
class Pruning:
    """What a deploy of a stack with ``prune`` does besides applying the manifests."""

    inventory: Inventory
    """The inventory as it is now."""
    listing: str = ""
    """The listing of the new inventory. It includes the deletes, in case deleting them fails."""
    leaving_mark: str = ""
    deletes: tuple[Candidate, ...] = ()
    generated: tuple[Candidate, ...] = ()
    """Generated objects that may be deleted once they are unused. See ``generated.py``."""
    notes: tuple[str, ...] = ()
    is_inventory_incomplete: bool = False
    """Whether the inventory lacks the user's metadata, or an object, which it could never prune."""
    candidates: tuple[Candidate, ...] = ()
    """All objects that left the manifests and still exist, including those that are kept."""
    removed_refs: tuple[ObjectRef, ...] = ()
    """Those and the ones that are gone, as the inventory lists them."""
    is_destroy: bool = False
    """Whether no set is applied. ``listing`` and ``leaving_mark`` are then the current ones."""

    @property
    def may_delete(self) -> bool:
        return bool(self.deletes or self.generated)


def plan_pruning(kubectl: Kubectl) -> Pruning:
    """Read the inventory, and judge the objects that are no longer in the manifests."""
    inventory = read_inventory_with_predecessors(kubectl)
    _check_inventory_name_is_free(kubectl, inventory)

    identities = {manifest.identity for manifest in kubectl.manifests}
    removed_refs = [ref for ref in inventory.refs if ref.identity not in identities]
    search = read_candidates(kubectl, removed_refs)

    # Finding other uses is slow, and a stack with a generator almost always has a candidate. So
    # for generated objects, it is put off until they are due.
    generated_addresses = generated.find_generated(search.candidates, kubectl.manifests)
    others = OtherUses()
    if len(generated_addresses) < len(search.candidates):
        others = find_other_uses(kubectl, inventory, search.candidates)

    verdicts = _judge(kubectl, inventory, search.candidates, others)
    deletes = verdicts.deletes
    notes = [
        *map(_describe_predecessor, inventory.predecessors),
        *search.notes,
        *others.notes,
        *verdicts.notes,
        *namespace_loss_notes([candidate.live for candidate in deletes], others.neighbours),
    ]
    return Pruning(
        inventory,
        listing=_build_listing(kubectl, deletes + verdicts.kept),
        leaving_mark=compute_leaving_mark(candidate.ref for candidate in deletes),
        deletes=tuple(item for item in deletes if item.address not in generated_addresses),
        generated=tuple(item for item in deletes if item.address in generated_addresses),
        notes=tuple(notes),
        is_inventory_incomplete=_is_incomplete(kubectl, inventory),
        candidates=search.candidates,
        removed_refs=tuple(removed_refs),
    )


def finalise_deletes(
    kubectl: Kubectl, pruning: Pruning, pairing: Pairing, removals: Removals, *, has_changes: bool
) -> Pruning:
    """Return ``pruning`` with exactly the deletes that the row shows."""
    notes = list(pruning.notes)
    if not pruning.may_delete:
        notes += abandoned_inventory_notes(kubectl, pruning.inventory, pairing.live)
        return replace(pruning, notes=tuple(notes))

    due, generated_notes = _select_due_generated(
        kubectl, pruning, pairing, removals, has_changes=has_changes
    )
    notes += generated_notes
    if due:
        others = find_other_uses(kubectl, pruning.inventory, due)
        verdicts = _judge(kubectl, pruning.inventory, due, others)
        due = verdicts.deletes
        notes += [*others.notes, *verdicts.notes]

    deletes, kept_notes = exclude_needed_owners(
        [*pruning.deletes, *due], pruning.candidates, pairing, removals
    )
    notes += kept_notes

    # The generated objects were already checked against the pods themselves.
    due_addresses = {candidate.address for candidate in due}
    unchecked = [candidate for candidate in deletes if candidate.address not in due_addresses]
    notes += warn_of_references(unchecked, pairing, waits=kubectl.target.wait)
    return replace(pruning, deletes=tuple(deletes), notes=tuple(notes))


def _judge(
    kubectl: Kubectl, inventory: Inventory, candidates: Sequence[Candidate], others: OtherUses
) -> Verdicts:
    rules = Rules(kubectl.manifests, kubectl.target.manager, inventory, other_uses=others.uses)
    return rules.judge(candidates)


def _select_due_generated(
    kubectl: Kubectl, pruning: Pruning, pairing: Pairing, removals: Removals, *, has_changes: bool
) -> generated.Selection:
    if kubectl.target.wait:
        return generated.select_due_after_wait(kubectl, pruning.generated, pairing, pruning.deletes)

    other_deletes, _ = exclude_needed_owners(pruning.deletes, pruning.candidates, pairing, removals)
    has_other_work = has_changes or bool(other_deletes) or not kubectl.manifests
    return generated.select_due(kubectl, pruning.generated, pairing, has_other_work=has_other_work)


# The new inventory


def _check_inventory_name_is_free(kubectl: Kubectl, inventory: Inventory) -> None:
    for manifest in kubectl.manifests:
        if is_inventory(manifest, inventory.name):
            problem = f"{manifest.name} is the name of the stack's own inventory"
            raise RefusedManifest(manifest.file, manifest.line, problem)


def _build_listing(kubectl: Kubectl, removed: Sequence[Candidate]) -> str:
    listing = format_listing([*kubectl.manifests, *(candidate.ref for candidate in removed)])
    if fits_in_config_map(listing):
        return listing

    stack_id = kubectl.workplace.stack.id
    objects = f"the {len(kubectl.manifests)} objects of the manifests"
    next_step = "Split the stack, or take prune out of it."
    if removed:
        objects += f" and the {len(removed)} that left them"
        next_step = "Take objects out in several deploys."
    what = f"{stack_id}: {objects} make an inventory of more than 1 MiB, which no ConfigMap holds"
    raise StepFailed(Reason("preparation-failed", what, next_step, names={"stack": stack_id}))


def _is_incomplete(kubectl: Kubectl, inventory: Inventory) -> bool:
    for section, values in kubectl.target.inventory_metadata.items():
        if not values.items() <= inventory.metadata(section).items():
            return True
    listed_identities = {ref.identity for ref in inventory.refs}
    return any(manifest.identity not in listed_identities for manifest in kubectl.manifests)


def _describe_predecessor(predecessor: LiveObject) -> str:
    return (
        f"{predecessor.address} is the stack's inventory under a former name of the repository "
        "(formerRepositories): a deploy lists its objects in the new one, and prunes those that "
        "the manifests no longer have"
    )
