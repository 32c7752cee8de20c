"""Reads everything that a preview needs: the stored release, the render and the live objects."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import cache

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import old_recordings, recovery
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import PLAIN_MODE, RenderMode
from sluiceway.adapters.helm.comparison import ManifestDiff, compare
from sluiceway.adapters.helm.crds import custom_objects
from sluiceway.adapters.helm.crds.custom_objects import CustomKinds
from sluiceway.adapters.helm.crds.directory import ChartCrds
from sluiceway.adapters.helm.hooks.effects import Hooks
from sluiceway.adapters.helm.live.claims import find_deleted_claims
from sluiceway.adapters.helm.live.forecast import Forecast, forecast_deploy
from sluiceway.adapters.helm.live.lookup import (
    FALLBACK_KEY,
    ClusterState,
    key_ref,
    read_live_objects,
    revision_ref,
)
from sluiceway.adapters.helm.manifests import (
    ChartManifest,
    Event,
    cluster_scoped_kinds,
    decode_output,
    drop_namespaces,
)
from sluiceway.adapters.helm.preview import refusals
from sluiceway.adapters.helm.preview.jobs import JobReport, report_on_jobs, start_reading_jobs
from sluiceway.adapters.helm.release import (
    DEPLOYED,
    UNINSTALLED,
    ApplyMethod,
    History,
    Release,
    read_release_outcome,
    read_relevant_history,
    read_revision,
)
from sluiceway.adapters.helm.render.random_values import RandomValues
from sluiceway.adapters.helm.render.revisions import may_depend_on_revision
from sluiceway.adapters.helm.render.second_render import SecondRender
from sluiceway.adapters.helm.render.template import Render, render_as_deploy
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.changes import Change
from sluiceway.processes import Outcome, Running


@dataclass(frozen=True, slots=True)
class ReleaseReadings:
    """What a preview has read about a release. The drift check and the deploy build on it."""

    rendered: Sequence[ChartManifest] = field(default=(), repr=False)
    """The objects of the chart, with placeholders for random values."""
    last: Release | None = None
    """The last revision, or None if the release is not installed."""
    base: Release | None = None
    """The revision that an upgrade starts from, or None for an install."""
    history: History = field(default_factory=History)
    diffs: Sequence[ManifestDiff] = field(default=(), repr=False)
    """The comparison of ``base`` with ``rendered``."""
    render_outcome: Outcome = field(default=Outcome("exited", 0), repr=False)
    mode: RenderMode = PLAIN_MODE
    """How the chart was rendered. The deploy renders it again in the same way."""
    crds: ChartCrds = field(default_factory=ChartCrds)
    """The chart's ``crds`` directories, which are read only if they matter for a deploy."""
    live: ClusterState = field(default_factory=ClusterState, repr=False)
    """The live objects, which are read only if there is something to deploy."""
    apply_method: ApplyMethod = field(default_factory=ApplyMethod)
    random_values: RandomValues = field(default_factory=RandomValues)
    jobs: JobReport = field(default_factory=JobReport)

    @property
    def stored(self) -> Sequence[ChartManifest]:
        """The objects of the revision that an upgrade starts from."""
        return self.base.manifests if self.base else ()

    @property
    def last_manifests(self) -> Sequence[ChartManifest]:
        return self.last.manifests if self.last else ()

    @property
    def is_helm_3(self) -> bool:
        # Only Helm 3 renders with --validate.
        return self.mode.validate

    @property
    def event(self) -> Event:
        return "install" if self.base is None else "upgrade"

    @property
    def starts_from_last_revision(self) -> bool:
        """False if the last revision failed, was interrupted or was uninstalled."""
        return self.last is None or self.last.state == DEPLOYED

    @property
    def may_have_changes(self) -> bool:
        return (
            not self.starts_from_last_revision
            or any(diff.op != "same" for diff in self.diffs)
            or bool(self.crds.manifests)
        )

    @property
    def hooks(self) -> Hooks:
        return Hooks(self.rendered, self.last, self.base, self.is_helm_3)

    @property
    def only_stored_hooks(self) -> list[str]:
        """The addresses of the new and changed hooks that this deploy stores but doesn't run."""
        return [
            diff.address
            for diff in self.diffs
            if diff.op in ("create", "update") and not diff.manifest.is_applied_on(self.event)
        ]

    def forecast(self, client: HelmClient) -> Forecast:
        follows_failure = not self.starts_from_last_revision
        return forecast_deploy(
            client, self.diffs, self.live, self.apply_method, follows_failure=follows_failure
        )

    def custom_kinds(self, client: HelmClient) -> CustomKinds:
        return CustomKinds(
            client=client,
            mode=self.mode,
            event=self.event,
            diffs=self.diffs,
            chart_crds=self.crds,
            live=self.live,
            apply_method=self.apply_method,
        )

    def find_deleted_objects(self, changes: Iterable[Change]) -> dict[str, ObjectRef]:
        """Return the plain objects that ``changes`` delete, except Jobs that may expire first."""
        deleted = {change.address for change in changes if change.op == "delete"}
        return {
            diff.address: diff.manifest.ref
            for diff in self.diffs
            if diff.after is None
            and diff.address in deleted
            and not (diff.manifest.is_hook or diff.manifest.object.deletes_itself)
        }


