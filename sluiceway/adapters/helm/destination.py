"""Which cluster helm goes to: the stack's ``context``, else what the environment says, else the current context."""

from collections.abc import Iterator, Mapping
from pathlib import Path

from sluiceway.adapters.kubernetes import kubeconfig
from sluiceway.model.stacks import Destination, Stack

CONTEXT_VARIABLE = "HELM_KUBECONTEXT"
SERVER_VARIABLE = "HELM_KUBEAPISERVER"
"""It replaces the address of the context's cluster."""

_MISSPELLINGS = ("HELM_KUBE_CONTEXT", "HELM_CONTEXT")


def chosen_context(stack: Stack, environment: Mapping[str, str]) -> str | None:
    """Return the context that is named for a stack; None if it uses the current one."""
    return stack.options.get("context") or environment.get(CONTEXT_VARIABLE) or None


def destination(stack: Stack, root: Path, environment: Mapping[str, str]) -> Destination | None:
    """Return the context that says where the stack goes; None if no context does."""
    if environment.get(SERVER_VARIABLE):
        return None
    return kubeconfig.destination(
        chosen_context(stack, environment), environment, root / stack.path
    )


def surprises(stack: Stack, environment: Mapping[str, str]) -> Iterator[str]:
    """Yield the reasons why the stack may go to another cluster than its author means."""
    if environment.get(SERVER_VARIABLE):
        yield f"{SERVER_VARIABLE} is set, so helm goes to that address, whichever context is named"
    if chosen_context(stack, environment):
        return
    way_out = "so the current context is used. Name one in options.context"
    if CONTEXT_VARIABLE in environment:
        yield f"{CONTEXT_VARIABLE} is empty, {way_out}"
    for name in _MISSPELLINGS:
        if name in environment:
            yield f"helm does not read {name}, {way_out}"
