"""Creates objects in a new local cluster: those that kind's clusters have, and users for tests."""

import http.client
from collections.abc import Mapping, Sequence
from typing import Any

from recorder.clusters.api import Api, wait_until

PERMISSIONS_SECONDS = 10.0
"""How long the permissions of a new user may take to come into effect."""

DEFAULT_OBJECT_PATHS = (
    "/api/v1/namespaces/default/serviceaccounts/default",
    "/api/v1/namespaces/default/configmaps/kube-root-ca.crt",
    "/api/v1/namespaces/default/services/kubernetes",
)
"""The objects that the controllers create in the namespace ``default`` soon after they start."""

_RBAC_GROUP = "rbac.authorization.k8s.io"
_USER_NAMESPACE = "kube-system"


def create_storage_class(api: Api) -> None:
    """Create a copy of kind's default StorageClass. Nothing provisions volumes for it."""
    storage_class = {
        "metadata": {
            "name": "standard",
            "annotations": {"storageclass.kubernetes.io/is-default-class": "true"},
        },
        "provisioner": "rancher.io/local-path",
        "reclaimPolicy": "Delete",
        "volumeBindingMode": "WaitForFirstConsumer",
    }
    api.post("/apis/storage.k8s.io/v1/storageclasses", storage_class)


def create_node(api: Api, name: str) -> None:
    """Create a node that is large enough for every example. kwok simulates its kubelet."""
    resources = {"cpu": "32", "memory": "256Gi", "pods": "110"}
    node = {
        "metadata": {
            "name": name,
            "annotations": {"kwok.x-k8s.io/node": "fake"},
            "labels": {"kubernetes.io/hostname": name, "kubernetes.io/os": "linux"},
        },
        "status": {"allocatable": resources, "capacity": resources},
    }
    api.post("/api/v1/nodes", node)


def is_node_ready(api: Api, name: str) -> bool:
    """Check whether pods can be scheduled to the node."""
    status, node = api.get(f"/api/v1/nodes/{name}")
    if status != http.client.OK or node["spec"].get("taints"):
        return False

    for condition in node["status"].get("conditions", ()):
        if condition["type"] == "Ready":
            return bool(condition["status"] == "True")
    return False


def create_user(api: Api, name: str, rules: Sequence[Mapping[str, Any]]) -> str:
    """Create a service account with the cluster-wide RBAC ``rules``, and return a token for it."""
    accounts_path = f"/api/v1/namespaces/{_USER_NAMESPACE}/serviceaccounts"
    binding = {
        "metadata": {"name": name},
        "roleRef": {"apiGroup": _RBAC_GROUP, "kind": "ClusterRole", "name": name},
        "subjects": [{"kind": "ServiceAccount", "namespace": _USER_NAMESPACE, "name": name}],
    }
    api.post(accounts_path, {"metadata": {"name": name}})
    api.post(f"/apis/{_RBAC_GROUP}/v1/clusterroles", {"metadata": {"name": name}, "rules": rules})
    api.post(f"/apis/{_RBAC_GROUP}/v1/clusterrolebindings", binding)

    if rules:
        # The server's authorizer sees a new role only after a short delay.
        wait_until(
            f"waiting for the permissions of {name}",
            lambda: _is_allowed(api, name, rules[0]),
            seconds=PERMISSIONS_SECONDS,
        )

    response = api.post(f"{accounts_path}/{name}/token", {"spec": {}})
    token: str = response["status"]["token"]
    return token


def _is_allowed(api: Api, name: str, rule: Mapping[str, Any]) -> bool:
    """Ask the server whether the user may do the first thing that ``rule`` permits."""
    resource_names = rule.get("resourceNames") or [""]
    review = {
        "spec": {
            "user": f"system:serviceaccount:{_USER_NAMESPACE}:{name}",
            "resourceAttributes": {
                "group": rule["apiGroups"][0],
                "resource": rule["resources"][0],
                "verb": rule["verbs"][0],
                "name": resource_names[0],
            },
        }
    }
    response = api.post("/apis/authorization.k8s.io/v1/subjectaccessreviews", review)
    return bool(response["status"]["allowed"])