def read_stack(client: HelmClient) -> ReleaseReadings:
    """Read the release, render the chart and compare the two."""
    client.refuse_encrypted_values()

    # These commands run concurrently.
    wait_for_version = _start_reading_version(client)
    get_release = client.start(client.commands.get_release())
    show_chart = None if client.target.is_local else client.start(client.commands.show_chart())

    readings = _read_revisions(client, get_release.wait())
    jobs_read = start_reading_jobs(client, readings.stored)
    try:
        readings = _with_render(client, readings, wait_for_version(), show_chart)
        readings = _with_second_render_and_live_objects(client, readings)
    except StepFailed:
        if jobs_read:
            jobs_read.running.wait()
        raise
    jobs = report_on_jobs(client, jobs_read, readings.rendered)

    refusals.check_objects_have_names(readings.diffs)
    refusals.check_api_version_changes(wait_for_version(), readings.diffs)
    return replace(readings, jobs=jobs)


def with_live_objects(client: HelmClient, readings: ReleaseReadings) -> ReleaseReadings:
    """Add the live objects. Return ``readings`` itself if it already has them."""
    if readings.live.objects:
        return readings
    live = read_live_objects(client, _list_needed_objects(client, readings))
    recovery.check_next_revision_is_free(client.target, readings.history, live)
    return replace(readings, live=live)


def _start_reading_version(client: HelmClient) -> Callable[[], Outcome]:
    """Return a function that waits for helm's version. The stacks of a job share the answer."""
    shared = client.workplace.shared
    command = client.commands.short_version()
    running = None if command.argv in shared else client.start(command)

    @cache
    def wait() -> Outcome:
        if running is None:
            return Outcome("exited", 0, shared[command.argv].encode())
        outcome = running.wait()
        if succeeded(outcome):
            shared[command.argv] = decode_output(outcome.stdout)
        return outcome

    return wait


def _read_revisions(client: HelmClient, get_release: Outcome) -> ReleaseReadings:
    """Read the last revision, and the one that an upgrade starts from."""
    last = read_release_outcome(client, get_release)
    history = read_relevant_history(client, last)
    if history.blocks_upgrade:
        raise StepFailed(recovery.explain_stuck_release(client, history, last))
    if history.state == UNINSTALLED:
        return ReleaseReadings(last=last, history=history)

    # After a failed upgrade, helm starts from the older revision that is still deployed.
    deployed = history.find_newest(DEPLOYED)
    base = last if deployed in (None, history.last_revision) else read_revision(client, deployed)
    return ReleaseReadings(last=last, base=base, history=history)


