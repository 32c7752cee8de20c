"""Explains why objects are not ready, adding what their pods reveal.

A Deployment's status only says that pods are missing. The cause, such as an image that can't be
pulled, is in the status of its newest pod.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.waiting.pods import (
    blocks_rollout,
    claim_addresses,
    pod_problem,
    pod_revision,
    workload_addresses,
)
from sluiceway.adapters.kubernetes.waiting.status import Readiness, State

IsSecret = Callable[[str], bool]
"""Decides whether a string contains a known secret."""

_PLAIN_REASON = re.compile(r"[A-Z][A-Za-z]{1,63}")
"""The only form of ``reason`` that is shown. A custom resource can put any string there."""

_WORKLOAD_KINDS = (
    "Deployment",
    "StatefulSet",
    "DaemonSet",
    "ReplicaSet",
    "ReplicationController",
    "Job",
)

_MAX_EXPLAINED_NAMESPACES = 3
"""Limits the namespaces whose pods are read only to explain why a workload is not ready."""


class UnreadyObject(NamedTuple):
    """An object whose state is anything but ``ready``."""

    live: LiveObject
    readiness: Readiness


@dataclass(frozen=True, slots=True)
class Finding:
    """What a poll reports about an object that is waited for, has failed, or is exempt."""

    live: LiveObject
    state: State
    cause: str
    """An explanation that is safe to show."""
    readiness: Readiness
    blocking_pods: tuple[str, ...] = ()
    """The names of a StatefulSet's old pods, which the user has to delete."""


def pod_namespaces(unready: Sequence[UnreadyObject]) -> set[str | None]:
    """Return the namespaces whose pods :func:`collect_findings` needs."""
    of_claims = {live.namespace for live, readiness in unready if readiness.state == "unbound"}
    of_workloads = dict.fromkeys(
        live.namespace
        for live, readiness in unready
        if live.kind in _WORKLOAD_KINDS and readiness.state in ("waiting", "failed")
    )
    return of_claims.union(list(of_workloads)[:_MAX_EXPLAINED_NAMESPACES])


def collect_findings(
    unready: Sequence[UnreadyObject], pods: Sequence[LiveObject], is_secret: IsSecret
) -> list[Finding]:
    """Return a finding for each object. ``pods`` must be sorted from oldest to newest."""
    needed_claims: set[str] = set()
    pods_by_workload: dict[str, list[LiveObject]] = {}
    for pod in pods:
        if pod.deletion_time:
            continue
        if pod.status.get("phase") == "Pending":
            needed_claims.update(claim_addresses(pod))
        for address in workload_addresses(pod):
            pods_by_workload.setdefault(address, []).append(pod)

    findings = []
    for live, readiness in unready:
        if readiness.state == "unbound" and live.address not in needed_claims:
            findings.append(Finding(live, "exempt", "no pod uses it yet", readiness))
        else:
            own_pods = [] if readiness.state == "exempt" else pods_by_workload.get(live.address, [])
            findings.append(_explain(live, readiness, own_pods, is_secret))
    return findings


def format_cause(readiness: Readiness, is_secret: IsSecret, newest_pod_problem: str = "") -> str:
    """Describe a readiness. A word from the cluster is shown only if it is plain and no secret."""

    def is_safe(word: str) -> bool:
        return bool(_PLAIN_REASON.fullmatch(word)) and not is_secret(word)

    cause = readiness.description
    if is_safe(readiness.reason):
        cause += f" ({readiness.reason})"
    if is_safe(newest_pod_problem):
        cause += f", newest: {newest_pod_problem}"
    return cause


def _explain(
    live: LiveObject, readiness: Readiness, pods: Sequence[LiveObject], is_secret: IsSecret
) -> Finding:
    state = "waiting" if readiness.state == "unbound" else readiness.state
    blockers = [pod for pod in pods if blocks_rollout(live, pod)]
    if not blockers:
        cause = format_cause(readiness, is_secret, _newest_pod_problem(pods))
        return Finding(live, state, cause, readiness)

    oldest = blockers[0]
    stuck = Readiness(
        "waiting", f"its pod {oldest.name} is of an older revision", pod_problem(oldest)
    )
    cause = f"{format_cause(readiness, is_secret)}, {format_cause(stuck, is_secret)}"
    return Finding(live, state, cause, readiness, blocking_pods=tuple(pod.name for pod in blockers))


def _newest_pod_problem(pods: Sequence[LiveObject]) -> str:
    """Return the problem of the newest pod that has one, among those of the newest revision."""
    for pod in reversed(pods):
        if pod_revision(pod) == pod_revision(pods[-1]) and (problem := pod_problem(pod)):
            return problem
    return ""
