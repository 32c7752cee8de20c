"""The objects of a kubectl stack or a Helm release, in a namespace of their own."""

from base64 import b64decode, b64encode
from typing import Any

from benchmarks.oracle.cluster import WAIT_SECONDS
from benchmarks.oracle.stacks.base import Code, Place, Stack, write_policy
from benchmarks.oracle.stage import Stage
from benchmarks.oracle.world import LiveObject, World, flatten, set_leaf
from recorder.clusters.api import wait_until

Manifest = dict[str, Any]

API_VERSIONS = {
    "ConfigMap": "v1",
    "Secret": "v1",
    "Deployment": "apps/v1",
    "StatefulSet": "apps/v1",
    "Job": "batch/v1",
    "NetworkPolicy": "networking.k8s.io/v1",
}
HOUR = 3600

_IMAGE = ("spec", "template", "spec", "containers", 0, "image")
_REPLICAS = ("spec", "replicas")
_RECORD_NAMES = ("kube-root-ca.crt", "sluiceway-", "sh.helm.release.")
"""The beginnings of the names of the cluster's key, an inventory and a stored release."""
_CONTROLLERS_ANNOTATION = ("metadata", "annotations", "deployment.kubernetes.io/revision")


class KubernetesStack(Stack):
    """A ConfigMap, a Deployment and a NetworkPolicy, and by chance a Secret, a StatefulSet and Jobs."""

    def __init__(self, name: str, stage: Stage, *, is_new: bool) -> None:
        super().__init__(name, stage, is_new=is_new)
        self.namespace = f"story-{stage.seed}-{name}"
        self.server = stage.toolbox.cluster.server
        self.ignores_count = self.has_trait("no replicas in the code", 0.2)
        self.code |= {"image": stage.marker(), "count": stage.number()}
        self.places = {
            "note": Place(self.address("ConfigMap", "settings"), ("data", "note")),
            "policy": Place(self.address("ConfigMap", "settings"), ("data", "policy")),
            "image": Place(self.address("Deployment", "web"), _IMAGE),
            "count": Place(self.address("Deployment", "web"), _REPLICAS),
        }
        if self.has_trait("Secret", 0.3):
            self.code |= {"password": stage.marker()}
            self.places["password"] = Place(self.address("Secret", "login"), ("data", "password"))
        if self.has_trait("StatefulSet", 0.45):
            self.when_scaled = "Retain" if self.has_trait("keeps claims", 0.2) else "Delete"
            self.code |= {"engine": stage.marker(), "members": stage.chance.randint(1, 3)}
            self.places["engine"] = Place(self.address("StatefulSet", "db"), _IMAGE)
            self.places["members"] = Place(self.address("StatefulSet", "db"), _REPLICAS)
        self.has_job = self.has_trait("Job", 0.3)
        self.has_expiring_job = self.has_trait("Job with ttl", 0.3)

    def address(self, kind: str, name: str) -> str:
        group = API_VERSIONS[kind].rpartition("/")[0]
        return f"{kind}{'.' if group else ''}{group}/{self.namespace}/{name}"

    def set_up(self) -> None:
        self.stage.toolbox.cluster.create_namespace(self.namespace)

    # The code.

    def manifests(self, code: Code) -> list[Manifest]:
        settings = {"note": code["note"], "policy": write_policy(code)}
        if "banner" in code:
            settings["banner"] = code["banner"]
        # A paused Deployment has no pods, which would only cost time.
        web = _workload("web", code["image"]) | {"paused": True}
        if not self.ignores_count:
            web["replicas"] = code["count"]
        manifests = [manifest("ConfigMap", "settings", data=settings), manifest("Deployment", "web", spec=web)]

        if code["spare"]:
            manifests.append(manifest("NetworkPolicy", "deny", spec={"podSelector": {}, "policyTypes": ["Ingress"]}))
        if "password" in code:
            manifests.append(manifest("Secret", "login", data={"password": _encode(code["password"])}))
        if "members" in code:
            manifests.append(self._stateful_set(code))
        if self.has_job:
            manifests.append(job("seed", "seed"))
        if self.has_expiring_job:
            manifests.append(job("warm-up", "warm-up", ttlSecondsAfterFinished=HOUR))
        return manifests

    def _stateful_set(self, code: Code) -> Manifest:
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        spec = _workload("db", code["engine"]) | {
            "replicas": code["members"],
            "persistentVolumeClaimRetentionPolicy": {"whenScaled": self.when_scaled},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
            # Nothing provisions volumes here, so its pods never run, and the controller must not wait for them.
            "podManagementPolicy": "Parallel",
            "updateStrategy": {"type": "OnDelete"},
        }
        spec["template"]["spec"]["schedulerName"] = "none"
        return manifest("StatefulSet", "db", spec=spec)

    def number_places(self) -> dict[str, Place]:
        places = super().number_places()
        if self.ignores_count:
            del places["count"]
        return places

    # The world.

    def read(self) -> World:
        claims = frozenset()
        if "members" in self.code:
            wait_until("the pods and claims of a StatefulSet", self._has_settled, seconds=WAIT_SECONDS, pause=0.1)
            claim_names = self.server.names("v1", "PersistentVolumeClaim", self.namespace)
            claims = frozenset(f"PersistentVolumeClaim/{self.namespace}/{name}" for name in claim_names)

        objects = {}
        for kind, api_version in API_VERSIONS.items():
            for tree in self.server.listed(api_version, kind, self.namespace):
                if not tree["metadata"]["name"].startswith(_RECORD_NAMES):
                    objects[self.address(kind, tree["metadata"]["name"])] = _read_object(kind, tree)
        return World(objects, claims)

    def _has_settled(self) -> bool:
        stateful_set = self.server.get("apps/v1", "StatefulSet", self.namespace, "db")
        size = stateful_set["spec"]["replicas"] if stateful_set else 0
        pods = self.server.listed("v1", "Pod", self.namespace, "app=db")
        if {pod["metadata"]["name"] for pod in pods} != {f"db-{ordinal}" for ordinal in range(size)}:
            return False
        claims = self.server.listed("v1", "PersistentVolumeClaim", self.namespace)
        return not any({"ownerReferences", "deletionTimestamp"} & claim["metadata"].keys() for claim in claims)

    def change_by_hand(self, key: str, value: Any) -> None:
        address, path = self.places[key]
        location = self._locate(address)
        if path == _REPLICAS:
            self.server.patch(*location, {"spec": {"replicas": value}}, manager="autoscaler", subresource="scale")
            return
        tree = self.server.get(*location)
        set_leaf(tree, path, _encode(value) if tree["kind"] == "Secret" else value)
        self.server.patch(*location, {path[0]: tree[path[0]]})

    def add_foreign_key(self) -> bool:
        """Add a key that the code doesn't set to the Secret or else the ConfigMap. Return whether that is there."""
        location = self._locate(self.places.get("password", self.places["note"]).address)
        if self.server.get(*location) is None:
            return False
        self.server.patch(*location, {"data": {"theirs": _encode(self.stage.marker())}}, manager="operator")
        return True

    def deletable_addresses(self) -> list[str]:
        return sorted(self.read().objects.keys() - self.expiring_addresses())

    def expiring_addresses(self) -> list[str]:
        objects = self.read().objects
        return [address for address in objects if ("spec", "ttlSecondsAfterFinished") in objects[address].fields]

    def delete_by_hand(self, address: str) -> None:
        location = self._locate(address)
        self.server.delete(*location)
        wait_until(f"the end of {address}", lambda: self.server.get(*location) is None, seconds=WAIT_SECONDS)

    def _locate(self, address: str) -> tuple[str, str, str, str]:
        kind_and_group, namespace, name = address.split("/")
        kind = kind_and_group.partition(".")[0]
        return API_VERSIONS[kind], kind, namespace, name


