"""The deploy: see that all is as it was previewed, choose the flags, then upgrade."""

from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import versions
from sluiceway.adapters.helm.deploying import ending, first_install, rollback
from sluiceway.adapters.helm.deploying.ending import NOTHING, Standing
from sluiceway.adapters.helm.deploying.last_look import last_look
from sluiceway.adapters.helm.deploying.render_check import other_render
from sluiceway.adapters.helm.left.post_rendering import PostRendering, set_up
from sluiceway.adapters.helm.live import namespaces
from sluiceway.adapters.helm.live.lookup import Named
from sluiceway.adapters.helm.plan import HelmPlan
from sluiceway.adapters.helm.session import Session
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Deployed, Failure

_SERVER_SIDE = 4
"""From this major version on helm applies a release server-side, unless an older one made it."""


def deploy(place: Workplace, plan: HelmPlan, *, repair_drift: bool) -> Deployed | Failure:
    """Put out the release exactly as ``plan`` saw it rendered. ``repair_drift`` may take fields from other managers.

    All but the upgrade itself comes first: a render, a version or a metadata that can't be read deploys nothing.
    """
    session = Session.at(place)
    before = other_render(session, plan) or ending.standing(session, plan)
    if not isinstance(before, Standing):
        return _stopped(before)
    checked = last_look(session, plan, before)
    if isinstance(checked, Failure):
        return _stopped(checked)
    plan = checked
    objection = replace(plan, history=before.history, live=before.live).objection(session.target.left)
    flags = _flags(session, plan, before, undo=session.target.rollback and not objection, repair_drift=repair_drift)
    if isinstance(flags, Reason):
        return _stopped(flags)
    post = _post_rendering(session, plan)
    if isinstance(post, Reason):
        return _stopped(post)
    upgrade = post.on(session.commands.upgrade(*flags))
    stopped = first_install.make_kinds(session, plan)
    result = stopped or ending.result(session, plan, before, place.runner.run(upgrade))
    return replace(result, notes=(*rollback.notes(session.target, objection), *result.notes))


def _post_rendering(session: Session, plan: HelmPlan) -> PostRendering | Reason:
    """Have the upgrade keep the fields that are left to others."""
    if not session.target.left:
        return PostRendering()
    server_side = plan.method.ask(session)
    if isinstance(server_side, Reason):
        return server_side
    return set_up(session, plan.stored, plan.items, helm_3=plan.way.validate, server_side=server_side)


def _stopped(why: Failure | Reason) -> Failure:
    return replace(why if isinstance(why, Failure) else Failure(why), notes=(NOTHING,))


def _flags(session: Session, plan: HelmPlan, before: Standing, *, undo: bool, repair_drift: bool) -> list[str] | Reason:
    """Find out which flags the helm that runs, and the release, want."""
    outcome = session.place.runner.run(session.commands.version())
    unfit = versions.unfit(outcome)
    major = versions.major_of(outcome)
    if unfit is not None or major is None:
        return unfit or unreadable("helm version", "a version")
    # Helm forces all of a release or nothing: what may not be read may hold a conflict that no row has named.
    unread = any(Named.of(item.object) in before.live.denied for item in plan.items)
    takes = repair_drift or (bool(plan.forecast.taken) and not plan.forecast.conflicts and not unread)
    force = major >= _SERVER_SIDE and takes and plan.method.ask(session)
    if isinstance(force, Reason):
        return force
    target = session.target
    has_namespace = bool(before.history.states) or namespaces.has_namespace(target, before.live)
    wanted = {
        "--rollback-on-failure" if major >= _SERVER_SIDE else "--atomic": undo,  # Helm 4 warns of the old name
        "--wait": target.wait and not undo,
        "--force-conflicts": force,
        "--create-namespace": target.create_namespace and not has_namespace,  # Helm 4 writes to one that is there
    }
    return [flag for flag, given in wanted.items() if given]
