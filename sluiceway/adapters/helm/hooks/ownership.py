"""Works out who owns an object that has a hook's name."""

from collections.abc import Iterable, Iterator, Sequence

from sluiceway.adapters.helm import release
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.lookup import ClusterState, revision_ref
from sluiceway.adapters.helm.manifests import (
    HOOK,
    ChartManifest,
)
from sluiceway.adapters.helm.release import Release
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.helm_ownership import (
    kubectl_commands,
    owning_release,
    release_annotation_arguments,
)
from sluiceway.adapters.kubernetes.objects import (
    LiveObject,
    Tree,
    as_list,
    as_mapping,
    as_string,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names
from sluiceway.model.trees import MISSING, get_at_path

_LABELS = ("app.kubernetes.io/instance", "release")
"""Where charts write the name of the release."""

_HOOK_FIELD = ("fieldsV1", "f:metadata", "f:annotations", f"f:{HOOK}")

_KEPT_REVISIONS = 10


def foreign_objects(
    client: HelmClient, hooks: Iterable[ChartManifest], live: ClusterState, last: Release | None
) -> list[LiveObject]:
    """Return the objects of the hooks' names of which nothing shows that they are this release's."""
    ended = (
        live.get(revision_ref(client.target, last.revision))
        if last and last.state == release.DEPLOYED
        else None
    )
    until = (
        max((as_string(entry.get("time")) for entry in _of_helm(ended)), default="")
        if ended
        else ""
    )
    there = [
        (found, _is_ours(client.target, hook, found, until))
        for hook in hooks
        if (found := live.get(hook.ref))
    ]
    unsure = {found.address for found, ours in there if ours is None}
    revisions = _revisions(client, last)
    while unsure and (revision := next(revisions, None)):
        unsure -= _hooks_run_by(revision)
    return [found for found, ours in there if ours is False or found.address in unsure]


def _hooks_run_by(revision: Release) -> set[str]:
    """Return the addresses of the hooks that may have run up to a revision: the first one is an install."""
    first = revision.revision == 1
    return {
        item.address
        for item in revision.items
        if item.hook and (item.made_by("install") or not first)
    }


def _not_ours(target: HelmTarget, objects: Sequence[LiveObject]) -> Reason:
    """Return why a deploy does not start whose hooks have the names of these objects."""
    addresses = [found.address for found in objects]
    free = [found for found in objects if not any(owning_release(found))]
    marks = release_annotation_arguments(target.release, target.namespace)
    hand_over = (
        f" If an earlier install of this release left it, or it may be lost, "
        f"{kubectl_commands('annotate', free, marks)} "
        "gives it to the release: the next preview shows what the hook does to it."
    )
    return Reason(
        "preparation-failed",
        f"a hook has the name of an object that is there already, and is not this release's: {join_names(addresses)}",
        "Helm would delete or overwrite it: give the hook another name."
        + (hand_over if free else ""),
        names={"objects": ", ".join(addresses)},
    )


def _is_ours(target: HelmTarget, hook: ChartManifest, found: LiveObject, until: str) -> bool | None:
    """Tell it from the object; None for the hook of some release, made before this one's last deploy ended."""
    if any(owning_release(found)):
        return owning_release(found) == (target.release, target.namespace)
    by_a_hook = any(get_at_path(entry, _HOOK_FIELD) is not MISSING for entry in _of_helm(found))
    if not by_a_hook or "" < until < as_string(found.metadata.get("creationTimestamp")):
        return False
    stated, held = (as_mapping(side.metadata.get("labels")) for side in (hook.object, found))
    names = {
        as_string(held[label])
        for label in _LABELS
        if label in held and stated.get(label) == target.release
    }
    if names - {target.release}:
        return False
    return True if names and found.namespace == target.namespace else None


def _revisions(client: HelmClient, last: Release | None) -> Iterator[Release]:
    """Yield the last revision, then read earlier ones: a deploy that was rolled back has left its hooks."""
    if last is None:
        return
    yield last
    for number in range(last.revision - 1, max(0, last.revision - _KEPT_REVISIONS), -1):
        if isinstance(read := release.read_revision(client, number), Release):
            yield read


def _was_applied(found: LiveObject) -> bool:
    """Tell whether helm, by whatever name, made the object server-side, as it then does with all of its release."""
    return any(entry.get("operation") == "Apply" for entry in _of_helm(found))


def _of_helm(found: LiveObject) -> Iterator[Tree]:
    """Yield helm's entries of the managed fields. It names them after its program, which may be ``helm3``."""
    entries = map(as_mapping, as_list(found.metadata.get("managedFields")))
    return (entry for entry in entries if "helm" in as_string(entry.get("manager")).lower())
