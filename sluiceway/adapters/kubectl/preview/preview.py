"""Building a stack's row from what the cluster said: its changes, notes, drift and seals, and the plan to deploy."""

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from dataclasses import replace
from functools import partial

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.kubectl.client_side.removals import find_removals
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import fallback_key
from sluiceway.adapters.kubectl.cluster.readings import ClusterReadings, Pairing, pair
from sluiceway.adapters.kubectl.commands import PRUNE, digest
from sluiceway.adapters.kubectl.manifests.documents import stands_twice
from sluiceway.adapters.kubectl.ownership import takeover
from sluiceway.adapters.kubectl.ownership.drift import Ownership, ownership_of
from sluiceway.adapters.kubectl.ownership.former_deployers import unshared
from sluiceway.adapters.kubectl.ownership.leftovers import find_leftovers, grouped_notes
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.preview.changes import changes_of
from sluiceway.adapters.kubectl.preview.dry_run import Survey, disagreement_on_names, survey
from sluiceway.adapters.kubectl.pruning.candidates import delete_file
from sluiceway.adapters.kubectl.pruning.in_use import WAY_OUT
from sluiceway.adapters.kubectl.pruning.planning import settle_deletes
from sluiceway.adapters.kubectl.saved_set import SavedSet, save_set
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.digests import (
    SealInput,
    cluster_digest,
    equivalent_seals,
    seal_objects,
)
from sluiceway.adapters.kubernetes.waiting.readiness import has_readiness
from sluiceway.model.changes import Change, Diff, repeated_address
from sluiceway.model.phrases import DEPLOY_COMMAND
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Failure
from sluiceway.model.rows import Footprint
from sluiceway.model.sealing import Seals
from sluiceway.model.text import join_names


def preview(place: Workplace, *, keep: bool) -> Preview | Failure:
    """Return what a deploy would change; with ``keep`` the set stays on disk as the saved plan."""
    saved = save_set(Kubectl.at(place))
    if isinstance(saved, Failure):
        return saved
    with ExitStack() as cleanup:
        cleanup.callback(saved.kubectl.commands.remove)
        result = _preview(saved, keep=keep)
        if keep and not isinstance(result, Failure):
            cleanup.pop_all()
    return result


def _preview(saved: SavedSet, *, keep: bool) -> Preview | Failure:
    kubectl = saved.kubectl
    if not kubectl.objects:
        return Preview(
            Diff(kubectl.place.stack.id),
            notes=saved.rendered.notes,
            fingerprint=digest(saved.content),
        )
    prunes = saved.pruning is not None and bool(saved.pruning.deletes or saved.pruning.generated)
    surveyed = survey(replace(kubectl, shares=kubectl.place.scanning and not keep and not prunes))
    if isinstance(surveyed, Failure):
        return surveyed
    readings = surveyed.readings
    pairing = pair(kubectl.manifests, readings, _home(saved, readings))
    if doubled := pairing.doubled():
        return stands_twice(*doubled).as_failure()
    removals = find_removals(surveyed.kubectl, pairing)
    if isinstance(removals, Failure):
        return removals
    changes = changes_of(kubectl, readings, removals)
    settled = _with_deletes(saved, pairing, changes=bool(changes))
    if isinstance(settled, Reason):
        return Failure(settled)
    changes += map(object_changes.delete_change, settled.deletes)
    shown = Counter(diff.either.address for diff in readings.diffs)
    if twice := next(
        (address for address in shown if shown[address] > 1), None
    ) or repeated_address(changes):
        return Failure(unreadable("the diff", f"{twice} once"))
    saved, inventory = settled, settled.pruning.inventory.listed if settled.pruning else None
    owners = ownership_of(kubectl, changes, pairing, removals, inventory)
    owners = owners.blocked_by(surveyed.clash) if surveyed.clash else owners
    upkeep, upkeep_notes = _upkeep(saved, pairing, owners, keep=keep)
    running, running_notes = (
        _running(saved, pairing, keep=keep) if kubectl.target.wait else (None, [])
    )
    stated = _stated(saved, pairing, changes)
    return Preview(
        Diff(kubectl.place.stack.id, owners.changes),
        notes=tuple(
            dict.fromkeys((*running_notes, *_notes(saved, pairing), *removals.notes, *upkeep_notes))
        ),
        fingerprint=digest(saved.content),
        plan=_plan(saved, pairing, surveyed, owners) if keep else None,
        upkeep=upkeep,
        shape=_shape(saved),
        footprint=Footprint(
            cluster_digest(kubectl.place, kubectl.target.context),
            tuple(it.address for it in pairing.pairs),
        ),
        seals=_seals(kubectl, readings.key, stated),
        other_seals=partial(_other_seals, readings.key, stated) if keep else None,
        hindrance=owners.hindrance,
        drift=owners.drift,
        running=running,
    )


def _running(saved: SavedSet, pairing: Pairing, *, keep: bool) -> tuple[bool, list[str]]:
    """Tell whether the workloads of a stack that waits run, by the live objects that were read anyway."""
    from sluiceway.adapters.kubernetes.waiting.wait import describe_unready  # noqa: PLC0415 - most stacks don't wait

    causes = describe_unready(saved.kubectl.place, pairing.live)
    is_missing = any(each.created and has_readiness(each.created) for each in pairing.pairs)
    way_out = [f"the deletes come after the wait. {WAY_OUT}"] if saved.deletes else []
    # a deploy's wait says it
    notes = [f"not running: {causes}", *way_out] if causes and not keep else []
    return not (causes or is_missing), notes


