"""Tells from an object's status whether it runs. The rules follow ``kubectl rollout status`` and kstatus.

Of a status only counts and ``reason`` words are passed on: its messages can quote any value.
"""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Literal

from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    Tree,
    api_group,
    as_list,
    as_mapping,
    as_string,
    format_address,
    is_built_in,
)
from sluiceway.model.text import format_count

READY_CONDITIONS = (
    "Ready",
    "Available",
    "Succeeded",
    "Complete",
    "Healthy",
    "Established",
    "Programmed",
    "Accepted",
    "Synced",
)
"""The conditions that say whether a custom resource is ready. The first one that it has must be true."""

_NOT_FALSE = (*READY_CONDITIONS, "Installed", "Reconciled", "ResolvedRefs")
"""A custom resource is not ready while one of these conditions is false, whatever the deciding one says."""
_NOT_TRUE = ("Reconciling", "NotReady", "Degraded")
"""Nor is it while one of these is true."""
_FAILURES = ("Stalled", "Failed", "InvalidSpec")
_FAILED_PROGRESS = ("ProgressDeadlineExceeded", "RolloutAborted")
"""The reasons with which ``Progressing: False`` is a failure. With others it often means that the work is done."""
_PAUSING = ("crossplane.io/paused", "strimzi.io/pause-reconciliation")

_SELECTED_NODE = "volume.kubernetes.io/selected-node"
"""What the scheduler writes on a claim whose volume is made when a pod needs it."""


@dataclass(frozen=True, slots=True)
class Readiness:
    """How far an object is. ``words`` are ours; ``reason`` is the cluster's word, not yet checked.

    ``exempt`` is not waited for, and ``words`` say why. ``unbound`` is a claim that is waited for if a pod uses it,
    ``silent`` a custom resource without a condition that tells. ``since`` dates a failure that can pass again.
    """

    state: Literal["ready", "waiting", "failed", "exempt", "unbound", "silent"]
    description: str = ""
    reason: str = ""
    since: str = ""
    id: Literal["", "run-failed", "end-unknown"] = ""
    """Identifies the failures that get advice of their own."""


READY = Readiness("ready")
_UNSEEN = Readiness("waiting", "its controller has not seen this version yet")
_AT_ZERO = Readiness("exempt", "scaled to 0")
_PAUSED = Readiness("exempt", "paused")
_SUSPENDED = Readiness("exempt", "suspended")
_SILENT = Readiness("silent", "no condition says that it is ready")


def has_readiness(live: LiveObject) -> bool:
    """Tell whether an object can be other than ready."""
    if (live.group, live.kind) == ("", "Service"):
        return _spec(live).get("type") == "LoadBalancer"
    return (live.group, live.kind) in _RULES or not is_built_in(live.group)


def assess_readiness(live: LiveObject) -> Readiness:
    """Return how far an object is that :func:`has_readiness`."""
    found = _RULES.get((live.group, live.kind), _custom)(live)
    # its time to live may be over
    has_ended = live.kind == "Job" and found.state in ("ready", "failed")
    return (
        Readiness("failed", "it is being deleted")
        if live.deletion_time and not has_ended
        else found
    )


def replaces_pods(live: LiveObject) -> bool:
    """Tell whether none of a workload's old pods is left once it is ready."""
    if live.group != "apps" or live.kind not in ("Deployment", "StatefulSet", "DaemonSet"):
        return False
    return not (
        _spec(live).get("paused") or _is_on_delete(live) or _partition(live) or _replicas(live) == 0
    )


def may_have_old_pods(live: LiveObject) -> bool:
    """Tell whether a workload's status leaves room for pods of an earlier template."""
    match live.group, live.kind:
        case "apps", "Deployment" | "StatefulSet":
            there, new = _counts(live, "replicas", "updatedReplicas")
        case "apps", "DaemonSet":
            there, new = _counts(live, "currentNumberScheduled", "updatedNumberScheduled")
        # they replace no pod, and count no new ones
        case ("apps", "ReplicaSet") | ("", "ReplicationController"):
            there, new = *_counts(live, "replicas"), 0
        case "batch", "CronJob":
            return bool(status_of(live).get("active"))
        case _:
            return False
    return there > new or (there > 0 and not _is_observed(live))


