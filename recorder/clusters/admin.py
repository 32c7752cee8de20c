"""What the recorder itself does to its cluster: empties namespaces and reads objects. Nothing of it is recorded."""

import http.client
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from functools import cached_property, partial
from typing import Any, Protocol
from urllib.parse import quote

from recorder.clusters.api import wait_until as wait_for_cluster
from recorder.clusters.base import ClusterError
from recorder.clusters.client import AdminError

TIMEOUT_SECONDS = 90.0
"""How long a namespace may take to become empty, ready or settled, in seconds."""

POLL_SECONDS = 0.1

SYSTEM_NAMESPACES = {
    "default",
    "kube-node-lease",
    "kube-public",
    "kube-system",
    "local-path-storage",
}
_GIVEN = {("ConfigMap", "kube-root-ca.crt"), ("ServiceAccount", "default")}
"""What the controllers put into every namespace."""

_TELLING = {"Event", "Lease"}
"""Kinds that only tell what happened, or that someone is there: they never come to rest."""

_NOT_SWEPT = {"CSINode", "CustomResourceDefinition", "IPAddress", "Namespace", "Node"}
"""Kinds without a namespace that the cluster looks after itself, or that a reset removes last."""

_AUTOMATIC = "kube-aggregator.kubernetes.io/automanaged"
"""The label of an APIService that comes and goes with its CRD."""

_NO_PODS = {"key": "sluiceway-recorder/no-pods", "effect": "NoSchedule"}
"""A taint beside the cordon, which every DaemonSet tolerates."""

_NODES = "/api/v1/nodes"
_NAMESPACES = "/api/v1/namespaces"
_CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"

Object = dict[str, Any]


class ApiClient(Protocol):
    """What the administrator asks of an API server (``recorder.clusters.client.Kube``)."""

    def get(self, path: str) -> Any:
        """Return the answer to a GET; raise ``AdminError`` when it is no success."""
        ...

    def send(
        self, method: str, path: str, body: object = None, *, content_type: str = "application/json"
    ) -> int:
        """Make a request that writes, and return its status."""
        ...


@dataclass(frozen=True, slots=True)
class ResourceKind:
    """A kind of object: where its API is (``/apis/apps/v1``) and what it is called there."""

    api: str
    plural: str
    name: str

    def path(self, namespace: str, item: Object | None = None) -> str:
        """Return the path of all objects of the kind in ``namespace`` (empty for none), or of ``item``."""
        place = (
            f"{self.api}/namespaces/{namespace}/{self.plural}"
            if namespace
            else f"{self.api}/{self.plural}"
        )
        return place if item is None else f"{place}/{quote(item['metadata']['name'])}"


@dataclass(frozen=True, slots=True)
class _Reading:
    revision: str | None
    objects: dict[str, Object]
    seconds: float


