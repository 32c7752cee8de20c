"""Refuses to destroy a release if that would delete what someone else has, or wants to keep."""

from collections.abc import Sequence

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.live.ownership import (
    belongs_to_other_release,
    belongs_to_release,
    find_new_manager,
)
from sluiceway.adapters.helm.manifests import ChartManifest
from sluiceway.adapters.helm.target import HelmTarget
from sluiceway.adapters.kubernetes import collateral, crd
from sluiceway.adapters.kubernetes.helm_ownership import (
    RESOURCE_POLICY,
    has_keep_policy,
    kubectl_commands,
    owning_release,
)
from sluiceway.adapters.kubernetes.neighbours import (
    HELM,
    KUBECTL,
    Neighbour,
    render_neighbours,
    stack_release,
    stacks_on_server,
)
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names

_DROP_IT_FIRST = (
    f"To keep it, give the object the annotation `{RESOURCE_POLICY}: keep` and remove it from the "
    "chart, deploy that without `destroy`, and then destroy the stack."
)


def check_living_stacks(workplace: Workplace, lost: Sequence[LiveObject]) -> None:
    """Refuse if another stack needs an object that is deleted, or if that is unknown."""
    if not lost:
        return
    # The runtime refuses the destroy if a living stack has the same release.
    stacks = [
        stack
        for stack in stacks_on_server(workplace, KUBECTL, HELM)
        if not stack.destroy and stack_release(stack) != stack_release(workplace.stack)
    ]
    for neighbour in render_neighbours(workplace, stacks):
        stack_id = neighbour.stack.id
        if neighbour.addresses is None:
            raise _refuse(
                f"the stack {stack_id} can't be rendered, so it may have objects of this release",
                f"Fix the preview of {stack_id} first.",
                stack=stack_id,
            )
        if needed := [obj.address for obj in lost if _needs(neighbour, obj)]:
            raise _refuse(
                f"a destroy would delete {join_names(needed)}, which the stack {stack_id} uses",
                _DROP_IT_FIRST,
                stack=stack_id,
                objects=", ".join(needed),
            )


def _needs(neighbour: Neighbour, obj: LiveObject) -> bool:
    if neighbour.declares(obj):
        return True
    if collateral.is_definition(obj):
        return neighbour.uses_kind(*crd.defined_kind(obj))
    return obj.is_namespace and neighbour.uses_namespace(obj.name)


def check_may_delete(target: HelmTarget, stored: ChartManifest, obj: LiveObject) -> None:
    """Refuse an object that has a new owner, or that someone has marked to be kept."""
    if belongs_to_other_release(obj, target):
        release, namespace = owning_release(obj)
        cause = f"it belongs to the release {namespace}/{release} now"
    elif not belongs_to_release(obj, target):
        # Helm 3 would delete such an object, and newer versions of Helm 4 would skip it.
        cause = "it lacks helm's label or annotations, so someone else may have created it"
    elif manager := find_new_manager(stored, obj):
        cause = f"the field manager {manager} has taken it over"
    elif has_keep_policy(obj):
        cause = f"it has the annotation {RESOURCE_POLICY}, which counts only in the stored release"
    else:
        return
    raise _refuse(
        f"helm uninstall could delete {obj.address}, although {cause}",
        f"{_DROP_IT_FIRST} To really delete it: {kubectl_commands('delete', [obj])}.",
        objects=obj.address,
    )


def unlisted_claims_error(stateful_set: LiveObject) -> StepFailed:
    return _refuse(
        f"the volume claims of {stateful_set.address} can't be listed, so it is unknown which of "
        "them a destroy deletes",
        f"Let this account list persistentvolumeclaims in the namespace {stateful_set.namespace}.",
        objects=stateful_set.address,
    )


def _refuse(what: str, next_step: str, **names: str) -> StepFailed:
    reason = Reason("preparation-failed", what, next_step, names=names)
    return StepFailed(Failure(reason, refused=True))
