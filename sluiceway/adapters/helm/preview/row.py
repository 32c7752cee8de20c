"""Builds the row of a stack from its readings: the changes, their notes, and the plan for a deploy."""

import hashlib
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.helm.changes import joined, with_holders, with_live_values
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.comparison import changes_of
from sluiceway.adapters.helm.crds.custom_objects import CustomKinds
from sluiceway.adapters.helm.destination import surprises
from sluiceway.adapters.helm.live.forecast import Forecast, forecast
from sluiceway.adapters.helm.manifests import ANY, ChartManifest
from sluiceway.adapters.helm.preview.notes import deploy_notes, only_stored_hooks, row_notes
from sluiceway.adapters.helm.preview.other_stacks import check_deletes
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import ReleaseReadings, read_all, with_live
from sluiceway.adapters.helm.preview.refusals import unserved_version
from sluiceway.adapters.helm.preview.release_size import too_large
from sluiceway.adapters.helm.preview.seals import deleted_objects, other_seals, seals
from sluiceway.adapters.helm.release import RELEASE, Release
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.digests import cluster_digest
from sluiceway.adapters.kubernetes.kubeconfig import (
    HELM_SERVER_VARIABLE,
    helm_context,
)
from sluiceway.model.changes import Change, Diff, Edit
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.rows import Footprint
from sluiceway.model.sealing import Seals


@dataclass(frozen=True, slots=True)
class HelmPreview(Preview):
    """A preview with what it read and worked out, which the drift check does not repeat."""

    readings: ReleaseReadings = field(kw_only=True, repr=False)
    forecast: Forecast | Reason = field(kw_only=True, repr=False)


def preview(place: Workplace, *, keep: bool = False) -> Preview | Failure:
    """Return what a deploy of the stack would change; with ``keep``, with the plan that the deploy must meet."""
    found = _preview(HelmClient.at(place), keep=keep)
    return Failure(found) if isinstance(found, Reason) else found


def _preview(client: HelmClient, *, keep: bool) -> Preview | Reason:
    readings = read_all(client)
    if isinstance(readings, Reason):
        return readings
    whole = with_live(client, readings) if keep else readings  # a repair may follow
    return whole if isinstance(whole, Reason) else _row(client, whole, keep=keep)


def _row(client: HelmClient, readings: ReleaseReadings, *, keep: bool) -> Preview | Reason:
    live, method = readings.live, readings.method
    kinds = CustomKinds(
        client, readings.mode, readings.event, readings.compared, readings.crds, live, method
    )
    made = (object_changes.create_change(item.object) for item in kinds.made)
    differing = changes_of(readings.compared, client.place.shows, live.get)
    changes = (*differing, *made, *_of_the_release(client, readings.release))
    notes = list(row_notes(client, readings))
    found = forecast(client, readings.compared, live, method)
    if isinstance(found, Reason) and changes:
        return found
    # without changes, the drift check gives the reason
    expected = Forecast() if isinstance(found, Reason) else found
    if changes:
        hooked = (
            unserved_version(client.target, readings.stored, readings.items, live)
            or kinds.refusal()
            or too_large(client)
            or readings.hooks.foresee(client, live, _in_the_cluster(changes, readings, expected))
        )
        if isinstance(hooked, Reason):
            return hooked
        on_other_stacks = check_deletes(client, readings)
        if isinstance(on_other_stacks, Reason):
            return on_other_stacks
        with_lines = with_live_values(_with_stored_hooks(hooked.changes, readings), expected.held)
        changes = kinds.marked(with_holders(with_lines, expected.held))
        drawn = readings.drawn.notes(readings.event, readings.stored, live, client.target.ignored)
        on_objects = (*expected.notes(), *on_other_stacks)
        notes = [
            *hooked.notes,
            *drawn,
            *on_objects,
            *deploy_notes(client, readings, expected),
            *notes,
        ]
    # a deploy's wait says it
    job_notes = () if keep and client.target.wait else readings.jobs.notes
    return HelmPreview(
        Diff(client.place.stack.id, changes),
        notes=(
            *surprises(client.place.stack, client.place.environment),
            *job_notes,
            *notes,
            *kinds.notes(),
        ),
        fingerprint=hashlib.sha256(readings.render.stdout).hexdigest(),
        plan=HelmPlan(readings, changes, expected, kinds.made) if keep else None,
        shape=tuple(_shape(item) for item in readings.items),
        seals=seals(client, readings, changes) if changes else Seals({}),
        other_seals=partial(other_seals, readings) if keep else None,
        hindrance=expected.hindrance if changes else None,
        footprint=_footprint(client.place, readings.items),
        running=readings.jobs.running,
        readings=readings,
        forecast=found,
    )


def _in_the_cluster(
    changes: Sequence[Change], readings: ReleaseReadings, expected: Forecast
) -> list[Change]:
    """Return the changes as the live objects make them. A failed revision may have made only some of its objects."""
    if readings.same_start:  # what a deployed one lacks is drift
        return joined(changes, expected.changes)
    never_made = {
        address
        for address, named in deleted_objects(readings.compared, changes).items()
        if readings.live.lacks(named)
    }
    return [
        it
        for it in joined(changes, expected.changes, expected.gone)
        if it.address not in never_made
    ]


def _of_the_release(client: HelmClient, release: Release | None) -> Iterator[Change]:
    """Yield the change of a release that is not as a good deploy leaves it: such a stack is never in sync."""
    if release is not None and release.state not in ("deployed", "uninstalled"):
        name = f"{client.target.namespace}/{client.target.release}"
        yield Change(
            f"{RELEASE}/{name}",
            RELEASE,
            name,
            "update",
            ("status",),
            edits=(Edit("change", "status", ("status",)),),
        )


def _with_stored_hooks(changes: Iterable[Change], readings: ReleaseReadings) -> Iterator[Change]:
    """Yield the changes with those hooks marked, unless the deploy makes another object of the same name."""
    idle = set(only_stored_hooks(readings)) - {
        item.address for item in readings.items if item.made_by(readings.event)
    }
    return (
        replace(it, only_stored=True) if it.address in idle and it.op != "delete" else it
        for it in changes
    )


def _footprint(place: Workplace, items: Sequence[ChartManifest]) -> Footprint:
    cluster = cluster_digest(
        place,
        helm_context(place.stack, place.environment),
        place.environment.get(HELM_SERVER_VARIABLE),
    )
    return Footprint(
        cluster,
        tuple(it.address for it in items if not it.only_a_test and ANY not in it.object.name),
    )


def _shape(item: ChartManifest) -> str:
    live = item.object
    hook = " (hook)" if item.hook else ""
    return f"{live.api_version} {live.kind} {live.namespace or '-'} {live.name}{hook}"
