"""Runs ``helm upgrade`` with the flags that this helm and this release need, once all is as it was previewed."""

import json
from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, returns_failure
from sluiceway.adapters.helm import rollback, versions
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import CRDS_MADE
from sluiceway.adapters.helm.deploy.preflight import check_cluster, other_render
from sluiceway.adapters.helm.deploy.result import NOTHING, read_state, result_of
from sluiceway.adapters.helm.deploy.time_limit import StepTimeout, Undo, step_timeout
from sluiceway.adapters.helm.deploy.waiting import (
    read_before,
    wait_deadline,
    wait_for,
    with_blocked_rollout,
)
from sluiceway.adapters.helm.ignore_differences import PostRendering, by_address, set_up
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import has_namespace
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.post_renderer import IgnoredFields
from sluiceway.adapters.helm.preview.plan import HelmPlan, rollback_objection
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from sluiceway.processes import Command


def deploy(place: Workplace, plan: HelmPlan, *, repair_drift: bool) -> Deployed | Failure:
    """Deploy the release exactly as ``plan`` saw it rendered. ``repair_drift`` may take fields from other managers.

    All but the upgrade itself comes first: a render, a version or a metadata that can't be read deploys nothing.
    """
    client = HelmClient.at(place)
    deadline = wait_deadline(client)
    now = other_render(client, plan.readings) or read_state(client, plan)
    if not isinstance(now, ReleaseReadings):
        return _stopped(now)
    checked = check_cluster(client, plan, now)
    if isinstance(checked, Failure):
        return _stopped(checked)
    objection = rollback_objection(client, now, checked.forecast)
    undo = _undo(client, now, objection)
    flags = _flags(client, now, checked.forecast, undo=bool(undo), repair=repair_drift)
    if isinstance(flags, Reason):
        return _stopped(flags)
    post = _post_rendering(client, now)
    if isinstance(post, Reason):
        return _stopped(post)
    try:
        before = read_before(client, now)
    except StepFailed as error:
        return _stopped(error.reason)
    timeout = step_timeout(client.target.timeout, place.minutes, undo)
    upgrade = _with_timeout(post.on(client.commands.upgrade(*flags)), timeout)
    ended = _create_crds(client, checked) or _run_upgrade(client, checked, now, upgrade, timeout)
    if isinstance(ended, Deployed):
        waited = returns_failure(wait_for)(client, checked, deadline, before)
        stays = (
            ["helm has deployed the release, and it is not rolled back"]
            if isinstance(waited, Failure)
            else []
        )
        ended = replace(waited, done=ended.done, notes=(*ended.notes, *waited.notes, *stays))
    return replace(ended, notes=(*rollback.notes(client.target, objection), *ended.notes))


def _undo(client: HelmClient, now: ReleaseReadings, objection: str | None) -> Undo:
    if objection or not client.target.rollback:
        return None
    return "rollback" if now.start else "uninstall"


def _with_timeout(upgrade: Command, timeout: StepTimeout) -> Command:
    if timeout.seconds is None:
        return upgrade
    flag = f"--timeout={timeout.seconds}s"
    return replace(upgrade, argv=(*upgrade.argv, flag))


def _run_upgrade(
    client: HelmClient, plan: HelmPlan, now: ReleaseReadings, upgrade: Command, timeout: StepTimeout
) -> Deployed | Failure:
    """Run helm. If its time ran out, or that of its rollback, say why it had no more and what more would not fix."""
    result = result_of(client, plan, now, client.run(upgrade))
    if isinstance(result, Deployed) or result.reason.detail not in ("not-ready", "rollback-failed"):
        return result
    notes = (*result.notes, timeout.note) if timeout.note else result.notes
    return with_blocked_rollout(client, plan, replace(result, notes=notes))


def _stopped(why: Failure | Reason) -> Failure:
    return replace(why if isinstance(why, Failure) else Failure(why), notes=(NOTHING,))


def _flags(
    client: HelmClient, now: ReleaseReadings, expected: Forecast, *, undo: bool, repair: bool
) -> list[str] | Reason:
    """Find out which flags the helm that runs, and the release, want."""
    version = client.run(client.commands.version())
    try:
        versions.check_helm_version(version)
    except StepFailed as error:
        return error.reason
    target, helm_3 = client.target, versions.is_helm_3(version)
    # Helm forces all of a release or nothing: what may not be read may hold a conflict that no row has named.
    unread = any(item.ref in now.live.denied for item in now.items)
    takes = repair or (bool(expected.taken) and not expected.conflicts and not unread)
    force = not helm_3 and takes and now.method.ask(client)
    if isinstance(force, Reason):
        return force
    namespace_exists = bool(now.history.states) or has_namespace(target, now.live)
    wanted = {
        "--atomic" if helm_3 else "--rollback-on-failure": undo,  # Helm 4 warns of the old name
        "--wait": target.wait and not undo,
        "--force-conflicts": force,
        # Helm 4 writes to one that is there
        "--create-namespace": target.create_namespace and not namespace_exists,
    }
    return [flag for flag, given in wanted.items() if given]


def _post_rendering(client: HelmClient, now: ReleaseReadings) -> PostRendering | Reason:
    """Have the upgrade keep the ignored fields."""
    server_side = bool(client.target.ignored) and now.method.ask(client)
    if isinstance(server_side, Reason):
        return server_side
    fields = IgnoredFields(client.target.ignored, by_address(now.stored), now.live, server_side)
    return set_up(client, fields, now.items, helm_3=now.helm_3)


def _create_crds(client: HelmClient, plan: HelmPlan) -> Failure | None:
    """Create the CRDs of the row; return why the release can't follow, or None. One that is there by now stays.

    Helm makes a chart's ``crds``, and waits for them, before it renders. Our chart then fails: no release is stored.
    """
    if not plan.crds:
        return None
    files = {f"crds/{number}.json": json.dumps(item.tree) for number, item in enumerate(plan.crds)}
    chart = client.write_chart("kinds", {**files, "templates/end.yaml": '{{ fail "made" }}'})
    outcome = client.run(client.commands.make_crds(chart, helm_3=plan.readings.helm_3))
    if CRDS_MADE not in outcome.stderr.splitlines():
        stderr = outcome.stderr
        for file, item in zip(files, plan.crds, strict=True):
            stderr = stderr.replace(f" {file}: ", f" {item.source}: ")
        reason = client.failed(replace(outcome, stderr=stderr), "helm install of the chart's crds")
        return Failure(reason, notes=(_left("may have been", plan.crds),))
    stopped = other_render(
        client, replace(plan.readings, mode=replace(plan.readings.mode, new_kinds=None))
    )
    if stopped is None:
        return None
    again = replace(
        stopped.reason,
        next_step="Preview again: the cluster serves the chart's kinds now.",
        detail=None,
    )
    return replace(
        stopped,
        reason=again if stopped.moved else stopped.reason,
        notes=(_left("were", plan.crds),),
    )


def _left(were: str, items: Sequence[ChartManifest]) -> str:
    return f"the release was not installed; these {were} made, and stay: {', '.join(it.address for it in items)}"
