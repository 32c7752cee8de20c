"""The defaults that the API server fills in for built-in kinds.

Whoever created an object holds these in the managed fields as if they had stated them, so no note should list them. A
default that is missing here only makes a note longer.
"""

from typing import Any

from sluiceway.adapters.kubernetes.objects import as_mapping, as_string
from sluiceway.model.paths import Path
from sluiceway.model.trees import get_at_path, is_same_tree, leaf_paths

_VALUES: dict[str, tuple[Any, ...]] = {
    # pods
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
    # workloads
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
    # services and volumes
    "allocateLoadBalancerNodePorts": (True,),
    "externalTrafficPolicy": ("Cluster",),
    "internalTrafficPolicy": ("Cluster",),
    "ipFamilyPolicy": ("SingleStack",),
    "persistentVolumeReclaimPolicy": ("Retain",),
    "reclaimPolicy": ("Delete",),
    "sessionAffinity": ("None",),
    "volumeBindingMode": ("Immediate",),
    "volumeMode": ("Filesystem",),
    # the cluster's own set-up
    "failurePolicy": ("Fail",),
    "finalizers": ("kubernetes", "kubernetes.io/pv-protection", "kubernetes.io/pvc-protection"),
    "matchPolicy": ("Equivalent",),
    "preemptionPolicy": ("PreemptLowerPriority",),
    "reinvocationPolicy": ("Never",),
    "strategy": ("None",),
    # of several kinds
    "timeoutSeconds": (1, 10800),
    "type": ("", "ClusterIP", "Opaque", "RollingUpdate"),
}
"""By the name of the field."""

_GIVEN = frozenset(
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
"""What is allocated, or follows from the rest, whatever its value."""

_MARKS = frozenset(
    {
        "deployment.kubernetes.io/revision",
        "deprecated.daemonset.template.generation",
        "kubernetes.io/metadata.name",
    }
)
"""The labels and annotations among them."""

_FREE = frozenset({"annotations", "binaryData", "data", "labels", "nodeSelector"})
"""Maps whose keys are anybody's words."""

_SAY_SOMETHING_EMPTY = frozenset({"egress", "emptyDir", "ingress", "selector", "tolerations"})

_FOLLOWS = {"serviceAccount": "serviceAccountName", "targetPort": "port"}


def is_server_default(tree: Any, path: Path) -> bool:
    """Tell whether all that an object has at ``path`` is what the API server would put there by itself."""
    return all(_is_default(tree, leaf) for leaf in leaf_paths(get_at_path(tree, path), path))


def _is_default(tree: Any, path: Path) -> bool:
    value, beside = get_at_path(tree, path), as_mapping(get_at_path(tree, path[:-1]))
    name = next(step for step in reversed(path) if isinstance(step, str))
    if value in (None, {}, []):
        return name not in _SAY_SOMETHING_EMPTY
    if not _FREE.isdisjoint(path):
        return name in _MARKS
    if name == "imagePullPolicy":
        return bool(value == _pull_policy(as_string(beside.get("image"))))
    if name in _FOLLOWS:
        return is_same_tree(value, beside.get(_FOLLOWS[name]))
    if name == "policyTypes":
        spec = as_mapping(tree.get("spec"))
        return spec.get(name) == (["Ingress", "Egress"] if spec.get("egress") else ["Ingress"])
    # an APIService, a webhook
    defaults = (443,) if path[-2:] == ("service", "port") else _VALUES.get(name, ())
    return (name in _GIVEN and value != "None") or any(
        is_same_tree(value, default) for default in defaults
    )


def _pull_policy(image: str) -> str:
    named, _, digest = image.partition("@")
    tag = named.rpartition("/")[2].partition(":")[2]
    return "Always" if tag == "latest" or not (tag or digest) else "IfNotPresent"
