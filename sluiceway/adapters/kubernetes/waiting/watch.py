"""Follows the objects of a deploy from one look at the cluster to the next, and says which of them don't run.

An object's own status is judged in ``readiness.py``. Here is what takes more: its past, its pods, its kind, its events.
"""

import re
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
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
    format_address,
    is_built_in,
)
from sluiceway.adapters.kubernetes.waiting.readiness import (
    READY,
    READY_CONDITIONS,
    Readiness,
    assess_readiness,
    blocks_rollout,
    has_ready_condition,
    pod_problem,
    pod_revision,
    reports_current_generation,
    status_of,
    workload_addresses,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.trees import get_at_path, leaf_paths

GRACE_SECONDS = 15
"""How long a controller gets to react, where nothing says that it will; and how long an event may be late."""

UNTOLD_END = "it was removed before its result could be read, and no event tells it"
_UNTOLD = Readiness("failed", UNTOLD_END, id="end-unknown")
_MISSING = Readiness("failed", "it is not in the cluster any more")

_WORD = re.compile(r"[A-Z][A-Za-z]{1,63}")
"""The form of a ``reason`` that is shown. A custom resource can have any text there."""
_COLUMN = re.compile(
    rf"""\.status\.conditions\[\?\(@\.type ?== ?["'](?:{"|".join(READY_CONDITIONS)})["']\)\]"""
)
_JOB_ENDS = (
    "Completed",
    *(
        "BackoffLimitExceeded",
        "DeadlineExceeded",
        "PodFailurePolicy",
        "FailedIndexes",
        "MaxFailedIndexesExceeded",
    ),
)
_POD_OWNERS = (
    "Deployment",
    "StatefulSet",
    "DaemonSet",
    "ReplicaSet",
    "ReplicationController",
    "Job",
)
_TEMPLATE = ("spec", "template")
_MOST_NAMESPACES = 3
"""In how many namespaces pods are read only to say why they are not ready."""


class ClusterReader(Protocol):
    """How a tool reads the cluster for a wait. ``look`` counts the looks from 1, and is 0 for what is read only once.

    ``replayed`` tells that a recording answers. It holds only the last look, so no grace is waited out.
    """

    poll_number: int
    replayed: bool

    def read(self, wanted: Sequence[LiveObject]) -> list[LiveObject]:
        """Return those of ``wanted`` that are there, with their status; other objects may be among them."""
        ...

    def list_kind(
        self, api_version: str, kind: str, namespaces: Collection[str | None]
    ) -> list[LiveObject]:
        """Return all objects of a kind in some namespaces; it may well be denied."""
        ...


@dataclass(frozen=True, slots=True)
class AwaitedObject:
    """An object as the preview saw it, or as it would be made if it is ``new``.

    ``changed``: this deploy wrote something to it. ``stated`` is its manifest, where all of that was applied.
    ``may_be_remade``: the deploy itself may have put another in its place, as a hook of Helm can.
    ``may_be_over``: if it is a Job that removes itself, it may have done so long ago, and nothing has made it since.
    ``is_optional``: only what its status says counts against it. If it is missing or says nothing, that is a note.
    ``note_if_running``: it is a Job whose end is not waited for. Only a failure counts; else this is the note.
    """

    before: LiveObject
    is_new: bool = False
    was_changed: bool = False
    manifest: Tree = field(default_factory=dict, repr=False)
    may_be_replaced: bool = False
    may_be_long_gone: bool = False
    is_optional: bool = False
    note_if_running: str = ""

    @property
    def keeps_uid(self) -> bool:
        """Whether the cluster has to hold the very object that was ``seen``."""
        return not (self.is_new or self.may_be_replaced)

    @property
    def deletes_itself(self) -> bool:
        """Whether it is a Job that goes some time after it is done."""
        return self.before.deletes_itself or LiveObject(self.manifest).deletes_itself


@dataclass(frozen=True, slots=True)
class Finding:
    """An object that is not simply ready, and the ``cause`` in words that hold no value.

    ``blocking_pods`` are the names of a StatefulSet's old pods that someone has to delete.
    """

    live: LiveObject
    state: str
    cause: str
    blocking_pods: tuple[str, ...] = ()
    readiness: Readiness = READY


class Watch:
    """The memory of one wait. ``is_secret`` tells whether a word holds a known secret.

    Where the deploy ``has_changes``, a failure from before it is not final: it may have brought what the pods lacked.
    """

    def __init__(
        self,
        awaited: Sequence[AwaitedObject],
        cluster: ClusterReader,
        is_secret: Callable[[str], bool],
        *,
        has_changes: bool,
    ) -> None:
        self._awaited, self._cluster, self._is_secret, self._acts = (
            awaited,
            cluster,
            is_secret,
            has_changes,
        )
        self._is_spread = len({each.before.namespace for each in awaited} - {None}) > 1
        self._first: dict[str, LiveObject] = {}
        self._ended: dict[str, Readiness] = {}
        self._since: dict[str, float] = {}
        for each in awaited:
            self._remember_end(each, each.before)
        self._definitions = self._read_definitions()

    def short_name(self, live: LiveObject) -> str:
        """Name an object briefly: with its namespace only where the wait is about several."""
        return f"{live.kind} {live.namespaced_name if self._is_spread else live.name}"

    def poll(self) -> list[Finding]:
        """Read the cluster, and return the objects that are not simply ready, in their order."""
        self._cluster.poll_number += 1
        found = self._cluster.read([each.before for each in self._awaited])
        there = {live.address: live for live in found}
        gone = [
            each
            for each in self._awaited
            if each.deletes_itself and each.before.address not in there
        ]
        self._ended |= {
            it.before.address: READY
            for it in gone
            if it.may_be_long_gone and it.before.address not in self._first
        }
        self._find_ends([each for each in gone if each.before.address not in self._ended])
        judged = []
        for awaited in self._awaited:
            live = there.get(awaited.before.address)
            standing = _excused(awaited, live, self._judge(awaited, live))
            if standing.state != "ready":
                judged.append((live or awaited.before, standing))
        return self._with_pods(judged)

    def _judge(self, each: AwaitedObject, live: LiveObject | None) -> Readiness:
        address = each.before.address
        if live is None and each.deletes_itself:
            return self._ended.get(address) or Readiness(
                "waiting", "it is gone, and how it ended is not known yet"
            )
        if live is None:
            return _MISSING
        first = self._first.setdefault(address, live)
        if live.uid != ((each.keeps_uid and each.before.uid) or first.uid):
            return Readiness("failed", "someone deleted it and made it anew")
        if _is_overwritten(each.manifest, first, live):
            return Readiness("failed", "someone changed its pod template meanwhile")
        self._remember_end(each, live)
        standing = assess_readiness(live)
        if (
            standing.state == "failed"
            and self._acts
            and _failed_before(each.before, live, standing)
        ):
            return replace(standing, state="waiting")
        return standing if is_built_in(live.group) else self._of_custom(each, live, standing)

    def _remember_end(self, each: AwaitedObject, live: LiveObject) -> None:
        if each.deletes_itself and (standing := assess_readiness(live)).state in (
            "ready",
            "failed",
        ):
            self._ended[live.address] = standing
        else:  # an end that is known was that of an earlier Job of its name
            self._ended.pop(live.address, None)

    def _of_custom(self, each: AwaitedObject, live: LiveObject, standing: Readiness) -> Readiness:
        """Judge a status that may be missing, or left from the version before, without saying so."""
        definition = self._definitions.get((live.group, live.kind))
        version = crd.versions(definition).get(live.api_version, {}) if definition else {}
        columns = (
            as_string(as_mapping(column).get("jsonPath"))
            for column in as_list(version.get("additionalPrinterColumns"))
        )
        has_column = not each.is_optional and any(map(_COLUMN.match, columns))
        if standing.state == "silent" and (has_column or has_ready_condition(each.before)):
            return replace(standing, state="waiting")
        may_come = not version or "status" in as_mapping(version.get("subresources"))
        is_new = each.is_new or live.metadata.get("generation") != each.before.metadata.get(
            "generation"
        )
        is_untouched = not reports_current_generation(live) and status_of(live) == status_of(
            each.before
        )
        in_doubt = standing.state == "silent" or (standing.state == "ready" and is_untouched)
        if in_doubt and each.was_changed and is_new and may_come and self._has_grace(live.address):
            return Readiness("waiting", "its controller has not said anything of this version yet")
        if standing.state == "silent":
            is_worth_a_note = may_come and (not each.is_optional or (each.was_changed and is_new))
            return replace(standing, state="exempt") if is_worth_a_note else READY
        return standing

    def _has_grace(self, address: str) -> bool:
        now = time.monotonic()
        return (
            not self._cluster.replayed
            and now - self._since.setdefault(address, now) < GRACE_SECONDS
        )

    def _read_definitions(self) -> dict[tuple[str, str], LiveObject]:
        """Read what the cluster says of its custom kinds, where an object's conditions may not tell enough."""
        custom = (awaited for awaited in self._awaited if not is_built_in(awaited.before.group))
        unclear = (
            awaited
            for awaited in custom
            if awaited.is_new or not has_ready_condition(awaited.before)
        )
        if not any(awaited.was_changed or not awaited.is_optional for awaited in unclear):
            return {}
        try:
            found = self._cluster.list_kind(crd.API_VERSION, crd.KIND, [None])
        except StepFailed:
            return {}
        return {crd.defined_kind(live): live for live in found}

    def _find_ends(self, jobs: Sequence[AwaitedObject]) -> None:
        """Learn from their events how Jobs ended that removed themselves between two looks."""
        events = self._if_allowed("Event", {each.before.namespace for each in jobs})
        about: dict[str, list[LiveObject]] = {}
        for event in events:
            job = as_mapping(event.tree.get("involvedObject"))
            address = format_address(
                "batch", as_string(job.get("kind")), event.namespace, as_string(job.get("name"))
            )
            about.setdefault(address, []).append(event)
        for each in jobs:
            address = each.before.address
            known = self._first.get(address) or (each.before if each.keeps_uid else None)
            if end := _end_of(each.before, known, about.get(address, [])):
                self._ended[address] = (
                    READY
                    if end == "Completed"
                    else Readiness("failed", "it failed", end, id="run-failed")
                )
            elif not self._has_grace(address):
                self._ended[address] = _UNTOLD

    def _if_allowed(self, kind: str, namespaces: Collection[str | None]) -> list[LiveObject]:
        """List a core kind, the oldest first. The wait does without what it may not read."""
        found: list[LiveObject] = []
        with suppress_permanent_failure():
            found = self._cluster.list_kind("v1", kind, namespaces) if namespaces else []
        return sorted(found, key=_age)

    def _with_pods(self, judged: Sequence[tuple[LiveObject, Readiness]]) -> list[Finding]:
        """Add what pods tell: why a workload is not ready, and whether a claim is used."""
        needed = {seen.namespace for seen, standing in judged if standing.state == "unbound"}
        troubled = (
            seen
            for seen, it in judged
            if seen.kind in _POD_OWNERS and it.state in ("waiting", "failed")
        )
        wanted = needed | set(
            list(dict.fromkeys(seen.namespace for seen in troubled))[:_MOST_NAMESPACES]
        )
        found = self._if_allowed("Pod", wanted)
        pods = [pod for pod in found if not pod.deletion_time]
        used = {
            claim
            for pod in pods
            if status_of(pod).get("phase") == "Pending"
            for claim in _claims(pod)
        }
        by_owner: dict[str, list[LiveObject]] = {}
        for pod in pods:
            for owner in workload_addresses(pod):
                by_owner.setdefault(owner, []).append(pod)
        findings = []
        for live, standing in judged:
            if standing.state == "unbound" and live.address not in used:
                findings.append(Finding(live, "exempt", "no pod uses it yet"))
            else:
                own_pods = [] if standing.state == "exempt" else by_owner.get(live.address, [])
                findings.append(self._finding(live, standing, own_pods))
        return findings

    def _finding(
        self, live: LiveObject, standing: Readiness, pods: Sequence[LiveObject]
    ) -> Finding:
        """Word a standing with what the object's ``pods``, the oldest first, add to it."""
        state = "waiting" if standing.state == "unbound" else standing.state
        if blocking := [pod for pod in pods if blocks_rollout(live, pod)]:
            stuck = Readiness(
                "waiting",
                f"its pod {blocking[0].name} is of an older revision",
                pod_problem(blocking[0]),
            )
            cause = (
                f"{format_cause(standing, self._is_secret)}, {format_cause(stuck, self._is_secret)}"
            )
            return Finding(live, state, cause, tuple(pod.name for pod in blocking), standing)
        newest = (pod for pod in reversed(pods) if pod_revision(pod) == pod_revision(pods[-1]))
        trouble = next(filter(None, map(pod_problem, newest)), "")
        return Finding(
            live, state, format_cause(standing, self._is_secret, trouble), readiness=standing
        )


@contextmanager
def suppress_permanent_failure() -> Iterator[None]:
    """Leave the block quietly if a read fails permanently, so that the caller can fall back."""
    try:
        yield
    except StepFailed as error:
        if not is_permanent_failure(error.reason):
            raise


def is_permanent_failure(reason: Reason) -> bool:
    """Tell whether a read is sure to fail again."""
    return reason.detail == "denied" or reason.kind in ("output-too-large", "tool-missing")


def format_cause(standing: Readiness, is_secret: Callable[[str], bool], newest: str = "") -> str:
    """Word a standing, with the trouble of the ``newest`` pod. Of the cluster's words only plain ones are shown."""
    reason, newest = (
        word if _WORD.fullmatch(word) and not is_secret(word) else ""
        for word in (standing.reason, newest)
    )
    return (
        standing.description
        + (f" ({reason})" if reason else "")
        + (f", newest: {newest}" if newest else "")
    )


def _excused(each: AwaitedObject, live: LiveObject | None, standing: Readiness) -> Readiness:
    """Exempt an object from what this wait does not ask of it."""
    if each.note_if_running and standing.state == "waiting":
        return Readiness("exempt", standing.description if live is None else each.note_if_running)
    if each.is_optional and live is None and standing in (_MISSING, _UNTOLD):
        return replace(standing, state="exempt")
    return standing


def _claims(pod: LiveObject) -> Iterator[str]:
    for volume in as_list(get_at_path(pod.tree, ("spec", "volumes"))):
        name = as_string(get_at_path(volume, ("persistentVolumeClaim", "claimName")))
        yield format_address("", "PersistentVolumeClaim", pod.namespace, name)


def _failed_before(seen: LiveObject, live: LiveObject, standing: Readiness) -> bool:
    """Tell whether a failure that can pass is the one from before the deploy. Not every controller dates it."""
    if standing.since:
        return standing.since == assess_readiness(seen).since
    return not (is_built_in(live.group) or live.deletion_time) and standing == assess_readiness(
        seen
    )


def _is_overwritten(stated: Tree, first: LiveObject, live: LiveObject) -> bool:
    """Tell whether other pods are rolled out by now than those of the deploy, as after ``kubectl rollout undo``."""
    if live.group != "apps" or get_at_path(first.tree, _TEMPLATE) == get_at_path(
        live.tree, _TEMPLATE
    ):
        return False
    paths = leaf_paths(get_at_path(stated, _TEMPLATE), _TEMPLATE)
    return any(
        get_at_path(stated, path) == get_at_path(first.tree, path) != get_at_path(live.tree, path)
        for path in paths
    )


def _end_of(seen: LiveObject, known: LiveObject | None, events: Iterable[LiveObject]) -> str:
    """Return the reason of the event with which a Job ended. Earlier Jobs of its name have left events too."""
    # the dry run of the preview dated it, by the server's clock
    began = "" if known else _age(seen)[0]
    runs = [
        (as_string(get_at_path(it.tree, ("involvedObject", "uid"))), it)
        for it in events
        if _age(it)[0] >= began
    ]
    uid = known.uid if known else runs[-1][0] if runs else ""
    reasons = (as_string(event.tree.get("reason")) for run, event in runs if run == uid)
    return next((reason for reason in reasons if reason in _JOB_ENDS), "")


def _age(live: LiveObject) -> tuple[str, str]:
    return as_string(live.metadata.get("creationTimestamp")), live.resource_version.zfill(20)
