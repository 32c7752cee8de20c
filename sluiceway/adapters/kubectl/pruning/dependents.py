"""Keeps an object if the garbage collector would delete more than the row shows along with it.

The cluster deletes an object together with the last owner in its ``ownerReferences``. Only the
objects of the set and of the inventory are known here; others, such as pods, go with their owners.
"""

from collections.abc import Iterator, Sequence

from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.readings import Pair, Pairing
from sluiceway.adapters.kubectl.pruning.rules import Candidate, kept_note
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.collateral import is_definition
from sluiceway.adapters.kubernetes.objects import LiveObject


def exclude_needed_owners(
    deletes: Sequence[Candidate],
    candidates: Sequence[Candidate],
    pairing: Pairing,
    removals: Removals,
    *,
    is_destroy: bool = False,
) -> tuple[list[Candidate], list[str]]:
    """Drop the deletes that would remove an object that stays. Returns the others, and notes.

    ``candidates`` are all objects that left the manifests. Those that are not deletes must stay.
    """
    # Two API groups can serve the same object, so only the uid identifies it.
    set_uids = {live.uid for live in pairing.live}
    deletes = [candidate for candidate in deletes if candidate.live.uid not in set_uids]
    if not deletes:
        return [], []

    deleted_by_uid = {candidate.live.uid: candidate.live for candidate in deletes}
    survivors = [
        (candidate.address, candidate.live.owner_uids)
        for candidate in candidates
        if candidate.live.uid not in deleted_by_uid and not candidate.live.deletion_time
    ]
    for pair in pairing.pairs:
        survivors += [(pair.address, owners) for owners in _list_owner_uids(pair, removals)]

    dependents_by_owner_uid: dict[str, str] = {}
    while survivors:
        address, owner_uids = survivors.pop()
        if owner_uids <= deleted_by_uid.keys():
            for uid in sorted(owner_uids.difference(dependents_by_owner_uid)):
                dependents_by_owner_uid[uid] = address
                # This owner now stays, so it needs its own owners in turn.
                owner = deleted_by_uid[uid]
                survivors.append((owner.address, owner.owner_uids))

    safe_deletes, notes = [], []
    for candidate in deletes:
        if dependent := dependents_by_owner_uid.get(candidate.live.uid):
            reason = f"{dependent} belongs to it, and the cluster would delete that too"
            notes.append(kept_note(candidate, reason, is_destroy=is_destroy))
        else:
            safe_deletes.append(candidate)
    return safe_deletes, notes


def exclude_needed_containers(
    deletes: Sequence[Candidate], candidates: Sequence[Candidate]
) -> tuple[list[Candidate], list[str]]:
    """For a destroy, drop the Namespaces and CRDs that would take a kept object along."""
    deleted_uids = {candidate.live.uid for candidate in deletes}
    kept = [candidate.live for candidate in candidates if candidate.live.uid not in deleted_uids]
    kept_by_namespace = {live.namespace: live for live in kept}
    kept_by_kind = {(live.group, live.kind): live for live in kept}

    safe_deletes, notes = [], []
    for candidate in deletes:
        content = None
        if candidate.live.is_namespace:
            content = kept_by_namespace.get(candidate.live.name)
        elif is_definition(candidate.live):
            content = kept_by_kind.get(crd.defined_kind(candidate.live))

        if content:
            reason = f"the cluster would delete {content.address} along with it"
            notes.append(kept_note(candidate, reason, is_destroy=True))
        else:
            safe_deletes.append(candidate)
    return safe_deletes, notes


def _list_owner_uids(pair: Pair, removals: Removals) -> Iterator[frozenset[str]]:
    """Yield the owners that an object of the set has now, and those that it has after the apply."""
    if pair.live is None:
        if pair.created:
            yield pair.created.owner_uids
        return

    owner_uids = pair.live.owner_uids
    yield owner_uids

    # Both sides of a diff omit the references if they are equal.
    if pair.diff and pair.diff.live:
        owner_uids = (owner_uids - pair.diff.live.owner_uids) | pair.diff.subject.owner_uids
    if pair.address in removals.trees:
        before, after = map(LiveObject, removals.trees[pair.address])
        owner_uids -= before.owner_uids - after.owner_uids
    yield owner_uids
