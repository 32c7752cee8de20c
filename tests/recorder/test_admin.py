"""Resetting and reading a cluster, tested against an in-memory fake."""

import signal
from dataclasses import dataclass, field
from typing import Any

import pytest

from recorder.clusters import admin as admin_module
from recorder.clusters import api
from recorder.clusters.admin import Admin, ResourceKind
from recorder.clusters.base import ClusterError
from recorder.clusters.client import AdminError
from sluiceway.processes.signals import forget_interrupt, interrupt_all

DEFAULT_OBJECTS: dict[str, dict[str, Any]] = {"configmaps/kube-root-ca.crt": {}, "serviceaccounts/default": {}}
RESOURCES = {
    "/api/v1": [
        ("configmaps", "ConfigMap"),
        ("serviceaccounts", "ServiceAccount"),
        ("events", "Event"),
        ("pods/log", "Pod"),
        ("nodes", "Node"),
        ("persistentvolumes", "PersistentVolume"),
    ],
    "/apis/apps/v1": [("deployments", "Deployment")],
    "/apis/example.com/v1": [("widgets", "Widget")],
}
NAMESPACES = "/api/v1/namespaces"
CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"


@dataclass
class FakeCluster:
    """An API server whose namespaces map ``plural/name`` to an object's metadata."""

    namespaces: dict[str, dict[str, dict[str, Any]]] = field(default_factory=dict)
    crds: list[str] = field(default_factory=list)
    recreated_once: set[str] = field(default_factory=set)
    outside_scenario: dict[str, dict[str, Any]] = field(default_factory=lambda: {"": {}, "default": {}})
    labels: dict[str, str] = field(default_factory=dict)
    stuck: bool = False
    requests: list[str] = field(default_factory=list)

    def get(self, path: str) -> Any:
        if path == "/apis":
            groups = ["apps/v1", *(["example.com/v1"] if self.crds else [])]
            return {"groups": [{"preferredVersion": {"groupVersion": group}} for group in groups]}
        if path in RESOURCES:
            return {"resources": [self._resource(*resource) for resource in RESOURCES[path]]}
        return {"items": self._items(path)}

    def send(self, method: str, path: str, body: Any = None, *, content_type: str = "application/json") -> int:
        self.requests.append(f"{method} {path}")
        if method == "POST":
            self.namespaces[body["metadata"]["name"]] = dict(DEFAULT_OBJECTS)
            return 201
        if path.startswith(CRDS):
            self.crds.remove(path.rpartition("/")[2])
        elif path.rpartition("/")[0] == NAMESPACES:
            del self.namespaces[path.rpartition("/")[2]]
        elif method == "PATCH":
            assert (body, content_type) == ({"metadata": {"finalizers": None}}, "application/merge-patch+json")
            self._drop(path)
        elif not self._locate(path)[0][self._locate(path)[1]].get("finalizers"):
            self._drop(path)
        return 200

    def _resource(self, name: str, kind: str) -> dict[str, Any]:
        verbs = ["get"] if "/" in name else ["delete", "get", "list"]
        return {"name": name, "kind": kind, "namespaced": kind not in ("Node", "PersistentVolume"), "verbs": verbs}

    def _items(self, path: str) -> list[dict[str, Any]]:
        if path == NAMESPACES:
            return [
                {"metadata": {"name": name, "labels": self.labels}}
                for name in ("kube-system", "default", *self.namespaces)
            ]
        if path == CRDS:
            return [{"metadata": {"name": name}} for name in self.crds]
        objects, plural = self._locate(path + "/")
        matching = {
            name.removeprefix(plural): metadata for name, metadata in objects.items() if name.startswith(plural)
        }
        return [{"metadata": {"name": name, **metadata}} for name, metadata in matching.items()]

    def _locate(self, path: str) -> tuple[dict[str, dict[str, Any]], str]:
        namespace, plural, name = path.split("/")[-3:]
        return (self.namespaces | self.outside_scenario)[
            namespace if "/namespaces/" in path else ""
        ], f"{plural}/{name}"

    def _drop(self, path: str) -> None:
        objects, name = self._locate(path)
        if name in self.recreated_once:
            self.recreated_once.remove(name)
        elif not self.stuck:
            del objects[name]


