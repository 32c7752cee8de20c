"""Releases that helm refuses to deploy, and for each a way out that deletes no object."""

from sluiceway.adapters.helm.deploying import rollback
from sluiceway.adapters.helm.left import leaving
from sluiceway.adapters.helm.live import claims, lookup
from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.stored import release
from sluiceway.adapters.helm.stored.history import History
from sluiceway.adapters.helm.stored.release import DEPLOYED, SUPERSEDED, UNINSTALLED, Release
from sluiceway.adapters.helm.target import Target
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.reasons import Reason

_CAUSES = {
    UNINSTALLED: "helm sorts revision 9 behind 10, takes the release for installed, and refuses to deploy it",
    "uninstalling": "an uninstall is at work on it, or was cut off, and helm refuses to deploy it",
}


def blocked(session: Session, history: History, last: Release | Reason | None) -> Reason:
    """Return why no deploy of a release can succeed whose history blocks it."""
    target = session.target
    cause = _CAUSES.get(history.state, "no revision is deployed, and helm refuses to deploy it")
    if history.pending:
        cause = "a deploy is at work on it, or could not record its end, and helm refuses the next one"
    way = _way_out(session, history, last) if isinstance(last, Release) else _forget(target, history.last)
    return Reason(
        "tool-error",
        f"the release {target.release} is {history.state} since revision {history.last}: {cause}",
        f"If nothing is at work on it: {way}",
        detail="release-pending",
        names={"release": target.release, "namespace": target.namespace},
    )


def _way_out(session: Session, history: History, last: Release) -> str:
    """Name a rollback that deletes nothing: to the last good revision, else to the one that was cut off."""
    target = session.target
    if history.pending and leaving.concerned(target.left, last.items):
        return f"{_forget(target, last.revision)} A rollback could reset the fields that are left to others."
    good = history.newest(DEPLOYED) or history.newest(SUPERSEDED)
    back = release.ask(session, good) if good and last.state in ("pending-upgrade", "pending-rollback") else None
    if not isinstance(back, Release):
        return _way_on(session, last)
    if lost := _lost(session, last, back):
        # Once the cut-off revision is deployed, no deploy deletes what it had still to delete.
        way = _forget(target, last.revision) if _lost(session, back, last) else _way_on(session, last)
        return f"{way} Going back to revision {back.revision} could delete {listed(lost)}."
    return _rollback(target, back.revision)


def _way_on(session: Session, last: Release) -> str:
    target = session.target
    way, forget = _rollback(target, last.revision), _forget(target, last.revision)
    hooks = [item for item in last.items if item.hook]
    migrates = last.state == "pending-upgrade" and any(item.made_by("upgrade") for item in hooks)
    if migrates or _lost(session, last, last):
        return forget
    if last.state == "pending-install" and any(item.made_by("install") for item in hooks):
        return f"{way} It runs no hooks of the install; where they still have to run, {forget}"
    if last.state == UNINSTALLED:
        erase = f"`kubectl delete secret --selector=owner=helm,name={target.release} {target.namespace_flag()}`"
        return f"{way} Or, where the history is not needed, {erase} lets a deploy install anew."
    return way


def _lost(session: Session, last: Release, back: Release) -> list[str]:
    deleted = [Named.of(item.object) for item in rollback.deleted_by_rollback(last.items, back.items)]
    deleted += claims.deleted_claims(last.items, back.items)
    live = lookup.read(session, deleted)
    return [named.address for named in deleted] if isinstance(live, Reason) else rollback.at_risk(deleted, live)


def _rollback(target: Target, revision: int) -> str:
    """Name the revision always: without, helm goes back by one, to a failed one too."""
    return (
        f"`helm rollback {target.release} {revision} {target.namespace_flag()}` puts out revision {revision} again, "
        "and deletes nothing. Then preview again, also if that ends with an error."
    )


def _forget(target: Target, revision: int) -> str:
    return (
        f"`kubectl delete secret {record(target, revision).name} {target.namespace_flag()}` makes helm forget "
        f"revision {revision}, and leaves every object as it is. Then `sluiceway drift` shows what is to do."
    )


def next_record(target: Target, history: History) -> Named:
    """Return the Secret in which helm will store the next revision."""
    return record(target, history.last + 1)


def record(target: Target, revision: int) -> Named:
    """Return the Secret in which helm stores a revision."""
    return Named("v1", "Secret", target.namespace, f"sh.helm.release.v1.{target.release}.v{revision}")


def unread_revision(target: Target, history: History, live: Live) -> Reason | None:
    """Return why helm can't store the next revision: it passes over one that it can't read, without a word."""
    if live.get(next_record(target, history)) is None:
        return None
    revision = history.last + 1
    return Reason(
        "tool-error",
        f"helm can't read revision {revision} of the release {target.release}, or another deploy has just begun it",
        f"If `helm history {target.release} {target.namespace_flag()}` lists it, preview again. If not, "
        f"{_forget(target, revision)}",
        names={"release": target.release, "namespace": target.namespace},
    )
