"""Which cluster helm goes to: the stack's ``context``, else what the environment says, else the current context."""

from collections.abc import Iterator, Mapping
from pathlib import Path

from sluiceway.adapters.kubernetes import kubeconfig
from sluiceway.adapters.kubernetes.kubeconfig import (
    HELM_CONTEXT_VARIABLE,
    HELM_SERVER_VARIABLE,
    helm_context,
)
from sluiceway.model.stacks import Destination, Stack

_MISSPELLINGS = ("HELM_KUBE_CONTEXT", "HELM_CONTEXT")


def destination(stack: Stack, root: Path, environment: Mapping[str, str]) -> Destination | None:
    """Return the context that says where the stack goes; None if no context does."""
    if environment.get(HELM_SERVER_VARIABLE):
        return None
    return kubeconfig.find_destination(
        helm_context(stack, environment), environment, root / stack.path
    )


def surprises(stack: Stack, environment: Mapping[str, str]) -> Iterator[str]:
    """Yield the reasons why the stack may go to another cluster than its author means."""
    if environment.get(HELM_SERVER_VARIABLE):
        yield f"{HELM_SERVER_VARIABLE} is set, so helm goes to that address, whichever context is named"
    if helm_context(stack, environment):
        return
    way_out = "so the current context is used. Name one in options.context"
    if HELM_CONTEXT_VARIABLE in environment:
        yield f"{HELM_CONTEXT_VARIABLE} is empty, {way_out}"
    for name in _MISSPELLINGS:
        if name in environment:
            yield f"helm does not read {name}, {way_out}"
