"""Collects what ``protect`` and ``autoDeploy`` need to know about a row.

Everything comes from the preview's own readings, except for what a delete takes along.
"""

from collections.abc import Mapping, Sequence

from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.listings import KubectlReader
from sluiceway.adapters.kubectl.cluster.readings import Pair, Pairing
from sluiceway.adapters.kubectl.ownership.drift import OwnershipReport
from sluiceway.adapters.kubectl.preview.effects import predict_object
from sluiceway.adapters.kubectl.saved_set import SavedSet
from sluiceway.adapters.kubernetes.collateral import find_collateral, is_stateful_set
from sluiceway.adapters.kubernetes.managed_fields import managed_entries
from sluiceway.model.facts import Collateral, Facts
from sluiceway.model.order import sorted_unique

_CREATES_NEED_PRUNE_NOTE = (
    "without prune there is no inventory, so a new object looks like one that was deleted "
    "by hand. `autoDeploy` takes a create only with `prune: true`"
)


def collect_facts(
    saved: SavedSet,
    pairing: Pairing,
    ownership: OwnershipReport,
    removals: Removals,
) -> tuple[Facts | None, list[str]]:
    """Return the facts if a rule needs them, and notes on what is unknown."""
    workplace = saved.kubectl.workplace
    if not workplace.wants_facts:
        return None, []

    changed_addresses = {change.address for change in ownership.changes}
    changed_pairs = [pair for pair in pairing.pairs if pair.address in changed_addresses]
    is_first_deploy = _is_first_deploy(saved, pairing)
    perhaps_deleted = []
    if saved.pruning is None and not is_first_deploy:
        perhaps_deleted = [live.address for live in pairing.created if not live.deletes_itself]

    facts = Facts(
        is_first_deploy,
        # These are no effects, because nothing shows whether someone made a change by hand.
        overwritten=sorted_unique([*ownership.unattributed_addresses, *perhaps_deleted]),
        collateral=_find_collateral(saved, changed_pairs, removals),
    )
    needs_note = perhaps_deleted and workplace.stack.rules.auto_deploy
    return facts, [_CREATES_NEED_PRUNE_NOTE] if needs_note else []


def _is_first_deploy(saved: SavedSet, pairing: Pairing) -> bool:
    if saved.pruning:
        return not saved.pruning.inventory.config_maps
    # Stacks often share a Namespace, so that alone shows no deploy of this one.
    entries = (
        entry for live in pairing.live if not live.is_namespace for entry in managed_entries(live)
    )
    return not any(entry.is_applied_by(saved.kubectl.target.manager) for entry in entries)


def _find_collateral(
    saved: SavedSet, changed_pairs: Sequence[Pair], removals: Removals
) -> Mapping[str, tuple[Collateral, ...] | None]:
    deleted = {live.address: live for live in saved.deletes}
    updated = {}
    for pair in changed_pairs:
        if pair.live is None:
            continue
        if pair.is_replaced:
            deleted[pair.address] = pair.live
        elif is_stateful_set(pair.live):
            updated[pair.address] = (pair.live, predict_object(pair, removals))
    return find_collateral(KubectlReader(saved.kubectl), deleted, updated)
