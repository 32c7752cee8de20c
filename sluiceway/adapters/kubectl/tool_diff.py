"""Implements ``sluiceway diff``: shows kubectl's own diff, with the user's diff program."""

from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster import diffing
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_and_mask
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.refusals import explain_diff_error
from sluiceway.adapters.kubectl.replaced_jobs import find_replaced_jobs
from sluiceway.adapters.kubectl.saved_set import SavedSet, run_with_set
from sluiceway.adapters.kubectl.stages.dependencies import silence_dependency_errors
from sluiceway.adapters.kubectl.stages.split import Split, split_after_error
from sluiceway.model.results import ToolDiff
from sluiceway.model.text import join_names


def show_tool_diff(workplace: Workplace) -> ToolDiff:
    """Show the diff of the set, without the objects that have to wait for an earlier stage."""
    kubectl = Kubectl.for_stack(workplace)
    try:
        return run_with_set(kubectl, _show_without_replaced_jobs)
    finally:
        kubectl.files.remove_set()


def _show_without_replaced_jobs(saved: SavedSet) -> ToolDiff:
    kubectl = saved.kubectl
    replaced = find_replaced_jobs(kubectl)
    if replaced:
        addresses = join_names([diff.address for diff in replaced.values()])
        kubectl.workplace.warn(f"left out, because a deploy replaces it: {addresses}")
        kubectl = kubectl.without(replaced)

    differs = (
        bool(kubectl.objects) and _show_set(_limit_concurrency_if_unreachable(kubectl)).differs
    )
    return ToolDiff(differs=differs or bool(replaced))


def _show_set(kubectl: Kubectl) -> ToolDiff:
    try:
        return _show_diff(silence_dependency_errors(kubectl))
    except StepFailed as error:
        split = split_after_error(kubectl, error.reason)
        if split is None:
            raise

    _warn_of_deferred_objects(kubectl, split)
    return _show_diff(split.checkable)


def _show_diff(kubectl: Kubectl) -> ToolDiff:
    # The diff could print an old value of a Secret, so those values are read and masked first.
    if any(manifest.is_secret for manifest in kubectl.manifests):
        read_and_mask(kubectl, [kubectl.commands.get_set()])

    outcome = diffing.run_diff(kubectl, Commands.diff_for_user, accept_conflict=True)
    if diffing.is_conflict(outcome):
        kubectl = kubectl.with_force()
        outcome = diffing.run_diff(kubectl, Commands.diff_for_user, accept_conflict=True)

    if diffing.is_error(outcome):
        reason = diffing.locate_diff_error(outcome, kubectl.manifests)
        raise StepFailed(explain_diff_error(kubectl, reason))
    return ToolDiff(differs=outcome.exit_code != 0)


def _limit_concurrency_if_unreachable(kubectl: Kubectl) -> Kubectl:
    """Check that the server answers, or else each part of the diff would time out in turn."""
    if kubectl.target.concurrency or diffing.choose_concurrency(kubectl) == 1:
        return kubectl
    if succeeded(kubectl.run(kubectl.commands.get_server_version())):
        return kubectl
    return replace(kubectl, workplace=replace(kubectl.workplace, requests=1))


def _warn_of_deferred_objects(kubectl: Kubectl, split: Split) -> None:
    addresses = [
        address
        for address, diff in split.predicted_diffs.items()
        if not kubectl.is_inventory(diff.subject)
    ]
    if addresses:
        kubectl.workplace.warn(
            "left out, because the cluster can't check it until a part of the set is applied: "
            f"{join_names(addresses)}"
        )