@dataclass
class Admin:
    """An administrator of a cluster of the recorder's own."""

    kube: ApiClient
    _at_first: set[str] | None = field(default=None, init=False)
    _last_reading: _Reading | None = field(default=None, init=False)

    def reset(self, namespaces: Iterable[str]) -> None:
        """Remove all that earlier takes left, and make ``namespaces`` the only ones besides the system's, empty."""
        wanted = list(namespaces)
        self._sweep()
        found = {
            item["metadata"]["name"]: item["metadata"]
            for item in self.kube.get(_NAMESPACES)["items"]
        }
        there = [name for name in found if name not in SYSTEM_NAMESPACES]
        kept = [name for name in there if name in wanted and _is_plain(found[name])]
        crds = self._names(_CRDS)
        kinds = self._kinds() if crds else self.kinds
        for name in there:
            _wait_until_empty(f"namespace {name}", partial(self._empty, name, kinds))
        for place, name in [
            *((_CRDS, name) for name in crds),
            *((_NAMESPACES, name) for name in there),
        ]:
            if place == _CRDS or name not in kept:
                self._remove(place, name)
        for name in wanted:
            if name not in kept:
                self._create(name)

    def allow_pods(self, *, allowed: bool) -> None:
        """Uncordon the nodes, or cordon them: then workloads look as they do in a cluster without nodes."""
        wait_until(
            f"the nodes are {'uncordoned' if allowed else 'cordoned'}",
            lambda: all(
                self._allow_pods_on(node, allowed=allowed)
                for node in self.kube.get(_NODES)["items"]
            ),
        )

    def read_objects(self) -> dict[str, Object]:
        """Return the CRDs, the scenario's namespaces and the objects of ``kinds`` in them, by path.

        A list tells the revision of the whole store. While that stays the same, the last reading is
        returned, after as long as it took: callers count on that time for controllers to act.
        """
        revision = self.kube.get(_NAMESPACES).get("metadata", {}).get("resourceVersion")
        if revision and self._last_reading and self._last_reading.revision == revision:
            time.sleep(self._last_reading.seconds)
        else:
            started = time.monotonic()
            self._last_reading = _Reading(revision, self._list_all(), time.monotonic() - started)
        return dict(self._last_reading.objects)

    def _list_all(self) -> dict[str, Object]:
        found = {
            f"{_CRDS}/{item['metadata']['name']}": {**item, "kind": "CustomResourceDefinition"}
            for item in self.kube.get(_CRDS)["items"]
        }
        for namespace in self.kube.get(_NAMESPACES)["items"]:
            if (name := namespace["metadata"]["name"]) not in SYSTEM_NAMESPACES:
                found[f"{_NAMESPACES}/{name}"] = {**namespace, "kind": "Namespace"}
                found |= {
                    kind.path(name, item): item for kind, item in self._objects(name, self.kinds)
                }
        return found

    def patch(self, path: str, change: Object) -> bool:
        """Merge ``change`` into the object at ``path``; return whether the server took it."""
        return (
            self.kube.send("PATCH", path, change, content_type="application/merge-patch+json")
            == http.client.OK
        )

    @cached_property
    def kinds(self) -> list[ResourceKind]:
        """The kinds that a namespace can hold, while there are no custom ones."""
        return self._kinds()

    @cached_property
    def _cluster_kinds(self) -> list[ResourceKind]:
        return [kind for kind in self._kinds(namespaced=False) if kind.name not in _NOT_SWEPT]

    def _sweep(self) -> None:
        """Delete the objects without a namespace, or in ``default``, that the first take did not find there."""
        found = {
            kind.path(namespace, item): item
            for namespace, kinds in (("", self._cluster_kinds), ("default", self.kinds))
            for kind, item in self._objects(namespace, kinds)
        }
        if self._at_first is None:
            self._at_first = set(found)
        for path, item in found.items():
            if (
                path not in self._at_first
                and not _is_given(item)
                and _AUTOMATIC not in item["metadata"].get("labels", {})
            ):
                self._delete(path, item)

    def _allow_pods_on(self, node: Object, *, allowed: bool) -> bool:
        metadata, spec = node["metadata"], node["spec"]
        if spec.get("unschedulable", False) != allowed:
            return True
        others = [taint for taint in spec.get("taints", []) if taint["key"] != _NO_PODS["key"]]
        wanted = {
            "unschedulable": not allowed,
            "taints": others if allowed else [*others, _NO_PODS],
        }
        change = {"metadata": {"resourceVersion": metadata["resourceVersion"]}, "spec": wanted}
        return self.patch(f"{_NODES}/{metadata['name']}", change)

    def _names(self, path: str) -> list[str]:
        return [item["metadata"]["name"] for item in self.kube.get(path)["items"]]

    def _kinds(self, *, namespaced: bool = True) -> list[ResourceKind]:
        groups = self.kube.get("/apis")["groups"]
        apis = [
            "/api/v1",
            *(f"/apis/{group['preferredVersion']['groupVersion']}" for group in groups),
        ]
        return [
            ResourceKind(api, found["name"], found["kind"])
            for api in apis
            for found in self.kube.get(api)["resources"]
            if found["namespaced"] == namespaced
            and {"list", "delete"} <= set(found["verbs"])
            and found["kind"] not in _TELLING
        ]

    def _objects(
        self, namespace: str, kinds: list[ResourceKind]
    ) -> Iterator[tuple[ResourceKind, Object]]:
        for kind in kinds:
            for item in self.kube.get(kind.path(namespace))["items"]:
                yield kind, {**item, "kind": kind.name}

    def _empty(self, namespace: str, kinds: list[ResourceKind]) -> bool:
        """Delete what is in ``namespace``; return whether nothing was."""
        left = [
            (kind, item) for kind, item in self._objects(namespace, kinds) if not _is_given(item)
        ]
        for kind, item in left:
            self._delete(kind.path(namespace, item), item)
        return not left

    def _delete(self, path: str, item: Object) -> None:
        self.kube.send("DELETE", path, {"propagationPolicy": "Background", "gracePeriodSeconds": 0})
        if item["metadata"].get("finalizers"):
            self.patch(path, {"metadata": {"finalizers": None}})

    def _remove(self, place: str, name: str) -> None:
        self.kube.send("DELETE", f"{place}/{name}")
        wait_until(f"{name} is gone", lambda: name not in self._names(place))

    def _create(self, namespace: str) -> None:
        body = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}
        status = self.kube.send("POST", _NAMESPACES, body)
        if status != http.client.CREATED:
            raise AdminError(f"the API server answered {status} to a new namespace {namespace}")
        wait_until(
            f"namespace {namespace} is ready",
            lambda: is_furnished(item for _, item in self._objects(namespace, self.kinds)),
        )


def is_furnished(objects: Iterable[Object]) -> bool:
    """Tell whether the ``objects`` of a namespace hold what the controllers put into every new one."""
    return sum(map(_is_given, objects)) == len(_GIVEN)


def wait_until(what: str, done: Callable[[], bool]) -> None:
    """Ask ``done`` until it says so; raise ``AdminError`` that names ``what`` when that takes too long."""
    try:
        wait_for_cluster(what, done, seconds=TIMEOUT_SECONDS, pause=POLL_SECONDS)
    except ClusterError as error:
        raise AdminError(str(error)) from None


def _wait_until_empty(what: str, empty: Callable[[], bool]) -> None:
    # Twice in a row, because a controller that was still at work may have put something back.
    readings = [False]

    def emptied() -> bool:
        readings.append(empty())
        return readings[-2:] == [True, True]

    wait_until(f"{what} is empty", emptied)


def _is_plain(namespace: Object) -> bool:
    """Tell whether a namespace's metadata is that of a new one, whose only label is its name."""
    return (
        len(namespace.get("labels", {})) <= 1
        and not {"annotations", "deletionTimestamp"} & namespace.keys()
    )


def _is_given(item: Object) -> bool:
    return (item["kind"], item["metadata"]["name"]) in _GIVEN
