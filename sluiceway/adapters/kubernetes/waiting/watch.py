"""Follows the objects of a deploy from one poll of the cluster to the next.

``readiness.py`` judges an object by its current status alone. This module adds what needs memory
or further reads: whether someone replaced the object meanwhile, whether its status is left over
from before the deploy, and how a Job ended that has deleted itself.
"""

import re
import time
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from typing import Protocol

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    Tree,
    as_list,
    as_mapping,
    as_string,
    is_built_in,
)
from sluiceway.adapters.kubernetes.waiting import job_events
from sluiceway.adapters.kubernetes.waiting.custom_resources import (
    READY_CONDITIONS,
    has_ready_condition,
    reports_current_generation,
)
from sluiceway.adapters.kubernetes.waiting.findings import (
    Finding,
    IsSecret,
    UnreadyObject,
    collect_findings,
    pod_namespaces,
)
from sluiceway.adapters.kubernetes.waiting.readiness import assess_readiness
from sluiceway.adapters.kubernetes.waiting.status import READY, Readiness, creation_time
from sluiceway.model.reasons import Reason
from sluiceway.model.trees import get_at_path, leaf_paths

GRACE_SECONDS = 15
"""How long to wait for a controller that may never react, or for an event that may never come."""

END_UNKNOWN = Readiness(
    "failed",
    "it was removed before its result could be read, and no event reports the result",
    id="end-unknown",
)
_END_PENDING = Readiness("waiting", "it is gone, and how it ended is not known yet")
_MISSING = Readiness("failed", "it is not in the cluster any more")
_RECREATED = Readiness("failed", "someone deleted and recreated it")
_TEMPLATE_OVERWRITTEN = Readiness("failed", "someone changed its pod template during the wait")
_NO_REACTION_YET = Readiness("waiting", "its controller has not reported on this version yet")

_READY_COLUMN = re.compile(
    rf"""\.status\.conditions\[\?\(@\.type ?== ?["'](?:{"|".join(READY_CONDITIONS)})["']\)\]"""
)
"""The JSONPath of a CRD's printer column that shows one of the ready conditions."""

_POD_TEMPLATE = ("spec", "template")


class ClusterReader(Protocol):
    """Reads the cluster for a wait, with kubectl or with helm. Methods raise ``StepFailed``."""

    poll_number: int
    """Counts the polls from 1. It is 0 for the reads before the first poll."""

    replayed: bool
    """Whether a recording answers. It contains only the last poll, so there is no grace period."""

    def read(self, wanted: Sequence[LiveObject]) -> list[LiveObject]:
        """Return those of ``wanted`` that exist, with their status. It may return others too."""
        ...

    def list_kind(
        self, api_version: str, kind: str, namespaces: Collection[str | None]
    ) -> list[LiveObject]:
        """Return all objects of a kind in some namespaces. Many accounts are not allowed to."""
        ...


@dataclass(frozen=True, slots=True)
class AwaitedObject:
    """An object that a deploy waits for."""

    before: LiveObject
    """The object before the deploy or, if it is new, as the deploy would create it."""
    is_new: bool = False
    was_changed: bool = False
    """Whether this deploy wrote to the object."""
    manifest: Tree = field(default_factory=dict, repr=False)
    """The manifest, if all of it was applied."""
    may_be_replaced: bool = False
    """Whether the deploy itself may delete and recreate the object, as a Helm hook can."""
    may_be_long_gone: bool = False
    """Whether a Job that deletes itself may have done so long ago, and was not created again."""
    is_optional: bool = False
    """Whether a missing object, or one without a ready condition, is only worth a note."""
    note_if_running: str = ""
    """Set for a Job whose end is not awaited. Unless it has failed, it gets this note."""

    @property
    def address(self) -> str:
        return self.before.address

    @property
    def keeps_uid(self) -> bool:
        """Whether the cluster must still have the very same object as ``before``."""
        return not (self.is_new or self.may_be_replaced)

    @property
    def deletes_itself(self) -> bool:
        return self.before.deletes_itself or LiveObject(self.manifest).deletes_itself


