"""Kubernetes objects, their addresses, and facts about the built-in kinds.

An object is kept as the parsed tree that a tool printed. Any node of that tree may be missing or
have an unexpected type, so it is read through ``as_mapping``, ``as_list`` and ``as_string``.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

Tree = Mapping[str, Any]

STRING_MAPS = frozenset(
    {"annotations", "binaryData", "data", "labels", "matchLabels", "nodeSelector", "stringData"}
)
"""Maps of strings whose keys the user chooses. A number in a path is a key there, not an index."""

SECRET_DATA_FIELDS = frozenset({"data", "stringData"})
"""The fields that contain a Secret's values. Even the keys below them are never shown."""

TASK_KINDS = frozenset({("batch", "Job"), ("", "Pod")})
"""Creating an object of these kinds runs something once."""

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
"""The annotation in which a client-side apply stores the whole manifest, even a Secret's data."""

_CLUSTER_SCOPED_KINDS = {
    "": {"Namespace", "Node", "PersistentVolume"},
    "admissionregistration.k8s.io": {
        "MutatingAdmissionPolicy",
        "MutatingAdmissionPolicyBinding",
        "MutatingWebhookConfiguration",
        "ValidatingAdmissionPolicy",
        "ValidatingAdmissionPolicyBinding",
        "ValidatingWebhookConfiguration",
    },
    "apiextensions.k8s.io": {"CustomResourceDefinition"},
    "apiregistration.k8s.io": {"APIService"},
    "certificates.k8s.io": {"CertificateSigningRequest", "ClusterTrustBundle"},
    "flowcontrol.apiserver.k8s.io": {"FlowSchema", "PriorityLevelConfiguration"},
    "networking.k8s.io": {"IPAddress", "IngressClass", "ServiceCIDR"},
    "node.k8s.io": {"RuntimeClass"},
    "rbac.authorization.k8s.io": {"ClusterRole", "ClusterRoleBinding"},
    "resource.k8s.io": {"DeviceClass", "DeviceTaintRule", "ResourceSlice"},
    "scheduling.k8s.io": {"PriorityClass"},
    "storage.k8s.io": {
        "CSIDriver",
        "CSINode",
        "StorageClass",
        "VolumeAttachment",
        "VolumeAttributesClass",
    },
    "storagemigration.k8s.io": {"StorageVersionMigration"},
}
"""The built-in kinds without a namespace, by API group, as API servers 1.34 and 1.37 list them."""

_BUILT_IN_GROUPS = frozenset(
    {
        *_CLUSTER_SCOPED_KINDS,
        "apps",
        "authentication.k8s.io",
        "authorization.k8s.io",
        "autoscaling",
        "batch",
        "coordination.k8s.io",
        "discovery.k8s.io",
        "events.k8s.io",
        "extensions",
        "internal.apiserver.k8s.io",
        "policy",
    }
)


@dataclass(frozen=True, slots=True)
class LiveObject:
    """An object as the cluster returns it. ``tree`` may contain secrets, so ``repr`` omits it."""

    tree: Tree

    def __repr__(self) -> str:
        return f"LiveObject({self.address!r})"

    @property
    def metadata(self) -> Tree:
        return as_mapping(self.tree.get("metadata"))

    @property
    def spec(self) -> Tree:
        return as_mapping(self.tree.get("spec"))

    @property
    def status(self) -> Tree:
        return as_mapping(self.tree.get("status"))

    @property
    def labels(self) -> Tree:
        return as_mapping(self.metadata.get("labels"))

    @property
    def annotations(self) -> Tree:
        return as_mapping(self.metadata.get("annotations"))

    @property
    def api_version(self) -> str:
        return as_string(self.tree.get("apiVersion"))

    @property
    def group(self) -> str:
        return api_group(self.api_version)

    @property
    def kind(self) -> str:
        return as_string(self.tree.get("kind"))

    @property
    def name(self) -> str:
        return as_string(self.metadata.get("name"))

    @property
    def namespace(self) -> str | None:
        """The namespace, or None for a cluster-scoped object."""
        return as_string(self.metadata.get("namespace")) or None

    @property
    def uid(self) -> str:
        """The uid, which changes if the object is deleted and created again."""
        return as_string(self.metadata.get("uid"))

    @property
    def resource_version(self) -> str:
        """The resourceVersion, which changes with every write."""
        return as_string(self.metadata.get("resourceVersion"))

    @property
    def deletion_time(self) -> str | None:
        """The time at which deletion began, or None if the object is not being deleted."""
        return as_string(self.metadata.get("deletionTimestamp")) or None

    @property
    def finalizers(self) -> tuple[str, ...]:
        names = as_list(self.metadata.get("finalizers"))
        return tuple(name for name in names if isinstance(name, str))

    @property
    def owner_uids(self) -> frozenset[str]:
        """The uids in ``ownerReferences``. The cluster deletes the object with its last owner."""
        references = as_list(self.metadata.get("ownerReferences"))
        return frozenset(as_string(as_mapping(reference).get("uid")) for reference in references)

    @property
    def address(self) -> str:
        return format_address(self.group, self.kind, self.namespace, self.name)

    @property
    def namespaced_name(self) -> str:
        return format_namespaced_name(self.namespace, self.name)

    @property
    def is_secret(self) -> bool:
        return self.kind == "Secret" and self.group == ""

    @property
    def is_namespace(self) -> bool:
        return self.kind == "Namespace" and self.group == ""

    @property
    def deletes_itself(self) -> bool:
        """Whether this is a Job that the cluster deletes some time after it has finished."""
        is_job = (self.group, self.kind) == ("batch", "Job")
        return is_job and self.spec.get("ttlSecondsAfterFinished") is not None

    @property
    def has_identity(self) -> bool:
        """Whether the tree has an apiVersion, a kind and a name."""
        return bool(self.api_version and self.kind and self.name)


