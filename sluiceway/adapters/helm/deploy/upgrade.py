"""Deploys a release: checks that the preview still holds, runs ``helm upgrade``, and waits."""

import json
from collections.abc import Sequence
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed, amend_failure, failure_notes
from sluiceway.adapters.helm import versions
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import CRDS_CREATED
from sluiceway.adapters.helm.deploy import waiting
from sluiceway.adapters.helm.deploy.preflight import check_cluster, check_render
from sluiceway.adapters.helm.deploy.result import NOTHING_DEPLOYED, read_current_state, read_result
from sluiceway.adapters.helm.deploy.time_limit import StepTimeout, Undo, choose_step_timeout
from sluiceway.adapters.helm.ignore_differences import PostRenderer, set_up_post_renderer
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import has_namespace
from sluiceway.adapters.helm.manifests import index_plain_objects
from sluiceway.adapters.helm.post_renderer import IgnoredFields
from sluiceway.adapters.helm.preview.plan import HelmPlan, find_rollback_blocker
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.rollback import rollback_notes
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.model.results import Deployed, Failure
from sluiceway.processes import Command


def deploy(workplace: Workplace, plan: HelmPlan, *, repair_drift: bool) -> Deployed:
    """Deploy exactly ``plan``. With ``repair_drift``, take fields back from other managers."""
    client = HelmClient.for_stack(workplace)
    deadline = waiting.start_deadline(client)

    # Everything that can fail without changing the cluster comes first.
    with failure_notes(NOTHING_DEPLOYED):
        check_render(client, plan.readings)
        current = read_current_state(client, plan)
        plan = check_cluster(client, plan, current)
        rollback_blocker = find_rollback_blocker(client, current, plan.forecast)
        undo = _choose_undo(client, current, rollback_blocker)
        flags = _choose_flags(client, current, plan.forecast, undo, repair_drift=repair_drift)
        post_renderer = _set_up_post_renderer(client, current)
        statuses_before = waiting.read_statuses_before_upgrade(client, current)

    timeout = choose_step_timeout(client.target.timeout, workplace.minutes, undo)
    command = timeout.add_to(post_renderer.add_to(client.commands.upgrade(*flags)))

    warnings = tuple(rollback_notes(client.target, rollback_blocker))
    with amend_failure(lambda failure: replace(failure, notes=(*warnings, *failure.notes))):
        if plan.crds:
            _create_crds(client, plan)
            _check_render_with_new_kinds(client, plan)
        deployed = _run_upgrade(client, plan, current, command, timeout)
        deployed = _wait_after_upgrade(client, plan, deployed, deadline, statuses_before)
    return replace(deployed, notes=(*warnings, *deployed.notes))


def _choose_undo(
    client: HelmClient, current: ReleaseReadings, rollback_blocker: str | None
) -> Undo:
    if rollback_blocker or not client.target.rollback:
        return None
    return "rollback" if current.base else "uninstall"


def _choose_flags(
    client: HelmClient,
    current: ReleaseReadings,
    forecast: Forecast,
    undo: Undo,
    *,
    repair_drift: bool,
) -> list[str]:
    version = client.run(client.commands.version())
    versions.check_helm_version(version)
    is_helm_3 = versions.is_helm_3(version)
    target = client.target

    flags = []
    if undo:
        # Both flags imply --wait. Helm 4 warns about the old name.
        flags.append("--atomic" if is_helm_3 else "--rollback-on-failure")
    elif target.wait:
        flags.append("--wait")

    takes_fields = repair_drift or _can_take_over_fields(current, forecast)
    if takes_fields and not is_helm_3 and current.apply_method.is_server_side(client):
        flags.append("--force-conflicts")

    # With this flag, Helm 4 also writes to a namespace that already exists.
    namespace_exists = bool(current.history.states) or has_namespace(target, current.live)
    if target.create_namespace and not namespace_exists:
        flags.append("--create-namespace")
    return flags


