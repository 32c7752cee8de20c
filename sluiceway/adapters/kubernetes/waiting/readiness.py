"""Judges from an object's status whether it is running.

The rules for built-in kinds follow ``kubectl rollout status`` and the kstatus library. Only counts
and ``reason`` words are taken from a status, because its messages can quote any value.
"""

from collections.abc import Callable, Mapping

from sluiceway.adapters.kubernetes.objects import LiveObject, as_mapping, as_string, is_built_in
from sluiceway.adapters.kubernetes.waiting.custom_resources import (
    assess_argo_rollout,
    assess_custom_resource,
    assess_flux_helm_repository,
)
from sluiceway.adapters.kubernetes.waiting.pods import is_pod_ready, pod_problem
from sluiceway.adapters.kubernetes.waiting.status import (
    NOT_OBSERVED,
    PAUSED,
    READY,
    SCALED_TO_ZERO,
    SUSPENDED,
    Readiness,
    as_int,
    condition_reason,
    desired_replicas,
    is_observed,
    is_outdated,
    is_true,
    read_conditions,
    run_failed,
    status_count,
    update_partition,
    updates_on_delete,
)
from sluiceway.model.text import format_count

_SELECTED_NODE = "volume.kubernetes.io/selected-node"
"""The scheduler sets this annotation on a claim whose volume is created once a pod needs it."""

_OLD_PODS_REMAIN = Readiness("exempt", "its update strategy leaves old pods running")


def has_readiness(live: LiveObject) -> bool:
    """Check whether an object can be anything but ready, and so is worth waiting for."""
    if (live.group, live.kind) == ("", "Service"):
        return live.spec.get("type") == "LoadBalancer"
    return (live.group, live.kind) in _RULES or not is_built_in(live.group)


def assess_readiness(live: LiveObject) -> Readiness:
    """Judge an object for which :func:`has_readiness` is true."""
    assess = _RULES.get((live.group, live.kind), assess_custom_resource)
    readiness = assess(live)

    # A finished Job may be deleted just because its time to live is over.
    is_finished_job = live.kind == "Job" and readiness.state in ("ready", "failed")
    if live.deletion_time and not is_finished_job:
        return Readiness("failed", "it is being deleted")
    return readiness


def _assess_deployment(live: LiveObject) -> Readiness:
    desired = desired_replicas(live)
    if live.spec.get("paused"):
        return PAUSED
    if desired == 0:
        return SCALED_TO_ZERO
    if not is_observed(live):
        return NOT_OBSERVED

    total = status_count(live, "replicas")
    updated = status_count(live, "updatedReplicas")
    available = status_count(live, "availableReplicas")
    if total == updated == desired and available >= desired:
        return READY

    description = _describe_rollout(desired, available=available, new=updated, old=total - updated)
    conditions = read_conditions(live)
    if condition_reason(conditions, "Progressing") == "ProgressDeadlineExceeded":
        since = as_string(conditions["Progressing"].get("lastUpdateTime"))
        return Readiness("failed", description, "ProgressDeadlineExceeded", since)
    return Readiness("waiting", description, condition_reason(conditions, "ReplicaFailure"))


def _assess_stateful_set(live: LiveObject) -> Readiness:
    desired = desired_replicas(live)
    if desired == 0:
        return SCALED_TO_ZERO
    if not is_observed(live):
        return NOT_OBSERVED

    total = status_count(live, "replicas")
    updated = status_count(live, "updatedReplicas")
    available = status_count(live, "availableReplicas")
    allowed_to_stay_old = desired if updates_on_delete(live) else update_partition(live)
    to_replace = max(0, min(total, desired) - updated - allowed_to_stay_old)
    if total == desired and available >= desired and not to_replace:
        return READY if updated >= desired else _OLD_PODS_REMAIN

    new = total - to_replace
    description = _describe_rollout(desired, available=available, new=new, old=to_replace)
    return Readiness("waiting", description)


def _assess_daemon_set(live: LiveObject) -> Readiness:
    if not is_observed(live):
        return NOT_OBSERVED
    desired = status_count(live, "desiredNumberScheduled")
    if desired == 0:
        return Readiness("exempt", "no node is selected to run it")

    total = status_count(live, "currentNumberScheduled")
    updated = status_count(live, "updatedNumberScheduled")
    available = status_count(live, "numberAvailable")
    if available >= desired and updated >= desired:
        return READY
    if available >= desired and updates_on_delete(live):
        return _OLD_PODS_REMAIN

    to_replace = 0 if updates_on_delete(live) else max(0, total - updated)
    new = total - to_replace
    description = _describe_rollout(desired, available=available, new=new, old=to_replace)
    return Readiness("waiting", description)


