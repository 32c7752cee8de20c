"""What came of ``helm upgrade``: the release and the cluster tell, since helm's exit code and words leave much out."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from sluiceway.adapters.helm.deploying import remains, unknown_fields
from sluiceway.adapters.helm.live import claims, lookup, namespaces
from sluiceway.adapters.helm.live.forecast import not_arrived
from sluiceway.adapters.helm.live.lookup import Live, Named
from sluiceway.adapters.helm.plan import HelmPlan
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.stored import recovery, release
from sluiceway.adapters.helm.stored.history import History, read_history
from sluiceway.adapters.kubernetes.errors.conflicts import told
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.processes import Outcome

NOTHING = "nothing was deployed"


@dataclass(frozen=True, slots=True)
class Standing:
    """The release and its objects at one time."""

    history: History
    live: Live


def standing(session: Session, plan: HelmPlan) -> Standing | Reason:
    """Read the release, and all that its deploy may touch."""
    history = read_history(session)
    if isinstance(history, Reason):
        return history
    live = lookup.read(
        session, [*_touched(session, plan), *plan.hooks.wanted(session), namespaces.key_ref(session.target)]
    )
    return live if isinstance(live, Reason) else Standing(history, live)


def _touched(session: Session, plan: HelmPlan) -> Iterator[Named]:
    target = session.target
    aside = (
        namespaces.key_ref(target),
        recovery.next_record(target, plan.history),
        recovery.record(target, plan.history.last),
    )
    yield from (named for named in (*plan.live.objects, *plan.live.denied) if named not in aside)
    yield from (Named.of(item.object) for item in (*plan.items, *plan.stored) if not item.only_a_test)
    yield from claims.claims_of(plan.items)
    if target.create_namespace and not plan.history.states and not namespaces.has_namespace(target, plan.live):
        yield namespaces.namespace_ref(target)


def result(session: Session, plan: HelmPlan, before: Standing, outcome: Outcome) -> Deployed | Failure:
    """Return what the upgrade did that ended so."""
    if succeeded(outcome):
        found = _went_through(session, plan, before)
        return replace(found, notes=(*found.notes, *unknown_fields.dropped_fields(outcome.stderr)))
    reason = session.failed(outcome, "helm upgrade")
    if outcome.exit_code is None or reason.detail == "release-pending":  # helm never started, or refused to
        return Failure(reason, notes=(NOTHING,))
    after = standing(session, plan)
    if isinstance(after, Reason) or not after.history.told:
        return Failure(reason, notes=(remains.by_helms_word(outcome),))
    left = remains.Remains.between(before.live, after.live, _touched(session, plan))
    return Failure(reason, notes=(*left.notes(), _state(session, after.history)), done=left.done())


def _state(session: Session, history: History) -> str:
    if history.blocks:
        return recovery.blocked(session, history, release.ask(session)).text.removesuffix(".")
    revision = f" (revision {history.last})" if history.states else ""
    return f"the release {session.target.release} is {history.state} now{revision}"


def _went_through(session: Session, plan: HelmPlan, before: Standing) -> Deployed | Failure:
    deletes = [change.address for change in plan.changes if change.op == "delete"]
    applied = tuple(f"applied {address}" for address in plan.applied if address not in deletes)
    after = standing(session, plan)
    if isinstance(after, Reason):
        unsure = f", nor that {', '.join(deletes)} is gone" if deletes else ""
        return Deployed(applied, (f"helm ended well, but the release could not be checked{unsure}: {after.what}",))
    staying = dict(_staying(set(deletes), before.live, after.live))
    lost = not_arrived(session, plan.compared, after.live, plan.method)
    untouched = {f"applied {it.address}" for it in lost} - {f"applied {it.address}" for it in plan.changes}
    applied = tuple(done for done in applied if done not in untouched)
    deployed = Deployed(
        (*applied, *(f"deleted {address}" for address in deletes if address not in staying)),
        (
            *(f"{address} should go, and {why}" for address, why in staying.items()),
            *([f"in the release, and not so in the cluster: {told(lost)}"] if lost else ()),
        ),
    )
    if after.history.blocks and after.history.last == before.history.last + 1:  # a later one is somebody else's
        reason = recovery.blocked(session, after.history, release.ask(session))
        return Failure(replace(reason, what=f"helm ended well, but {reason.what}"), deployed.notes, deployed.done)
    return deployed


def _staying(deletes: set[str], before: Live, after: Live) -> Iterator[tuple[str, str]]:
    """Yield what was to be deleted and is not gone, and why: Helm 3 goes on in silence where it can't delete."""
    for named in (it for it in (*after.objects, *after.denied) if it.address in deletes):
        old, new = before.get(named), after.get(named)
        if named in after.denied:
            yield named.address, "may not be read: helm then leaves it, and no longer knows it"
        elif new and new.deletion_time:
            yield named.address, "is still being deleted"
        elif old and new and new.uid == old.uid:
            yield named.address, "is still there: helm did not delete it, and no longer knows it"
