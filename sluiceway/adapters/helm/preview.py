"""The preview of a Helm stack: what a deploy would change (record 0069; ``spec/helm.md``)."""

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.helm import manifests, outlook, size, stored_versions
from sluiceway.adapters.helm.comparison import Compared
from sluiceway.adapters.helm.custom_kinds import CustomKinds
from sluiceway.adapters.helm.hooks import Foreseen, HelmPreview
from sluiceway.adapters.helm.manifests import POLICY, Item
from sluiceway.adapters.helm.merge import Merged, merge
from sluiceway.adapters.helm.readings import Readings, as_upgrade, take
from sluiceway.adapters.helm.release import Release
from sluiceway.adapters.helm.sealing import Sealed, Sealing, at
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes import fold
from sluiceway.model.changes import Change, Diff, sort_changes
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.sealing import Seals

if TYPE_CHECKING:
    from sluiceway.adapters.helm.plan import HelmPlan

RELEASE = "Release"
"""The type of the release itself on a row: it is there only while helm's own state of it has to change."""


def preview(place: Workplace, *, keep: bool = False) -> Preview | Failure:
    """Return what a deploy of the stack would change; with ``keep``, with the digests that the deploy must meet."""
    session = Session.at(place)
    readings = take(session)
    if isinstance(readings, Failure):
        return readings
    merged = _merged(session, readings)
    if readings.same_start and not merged.agreed:
        readings = as_upgrade(session, readings)
        if isinstance(readings, Failure):
            return readings
        merged = _merged(session, readings)
    kinds = CustomKinds(session, readings.way, readings.event, readings.compared, readings.crds, readings.live)
    made = (fold.create(item.object) for item in kinds.made)
    changes = sort_changes([*merged.changes, *made, *_of_the_release(session, readings.release)])
    hooked = readings.hooks.foresee(session, readings.live, changes) if changes else Foreseen()
    if isinstance(hooked, Reason):
        return Failure(hooked)
    changes = hooked.changes
    drawn = readings.drawn.notes(readings.event, readings.stored, readings.live, session.target.left) if changes else ()
    sealed = (
        _hopeless(session, readings, kinds) or _sealed(session, readings, changes, kinds.made)
        if changes
        else Sealed(Seals({}))
    )
    if isinstance(sealed, Reason):
        return Failure(sealed)
    return HelmPreview(
        Diff(place.stack.id, changes),
        notes=(*hooked.notes, *drawn, *readings.notes, *_notes(session, readings, merged), *kinds.notes()),
        fingerprint=hashlib.sha256(readings.render).hexdigest(),
        plan=_plan(changes, readings, sealed, kinds.made) if keep else None,
        shape=tuple(_shape(item) for item in readings.items),
        seals=sealed.seals,
        hooks=readings.hooks,
    )


def _hopeless(session: Session, readings: Readings, kinds: CustomKinds) -> Reason | None:
    """Return why a deploy can't do what the row says, or None."""
    stored = readings.start.items if readings.start else ()
    return (
        stored_versions.refusal(session.target, stored, readings.items, readings.live)
        or kinds.refusal()
        or size.refusal(session)
    )


def _sealed(session: Session, readings: Readings, changes: Sequence[Change], crds: Sequence[Item]) -> Sealed | Reason:
    """Seal what the chart renders for the row. Where the release itself is on it, that is all of its objects."""
    cluster_kinds = manifests.clusterwide(readings.start.items if readings.start else ())
    items = [manifests.placed(item, cluster_kinds) for item in readings.items if not item.only_a_test]
    stated = at((change.address for change in changes), items)
    stated |= {change.address: items for change in _of_the_release(session, readings.release)}
    stated |= {item.address: [item] for item in crds}
    return (readings.sealing or Sealing.start(session)).finish(stated, readings.drawn.inputs)


def _plan(changes: tuple[Change, ...], readings: Readings, sealed: Sealed, crds: Sequence[Item]) -> "HelmPlan":
    from sluiceway.adapters.helm.plan import HelmPlan  # noqa: PLC0415 - only a deploy keeps one

    applied = dict.fromkeys(item.address for item in (*crds, *readings.items) if item.made_by(readings.event))
    return HelmPlan(
        changes,
        tuple(applied),
        readings.way,
        crds,
        sealed.going,
        hooks=readings.hooks,
        drawn=readings.drawn,
        items=readings.items,
        stored=readings.start.items if readings.start else (),
        live=readings.live,
        history=readings.history,
    )


def _merged(session: Session, readings: Readings) -> Merged:
    # From another start the plugin shows something else than the deploy will do.
    entries = readings.entries if readings.same_start else ()
    entries = readings.drawn.entries(entries, {it.address for it in readings.compared}, readings.stored)
    merged = merge(entries, readings.compared, session.place.shows)
    merged = replace(merged, unseen=tuple({*merged.unseen} - readings.drawn.renamed))
    return merged if readings.same_start and not readings.way.ahead else replace(merged, unseen=())


def _of_the_release(session: Session, release: Release | None) -> Iterator[Change]:
    """Yield the change of a release that is not as a good deploy leaves it: such a stack is never in sync."""
    if release is not None and release.state not in ("deployed", "uninstalled"):
        name = f"{session.target.namespace}/{session.target.release}"
        yield Change(f"{RELEASE}/{name}", RELEASE, name, "update", changed_keys=("status",))


def _notes(session: Session, readings: Readings, merged: Merged) -> Iterator[str]:
    if merged.changes or not readings.same_start:
        yield from outlook.notes(session, readings)
    yield from session.target.left.unmatched(
        it.after.object for it in readings.compared if it.after and not it.after.hook
    )
    if merged.unseen:
        yield f"not shown by helm's diff plugin, or not whole: {', '.join(sorted(merged.unseen))}"
    for compared in readings.compared:
        if compared.op == "forget":
            yield _left_behind(compared)
    yield from _hooks(readings)
    if not readings.crds.items and all(item.only_a_test for item in readings.items):
        yield "the chart renders no object with these values" + ("" if readings.start else ": no release is installed")


def _hooks(readings: Readings) -> Iterator[str]:
    """Say of which hooks a deploy does something else than the row suggests."""
    hooks = {item.address for item in readings.items if item.hook}
    turned = [it.address for it in readings.compared if it.op == "delete" and it.address in hooks]
    if turned:
        yield f"becomes a hook, and an upgrade deletes the object that the release had: {', '.join(turned)}"
    changed = (it.after for it in readings.compared if it.op in ("create", "update"))
    idle = [item.address for item in changed if item is not None and not item.made_by(readings.event)]
    if idle:
        yield f"a hook that no {readings.event} runs: this deploy only stores it with the release ({', '.join(idle)})"


def _left_behind(compared: Compared) -> str:
    item = compared.either
    if item.hook:
        why = "a hook, which helm never deletes for that"
        return f"{item.address} is no longer in the chart, and stays in the cluster if it is there: {why}"
    return f"{item.address} is no longer in the chart and stays in the cluster: its annotation {POLICY} says so"


def _shape(item: Item) -> str:
    live = item.object
    hook = " (hook)" if item.hook else ""
    return f"{live.api_version} {live.kind} {live.namespace or '-'} {live.name}{hook}"
