"""What a preview says of the deploy as a whole: where it starts from, what it lacks, and what a failure leads to."""

from collections.abc import Iterator

from sluiceway.adapters.helm.comparison import comparable
from sluiceway.adapters.helm.deploying import rollback
from sluiceway.adapters.helm.live import namespaces
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import Named
from sluiceway.adapters.helm.plan import plan_of
from sluiceway.adapters.helm.readings import Readings
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.stored import given_values
from sluiceway.adapters.helm.stored.release import DEPLOYED, SUPERSEDED, Release
from sluiceway.adapters.kubernetes.helm_ownership import is_applied
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.paths import write_path
from sluiceway.model.trees import MISSING, at_path, leaves


def deploy_notes(session: Session, readings: Readings, ahead: Forecast) -> Iterator[str]:
    """Yield the notes of a row that has something to deploy."""
    if readings.release is None:
        yield from namespaces.missing_namespace(session, readings.live)
    elif not readings.same_start:
        yield _state(session, readings.release, readings.start)
        yield from _loose_ends(readings, readings.release)
    if readings.start is not None:
        yield from given_values.dropped_values(session, readings.start, helm_3=readings.way.validate)
    yield from rollback.notes(session.target, plan_of(readings, ahead).objection(session.target.left))


def _state(session: Session, last: Release, start: Release | None) -> str:
    since = f"the release {session.target.release} is {last.state} since revision {last.revision}"
    if start is None:
        return f"{since}: a deploy installs it anew"
    if start is last:
        return (
            f"{since}: no revision is deployed, and the row compares with that one, which may not have gone out "
            "whole. `sluiceway drift` asks the cluster"
        )
    return (
        f"{since}: revision {start.revision} is deployed, and the row compares with the deployed one: what the last "
        "one left in the cluster is not on it. `sluiceway drift` asks the cluster"
    )


def _loose_ends(readings: Readings, last: Release) -> Iterator[str]:
    """Say what of a revision that is not deployed the next one neither finishes nor takes away."""
    known = {it.address for it in readings.compared}
    there = (item.address for item in last.items if not item.hook and readings.live.get(Named.of(item.object)))
    if left := [address for address in there if address not in known]:
        yield f"left by revision {last.revision} and not in the chart, so no deploy deletes it: {', '.join(left)}"
    if fields := list(_added_fields(readings, last)):
        yield (
            f"set by revision {last.revision} and not in the chart, and helm may leave it (take it out by hand): "
            f"{listed(fields)}"
        )
    skipped = [item.address for item in readings.items if item.made_by("install") and not item.made_by(readings.event)]
    if skipped and readings.history.newest(DEPLOYED, SUPERSEDED) is None:
        yield f"the install never ended, and this deploy is an upgrade, which does not run: {', '.join(skipped)}"


def _added_fields(readings: Readings, last: Release) -> Iterator[str]:
    """Yield the live fields that only ``last`` states: a client-side upgrade takes out only what its start had."""
    failed = {item.key: item for item in last.items if not item.hook}
    for it in readings.compared:
        item = failed.get(it.after.key) if it.after else None
        live = readings.live.get(Named.of(item.object)) if item else None
        if not item or not live or is_applied(live):
            continue
        known = [comparable(side) for side in (it.before, it.after) if side]
        there = (path for path in leaves(comparable(item)) if at_path(live.tree, path) is not MISSING)
        added = (path for path in there if all(at_path(tree, path) is MISSING for tree in known))
        written = dict.fromkeys(write_path(path[:1] if live.is_secret else path) for path in added)
        yield from (f"{path} of {it.address}" for path in written)