def _home(saved: SavedSet, readings: ClusterReadings) -> str | None:
    """Return the namespace of the objects that state none, as far as the options or the inventory tell."""
    if saved.kubectl.target.namespace or saved.pruning is None:
        return saved.kubectl.target.namespace
    shown = (
        diff.either.namespace for diff in readings.diffs if saved.kubectl.is_inventory(diff.either)
    )
    return next(shown, saved.pruning.inventory.home)


def _with_deletes(saved: SavedSet, pairing: Pairing, *, changes: bool) -> SavedSet | Reason:
    pruning = saved.pruning and settle_deletes(
        saved.kubectl, saved.pruning, pairing, changes=changes
    )
    if isinstance(pruning, Reason):
        return pruning
    differs = (
        disagreement_on_names(saved.kubectl, pairing.readings)
        if pruning and pruning.deletes
        else None
    )
    return differs or replace(saved, pruning=pruning)


def _upkeep(
    saved: SavedSet, pairing: Pairing, owners: Ownership, *, keep: bool
) -> tuple[bool, list[str]]:
    """Tell whether a deploy has work even where no object changes (decision 0121), and give the notes on ownership."""
    kubectl, target = saved.kubectl, saved.kubectl.target
    found = find_leftovers(
        pairing.pairs, target.manager, {change.address for change in owners.changes}, target.ignored
    )
    deploy = (
        "the deploy" if owners.changes or keep else DEPLOY_COMMAND.for_stack(kubectl.place.stack.id)
    )
    notes = [*grouped_notes(found.left), *owners.notes]
    notes += takeover.notes(
        kubectl.place, owners.changes, pairing.readings.live, found.taken_over, deploy
    )
    unowned = bool(found.unheld or found.taken_over)
    stale = any(kubectl.is_inventory(diff.either) for diff in pairing.readings.diffs)
    if keep:  # this deploy sees to the rest
        return unowned or stale or any(
            unshared(live, target.manager) for live in pairing.live
        ), notes
    notes += (f"{said}; {deploy} puts that in order" for said in grouped_notes(found.unheld))
    behind = stale and saved.pruning is not None and saved.pruning.behind
    if behind and not owners.changes:
        notes.append(f"the stack's inventory is behind: {deploy} brings it up to date")
    return unowned or behind, notes


def _notes(saved: SavedSet, pairing: Pairing) -> Iterator[str]:
    kubectl = saved.kubectl
    yield from (*saved.rendered.notes, *(saved.pruning.notes if saved.pruning else ()))
    if saved.deletes and (empty := join_names(saved.rendered.empty_files)):
        yield f"{empty}: empty, no object in it. If that is a mistake, this row deletes what it held"
    yield from pairing.readings.notes
    yield from kubectl.target.ignored.unmatched_notes(
        it for each in pairing.pairs if (it := each.live or each.created)
    )
    if saved.pruning and not kubectl.place.repository:
        yield (
            "the repository has no name, so prune can't tell its objects from those of another repo with this stack. "
            "Before you deploy, set `repository: OWNER/NAME` in sluiceway.yaml"
        )
        if saved.deletes:
            yield "the deletes on this row may be objects of another repo that was deployed without a name"
    for live in (live for live in pairing.readings.live if live.deletion_time):
        waits = (
            f" and waits for its finalizers ({', '.join(live.finalizers)})"
            if live.finalizers
            else ""
        )
        yield (
            f"{live.address} is being deleted since {live.deletion_time}{waits}; no deploy can take that back, "
            "and the first one after it is gone makes it anew"
        )
    for new in (
        each.created for each in pairing.pairs if each.created and each.created.deletes_itself
    ):
        yield (
            f"{new.address} deletes itself when it is done (ttlSecondsAfterFinished): from then on it is a create "
            "on the row, and each deploy runs it again"
        )


def _stated(saved: SavedSet, pairing: Pairing, changes: list[Change]) -> list[SealInput]:
    """Return what the code states of the objects on the row, and which ones are deleted."""
    stated = {
        each.address: SealInput(
            each.address, manifest.tree, manifest.is_secret, each.live.uid if each.live else ""
        )
        for each, manifest in zip(pairing.pairs, saved.rendered.manifests, strict=True)
    }
    stated |= {live.address: SealInput(live.address, live.uid) for live in saved.deletes}
    return [stated[change.address] for change in changes]


def _seals(kubectl: Kubectl, key_uid: str, stated: list[SealInput]) -> Seals:
    if stated and not key_uid:
        key_uid = fallback_key(kubectl)
    kubectl.place.conceal([kubectl.place.seal_key, key_uid])
    return seal_objects(key_uid, stated, kubectl.place.seal_key)


def _other_seals(
    key_uid: str, stated: list[SealInput], place: Workplace, _changes: Sequence[Change]
) -> Iterator[Seals]:
    return equivalent_seals(place.seal_key, (key_uid, fallback_key(Kubectl.at(place))), stated)


def _shape(saved: SavedSet) -> tuple[str, ...]:
    """Return what the set and its prune file hold, names only."""
    return (
        *(
            f"{m.api_version} {m.kind} {m.namespace or '-'} {m.name}"
            for m in saved.rendered.manifests
        ),
        *(
            f"inventory {line}"
            for line in (saved.pruning.objects.splitlines() if saved.pruning else ())
        ),
        *(f"prune {live.api_version} {live.kind} {live.namespaced_name}" for live in saved.deletes),
    )


def _plan(saved: SavedSet, pairing: Pairing, surveyed: Survey, owners: Ownership) -> KubectlPlan:
    commands = saved.kubectl.commands
    commands.remove(PRUNE)
    prune_digest = commands.write(PRUNE, delete_file(saved.deletes)) if saved.deletes else None
    shown = {change.address: frozenset(change.changed_keys) for change in owners.changes}
    return KubectlPlan(
        saved, pairing.pairs, shown, owners.force, prune_digest, surveyed.split, surveyed.replacing
    )
