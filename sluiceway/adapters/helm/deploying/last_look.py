"""The last look at the cluster before helm starts: a person may take long to agree."""

from collections.abc import Iterable
from dataclasses import replace

from sluiceway.adapters.helm.deploying.ending import Standing
from sluiceway.adapters.helm.live.forecast import Forecast, forecast
from sluiceway.adapters.helm.live.lookup import Named
from sluiceway.adapters.helm.plan import HelmPlan
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.changes import Change
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure


def last_look(session: Session, plan: HelmPlan, now: Standing) -> HelmPlan | Failure:
    """Return the plan as helm will carry it out, or why it must not start."""
    if now.history.told and (now.history.last, now.history.state) != (plan.history.last, plan.history.state):
        reason = Reason("preparation-failed", "somebody worked on the release since the preview", "Preview again.")
        return Failure(reason, moved=True)
    hooked = plan.hooks.foresee(session, now.live, plan.changes)
    if isinstance(hooked, Reason):
        return Failure(hooked)
    fresh = forecast(session, plan.compared, now.live, plan.method)
    if isinstance(fresh, Reason):
        return Failure(fresh)
    dropped = [Named.of(it.either.object) for it in plan.compared if it.after is None and not it.either.hook]
    unseen = {
        "what the deploy would delete was made anew since the preview": [
            named.address for named in dropped if now.live.uid(named) not in (plan.live.uid(named), "")
        ],
        # The hooks of a repair are the drift check's.
        "a hook would delete what was not there at the preview": (
            _destroyed(hooked.changes) - _destroyed(plan.changes) if plan.changes else ()
        ),
        "the deploy would no longer do what the preview saw, since somebody wrote to": [
            address for address, *_ in _effects(fresh) ^ _effects(plan.forecast)
        ],
    }
    for what, addresses in unseen.items():
        if addresses:
            return _moved(what, sorted_unique(addresses))
    applied = tuple(address for address in plan.applied if address not in hooked.idle)
    return replace(plan, changes=hooked.changes, applied=applied, forecast=fresh)


def _destroyed(changes: Iterable[Change]) -> set[str]:
    return {change.address for change in changes if change.op in ("replace", "delete")}


def _effects(found: Forecast) -> set[tuple[str, str, tuple[str, ...]]]:
    return {(it.address, it.op, it.changed_keys) for it in (*found.changes, *found.taken, *found.conflicts)}


def _moved(what: str, addresses: tuple[str, ...]) -> Failure:
    names = {"objects": ", ".join(addresses)}
    reason = Reason(
        "preparation-failed", f"{what}: {listed(addresses)}", "See what it is now, and preview again.", names=names
    )
    return Failure(reason, moved=True)
