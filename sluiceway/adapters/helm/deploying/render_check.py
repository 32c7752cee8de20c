"""The last look at the chart before a deploy: it has to render what it did for the preview."""

from collections.abc import Iterable

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.chart import inputs
from sluiceway.adapters.helm.manifests import Item
from sluiceway.adapters.helm.plan import HelmPlan
from sluiceway.adapters.helm.render import rendering
from sluiceway.adapters.helm.session import Session
from sluiceway.adapters.kubernetes.errors.exits import succeeded
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.order import sorted_unique
from sluiceway.model.reasons import Reason, unreadable
from sluiceway.model.results import Failure
from sluiceway.model.trees import same


def other_render(session: Session, plan: HelmPlan) -> Failure | None:
    """Render the chart once more; return why nothing can be deployed, or None when it is what the preview saw."""
    outcome = rendering.run(session, plan.way)
    if not succeeded(outcome):
        return Failure(session.failed(outcome, "helm template"))
    session.conceal_secrets(outcome.stdout)
    try:
        items = manifests.read(manifests.decoded(outcome.stdout), session.target.namespace)
    except manifests.UnreadableManifest as error:
        return Failure(unreadable(f"the render: {error.place}", error.expected))
    objects = _differing(plan.items, plan.drawn.marked([manifests.placed(it, plan.way.cluster_kinds) for it in items]))
    if not objects and plan.drawn.paths and plan.drawn.inputs != inputs.digest(session):
        objects = sorted_unique(address for address, _ in plan.drawn.paths)
    return Failure(_other_objects(objects), moved=True) if objects else None


def chance(place: Workplace, plan: HelmPlan) -> Failure | None:
    """Render the chart once more; return what is not as ``plan`` has it. A render that fails tells nothing."""
    if plan.way.schemas:  # an older recording, which holds no render for this
        return None
    failure = other_render(Session.at(place), plan)
    return failure if failure is not None and failure.moved else None


def _differing(planned: Iterable[Item], rendered: Iterable[Item]) -> tuple[str, ...]:
    """Return the addresses of what is other, new, gone or there twice. No deploy makes the hooks of tests."""
    left = {item.key: item.tree for item in planned if not item.only_a_test}
    other = [item.key for item in rendered if not item.only_a_test and not same(left.pop(item.key, None), item.tree)]
    return sorted_unique(address for address, _ in (*other, *left))


def _other_objects(objects: tuple[str, ...]) -> Reason:
    return Reason(
        "preparation-failed",
        f"the chart renders something else than it did for the preview: {listed(objects)}",
        "Preview again: the stack, or what its chart looks up, was changed since. If this happens each time, the chart "
        "leaves something to chance that two renders may not show, as the order of `keys` without `sortAlpha`.",
        detail="random-render",
        names={"objects": ", ".join(objects)},
    )
