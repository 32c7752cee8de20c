"""Waits for a release after helm's own wait has ended. This wait never causes a rollback.

By default it covers what helm misjudges: custom resources, and Jobs that have failed. The option
``waitForJobs`` also waits for each Job to end, and the flag ``--wait`` for every object.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.status import StatusRead, is_unrecorded
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.preview.jobs import write_rerun_advice
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef, is_built_in
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.adapters.kubernetes.waiting.readiness import has_readiness
from sluiceway.adapters.kubernetes.waiting.wait import unblocking_advice, wait_until_running
from sluiceway.adapters.kubernetes.waiting.watch import (
    AwaitedObject,
    Watch,
    suppress_permanent_failure,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed

_JOB_STILL_RUNS = (
    "it is still running and may yet fail; set waitForJobs: true to wait until it ends"
)


def start_deadline(client: HelmClient) -> Deadline:
    """Allow the rest of the deploy's time limit, or else as long as helm gets for one step."""
    return Deadline.for_deploy(client.workplace, default=client.target.timeout)


def read_statuses_before_upgrade(client: HelmClient, current: ReleaseReadings) -> list[LiveObject]:
    """Read the awaited objects with status and generation, which ``current.live`` lacks.

    The wait needs them to recognise a status that is left over from before the upgrade.
    """
    existing = []
    for manifest in _list_awaited_manifests(client, current):
        if manifest.is_job and not client.workplace.wait:
            continue
        if current.live.get(manifest.ref) or manifest.ref in current.live.denied:
            existing.append(manifest.object)
    if not existing:
        return []

    try:
        return _StatusReader(client, start_deadline(client)).read(existing)
    except StepFailed as error:
        if _is_tolerable(client, error.reason):
            return []
        raise


def wait_for_release(
    client: HelmClient,
    plan: HelmPlan,
    deadline: Deadline,
    statuses_before: Sequence[LiveObject] | None = None,
) -> Deployed:
    """Wait until the release's objects run. ``statuses_before`` is None if nothing was deployed."""
    awaited = _list_awaited_objects(client, plan, statuses_before)
    if not awaited:
        return Deployed()

    reader = _StatusReader(client, deadline)
    was_upgraded = statuses_before is not None
    watch = Watch(awaited, reader, client.workplace.holds_secret, has_changes=was_upgraded)
    try:
        advice = write_rerun_advice(plan.readings.rendered)
        result = wait_until_running(client.workplace, watch, deadline, advice)
    except StepFailed as error:
        if reader.is_unrecorded:
            return Deployed()
        if not _is_tolerable(client, error.reason):
            raise
        resource = error.reason.names.get("resource", "them")
        note = (
            "Jobs and custom resources were not checked: this account is not allowed to get "
            f"{resource}"
        )
        return Deployed(notes=(note,))
    return Deployed() if reader.is_unrecorded else result


def blocked_rollout_notes(client: HelmClient, plan: HelmPlan) -> list[str]:
    """Report the StatefulSets that an old pod blocks. Waiting or deploying again doesn't help."""
    stateful_sets = [
        AwaitedObject(manifest.object, is_new=True)
        for manifest in plan.readings.rendered
        if manifest.group_kind == ("apps", "StatefulSet") and not manifest.is_hook
    ]
    if not stateful_sets:
        return []

    reader = _StatusReader(client, start_deadline(client))
    try:
        watch = Watch(stateful_sets, reader, client.workplace.holds_secret, has_changes=True)
        findings = watch.poll()
    except StepFailed:
        return []

    notes = []
    for finding in findings:
        if finding.blocking_pods:
            advice = unblocking_advice([finding]).removesuffix(".")
            notes.append(f"{finding.live.address}: {finding.cause}. {advice}")
    return notes


def _list_awaited_manifests(client: HelmClient, readings: ReleaseReadings) -> list[ChartManifest]:
    # Hooks have ended by the time that helm returns.
    candidates = [
        manifest
        for manifest in readings.rendered
        if not manifest.is_hook and has_readiness(manifest.object)
    ]
    if client.workplace.wait:
        return candidates
    if not client.target.wait:
        return []
    return [
        manifest
        for manifest in candidates
        if not manifest.has_random_name
        and (manifest.is_job or not is_built_in(manifest.object.group))
    ]


def _list_awaited_objects(
    client: HelmClient, plan: HelmPlan, statuses_before: Sequence[LiveObject] | None
) -> list[AwaitedObject]:
    was_upgraded = statuses_before is not None
    before = {obj.address: obj for obj in statuses_before or ()}
    # An upgrade also creates what is missing and reverts drift, even if the row doesn't name it.
    written = {change.address for change in (*plan.changes, *plan.forecast.live_differences)}

    awaited = []
    for manifest in _list_awaited_manifests(client, plan.readings):
        is_new = manifest.address not in before
        must_end = manifest.is_job and client.target.wait_for_jobs
        is_required = bool(client.workplace.wait) or (must_end and was_upgraded)
        may_keep_running = manifest.is_job and not must_end and not is_required
        awaited.append(
            AwaitedObject(
                before.get(manifest.address, manifest.object),
                is_new=is_new,
                was_changed=was_upgraded and (is_required or is_new or manifest.address in written),
                manifest=manifest.tree if manifest.object.deletes_itself else {},
                may_be_replaced=True,
                may_be_long_gone=not was_upgraded,
                is_optional=not is_required,
                note_if_running=_JOB_STILL_RUNS if may_keep_running else "",
            )
        )
    return awaited


def _is_tolerable(client: HelmClient, reason: Reason) -> bool:
    """Check for a missing permission, which only fails a wait that the user asked for."""
    was_requested = client.workplace.wait or client.target.wait_for_jobs
    return reason.detail == "denied" and not was_requested


@dataclass
class _StatusReader:
    """A ``ClusterReader`` that uses a helper chart.

    It lists whole kinds, and falls back to getting objects by name if listing fails.
    """

    client: HelmClient
    deadline: Deadline
    poll_number: int = 0
    replayed: bool = False
    may_list: bool = True
    is_unrecorded: bool = False
    """Whether this is a replay of a recording that was made before Sluiceway waited."""

    def read(self, wanted: Sequence[LiveObject]) -> list[LiveObject]:
        refs = [ObjectRef.of(obj) for obj in wanted]
        if self.may_list:
            with suppress_permanent_failure():
                return self._look_up([replace(ref, name="") for ref in refs], is_needed=True)
            self.may_list = False
        return self._look_up(refs, is_needed=True)

    def list_kind(
        self, api_version: str, kind: str, namespaces: Collection[str | None]
    ) -> list[LiveObject]:
        refs = [ObjectRef(api_version, kind, namespace, "") for namespace in namespaces]
        return self._look_up(refs, is_needed=False)

    def _look_up(self, refs: Iterable[ObjectRef], *, is_needed: bool) -> list[LiveObject]:
        read = StatusRead.start(
            self.client,
            "status",
            refs,
            poll_number=self.poll_number,
            seconds=self.deadline.seconds_left,
        )
        outcome = read.running.wait()
        self.replayed = outcome.replayed
        if is_needed and is_unrecorded(outcome):
            self.is_unrecorded = True
        return read.parse(outcome)
