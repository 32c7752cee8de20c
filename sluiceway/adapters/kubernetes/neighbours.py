"""The other stacks of ``sluiceway.yaml`` that deploy to the same cluster, and the objects that their code has.

A file that moves from one stack to another leaves its object in the first stack's inventory or release. Whichever of
the two is deployed first, the object must not be deleted.
"""

import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from sluiceway.adapters.base import Workplace, working_directory
from sluiceway.adapters.kubernetes import kubeconfig
from sluiceway.adapters.kubernetes.objects import LiveObject, format_address
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names

KUBECTL, HELM = "kubectl", "helm"


@dataclass(frozen=True)
class Neighbour:
    """Another stack and the addresses of its objects, which are None if it can't be rendered."""

    stack: Stack
    addresses: Sequence[str] | None

    def declares(self, live: LiveObject) -> bool:
        """Tell whether the stack's code has the object. One that names no namespace may go to any."""
        namespaces = self._namespaces.get(
            format_address(live.group, live.kind, None, live.name), set()
        )
        return bool(namespaces) and (
            live.namespace is None or not namespaces.isdisjoint((live.namespace, ""))
        )

    def may_declare(self, live: LiveObject) -> bool:
        """Tell whether the stack can't be rendered, and its namespace doesn't rule the object out."""
        namespace = self.stack.options.get("namespace")
        return self.addresses is None and (namespace is None or live.namespace in (None, namespace))

    def uses_namespace(self, namespace: str) -> bool:
        """Tell whether the stack deploys to a namespace."""
        is_default = self.stack.options.get("namespace") == namespace
        return is_default or any(
            namespace in namespaces for namespaces in self._namespaces.values()
        )

    @cached_property
    def _namespaces(self) -> dict[str, set[str]]:
        """The namespaces in which the stack has an object, by the object's address without one."""
        namespaces: dict[str, set[str]] = {}
        for address in self.addresses or ():
            kind, _, place = address.partition("/")
            namespace, _, name = place.rpartition("/")
            namespaces.setdefault(f"{kind}/{name}", set()).add(namespace)
        return namespaces


def render_neighbours(place: Workplace, stacks: Iterable[Stack]) -> list[Neighbour]:
    """Render ``stacks``, each with its own tool. That runs commands, so only a row that deletes something asks."""
    return [Neighbour(stack, place.objects_of(stack)) for stack in stacks]


def namespace_loss_notes(
    deleted: Iterable[LiveObject], neighbours: Sequence[Neighbour]
) -> Iterator[str]:
    """Yield a note for each deleted Namespace that other stacks deploy to."""
    for namespace in (live for live in deleted if live.is_namespace):
        if stacks := [
            other.stack.id for other in neighbours if other.uses_namespace(namespace.name)
        ]:
            yield f"DATA IS LOST: {namespace.address} takes the objects of other stacks with it: {join_names(stacks)}"


def stack_release(stack: Stack) -> tuple[str, str] | None:
    """Return the name and the namespace of a Helm stack's release, or None for a stack of another tool."""
    return (stack.options["release"], stack.options["namespace"]) if stack.tool == HELM else None


def stacks_in_cluster(place: Workplace, *tools: str) -> list[Stack]:
    """Return the other stacks of ``tools`` that have the same kubeconfig and context as the stack of ``place``.

    A stack whose env file can't be read is assumed to have the same environment.
    """
    own, stacks = _cluster_choice(place.stack, place.root, place.environment), []
    for stack in (stack for stack in place.neighbours if stack.tool in tools):
        environment = place.environment_of(stack)
        if (
            _cluster_choice(
                stack, place.root, place.environment if environment is None else environment
            )
            == own
        ):
            stacks.append(stack)
    return stacks


def _cluster_choice(stack: Stack, root: Path, environment: Mapping[str, str]) -> tuple[str, ...]:
    """Return what selects a stack's cluster: the context, helm's own choice of a server, and the kubeconfig files."""
    directory = working_directory(stack, root)
    if stack.tool == HELM:
        context = kubeconfig.helm_context(stack, environment)
        server = environment.get(kubeconfig.HELM_SERVER_VARIABLE, "")
    else:
        context, server = stack.options.get("context"), ""
    return (
        context or kubeconfig.current_context(environment, directory),
        server,
        *map(os.path.realpath, kubeconfig.find_files(environment, directory)),
    )