def _can_take_over_fields(current: ReleaseReadings, forecast: Forecast) -> bool:
    """Check whether forcing takes only the fields that the row names.

    Helm forces either all of a release or none of it. An object that can't be read may have a
    conflict that no row has shown.
    """
    if not forecast.taken_over_fields or forecast.conflicts:
        return False
    return not any(manifest.ref in current.live.denied for manifest in current.rendered)


def _set_up_post_renderer(client: HelmClient, current: ReleaseReadings) -> PostRenderer:
    rules = client.target.ignored
    server_side = bool(rules) and current.apply_method.is_server_side(client)
    fields = IgnoredFields(rules, index_plain_objects(current.stored), current.live, server_side)
    return set_up_post_renderer(client, fields, current.rendered, is_helm_3=current.is_helm_3)


def _create_crds(client: HelmClient, plan: HelmPlan) -> None:
    """Create the CRDs on the row. One that has appeared since the preview is left alone.

    Helm creates a chart's ``crds`` and waits for them before it renders. The helper chart's only
    template then fails, so that no release is stored.
    """
    crds = {f"crds/{number}.json": crd for number, crd in enumerate(plan.crds)}
    files = {name: json.dumps(crd.tree) for name, crd in crds.items()}
    files["templates/end.yaml"] = '{{ fail "made" }}'
    chart = client.write_helper_chart("kinds", files)

    outcome = client.run(client.commands.create_crds(chart, is_helm_3=plan.readings.is_helm_3))
    if CRDS_CREATED in outcome.stderr.splitlines():
        return

    # The reason should name the user's files and not those of the helper chart.
    stderr = outcome.stderr
    for name, crd in crds.items():
        stderr = stderr.replace(f" {name}: ", f" {crd.source}: ")
    outcome = replace(outcome, stderr=stderr)
    reason = client.explain_failure(outcome, "helm install of the chart's crds")
    raise StepFailed(Failure(reason, notes=(_describe_created_crds(plan, "may have been"),)))


def _check_render_with_new_kinds(client: HelmClient, plan: HelmPlan) -> None:
    """Check that the preview's prediction came true, now that the cluster serves the new kinds."""
    readings = replace(plan.readings, mode=replace(plan.readings.mode, new_kinds=None))

    def explain(failure: Failure) -> Failure:
        reason = failure.reason
        if failure.moved:
            next_step = "Preview again: the cluster serves the chart's kinds now."
            reason = replace(reason, next_step=next_step, detail=None)
        return replace(failure, reason=reason, notes=(_describe_created_crds(plan, "were"),))

    with amend_failure(explain):
        check_render(client, readings)


def _describe_created_crds(plan: HelmPlan, verb: str) -> str:
    addresses = ", ".join(crd.address for crd in plan.crds)
    return f"the release was not installed, but these CRDs {verb} created, and stay: {addresses}"


def _run_upgrade(
    client: HelmClient,
    plan: HelmPlan,
    before: ReleaseReadings,
    command: Command,
    timeout: StepTimeout,
) -> Deployed:
    def explain_timeout(failure: Failure) -> Failure:
        """Add notes on helm's time limit, and on rollouts that more time would not complete."""
        if failure.reason.detail not in ("not-ready", "rollback-failed"):
            return failure
        notes = list(failure.notes)
        if timeout.note:
            notes.append(timeout.note)
        notes += waiting.blocked_rollout_notes(client, plan)
        return replace(failure, notes=tuple(notes))

    with amend_failure(explain_timeout):
        return read_result(client, plan, before, client.run(command))


def _wait_after_upgrade(
    client: HelmClient,
    plan: HelmPlan,
    deployed: Deployed,
    deadline: Deadline,
    statuses_before: Sequence[LiveObject],
) -> Deployed:
    def add_what_was_deployed(failure: Failure) -> Failure:
        no_rollback = "helm has deployed the release, and it is not rolled back"
        notes = (*deployed.notes, *failure.notes, no_rollback)
        return replace(failure, done=deployed.done, notes=notes)

    with amend_failure(add_what_was_deployed):
        waited = waiting.wait_for_release(client, plan, deadline, statuses_before)
    return replace(deployed, notes=(*deployed.notes, *waited.notes))
