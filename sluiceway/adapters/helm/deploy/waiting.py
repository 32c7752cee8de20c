"""Sluiceway's own wait for a release, after helm's. It never causes a rollback.

By default it covers what helm misjudges: custom resources, and Jobs that have failed. ``waitForJobs`` adds the end of
each Job, and ``--wait`` every object.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.status import StatusRead
from sluiceway.adapters.helm.manifests import ANY, ChartManifest
from sluiceway.adapters.helm.preview.jobs import RERUN, is_plain_job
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
from sluiceway.model.results import Deployed, Failure

_STILL_RUNS = "it still runs and may yet fail; waitForJobs: true waits for its end"


def wait_deadline(client: HelmClient) -> Deadline:
    """Return the time for this wait: the rest of the deploy's limit, or else as long as helm gets for a step."""
    return Deadline(client.place.minutes, default=client.target.timeout)


def read_before(client: HelmClient, now: ReleaseReadings) -> list[LiveObject]:
    """Read the objects that are waited for, before the upgrade: ``now.live`` has neither status nor generation."""
    wanted = (
        item for item in _waited_for(client, now) if client.place.wait or not is_plain_job(item)
    )
    there = [
        item.object for item in wanted if now.live.get(item.ref) or item.ref in now.live.denied
    ]
    try:
        return _Reader(client, wait_deadline(client)).read(there) if there else []
    except StepFailed as error:
        if _may_go_unread(client, error.reason):
            return []
        raise


def wait_for(
    client: HelmClient,
    plan: HelmPlan,
    deadline: Deadline,
    before: Sequence[LiveObject] | None = None,
) -> Deployed:
    """Wait until the objects of the release run; its hooks are over by then. ``before`` is None without an upgrade.

    An upgrade makes whatever is missing and may repair any object, whether the row names it or not.
    """
    upgraded, seen = before is not None, {live.address: live for live in before or ()}
    written = {change.address for change in (*plan.changes, *plan.forecast.held)}
    awaited = []
    for item in _waited_for(client, plan.readings):
        must_end = is_plain_job(item) and client.target.wait_for_jobs
        is_required = bool(client.place.wait) or (must_end and upgraded)
        awaited.append(
            AwaitedObject(
                seen.get(item.address, item.object),
                is_new=item.address not in seen,
                was_changed=upgraded
                and (is_required or item.address in written or item.address not in seen),
                manifest=item.tree if item.object.deletes_itself else {},
                may_be_replaced=True,
                may_be_long_gone=not upgraded,
                is_optional=not is_required,
                note_if_running=_STILL_RUNS
                if is_plain_job(item) and not (must_end or is_required)
                else "",
            )
        )
    if not awaited:
        return Deployed()
    reader = _Reader(client, deadline)
    watch = Watch(awaited, reader, client.place.holds_secret, has_changes=upgraded)
    try:
        result = wait_until_running(client.place, watch, deadline, RERUN)
    except StepFailed as error:
        if reader.is_unrecorded:
            return Deployed()
        if not _may_go_unread(client, error.reason):
            raise
        unread = error.reason.names.get("resource", "them")
        note = f"Jobs and custom resources were not checked: this account may not get {unread}"
        return Deployed(notes=(note,))
    return Deployed() if reader.is_unrecorded else result


def with_blocked_rollout(client: HelmClient, plan: HelmPlan, failure: Failure) -> Failure:
    """Add a note to a failed upgrade if a StatefulSet waits for an old pod: neither time nor a fix helps then."""
    workloads = [
        item
        for item in plan.readings.items
        if item.group_kind == ("apps", "StatefulSet") and not item.hook
    ]
    if not workloads:
        return failure
    awaited = [AwaitedObject(item.object, is_new=True) for item in workloads]
    reader = _Reader(client, wait_deadline(client))
    try:
        findings = Watch(awaited, reader, client.place.holds_secret, has_changes=True).poll()
    except StepFailed:
        return failure
    blocked = [finding for finding in findings if finding.blocking_pods]
    notes = (
        f"{finding.live.address}: {finding.cause}. {unblocking_advice([finding]).removesuffix('.')}"
        for finding in blocked
    )
    return replace(failure, notes=(*failure.notes, *notes))


def _waited_for(client: HelmClient, readings: ReleaseReadings) -> list[ChartManifest]:
    plain = [item for item in readings.items if not item.hook and has_readiness(item.object)]
    if client.place.wait:
        return plain
    named = (item for item in plain if client.target.wait and ANY not in item.object.name)
    return [item for item in named if is_plain_job(item) or not is_built_in(item.object.group)]


def _may_go_unread(client: HelmClient, reason: Reason) -> bool:
    """Tell whether a deploy goes on without the status: only a wait that was asked for needs the permission."""
    return reason.detail == "denied" and not (client.place.wait or client.target.wait_for_jobs)


@dataclass
class _Reader:
    """Reads through a chart of ours (a ``ClusterReader``): by kind, or by name if it may not list."""

    client: HelmClient
    deadline: Deadline
    poll_number: int = 0
    replayed: bool = False
    may_list: bool = True
    is_unrecorded: bool = False

    def read(self, wanted: Sequence[LiveObject]) -> list[LiveObject]:
        refs = [ObjectRef.of(live) for live in wanted]
        if self.may_list:
            with suppress_permanent_failure():
                return self._read((replace(ref, name="") for ref in refs), is_needed=True)
            self.may_list = False
        return self._read(refs, is_needed=True)

    def list_kind(
        self, api_version: str, kind: str, namespaces: Collection[str | None]
    ) -> list[LiveObject]:
        return self._read(
            (ObjectRef(api_version, kind, space, "") for space in namespaces), is_needed=False
        )

    def _read(self, refs: Iterable[ObjectRef], *, is_needed: bool) -> list[LiveObject]:
        reading = StatusRead.start(
            self.client, "status", refs, look=self.poll_number, seconds=self.deadline.seconds_left
        )
        answer = reading.finish()
        self.replayed = answer.replayed
        self.is_unrecorded |= is_needed and answer.is_unrecorded
        if isinstance(answer.objects, Reason):
            raise StepFailed(answer.objects)
        return answer.objects
