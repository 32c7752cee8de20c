"""``sluiceway diff``: kubectl's own diff for a person, with the job's own diff program."""

from dataclasses import replace

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster import diffing
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.cluster.live_objects import read_live
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests.locating import locate
from sluiceway.adapters.kubectl.refusals import explain_diff
from sluiceway.adapters.kubectl.saved_set import save_set
from sluiceway.adapters.kubectl.stages.dependencies import expecting
from sluiceway.adapters.kubectl.stages.split import Split, split_set
from sluiceway.model.results import Failure, ToolDiff
from sluiceway.model.text import join_names


def tool_diff(place: Workplace) -> ToolDiff | Failure:
    """Show the diff of the set, without the objects that wait for an earlier apply."""
    saved = save_set(Kubectl.at(place))
    if isinstance(saved, Failure):
        return saved
    try:
        return _shown(saved.kubectl) if saved.kubectl.objects else ToolDiff(differs=False)
    finally:
        saved.kubectl.commands.remove()


def _shown(kubectl: Kubectl) -> ToolDiff | Failure:
    kubectl = _in_turn_unless_answering(kubectl)
    result = _past_conflicts(expecting(kubectl))
    split = split_set(kubectl, result) if isinstance(result, Failure) else None
    if not isinstance(split, Split):
        return split or result
    if names := join_names(
        [at for at, diff in split.unchecked.items() if not kubectl.is_inventory(diff.either)]
    ):
        kubectl.place.warn(
            f"left out, because the cluster can't check it before a part of the set is there: {names}"
        )
    return _past_conflicts(split.checked)


def _in_turn_unless_answering(kubectl: Kubectl) -> Kubectl:
    """Ask once whether the server answers: each part of a diff would wait for it anew, or run a failing login."""
    if kubectl.target.concurrency or diffing.at_once(kubectl) == 1:
        return kubectl
    answers = succeeded(kubectl.run(kubectl.commands.server_version()))
    return kubectl if answers else replace(kubectl, place=replace(kubectl.place, requests=1))


def _past_conflicts(kubectl: Kubectl) -> ToolDiff | Failure:
    # The diff could print an old value of a Secret, so those are learnt and concealed first.
    if any(manifest.is_secret for manifest in kubectl.manifests):
        live = read_live(kubectl, kubectl.commands.get_set())
        if isinstance(live, Failure):
            return live
    result = _run(kubectl)
    return (
        _run(kubectl.forcing())
        if isinstance(result, Failure) and result.reason.detail == "conflict"
        else result
    )


def _run(kubectl: Kubectl) -> ToolDiff | Failure:
    outcome = diffing.diff(kubectl, Commands.diff_for_a_person, any_conflict=True)
    differs = outcome.exit_code == 1 and bool(outcome.stdout)
    if outcome.ended == "exited" and (outcome.exit_code == 0 or differs):
        return ToolDiff(differs=differs)
    reason = locate(failed(outcome, "kubectl diff"), kubectl.manifests, "kubectl diff")
    return Failure(explain_diff(kubectl, reason))
