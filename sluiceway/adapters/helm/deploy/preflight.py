"""The checks right before a deploy: the chart renders the same, and nobody changed the release or its objects."""

from collections.abc import Iterable
from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import manifests, old_recordings
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.live.forecast import Forecast, forecast
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.render import inputs, template
from sluiceway.model.changes import Change
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names
from sluiceway.model.trees import is_same_tree


def other_render(client: HelmClient, planned: ReleaseReadings) -> Failure | None:
    """Render the chart once more; return why nothing can be deployed, or None when it is what the preview saw."""
    items, drawn = client.read_render(template.run(client, planned.mode)), planned.drawn
    if isinstance(items, Reason):
        return Failure(items)
    objects = _differing(
        planned.items, drawn.marked(manifests.placed(items, planned.mode.cluster_kinds))
    )
    if not objects and drawn.paths and drawn.inputs != inputs.digest(client):
        objects = sorted_unique(address for address, _ in drawn.paths)
    return Failure(_other_objects(objects), moved=True) if objects else None


def chance(place: Workplace, plan: HelmPlan) -> Failure | None:
    """Render the chart once more; return what is not as ``plan`` has it. A render that fails tells nothing."""
    if old_recordings.has_plain_render(plan.readings.mode):
        return None
    failure = other_render(HelmClient.at(place), plan.readings)
    return failure if failure is not None and failure.moved else None


def _differing(
    planned: Iterable[ChartManifest], rendered: Iterable[ChartManifest]
) -> tuple[str, ...]:
    """Return the addresses of what is other, new, gone or there twice. No deploy makes the hooks of tests."""
    left = {item.key: item.tree for item in planned if not item.only_a_test}
    other = [
        item.key
        for item in rendered
        if not item.only_a_test and not is_same_tree(left.pop(item.key, None), item.tree)
    ]
    return sorted_unique(address for address, _ in (*other, *left))


def _other_objects(objects: tuple[str, ...]) -> Reason:
    return Reason(
        "preparation-failed",
        f"the chart renders something else than it did for the preview: {join_names(objects)}",
        "Preview again: the stack, or what its chart looks up, was changed since. If this happens each time, the chart "
        "leaves something to chance that two renders may not show, as the order of `keys` without `sortAlpha`.",
        detail="random-render",
        names={"objects": ", ".join(objects)},
    )


def check_cluster(client: HelmClient, plan: HelmPlan, now: ReleaseReadings) -> HelmPlan | Failure:
    """Return the plan as helm will carry it out, or why it must not start: a person may take long to agree."""
    then = plan.readings
    if now.history.told and (now.history.last, now.history.state) != (
        then.history.last,
        then.history.state,
    ):
        reason = Reason(
            "preparation-failed",
            "somebody worked on the release since the preview",
            "Preview again.",
        )
        return Failure(reason, moved=True)
    hooked = then.hooks.foresee(client, now.live, plan.changes)
    if isinstance(hooked, Reason):
        return Failure(hooked)
    fresh = forecast(client, then.compared, now.live, then.method)
    if isinstance(fresh, Reason):
        return Failure(fresh)
    dropped = [it.either.ref for it in then.compared if it.after is None and not it.either.hook]
    unseen = {
        "what the deploy would delete was made anew since the preview": [
            named.address
            for named in dropped
            if now.live.uid(named) not in (then.live.uid(named), "")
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
    return replace(plan, changes=hooked.changes, idle=hooked.idle, forecast=fresh)


def _destroyed(changes: Iterable[Change]) -> set[str]:
    return {change.address for change in changes if change.op in ("replace", "delete")}


def _effects(found: Forecast) -> set[tuple[str, str, tuple[str, ...]]]:
    return {
        (it.address, it.op, it.changed_keys)
        for it in (*found.changes, *found.taken, *found.conflicts)
    }


def _moved(what: str, addresses: tuple[str, ...]) -> Failure:
    names = {"objects": ", ".join(addresses)}
    reason = Reason(
        "preparation-failed",
        f"{what}: {join_names(addresses)}",
        "See what it is now, and preview again.",
        names=names,
    )
    return Failure(reason, moved=True)