def reports_current_generation(live: LiveObject) -> bool:
    """Tell whether a status, or one of its conditions, says that it is about the current version of the object."""
    return any(_is_current(live, part) for part in (status_of(live), *_conditions(live).values()))


def has_ready_condition(live: LiveObject) -> bool:
    """Tell whether a custom resource has one of the conditions that say whether it is ready."""
    return not _conditions(live).keys().isdisjoint(READY_CONDITIONS)


def status_of(live: LiveObject) -> Tree:
    """Return an object's status, empty where it has none."""
    return as_mapping(live.tree.get("status"))


def pod_problem(pod: LiveObject) -> str:
    """Return the cluster's word for why a pod is not ready; empty where it is, or has none."""
    status, scheduled = status_of(pod), _conditions(pod).get("PodScheduled", {})
    if _pod_is_up(pod):
        return ""
    if reason := as_string(status.get("reason")):  # it was evicted, or its node is lost
        return reason
    for container in map(
        as_mapping,
        (*as_list(status.get("initContainerStatuses")), *as_list(status.get("containerStatuses"))),
    ):
        state = as_mapping(container.get("state"))
        reason = as_string(
            as_mapping(state.get("waiting") or state.get("terminated")).get("reason")
        )
        if reason not in ("", "Completed", "PodInitializing"):
            return reason
    if scheduled.get("status") == "False" and status.get("phase") == "Pending":
        return as_string(scheduled.get("reason"))
    return "NotReady" if status.get("phase") == "Running" else as_string(status.get("phase"))


def pod_revision(pod: LiveObject) -> str:
    """Return the hash of the template that a workload made a pod from; empty if the pod has none."""
    labels = as_mapping(pod.metadata.get("labels"))
    return as_string(labels.get("controller-revision-hash") or labels.get("pod-template-hash"))


def blocks_rollout(workload: LiveObject, pod: LiveObject) -> bool:
    """Tell whether a StatefulSet's pod is of an older revision and not ready. Its controller waits for such a pod."""
    wanted = as_string(status_of(workload).get("updateRevision"))
    if (workload.group, workload.kind) != ("apps", "StatefulSet") or not (
        wanted and _is_observed(workload)
    ):
        return False
    ordinal = pod.name.rpartition("-")[2]
    first = _whole(as_mapping(_spec(workload).get("ordinals")).get("start"), 0)
    stays_old = ordinal.isdecimal() and int(ordinal) < first + _partition(workload)
    return not stays_old and pod_revision(pod) not in ("", wanted) and not _pod_is_up(pod)


def workload_addresses(pod: LiveObject) -> Iterator[str]:
    """Yield the addresses of the workloads that a pod belongs to. A Deployment's ReplicaSet is named after it."""
    suffix = "-" + as_string(as_mapping(pod.metadata.get("labels")).get("pod-template-hash"))
    for owner in map(as_mapping, as_list(pod.metadata.get("ownerReferences"))):
        group, kind, name = (
            api_group(as_string(owner.get("apiVersion"))),
            as_string(owner.get("kind")),
            as_string(owner.get("name")),
        )
        yield format_address(group, kind, pod.namespace, name)
        if kind == "ReplicaSet" and name.endswith(suffix):
            yield format_address(group, "Deployment", pod.namespace, name.removesuffix(suffix))


def _deployment(live: LiveObject) -> Readiness:
    wanted, conditions = _replicas(live), _conditions(live)
    if _spec(live).get("paused"):
        return _PAUSED
    if early := _before_counting(live):
        return early
    there, new, up = _counts(live, "replicas", "updatedReplicas", "availableReplicas")
    if there == new == wanted <= up:
        return READY
    words = _pods(wanted, up=up, new=new, old=there - new)
    progress = conditions.get("Progressing", {})
    if progress.get("reason") == "ProgressDeadlineExceeded":
        return Readiness(
            "failed", words, "ProgressDeadlineExceeded", as_string(progress.get("lastUpdateTime"))
        )
    return Readiness(
        "waiting", words, as_string(conditions.get("ReplicaFailure", {}).get("reason"))
    )


