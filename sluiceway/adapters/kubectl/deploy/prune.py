"""The last step of a deploy: deletes the objects that the row shows as deletes.

The preview chose them, by the rules in ``pruning``. This step can keep some of them after all, but
it never adds one.
"""

from dataclasses import replace

from sluiceway.adapters.errors import StepFailed, amend_failure
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.deploy.failures import file_changed_reason, report_nothing_deleted
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.private_files import PRUNE_FILE
from sluiceway.adapters.kubectl.pruning.candidates import format_delete_file
from sluiceway.adapters.kubectl.pruning.deletion import delete_objects, recheck_deletes
from sluiceway.adapters.kubectl.pruning.generated import find_still_used
from sluiceway.adapters.kubectl.pruning.planning import Pruning
from sluiceway.adapters.kubectl.target import should_wait
from sluiceway.model.results import Deployed


def prune(kubectl: Kubectl, plan: KubectlPlan, applied: tuple[str, ...]) -> Deployed:
    """Delete the objects that the row named. The result's ``done`` starts with ``applied``."""
    pruning = plan.saved.pruning
    if pruning is None or not pruning.deletes:
        return Deployed(applied)

    with report_nothing_deleted(applied):
        notes_by_kept_address = _find_generated_to_keep(kubectl, plan, pruning)
        kept_notes = tuple(notes_by_kept_address.values())
        deletes = tuple(
            candidate
            for candidate in pruning.deletes
            if candidate.address not in notes_by_kept_address
        )
        if not deletes:
            return Deployed(applied, kept_notes)

        pruning = replace(pruning, deletes=deletes)
        current_objects = recheck_deletes(kubectl, pruning)
        _check_prune_file(kubectl, plan)

    if kept_notes:
        kubectl.files.write(PRUNE_FILE, format_delete_file(candidate.live for candidate in deletes))
    with amend_failure(lambda failure: replace(failure, notes=kept_notes + failure.notes)):
        result = delete_objects(kubectl, pruning, current_objects, applied)
    return replace(result, notes=kept_notes + result.notes)


def _find_generated_to_keep(
    kubectl: Kubectl, plan: KubectlPlan, pruning: Pruning
) -> dict[str, str]:
    """Return a note for each generated object that pods still use, by its address."""
    # Only the row of a stack that waits assumes that old pods are gone by now.
    if not kubectl.target.wait:
        return {}
    return find_still_used(
        kubectl,
        [candidate for candidate in pruning.generated if candidate in pruning.deletes],
        deletes=plan.saved.deletes,
        previewed_objects=[pair.live for pair in plan.pairs if pair.live],
        has_waited=should_wait(kubectl.workplace),
    )


def _check_prune_file(kubectl: Kubectl, plan: KubectlPlan) -> None:
    if not plan.are_files_unchanged():
        consequence = "the set was applied, and nothing was deleted"
        stack_id = kubectl.workplace.stack.id
        raise StepFailed(file_changed_reason(stack_id, "the prune file", consequence))
