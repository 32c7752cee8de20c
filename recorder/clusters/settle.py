"""Waits until a cluster has come to rest, so that two readings of it are the same."""

from collections import deque

from recorder.clusters.admin import Admin, Object, is_furnished, wait_until
from recorder.clusters.client import AdminError

READINGS = 3
"""How many readings in a row must be the same."""


def settle(admin: Admin, *, ready: bool = False) -> dict[str, Object]:
    """Wait until every controller has done its work, and return the objects as they are then, by path.

    ``ready`` waits for the pods too, where there are nodes for them. Raises ``AdminError`` when it takes too long.
    """
    readings: deque[dict[str, Object]] = deque(maxlen=READINGS)

    def at_rest() -> bool:
        readings.append(objects := admin.read_objects())
        return readings.count(objects) == READINGS and not find_unsettled(
            list(objects.values()), ready=ready
        )

    try:
        wait_until(
            "waiting for the controllers and for ready pods"
            if ready
            else "waiting for the controllers",
            at_rest,
        )
    except AdminError as error:
        if not readings:
            raise
        changing = [item for path, item in readings[-1].items() if readings[0].get(path) != item]
        busy = find_unsettled(list(readings[-1].values()), ready=ready) or changing
        raise AdminError(
            "\n  ".join([str(error), *(f"{it['kind']} {it['metadata']['name']}" for it in busy)])
        ) from None
    return readings[-1]


def find_unsettled(objects: list[Object], *, ready: bool = False) -> list[Object]:
    """Return the ``objects`` that the controllers have yet to see as they are, make replicas of, or delete.

    One that waits for a finalizer is at rest: nobody but its owner can go on. A rollout whose pods can't become ready
    (there are no nodes) is at rest when each of its ReplicaSets has what it was given. With ``ready`` it is so only
    when it is over: every replica is of the newest template, and ready.
    """
    given = _given(objects)
    return [
        item
        for item in objects
        if not (
            _is_seen(item, objects)
            and _has_replicas(item, given)
            and (not ready or _has_ready_replicas(item))
        )
    ]


def _is_seen(item: Object, objects: list[Object]) -> bool:
    kind, metadata, status = item["kind"], item["metadata"], item.get("status", {})
    if kind == "Namespace":
        inside = (it for it in objects if it["metadata"].get("namespace") == metadata["name"])
        return "deletionTimestamp" in metadata or is_furnished(inside)
    if kind == "CustomResourceDefinition":
        ends = {("Established", "True"), ("NamesAccepted", "False")}
        return any((it["type"], it["status"]) in ends for it in status.get("conditions") or [])
    if "deletionTimestamp" in metadata and not metadata.get("finalizers"):
        return False
    if kind in ("Job", "ResourceQuota"):
        return bool(status)
    if kind in (*_REPLICATED, "DaemonSet") and "observedGeneration" not in status:
        return False
    observed = status.get("observedGeneration", metadata.get("generation"))
    return bool(observed == metadata.get("generation"))


_REPLICATED = ("Deployment", "ReplicaSet", "StatefulSet")


def _given(objects: list[Object]) -> dict[str, int]:
    """Return how many replicas the ReplicaSets of each owner are given together, by the owner's uid."""
    given: dict[str, int] = {}
    for item in objects:
        for owner in (
            item["metadata"].get("ownerReferences", []) if item["kind"] == "ReplicaSet" else []
        ):
            given[owner["uid"]] = given.get(owner["uid"], 0) + item["spec"].get("replicas", 1)
    return given


def _has_replicas(item: Object, given: dict[str, int]) -> bool:
    # A StatefulSet makes its next pod only when the one before is ready.
    if item["kind"] not in ("Deployment", "ReplicaSet"):
        return True
    if any(it["type"] == "ReplicaFailure" for it in item["status"].get("conditions", [])):
        return True
    own = item["spec"].get("replicas", 1)
    wanted = given.get(item["metadata"]["uid"]) if item["kind"] == "Deployment" else own
    return bool(item["status"].get("replicas", 0) == wanted)


def _has_ready_replicas(item: Object) -> bool:
    if item["kind"] not in _REPLICATED:
        return True
    wanted, status = item["spec"].get("replicas", 1), item["status"]
    counts = [
        "replicas",
        "readyReplicas",
        *(["updatedReplicas"] if item["kind"] == "Deployment" else []),
    ]
    return all(status.get(count, 0) == wanted for count in counts)
