"""The looks at the hooks' objects that no preview makes: for a repair of drift, and right before helm starts."""

from collections.abc import Iterable
from dataclasses import replace

from sluiceway.adapters.base import Preview
from sluiceway.adapters.helm import lookup
from sluiceway.adapters.helm.hooks import Foreseen, HelmPreview, Hooks
from sluiceway.adapters.helm.plan import HelmPlan
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.patterns import listed
from sluiceway.model.changes import Change
from sluiceway.model.reasons import Reason
from sluiceway.model.results import DriftFound, Failure


def of_a_repair(session: Session, preview: Preview, found: DriftFound | Failure) -> DriftFound | Failure:
    """Add what the hooks do where nothing but drift calls for a deploy: a repair is an upgrade like any other."""
    if isinstance(found, Failure) or not found.drift or preview.diff.changes or not isinstance(preview, HelmPreview):
        return found
    foreseen = _now(session, preview.hooks, ())
    if isinstance(foreseen, Reason):
        drifted = listed([change.address for change in found.drift])
        return Failure(foreseen, notes=(f"changed outside the code, and a repair would run the hooks: {drifted}",))
    return replace(found, changes=foreseen.changes, notes=(*found.notes, *foreseen.notes))


def before_helm(session: Session, plan: HelmPlan) -> HelmPlan | Failure:
    """Return the plan as the hooks will carry it out, or why helm must not start: a person may take long to agree."""
    foreseen = _now(session, plan.hooks, plan.changes)
    if isinstance(foreseen, Reason):
        return Failure(foreseen)
    unseen = sorted(_destroyed(foreseen.changes) - _destroyed(plan.changes))
    if unseen and plan.changes:  # those of a repair are the drift check's
        reason = Reason(
            "preparation-failed",
            f"a hook would delete what was not there at the preview: {listed(unseen)}",
            "Preview again.",
            names={"objects": ", ".join(unseen)},
        )
        return Failure(reason, moved=True)
    applied = tuple(address for address in plan.applied if address not in foreseen.idle)
    return replace(plan, changes=foreseen.changes, applied=applied)


def _now(session: Session, hooks: Hooks, changes: Iterable[Change]) -> Foreseen | Reason:
    live = lookup.read(session, hooks.wanted(session))
    return live if isinstance(live, Reason) else hooks.foresee(session, live, changes)


def _destroyed(changes: Iterable[Change]) -> set[str]:
    return {change.address for change in changes if change.op in ("replace", "delete")}
