"""Previews a destroy: a row of deletes for what the inventory lists, and for the inventory."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import partial

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.listings import KubectlReader
from sluiceway.adapters.kubectl.cluster.live_objects import read_fallback_key, read_key
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, Pairing
from sluiceway.adapters.kubectl.manifests.public_code import cover_stack_files
from sluiceway.adapters.kubectl.manifests.rendering import Rendered
from sluiceway.adapters.kubectl.plan import DestroyPlan
from sluiceway.adapters.kubectl.preview.effects import list_delete_effects, list_expired_deletes
from sluiceway.adapters.kubectl.preview.seals import (
    compute_other_seals,
    compute_seals,
    seal_deletes,
)
from sluiceway.adapters.kubectl.pruning.candidates import read_candidates
from sluiceway.adapters.kubectl.pruning.dependents import (
    exclude_needed_containers,
    exclude_needed_owners,
)
from sluiceway.adapters.kubectl.pruning.inventory import (
    Inventory,
    format_listing,
    parse_inventory,
    read_inventory_with_predecessors,
)
from sluiceway.adapters.kubectl.pruning.other_stacks import OtherUses, find_other_uses
from sluiceway.adapters.kubectl.pruning.planning import Pruning
from sluiceway.adapters.kubectl.pruning.rules import (
    PRUNE_ANNOTATION,
    Candidate,
    Rules,
    index_uses,
)
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.collateral import find_collateral, is_definition
from sluiceway.adapters.kubernetes.digests import build_footprint, cluster_digest
from sluiceway.adapters.kubernetes.neighbours import Neighbour
from sluiceway.adapters.kubernetes.object_changes import delete_change
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.changes import Diff, sort_changes
from sluiceway.model.effects import sort_effects
from sluiceway.model.facts import Facts
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names

_NO_INVENTORY_NOTE = (
    "the stack has no inventory. If it was last deployed without prune, or to another namespace, "
    "those objects are not known and stay"
)
_NO_REPOSITORY_NOTE = (
    "the repository has no name, so the deletes on this row may be objects of another repo that "
    "has this stack and was deployed without a name"
)

_NO_PAIRS = Pairing((), ClusterReadings(), default_namespace=None)


def preview_destroy(workplace: Workplace, *, keep: bool) -> Preview:
    kubectl = Kubectl.for_stack(workplace)
    stack_id = workplace.stack.id
    if not kubectl.target.prune:
        raise StepFailed(Failure(_no_prune_reason(stack_id), refused=True))

    inventory = read_inventory_with_predecessors(kubectl)
    if not inventory.config_maps:
        return Preview(Diff(stack_id), notes=(_NO_INVENTORY_NOTE,))
    try:
        pruning = _plan_deletes(kubectl, inventory)
    finally:
        kubectl.files.remove_set()

    deleted = [*(candidate.live for candidate in pruning.deletes), *inventory.config_maps]
    own_uid = read_key(kubectl, inventory.namespace)
    key_uid = own_uid or read_fallback_key(kubectl)
    seal_inputs = seal_deletes(deleted)
    cluster = cluster_digest(workplace, kubectl.target.context)
    changes = sort_changes([delete_change(live) for live in deleted])
    return Preview(
        Diff(stack_id, changes, effects=sort_effects(list_delete_effects(deleted))),
        notes=pruning.notes if workplace.repository else (*pruning.notes, _NO_REPOSITORY_NOTE),
        plan=DestroyPlan(pruning) if keep else None,
        shape=tuple(f"destroy {live.address}" for live in deleted),
        footprint=build_footprint(cluster, key_uid, (live.address for live in deleted)),
        seals=compute_seals(kubectl, key_uid, seal_inputs),
        other_seals=partial(compute_other_seals, own_uid, seal_inputs) if keep else None,
        files=cover_stack_files(workplace, Rendered(b"", ()), deleted),
        expired=list_expired_deletes(pruning),
        facts=_collect_facts(kubectl, pruning) if workplace.wants_facts else None,
    )


def _plan_deletes(kubectl: Kubectl, inventory: Inventory) -> Pruning:
    search = read_candidates(kubectl, inventory.refs)
    # The inventories go last, so that an interrupted destroy can be continued.
    inventory_uids = {live.uid for live in inventory.config_maps}
    candidates = [item for item in search.candidates if item.live.uid not in inventory_uids]
    kubectl.mask_secrets(candidate.live for candidate in candidates)

    rules = Rules((), kubectl.target.manager, inventory, is_destroy=True)
    own_objects = [item.live for item in candidates if not rules.find_own_reason_to_keep(item.live)]
    others = find_other_uses(kubectl, inventory, candidates) if own_objects else OtherUses()
    _check_no_living_stack_has(own_objects, others)

    rules_with_uses = replace(rules, other_uses=others.uses)
    verdicts = rules_with_uses.judge(candidates)
    deletes, kept_notes = _exclude_needed_by_kept(verdicts.deletes, candidates)
    _check_contents(deletes, others.neighbours)

    own_refs = parse_inventory(inventory.live).refs if inventory.live else ()
    inventories = join_names([live.address for live in inventory.config_maps])
    notes = [*search.notes, *others.notes, *kept_notes]
    # Only what is deleted after all gets a warning.
    notes += rules_with_uses.judge([*verdicts.kept, *deletes]).notes
    notes.append(f"the stack's inventory is deleted last: {inventories}")
    return Pruning(
        inventory,
        listing=format_listing(own_refs),
        leaving_mark=inventory.leaving_mark,
        deletes=tuple(deletes),
        notes=tuple(notes),
        candidates=search.candidates,
        removed_refs=tuple(inventory.refs),
        is_destroy=True,
    )


def _exclude_needed_by_kept(
    deletes: list[Candidate], candidates: Sequence[Candidate]
) -> tuple[list[Candidate], list[str]]:
    """Keep the owners, the Namespace and the CRD of each kept object, and then theirs."""
    notes = []
    while True:
        deletes, owner_notes = exclude_needed_owners(
            deletes, candidates, _NO_PAIRS, Removals(), is_destroy=True
        )
        deletes, container_notes = exclude_needed_containers(deletes, candidates)
        notes += [*owner_notes, *container_notes]
        if not container_notes:
            return deletes, notes


def _collect_facts(kubectl: Kubectl, pruning: Pruning) -> Facts:
    deleted = {candidate.address: candidate.live for candidate in pruning.deletes}
    return Facts(is_first_deploy=False, collateral=find_collateral(KubectlReader(kubectl), deleted))


# Refusals. Prune keeps such objects and tries again, but after a destroy nothing lists them.


def _check_no_living_stack_has(live_objects: Sequence[LiveObject], others: OtherUses) -> None:
    stack_uses = index_uses(use for use in others.uses if use.stack_id and not use.is_uncertain)
    shared = {live.address: use.stack_id for live in live_objects if (use := stack_uses.find(live))}
    if shared:
        stack_ids = join_names(list(dict.fromkeys(shared.values())))
        raise _refusal(
            f"{join_names(list(shared))} would be deleted, and is also declared by {stack_ids}",
            "If the stack was renamed, remove this entry instead, and delete its inventory by "
            f"hand. To keep an object and destroy the rest, annotate it `{PRUNE_ANNOTATION}: "
            "disabled`.",
            addresses=shared,
        )

    uncertain_uses = index_uses(use for use in others.uses if use.is_uncertain)
    for live in live_objects:
        if use := uncertain_uses.find(live):
            raise _refusal(
                f"{use.user} uses {live.address}",
                "Fix that first, or give this job the settings, keys and permissions to read it.",
                addresses=[live.address],
            )


def _check_contents(deletes: Iterable[Candidate], neighbours: Sequence[Neighbour]) -> None:
    """Refuse to delete a Namespace or a CRD that would take a living stack's objects along."""
    for candidate in deletes:
        live = candidate.live
        if live.is_namespace:
            users = [other for other in neighbours if other.uses_namespace(live.name)]
        elif is_definition(live):
            users = [other for other in neighbours if other.uses_kind(*crd.defined_kind(live))]
        else:
            continue

        if stack_ids := join_names([other.stack.id for other in users]):
            raise _refusal(
                f"deleting {live.address} would also delete objects of {stack_ids}",
                f"Destroy that too, or keep the {live.kind} by annotating it "
                f"`{PRUNE_ANNOTATION}: disabled`.",
                addresses=[live.address],
            )


def _refusal(cause: str, next_step: str, *, addresses: Iterable[str]) -> StepFailed:
    names = {"objects": ", ".join(addresses)}
    what = f"The stack can't be destroyed: {cause}"
    reason = Reason("preparation-failed", what, next_step, names=names)
    return StepFailed(Failure(reason, refused=True))


def _no_prune_reason(stack_id: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"{stack_id} can't be destroyed: without prune it has no inventory of what it deployed",
        "Remove `destroy`, set `prune: true` and deploy once. Then set `destroy` again.",
        names={"stack": stack_id},
    )
