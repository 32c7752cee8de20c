"""Resets and reads a cluster on behalf of the recorder. None of these requests is recorded.

Many takes share one cluster, and each must find it as the first one did. A reset therefore deletes
everything that earlier takes created. It empties a namespace object by object, and keeps the
namespace itself if the next take needs it and it is unmodified.
"""

import http.client
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, Protocol
from urllib.parse import quote

from recorder.clusters import api
from recorder.clusters.base import ClusterError
from recorder.clusters.client import AdminError

TIMEOUT_SECONDS = 90.0
"""How long a namespace may take to become empty, ready or settled."""

POLL_SECONDS = 0.1

SYSTEM_NAMESPACES = {
    "default",
    "kube-node-lease",
    "kube-public",
    "kube-system",
    "local-path-storage",
}

_DEFAULT_OBJECTS = {("ConfigMap", "kube-root-ca.crt"), ("ServiceAccount", "default")}
"""The kind and name of each object that the controllers create in every namespace."""

_IGNORED_KINDS = {"Event", "Lease"}
"""Kinds that only report activity, and so never stop changing."""

_UNSWEPT_KINDS = {"CSINode", "CustomResourceDefinition", "IPAddress", "Namespace", "Node"}
"""Cluster-scoped kinds that the cluster manages itself, or that a reset deletes last."""

_AUTOMANAGED_LABEL = "kube-aggregator.kubernetes.io/automanaged"
"""The label of an APIService that the server creates and deletes together with its CRD."""

_NO_PODS_TAINT = {"key": "sluiceway-recorder/no-pods", "effect": "NoSchedule"}
"""Keeps DaemonSets off a cordoned node, since they tolerate the cordon itself."""

_NODES = "/api/v1/nodes"
_NAMESPACES = "/api/v1/namespaces"
_CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"

Object = dict[str, Any]


class ApiClient(Protocol):
    """The part of ``KubeClient`` that ``Admin`` uses."""

    def get(self, path: str) -> Any:
        """Return the response body. Raise ``AdminError`` if the request fails."""
        ...

    def send(
        self, method: str, path: str, body: object = None, *, content_type: str = "application/json"
    ) -> int:
        """Send a write request and return its HTTP status."""
        ...


@dataclass(frozen=True, slots=True)
class ResourceKind:
    """A kind that the server serves, such as ``/apis/apps/v1``, ``deployments``, ``Deployment``."""

    api_path: str
    plural: str
    name: str

    def collection_path(self, namespace: str) -> str:
        """Return the URL path of the kind's objects. ``namespace`` is empty if it has none."""
        if namespace:
            return f"{self.api_path}/namespaces/{namespace}/{self.plural}"
        return f"{self.api_path}/{self.plural}"


@dataclass(frozen=True, slots=True)
class _Reading:
    """All objects at one ``revision`` of the cluster, and how long it took to list them."""

    revision: str | None
    objects: dict[str, Object]
    seconds: float


