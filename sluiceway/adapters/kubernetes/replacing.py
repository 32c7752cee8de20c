"""How to get past a field that can't be changed in place, without losing what the object holds."""

from sluiceway.adapters.kubernetes.errors.table import Match

_SAVE_FIRST = "Or save what it holds, which may be the only copy, then delete it by hand and deploy anew."
_HOLDS_NO_DATA = "Or delete it by hand and deploy anew: what it runs or grants is gone until then."
_UNKNOWN = "To delete it by hand and deploy anew loses all that it holds or owns: find out first what that is."
_BY_KIND = {
    "PersistentVolumeClaim": "Do not delete the claim: its data can go with it. It can grow once it is bound; for any "
    "other change add a claim of another name, and copy the data before the old one leaves the stack.",
    "PersistentVolume": "Do not delete the volume: its data can go with it. Add one of another name, and copy the data "
    "before the old one leaves the stack.",
    "StatefulSet": "Or delete it with `kubectl delete statefulset NAME --cascade=orphan`, which leaves its pods and "
    "volume claims as they are, and deploy anew.",
    "CustomResourceDefinition": "Do not delete it: every object of its kind goes with it.",
    "Service": "Or delete it by hand and deploy anew: it loses its addresses, that of a load balancer too.",
    "Job": "Or delete it by hand once it has ended, and deploy anew: it then runs again.",
    **dict.fromkeys(("Secret", "ConfigMap"), _SAVE_FIRST),
    **dict.fromkeys(("Deployment", "DaemonSet", "RoleBinding", "ClusterRoleBinding"), _HOLDS_NO_DATA),
}


def next_step(match: Match) -> str:
    """Return the next step of a match; for a field that can't be changed, with the way out that its kind has."""
    if match.pattern.detail != "immutable-field":
        return match.pattern.next_step
    return f"{match.pattern.next_step} {_BY_KIND.get(match.names.get('kind', ''), _UNKNOWN)}"
