"""Deletes objects with a limit on the wait for their finalizers, which may never be removed."""

from collections.abc import Sequence

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.client import Kubectl
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.private_files import DELETE_FILE
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.model.text import join_names

_DEFAULT_WAIT_SECONDS = 120

_SHARE_OF_TIME_LIMIT = 0.4
"""A destroy waits twice, and must have time left to find out what is still there."""


def delete_and_wait(kubectl: Kubectl, delete_file: bytes) -> Reason | None:
    """Delete the objects that a file names with their namespaces. Return kubectl's error."""
    minutes = kubectl.workplace.minutes
    seconds = minutes * 60 * _SHARE_OF_TIME_LIMIT if minutes else _DEFAULT_WAIT_SECONDS
    kubectl.files.write(DELETE_FILE, delete_file)
    outcome = kubectl.run(kubectl.commands.delete_within(max(1, round(seconds))))
    return None if succeeded(outcome) else explain_failure(outcome, "kubectl delete")


def describe_survivors(survivors: Sequence[LiveObject], error: Reason | None) -> Reason:
    """Explain why objects still exist after :func:`delete_and_wait` returned ``error``."""
    names = {"objects": ", ".join(live.address for live in survivors)}
    if untouched := join_names([live.address for live in survivors if not live.deletion_time]):
        what = f"kubectl delete exited with code 0, and the cluster still has {untouched}"
        return error or Reason("tool-error", what, "Deploy again.", exit_code=0, names=names)

    descriptions = []
    for live in survivors:
        finalizers = f" (finalizers: {', '.join(live.finalizers)})" if live.finalizers else ""
        descriptions.append(live.address + finalizers)
    return Reason(
        "timed-out",
        f"The wait ended, and the cluster is still deleting {join_names(descriptions)}",
        "Check the controllers that remove those finalizers, and deploy again. A higher "
        "deployTimeout makes the wait longer.",
        names=names,
    )
