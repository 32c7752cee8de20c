"""Kubernetes objects: their identity and address, and which built-in kinds have no namespace."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

Tree = Mapping[str, Any]

STRING_MAPS = frozenset(
    {"annotations", "binaryData", "data", "labels", "matchLabels", "nodeSelector", "stringData"}
)
"""Maps whose keys a person chooses: a field of digits is a key there, and an index in a list elsewhere."""

SECRET_DATA_FIELDS = frozenset({"data", "stringData"})
"""Where the paths of a v1 Secret stop."""


_CLUSTER = {
    "": "Namespace Node PersistentVolume",
    "admissionregistration.k8s.io": "MutatingAdmissionPolicy MutatingAdmissionPolicyBinding "
    "MutatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding "
    "ValidatingWebhookConfiguration",
    "apiextensions.k8s.io": "CustomResourceDefinition",
    "apiregistration.k8s.io": "APIService",
    "certificates.k8s.io": "CertificateSigningRequest ClusterTrustBundle",
    "flowcontrol.apiserver.k8s.io": "FlowSchema PriorityLevelConfiguration",
    "networking.k8s.io": "IPAddress IngressClass ServiceCIDR",
    "node.k8s.io": "RuntimeClass",
    "rbac.authorization.k8s.io": "ClusterRole ClusterRoleBinding",
    "resource.k8s.io": "DeviceClass DeviceTaintRule ResourceSlice",
    "scheduling.k8s.io": "PriorityClass",
    "storage.k8s.io": "CSIDriver CSINode StorageClass VolumeAttachment VolumeAttributesClass",
    "storagemigration.k8s.io": "StorageVersionMigration",
}
"""The built-in kinds without a namespace, by group, as API servers 1.34 and 1.37 list them (decision 0093)."""


_OTHER_GROUPS = frozenset(
    {
        "apps",
        "autoscaling",
        "batch",
        "events.k8s.io",
        "extensions",
        "policy",
        "internal.apiserver.k8s.io",
    }
    | {"authentication.k8s.io", "authorization.k8s.io", "coordination.k8s.io", "discovery.k8s.io"}
)
"""The other built-in groups."""


def is_cluster_scoped(group: str, kind: str) -> bool:
    """Tell whether objects of a built-in kind have no namespace; False for every kind that is not built in."""
    return kind in _CLUSTER.get(group, "").split()


def is_built_in(group: str) -> bool:
    """Tell whether an API group is Kubernetes' own: not one that a CustomResourceDefinition or another server adds.

    Groups that end in ``.k8s.io`` are reserved for Kubernetes; a few of its add-ons use them for custom resources
    too, so only the groups that API servers serve by themselves count.
    """
    return group in _CLUSTER or group in _OTHER_GROUPS


def api_group(api_version: str) -> str:
    """Return the API group of an ``apiVersion``; empty for the core group."""
    group, slash, _ = api_version.partition("/")
    return group if slash else ""


def format_address(group: str, kind: str, namespace: str | None, name: str) -> str:
    """Return ``Deployment.apps/shop/web`` or ``ClusterRole.rbac.authorization.k8s.io/reader``."""
    return (
        f"{kind}.{group}/{format_namespaced_name(namespace, name)}"
        if group
        else f"{kind}/{format_namespaced_name(namespace, name)}"
    )


def format_namespaced_name(namespace: str | None, name: str) -> str:
    """Return ``namespace/name``, or ``name`` for an object without a namespace."""
    return f"{namespace}/{name}" if namespace else name


@dataclass(frozen=True, slots=True)
class LiveObject:
    """An object as the cluster holds it. ``tree`` is the whole object: it stays in the adapter."""

    tree: Tree

    def __repr__(self) -> str:
        return f"LiveObject({self.address!r})"

    @property
    def metadata(self) -> Tree:
        """The object's metadata, empty where it has none."""
        return as_mapping(self.tree.get("metadata"))

    @property
    def api_version(self) -> str:
        """The version at which the cluster printed the object."""
        return as_string(self.tree.get("apiVersion"))

    @property
    def group(self) -> str:
        """The API group."""
        return api_group(self.api_version)

    @property
    def kind(self) -> str:
        """The kind."""
        return as_string(self.tree.get("kind"))

    @property
    def name(self) -> str:
        """The name."""
        return as_string(self.metadata.get("name"))

    @property
    def namespace(self) -> str | None:
        """The namespace, or None for an object of the cluster."""
        return as_string(self.metadata.get("namespace")) or None

    @property
    def uid(self) -> str:
        """The uid: another one is another object, whatever its name."""
        return as_string(self.metadata.get("uid"))

    @property
    def resource_version(self) -> str:
        """The resourceVersion: another one means that someone wrote."""
        return as_string(self.metadata.get("resourceVersion"))

    @property
    def deletion_time(self) -> str | None:
        """Since when the object is being deleted, or None."""
        return as_string(self.metadata.get("deletionTimestamp")) or None

    @property
    def finalizers(self) -> tuple[str, ...]:
        """What the object waits for before it can be deleted."""
        return tuple(
            item for item in as_list(self.metadata.get("finalizers")) if isinstance(item, str)
        )

    @property
    def owner_uids(self) -> frozenset[str]:
        """The uids of what the object belongs to: it is deleted when the last of them is."""
        return frozenset(
            as_string(as_mapping(owner).get("uid"))
            for owner in as_list(self.metadata.get("ownerReferences"))
        )

    @property
    def address(self) -> str:
        """The address in a diff."""
        return format_address(self.group, self.kind, self.namespace, self.name)

    @property
    def namespaced_name(self) -> str:
        """``namespace/name``, as a person sees it."""
        return format_namespaced_name(self.namespace, self.name)

    @property
    def is_secret(self) -> bool:
        """Whether this is a v1 Secret, held whole."""
        return self.kind == "Secret" and self.group == ""

    @property
    def is_namespace(self) -> bool:
        """Whether this is a v1 Namespace."""
        return self.kind == "Namespace" and self.group == ""

    @property
    def deletes_itself(self) -> bool:
        """Whether this is a Job that goes some time after it is done."""
        ttl = as_mapping(self.tree.get("spec")).get("ttlSecondsAfterFinished")
        return (self.group, self.kind) == ("batch", "Job") and ttl is not None

    @property
    def has_identity(self) -> bool:
        """Whether the tree names an object at all."""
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


def as_mapping(node: Any) -> Tree:
    """Return ``node`` when it is a map, else an empty one."""
    return node if isinstance(node, dict) else {}


def as_list(node: Any) -> list[Any]:
    """Return ``node`` when it is a list, else an empty one."""
    return node if isinstance(node, list) else []


def as_string(node: Any) -> str:
    """Return ``node`` when it is text, else an empty one."""
    return node if isinstance(node, str) else ""
