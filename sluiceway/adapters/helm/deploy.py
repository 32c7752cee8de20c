"""The deploy: see that all is as it was previewed, choose the flags, then upgrade (record 0069, The deploy)."""

import json
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import ending, first_install, hook_checks, leaving, namespaces, rollback, versions
from sluiceway.adapters.helm.ending import NOTHING, Standing
from sluiceway.adapters.helm.plan import HelmPlan
from sluiceway.adapters.helm.post_rendering import PostRendering, set_up
from sluiceway.adapters.helm.render_check import other_render
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.helm.uids import Denied, Lookup
from sluiceway.adapters.kubernetes.ends import answered
from sluiceway.adapters.kubernetes.patterns import listed
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Deployed, Failure

_SERVER_SIDE = 4
"""From this major version on helm applies a release server-side, unless an older one made it."""


def deploy(place: Workplace, plan: HelmPlan, *, repair_drift: bool) -> Deployed | Failure:
    """Put out the release exactly as ``plan`` saw it rendered. ``repair_drift`` may take fields from other managers.

    All but the upgrade itself comes first: a render, a version or a metadata that can't be read deploys nothing.
    """
    session = Session.at(place)
    checked = other_render(session, plan) or _made_anew(session, plan) or hook_checks.before_helm(session, plan)
    if isinstance(checked, Failure):
        return replace(checked, notes=(NOTHING,))
    plan = checked
    before = ending.standing(session, plan)
    if isinstance(before, Reason):
        return Failure(before, notes=(NOTHING,))
    if before.history.told and (before.history.last, before.history.state) != (plan.history.last, plan.history.state):
        reason = Reason("preparation-failed", "somebody worked on the release since the preview", "Preview again.")
        return Failure(reason, notes=(NOTHING,), moved=True)
    objection = rollback.objection(before.history, plan.stored, plan.items, before.live)
    objection = objection or leaving.objection(
        session.target.left, plan.stored, plan.items, before.live, helm_3=plan.way.validate
    )
    flags = _flags(session, before, undo=session.target.rollback and not objection, repair_drift=repair_drift)
    if isinstance(flags, Reason):
        return Failure(flags, notes=(NOTHING,))
    post = _post_rendering(session, plan)
    if isinstance(post, Reason):
        return Failure(post, notes=(NOTHING,))
    upgrade = post.on(session.commands.upgrade(*flags))
    stopped = first_install.make_kinds(session, plan)
    result = stopped or ending.result(session, plan, before, place.runner.run(upgrade))
    return replace(result, notes=(*rollback.notes(session.target, objection), *result.notes))


def _post_rendering(session: Session, plan: HelmPlan) -> PostRendering | Reason:
    """Have the upgrade keep the fields that are left to others."""
    if not session.target.left:
        return PostRendering()
    helm_3 = plan.way.validate
    server_side = not helm_3 and (not plan.way.upgrade or _applied_server_side(session))
    if isinstance(server_side, Reason):
        return server_side
    return set_up(session, plan.stored, plan.items, helm_3=helm_3, server_side=server_side)


def _made_anew(session: Session, plan: HelmPlan) -> Failure | None:
    """Return why helm would delete another object than the preview saw, or None: a person may take long to agree."""
    if not plan.going:
        return None
    uids = Lookup.start(session, [named for _, named, _ in plan.going], validate=plan.way.validate).wait()
    if not isinstance(uids, dict):
        return Failure(uids.reason if isinstance(uids, Denied) else uids, notes=(NOTHING,))
    objects = [address for address, named, uid in plan.going if uids[named] not in (uid, "")]
    if not objects:
        return None
    reason = Reason(
        "preparation-failed",
        f"what the deploy would delete was made anew since the preview: {listed(objects)}",
        "See whose it is now, and preview again.",
        names={"objects": ", ".join(objects)},
    )
    return Failure(reason, notes=(NOTHING,), moved=True)


def _flags(session: Session, before: Standing, *, undo: bool, repair_drift: bool) -> list[str] | Reason:
    """Find out which flags the helm that runs, and the release, want."""
    outcome = session.place.runner.run(session.commands.version())
    unfit = versions.unfit(outcome)
    major = versions.major_of(outcome)
    if unfit is not None or major is None:
        return unfit or unreadable("helm version", "a version")
    force = major >= _SERVER_SIDE and repair_drift and _applied_server_side(session)
    if isinstance(force, Reason):
        return force
    target = session.target
    has_namespace = bool(before.history.states) or namespaces.is_there(target, before.live)
    wanted = {
        "--rollback-on-failure" if major >= _SERVER_SIDE else "--atomic": undo,  # Helm 4 warns of the old name
        "--wait": target.wait and not undo,
        "--force-conflicts": force,
        "--create-namespace": target.create_namespace and not has_namespace,  # Helm 4 writes to one that is there
    }
    return [flag for flag, given in wanted.items() if given]


def _applied_server_side(session: Session) -> bool | Reason:
    """Tell whether helm applies the release server-side. One that Helm 3 made says nothing of it, and is not."""
    outcome = session.place.runner.run(session.commands.metadata())
    if not answered(outcome):
        return session.failed(outcome, "helm get metadata")
    try:
        metadata = json.loads(outcome.stdout)
    except (ValueError, RecursionError):
        metadata = None
    if not isinstance(metadata, dict) or metadata.get("name") != session.target.release:
        return unreadable("helm get metadata", "the metadata of the release")
    method = metadata.get("applyMethod", "csa")
    return method == "ssa" if method in ("csa", "ssa") else unreadable("helm get metadata", "applyMethod csa or ssa")