def _assess_replica_set(live: LiveObject) -> Readiness:
    desired = desired_replicas(live)
    if desired == 0:
        return SCALED_TO_ZERO
    if not is_observed(live):
        return NOT_OBSERVED

    total = status_count(live, "replicas")
    available = status_count(live, "availableReplicas")
    if total == desired and available >= desired:
        return READY

    description = _describe_rollout(desired, available=available, new=total, old=0)
    reason = condition_reason(read_conditions(live), "ReplicaFailure")
    return Readiness("waiting", description, reason)


def _describe_rollout(desired: int, *, available: int, new: int, old: int) -> str:
    # The status counts old pods as available too, so they are subtracted.
    ready = max(0, min(available - old, new, desired))
    description = f"{ready} of {format_count(desired, 'pod')} ready"
    if old > 0:
        return f"{description}, {old} old"
    if new > desired:
        return f"{description}, {new - desired} too many"
    return description


def _assess_job(live: LiveObject) -> Readiness:
    conditions = read_conditions(live)
    if is_true(conditions, "Complete"):
        return READY
    # A failing Job gets FailureTarget first, and Failed only after its last pod has ended.
    for name in ("Failed", "FailureTarget"):
        if is_true(conditions, name):
            return run_failed(condition_reason(conditions, name))
    if live.spec.get("suspend") or live.spec.get("parallelism") == 0:
        return SUSPENDED

    completions = as_int(live.spec.get("completions"), 1)
    description = (
        f"{status_count(live, 'succeeded')} of {format_count(completions, 'pod')} completed"
    )
    if failed := status_count(live, "failed"):
        description += f", {failed} failed"
    return Readiness("waiting", description)


def _assess_pod(live: LiveObject) -> Readiness:
    phase = live.status.get("phase")
    if phase == "Failed":
        return run_failed(pod_problem(live))
    if phase != "Succeeded" and is_outdated(live, live.status):
        return NOT_OBSERVED
    return READY if is_pod_ready(live) else Readiness("waiting", "not ready", pod_problem(live))


def _assess_claim(live: LiveObject) -> Readiness:
    phase = live.status.get("phase")
    if phase == "Bound":
        return READY
    if phase == "Lost":
        return Readiness("failed", "it has lost its volume")
    is_needed = _SELECTED_NODE in live.annotations
    return Readiness("waiting" if is_needed else "unbound", "not bound to a volume")


def _assess_service(live: LiveObject) -> Readiness:
    addresses = as_mapping(live.status.get("loadBalancer")).get("ingress")
    if live.spec.get("type") == "LoadBalancer" and not addresses:
        return Readiness("waiting", "its load balancer has no address")
    return READY


def _assess_crd(live: LiveObject) -> Readiness:
    conditions = read_conditions(live)
    names_accepted = conditions.get("NamesAccepted", {})
    if names_accepted.get("status") == "False":
        return Readiness(
            "failed",
            "its names are already in use, so it is not served",
            reason=as_string(names_accepted.get("reason")),
            since=as_string(names_accepted.get("lastTransitionTime")),
        )
    return READY if is_true(conditions, "Established") else Readiness("waiting", "not served yet")


_RULES: Mapping[tuple[str, str], Callable[[LiveObject], Readiness]] = {
    ("", "PersistentVolumeClaim"): _assess_claim,
    ("", "Pod"): _assess_pod,
    ("", "ReplicationController"): _assess_replica_set,
    ("", "Service"): _assess_service,
    ("apiextensions.k8s.io", "CustomResourceDefinition"): _assess_crd,
    ("apiregistration.k8s.io", "APIService"): assess_custom_resource,
    ("apps", "DaemonSet"): _assess_daemon_set,
    ("apps", "Deployment"): _assess_deployment,
    ("apps", "ReplicaSet"): _assess_replica_set,
    ("apps", "StatefulSet"): _assess_stateful_set,
    ("argoproj.io", "Rollout"): assess_argo_rollout,
    ("batch", "Job"): _assess_job,
    ("source.toolkit.fluxcd.io", "HelmRepository"): assess_flux_helm_repository,
}
