"""Adds to a row what its approval covers beyond the new values: old values, and effects."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from sluiceway.adapters.kubectl.client_side.removals import Removals
from sluiceway.adapters.kubectl.cluster.readings import Pair, Pairing
from sluiceway.adapters.kubectl.ownership.drift import OwnershipReport
from sluiceway.adapters.kubectl.pruning.planning import Pruning
from sluiceway.adapters.kubernetes.collateral import is_stateful_set
from sluiceway.adapters.kubernetes.effects import list_object_effects
from sluiceway.adapters.kubernetes.objects import LiveObject, format_namespaced_name
from sluiceway.adapters.kubernetes.old_values import read_old_values
from sluiceway.model.changes import Change, Op
from sluiceway.model.effects import Effect, EffectKind


def with_old_values(ownership: OwnershipReport, pairing: Pairing) -> tuple[Change, ...]:
    """Return the changes with their old values. Drift needs none, as its keys are among theirs."""
    live_objects = {live.address: live for live in pairing.readings.live}
    changes = []
    for change in ownership.changes:
        live = live_objects.get(change.address)
        reset_keys = ownership.reset_keys.get(change.address, ())
        old_values = read_old_values(live, change.changed_keys, reset_keys) if live else ()
        changes.append(replace(change, old_values=old_values))
    return tuple(changes)


def list_effects(
    ownership: OwnershipReport, pairing: Pairing, removals: Removals, deleted: Iterable[LiveObject]
) -> Iterator[Effect]:
    if not ownership.changes:
        return

    for drift in ownership.drift.drift:
        kind: EffectKind = "recreate" if drift.op == "delete" else "overwrite"
        yield Effect(kind, drift.address, drift.type, paths=drift.changed_keys)

    ops: Mapping[str, Op] = {change.address: change.op for change in ownership.changes}
    for pair in pairing.pairs:
        op = ops.get(pair.address, "none")
        yield from list_object_effects(pair.address, op, pair.live, predict_object(pair, removals))
    yield from list_delete_effects(deleted)


def list_delete_effects(deleted: Iterable[LiveObject]) -> Iterator[Effect]:
    for live in deleted:
        yield from list_object_effects(live.address, "delete", live, None)


def list_takeovers(objects: Sequence[LiveObject]) -> Iterator[Effect]:
    for live in objects:
        yield Effect("take-over", live.address, live.kind)


def list_expired_deletes(pruning: Pruning) -> tuple[Change, ...]:
    """Return a delete for each Job that the inventory lists, and that is already gone."""
    present = {candidate.ref for candidate in pruning.candidates}
    deletes = []
    for ref in pruning.removed_refs:
        if (ref.group, ref.kind) == ("batch", "Job") and ref not in present:
            job = replace(ref, namespace=ref.namespace or pruning.inventory.namespace)
            name = format_namespaced_name(job.namespace, job.name)
            deletes.append(Change(job.address, job.kind, name, "delete"))
    return tuple(deletes)


def predict_object(pair: Pair, removals: Removals) -> LiveObject:
    """Return an object after the deploy. Only for a StatefulSet does it take more than the code.

    The diff lacks what an object loses because it was applied client-side, such as its replicas.
    """
    if pair.live is None or not is_stateful_set(pair.live):
        return LiveObject(pair.manifest.tree)
    if pair.address in removals.trees:
        _, tree = removals.trees[pair.address]
    elif pair.diff:
        _, tree = pair.diff.full_trees()
    else:
        tree = pair.live.tree
    return LiveObject(tree)