class Watch:
    """The state of one wait.

    If the deploy ``has_changes``, a failure that began before the deploy is not final: the changes
    may provide what was missing.
    """

    def __init__(
        self,
        awaited_objects: Sequence[AwaitedObject],
        cluster: ClusterReader,
        is_secret: IsSecret,
        *,
        has_changes: bool,
    ) -> None:
        self._awaited_objects = awaited_objects
        self._cluster = cluster
        self._is_secret = is_secret
        self._has_changes = has_changes

        namespaces = {awaited.before.namespace for awaited in awaited_objects} - {None}
        self._spans_namespaces = len(namespaces) > 1

        # These three are keyed by address.
        self._first_polled: dict[str, LiveObject] = {}
        self._job_results: dict[str, Readiness] = {}
        self._grace_starts: dict[str, float] = {}

        for awaited in awaited_objects:
            self._remember_job_result(awaited, awaited.before)
        self._definitions = self._read_definitions()

    def poll(self) -> list[Finding]:
        """Read the cluster once, and return a finding for each object that is not ready."""
        self._cluster.poll_number += 1
        live_objects = self._cluster.read([awaited.before for awaited in self._awaited_objects])
        live_by_address = {live.address: live for live in live_objects}
        self._resolve_deleted_jobs(live_by_address)

        unready = []
        for awaited in self._awaited_objects:
            live = live_by_address.get(awaited.address)
            readiness = self._assess(awaited, live) if live else self._assess_missing(awaited)
            if awaited.note_if_running and readiness.state == "waiting":
                note = awaited.note_if_running if live else readiness.description
                readiness = Readiness("exempt", note)
            if readiness.state != "ready":
                unready.append(UnreadyObject(live or awaited.before, readiness))

        pods = self._list_if_allowed("Pod", pod_namespaces(unready))
        return collect_findings(unready, pods, self._is_secret)

    def short_name(self, live: LiveObject) -> str:
        """Name an object in a progress line, with its namespace only if the wait spans several."""
        return f"{live.kind} {live.namespaced_name if self._spans_namespaces else live.name}"

    def _assess(self, awaited: AwaitedObject, live: LiveObject) -> Readiness:
        first_polled = self._first_polled.setdefault(awaited.address, live)
        knows_uid = awaited.keeps_uid and awaited.before.uid
        expected_uid = awaited.before.uid if knows_uid else first_polled.uid
        if live.uid != expected_uid:
            return _RECREATED
        if _is_template_overwritten(awaited.manifest, first_polled, live):
            return _TEMPLATE_OVERWRITTEN

        self._remember_job_result(awaited, live)
        readiness = assess_readiness(live)
        if self._has_changes and _is_earlier_failure(readiness, awaited.before, live):
            return replace(readiness, state="waiting")
        if is_built_in(live.group):
            return readiness
        return self._reassess_custom_resource(awaited, live, readiness)

    def _assess_missing(self, awaited: AwaitedObject) -> Readiness:
        if awaited.deletes_itself:
            readiness = self._job_results.get(awaited.address, _END_PENDING)
        else:
            readiness = _MISSING
        if awaited.is_optional and readiness in (_MISSING, END_UNKNOWN):
            return replace(readiness, state="exempt")
        return readiness

    # Custom resources

    def _reassess_custom_resource(
        self, awaited: AwaitedObject, live: LiveObject, readiness: Readiness
    ) -> Readiness:
        """Allow for a status that is not written yet, or is outdated without saying so."""
        definition = self._definitions.get((live.group, live.kind))
        version = crd.versions(definition).get(live.api_version, {}) if definition else {}
        is_silent = readiness.state == "silent"

        crd_promises_condition = not awaited.is_optional and _has_ready_column(version)
        if is_silent and (crd_promises_condition or has_ready_condition(awaited.before)):
            return replace(readiness, state="waiting")

        may_get_status = not version or "status" in as_mapping(version.get("subresources"))
        has_new_generation = _has_new_generation(awaited, live)
        may_be_stale = readiness.state == "ready" and _has_untouched_status(awaited.before, live)
        expects_reaction = (is_silent or may_be_stale) and has_new_generation and may_get_status
        if expects_reaction and self._is_in_grace_period(live.address):
            return _NO_REACTION_YET

        if not is_silent:
            return readiness
        is_worth_a_note = may_get_status and (has_new_generation or not awaited.is_optional)
        return replace(readiness, state="exempt") if is_worth_a_note else READY

    def _read_definitions(self) -> dict[tuple[str, str], LiveObject]:
        """Read the cluster's CRDs if some object needs them. The wait can do without."""
        if not any(map(_needs_definition, self._awaited_objects)):
            return {}
        try:
            definitions = self._cluster.list_kind(crd.API_VERSION, crd.KIND, [None])
        except StepFailed:
            return {}
        return {crd.defined_kind(definition): definition for definition in definitions}

    # Jobs that delete themselves

    def _remember_job_result(self, awaited: AwaitedObject, live: LiveObject) -> None:
        if not awaited.deletes_itself:
            return
        readiness = assess_readiness(live)
        if readiness.state in ("ready", "failed"):
            self._job_results[live.address] = readiness
        else:
            # This Job is still running, so a known result is from an earlier Job of that name.
            self._job_results.pop(live.address, None)

    def _resolve_deleted_jobs(self, live_by_address: Mapping[str, LiveObject]) -> None:
        """Find the result of each Job that deleted itself before a poll saw it finish."""
        unresolved = []
        for job in self._awaited_objects:
            if not job.deletes_itself or job.address in live_by_address:
                continue
            if job.may_be_long_gone and job.address not in self._first_polled:
                self._job_results[job.address] = READY
            elif job.address not in self._job_results:
                unresolved.append(job)

        events = self._list_if_allowed("Event", {job.before.namespace for job in unresolved})
        events_by_job = job_events.group_by_job(events)
        for job in unresolved:
            result = self._result_from_events(job, events_by_job.get(job.address, []))
            if result:
                self._job_results[job.address] = result
            elif not self._is_in_grace_period(job.address):
                self._job_results[job.address] = END_UNKNOWN

    def _result_from_events(self, job: AwaitedObject, events: list[LiveObject]) -> Readiness | None:
        if job.address in self._first_polled:
            return job_events.find_job_result(events, self._first_polled[job.address].uid)
        if job.keeps_uid:
            return job_events.find_job_result(events, job.before.uid)
        # The preview's dry run gave the Job a creation time, by the same clock as the events.
        return job_events.find_latest_job_result(events, not_before=creation_time(job.before))

    # Shared helpers

    def _is_in_grace_period(self, address: str) -> bool:
        """Check whether an object's grace period still runs. The first call starts it."""
        if self._cluster.replayed:
            return False
        now = time.monotonic()
        return now - self._grace_starts.setdefault(address, now) < GRACE_SECONDS

    def _list_if_allowed(self, kind: str, namespaces: Collection[str | None]) -> list[LiveObject]:
        """List a core kind, oldest first. The result is empty if the account may not list it."""
        objects: list[LiveObject] = []
        if namespaces:
            with suppress_permanent_failure():
                objects = self._cluster.list_kind("v1", kind, namespaces)
        return sorted(objects, key=_creation_order)