@dataclass(frozen=True, slots=True)
class ObjectRef:
    """Names an object. ``namespace`` is None if it is cluster-scoped, or its manifest sets none."""

    api_version: str
    kind: str
    namespace: str | None
    name: str

    @staticmethod
    def of(source: "ObjectRef | LiveObject") -> "ObjectRef":
        return ObjectRef(source.api_version, source.kind, source.namespace, source.name)

    @property
    def group(self) -> str:
        return api_group(self.api_version)

    @property
    def address(self) -> str:
        return format_address(self.group, self.kind, self.namespace, self.name)

    @property
    def identity(self) -> tuple[str, str, str | None, str]:
        """Group, kind, namespace and name. An object is the same in every API version."""
        return (self.group, self.kind, self.namespace, self.name)

    @property
    def resource(self) -> str:
        """``<Kind>.<group>``, which ``kubectl get`` accepts whichever version is served."""
        return f"{self.kind}.{self.group}" if self.group else self.kind

    @property
    def kubectl_name(self) -> str:
        """The name that kubectl prints for the object, such as ``deployment.apps/web``."""
        return f"{self.resource.lower()}/{self.name}"

    def matches(self, live: LiveObject, default_namespace: str | None) -> bool:
        if (self.name, self.kind, self.group) != (live.name, live.kind, live.group):
            return False
        return live.namespace in (None, self.namespace or default_namespace)


def format_address(group: str, kind: str, namespace: str | None, name: str) -> str:
    """Return the address by which a row names an object, such as ``Deployment.apps/shop/web``."""
    resource = f"{kind}.{group}" if group else kind
    return f"{resource}/{format_namespaced_name(namespace, name)}"


def parse_address(address: str) -> ObjectRef:
    """Undo :func:`format_address`. An address has no version, so the result names only a group."""
    resource, _, namespaced_name = address.partition("/")
    kind, _, group = resource.partition(".")
    namespace, _, name = namespaced_name.rpartition("/")
    return ObjectRef(f"{group}/", kind, namespace or None, name)


def format_namespaced_name(namespace: str | None, name: str) -> str:
    return f"{namespace}/{name}" if namespace else name


def api_group(api_version: str) -> str:
    """Return the group of an ``apiVersion``. The core group is the empty string."""
    group, slash, _ = api_version.partition("/")
    return group if slash else ""


def is_built_in(group: str) -> bool:
    """Check whether the API server serves a group by itself, without a CRD or an extension server.

    The suffix ``.k8s.io`` doesn't decide this: some add-ons use it for their custom resources.
    """
    return group in _BUILT_IN_GROUPS


def is_cluster_scoped(group: str, kind: str) -> bool:
    """Check whether a built-in kind has no namespace. Returns False for every custom kind."""
    return kind in _CLUSTER_SCOPED_KINDS.get(group, ())


def walk_nodes(tree: Any) -> Iterator[Any]:
    """Yield every node in document order. A map or list that YAML aliases repeat comes once."""
    pending = [tree]
    visited_ids = set[int]()
    while pending:
        node = pending.pop()
        if isinstance(node, dict | list):
            if id(node) in visited_ids:
                continue
            visited_ids.add(id(node))
            pending.extend(reversed(node.values() if isinstance(node, dict) else node))
        yield node


def as_mapping(node: Any) -> Tree:
    return node if isinstance(node, dict) else {}


def as_list(node: Any) -> list[Any]:
    return node if isinstance(node, list) else []


def as_string(node: Any) -> str:
    return node if isinstance(node, str) else ""