def _stateful_set(live: LiveObject) -> Readiness:
    if early := _before_counting(live):
        return early
    wanted = _replicas(live)
    there, new, up = _counts(live, "replicas", "updatedReplicas", "availableReplicas")
    staying = wanted if _is_on_delete(live) else _partition(live)
    old = max(0, min(there, wanted) - new - staying)
    if there == wanted <= up and not old:
        return _with_old_pods(wanted - new)
    return Readiness("waiting", _pods(wanted, up=up, new=there - old, old=old))


def _daemon_set(live: LiveObject) -> Readiness:
    if not _is_observed(live):
        return _UNSEEN
    names = (
        "desiredNumberScheduled",
        "currentNumberScheduled",
        "updatedNumberScheduled",
        "numberAvailable",
    )
    wanted, there, new, up = _counts(live, *names)
    if not wanted:
        return Readiness("exempt", "no node is to run it")
    if up >= wanted and (new >= wanted or _is_on_delete(live)):
        return _with_old_pods(wanted - new)
    old = 0 if _is_on_delete(live) else max(0, there - new)
    return Readiness("waiting", _pods(wanted, up=up, new=there - old, old=old))


def _replica_set(live: LiveObject) -> Readiness:
    if early := _before_counting(live):
        return early
    wanted, (there, up) = _replicas(live), _counts(live, "replicas", "availableReplicas")
    if there == wanted <= up:
        return READY
    failure = _conditions(live).get("ReplicaFailure", {})
    return Readiness(
        "waiting", _pods(wanted, up=up, new=there, old=0), as_string(failure.get("reason"))
    )


def _before_counting(live: LiveObject) -> Readiness | None:
    if _replicas(live) == 0:
        return _AT_ZERO
    return None if _is_observed(live) else _UNSEEN


def _pods(wanted: int, *, up: int, new: int, old: int) -> str:
    """Word a rollout. A status counts old pods among the ready ones, so they are taken off."""
    ready = max(0, min(up - old, new, wanted))
    rest = f", {old} old" if old > 0 else f", {new - wanted} too many" if new > wanted else ""
    return f"{ready} of {format_count(wanted, 'pod')} ready{rest}"


def _with_old_pods(old: int) -> Readiness:
    return Readiness("exempt", "its update strategy leaves old pods running") if old > 0 else READY


def _job(live: LiveObject) -> Readiness:
    conditions, spec = _conditions(live), _spec(live)
    if _is_true(conditions, "Complete"):
        return READY
    for name in ("Failed", "FailureTarget"):  # the second comes first, while its last pods end
        if _is_true(conditions, name):
            return Readiness(
                "failed", "it failed", as_string(conditions[name].get("reason")), id="run-failed"
            )
    if spec.get("suspend") or spec.get("parallelism") == 0:
        return _SUSPENDED
    done, failed = _counts(live, "succeeded", "failed")
    words = f"{done} of {format_count(_whole(spec.get('completions'), 1), 'pod')} completed"
    return Readiness("waiting", f"{words}, {failed} failed" if failed else words)


def _pod(live: LiveObject) -> Readiness:
    if status_of(live).get("phase") == "Failed":
        return Readiness("failed", "it failed", pod_problem(live), id="run-failed")
    if _is_behind(live, status_of(live)) and status_of(live).get("phase") != "Succeeded":
        return _UNSEEN
    return READY if _pod_is_up(live) else Readiness("waiting", "not ready", pod_problem(live))


def _pod_is_up(pod: LiveObject) -> bool:
    return status_of(pod).get("phase") == "Succeeded" or _is_true(_conditions(pod), "Ready")


def _claim(live: LiveObject) -> Readiness:
    phase = status_of(live).get("phase")
    if phase == "Bound":
        return READY
    if phase == "Lost":
        return Readiness("failed", "it has lost its volume")
    is_needed = _SELECTED_NODE in as_mapping(live.metadata.get("annotations"))
    return Readiness("waiting" if is_needed else "unbound", "not bound to a volume")


