"""Previews a stack: renders it, compares it with the cluster, and builds its row and its plan."""

from collections import Counter
from contextlib import ExitStack
from dataclasses import replace
from functools import partial

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import UnreadableOutput
from sluiceway.adapters.kubectl.client_side.removals import Removals, find_removals
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_fallback_key
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, Pairing, pair_manifests
from sluiceway.adapters.kubectl.manifests.manifest import duplicate_object_error
from sluiceway.adapters.kubectl.manifests.public_code import cover_stack_files
from sluiceway.adapters.kubectl.manifests.rendering import secret_values
from sluiceway.adapters.kubectl.ownership.drift import OwnershipReport, analyse_ownership
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.preview.changes import list_changes
from sluiceway.adapters.kubectl.preview.cross_check import check_object_names
from sluiceway.adapters.kubectl.preview.dry_run import DryRun, dry_run_set
from sluiceway.adapters.kubectl.preview.effects import (
    list_effects,
    list_expired_deletes,
    list_takeovers,
    with_old_values,
)
from sluiceway.adapters.kubectl.preview.facts import collect_facts
from sluiceway.adapters.kubectl.preview.notes import assess_upkeep, assess_workloads, collect_notes
from sluiceway.adapters.kubectl.preview.seals import (
    collect_seal_inputs,
    compute_other_seals,
    compute_seals,
)
from sluiceway.adapters.kubectl.private_files import PRUNE_FILE, content_digest
from sluiceway.adapters.kubectl.pruning.candidates import format_delete_file
from sluiceway.adapters.kubectl.pruning.planning import finalise_deletes
from sluiceway.adapters.kubectl.saved_set import SavedSet, run_with_set
from sluiceway.adapters.kubernetes.digests import build_footprint, cluster_digest
from sluiceway.adapters.kubernetes.object_changes import delete_change
from sluiceway.model.changes import Change, Diff, repeated_address
from sluiceway.model.effects import sort_effects
from sluiceway.model.facts import Facts
from sluiceway.model.sides import Sensitive


def preview_stack(workplace: Workplace, *, keep: bool) -> Preview:
    """Return what a deploy would change. With ``keep``, the set stays on disk for the deploy."""
    kubectl = Kubectl.for_stack(workplace)
    with ExitStack() as cleanup:
        cleanup.callback(kubectl.files.remove_set)
        preview = run_with_set(kubectl, partial(_preview_set, keep=keep))
        if keep:
            cleanup.pop_all()
    return preview


def _preview_set(saved: SavedSet, *, keep: bool) -> Preview:
    kubectl = saved.kubectl
    workplace = kubectl.workplace
    stack_id = workplace.stack.id
    fingerprint = content_digest(saved.content)
    if not kubectl.objects:
        facts = Facts(is_first_deploy=True) if workplace.wants_facts else None
        return Preview(Diff(stack_id), saved.rendered.notes, fingerprint=fingerprint, facts=facts)

    # Compare the set with the cluster.
    dry_run = dry_run_set(replace(kubectl, may_share_reads=_may_share_reads(saved, keep=keep)))
    readings = dry_run.readings
    pairing = pair_manifests(kubectl.manifests, readings, _find_default_namespace(saved, readings))
    if duplicate := pairing.find_duplicate():
        raise duplicate_object_error(*duplicate)

    # List the creates and updates, and then the deletes.
    removals = find_removals(dry_run.kubectl, pairing)
    changes = list_changes(kubectl, pairing, removals)
    saved = _with_final_deletes(saved, pairing, removals, has_changes=bool(changes))
    changes += map(delete_change, saved.deletes)
    _check_unique_addresses(readings, changes)

    # Find out who owns the changed fields, which shows drift and conflicts.
    inventory_refs = saved.pruning.inventory.refs if saved.pruning else None
    ownership = analyse_ownership(
        kubectl, changes, pairing, removals=removals, inventory_refs=inventory_refs
    )
    if dry_run.blocker:
        ownership = ownership.with_unrepairable_blocker(dry_run.blocker)
    ownership = replace(ownership, changes=with_old_values(ownership, pairing))

    upkeep = assess_upkeep(saved, pairing, ownership, is_deploy=keep)
    workloads = assess_workloads(saved, pairing, is_deploy=keep)
    facts, fact_notes = collect_facts(saved, pairing, ownership, removals)
    notes = [*workloads.notes, *collect_notes(saved, pairing), *removals.notes, *upkeep.notes]

    # Work out what an approval covers.
    effects = (
        *list_effects(ownership, pairing, removals, saved.deletes),
        *list_takeovers(upkeep.taken_over),
    )
    diff = Diff(stack_id, ownership.changes, effects=sort_effects(effects))
    seal_inputs = collect_seal_inputs(saved, pairing, removals, diff)
    key_uid = readings.key_uid or (read_fallback_key(kubectl) if changes else "")
    needs_seal = bool(changes or effects)
    files = cover_stack_files(workplace, saved.rendered, saved.deletes) if needs_seal else None
    cluster = cluster_digest(workplace, kubectl.target.context)
    return Preview(
        diff,
        notes=tuple(dict.fromkeys((*notes, *fact_notes))),
        fingerprint=fingerprint,
        plan=_save_plan(saved, pairing, dry_run, ownership) if keep else None,
        upkeep=upkeep.is_needed,
        shape=_describe_shape(saved),
        footprint=build_footprint(cluster, key_uid, (pair.address for pair in pairing.pairs)),
        seals=compute_seals(kubectl, key_uid, seal_inputs),
        other_seals=partial(compute_other_seals, readings.key_uid, seal_inputs) if keep else None,
        files=files,
        expired=list_expired_deletes(saved.pruning) if saved.pruning and keep else (),
        hindrance=ownership.blocker,
        drift=ownership.drift,
        running=workloads.are_running,
        facts=facts,
        inputs=_list_secret_inputs(saved) if workplace.wants_values else (),
    )