def manifest(kind: str, name: str, **parts: Any) -> Manifest:
    return {"apiVersion": API_VERSIONS[kind], "kind": kind, "metadata": {"name": name}, **parts}


def job(name: str, word: str, **settings: Any) -> Manifest:
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "tasks", "args": [word]}]}
    return manifest("Job", name, spec={"template": {"spec": pod}, **settings})


def _workload(name: str, image: str) -> dict[str, Any]:
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [{"name": "main", "image": image}]}}
    return {"selector": {"matchLabels": {"app": name}}, "template": template}


def _read_object(kind: str, tree: Manifest) -> LiveObject:
    metadata = tree["metadata"]
    content = {key: value for key, value in tree.items() if key != "status"}
    content["metadata"] = {key: metadata.get(key) for key in ("labels", "annotations")}
    if kind == "Secret":
        content["data"] = {key: b64decode(value).decode() for key, value in tree["data"].items()}
    fields = flatten(content)
    fields.pop(_CONTROLLERS_ANNOTATION, None)
    is_transient = ("metadata", "annotations", "helm.sh/hook") in fields or (
        "spec",
        "ttlSecondsAfterFinished",
    ) in fields
    return LiveObject(fields, metadata["uid"], is_job=kind == "Job", is_transient=is_transient)


def _encode(text: str) -> str:
    return b64encode(text.encode()).decode()
