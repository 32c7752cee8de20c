"""Recognises the defaults that the API server fills in for built-in kinds.

In the managed fields, the creator of an object owns these defaults as if it had set them. Notes
about fields that others own leave them out. If a default is missing here, such a note gets longer.
"""

from typing import Any

from sluiceway.adapters.kubernetes.objects import as_mapping, as_string
from sluiceway.model.paths import Path
from sluiceway.model.trees import get_at_path, is_same_tree, leaf_paths

_DEFAULTS_BY_FIELD: dict[str, tuple[Any, ...]] = {
    # Pods
    "apiVersion": ("v1",),
    "defaultMode": (0o644,),
    "dnsPolicy": ("ClusterFirst",),
    "enableServiceLinks": (True,),
    "failureThreshold": (3,),
    "path": ("/",),
    "periodSeconds": (10,),
    "protocol": ("TCP",),
    "restartPolicy": ("Always",),
    "schedulerName": ("default-scheduler",),
    "scheme": ("HTTP",),
    "service": ("",),
    "successThreshold": (1,),
    "terminationGracePeriodSeconds": (30,),
    "terminationMessagePath": ("/dev/termination-log",),
    "terminationMessagePolicy": ("File",),
    # Workloads
    "backoffLimit": (6,),
    "completionMode": ("NonIndexed",),
    "completions": (1,),
    "concurrencyPolicy": ("Allow",),
    "failedJobsHistoryLimit": (1,),
    "manualSelector": (False,),
    "maxSurge": ("25%", 0),
    "maxUnavailable": ("25%", 1),
    "minReplicas": (1,),
    "parallelism": (1,),
    "partition": (0,),
    "podManagementPolicy": ("OrderedReady",),
    "podReplacementPolicy": ("TerminatingOrFailed",),
    "progressDeadlineSeconds": (600,),
    "replicas": (1,),
    "revisionHistoryLimit": (10,),
    "successfulJobsHistoryLimit": (3,),
    "suspend": (False,),
    "whenDeleted": ("Retain",),
    "whenScaled": ("Retain",),
    # Services and volumes
    "allocateLoadBalancerNodePorts": (True,),
    "externalTrafficPolicy": ("Cluster",),
    "internalTrafficPolicy": ("Cluster",),
    "ipFamilyPolicy": ("SingleStack",),
    "persistentVolumeReclaimPolicy": ("Retain",),
    "reclaimPolicy": ("Delete",),
    "sessionAffinity": ("None",),
    "volumeBindingMode": ("Immediate",),
    "volumeMode": ("Filesystem",),
    # Cluster configuration
    "failurePolicy": ("Fail",),
    "finalizers": ("kubernetes", "kubernetes.io/pv-protection", "kubernetes.io/pvc-protection"),
    "matchPolicy": ("Equivalent",),
    "preemptionPolicy": ("PreemptLowerPriority",),
    "reinvocationPolicy": ("Never",),
    "strategy": ("None",),
    # Several kinds
    "timeoutSeconds": (1, 10800),
    "type": ("", "ClusterIP", "Opaque", "RollingUpdate"),
}

_GENERATED_FIELDS = frozenset(
    {
        "clusterIP",
        "clusterIPs",
        "healthCheckNodePort",
        "ipFamilies",
        "nodePort",
        "listKind",
        "singular",
    }
)
"""Fields that the cluster allocates or derives, so that any value may be a default."""

_GENERATED_LABELS_AND_ANNOTATIONS = frozenset(
    {
        "deployment.kubernetes.io/revision",
        "deprecated.daemonset.template.generation",
        "kubernetes.io/metadata.name",
    }
)

_USER_MAPS = frozenset({"annotations", "binaryData", "data", "labels", "nodeSelector"})
"""Maps whose keys the user chooses. A key there may have the name of a field with a default."""

_MEANINGFUL_IF_EMPTY = frozenset({"egress", "emptyDir", "ingress", "selector", "tolerations"})

_COPIED_FROM_SIBLING = {"serviceAccount": "serviceAccountName", "targetPort": "port"}

_SERVICE_REFERENCE_PORT = 443
"""The default port of the ``service`` that an APIService or a webhook calls."""

_CLAIM_TEMPLATES = ("spec", "volumeClaimTemplates")
_CLAIM_TEMPLATE_DEFAULTS: dict[Path, str] = {
    ("kind",): "PersistentVolumeClaim",
    ("status", "phase"): "Pending",
}


def is_server_default(tree: Any, path: Path) -> bool:
    """Check whether everything at ``path`` is what the API server would fill in by itself."""
    return all(_is_default_leaf(tree, leaf) for leaf in leaf_paths(get_at_path(tree, path), path))


def _is_default_leaf(tree: Any, path: Path) -> bool:
    value = get_at_path(tree, path)
    siblings = as_mapping(get_at_path(tree, path[:-1]))
    field_name = next(segment for segment in reversed(path) if isinstance(segment, str))

    if value in (None, {}, []):
        return field_name not in _MEANINGFUL_IF_EMPTY
    if not _USER_MAPS.isdisjoint(path):
        return field_name in _GENERATED_LABELS_AND_ANNOTATIONS
    if field_name in _COPIED_FROM_SIBLING:
        return is_same_tree(value, siblings.get(_COPIED_FROM_SIBLING[field_name]))
    if field_name in _GENERATED_FIELDS:
        # `clusterIP: None` asks for a headless Service.
        return bool(value != "None")
    if field_name == "imagePullPolicy":
        return bool(value == _default_pull_policy(as_string(siblings.get("image"))))
    if field_name == "policyTypes":
        spec = as_mapping(tree.get("spec"))
        default_types = ["Ingress", "Egress"] if spec.get("egress") else ["Ingress"]
        return spec.get("policyTypes") == default_types
    if path[-2:] == ("service", "port"):
        return is_same_tree(value, _SERVICE_REFERENCE_PORT)
    if path[:2] == _CLAIM_TEMPLATES and value == _CLAIM_TEMPLATE_DEFAULTS.get(path[3:]):
        return True
    return any(is_same_tree(value, default) for default in _DEFAULTS_BY_FIELD.get(field_name, ()))


def _default_pull_policy(image: str) -> str:
    reference, _, digest = image.partition("@")
    # A colon before the last slash belongs to the registry's port.
    _, _, name_and_tag = reference.rpartition("/")
    _, _, tag = name_and_tag.partition(":")
    is_latest = tag == "latest" or not (tag or digest)
    return "Always" if is_latest else "IfNotPresent"
