"""Finds the cluster that helm connects to.

The stack's ``context`` comes first, then helm's environment variables, and then the kubeconfig's
current context.
"""

from collections.abc import Iterator, Mapping
from pathlib import Path

from sluiceway.adapters.kubernetes import kubeconfig
from sluiceway.adapters.kubernetes.kubeconfig import (
    HELM_CONTEXT_VARIABLE,
    HELM_SERVER_VARIABLE,
    helm_context,
)
from sluiceway.model.stacks import Destination, Stack

_MISSPELLED_VARIABLES = ("HELM_KUBE_CONTEXT", "HELM_CONTEXT")


def find_destination(
    stack: Stack, root: Path, environment: Mapping[str, str]
) -> Destination | None:
    """Return the context that the stack deploys to, or None if no context decides that."""
    if environment.get(HELM_SERVER_VARIABLE):
        return None
    context = helm_context(stack, environment)
    return kubeconfig.find_destination(context, environment, root / stack.path)


def destination_notes(stack: Stack, environment: Mapping[str, str]) -> Iterator[str]:
    """Warn about settings that may send the stack to another cluster than the user intends."""
    if environment.get(HELM_SERVER_VARIABLE):
        yield (
            f"{HELM_SERVER_VARIABLE} is set, so helm connects to that address regardless of the "
            "context"
        )
    if helm_context(stack, environment):
        return

    consequence = "so the current context is used. Name one in options.context"
    if HELM_CONTEXT_VARIABLE in environment:
        yield f"{HELM_CONTEXT_VARIABLE} is empty, {consequence}"
    for variable in _MISSPELLED_VARIABLES:
        if variable in environment:
            yield f"helm does not read {variable}, {consequence}"
