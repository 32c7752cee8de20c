"""Answers questions about pods: why one is not ready, who owns it, and whether old ones remain.

A *workload* is an object that creates pods from a template, such as a Deployment. An *old* pod is
one that was created from an earlier version of that template.
"""

from collections.abc import Iterator

from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    api_group,
    as_list,
    as_mapping,
    as_string,
    format_address,
)
from sluiceway.adapters.kubernetes.waiting.status import (
    as_int,
    desired_replicas,
    is_observed,
    is_true,
    read_conditions,
    status_count,
    update_partition,
    updates_on_delete,
)
from sluiceway.model.trees import get_at_path

_HARMLESS_CONTAINER_REASONS = ("", "Completed", "PodInitializing")


def is_pod_ready(pod: LiveObject) -> bool:
    return pod.status.get("phase") == "Succeeded" or is_true(read_conditions(pod), "Ready")


def pod_problem(pod: LiveObject) -> str:
    """Return the cluster's word for why a pod is not ready, such as ``CrashLoopBackOff``.

    The result is empty if the pod is ready, or if its status gives no reason.
    """
    if is_pod_ready(pod):
        return ""
    status = pod.status

    # The pod itself has a reason if it was evicted or its node was lost.
    if reason := as_string(status.get("reason")):
        return reason

    for field in ("initContainerStatuses", "containerStatuses"):
        for container in as_list(status.get(field)):
            state = as_mapping(as_mapping(container).get("state"))
            details = as_mapping(state.get("waiting") or state.get("terminated"))
            reason = as_string(details.get("reason"))
            if reason not in _HARMLESS_CONTAINER_REASONS:
                return reason

    phase = as_string(status.get("phase"))
    scheduled = read_conditions(pod).get("PodScheduled", {})
    if phase == "Pending" and scheduled.get("status") == "False":
        return as_string(scheduled.get("reason"))
    return "NotReady" if phase == "Running" else phase


def pod_revision(pod: LiveObject) -> str:
    """Return the hash of the template from which a pod was created, or an empty string."""
    labels = pod.labels
    return as_string(labels.get("controller-revision-hash") or labels.get("pod-template-hash"))


def workload_addresses(pod: LiveObject) -> Iterator[str]:
    """Yield the addresses of the workloads that a pod belongs to."""
    hash_suffix = "-" + as_string(pod.labels.get("pod-template-hash"))
    for owner in map(as_mapping, as_list(pod.metadata.get("ownerReferences"))):
        group = api_group(as_string(owner.get("apiVersion")))
        kind = as_string(owner.get("kind"))
        name = as_string(owner.get("name"))
        yield format_address(group, kind, pod.namespace, name)

        # A Deployment names its ReplicaSets after itself and the hash of the template.
        if kind == "ReplicaSet" and name.endswith(hash_suffix):
            yield format_address(group, "Deployment", pod.namespace, name.removesuffix(hash_suffix))


def claim_addresses(pod: LiveObject) -> Iterator[str]:
    """Yield the addresses of the PersistentVolumeClaims that a pod mounts."""
    for volume in as_list(pod.spec.get("volumes")):
        if name := as_string(get_at_path(volume, ("persistentVolumeClaim", "claimName"))):
            yield format_address("", "PersistentVolumeClaim", pod.namespace, name)


def blocks_rollout(workload: LiveObject, pod: LiveObject) -> bool:
    """Check for an old pod of a StatefulSet that is not ready.

    The controller waits for such a pod instead of replacing it, so the rollout never continues.
    """
    if (workload.group, workload.kind) != ("apps", "StatefulSet") or not is_observed(workload):
        return False
    new_revision = as_string(workload.status.get("updateRevision"))
    if not new_revision or pod_revision(pod) in ("", new_revision) or is_pod_ready(pod):
        return False

    _, _, ordinal = pod.name.rpartition("-")
    first_ordinal = as_int(get_at_path(workload.spec, ("ordinals", "start")), 0)
    first_updated_ordinal = first_ordinal + update_partition(workload)
    is_meant_to_stay_old = ordinal.isdecimal() and int(ordinal) < first_updated_ordinal
    return not is_meant_to_stay_old


def replaces_pods(workload: LiveObject) -> bool:
    """Check whether a workload is sure to have no old pod left once it is ready."""
    if workload.group != "apps" or workload.kind not in ("Deployment", "StatefulSet", "DaemonSet"):
        return False
    if workload.spec.get("paused") or desired_replicas(workload) == 0:
        return False
    return not updates_on_delete(workload) and not update_partition(workload)


def may_have_old_pods(workload: LiveObject) -> bool:
    """Check whether a workload's status leaves it possible that old pods still exist."""
    match workload.group, workload.kind:
        case "apps", "Deployment" | "StatefulSet":
            total = status_count(workload, "replicas")
            updated = status_count(workload, "updatedReplicas")
        case "apps", "DaemonSet":
            total = status_count(workload, "currentNumberScheduled")
            updated = status_count(workload, "updatedNumberScheduled")
        case ("apps", "ReplicaSet") | ("", "ReplicationController"):
            # These never replace a pod, and don't count the updated ones.
            total = status_count(workload, "replicas")
            updated = 0
        case "batch", "CronJob":
            return bool(workload.status.get("active"))
        case _:
            return False
    return total > updated or (total > 0 and not is_observed(workload))
