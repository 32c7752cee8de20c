"""The deploy: see that all is as it was previewed, choose the flags, then upgrade."""

import json
from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import rollback, versions
from sluiceway.adapters.helm.client import HelmClient, write_chart
from sluiceway.adapters.helm.commands import CRDS_MADE
from sluiceway.adapters.helm.deploy.preflight import last_look, other_render
from sluiceway.adapters.helm.deploy.result import NOTHING, ReleaseState, read_state, result_of
from sluiceway.adapters.helm.ignore_differences import PostRendering, set_up
from sluiceway.adapters.helm.live import lookup
from sluiceway.adapters.helm.manifests import Manifest, ObjectRef
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Deployed, Failure


def make_kinds(client: HelmClient, plan: HelmPlan) -> Failure | None:
    """Make those of the row; return why the release can't follow, or None. One that is there by now stays as it is.

    Helm makes a chart's ``crds``, and waits for them, before it renders. Our chart then fails: no release is stored.
    """
    if not plan.crds:
        return None
    chart = client.place.private / "kinds"
    files = {f"crds/{number}.json": json.dumps(item.tree) for number, item in enumerate(plan.crds)}
    write_chart(chart, {**files, "templates/end.yaml": '{{ fail "made" }}'})
    outcome = client.place.runner.run(client.commands.make_crds(chart, helm_3=plan.mode.validate))
    if CRDS_MADE not in outcome.stderr.splitlines():
        stderr = outcome.stderr
        for file, item in zip(files, plan.crds, strict=True):
            stderr = stderr.replace(f" {file}: ", f" {item.source}: ")
        reason = client.failed(replace(outcome, stderr=stderr), "helm install of the chart's crds")
        return Failure(reason, notes=(_left("may have been", plan.crds),))
    stopped = other_render(client, replace(plan, mode=replace(plan.mode, ahead=None)))
    if stopped is None:
        return None
    again = replace(stopped.reason, next_step="Preview again: the cluster serves the chart's kinds now.", detail=None)
    return replace(stopped, reason=again if stopped.moved else stopped.reason, notes=(_left("were", plan.crds),))


def _left(were: str, items: Sequence[Manifest]) -> str:
    return f"the release was not installed; these {were} made, and stay: {', '.join(it.address for it in items)}"


_SERVER_SIDE = 4
"""From this major version on helm applies a release server-side, unless an older one made it."""


def deploy(place: Workplace, plan: HelmPlan, *, repair_drift: bool) -> Deployed | Failure:
    """Put out the release exactly as ``plan`` saw it rendered. ``repair_drift`` may take fields from other managers.

    All but the upgrade itself comes first: a render, a version or a metadata that can't be read deploys nothing.
    """
    client = HelmClient.at(place)
    before = other_render(client, plan) or read_state(client, plan)
    if not isinstance(before, ReleaseState):
        return _stopped(before)
    checked = last_look(client, plan, before)
    if isinstance(checked, Failure):
        return _stopped(checked)
    plan = checked
    objection = replace(plan, history=before.history, live=before.live).objection(client.target.left)
    flags = _flags(client, plan, before, undo=client.target.rollback and not objection, repair_drift=repair_drift)
    if isinstance(flags, Reason):
        return _stopped(flags)
    post = _post_rendering(client, plan)
    if isinstance(post, Reason):
        return _stopped(post)
    upgrade = post.on(client.commands.upgrade(*flags))
    stopped = make_kinds(client, plan)
    ended = stopped or result_of(client, plan, before, place.runner.run(upgrade))
    return replace(ended, notes=(*rollback.notes(client.target, objection), *ended.notes))


def _post_rendering(client: HelmClient, plan: HelmPlan) -> PostRendering | Reason:
    """Have the upgrade keep the fields that are left to others."""
    if not client.target.left:
        return PostRendering()
    server_side = plan.method.ask(client)
    if isinstance(server_side, Reason):
        return server_side
    return set_up(client, plan.stored, plan.items, helm_3=plan.mode.validate, server_side=server_side)


def _stopped(why: Failure | Reason) -> Failure:
    return replace(why if isinstance(why, Failure) else Failure(why), notes=(NOTHING,))


def _flags(
    client: HelmClient, plan: HelmPlan, before: ReleaseState, *, undo: bool, repair_drift: bool
) -> list[str] | Reason:
    """Find out which flags the helm that runs, and the release, want."""
    outcome = client.place.runner.run(client.commands.version())
    unfit = versions.unfit(outcome)
    major = versions.major_of(outcome)
    if unfit is not None or major is None:
        return unfit or unreadable("helm version", "a version")
    # Helm forces all of a release or nothing: what may not be read may hold a conflict that no row has named.
    unread = any(ObjectRef.of(item.object) in before.live.denied for item in plan.items)
    takes = repair_drift or (bool(plan.forecast.taken) and not plan.forecast.conflicts and not unread)
    force = major >= _SERVER_SIDE and takes and plan.method.ask(client)
    if isinstance(force, Reason):
        return force
    target = client.target
    has_namespace = bool(before.history.states) or lookup.has_namespace(target, before.live)
    wanted = {
        "--rollback-on-failure" if major >= _SERVER_SIDE else "--atomic": undo,  # Helm 4 warns of the old name
        "--wait": target.wait and not undo,
        "--force-conflicts": force,
        "--create-namespace": target.create_namespace and not has_namespace,  # Helm 4 writes to one that is there
    }
    return [flag for flag, given in wanted.items() if given]
