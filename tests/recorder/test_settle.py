from dataclasses import dataclass, field
from typing import Any

import pytest

from recorder.clusters import admin as admin_module
from recorder.clusters.admin import Admin, ApiClient
from recorder.clusters.client import AdminError
from recorder.clusters.settle import find_unsettled, settle
from tests.recorder.fake_clusters import UnusedApiClient


def make_object(kind: str, uid: str = "1", version: str = "1", **fields: Any) -> dict[str, Any]:
    metadata = {"name": uid, "uid": uid, "resourceVersion": version, **fields.pop("metadata", {})}
    return {"kind": kind, "metadata": metadata, **fields}


def deployment(replicas: int, status: dict[str, Any], generation: int = 2) -> dict[str, Any]:
    return make_object(
        "Deployment", "d", metadata={"generation": generation}, spec={"replicas": replicas}, status=status
    )


def replica_set(uid: str, desired: int, created: int) -> dict[str, Any]:
    return make_object(
        "ReplicaSet",
        uid,
        metadata={"generation": 1, "ownerReferences": [{"uid": "d"}]},
        spec={"replicas": desired},
        status={"observedGeneration": 1, "replicas": created},
    )


CRD = "CustomResourceDefinition"
DEFAULT_OBJECTS = [
    make_object(*entry, metadata={"namespace": "shop"})
    for entry in (("ConfigMap", "kube-root-ca.crt"), ("ServiceAccount", "default"))
]
OBSERVED = {"observedGeneration": 2, "replicas": 2}


@pytest.mark.parametrize(
    ("objects", "settled"),
    [
        ([], True),
        ([make_object("ConfigMap")], True),
        ([deployment(2, OBSERVED), replica_set("r", 2, 2)], True),
        ([deployment(2, {})], False),
        ([deployment(2, {"observedGeneration": 1, "replicas": 2}), replica_set("r", 2, 2)], False),
        ([deployment(2, {"observedGeneration": 2, "replicas": 1}), replica_set("r", 2, 1)], False),
        ([deployment(2, OBSERVED), replica_set("r", 2, 1)], False),
        ([deployment(2, OBSERVED)], False),
        # A rollout that can't go on, because no pod becomes ready: one pod more than was asked for.
        ([deployment(2, {"observedGeneration": 2, "replicas": 3}), replica_set("old", 2, 2), replica_set("new", 1, 1)],
         True),
        ([deployment(0, {"observedGeneration": 2}), replica_set("r", 0, 0)], True),
        ([deployment(2, {"observedGeneration": 2, "conditions": [{"type": "ReplicaFailure"}]})], True),
        ([make_object("StatefulSet", metadata={"generation": 2}, spec={"replicas": 3}, status=OBSERVED)], True),
        ([make_object("DaemonSet", metadata={"generation": 1}, status={"numberReady": 0})], False),
        ([make_object("ResourceQuota", status={})], False),
        ([make_object("Job", status={})], False),
        ([make_object("Job", status={"active": 1})], True),
        ([make_object(CRD, status={"conditions": None})], False),
        ([make_object(CRD, status={"conditions": [{"type": "Established", "status": "False"}]})], False),
        ([make_object(CRD, status={"conditions": [{"type": "Established", "status": "True"}]})], True),
        ([make_object(CRD, status={"conditions": [{"type": "NamesAccepted", "status": "False"}]})], True),
        ([make_object("Namespace", "shop"), *DEFAULT_OBJECTS], True),
        ([make_object("Namespace", "new"), *DEFAULT_OBJECTS], False),
        ([make_object("Namespace", "old", metadata={"deletionTimestamp": "now"})], True),
        ([make_object("Service", metadata={"deletionTimestamp": "now"})], False),
        ([make_object("Service", metadata={"deletionTimestamp": "now", "finalizers": ["example.com/hold"]})], True),
    ],
)  # fmt: skip
def test_a_cluster_is_settled_when_its_controllers_have_done_their_work(
    objects: list[dict[str, Any]], settled: bool
) -> None:
    assert (not find_unsettled(objects)) is settled


READY = {**OBSERVED, "updatedReplicas": 2, "readyReplicas": 2}


def ready_set(created: int, ready: int) -> dict[str, Any]:
    obj = replica_set("r", 2, created)
    obj["status"]["readyReplicas"] = ready
    return obj


@pytest.mark.parametrize(
    ("objects", "ready"),
    [
        ([], True),
        ([make_object("ConfigMap")], True),
        ([deployment(2, READY), ready_set(2, 2)], True),
        ([deployment(0, {"observedGeneration": 2}), replica_set("r", 0, 0)], True),
        ([deployment(2, READY), ready_set(2, 1)], False),
        ([deployment(2, {**READY, "readyReplicas": 1}), ready_set(2, 2)], False),
        ([deployment(2, {**READY, "updatedReplicas": 1}), ready_set(2, 2)], False),
        ([deployment(2, {**READY, "replicas": 3}), ready_set(2, 2), replica_set("new", 1, 1)], False),
    ],
)
def test_ready_requires_complete_rollout(objects: list[dict[str, Any]], ready: bool) -> None:
    assert (not find_unsettled(objects, ready=ready)) is True
    assert (not find_unsettled(objects, ready=True)) is ready


@dataclass
class ScriptedAdmin(Admin):
    """Returns the given readings in order, and then repeats the last one."""

    kube: ApiClient = field(default_factory=UnusedApiClient)
    readings: list[list[dict[str, Any]]] = field(default_factory=list)
    read_count: int = 0

    def read_objects(self) -> dict[str, dict[str, Any]]:
        self.read_count += 1
        return {
            entry["metadata"]["name"]: entry for entry in self.readings[min(self.read_count, len(self.readings)) - 1]
        }


@pytest.fixture(autouse=True)
def no_poll_delay(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(admin_module, "POLL_SECONDS", 0)


def test_settle_needs_three_equal_readings() -> None:
    admin = ScriptedAdmin(
        readings=[[make_object("ConfigMap", version=version)] for version in ("1", "1", "2", "2", "2")]
    )
    settle(admin)
    assert admin.read_count == 5


def test_new_object_restarts_the_count() -> None:
    admin = ScriptedAdmin(
        readings=[[], [], [make_object("ConfigMap")], [make_object("ConfigMap")], [make_object("ConfigMap")]]
    )
    settle(admin)
    assert admin.read_count == 5


def test_timeout_lists_unsettled_objects(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(admin_module, "TIMEOUT_SECONDS", 0)
    with pytest.raises(AdminError, match="waiting for the controllers: timed out after 0 seconds\n  Deployment d"):
        settle(ScriptedAdmin(readings=[[deployment(2, {})]]))


def test_settle_with_ready_waits_for_rollout() -> None:
    in_progress, complete = [deployment(2, OBSERVED), ready_set(2, 0)], [deployment(2, READY), ready_set(2, 2)]
    admin = ScriptedAdmin(readings=[in_progress] * 4 + [complete])
    settle(admin, ready=True)
    assert admin.read_count == 7