def _service(live: LiveObject) -> Readiness:
    if _spec(live).get("type") != "LoadBalancer" or as_mapping(
        status_of(live).get("loadBalancer")
    ).get("ingress"):
        return READY
    return Readiness("waiting", "its load balancer has no address")


def _definition(live: LiveObject) -> Readiness:
    conditions = _conditions(live)
    names = conditions.get("NamesAccepted", {})
    if names.get("status") == "False":
        words = "its names are taken, so it is not served"
        return Readiness(
            "failed",
            words,
            as_string(names.get("reason")),
            as_string(names.get("lastTransitionTime")),
        )
    return READY if _is_true(conditions, "Established") else Readiness("waiting", "not served yet")


def _custom(live: LiveObject) -> Readiness:
    if exemption := _exemption(live):
        return exemption
    conditions = _conditions(live)
    # A condition may be left from an earlier version, so one that says so counts for nothing.
    current = {
        name: condition for name, condition in conditions.items() if not _is_behind(live, condition)
    }
    outdated = conditions.keys() - current.keys()
    deciding = next((name for name in READY_CONDITIONS if name in conditions), None)
    standing = _by_conditions(current, deciding if deciding in current else None)
    if _is_behind(live, status_of(live)):  # Flux updates that number only after a success
        is_news = deciding and _is_current(live, conditions[deciding]) and standing != READY
        return standing if is_news else _UNSEEN
    if deciding in outdated:
        return (
            standing if standing.state == "failed" and reports_current_generation(live) else _UNSEEN
        )
    # Crossplane dates Synced, and not Ready.
    return (
        _UNSEEN
        if outdated.intersection(_NOT_FALSE) and not reports_current_generation(live)
        else standing
    )


def _exemption(live: LiveObject) -> Readiness | None:
    """Return why a custom resource is not meant to become ready, or None."""
    spec, conditions = _spec(live), _conditions(live)
    if spec.get("suspend") is True or spec.get("suspended") is True:
        return _SUSPENDED
    if spec.get("paused") is True:
        return _PAUSED
    # Crossplane and Strimzi are paused by an annotation. Once that is gone, the condition is about to go too.
    says_paused = conditions.get("Synced", {}).get("reason") == "ReconcilePaused"
    annotations = as_mapping(live.metadata.get("annotations"))
    if (says_paused or _is_true(conditions, "ReconciliationPaused")) and "true" in map(
        annotations.get, _PAUSING
    ):
        return _PAUSED
    return _AT_ZERO if _replicas(live) == 0 else None


def _by_conditions(conditions: Mapping[str, Tree], deciding: str | None) -> Readiness:
    failures = [name for name in _FAILURES if _is_true(conditions, name)]
    if (
        _is_false(conditions, "Progressing")
        and conditions["Progressing"].get("reason") in _FAILED_PROGRESS
    ):
        failures.append("Progressing")
    blockers = [name for name in _NOT_TRUE if _is_true(conditions, name)]
    if _is_false(conditions, "Succeeded") and "Reconciling" not in blockers:
        failures.append("Succeeded")
    if deciding and not _is_true(conditions, deciding):
        blockers.append(deciding)
    blockers += [name for name in _NOT_FALSE if deciding and _is_false(conditions, name)]
    if not failures and not blockers:
        return READY if deciding else _SILENT
    name = (failures or blockers)[0]
    condition = conditions[name]
    status = (
        "True"
        if _is_true(conditions, name)
        else "False"
        if _is_false(conditions, name)
        else "Unknown"
    )
    reason, since = (
        as_string(condition.get("reason")),
        as_string(condition.get("lastTransitionTime")),
    )
    return Readiness("failed" if failures else "waiting", f"{name} is {status}", reason, since)


