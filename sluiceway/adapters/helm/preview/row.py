"""The preview of a Helm stack: what a deploy would change."""

import hashlib
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.helm.changes import from_live, joined, with_holders
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.crds.custom_objects import CustomKinds
from sluiceway.adapters.helm.diff_plugin.merge import Merged, merge
from sluiceway.adapters.helm.live.forecast import Forecast, forecast
from sluiceway.adapters.helm.manifests import ANY, Manifest
from sluiceway.adapters.helm.preview import refusals
from sluiceway.adapters.helm.preview.notes import deploy_notes
from sluiceway.adapters.helm.preview.plan import going, plan_of, seals
from sluiceway.adapters.helm.preview.readings import Readings, as_upgrade, read_all, with_live
from sluiceway.adapters.helm.release import RELEASE, Release
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.digests import cluster_of
from sluiceway.model.changes import Change, Diff, Edit
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.rows import Footprint
from sluiceway.model.sealing import Seals


@dataclass(frozen=True, slots=True)
class HelmPreview(Preview):
    """A preview with what it has read, which the drift check does not read again."""

    readings: Readings = field(kw_only=True, repr=False)


def preview(place: Workplace, *, keep: bool = False) -> Preview | Failure:
    """Return what a deploy of the stack would change; with ``keep``, with the plan that the deploy must meet."""
    client = HelmClient.at(place)
    readings = read_all(client)
    if isinstance(readings, Failure):
        return readings
    merged = _merged(client, readings)
    if readings.same_start and not merged.agreed:
        readings = as_upgrade(client, readings)
        if isinstance(readings, Failure):
            return readings
        merged = _merged(client, readings)
    whole = with_live(client, readings) if keep or merged.changes else readings  # a repair may follow
    found = whole if isinstance(whole, Reason) else _row(client, whole, merged, keep=keep)
    return Failure(found) if isinstance(found, Reason) else found


def _row(client: HelmClient, readings: Readings, merged: Merged, *, keep: bool) -> Preview | Reason:
    kinds = CustomKinds(
        client, readings.mode, readings.event, readings.compared, readings.crds, readings.live, readings.method
    )
    made = (object_changes.create(item.object) for item in kinds.made)
    changes = (*merged.changes, *made, *_of_the_release(client, readings.release))
    notes = [*readings.notes, *_notes(client, readings, merged)]
    ahead = forecast(client, readings.compared, readings.live, readings.method)
    if isinstance(ahead, Reason):
        if changes:
            return ahead
        ahead = Forecast()  # the drift check of a repair tells it
    if changes:
        hooked = _hopeless(client, readings, kinds) or readings.hooks.foresee(
            client, readings.live, _in_the_cluster(changes, readings, ahead)
        )
        if isinstance(hooked, Reason):
            return hooked
        drawn = readings.drawn.notes(readings.event, readings.stored, readings.live, client.target.left)
        changes, notes = (
            kinds.marked(with_holders(from_live(_with_stored_hooks(hooked.changes, readings), ahead.held), ahead.held)),
            [*hooked.notes, *drawn, *ahead.notes(), *deploy_notes(client, readings, ahead), *notes],
        )
    return HelmPreview(
        Diff(client.place.stack.id, changes),
        notes=(*notes, *kinds.notes()),
        fingerprint=hashlib.sha256(readings.render).hexdigest(),
        plan=plan_of(readings, ahead, changes, kinds.made) if keep else None,
        shape=tuple(_shape(item) for item in readings.items),
        seals=seals(client, readings, changes) if changes else Seals({}),
        hindrance=ahead.hindrance if changes else None,
        footprint=_footprint(client.place, readings.items),
        readings=readings,
    )


def _in_the_cluster(changes: Sequence[Change], readings: Readings, ahead: Forecast) -> list[Change]:
    """Return the changes as the live objects make them. A failed revision may have made only some of its objects."""
    if readings.same_start:  # what a deployed one lacks is drift
        return joined(changes, ahead.changes)
    never_made = {address for address, named in going(readings.compared, changes).items() if readings.live.lacks(named)}
    return [it for it in joined(changes, ahead.changes, ahead.gone) if it.address not in never_made]


