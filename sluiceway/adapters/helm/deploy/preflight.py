"""Checks right before a deploy that the render, the release and the live objects are unchanged.

An approval can take a long time. If anything that it covered has changed, the deploy ends as
*moved*, and the user has to preview again.
"""

from collections.abc import Iterable
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm import old_recordings
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.forecast import Forecast
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.manifests import ChartManifest, drop_namespaces
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import History
from sluiceway.adapters.helm.render.inputs import digest_inputs
from sluiceway.adapters.helm.render.template import render_chart
from sluiceway.model.changes import Change
from sluiceway.model.effects import Effect
from sluiceway.model.old_values import serialise_old_values
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names
from sluiceway.model.trees import is_same_tree


def check_render(client: HelmClient, planned: ReleaseReadings) -> None:
    """Render the chart again, and fail unless the result is what the preview saw."""
    random_values = planned.random_values
    rendered = client.read_render(render_chart(client, planned.mode))
    rendered = random_values.mark_render(drop_namespaces(rendered, planned.mode.cluster_kinds))

    addresses = _find_differing_objects(planned.rendered, rendered)
    # A placeholder can hide a change, so with random values the inputs must be the same too.
    needs_same_inputs = random_values.paths and not addresses
    if needs_same_inputs and random_values.inputs_digest != digest_inputs(client):
        addresses = sorted_unique(address for address, _ in random_values.paths)
    if not addresses:
        return

    reason = Reason(
        "preparation-failed",
        f"the chart renders differently than it did for the preview: {join_names(addresses)}",
        "Preview again: the stack, or what its chart looks up, has changed since. If this happens "
        "every time, something in the chart is random in a way that two renders can miss, such as "
        "the order of `keys` without `sortAlpha`.",
        detail="random-render",
        names={"objects": ", ".join(addresses)},
    )
    raise StepFailed(Failure(reason, moved=True))


def check_render_is_stable(workplace: Workplace, plan: HelmPlan) -> None:
    """Fail if the chart renders differently than a moment ago. A failed render proves nothing."""
    if old_recordings.has_plain_render(plan.readings.mode):
        return
    try:
        check_render(HelmClient.for_stack(workplace), plan.readings)
    except StepFailed as error:
        if error.failure.moved:
            raise


def _find_differing_objects(
    planned: Iterable[ChartManifest], rendered: Iterable[ChartManifest]
) -> tuple[str, ...]:
    """Return the addresses of the objects that are changed, new, gone or duplicated."""
    unmatched = {manifest.key: manifest.tree for manifest in planned if not manifest.is_test_hook}
    addresses = []
    for manifest in rendered:
        if manifest.is_test_hook:
            continue
        if not is_same_tree(unmatched.pop(manifest.key, None), manifest.tree):
            addresses.append(manifest.address)
    addresses += [address for address, _ in unmatched]
    return sorted_unique(addresses)


def check_cluster(client: HelmClient, plan: HelmPlan, current: ReleaseReadings) -> HelmPlan:
    """Fail if the deploy would now do more than was approved. Return the up-to-date plan."""
    planned = plan.readings
    _check_history(planned.history, current.history)
    hook_effects = planned.hooks.predict(client, current.live, plan.changes)
    forecast = replace(planned, live=current.live).forecast(client)

    if recreated := _find_recreated_objects(planned, current.live):
        raise _moved_error(
            "objects that the deploy would delete were recreated since the preview", recreated
        )

    # A plan without changes is a repair, whose hooks were approved with the drift check.
    newly_destroyed = _find_destroyed(hook_effects.changes) - _find_destroyed(plan.changes)
    if plan.changes and newly_destroyed:
        raise _moved_error(
            "a hook would delete objects that did not exist during the preview", newly_destroyed
        )

    if other_effects := _list_effects(forecast) ^ _list_effects(plan.forecast):
        raise _moved_error(
            "the deploy would no longer do what the preview showed, because someone changed these "
            "objects",
            [address for address, _ in other_effects],
        )

    return replace(
        plan, changes=hook_effects.changes, skipped_hooks=hook_effects.skipped, forecast=forecast
    )


def _check_history(planned: History, current: History) -> None:
    is_same = current.last_revision == planned.last_revision and current.state == planned.state
    if current.is_known and not is_same:
        reason = Reason(
            "preparation-failed",
            "someone changed the release since the preview",
            "Preview again.",
        )
        raise StepFailed(Failure(reason, moved=True))


def _find_recreated_objects(planned: ReleaseReadings, live: ClusterState) -> list[str]:
    """Return the addresses of the dropped objects that have another uid than in the preview."""
    addresses = []
    for diff in planned.diffs:
        if diff.after is not None or diff.manifest.is_hook:
            continue
        ref = diff.manifest.ref
        if live.uid(ref) and live.uid(ref) != planned.live.uid(ref):
            addresses.append(ref.address)
    return addresses


def _find_destroyed(changes: Iterable[Change]) -> set[str]:
    return {change.address for change in changes if change.op in ("replace", "delete")}


def _list_effects(forecast: Forecast) -> set[tuple[str, object]]:
    """Reduce a forecast to what must stay the same, by address."""
    changes = (*forecast.changes, *forecast.taken_over_fields, *forecast.conflicts)
    entries: tuple[Change | Effect, ...] = (*forecast.changes, *forecast.effects)
    return {
        *((change.address, (change.op, change.changed_keys)) for change in changes),
        *((effect.address, effect.identity) for effect in forecast.effects),
        *(
            (entry.address, old)
            for entry in entries
            for old in serialise_old_values(entry.old_values)
        ),
    }


def _moved_error(what: str, addresses: Iterable[str]) -> StepFailed:
    objects = sorted_unique(addresses)
    reason = Reason(
        "preparation-failed",
        f"{what}: {join_names(objects)}",
        "Check their current state, and preview again.",
        names={"objects": ", ".join(objects)},
    )
    return StepFailed(Failure(reason, moved=True))
