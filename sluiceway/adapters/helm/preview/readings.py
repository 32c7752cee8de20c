"""Reads all that a preview needs: the stored release, the render and the live objects."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cache

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import manifests, old_recordings, recovery
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import PLAIN, RenderMode
from sluiceway.adapters.helm.comparison import ManifestDiff, compare
from sluiceway.adapters.helm.crds import custom_objects
from sluiceway.adapters.helm.crds.directory import Crds
from sluiceway.adapters.helm.hooks.effects import Hooks
from sluiceway.adapters.helm.live import lookup
from sluiceway.adapters.helm.live.claims import deleted_claims
from sluiceway.adapters.helm.live.lookup import ClusterState, key_ref, revision_ref
from sluiceway.adapters.helm.manifests import ANY, ChartManifest, Event
from sluiceway.adapters.helm.preview.jobs import JobReport, report_on_jobs, start_reading_jobs
from sluiceway.adapters.helm.preview.refusals import (
    failed_install,
    lost_by_this_helm,
    other_version,
    rendered_twice,
    unnamed_object,
)
from sluiceway.adapters.helm.release import (
    DEPLOYED,
    UNINSTALLED,
    ApplyMethod,
    History,
    Release,
    history_of,
    read_revision,
    revision_from,
)
from sluiceway.adapters.helm.render import template
from sluiceway.adapters.helm.render.random_values import DrawnValues
from sluiceway.adapters.helm.render.revisions import may_hide_revision
from sluiceway.adapters.helm.render.second_render import SecondRender
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome, Running


@dataclass(frozen=True, slots=True)
class ReleaseReadings:
    """What was read of one release. The drift check and the deploy go on from here."""

    items: Sequence[ChartManifest] = field(default=(), repr=False)
    """What the chart renders, with the marks of ``drawn``."""

    release: Release | None = None
    """The last revision; None for a release that is not installed."""

    start: Release | None = None
    """The revision that an upgrade starts from; None for an install."""

    history: History = field(default_factory=History)
    compared: Sequence[ManifestDiff] = field(default=(), repr=False)
    """The comparison of ``start`` and ``items``."""

    render: Outcome = field(default=Outcome("exited", 0), repr=False)
    mode: RenderMode = PLAIN
    """How the chart was rendered, and has to be again."""

    crds: Crds = field(default_factory=Crds)
    """The chart's ``crds``; read only where a deploy has to do with them."""

    live: ClusterState = field(default_factory=ClusterState, repr=False)
    """What the cluster holds of the release and of the render; read only where a deploy has something to do."""

    method: ApplyMethod = field(default_factory=ApplyMethod)
    drawn: DrawnValues = field(default_factory=DrawnValues)
    jobs: JobReport = field(default_factory=JobReport)

    @property
    def stored(self) -> Sequence[ChartManifest]:
        """The objects of the revision that an upgrade starts from."""
        return self.start.items if self.start else ()

    @property
    def helm_3(self) -> bool:
        """Whether Helm 3 runs: only its render is validated."""
        return self.mode.validate

    @property
    def hooks(self) -> Hooks:
        """The hooks of a deploy."""
        return Hooks(self.items, self.release, self.start, self.helm_3)

    @property
    def same_start(self) -> bool:
        """Whether an upgrade starts from the last revision: not if that failed, was cut off, or was uninstalled."""
        return self.release is None or self.release.state == DEPLOYED

    @property
    def event(self) -> Event:
        """What a deploy would be."""
        return "install" if self.start is None else "upgrade"

    @property
    def is_pending(self) -> bool:
        """Whether a deploy may have something to do."""
        return (
            not self.same_start
            or any(it.op != "same" for it in self.compared)
            or bool(self.crds.items)
        )


def read_all(client: HelmClient) -> ReleaseReadings | Reason:
    """Read the release, render the chart and compare them."""
    if refusal := client.encrypted_values():
        return refusal
    commands = client.commands
    version, stored = _which_helm(client), client.start(commands.release())
    chart = None if client.target.is_local else client.start(commands.chart())
    readings = _revisions(client, stored.wait())
    jobs = (
        start_reading_jobs(client, readings.stored)
        if isinstance(readings, ReleaseReadings)
        else None
    )
    if isinstance(readings, ReleaseReadings):
        readings = _with_render(client, readings, version(), chart)
    if isinstance(readings, ReleaseReadings):
        readings = _with_drawn_and_live(client, readings)
    report = report_on_jobs(
        client, jobs, readings.items if isinstance(readings, ReleaseReadings) else ()
    )
    if isinstance(readings, Reason):
        return readings
    refusal = unnamed_object(readings.compared) or lost_by_this_helm(version(), readings.compared)
    return refusal or replace(readings, jobs=report)


def with_live(client: HelmClient, readings: ReleaseReadings) -> ReleaseReadings | Reason:
    """Return the readings with the live objects, which the preview of a stack in sync does without."""
    if readings.live.objects:
        return readings
    # last: older recordings lack it
    fallback = [lookup.FALLBACK_KEY] if readings.start is None else []
    live = lookup.read(
        client, [*_wanted(client, readings), *readings.hooks.wanted(client), *fallback]
    )
    if isinstance(live, Reason):
        return live
    return recovery.unread_revision(client.target, readings.history, live) or replace(
        readings, live=live
    )