def _list_secret_inputs(saved: SavedSet) -> tuple[Sensitive, ...]:
    """Return the stack's secrets, whose copies ``--values`` must hide too."""
    settings = saved.kubectl.workplace.settings.values()
    inputs = [Sensitive(setting.value) for setting in settings if setting.is_secret]
    if values := list(secret_values(saved.rendered.manifests)):
        inputs.append(Sensitive(values))
    # The values of decrypted files are masked already, but the runtime must know of them.
    if saved.rendered.has_decrypted:
        inputs.append(Sensitive())
    return tuple(inputs)


def _may_share_reads(saved: SavedSet, *, keep: bool) -> bool:
    """Check whether slightly old live objects will do. A deploy or a delete needs fresh ones."""
    may_delete = saved.pruning is not None and saved.pruning.may_delete
    return saved.kubectl.workplace.scanning and not keep and not may_delete


def _find_default_namespace(saved: SavedSet, readings: ClusterReadings) -> str | None:
    """Return the namespace of manifests that name none, if the options or the inventory show it."""
    kubectl = saved.kubectl
    if kubectl.target.namespace or saved.pruning is None:
        return kubectl.target.namespace

    for diff in readings.diffs:
        if kubectl.is_inventory(diff.subject):
            return diff.subject.namespace
    return saved.pruning.inventory.namespace


def _with_final_deletes(
    saved: SavedSet, pairing: Pairing, removals: Removals, *, has_changes: bool
) -> SavedSet:
    if saved.pruning is None:
        return saved
    pruning = finalise_deletes(
        saved.kubectl, saved.pruning, pairing, removals, has_changes=has_changes
    )
    if pruning.deletes:
        check_object_names(saved.kubectl, pairing.readings)
    return replace(saved, pruning=pruning)


def _check_unique_addresses(readings: ClusterReadings, changes: list[Change]) -> None:
    counts = Counter(diff.address for diff in readings.diffs)
    repeated_in_diff = [address for address, count in counts.items() if count > 1]
    address = repeated_in_diff[0] if repeated_in_diff else repeated_address(changes)
    if address:
        raise UnreadableOutput("the diff", f"{address} once")


def _save_plan(
    saved: SavedSet, pairing: Pairing, dry_run: DryRun, ownership: OwnershipReport
) -> KubectlPlan:
    # So far, the prune file names all candidates, including those that are kept.
    files = saved.kubectl.files
    files.remove(PRUNE_FILE)
    prune_digest = None
    if saved.deletes:
        prune_digest = files.write(PRUNE_FILE, format_delete_file(saved.deletes))

    changes = ownership.changes
    changed_keys = {change.address: frozenset(change.changed_keys) for change in changes}
    return KubectlPlan(
        saved,
        pairing.pairs,
        changed_keys=changed_keys,
        reset_keys={
            change.address: {old.path for old in change.old_values if not old.is_covered}
            for change in changes
        },
        needs_force=ownership.needs_force,
        prune_digest=prune_digest,
        split=dry_run.split,
        replacements=dry_run.replacements,
    )


def _describe_shape(saved: SavedSet) -> tuple[str, ...]:
    """Name the objects in the set, in its inventory and in the prune file."""
    lines = [
        f"{manifest.api_version} {manifest.kind} {manifest.namespace or '-'} {manifest.name}"
        for manifest in saved.rendered.manifests
    ]
    if saved.pruning:
        lines += [f"inventory {line}" for line in saved.pruning.listing.splitlines()]
    for live in saved.deletes:
        lines.append(f"prune {live.api_version} {live.kind} {live.namespaced_name}")
    return tuple(lines)