@pytest.fixture(autouse=True)
def no_poll_delay(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(admin_module, "POLL_SECONDS", 0)


def test_reset_empties_namespace_and_keeps_default_objects() -> None:
    cluster = FakeCluster({"shop": {**DEFAULT_OBJECTS, "deployments/web": {}, "configmaps/settings": {}}})
    Admin(cluster).reset(["shop"])
    assert cluster.namespaces == {"shop": DEFAULT_OBJECTS}
    assert cluster.requests == [
        "DELETE /api/v1/namespaces/shop/configmaps/settings",
        "DELETE /apis/apps/v1/namespaces/shop/deployments/web",
    ]


def test_reset_deletes_object_that_a_controller_recreates() -> None:
    cluster = FakeCluster({"shop": {**DEFAULT_OBJECTS, "deployments/web": {}}}, recreated_once={"deployments/web"})
    Admin(cluster).reset(["shop"])
    assert cluster.namespaces == {"shop": DEFAULT_OBJECTS}
    assert len(cluster.requests) == 2


def test_reset_removes_finalizers() -> None:
    cluster = FakeCluster({"shop": {**DEFAULT_OBJECTS, "configmaps/held": {"finalizers": ["example.com/hold"]}}})
    Admin(cluster).reset(["shop"])
    assert cluster.namespaces == {"shop": DEFAULT_OBJECTS}


def test_reset_creates_missing_namespaces_and_deletes_others() -> None:
    cluster = FakeCluster({"extra": {**DEFAULT_OBJECTS, "configmaps/a": {}}, "kube-metrics": {}, "defaults": {}})
    Admin(cluster).reset(["shop", "other"])
    assert cluster.namespaces == {"shop": DEFAULT_OBJECTS, "other": DEFAULT_OBJECTS}


def test_reset_deletes_crds_after_their_objects() -> None:
    cluster = FakeCluster({"shop": {**DEFAULT_OBJECTS, "widgets/gear": {}}}, crds=["widgets.example.com"])
    Admin(cluster).reset(["shop"])
    assert (cluster.namespaces, cluster.crds) == ({"shop": DEFAULT_OBJECTS}, [])
    assert cluster.requests == [
        "DELETE /apis/example.com/v1/namespaces/shop/widgets/gear",
        f"DELETE {CRDS}/widgets.example.com",
    ]


def test_reset_deletes_new_objects_outside_scenario_namespaces() -> None:
    cluster = FakeCluster(outside_scenario={"": {"persistentvolumes/own": {}}, "default": {}})
    admin = Admin(cluster)
    admin.reset([])
    cluster.outside_scenario[""]["persistentvolumes/left"] = {"finalizers": ["example.com/hold"]}
    cluster.outside_scenario["default"] = {**DEFAULT_OBJECTS, "deployments/left": {}}
    admin.reset([])
    assert cluster.outside_scenario == {"": {"persistentvolumes/own": {}}, "default": DEFAULT_OBJECTS}


def test_reset_recreates_labelled_namespace() -> None:
    cluster = FakeCluster({"shop": dict(DEFAULT_OBJECTS)}, labels={"kubernetes.io/metadata.name": "shop", "team": "a"})
    Admin(cluster).reset(["shop"])
    assert cluster.requests == [f"DELETE {NAMESPACES}/shop", f"POST {NAMESPACES}"]


def test_interrupt_ends_every_wait() -> None:
    interrupt_all(signal.SIGINT)
    try:
        with pytest.raises(AdminError, match="interrupted"):
            admin_module.wait_until("pods", lambda: False)
        with pytest.raises(ClusterError, match="interrupted"):
            api.wait_until("the cluster", lambda: False, seconds=5)
    finally:
        forget_interrupt()


def test_reset_keeps_system_namespaces() -> None:
    cluster = FakeCluster()
    Admin(cluster).reset(["shop"])
    assert cluster.requests == [f"POST {NAMESPACES}"]


def test_read_objects_leaves_out_events() -> None:
    admin = Admin(FakeCluster({"shop": {**DEFAULT_OBJECTS, "events/web.1": {}, "deployments/web": {}}}))
    assert [(item["kind"], item["metadata"]["name"]) for item in admin.read_objects().values()] == [
        ("Namespace", "shop"),
        ("ConfigMap", "kube-root-ca.crt"),
        ("ServiceAccount", "default"),
        ("Deployment", "web"),
    ]
    assert admin.kinds[-1] == ResourceKind("/apis/apps/v1", "deployments", "Deployment")


def test_failure_to_create_namespace_is_an_error() -> None:
    cluster = FakeCluster()
    cluster.send = lambda *_, **__: 403  # type: ignore[method-assign]
    with pytest.raises(AdminError, match=r"the API server refused to create namespace shop \(HTTP 403\)"):
        Admin(cluster).reset(["shop"])


def test_reset_times_out_on_undeletable_object(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(admin_module, "TIMEOUT_SECONDS", 0)
    with pytest.raises(AdminError, match="emptying namespace shop: timed out after 0 seconds"):
        Admin(FakeCluster({"shop": {"configmaps/a": {}}}, stuck=True)).reset(["shop"])


def test_objects_are_read_again_only_after_a_write(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = FakeCluster({"shop": dict(DEFAULT_OBJECTS)})
    metadata, get = {"resourceVersion": "1"}, cluster.get
    monkeypatch.setattr(cluster, "get", lambda path: {**get(path), "metadata": metadata})
    admin = Admin(cluster)
    first = admin.read_objects()

    cluster.namespaces["shop"]["configmaps/new"] = {}
    assert admin.read_objects() == first
    metadata["resourceVersion"] = "2"
    assert admin.read_objects().keys() - first.keys() == {f"{NAMESPACES}/shop/configmaps/new"}
