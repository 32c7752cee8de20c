"""Follows the objects of a deploy from one look at the cluster to the next, and says which of them don't run.

An object's own status is judged in ``readiness.py``. Here is what takes more: its past, its pods, its kind, its events.
"""

import re
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Protocol

from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    Tree,
    address_of,
    is_built_in,
    items,
    mapping,
    text,
)
from sluiceway.adapters.kubernetes.waiting.readiness import (
    DECIDING,
    READY,
    Standing,
    blocks_rollout,
    has_deciding_condition,
    owners_of,
    pod_trouble,
    revision_of,
    standing_of,
    status_of,
    tells_its_version,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.trees import at_path, leaves

GRACE_SECONDS = 15
"""How long a controller gets to react, where nothing says that it will; and how long an event may be late."""

UNTOLD_END = "it was removed before its result could be read, and no event tells it"
_UNTOLD = Standing("failed", UNTOLD_END, id="end-unknown")
_MISSING = Standing("failed", "it is not in the cluster any more")

_WORD = re.compile(r"[A-Z][A-Za-z]{1,63}")
"""The form of a ``reason`` that is shown. A custom resource can have any text there."""
_COLUMN = re.compile(
    rf"""\.status\.conditions\[\?\(@\.type ?== ?["'](?:{"|".join(DECIDING)})["']\)\]"""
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


class Cluster(Protocol):
    """How a tool reads the cluster for a wait. ``look`` counts the looks from 1, and is 0 for what is read only once.

    ``replayed`` tells that a recording answers. It holds only the last look, so no grace is waited out.
    """

    look: int
    replayed: bool

    def read(self, wanted: Sequence[LiveObject]) -> list[LiveObject] | Reason:
        """Return those of ``wanted`` that are there, with their status; other objects may be among them."""
        ...

    def listed(
        self, api_version: str, kind: str, namespaces: Collection[str | None]
    ) -> list[LiveObject] | Reason:
        """Return all objects of a kind in some namespaces; it may well be denied."""
        ...


@dataclass(frozen=True, slots=True)
class Awaited:
    """An object as the preview saw it, or as it would be made if it is ``new``.

    ``changed``: this deploy wrote something to it. ``stated`` is its manifest, where all of that was applied.
    ``may_be_remade``: the deploy itself may have put another in its place, as a hook of Helm can.
    ``may_be_over``: if it is a Job that removes itself, it may have done so long ago, and nothing has made it since.
    ``is_optional``: only what its status says counts against it. If it is missing or says nothing, that is a note.
    ``note_if_running``: it is a Job whose end is not waited for. Only a failure counts; else this is the note.
    """

    seen: LiveObject
    new: bool = False
    changed: bool = False
    stated: Tree = field(default_factory=dict, repr=False)
    may_be_remade: bool = False
    may_be_over: bool = False
    is_optional: bool = False
    note_if_running: str = ""

    @property
    def is_the_one_seen(self) -> bool:
        """Whether the cluster has to hold the very object that was ``seen``."""
        return not (self.new or self.may_be_remade)

    @property
    def deletes_itself(self) -> bool:
        """Whether it is a Job that goes some time after it is done."""
        return self.seen.deletes_itself or LiveObject(self.stated).deletes_itself


@dataclass(frozen=True, slots=True)
class Finding:
    """An object that is not simply ready, and the ``cause`` in words that hold no value.

    ``blocking_pods`` are the names of a StatefulSet's old pods that someone has to delete.
    """

    live: LiveObject
    state: str
    cause: str
    blocking_pods: tuple[str, ...] = ()
    standing: Standing = READY


class Watch:
    """The memory of one wait. ``is_secret`` tells whether a word holds a known secret.

    Where the deploy ``acts``, a failure from before it is not final: it may have brought what the pods lacked.
    """

    def __init__(
        self,
        awaited: Sequence[Awaited],
        cluster: Cluster,
        is_secret: Callable[[str], bool],
        *,
        acts: bool,
    ) -> None:
        self._awaited, self._cluster, self._is_secret, self._acts = (
            awaited,
            cluster,
            is_secret,
            acts,
        )
        self._is_spread = len({each.seen.namespace for each in awaited} - {None}) > 1
        self._first: dict[str, LiveObject] = {}
        self._ended: dict[str, Standing] = {}
        self._since: dict[str, float] = {}
        for each in awaited:
            self._remember_end(each, each.seen)
        self._definitions = self._read_definitions()

    def name_of(self, live: LiveObject) -> str:
        """Name an object briefly: with its namespace only where the wait is about several."""
        return f"{live.kind} {live.place if self._is_spread else live.name}"

    def look(self) -> list[Finding] | Reason:
        """Read the cluster, and return the objects that are not simply ready, in their order."""
        self._cluster.look += 1
        found = self._cluster.read([each.seen for each in self._awaited])
        if isinstance(found, Reason):
            return found
        there = {live.address: live for live in found}
        gone = [
            each for each in self._awaited if each.deletes_itself and each.seen.address not in there
        ]
        self._ended |= {
            it.seen.address: READY
            for it in gone
            if it.may_be_over and it.seen.address not in self._first
        }
        if trouble := self._find_ends(
            [each for each in gone if each.seen.address not in self._ended]
        ):
            return trouble
        judged = []
        for awaited in self._awaited:
            live = there.get(awaited.seen.address)
            standing = _excused(awaited, live, self._judge(awaited, live))
            if standing.state != "ready":
                judged.append((live or awaited.seen, standing))
        return self._with_pods(judged)

    def _judge(self, each: Awaited, live: LiveObject | None) -> Standing:
        address = each.seen.address
        if live is None and each.deletes_itself:
            return self._ended.get(address) or Standing(
                "waiting", "it is gone, and how it ended is not known yet"
            )
        if live is None:
            return _MISSING
        first = self._first.setdefault(address, live)
        if live.uid != ((each.is_the_one_seen and each.seen.uid) or first.uid):
            return Standing("failed", "someone deleted it and made it anew")
        if _is_overwritten(each.stated, first, live):
            return Standing("failed", "someone changed its pod template meanwhile")
        self._remember_end(each, live)
        standing = standing_of(live)
        if standing.state == "failed" and self._acts and _failed_before(each.seen, live, standing):
            return replace(standing, state="waiting")
        return standing if is_built_in(live.group) else self._of_custom(each, live, standing)

    def _remember_end(self, each: Awaited, live: LiveObject) -> None:
        if each.deletes_itself and (standing := standing_of(live)).state in ("ready", "failed"):
            self._ended[live.address] = standing
        else:  # an end that is known was that of an earlier Job of its name
            self._ended.pop(live.address, None)

    def _of_custom(self, each: Awaited, live: LiveObject, standing: Standing) -> Standing:
        """Judge a status that may be missing, or left from the version before, without saying so."""
        definition = self._definitions.get((live.group, live.kind))
        version = crd.versions(definition).get(live.api_version, {}) if definition else {}
        columns = (
            text(mapping(column).get("jsonPath"))
            for column in items(version.get("additionalPrinterColumns"))
        )
        has_column = not each.is_optional and any(map(_COLUMN.match, columns))
        if standing.state == "silent" and (has_column or has_deciding_condition(each.seen)):
            return replace(standing, state="waiting")
        may_come = not version or "status" in mapping(version.get("subresources"))
        is_new = each.new or live.metadata.get("generation") != each.seen.metadata.get("generation")
        is_untouched = not tells_its_version(live) and status_of(live) == status_of(each.seen)
        in_doubt = standing.state == "silent" or (standing.state == "ready" and is_untouched)
        if in_doubt and each.changed and is_new and may_come and self._has_grace(live.address):
            return Standing("waiting", "its controller has not said anything of this version yet")
        if standing.state == "silent":
            is_worth_a_note = may_come and (not each.is_optional or (each.changed and is_new))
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
        custom = (awaited for awaited in self._awaited if not is_built_in(awaited.seen.group))
        unclear = (
            awaited for awaited in custom if awaited.new or not has_deciding_condition(awaited.seen)
        )
        if not any(awaited.changed or not awaited.is_optional for awaited in unclear):
            return {}
        found = self._cluster.listed("apiextensions.k8s.io/v1", "CustomResourceDefinition", [None])
        return {} if isinstance(found, Reason) else {crd.defined(live): live for live in found}

    def _find_ends(self, jobs: Sequence[Awaited]) -> Reason | None:
        """Learn from their events how Jobs ended that removed themselves between two looks."""
        events = self._if_allowed("Event", {each.seen.namespace for each in jobs})
        if isinstance(events, Reason):
            return events
        about: dict[str, list[LiveObject]] = {}
        for event in events:
            job = mapping(event.tree.get("involvedObject"))
            address = address_of(
                "batch", text(job.get("kind")), event.namespace, text(job.get("name"))
            )
            about.setdefault(address, []).append(event)
        for each in jobs:
            address = each.seen.address
            known = self._first.get(address) or (each.seen if each.is_the_one_seen else None)
            if end := _end_of(each.seen, known, about.get(address, [])):
                self._ended[address] = (
                    READY
                    if end == "Completed"
                    else Standing("failed", "it failed", end, id="run-failed")
                )
            elif not self._has_grace(address):
                self._ended[address] = _UNTOLD
        return None

    def _if_allowed(
        self, kind: str, namespaces: Collection[str | None]
    ) -> list[LiveObject] | Reason:
        """List a core kind, the oldest first. The wait does without what it may not read."""
        found = self._cluster.listed("v1", kind, namespaces) if namespaces else []
        if isinstance(found, Reason):
            return [] if is_refusal(found) else found
        return sorted(found, key=_age)

    def _with_pods(self, judged: Sequence[tuple[LiveObject, Standing]]) -> list[Finding] | Reason:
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
        if isinstance(found, Reason):
            return found
        pods = [pod for pod in found if not pod.deletion_time]
        used = {
            claim
            for pod in pods
            if status_of(pod).get("phase") == "Pending"
            for claim in _claims(pod)
        }
        by_owner: dict[str, list[LiveObject]] = {}
        for pod in pods:
            for owner in owners_of(pod):
                by_owner.setdefault(owner, []).append(pod)
        findings = []
        for live, standing in judged:
            if standing.state == "unbound" and live.address not in used:
                findings.append(Finding(live, "exempt", "no pod uses it yet"))
            else:
                own_pods = [] if standing.state == "exempt" else by_owner.get(live.address, [])
                findings.append(self._finding(live, standing, own_pods))
        return findings

    def _finding(self, live: LiveObject, standing: Standing, pods: Sequence[LiveObject]) -> Finding:
        """Word a standing with what the object's ``pods``, the oldest first, add to it."""
        state = "waiting" if standing.state == "unbound" else standing.state
        if blocking := [pod for pod in pods if blocks_rollout(live, pod)]:
            stuck = Standing(
                "waiting",
                f"its pod {blocking[0].name} is of an older revision",
                pod_trouble(blocking[0]),
            )
            cause = f"{cause_of(standing, self._is_secret)}, {cause_of(stuck, self._is_secret)}"
            return Finding(live, state, cause, tuple(pod.name for pod in blocking), standing)
        newest = (pod for pod in reversed(pods) if revision_of(pod) == revision_of(pods[-1]))
        trouble = next(filter(None, map(pod_trouble, newest)), "")
        return Finding(live, state, cause_of(standing, self._is_secret, trouble), standing=standing)


def is_refusal(reason: Reason) -> bool:
    """Tell whether a read is sure to fail again."""
    return reason.detail == "denied" or reason.kind in ("output-too-large", "tool-missing")


def cause_of(standing: Standing, is_secret: Callable[[str], bool], newest: str = "") -> str:
    """Word a standing, with the trouble of the ``newest`` pod. Of the cluster's words only plain ones are shown."""
    reason, newest = (
        word if _WORD.fullmatch(word) and not is_secret(word) else ""
        for word in (standing.reason, newest)
    )
    return (
        standing.words
        + (f" ({reason})" if reason else "")
        + (f", newest: {newest}" if newest else "")
    )


def _excused(each: Awaited, live: LiveObject | None, standing: Standing) -> Standing:
    """Exempt an object from what this wait does not ask of it."""
    if each.note_if_running and standing.state == "waiting":
        return Standing("exempt", standing.words if live is None else each.note_if_running)
    if each.is_optional and live is None and standing in (_MISSING, _UNTOLD):
        return replace(standing, state="exempt")
    return standing


def _claims(pod: LiveObject) -> Iterator[str]:
    for volume in items(at_path(pod.tree, ("spec", "volumes"))):
        name = text(at_path(volume, ("persistentVolumeClaim", "claimName")))
        yield address_of("", "PersistentVolumeClaim", pod.namespace, name)


def _failed_before(seen: LiveObject, live: LiveObject, standing: Standing) -> bool:
    """Tell whether a failure that can pass is the one from before the deploy. Not every controller dates it."""
    if standing.since:
        return standing.since == standing_of(seen).since
    return not (is_built_in(live.group) or live.deletion_time) and standing == standing_of(seen)


def _is_overwritten(stated: Tree, first: LiveObject, live: LiveObject) -> bool:
    """Tell whether other pods are rolled out by now than those of the deploy, as after ``kubectl rollout undo``."""
    if live.group != "apps" or at_path(first.tree, _TEMPLATE) == at_path(live.tree, _TEMPLATE):
        return False
    paths = leaves(at_path(stated, _TEMPLATE), _TEMPLATE)
    return any(
        at_path(stated, path) == at_path(first.tree, path) != at_path(live.tree, path)
        for path in paths
    )


def _end_of(seen: LiveObject, known: LiveObject | None, events: Iterable[LiveObject]) -> str:
    """Return the reason of the event with which a Job ended. Earlier Jobs of its name have left events too."""
    # the dry run of the preview dated it, by the server's clock
    began = "" if known else _age(seen)[0]
    runs = [
        (text(at_path(it.tree, ("involvedObject", "uid"))), it)
        for it in events
        if _age(it)[0] >= began
    ]
    uid = known.uid if known else runs[-1][0] if runs else ""
    reasons = (text(event.tree.get("reason")) for run, event in runs if run == uid)
    return next((reason for reason in reasons if reason in _JOB_ENDS), "")


def _age(live: LiveObject) -> tuple[str, str]:
    return text(live.metadata.get("creationTimestamp")), live.resource_version.zfill(20)
