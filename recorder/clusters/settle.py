"""Waits until the controllers of a cluster have finished their work.

Controllers keep changing objects for a moment after each write. A tool that reads the cluster
during that time prints something different in every take, so the recorder waits for them first.
"""

from collections import Counter, deque

from recorder.clusters.admin import Admin, Object, has_default_objects, wait_until
from recorder.clusters.client import AdminError

READINGS = 3
"""How many consecutive readings of the cluster must be equal."""

_REPLICATED_KINDS = ("Deployment", "ReplicaSet", "StatefulSet")
_WORKLOAD_KINDS = (*_REPLICATED_KINDS, "DaemonSet")

_FINAL_CRD_CONDITIONS = {("Established", "True"), ("NamesAccepted", "False")}
"""The type and status of each condition which shows that a CRD was accepted or rejected."""


def settle(admin: Admin, *, ready: bool = False) -> dict[str, Object]:
    """Wait until the cluster stops changing, and return its objects by path.

    With ``ready``, also wait for pods to become ready, which requires nodes. On a timeout, raise an
    ``AdminError`` that lists the objects which have not settled.
    """
    readings: deque[dict[str, Object]] = deque(maxlen=READINGS)

    def is_settled() -> bool:
        objects = admin.read_objects()
        readings.append(objects)
        is_stable = readings.count(objects) == READINGS
        return is_stable and not find_unsettled(list(objects.values()), ready=ready)

    description = "waiting for the controllers"
    if ready:
        description += " and for ready pods"

    try:
        wait_until(description, is_settled)
    except AdminError as error:
        if not readings:
            raise
        oldest, newest = readings[0], readings[-1]
        unsettled = find_unsettled(list(newest.values()), ready=ready)
        if not unsettled:
            unsettled = [obj for path, obj in newest.items() if oldest.get(path) != obj]
        names = "".join(f"\n  {obj['kind']} {obj['metadata']['name']}" for obj in unsettled)
        raise AdminError(f"{error}{names}") from None
    return readings[-1]


def find_unsettled(objects: list[Object], *, ready: bool = False) -> list[Object]:
    """Return the objects that a controller has yet to observe, scale or delete.

    Without nodes, no pod becomes ready and a rollout stalls. It counts as settled once each of its
    ReplicaSets has the pods that were assigned to it. With ``ready``, a rollout must be complete.
    """
    assigned_replicas = _count_assigned_replicas(objects)
    unsettled = []
    for obj in objects:
        is_settled = _is_observed(obj, objects) and _is_scaled(obj, assigned_replicas)
        if is_settled and ready:
            is_settled = _is_rolled_out(obj)
        if not is_settled:
            unsettled.append(obj)
    return unsettled


def _count_assigned_replicas(objects: list[Object]) -> Counter[str]:
    """Sum the desired replicas of all ReplicaSets by the uid of their owner."""
    replicas: Counter[str] = Counter()
    for obj in objects:
        if obj["kind"] == "ReplicaSet":
            for owner in obj["metadata"].get("ownerReferences", []):
                replicas[owner["uid"]] += obj["spec"].get("replicas", 1)
    return replicas


def _is_observed(obj: Object, objects: list[Object]) -> bool:
    """Check that the object's controller has reacted to its latest version."""
    kind = obj["kind"]
    metadata = obj["metadata"]
    status = obj.get("status", {})
    is_being_deleted = "deletionTimestamp" in metadata

    if kind == "Namespace":
        return is_being_deleted or _is_populated(metadata["name"], objects)
    if kind == "CustomResourceDefinition":
        return any(
            (condition["type"], condition["status"]) in _FINAL_CRD_CONDITIONS
            for condition in status.get("conditions") or []
        )

    # An object with a finalizer stays until someone removes that, so it can count as settled.
    if is_being_deleted and not metadata.get("finalizers"):
        return False
    if kind in ("Job", "ResourceQuota"):
        return bool(status)
    if "observedGeneration" not in status:
        return kind not in _WORKLOAD_KINDS
    return bool(status["observedGeneration"] == metadata.get("generation"))


def _is_populated(namespace: str, objects: list[Object]) -> bool:
    contents = [obj for obj in objects if obj["metadata"].get("namespace") == namespace]
    return has_default_objects(contents)


def _is_scaled(obj: Object, assigned_replicas: Counter[str]) -> bool:
    """Check that a Deployment or ReplicaSet has created its pods, or has failed to."""
    # A StatefulSet is not checked, since it creates a pod only when the previous one is ready.
    if obj["kind"] not in ("Deployment", "ReplicaSet"):
        return True

    status = obj["status"]
    if any(condition["type"] == "ReplicaFailure" for condition in status.get("conditions", [])):
        return True

    if obj["kind"] == "Deployment":
        # This is None until the Deployment has a ReplicaSet.
        desired = assigned_replicas.get(obj["metadata"]["uid"])
    else:
        desired = obj["spec"].get("replicas", 1)
    return bool(status.get("replicas", 0) == desired)


def _is_rolled_out(obj: Object) -> bool:
    """Check that every replica is ready and, in a Deployment, has the newest template."""
    if obj["kind"] not in _REPLICATED_KINDS:
        return True

    counters = ["replicas", "readyReplicas"]
    if obj["kind"] == "Deployment":
        counters.append("updatedReplicas")
    desired = obj["spec"].get("replicas", 1)
    return all(obj["status"].get(counter, 0) == desired for counter in counters)
