"""Whether helm may undo a deploy that fails: its rollback and its uninstall delete what they never made."""

from collections.abc import Iterator, Sequence

from sluiceway.adapters.helm.live import claims
from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.stored.history import History
from sluiceway.adapters.helm.stored.release import DEPLOYED, SUPERSEDED, UNINSTALLED
from sluiceway.adapters.helm.target import Target
from sluiceway.adapters.kubernetes.wording import listed


def objection(history: History, stored: Sequence[Item], items: Sequence[Item], live: Live) -> str | None:
    """Return why helm must not undo the deploy of ``items`` over ``stored``; None where that loses nothing."""
    if history.state == UNINSTALLED:
        return "helm's uninstall would erase the history that was kept"
    if history.states:
        back = history.newest(DEPLOYED, SUPERSEDED)  # a rollback that fails marks a failed revision as superseded
        if history.newest(DEPLOYED) is None:
            return "no revision is deployed that helm could go back to"
        if back != history.newest(DEPLOYED):
            return f"helm would go back to revision {back}, which is not the deployed one"
        undoing, deleted = "rollback", deleted_by_rollback(items, stored)
    else:
        undoing, deleted = "uninstall", [item for item in items if item.made_by("delete")]
    # What the deploy's own hooks do to their objects is on the row.
    approved = {item.key for item in items if item.hook and item.made_by("upgrade" if history.states else "install")}
    lost = at_risk(
        [*(Named.of(it.object) for it in deleted if it.key not in approved), *claims.deleted_claims(items, stored)],
        live,
    )
    return f"helm's {undoing} could delete what was there before: {listed(lost)}" if lost else None


def deleted_by_rollback(last: Sequence[Item], back: Sequence[Item]) -> list[Item]:
    """Return what going from one revision back to another deletes: a hook deletes whatever has its name."""
    staying = {item.key for item in back}
    dropped = [item for item in last if not item.hook and item.key not in staying]
    return [*dropped, *(item for item in back if item.hook and item.made_by("rollback"))]


def at_risk(names: Sequence[Named], live: Live) -> list[str]:
    """Return the addresses of those that are in the cluster, or may be."""
    return [
        named.address if live.get(named) else f"{named.address} (may not be read)"
        for named in dict.fromkeys(names)
        if live.get(named) or named in live.denied
    ]


def notes(target: Target, why_not: str | None) -> Iterator[str]:
    """Say what a deploy leaves out of waiting and rolling back; ``why_not`` is the :func:`objection`."""
    if not target.wait:
        yield "the deploy does not wait until the objects are ready, and a failure is not rolled back (wait: false)"
    elif not target.rollback:
        yield "a failure of this deploy is not rolled back (rollback: false)"
    elif why_not:
        yield f"a failure of this deploy is not rolled back, since {why_not}"
