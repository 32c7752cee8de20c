"""Describes the failures that several steps of a deploy have in common."""

from contextlib import AbstractContextManager
from dataclasses import replace

from sluiceway.adapters.errors import amend_failure
from sluiceway.adapters.kubectl.plan import KubectlPlan
from sluiceway.adapters.kubectl.pruning.in_use import NO_WAIT_ADVICE
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.text import join_names

_MAX_NAMED_OBJECTS = 20


def report_nothing_deleted(applied: tuple[str, ...]) -> AbstractContextManager[None]:
    """Make any failure in the block say that the deploy ended between its apply and its delete."""
    notes = ("the set was applied, and nothing was deleted",)
    return amend_failure(lambda failure: Failure(failure.reason, notes=notes, done=applied))


def with_unpruned_objects(reason: Reason, plan: KubectlPlan) -> Reason:
    """Add to the reason for a failed wait which deletes it has prevented."""
    addresses = [live.address for live in plan.saved.deletes]
    if not addresses:
        return reason
    unpruned = join_names(addresses, _MAX_NAMED_OBJECTS)
    return replace(
        reason,
        next_step=f"{reason.next_step} Not pruned: {unpruned}. {NO_WAIT_ADVICE}.",
        names={**reason.names, "notPruned": ", ".join(addresses)},
    )


def file_changed_reason(stack_id: str, file_description: str, consequence: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"{stack_id}: {file_description} has changed since the preview; {consequence}",
        "Preview again.",
        detail="set-changed",
        names={"stack": stack_id},
    )