def _with_render(
    client: HelmClient, readings: ReleaseReadings, version: Outcome, show_chart: Running | None
) -> ReleaseReadings:
    """Render the chart, and compare it with the revision that an upgrade starts from."""
    upgrade = readings.base is not None
    stored = readings.stored
    ignored = client.target.ignored

    render = render_as_deploy(client, version, upgrade=upgrade)
    mode = render.mode
    rendered = _read_first_render(client, render)
    if show_chart:
        refusals.check_chart_version(client, show_chart.wait())
    refusals.check_no_duplicates(rendered)
    client.exempt_names((*rendered, *stored))

    old_render = old_recordings.read_deploy_render(client, mode, upgrade=upgrade)
    diffs = compare(stored, rendered if old_render is None else old_render, ignored)
    crds = custom_objects.read_crds_for_upgrade(client, diffs, mode) if upgrade else render.crds

    # Only the CRDs reveal which custom objects have no namespace.
    if cluster_kinds := cluster_scoped_kinds(crds.manifests):
        mode = replace(mode, cluster_kinds=cluster_kinds)
        rendered = drop_namespaces(rendered, cluster_kinds)
        refusals.check_no_duplicates(rendered)
        diffs = compare(drop_namespaces(stored, cluster_kinds), rendered, ignored)

    return replace(
        readings,
        rendered=rendered,
        diffs=diffs,
        render_outcome=render.outcome,
        mode=mode,
        crds=crds,
        apply_method=ApplyMethod.for_deploy(is_helm_3=mode.validate, upgrade=upgrade),
    )


def _read_first_render(client: HelmClient, render: Render) -> list[ChartManifest]:
    try:
        return client.read_render(render.outcome)
    except StepFailed as error:
        reason = custom_objects.add_crds_advice(client, error.reason, render.mode)
        raise StepFailed(refusals.add_ownership_advice(client, reason, render.mode)) from None


def _with_second_render_and_live_objects(
    client: HelmClient, readings: ReleaseReadings
) -> ReleaseReadings:
    """If there may be something to deploy, find random values and read the cluster concurrently."""
    may_have_changes = readings.may_have_changes
    suspects_revision = (
        may_have_changes
        and readings.base is not None
        and may_depend_on_revision(readings.diffs, readings.base.revision, client.target.release)
    )
    second_render = SecondRender.start(
        client,
        readings.rendered,
        readings.mode,
        # A random value in an ignored field is not a change, but a repair would render it.
        may_deploy=may_have_changes or bool(client.target.ignored),
        suspects_revision=suspects_revision,
    )

    # If names depend on the revision, it is not yet known which objects to read.
    if may_have_changes and not second_render.uses_revision:
        try:
            readings = with_live_objects(client, readings)
        except StepFailed:
            # The render still has to end, and its own failure is reported first.
            second_render.finish()
            raise

    first_refs = {manifest.ref for manifest in readings.rendered}
    readings = _with_random_values(client, readings, second_render.finish())
    has_new_names = any(
        manifest.ref not in first_refs and not manifest.has_random_name
        for manifest in readings.rendered
    )
    if readings.may_have_changes and (second_render.uses_revision or has_new_names):
        return with_live_objects(client, replace(readings, live=ClusterState()))
    return readings


def _with_random_values(
    client: HelmClient, readings: ReleaseReadings, random_values: RandomValues
) -> ReleaseReadings:
    """Repeat the comparison with the result of the second render, if that differs."""
    readings = replace(readings, random_values=random_values)
    if random_values.revision_dependent:
        readings = replace(readings, mode=replace(readings.mode, knows_revision=True))
    elif not random_values.paths:
        return readings

    stored = drop_namespaces(readings.stored, readings.mode.cluster_kinds)
    stored = random_values.mark_stored(stored)
    diffs = compare(stored, random_values.manifests, client.target.ignored)
    return replace(readings, rendered=random_values.manifests, diffs=diffs)


def _list_needed_objects(client: HelmClient, readings: ReleaseReadings) -> list[ObjectRef]:
    """List the live objects that decide what a deploy does. Recordings depend on this order."""
    stored = readings.stored
    manifests = [*readings.rendered, *stored]
    for diff in readings.diffs:
        manifests += filter(None, (diff.before, diff.after))

    refs = [manifest.ref for manifest in manifests if not manifest.is_test_hook]
    refs += custom_objects.list_needed_crds(readings.diffs, readings.crds)
    # These are the claims that the deploy would delete, and those that its rollback would.
    refs += find_deleted_claims(stored, readings.rendered)
    refs += find_deleted_claims(readings.rendered, stored)
    refs.append(key_ref(client.target))
    if readings.last is not None:
        refs += [manifest.ref for manifest in readings.last.manifests if not manifest.is_hook]
        refs.append(revision_ref(client.target, readings.history.last_revision + 1))
    refs += readings.hooks.list_needed_objects(client.target)
    if readings.base is None:
        refs.append(FALLBACK_KEY)
    return refs