@contextmanager
def suppress_permanent_failure() -> Iterator[None]:
    """Leave the block quietly if a read fails permanently, so that the caller can fall back."""
    try:
        yield
    except StepFailed as error:
        if not is_permanent_failure(error.reason):
            raise


def is_permanent_failure(reason: Reason) -> bool:
    """Check whether a failed read would fail again, so that retrying is pointless."""
    return reason.detail == "denied" or reason.kind in ("output-too-large", "tool-missing")


def _is_earlier_failure(readiness: Readiness, before: LiveObject, live: LiveObject) -> bool:
    """Check for a failure that began before the deploy and can still end by itself."""
    if readiness.state != "failed":
        return False
    if readiness.since:
        return readiness.since == assess_readiness(before).since
    if is_built_in(live.group) or live.deletion_time:
        return False
    # Not every controller of a custom kind records when a failure began.
    return readiness == assess_readiness(before)


def _is_template_overwritten(manifest: Tree, first_polled: LiveObject, live: LiveObject) -> bool:
    """Check whether the deployed pod template was changed, as by ``kubectl rollout undo``."""
    if live.group != "apps":
        return False
    if get_at_path(first_polled.tree, _POD_TEMPLATE) == get_at_path(live.tree, _POD_TEMPLATE):
        return False
    for path in leaf_paths(get_at_path(manifest, _POD_TEMPLATE), _POD_TEMPLATE):
        deployed = get_at_path(manifest, path)
        if (
            get_at_path(first_polled.tree, path) == deployed
            and get_at_path(live.tree, path) != deployed
        ):
            return True
    return False


def _needs_definition(awaited: AwaitedObject) -> bool:
    """Check whether only the CRD can show if an object will get a ready condition."""
    if is_built_in(awaited.before.group):
        return False
    lacks_condition = awaited.is_new or not has_ready_condition(awaited.before)
    return lacks_condition and (awaited.was_changed or not awaited.is_optional)


def _has_ready_column(crd_version: Tree) -> bool:
    columns = map(as_mapping, as_list(crd_version.get("additionalPrinterColumns")))
    return any(_READY_COLUMN.match(as_string(column.get("jsonPath"))) for column in columns)


def _has_new_generation(awaited: AwaitedObject, live: LiveObject) -> bool:
    """Check whether the deploy gave the object's controller something to react to."""
    generation_before = awaited.before.metadata.get("generation")
    has_advanced = live.metadata.get("generation") != generation_before
    return awaited.was_changed and (awaited.is_new or has_advanced)


def _has_untouched_status(before: LiveObject, live: LiveObject) -> bool:
    return live.status == before.status and not reports_current_generation(live)


def _creation_order(live: LiveObject) -> tuple[str, str]:
    # Timestamps have whole seconds, so the resourceVersion breaks ties.
    return creation_time(live), live.resource_version.zfill(20)