def _hopeless(client: HelmClient, readings: Readings, kinds: CustomKinds) -> Reason | None:
    """Return why a deploy can't do what the row says, or None."""
    return (
        refusals.unserved_version(client.target, readings.stored, readings.items, readings.live)
        or kinds.refusal()
        or refusals.too_large(client)
    )


def _merged(client: HelmClient, readings: Readings) -> Merged:
    # From another start the plugin shows something else than the deploy will do.
    entries = readings.entries if readings.same_start else ()
    entries = readings.drawn.entries(entries, {it.address for it in readings.compared}, readings.stored)
    merged = merge(entries, readings.compared, client.place.shows, readings.live)
    merged = replace(merged, unseen=tuple({*merged.unseen} - readings.drawn.renamed))
    return merged if readings.same_start and not readings.mode.ahead else replace(merged, unseen=())


def _of_the_release(client: HelmClient, release: Release | None) -> Iterator[Change]:
    """Yield the change of a release that is not as a good deploy leaves it: such a stack is never in sync."""
    if release is not None and release.state not in ("deployed", "uninstalled"):
        name = f"{client.target.namespace}/{client.target.release}"
        yield Change(
            f"{RELEASE}/{name}", RELEASE, name, "update", ("status",), edits=(Edit("change", "status", ("status",)),)
        )


def _notes(client: HelmClient, readings: Readings, merged: Merged) -> Iterator[str]:
    yield from client.target.left.unmatched(
        it.after.object for it in readings.compared if it.after and not it.after.hook
    )
    if merged.unseen:
        yield f"not shown by helm's diff plugin, or not whole: {', '.join(sorted(merged.unseen))}"
    yield from _hooks(readings)
    if not readings.crds.items and all(item.only_a_test for item in readings.items):
        yield "the chart renders no object with these values" + ("" if readings.start else ": no release is installed")


def _hooks(readings: Readings) -> Iterator[str]:
    """Say of which hooks a deploy does something else than the row suggests."""
    for dropped in (it.address for it in readings.compared if it.op == "forget" and it.either.hook):
        why = "a hook, which helm never deletes for that"
        yield f"{dropped} is no longer in the chart, and stays in the cluster if it is there: {why}"
    hooks = {item.address for item in readings.items if item.hook}
    turned = [it.address for it in readings.compared if it.op == "delete" and it.address in hooks]
    if turned:
        yield f"becomes a hook, and an upgrade deletes the object that the release had: {', '.join(turned)}"
    if idle := _only_stored(readings):
        yield f"a hook that no {readings.event} runs: this deploy only stores it with the release ({', '.join(idle)})"


def _only_stored(readings: Readings) -> list[str]:
    """Return the addresses of the new and changed hooks that this deploy does not run."""
    changed = (it.after for it in readings.compared if it.op in ("create", "update"))
    return [item.address for item in changed if item is not None and not item.made_by(readings.event)]


def _with_stored_hooks(changes: Iterable[Change], readings: Readings) -> Iterator[Change]:
    """Yield the changes with those hooks marked, unless the deploy makes another object of the same name."""
    idle = set(_only_stored(readings)) - {item.address for item in readings.items if item.made_by(readings.event)}
    return (replace(it, only_stored=True) if it.address in idle and it.op != "delete" else it for it in changes)


def _footprint(place: Workplace, items: Sequence[Manifest]) -> Footprint:
    cluster = cluster_of(place, place.environment.get("HELM_KUBECONTEXT"), place.environment.get("HELM_KUBEAPISERVER"))
    return Footprint(cluster, tuple(it.address for it in items if not it.only_a_test and ANY not in it.object.name))


def _shape(item: Manifest) -> str:
    live = item.object
    hook = " (hook)" if item.hook else ""
    return f"{live.api_version} {live.kind} {live.namespace or '-'} {live.name}{hook}"
