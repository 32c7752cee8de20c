"""Works out whether an existing object with a hook's name belongs to the release.

Helm deletes whatever has a hook's name, and it doesn't put the release's annotations on what a
hook creates. So an object counts as the release's only if there is evidence for that.
"""

from collections.abc import Iterable, Iterator
from typing import Literal

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.lookup import ClusterState, revision_ref
from sluiceway.adapters.helm.manifests import HOOK_ANNOTATION, ChartManifest
from sluiceway.adapters.helm.release import DEPLOYED, UNINSTALLING, Release, try_read_revision
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.helm_ownership import (
    HELM_MANAGER,
    kubectl_commands,
    owning_release,
    release_annotation_arguments,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping, as_string
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, get_at_path

_RELEASE_LABELS = ("app.kubernetes.io/instance", "release")
"""The labels in which charts usually put the name of the release."""

_HOOK_ANNOTATION_FIELD = ("fieldsV1", "f:metadata", "f:annotations", f"f:{HOOK_ANNOTATION}")

_MAX_REVISIONS = 10
"""Helm keeps this many revisions by default."""

_Owner = Literal["this-release", "other", "some-hook"]
"""``some-hook``: the hook of an unknown release created it before our last deploy ended."""


def check_hook_objects(
    client: HelmClient, hooks: Iterable[ChartManifest], live: ClusterState, last: Release | None
) -> None:
    """Fail if a hook would delete or overwrite an object that is not the release's."""
    foreign = find_foreign_objects(client, hooks, live, last)
    if not foreign:
        return

    next_step = "Helm would delete or overwrite it: give the hook another name."
    if unowned := [obj for obj in foreign if not any(owning_release(obj))]:
        annotations = release_annotation_arguments(client.target.release, client.target.namespace)
        command = kubectl_commands("annotate", unowned, annotations)
        next_step += (
            " If an earlier install of this release left it, or if losing it is acceptable, "
            f"{command} gives it to the release. The next preview shows what the hook does to it."
        )

    addresses = [obj.address for obj in foreign]
    reason = Reason(
        "preparation-failed",
        "a hook has the name of an object that already exists and is not part of this release: "
        f"{join_names(addresses)}",
        next_step,
        names={"objects": ", ".join(addresses)},
    )
    raise StepFailed(reason)


def find_foreign_objects(
    client: HelmClient, hooks: Iterable[ChartManifest], live: ClusterState, last: Release | None
) -> list[LiveObject]:
    """Return the objects that have a hook's name and no sign of belonging to the release."""
    deploy_end = _find_deploy_end_time(client.target, live, last)
    owners = [
        (obj, _identify_owner(client.target, hook, obj, deploy_end))
        for hook in hooks
        if (obj := live.get(hook.ref))
    ]

    # Each earlier revision costs a command, so stop as soon as all objects are accounted for.
    unexplained = {obj.address for obj, owner in owners if owner == "some-hook"}
    revisions = _read_revisions_backwards(client, last)
    while unexplained and (revision := next(revisions, None)):
        unexplained -= list_hooks_run_by(revision)

    return [obj for obj, owner in owners if owner == "other" or obj.address in unexplained]


def list_hooks_run_by(revision: Release) -> set[str]:
    """Return the addresses of a revision's hooks that may have run by the time that it ended."""
    hooks = [manifest for manifest in revision.manifests if manifest.is_hook]
    if revision.revision == 1 and revision.state != UNINSTALLING:
        hooks = [hook for hook in hooks if hook.is_applied_on("install")]
    return {hook.address for hook in hooks}


def was_written_by_helm(obj: LiveObject) -> bool:
    return bool(_helm_entries(obj))


def was_applied_by_helm(obj: LiveObject) -> bool:
    return any(entry.get("operation") == "Apply" for entry in _helm_entries(obj))


def _find_deploy_end_time(target: HelmTarget, live: ClusterState, last: Release | None) -> str:
    """Return when helm last wrote the deployed revision, or an empty string if that is unknown."""
    if last is None or last.state != DEPLOYED:
        return ""
    secret = live.get(revision_ref(target, last.revision))
    if secret is None:
        return ""
    return max((as_string(entry.get("time")) for entry in _helm_entries(secret)), default="")


def _identify_owner(
    target: HelmTarget, hook: ChartManifest, obj: LiveObject, deploy_end: str
) -> _Owner:
    annotated_owner = owning_release(obj)
    if any(annotated_owner):
        return "this-release" if annotated_owner == (target.release, target.namespace) else "other"

    is_from_hook = any(
        get_at_path(entry, _HOOK_ANNOTATION_FIELD) is not MISSING for entry in _helm_entries(obj)
    )
    created = as_string(obj.metadata.get("creationTimestamp"))
    if not is_from_hook or (deploy_end and created > deploy_end):
        return "other"

    # A label counts only if this chart puts the release's name in it.
    labelled_releases = {
        as_string(obj.labels[label])
        for label in _RELEASE_LABELS
        if label in obj.labels and hook.object.labels.get(label) == target.release
    }
    if labelled_releases - {target.release}:
        return "other"
    if labelled_releases and obj.namespace == target.namespace:
        return "this-release"
    return "some-hook"


def _read_revisions_backwards(client: HelmClient, last: Release | None) -> Iterator[Release]:
    """Yield the stored revisions, newest first. Even one that was rolled back has left hooks."""
    if last is None:
        return
    yield last
    for number in range(last.revision - 1, max(0, last.revision - _MAX_REVISIONS), -1):
        if revision := try_read_revision(client, number):
            yield revision


def _helm_entries(obj: LiveObject) -> list[Tree]:
    """Return helm's managed fields entries. The manager is the executable's name, as in helm3."""
    entries = map(as_mapping, as_list(obj.metadata.get("managedFields")))
    return [entry for entry in entries if HELM_MANAGER in as_string(entry.get("manager")).lower()]
