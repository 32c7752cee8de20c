"""Deciding what a deploy deletes, and what its inventory lists.

That takes two steps. The inventory is part of the set, so it is planned before the diff. The deletes are settled after
it, when the live objects of the set are known.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.readings import Pairing
from sluiceway.adapters.kubectl.manifests.documents import RefusedManifest
from sluiceway.adapters.kubectl.pruning.candidates import read_candidates
from sluiceway.adapters.kubectl.pruning.in_use import (
    generated_after_wait,
    generated_among,
    generated_due,
    still_needed,
)
from sluiceway.adapters.kubectl.pruning.inventory import (
    Inventory,
    fits,
    get_with_former,
    is_inventory,
    leaving_mark,
    objects_text,
)
from sluiceway.adapters.kubectl.pruning.other_stacks import (
    OtherUses,
    earlier_inventories,
    read_other_uses,
)
from sluiceway.adapters.kubectl.pruning.rules import Candidate, Rules
from sluiceway.adapters.kubernetes.neighbours import namespace_loss_notes
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure


@dataclass(frozen=True, slots=True)
class Pruning:
    """The live ``inventory``, the ``objects`` and ``mark`` of the one to apply, and the deletes.

    ``behind``: the live one lacks a label, or an object of the manifests, which could then never be pruned.
    ``generated`` are not among the deletes yet: when they go depends on the row (see ``in_use.py``).
    """

    inventory: Inventory
    objects: str = ""
    mark: str = ""
    deletes: tuple[Candidate, ...] = ()
    generated: tuple[Candidate, ...] = ()
    notes: tuple[str, ...] = ()
    behind: bool = False


def plan_pruning(kubectl: Kubectl) -> Pruning | Failure:
    """Read the inventory, and sort what the manifests no longer hold."""
    manifests, inventory = kubectl.manifests, get_with_former(kubectl)
    if isinstance(inventory, Reason):
        return Failure(inventory)
    if own := next((each for each in manifests if is_inventory(each, inventory.name)), None):
        return RefusedManifest(
            own.file, own.line, f"{own.name} is the name of the stack's own inventory"
        ).as_failure()
    stated = {manifest.identity for manifest in manifests}
    found = read_candidates(
        kubectl, [ref for ref in inventory.listed if ref.identity not in stated]
    )
    if isinstance(found, Reason):
        return Failure(found)
    # A stack with a generator nearly always has a generated one: who else needs that is read when it is due.
    later = generated_among(found.live, manifests)
    others = (
        read_other_uses(kubectl, inventory, found.live)
        if len(later) < len(found.live)
        else OtherUses()
    )
    if isinstance(others, Reason):
        return Failure(others)
    deletes, kept, notes = Rules(manifests, kubectl.target.manager, inventory, others.uses).sort(
        found.live
    )
    notes += namespace_loss_notes((candidate.live for candidate in deletes), others.neighbours)
    objects = objects_text([*manifests, *(candidate.listed for candidate in (*deletes, *kept))])
    if not fits(objects):
        return Failure(_overfull(kubectl.place.stack.id, len(manifests), len(deletes) + len(kept)))
    metadata = kubectl.target.inventory_metadata
    labelled = all(
        given.items() <= inventory.metadata(part).items() for part, given in metadata.items()
    )
    return Pruning(
        inventory,
        objects,
        leaving_mark(candidate.listed for candidate in deletes),
        deletes=tuple(candidate for candidate in deletes if candidate.live.address not in later),
        generated=tuple(candidate for candidate in deletes if candidate.live.address in later),
        notes=(*map(_taken_over, inventory.former), *found.notes, *others.notes, *notes),
        behind=not (labelled and stated <= {ref.identity for ref in inventory.listed}),
    )


def _taken_over(former: LiveObject) -> str:
    return (
        f"{former.address} is the stack's inventory under a former name of the repository (formerRepositories): "
        "a deploy lists its objects in the new one, and prunes those that the manifests no longer have"
    )


def _overfull(stack: str, stated: int, stay: int) -> Reason:
    going = f" and the {stay} that left them" if stay else ""
    return Reason(
        "preparation-failed",
        f"{stack}: the {stated} objects of the manifests{going} make an inventory of more than 1 MiB, "
        "which no ConfigMap holds",
        "Split the stack, or take prune out of it."
        if not stay
        else "Take objects out in several deploys.",
        names={"stack": stack},
    )


def settle_deletes(
    kubectl: Kubectl, pruning: Pruning, pairing: Pairing, *, changes: bool
) -> Pruning | Reason:
    """Return ``pruning`` with the deletes that stand on the row; ``changes`` says that something else does."""
    if not pruning.deletes and not pruning.generated:
        return replace(
            pruning,
            notes=(*pruning.notes, *earlier_inventories(kubectl, pruning.inventory, pairing.live)),
        )
    busy = changes or bool(_without_the_set(pruning.deletes, pairing)[0]) or not kubectl.manifests
    generated = (
        generated_after_wait(kubectl, pruning.generated, pairing, pruning.deletes)
        if kubectl.target.wait
        else generated_due(kubectl, pruning.generated, pairing, busy=busy)
    )
    if isinstance(generated, Reason):
        return generated
    due, notes = generated
    if due:
        others = read_other_uses(kubectl, pruning.inventory, due)
        if isinstance(others, Reason):
            return others
        due, _, said = Rules(
            kubectl.manifests, kubectl.target.manager, pruning.inventory, others.uses
        ).sort(due)
        notes += (*others.notes, *said)
    deletes, kept = _without_the_set((*pruning.deletes, *due), pairing)
    checked = {each.live.address for each in due}  # against the pods themselves
    needed = still_needed(
        [it for it in deletes if it.live.address not in checked], pairing, waits=kubectl.target.wait
    )
    return replace(pruning, deletes=deletes, notes=(*pruning.notes, *notes, *kept, *needed))


def _without_the_set(
    deletes: Sequence[Candidate], pairing: Pairing
) -> tuple[tuple[Candidate, ...], list[str]]:
    """Take out of the deletes what is one of the set's own live objects, under whichever name and group.

    And, with a note, what owns one of those: the cluster would delete that too, and the row would not say so.
    """
    uids = {live.uid for live in pairing.live}
    deletes = [candidate for candidate in deletes if candidate.live.uid not in uids]
    going = {candidate.live.uid for candidate in deletes}
    needed = {
        uid: live.address
        for live in pairing.live
        if going and live.owner_uids <= going
        for uid in live.owner_uids
    }
    notes = [
        f"{candidate.live.address} is no longer in the manifests and is kept: {needed[candidate.live.uid]} belongs to "
        "it, and the cluster would delete that too"
        for candidate in deletes
        if candidate.live.uid in needed
    ]
    return tuple(candidate for candidate in deletes if candidate.live.uid not in needed), notes
