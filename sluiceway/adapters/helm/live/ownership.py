"""Refuses a deploy that would overwrite or delete objects that don't belong to the release.

Helm checks an object's owner only when it first creates the object. After that it updates and
deletes by name, even if another release or tool has taken the object over in the meantime.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.comparison import ManifestDiff
from sluiceway.adapters.helm.errors import ERRORS
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.errors.table import NAME
from sluiceway.adapters.kubernetes.helm_ownership import (
    MANAGED_BY_PATH,
    adoption_advice,
    has_keep_policy,
    is_helm_entry,
    keep_commands,
    kubectl_commands,
    owning_release,
    release_annotation_owners,
    release_move_advice,
    release_option_advice,
)
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields
from sluiceway.adapters.kubernetes.manifest_fields import manifest_fields
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.model.text import format_count
from sluiceway.model.trees import get_at_path


def check_ownership(
    diffs: Sequence[ManifestDiff],
    live: ClusterState,
    target: HelmTarget,
    unowned_hooks: Sequence[LiveObject] = (),
) -> None:
    """Fail if an object belongs to someone else, or if a new one exists and belongs to nobody.

    The advice on adopting objects also covers ``unowned_hooks``.
    """
    is_installed = any(diff.before for diff in diffs)
    unowned = []
    for diff in diffs:
        live_object = live.get(diff.manifest.ref)
        if live_object is None or diff.manifest.is_hook:
            continue

        if diff.after is None:
            if not _is_kept(diff, live_object):
                _check_may_delete(diff.manifest, live_object, target)
        elif belongs_to_other_release(live_object, target):
            reason = _other_release_reason(diff, live_object, target, is_installed=is_installed)
            raise StepFailed(reason)
        elif diff.op == "create" and not belongs_to_release(live_object, target):
            unowned.append(live_object)

    if unowned:
        raise StepFailed(_unowned_reason([*unowned, *unowned_hooks], target))


def check_deleted_namespaces(
    diffs: Sequence[ManifestDiff], live: ClusterState, target: HelmTarget
) -> None:
    """Refuse to delete the namespace of the release, or of an object that is meant to stay."""
    final_diffs = [apply_live_keep_policy(diff, live) for diff in diffs]
    first_users: dict[str | None, str] = {target.namespace: f"the release {target.release} itself"}
    for diff in final_diffs:
        if diff.op != "delete":
            first_users.setdefault(diff.manifest.ref.namespace, diff.address)

    for namespace in find_deleted_namespaces(final_diffs):
        if namespace.name in first_users:
            reason = Reason(
                "preparation-failed",
                f"the chart drops {namespace.address}, which would delete everything in it, "
                f"including {first_users[namespace.name]}",
                f"To keep it: {keep_commands([namespace])}.",
                names={"kind": namespace.kind, "object": namespace.name},
            )
            raise StepFailed(reason)


def apply_live_keep_policy(diff: ManifestDiff, live: ClusterState) -> ManifestDiff:
    """Decide whether a dropped object is kept or deleted. Helm reads that from the live object."""
    live_object = live.get(diff.manifest.ref)
    if diff.after is not None or live_object is None:
        return diff
    return replace(diff, op="forget" if _is_kept(diff, live_object) else "delete")


def find_deleted_objects(diffs: Iterable[ManifestDiff], live: ClusterState) -> list[LiveObject]:
    """Return the objects that helm deletes: the live one if it was read, or else the stored one."""
    deleted = []
    for diff in diffs:
        manifest = diff.manifest
        if manifest.is_hook or live.lacks(manifest.ref):
            continue
        if apply_live_keep_policy(diff, live).op == "delete":
            deleted.append(live.get(manifest.ref) or manifest.object)
    return deleted


def find_deleted_namespaces(diffs: Iterable[ManifestDiff]) -> list[LiveObject]:
    deleted = [diff.manifest.object for diff in diffs if diff.op == "delete"]
    return [obj for obj in deleted if obj.is_namespace]


def keep_or_delete_advice(objects: Sequence[LiveObject]) -> str:
    """Return the next step for dropped objects that now belong to someone else."""
    return (
        f"To keep it: {keep_commands(objects)}. To really delete it: "
        f"{kubectl_commands('delete', objects)}."
    )


def _check_may_delete(stored: ChartManifest, live_object: LiveObject, target: HelmTarget) -> None:
    if belongs_to_other_release(live_object, target):
        release, namespace = owning_release(live_object)
        reason = Reason(
            "preparation-failed",
            f"the chart drops {live_object.address}, which belongs to the release "
            f"{namespace}/{release} now: helm would delete it anyway",
            f"To keep it: {keep_commands([live_object])}.",
            names={**_object_names(live_object), "owner": release},
        )
        raise StepFailed(reason)

    if manager := find_new_manager(stored, live_object):
        reason = Reason(
            "preparation-failed",
            f"the chart drops {live_object.address}, which the field manager {manager} has taken "
            "over: helm would delete it anyway",
            keep_or_delete_advice([live_object]),
            names={**_object_names(live_object), "manager": manager},
        )
        raise StepFailed(reason)


def find_new_manager(stored: ChartManifest, live_object: LiveObject) -> str | None:
    """Return the manager that now applies an object of which helm owns only the metadata.

    This is how an object looks after a kubectl stack has taken it over. If it moved the other way,
    a user set the release's annotations, and not helm.
    """
    annotators = release_annotation_owners(live_object)
    if not annotators or not all(map(is_helm_entry, annotators)):
        return None
    try:
        fields = manifest_fields(stored.tree, live_object)
    except UnreadableFields:
        return None

    owners = [owner for field in fields if field.path[0] != "metadata" for owner in field.owners]
    if any(map(is_helm_entry, owners)):
        return None
    return next((owner.manager for owner in owners if owner.is_applied_by(owner.manager)), None)


def _is_kept(diff: ManifestDiff, live_object: LiveObject) -> bool:
    return has_keep_policy(live_object) and not diff.is_replaced_by_hook


def belongs_to_release(live_object: LiveObject, target: HelmTarget) -> bool:
    has_annotations = owning_release(live_object) == (target.release, target.namespace)
    return has_annotations and get_at_path(live_object.tree, MANAGED_BY_PATH) == "Helm"


def belongs_to_other_release(live_object: LiveObject, target: HelmTarget) -> bool:
    owner = owning_release(live_object)
    has_valid_owner = all(re.fullmatch(NAME, part) for part in owner)
    return has_valid_owner and owner != (target.release, target.namespace)


def _other_release_reason(
    diff: ManifestDiff, live_object: LiveObject, target: HelmTarget, *, is_installed: bool
) -> Reason:
    release, namespace = owning_release(live_object)
    if is_installed:
        next_step = ERRORS["not-owned"].format_next_step()
    else:
        next_step = release_option_advice(release, namespace)
    if diff.before is None:
        next_step += f" {release_move_advice(live_object, target.release, target.namespace)}"

    return Reason(
        "tool-error",
        f"{live_object.kind} {live_object.name} already exists and is not part of this release: "
        f"it belongs to the release {namespace}/{release}",
        next_step,
        names={**_object_names(live_object), "owner": release},
    )


def _unowned_reason(objects: Sequence[LiveObject], target: HelmTarget) -> Reason:
    first, *others = objects
    also = ""
    if others:
        also = f". The same goes for {format_count(len(others), 'other object')} of the chart"
    return Reason(
        "tool-error",
        f"{first.kind} {first.name} already exists and is not part of this release: it lacks "
        f"helm's label or annotations{also}",
        adoption_advice(objects, target.release, target.namespace),
        names=_object_names(first),
    )


def _object_names(obj: LiveObject) -> dict[str, str]:
    names = {"kind": obj.kind, "object": obj.name, "namespace": obj.namespace}
    return {key: name for key, name in names.items() if name}