@dataclass
class Admin:
    """Administers a cluster that the recorder created."""

    kube: ApiClient
    _initial_paths: set[str] | None = field(default=None, init=False)
    _last_reading: _Reading | None = field(default=None, init=False)

    def reset(self, namespaces: Iterable[str]) -> None:
        """Delete what earlier takes left, so that only the empty ``namespaces`` remain.

        The system's own namespaces are kept.
        """
        wanted = list(namespaces)
        self._sweep_outside_namespaces()

        existing = self._read_namespaces()
        reusable = [name for name in existing if name in wanted and _is_unmodified(existing[name])]
        crd_names = self._list_names(_CRDS)
        kinds = self._discover_kinds() if crd_names else self.kinds

        for name in existing:
            self._empty_namespace(name, kinds)
        for name in crd_names:
            self._delete_and_wait(_CRDS, name)
        for name in existing:
            if name not in reusable:
                self._delete_and_wait(_NAMESPACES, name)

        for name in wanted:
            if name not in reusable:
                self._create_namespace(name)

    def allow_pods(self, *, allowed: bool) -> None:
        """Uncordon or cordon all nodes.

        With cordoned nodes, workloads look as they do in a cluster that has no nodes.
        """

        def update_nodes() -> bool:
            nodes = self.kube.get(_NODES)["items"]
            return all(self._set_schedulable(node, schedulable=allowed) for node in nodes)

        wait_until("uncordoning the nodes" if allowed else "cordoning the nodes", update_nodes)

    def read_objects(self) -> dict[str, Object]:
        """Return the CRDs, the scenario's namespaces and their objects of ``kinds``, by path.

        If nothing in the cluster has changed, the previous reading is reused. The call still takes
        as long as that reading did, because callers rely on this time for controllers to act.
        """
        # The resource version of any list is the revision of the whole cluster.
        revision = self.kube.get(_NAMESPACES).get("metadata", {}).get("resourceVersion")
        if revision and self._last_reading and self._last_reading.revision == revision:
            time.sleep(self._last_reading.seconds)
        else:
            started = time.monotonic()
            objects = self._list_all_objects()
            self._last_reading = _Reading(revision, objects, time.monotonic() - started)
        return dict(self._last_reading.objects)

    def patch(self, path: str, change: Object) -> bool:
        """Merge ``change`` into the object at ``path``. Return whether the server accepted it."""
        status = self.kube.send("PATCH", path, change, content_type="application/merge-patch+json")
        return status == http.client.OK

    @cached_property
    def kinds(self) -> list[ResourceKind]:
        """The namespaced kinds, discovered once while the cluster has no CRDs."""
        return self._discover_kinds()

    @cached_property
    def _cluster_scoped_kinds(self) -> list[ResourceKind]:
        kinds = self._discover_kinds(namespaced=False)
        return [kind for kind in kinds if kind.name not in _UNSWEPT_KINDS]

    def _sweep_outside_namespaces(self) -> None:
        """Delete cluster-scoped objects and those in ``default``, if a take created them."""
        objects = self._list_objects("", self._cluster_scoped_kinds)
        objects |= self._list_objects("default", self.kinds)
        if self._initial_paths is None:
            self._initial_paths = set(objects)

        for path, obj in objects.items():
            if path in self._initial_paths or _is_default_object(obj):
                continue
            if _AUTOMANAGED_LABEL not in obj["metadata"].get("labels", {}):
                self._force_delete(path, obj)

    def _empty_namespace(self, namespace: str, kinds: list[ResourceKind]) -> None:
        # A controller that is still working may create an object again, so the namespace must be
        # found empty twice in a row.
        was_empty = False

        def stays_empty() -> bool:
            nonlocal was_empty
            is_empty = self._delete_contents(namespace, kinds) == 0
            empty_twice = was_empty and is_empty
            was_empty = is_empty
            return empty_twice

        wait_until(f"emptying namespace {namespace}", stays_empty)

    def _delete_contents(self, namespace: str, kinds: list[ResourceKind]) -> int:
        """Delete all but the default objects of ``namespace``, and return how many there were."""
        deleted = 0
        for path, obj in self._list_objects(namespace, kinds).items():
            if not _is_default_object(obj):
                self._force_delete(path, obj)
                deleted += 1
        return deleted

    def _force_delete(self, path: str, obj: Object) -> None:
        options = {"propagationPolicy": "Background", "gracePeriodSeconds": 0}
        self.kube.send("DELETE", path, options)
        if obj["metadata"].get("finalizers"):
            self.patch(path, {"metadata": {"finalizers": None}})

    def _delete_and_wait(self, collection_path: str, name: str) -> None:
        self.kube.send("DELETE", f"{collection_path}/{name}")
        wait_until(f"deleting {name}", lambda: name not in self._list_names(collection_path))

    def _create_namespace(self, name: str) -> None:
        manifest = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
        status = self.kube.send("POST", _NAMESPACES, manifest)
        if status != http.client.CREATED:
            raise AdminError(f"the API server refused to create namespace {name} (HTTP {status})")

        wait_until(
            f"creating namespace {name}",
            lambda: has_default_objects(self._list_objects(name, self.kinds).values()),
        )

    def _set_schedulable(self, node: Object, *, schedulable: bool) -> bool:
        """Return False if the patch was rejected, for example because the node just changed."""
        metadata, spec = node["metadata"], node["spec"]
        is_schedulable = not spec.get("unschedulable", False)
        if is_schedulable == schedulable:
            return True

        taints = [
            taint for taint in spec.get("taints", []) if taint["key"] != _NO_PODS_TAINT["key"]
        ]
        if not schedulable:
            taints.append(_NO_PODS_TAINT)
        change = {
            "metadata": {"resourceVersion": metadata["resourceVersion"]},
            "spec": {"unschedulable": not schedulable, "taints": taints},
        }
        return self.patch(f"{_NODES}/{metadata['name']}", change)

    def _list_all_objects(self) -> dict[str, Object]:
        objects = {}
        for crd in self.kube.get(_CRDS)["items"]:
            name = crd["metadata"]["name"]
            objects[f"{_CRDS}/{name}"] = {**crd, "kind": "CustomResourceDefinition"}

        for name, namespace in self._read_namespaces().items():
            objects[f"{_NAMESPACES}/{name}"] = {**namespace, "kind": "Namespace"}
            objects |= self._list_objects(name, self.kinds)
        return objects

    def _read_namespaces(self) -> dict[str, Object]:
        """Return the namespaces by name, without the system's own."""
        namespaces = {}
        for namespace in self.kube.get(_NAMESPACES)["items"]:
            name = namespace["metadata"]["name"]
            if name not in SYSTEM_NAMESPACES:
                namespaces[name] = namespace
        return namespaces

    def _list_names(self, collection_path: str) -> list[str]:
        return [obj["metadata"]["name"] for obj in self.kube.get(collection_path)["items"]]

    def _list_objects(self, namespace: str, kinds: list[ResourceKind]) -> dict[str, Object]:
        """Return the objects by path. Each gets its ``kind``, which list items lack."""
        objects = {}
        for kind in kinds:
            collection_path = kind.collection_path(namespace)
            for obj in self.kube.get(collection_path)["items"]:
                path = f"{collection_path}/{quote(obj['metadata']['name'])}"
                objects[path] = {**obj, "kind": kind.name}
        return objects

    def _discover_kinds(self, *, namespaced: bool = True) -> list[ResourceKind]:
        """Return the kinds whose objects can be listed and deleted."""
        groups = self.kube.get("/apis")["groups"]
        api_paths = ["/api/v1"]
        api_paths += [f"/apis/{group['preferredVersion']['groupVersion']}" for group in groups]

        kinds = []
        for api_path in api_paths:
            for resource in self.kube.get(api_path)["resources"]:
                if resource["namespaced"] != namespaced or resource["kind"] in _IGNORED_KINDS:
                    continue
                if {"list", "delete"} <= set(resource["verbs"]):
                    kinds.append(ResourceKind(api_path, resource["name"], resource["kind"]))
        return kinds


def has_default_objects(objects: Iterable[Object]) -> bool:
    """Check that a namespace's ``objects`` include all that the controllers create in a new one."""
    return sum(_is_default_object(obj) for obj in objects) == len(_DEFAULT_OBJECTS)


def wait_until(description: str, is_done: Callable[[], bool]) -> None:
    """Poll ``is_done``. On a timeout, raise an ``AdminError`` that starts with ``description``."""
    try:
        api.wait_until(description, is_done, seconds=TIMEOUT_SECONDS, pause=POLL_SECONDS)
    except ClusterError as error:
        raise AdminError(str(error)) from None


def _is_unmodified(namespace: Object) -> bool:
    """Check that a namespace looks like a new one, whose only label is its name."""
    metadata = namespace["metadata"]
    if "annotations" in metadata or "deletionTimestamp" in metadata:
        return False
    return len(metadata.get("labels", {})) <= 1


def _is_default_object(obj: Object) -> bool:
    return (obj["kind"], obj["metadata"]["name"]) in _DEFAULT_OBJECTS
