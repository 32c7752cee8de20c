"""Explains how to recover a release that helm refuses to deploy."""

from sluiceway.adapters.helm import ignore_differences, release
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live import lookup
from sluiceway.adapters.helm.live.claims import deleted_claims
from sluiceway.adapters.helm.live.lookup import ClusterState, revision_ref
from sluiceway.adapters.helm.release import DEPLOYED, SUPERSEDED, UNINSTALLED, History, Release
from sluiceway.adapters.helm.rollback import at_risk, deleted_by_rollback
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names

_CAUSES = {
    UNINSTALLED: "helm sorts revision 9 behind 10, takes the release for installed, and refuses to deploy it",
    "uninstalling": "an uninstall is at work on it, or was cut off, and helm refuses to deploy it",
}


def blocked(client: HelmClient, history: History, last: Release | Reason | None) -> Reason:
    """Return why no deploy of a release can succeed whose history blocks it."""
    target = client.target
    cause = _CAUSES.get(history.state, "no revision is deployed, and helm refuses to deploy it")
    if history.pending:
        cause = (
            "a deploy is at work on it, or could not record its end, and helm refuses the next one"
        )
    way = (
        _way_out(client, history, last)
        if isinstance(last, Release)
        else _forget(target, history.last)
    )
    return Reason(
        "tool-error",
        f"the release {target.release} is {history.state} since revision {history.last}: {cause}",
        f"If nothing is at work on it: {way}",
        detail="release-pending",
        names={"release": target.release, "namespace": target.namespace},
    )


def _way_out(client: HelmClient, history: History, last: Release) -> str:
    """Name a rollback that deletes nothing: to the last good revision, else to the one that was cut off."""
    target = client.target
    if history.pending and ignore_differences.concerned(target.ignored, last.items):
        return f"{_forget(target, last.revision)} A rollback could reset the fields that are left to others."
    good = history.newest(DEPLOYED) or history.newest(SUPERSEDED)
    back = (
        release.read_revision(client, good)
        if good and last.state in ("pending-upgrade", "pending-rollback")
        else None
    )
    if not isinstance(back, Release):
        return _way_on(client, last)
    if lost := _lost(client, last, back):
        # Once the cut-off revision is deployed, no deploy deletes what it had still to delete.
        way = _forget(target, last.revision) if _lost(client, back, last) else _way_on(client, last)
        return f"{way} Going back to revision {back.revision} could delete {join_names(lost)}."
    return _rollback(target, back.revision)


def _way_on(client: HelmClient, last: Release) -> str:
    target = client.target
    way, forget = _rollback(target, last.revision), _forget(target, last.revision)
    hooks = [item for item in last.items if item.hook]
    migrates = last.state == "pending-upgrade" and any(item.made_by("upgrade") for item in hooks)
    if migrates or _lost(client, last, last):
        return forget
    if last.state == "pending-install" and any(item.made_by("install") for item in hooks):
        return f"{way} It runs no hooks of the install; where they still have to run, {forget}"
    if last.state == UNINSTALLED:
        erase = f"`kubectl delete secret --selector=owner=helm,name={target.release} {target.namespace_flag()}`"
        return f"{way} Or, where the history is not needed, {erase} lets a deploy install anew."
    return way


def _lost(client: HelmClient, last: Release, back: Release) -> list[str]:
    deleted = [item.ref for item in deleted_by_rollback(last.items, back.items)]
    deleted += deleted_claims(last.items, back.items)
    live = lookup.read(client, deleted)
    return (
        [named.address for named in deleted] if isinstance(live, Reason) else at_risk(deleted, live)
    )


def _rollback(target: HelmTarget, revision: int) -> str:
    """Name the revision always: without, helm goes back by one, to a failed one too."""
    return (
        f"`helm rollback {target.release} {revision} {target.namespace_flag()}` puts out revision {revision} again, "
        "and deletes nothing. Then preview again, also if that ends with an error."
    )


def _forget(target: HelmTarget, revision: int) -> str:
    return (
        f"`kubectl delete secret {revision_ref(target, revision).name} {target.namespace_flag()}` makes helm forget "
        f"revision {revision}, and leaves every object as it is. Then `sluiceway drift` shows what is to do."
    )


def unread_revision(target: HelmTarget, history: History, live: ClusterState) -> Reason | None:
    """Return why helm can't store the next revision: it passes over one that it can't read, without a word."""
    if live.get(revision_ref(target, history.last + 1)) is None:
        return None
    revision = history.last + 1
    return Reason(
        "tool-error",
        f"helm can't read revision {revision} of the release {target.release}, or another deploy has just begun it",
        f"If `helm history {target.release} {target.namespace_flag()}` lists it, preview again. If not, "
        f"{_forget(target, revision)}",
        names={"release": target.release, "namespace": target.namespace},
    )
