"""Helps a deploy that waits to outlast an admission or conversion webhook that is still starting.

While a webhook does not answer, the API server refuses every object that it covers, even in a dry
run. The webhook's pods may be part of the same set, or of a stack that was deployed just before.
"""

from collections.abc import Callable

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.kubectl.errors import (
    describe_cause,
    explain_failure,
    is_webhook_down,
    split_errors,
)
from sluiceway.adapters.kubernetes.waiting.deadline import Deadline
from sluiceway.adapters.kubernetes.waiting.wait import wait_ended_reason
from sluiceway.model.reasons import Reason
from sluiceway.processes import Outcome

ERROR_MARKERS = ("failed calling webhook", "conversion webhook for")
"""A retry keeps the lines with these words out of the job log, which has them already."""

_PREVIEW_RETRY_MINUTES = 1
"""This can be short, because an earlier stack has just seen the webhook's pods become ready."""


def retry_while_webhook_is_down(
    workplace: Workplace, run_preview: Callable[[], Preview]
) -> Preview:
    deadline = Deadline(_PREVIEW_RETRY_MINUTES, skips_pauses=workplace.skips_pauses)
    while True:
        try:
            return run_preview()
        except StepFailed as error:
            if not is_webhook_down(error.reason):
                raise
            report_waiting(workplace, error.reason)
            if not deadline.pause():
                raise


def are_only_webhooks_down(outcome: Outcome) -> bool:
    """Check whether every error of a failed apply is about a webhook that does not answer."""
    reasons = (explain_failure(error, "kubectl apply") for error in split_errors(outcome))
    return all(map(is_webhook_down, reasons))


def report_waiting(workplace: Workplace, reason: Reason) -> None:
    # A conversion webhook has no name, so it is described by the kind that it converts.
    webhook = reason.names.get("webhook") or f"of {reason.names.get('kind', 'a kind')}"
    workplace.tell([f"waiting for the webhook {webhook}"])


def wait_ended(last_error: Reason, deadline: Deadline) -> Reason:
    """Return the reason for giving up on a webhook."""
    cause = describe_cause(last_error.id, last_error.names)
    names = {**last_error.names, "cause": cause}
    return wait_ended_reason(deadline, cause, last_error.next_step, names)
