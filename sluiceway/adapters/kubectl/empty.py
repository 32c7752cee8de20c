"""A stack without objects. With ``prune`` it deletes all it had, so it must be meant, and must be what Git holds."""

from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubectl.manifests.paths import kustomization_in, manifest_files
from sluiceway.adapters.kubectl.manifests.rendering import Rendered
from sluiceway.adapters.kubectl.target import Target
from sluiceway.git_checkout import is_sparse, lacks_submodule
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure


def empty_set(place: Workplace, target: Target, rendered: Rendered) -> Rendered | Failure:
    """Return a set that holds no object, with a note where it has no file either; or why it is not taken as empty."""
    path, shown = place.directory, place.stack.path
    if not target.allow_empty:
        return Failure(_not_allowed(shown))
    if rendered.empty_files or kustomization_in(path):
        return rendered
    found = f"{shown} holds no manifest" if path.exists() else f"{shown} is not there"
    if lacks_submodule(path):
        return Failure(_in_doubt(shown, "its submodule is not checked out", "Run `git submodule update --init`"))
    if is_sparse(path):
        return Failure(_in_doubt(shown, "the checkout is sparse", "Run it in a full checkout"))
    if shown != "." and manifest_files(path, place.root, recursive=True):
        found += " (those in its subdirectories are read only with recursive: true)"
    effect = "a deploy prunes what it had" if target.prune else "without prune, what it deployed stays in the cluster"
    return replace(rendered, notes=(f"{found}, so the stack is empty (allowEmpty): {effect}",))


def _not_allowed(path: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"{path} holds no object at all",
        "If that is meant, set allowEmpty: true; with prune, everything the stack deployed is then deleted.",
        detail="empty-set",
        names={"path": path},
    )


def _in_doubt(path: str, why: str, way: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"{path} has no manifests here, but Git may hold some: {why}",
        f"{way}; until then nothing is deleted.",
        detail="empty-set",
        names={"path": path},
    )
