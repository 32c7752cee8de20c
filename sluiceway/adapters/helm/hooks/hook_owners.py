"""Whose an object is that has the name of a hook. Helm never asks, and puts none of its marks on what a hook makes."""

from collections.abc import Iterable, Iterator, Sequence

from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.manifests import HOOK, Item
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.stored import recovery, release
from sluiceway.adapters.helm.stored.release import Release
from sluiceway.adapters.helm.target import Target
from sluiceway.adapters.kubernetes.helm_ownership import annotations, by_hand, release_of
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, items, mapping, text
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.reasons import Reason
from sluiceway.model.trees import MISSING, at_path

_LABELS = ("app.kubernetes.io/instance", "release")
"""Where charts write the name of the release."""
_HOOK_FIELD = ("fieldsV1", "f:metadata", "f:annotations", f"f:{HOOK}")
_KEPT_REVISIONS = 10


def foreign_objects(session: Session, hooks: Iterable[Item], live: Live, last: Release | None) -> list[LiveObject]:
    """Return the objects of the hooks' names of which nothing shows that they are this release's."""
    ended = (
        live.get(recovery.record(session.target, last.revision)) if last and last.state == release.DEPLOYED else None
    )
    until = max((text(entry.get("time")) for entry in _of_helm(ended)), default="") if ended else ""
    there = [
        (found, _is_ours(session.target, hook, found, until))
        for hook in hooks
        if (found := live.get(Named.of(hook.object)))
    ]
    unsure = {found.address for found, ours in there if ours is None}
    revisions = _revisions(session, last)
    while unsure and (revision := next(revisions, None)):
        unsure -= _hooks_run_by(revision)
    return [found for found, ours in there if ours is False or found.address in unsure]


def _hooks_run_by(revision: Release) -> set[str]:
    """Return the addresses of the hooks that may have run up to a revision: the first one is an install."""
    first = revision.revision == 1
    return {item.address for item in revision.items if item.hook and (item.made_by("install") or not first)}


def was_applied(found: LiveObject) -> bool:
    """Tell whether helm made the object server-side, as it then does with all of its release."""
    return any(entry.get("operation") == "Apply" for entry in _of_helm(found))


def _not_ours(target: Target, objects: Sequence[LiveObject]) -> Reason:
    """Return why a deploy does not start whose hooks have the names of these objects."""
    addresses = [found.address for found in objects]
    free = [found for found in objects if not any(release_of(found))]
    marks = annotations(target.release, target.namespace)
    hand_over = (
        f" If an earlier install of this release left it, or it may be lost, {by_hand('annotate', free, marks)} "
        "gives it to the release: the next preview shows what the hook does to it."
    )
    return Reason(
        "preparation-failed",
        f"a hook has the name of an object that is there already, and is not this release's: {listed(addresses)}",
        "Helm would delete or overwrite it: give the hook another name." + (hand_over if free else ""),
        names={"objects": ", ".join(addresses)},
    )


def _is_ours(target: Target, hook: Item, found: LiveObject, until: str) -> bool | None:
    """Tell it from the object; None for the hook of some release, made before this one's last deploy ended."""
    if any(release_of(found)):
        return release_of(found) == (target.release, target.namespace)
    by_a_hook = any(at_path(entry, _HOOK_FIELD) is not MISSING for entry in _of_helm(found))
    if not by_a_hook or "" < until < text(found.metadata.get("creationTimestamp")):
        return False
    stated, held = (mapping(side.metadata.get("labels")) for side in (hook.object, found))
    names = {text(held[label]) for label in _LABELS if label in held and stated.get(label) == target.release}
    if names - {target.release}:
        return False
    return True if names and found.namespace == target.namespace else None


def _revisions(session: Session, last: Release | None) -> Iterator[Release]:
    """Yield the last revision, then read earlier ones: a deploy that was rolled back has left its hooks."""
    if last is None:
        return
    yield last
    for number in range(last.revision - 1, max(0, last.revision - _KEPT_REVISIONS), -1):
        if isinstance(read := release.ask(session, number), Release):
            yield read


def _of_helm(found: LiveObject) -> Iterator[Tree]:
    """Yield helm's entries of the managed fields. It names them after its program, which may be ``helm3``."""
    entries = map(mapping, items(found.metadata.get("managedFields")))
    return (entry for entry in entries if "helm" in text(entry.get("manager")).lower())