def _argo_rollout(live: LiveObject) -> Readiness:
    """Judge by the phase too: the old pods keep a Rollout ``Available``, and a first one has no ``Healthy`` yet."""
    standing, phase = _custom(live), status_of(live).get("phase")
    if standing == _UNSEEN or standing.state in ("failed", "exempt"):
        return standing
    if phase == "Paused" and _awaits_promotion(live):
        return Readiness("exempt", "paused until someone promotes it")
    if phase in ("Progressing", "Paused", "Degraded"):
        return Readiness("waiting", f"its phase is {phase}")
    return READY if phase == "Healthy" else standing


def _awaits_promotion(rollout: LiveObject) -> bool:
    """Tell whether a paused Rollout goes on only when a person says so."""
    strategy, index = (
        as_mapping(_spec(rollout).get("strategy")),
        status_of(rollout).get("currentStepIndex"),
    )
    if "blueGreen" in strategy:
        return as_mapping(strategy["blueGreen"]).get("autoPromotionEnabled") is False
    steps = as_list(as_mapping(strategy.get("canary")).get("steps"))
    step = as_mapping(steps[index]) if type(index) is int and 0 <= index < len(steps) else {}
    return "pause" in step and "duration" not in as_mapping(step["pause"])


def _flux_helm_repository(live: LiveObject) -> Readiness:
    """One of type ``oci`` only holds an address, and never gets the ``Ready`` that its kind has a column for."""
    return READY if _spec(live).get("type") == "oci" and not _conditions(live) else _custom(live)


_RULES: Mapping[tuple[str, str], Callable[[LiveObject], Readiness]] = {
    ("", "PersistentVolumeClaim"): _claim,
    ("", "Pod"): _pod,
    ("", "ReplicationController"): _replica_set,
    ("", "Service"): _service,
    ("apiextensions.k8s.io", "CustomResourceDefinition"): _definition,
    ("apiregistration.k8s.io", "APIService"): _custom,
    ("apps", "DaemonSet"): _daemon_set,
    ("apps", "Deployment"): _deployment,
    ("apps", "ReplicaSet"): _replica_set,
    ("apps", "StatefulSet"): _stateful_set,
    ("argoproj.io", "Rollout"): _argo_rollout,
    ("batch", "Job"): _job,
    ("source.toolkit.fluxcd.io", "HelmRepository"): _flux_helm_repository,
}


def _is_observed(live: LiveObject) -> bool:
    return _is_current(live, status_of(live))


def _is_current(live: LiveObject, part: Tree) -> bool:
    return "observedGeneration" in part and not _is_behind(live, part)


def _is_behind(live: LiveObject, part: Tree) -> bool:
    """Tell whether a status or a condition is about an earlier version. Some controllers write the number as text."""
    seen = part.get("observedGeneration")
    if isinstance(seen, str) and seen.isascii() and seen.isdigit() and len(seen) < 19:  # noqa: PLR2004 - an int64
        seen = int(seen)
    return type(seen) is int and seen < _whole(live.metadata.get("generation"), 0)


def _is_on_delete(live: LiveObject) -> bool:
    return as_mapping(_spec(live).get("updateStrategy")).get("type") == "OnDelete"


def _partition(live: LiveObject) -> int:
    return _whole(
        as_mapping(as_mapping(_spec(live).get("updateStrategy")).get("rollingUpdate")).get(
            "partition"
        ),
        0,
    )


def _replicas(live: LiveObject) -> int:
    return _whole(_spec(live).get("replicas"), 1)


def _counts(live: LiveObject, *names: str) -> list[int]:
    return [_whole(status_of(live).get(name), 0) for name in names]


def _whole(node: Any, default: int) -> int:
    return node if type(node) is int else default


def _spec(live: LiveObject) -> Tree:
    return as_mapping(live.tree.get("spec"))


def _conditions(live: LiveObject) -> dict[str, Tree]:
    return {
        as_string(found.get("type")): found
        for found in map(as_mapping, as_list(status_of(live).get("conditions")))
    }


def _is_true(conditions: Mapping[str, Tree], name: str) -> bool:
    return conditions.get(name, {}).get("status") in ("True", True)


def _is_false(conditions: Mapping[str, Tree], name: str) -> bool:
    return conditions.get(name, {}).get("status") in ("False", False)
