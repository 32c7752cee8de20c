"""The preview: what a deploy of the rendered set would change now."""

import shlex
from dataclasses import replace
from typing import TYPE_CHECKING

from sluiceway.adapters.base import Preview
from sluiceway.adapters.kubectl.changes import changes_of
from sluiceway.adapters.kubectl.cluster.client import Session, refused
from sluiceway.adapters.kubectl.cluster.diff_output import UnreadableDiff
from sluiceway.adapters.kubectl.cluster.readings import Readings
from sluiceway.adapters.kubectl.manifests.documents import stands_twice
from sluiceway.adapters.kubectl.manifests.rendering import write_private
from sluiceway.adapters.kubectl.ownership import forced_apply, former_deployers, takeover
from sluiceway.adapters.kubectl.ownership.leftovers import Holding, holding, told
from sluiceway.adapters.kubectl.ownership.verdict import Verdict, judge
from sluiceway.adapters.kubectl.pairing import Pairing, pair
from sluiceway.adapters.kubectl.plan import Applied, KubectlPlan, word_of
from sluiceway.adapters.kubectl.preview.survey import Survey, survey
from sluiceway.adapters.kubectl.pruning.inventory import is_inventory
from sluiceway.adapters.kubectl.saved_set import SavedSet, save_set, shape_of
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.digests import Stated, cluster_of, seal
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.changes import Change, Diff, repeated_address
from sluiceway.model.reasons import unreadable
from sluiceway.model.results import Failure
from sluiceway.model.rows import Footprint
from sluiceway.model.sealing import Seals

if TYPE_CHECKING:
    from sluiceway.adapters.kubectl.client_side.removals import Hidden
    from sluiceway.adapters.kubectl.pruning.rules import Candidate


def preview(session: Session, *, keep: bool) -> Preview | Failure:
    """Return what a deploy would change; with ``keep`` the set stays on disk as the saved plan."""
    saved = save_set(session)
    if isinstance(saved, Failure):
        return saved
    try:
        result = _previewed(session, saved, keep=keep)
    except BaseException:
        session.commands.remove_files()
        raise
    if not keep or isinstance(result, Failure):
        session.commands.remove_files()
    return result


def _previewed(session: Session, saved: SavedSet, *, keep: bool) -> Preview | Failure:
    if not saved.rendered.manifests and saved.stock is None:
        return Preview(Diff(session.place.stack.id), notes=saved.notes, fingerprint=saved.digest)
    taken = survey(session, saved.written.manifests, saved.inventory)
    if isinstance(taken, Failure):
        return taken
    readings, name = taken.readings, saved.inventory
    pairing = pair(saved.written.manifests, readings, _home(session, saved, readings, name))
    doubled = pairing.doubled()
    if doubled is not None:
        return refused(stands_twice(*doubled))
    twice = readings.shown_twice()
    if twice is not None:
        return Failure(unreadable("the diff", f"{twice} once"))
    hidden = _hidden(taken.session, pairing)
    if isinstance(hidden, Failure):
        return hidden
    changes = changes_of(session, readings, hidden, name)
    settled = _with_deletes(session, saved, pairing, changes=bool(changes))
    if isinstance(settled, Failure):
        return settled
    saved = settled
    changes += _deletes(saved)
    twice = repeated_address(changes)
    if twice is not None:
        return Failure(unreadable("the diff", f"{twice} once"))
    verdict = judge(session, changes, pairing, hidden, saved.stock.inventory if saved.stock else None)
    verdict = verdict.blocked_by(taken.clash) if taken.clash else verdict
    held = holding(pairing.pairs, session.target.manager, {change.address for change in changes}, session.target.left)
    stale = any(is_inventory(diff.either, name) for diff in readings.diffs)
    behind = stale and saved.stock is not None and saved.stock.lacks_some
    notes = (*_notes(session, saved, taken, pairing), *(hidden.notes if hidden else ()), *told(held.left))
    deploy = "the deploy" if changes or keep else f"`sluiceway deploy {shlex.quote(session.place.stack.id)}`"
    notes += (*verdict.notes, *takeover.notes(verdict.changes, readings.live, held.taken_over, deploy))
    if not keep:  # a deploy sees to these
        notes += _upkeep(held, deploy, behind=behind and not changes)
    unfinished = keep and any(
        former_deployers.unshared(it.live, session.target.manager) for it in pairing.pairs if it.live
    )
    return Preview(
        Diff(session.place.stack.id, verdict.changes),
        notes=tuple(dict.fromkeys(notes)),
        fingerprint=saved.digest,
        plan=_plan(session, saved, pairing, taken, verdict) if keep else None,
        upkeep=bool(held.unheld or held.taken_over or unfinished) or (stale if keep else behind),
        shape=shape_of(saved),
        footprint=Footprint(
            cluster_of(session.place, session.target.context),
            tuple(map(pairing.address, range(len(pairing.pairs)))),
        ),
        seals=_seals(session, saved, pairing, changes),
        hindrance=verdict.hindrance,
        drift=verdict.drift,
    )


def _upkeep(held: Holding, deploy: str, *, behind: bool) -> tuple[str, ...]:
    """Return the notes on what a deploy puts in order although no object changes by it."""
    notes = [f"{said}; {deploy} puts that in order" for said in told(held.unheld)]
    if behind:
        notes.append(f"the stack's inventory is behind: {deploy} brings it up to date")
    return tuple(notes)