def _which_helm(client: HelmClient) -> Callable[[], Outcome]:
    """Begin to ask for helm's version, unless another stack of the job knows it; return what waits for the answer."""
    shared, command = client.place.shared, client.commands.which_helm()
    running = None if command.argv in shared else client.start(command)

    @cache
    def wait() -> Outcome:
        outcome = running.wait() if running else Outcome("exited", 0, shared[command.argv].encode())
        if succeeded(outcome):
            shared[command.argv] = manifests.decoded(outcome.stdout)
        return outcome

    return wait


def _revisions(client: HelmClient, stored: Outcome) -> ReleaseReadings | Reason:
    """Read the last revision, and the one that an upgrade starts from: the deployed one, which need not be the last."""
    last = revision_from(client, stored)
    if isinstance(last, Reason):
        return last
    history = history_of(client, last)
    if isinstance(history, Reason):
        return history
    if history.blocks:
        return recovery.blocked(client, history, last)
    if history.state == UNINSTALLED:
        return ReleaseReadings(release=last, history=history)
    deployed = history.newest(DEPLOYED)
    start = last if deployed in (None, history.last) else read_revision(client, deployed)
    return (
        start
        if isinstance(start, Reason)
        else ReleaseReadings(release=last, start=start, history=history)
    )


def _with_render(
    client: HelmClient, readings: ReleaseReadings, version: Outcome, chart: Running | None
) -> ReleaseReadings | Reason:
    """Render the chart, and compare it with the revision that an upgrade starts from."""
    upgrade, stored = readings.start is not None, readings.stored
    rendered = template.as_deployed(client, version, upgrade=upgrade)
    if isinstance(rendered, Reason):
        return rendered
    render, mode, brought = rendered
    items = client.read_render(render)
    if isinstance(items, Reason):
        return failed_install(client, custom_objects.with_crds_hint(client, items, mode), mode)
    if reason := other_version(client, chart) or rendered_twice(items):
        return reason
    client.spare_names((*items, *stored))
    as_deployed = old_recordings.read_deploy_render(client, mode, upgrade=upgrade)
    if isinstance(as_deployed, Reason):
        return as_deployed
    compared = compare(stored, items if as_deployed is None else as_deployed, client.target.ignored)
    crds = custom_objects.crds_for_upgrade(client, compared, mode) if upgrade else brought
    if isinstance(crds, Reason):
        return crds
    # only now is it known that their objects have no namespace
    if kinds := manifests.clusterwide(crds.items):
        items, mode = manifests.placed(items, kinds), replace(mode, cluster_kinds=kinds)
        compared = compare(manifests.placed(stored, kinds), items, client.target.ignored)
    method = ApplyMethod.of(helm_3=mode.validate, upgrade=upgrade)
    return rendered_twice(items) or replace(
        readings, items=items, compared=compared, render=render, mode=mode, crds=crds, method=method
    )


def _with_drawn_and_live(client: HelmClient, readings: ReleaseReadings) -> ReleaseReadings | Reason:
    """Where a deploy has something to do: read the cluster, and side by side with that find what the chart draws."""
    ignored, pending = client.target.ignored, readings.is_pending
    start, release = readings.start, client.target.release
    suspect = (
        pending
        and start is not None
        and may_hide_revision(readings.compared, start.revision, release)
    )
    # A drawn value in an ignored field is no change, but a repair renders it.
    second = SecondRender.start(
        client, readings.items, readings.mode, pending=pending or bool(ignored), suspect=suspect
    )
    found = with_live(client, readings) if pending and not second.numbered else readings
    drawn = second.finish()
    if isinstance(drawn, Reason):
        return drawn
    if isinstance(found, Reason):
        return found
    found = replace(found, drawn=drawn)
    if drawn.by_revision:
        found = replace(found, mode=replace(found.mode, knows_revision=True))
    if drawn.paths or drawn.by_revision:
        stored = drawn.stored(manifests.placed(found.stored, found.mode.cluster_kinds))
        found = replace(found, items=drawn.items, compared=compare(stored, drawn.items, ignored))
    new_names = {item.ref for item in found.items if ANY not in item.ref.name} - {
        item.ref for item in readings.items
    }
    if found.is_pending and (second.numbered or new_names):  # only now are the names known
        return with_live(client, replace(found, live=ClusterState()))
    return found


def _wanted(client: HelmClient, readings: ReleaseReadings) -> Iterator[ObjectRef]:
    """Yield what has to be known of the cluster to tell what a deploy does."""
    stored = readings.stored
    sides = (side for it in readings.compared for side in (it.before, it.after) if side)
    yield from (item.ref for item in (*readings.items, *stored, *sides) if not item.only_a_test)
    yield from custom_objects.definitions_wanted(readings.compared, readings.crds)
    yield from (*deleted_claims(stored, readings.items), *deleted_claims(readings.items, stored))
    yield key_ref(client.target)
    if readings.release is not None:
        yield from (item.ref for item in readings.release.items if not item.hook)
        yield revision_ref(client.target, readings.history.last + 1)
