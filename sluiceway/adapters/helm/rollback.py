"""When helm may undo a failed deploy, and how a person gets out of a release that helm refuses to deploy.

Helm's rollback and uninstall delete objects that they never created, so both are checked first (decision 0125).
"""

from collections.abc import Iterator, Sequence

from sluiceway.adapters.helm.live.claims import deleted_claims
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.release import DEPLOYED, SUPERSEDED, UNINSTALLED, History
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes.objects import ObjectRef
from sluiceway.model.text import join_names


def objection(
    history: History,
    stored: Sequence[ChartManifest],
    items: Sequence[ChartManifest],
    live: ClusterState,
) -> str | None:
    """Return why helm must not undo the deploy of ``items`` over ``stored``; None where that loses nothing."""
    if history.state == UNINSTALLED:
        return "helm's uninstall would erase the history that was kept"
    if history.states:
        # a rollback that fails marks a failed revision as superseded
        back = history.newest(DEPLOYED, SUPERSEDED)
        if history.newest(DEPLOYED) is None:
            return "no revision is deployed that helm could go back to"
        if back != history.newest(DEPLOYED):
            return f"helm would go back to revision {back}, which is not the deployed one"
        undoing, deleted = "rollback", deleted_by_rollback(items, stored)
    else:
        undoing, deleted = "uninstall", [item for item in items if item.made_by("delete")]
    # What the deploy's own hooks do to their objects is on the row.
    approved = {
        item.key
        for item in items
        if item.hook and item.made_by("upgrade" if history.states else "install")
    }
    lost = at_risk(
        [*(it.ref for it in deleted if it.key not in approved), *deleted_claims(items, stored)],
        live,
    )
    return (
        f"helm's {undoing} could delete what was there before: {join_names(lost)}" if lost else None
    )


def deleted_by_rollback(
    last: Sequence[ChartManifest], back: Sequence[ChartManifest]
) -> list[ChartManifest]:
    """Return what going from one revision back to another deletes: a hook deletes whatever has its name."""
    staying = {item.key for item in back}
    dropped = [item for item in last if not item.hook and item.key not in staying]
    return [*dropped, *(item for item in back if item.hook and item.made_by("rollback"))]


def at_risk(names: Sequence[ObjectRef], live: ClusterState) -> list[str]:
    """Return the addresses of those that are in the cluster, or may be."""
    return [
        named.address if live.get(named) else f"{named.address} (may not be read)"
        for named in dict.fromkeys(names)
        if live.get(named) or named in live.denied
    ]


def notes(target: HelmTarget, why_not: str | None) -> Iterator[str]:
    """Say what a deploy leaves out of waiting and rolling back; ``why_not`` is the :func:`objection`."""
    if not target.wait:
        yield "the deploy does not wait until the objects are ready, and a failure is not rolled back (wait: false)"
    elif not target.rollback:
        yield "a failure of this deploy is not rolled back (rollback: false)"
    elif why_not:
        yield f"a failure of this deploy is not rolled back, since {why_not}"
