"""Finds the other stacks that deploy to the same cluster, and the objects that they declare.

When a manifest moves from one stack to another, its object stays in the first stack's inventory or
release. That stack must not delete the object, whichever of the two is deployed first.
"""

import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.base import Workplace, working_directory
from sluiceway.adapters.kubernetes import kubeconfig
from sluiceway.adapters.kubernetes.objects import LiveObject, format_address
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names

KUBECTL = "kubectl"
HELM = "helm"


@dataclass(frozen=True)
class Neighbour:
    """Another stack and the addresses of its objects, which are None if it can't be rendered."""

    stack: Stack
    addresses: Sequence[str] | None

    def declares(self, live: LiveObject) -> bool:
        """Check whether the stack has the object. A manifest without a namespace matches any."""
        address = format_address(live.group, live.kind, None, live.name)
        namespaces = self._namespaces_by_object.get(address)
        if not namespaces:
            return False
        return live.namespace is None or live.namespace in namespaces or "" in namespaces

    def may_declare(self, live: LiveObject) -> bool:
        """Check whether the stack can't be rendered, and its namespace allows for the object."""
        if self.addresses is not None:
            return False
        namespace = self.stack.options.get("namespace")
        return namespace is None or live.namespace in (None, namespace)

    def uses_namespace(self, namespace: str) -> bool:
        if self.stack.options.get("namespace") == namespace:
            return True
        return any(namespace in namespaces for namespaces in self._namespaces_by_object.values())

    def uses_kind(self, group: str, kind: str) -> bool:
        prefix = format_address(group, kind, None, "")
        return any(address.startswith(prefix) for address in self._namespaces_by_object)

    @cached_property
    def _namespaces_by_object(self) -> dict[str, set[str]]:
        """The namespaces in which the stack has each object, by its address without a namespace."""
        namespaces: dict[str, set[str]] = {}
        for address in self.addresses or ():
            resource, _, namespaced_name = address.partition("/")
            namespace, _, name = namespaced_name.rpartition("/")
            namespaces.setdefault(f"{resource}/{name}", set()).add(namespace)
        return namespaces


def stacks_in_cluster(workplace: Workplace, *tools: str) -> list[Stack]:
    """Return the other stacks of ``tools`` that use the same kubeconfig and context as this one."""
    cluster = _select_cluster(workplace.stack, workplace.root, workplace.environment)
    stacks = []
    for stack in workplace.neighbours:
        if stack.tool not in tools:
            continue
        environment = workplace.environment_of(stack)
        # If the stack's env file can't be read, assume that it changes nothing.
        if environment is None:
            environment = workplace.environment
        if _select_cluster(stack, workplace.root, environment) == cluster:
            stacks.append(stack)
    return stacks


def name_cluster(stack: Stack, root: Path, environment: Mapping[str, str]) -> str | None:
    """Identify a stack's cluster by its server, whichever context or kubeconfig leads there.

    If no kubeconfig defines the context, the context and the files are the name. Return None if a
    kubeconfig can't be read. The name may contain credentials, so it must never be shown.
    """
    selection = _select_cluster(stack, root, environment)
    server = selection.server_override or kubeconfig.find_server(
        selection.context, map(Path, selection.kubeconfig_files)
    )
    if server is None:
        return None
    return server.lower().rstrip("/").removesuffix(":443") or repr(tuple(selection))


def stacks_on_server(workplace: Workplace, *tools: str) -> list[Stack]:
    """Return the other stacks of ``tools`` that may reach this one's cluster, by any context."""
    cluster = name_cluster(workplace.stack, workplace.root, workplace.environment)
    stacks = []
    for stack in workplace.neighbours:
        if stack.tool not in tools:
            continue
        environment = workplace.environment_of(stack)
        other = None if environment is None else name_cluster(stack, workplace.root, environment)
        if cluster is None or other in (cluster, None):
            stacks.append(stack)
    return stacks


def render_neighbours(workplace: Workplace, stacks: Iterable[Stack]) -> list[Neighbour]:
    """Render each stack with its own tool. This runs commands, so call it only before a delete."""
    return [Neighbour(stack, workplace.objects_of(stack)) for stack in stacks]


def namespace_loss_notes(
    deleted: Iterable[LiveObject], neighbours: Sequence[Neighbour]
) -> Iterator[str]:
    """Yield a note for each deleted Namespace that other stacks deploy to."""
    for live in deleted:
        if not live.is_namespace:
            continue
        stack_ids = [other.stack.id for other in neighbours if other.uses_namespace(live.name)]
        if stack_ids:
            yield (
                f"DATA IS LOST: deleting {live.address} also deletes the objects of other stacks: "
                f"{join_names(stack_ids)}"
            )


def stack_release(stack: Stack) -> tuple[str, str] | None:
    """Return the name and namespace of a Helm stack's release, or None for another tool."""
    if stack.tool != HELM:
        return None
    return stack.options["release"], stack.options["namespace"]


class _ClusterSelection(NamedTuple):
    """Everything that decides which cluster a tool connects to."""

    context: str
    server_override: str
    kubeconfig_files: list[str]


def _select_cluster(stack: Stack, root: Path, environment: Mapping[str, str]) -> _ClusterSelection:
    if stack.tool == HELM:
        context = kubeconfig.helm_context(stack, environment)
        server_override = environment.get(kubeconfig.HELM_SERVER_VARIABLE, "")
    else:
        context = stack.options.get("context")
        server_override = ""

    directory = working_directory(stack, root)
    files = kubeconfig.find_files(environment, directory)
    return _ClusterSelection(
        context=context or kubeconfig.current_context(environment, directory),
        server_override=server_override,
        kubeconfig_files=[os.path.realpath(file) for file in files],
    )