def _seals(session: Session, saved: SavedSet, pairing: Pairing, changes: list[Change]) -> Seals:
    """Seal what the manifests state of the objects on the row, and which ones are deleted."""
    key = session.place.seal_key or pairing.readings.key
    session.place.conceal([key])
    going = {
        live.address: live for live in (each.live for each in (saved.stock.judgement.deletes if saved.stock else ()))
    }
    numbers = {pairing.address(number): number for number in range(len(pairing.pairs))}

    def stated(address: str) -> Stated:
        if address in going:
            return Stated(address, going[address].uid)
        manifest, live = saved.rendered.manifests[numbers[address]], pairing.pairs[numbers[address]].live
        return Stated(address, manifest.tree, manifest.is_secret, live.uid if live else "")

    return seal(key, [stated(change.address) for change in changes])


def _hidden(session: Session, pairing: Pairing) -> "Hidden | Failure | None":
    """Look for what the dry run hides, where an object was ever applied client-side."""
    if not any(pair.live and object_changes.was_applied(pair.live) for pair in pairing.pairs):
        return None
    from sluiceway.adapters.kubectl.client_side.removals import find_hidden  # noqa: PLC0415 - rare, and it needs a lot

    forecast = {diff.either.address for diff in pairing.readings.diffs if diff.unchecked}
    pairs = tuple(pair for number, pair in enumerate(pairing.pairs) if pairing.address(number) not in forecast)
    try:
        return find_hidden(session.forcing() if pairing.readings.forced else session, replace(pairing, pairs=pairs))
    except UnreadableDiff as error:
        return Failure(unreadable(error.place, error.expected))


def _with_deletes(session: Session, saved: SavedSet, pairing: Pairing, *, changes: bool) -> SavedSet | Failure:
    if saved.stock is None or not (saved.stock.judgement.deletes or saved.stock.generated):
        return saved
    from sluiceway.adapters.kubectl.deletes import settled  # noqa: PLC0415 - only a stack that prunes needs it

    stock = settled(session, saved.stock, saved.rendered, pairing, changes=changes)
    return stock if isinstance(stock, Failure) else replace(saved, stock=stock)


def _home(session: Session, saved: SavedSet, readings: Readings, name: str) -> str | None:
    """Return the namespace in which objects that write none are, as far as it can be known."""
    if session.target.namespace:
        return session.target.namespace
    if saved.stock is not None:
        found = [diff.either for diff in readings.diffs if is_inventory(diff.either, name)]
        return found[0].namespace if found else saved.stock.inventory.home
    return None


def _deletes(saved: SavedSet) -> list[Change]:
    return [object_changes.delete(candidate.live) for candidate in saved.stock.judgement.deletes] if saved.stock else []


def _notes(session: Session, saved: SavedSet, taken: Survey, pairing: Pairing) -> tuple[str, ...]:
    notes = [*saved.notes, *taken.notes]
    notes.extend(session.target.left.unmatched(it for pair in pairing.pairs if (it := pair.live or pair.created)))
    if session.target.prune and not session.place.repository:
        notes.append(
            "the repository has no name, so prune can't tell its objects from those of another repo with this stack. "
            "Before you deploy, set `repository: OWNER/NAME` in sluiceway.yaml"
        )
        if _deletes(saved):
            notes.append("the deletes on this row may be objects of another repo that was deployed without a name")
    notes.extend(_deletion_note(live) for live in taken.readings.live if live.deletion_time)
    notes.extend(
        f"{pair.created.address} deletes itself when it is done (ttlSecondsAfterFinished): from then on it is a create "
        "on the row, and each deploy runs it again"
        for pair in pairing.pairs
        if pair.created and pair.created.deletes_itself
    )
    return tuple(notes)


def _deletion_note(live: LiveObject) -> str:
    waits = f" and waits for its finalizers ({', '.join(live.finalizers)})" if live.finalizers else ""
    return (
        f"{live.address} is being deleted since {live.deletion_time}{waits}; no deploy can take that back, "
        "and the first one after it is gone makes it anew"
    )


def _plan(session: Session, saved: SavedSet, pairing: Pairing, taken: Survey, verdict: Verdict) -> KubectlPlan:
    deletes = saved.stock.judgement.deletes if saved.stock else ()
    session.commands.prune.unlink(missing_ok=True)
    prune_digest = _write_prune_file(session, deletes) if deletes else None
    applied = [
        Applied(word_of(manifest.group, manifest.kind, manifest.name), pairing.address(number), pairing.is_new(number))
        for number, manifest in enumerate(saved.rendered.manifests)
    ]
    if saved.stock is not None:
        applied.append(Applied(word_of("", "ConfigMap", saved.stock.inventory.name), "", created=False))
    return KubectlPlan(
        (session.forcing() if verdict.force else session).commands,
        saved.written.digest,
        tuple(applied),
        saved.rendered.manifests,
        saved.stock.inventory.home if saved.stock else None,
        saved.stock.inventory.name if saved.stock else None,
        saved.stock.objects if saved.stock else "",
        saved.stock.going if saved.stock else "",
        deletes,
        prune_digest,
        saved.content if session.target.left else None,
        split=taken.split,
        replacing=taken.replacing,
        shared=tuple(
            it.manifest
            for it in pairing.pairs
            if it.live and former_deployers.will_share(it.manifest.tree, it.live, session.target.manager)
        ),
        watched=forced_apply.watched(pairing, verdict.changes) if verdict.force else None,
    )


def _write_prune_file(session: Session, deletes: "tuple[Candidate, ...]") -> str:
    from sluiceway.adapters.kubectl.pruning.rules import delete_file  # noqa: PLC0415 - only a stack that prunes needs it

    return write_private(session.commands.prune, delete_file(deletes))
