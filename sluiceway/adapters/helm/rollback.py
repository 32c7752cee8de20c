"""Decides whether helm may undo a failed deploy.

Helm undoes a failed upgrade with a rollback, which deletes what only the failed revision has. It
undoes a failed install with an uninstall, which deletes everything. Neither checks whether the
deploy created the object, so either can delete something that existed before.
"""

from collections.abc import Iterator, Sequence

from sluiceway.adapters.helm.live.claims import find_deleted_claims
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest, Event
from sluiceway.adapters.helm.release import DEPLOYED, SUPERSEDED, UNINSTALLED, History
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.text import join_names


def find_undo_risk(
    history: History,
    stored: Sequence[ChartManifest],
    rendered: Sequence[ChartManifest],
    live: ClusterState,
) -> str | None:
    """Describe what undoing this deploy could destroy. Return None if undoing it is safe."""
    if history.state == UNINSTALLED:
        return "helm's uninstall would erase the release's kept history"

    event: Event
    if history.states:
        if risk := _find_wrong_rollback_target(history):
            return risk
        event, undo = "upgrade", "rollback"
        deleted = find_deleted_by_rollback(rendered, stored)
    else:
        event, undo = "install", "uninstall"
        deleted = [manifest for manifest in rendered if manifest.is_applied_on("delete")]

    # The row already shows what this deploy's own hooks do to their objects.
    approved = {hook.key for hook in rendered if hook.is_hook and hook.is_applied_on(event)}
    refs = [manifest.ref for manifest in deleted if manifest.key not in approved]
    refs += find_deleted_claims(rendered, stored)
    if existing := describe_existing(refs, live):
        return f"helm's {undo} could delete objects that existed before: {join_names(existing)}"
    return None


def _find_wrong_rollback_target(history: History) -> str | None:
    deployed = history.find_newest(DEPLOYED)
    if deployed is None:
        return "no revision is deployed that helm could roll back to"

    # A rollback that fails marks the failed revision as superseded, and helm then prefers that.
    target = history.find_newest(DEPLOYED, SUPERSEDED)
    if target != deployed:
        return f"helm would roll back to revision {target}, which is not the deployed one"
    return None


def find_deleted_by_rollback(
    current: Sequence[ChartManifest], previous: Sequence[ChartManifest]
) -> list[ChartManifest]:
    """Return what a rollback deletes. That includes any object with a rollback hook's name."""
    previous_keys = {manifest.key for manifest in previous}
    dropped = [
        manifest
        for manifest in current
        if not manifest.is_hook and manifest.key not in previous_keys
    ]
    hooks = [hook for hook in previous if hook.is_hook and hook.is_applied_on("rollback")]
    return [*dropped, *hooks]


def describe_existing(refs: Sequence[ObjectRef], live: ClusterState) -> list[str]:
    """Return the addresses of the objects that exist, or that may exist but can't be read."""
    addresses = []
    for ref in dict.fromkeys(refs):
        if live.get(ref):
            addresses.append(ref.address)
        elif ref in live.denied:
            addresses.append(f"{ref.address} (no permission to read it)")
    return addresses


def rollback_notes(target: HelmTarget, undo_risk: str | None) -> Iterator[str]:
    """Warn if a failure of this deploy will not be rolled back."""
    if not target.wait:
        yield (
            "the deploy does not wait until the objects are ready, and a failure is not rolled "
            "back (wait: false)"
        )
    elif not target.rollback:
        yield "a failure of this deploy is not rolled back (rollback: false)"
    elif undo_risk:
        yield f"a failure of this deploy is not rolled back, since {undo_risk}"
