"""A group of objects that could become a stack, as far as the files show without any tool."""

from dataclasses import dataclass
from enum import IntEnum
from functools import cached_property
from typing import NamedTuple

from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.objects import is_built_in, is_cluster_scoped
from sluiceway.adapters.layout import guess_environment

WORKLOAD_KINDS = frozenset({"Deployment", "StatefulSet", "DaemonSet"})

_EXISTING_NAMESPACES = frozenset({"", "default", "kube-system", "kube-public"})


class ObjectId(NamedTuple):
    """Identifies an object. ``namespace`` is empty if its manifest names none."""

    group: str
    kind: str
    namespace: str
    name: str

    @property
    def may_be_namespaced(self) -> bool:
        return not is_cluster_scoped(self.group, self.kind)


class Layout(IntEnum):
    """How a set is stored. Lower values are preferred, because a single file is often generated."""

    KUSTOMIZATION = 0
    TREE = 1
    DIRECTORY = 2
    FILE = 3


@dataclass(frozen=True)
class ObjectSet:
    """The objects at one path."""

    path: str
    layout: Layout
    objects: tuple[ObjectId, ...] = ()
    left_out: str = ""
    """Why this can't be a stack."""
    has_remote_base: bool = False
    doubts: tuple[str, ...] = ()
    """What the user should check."""

    @cached_property
    def environment(self) -> str:
        return guess_environment(self.path)

    @cached_property
    def workloads(self) -> list[ObjectId]:
        return [obj for obj in self.objects if obj.kind in WORKLOAD_KINDS]

    @cached_property
    def provides(self) -> set[str]:
        """The namespaces and API groups that the set creates, described as in ``requires``."""
        provided = set()
        for obj in self.objects:
            if obj.kind == "Namespace":
                provided.add(_describe_namespace(obj.name))
            elif obj.kind == crd.KIND:
                _, _, group = obj.name.partition(".")
                provided.add(_describe_group(group))
        return provided

    @cached_property
    def requires(self) -> set[str]:
        """The namespaces and API groups that must be added to a cluster before this set."""
        namespaces = {obj.namespace for obj in self.objects} - _EXISTING_NAMESPACES
        groups = {obj.group for obj in self.objects if not is_built_in(obj.group)}
        used = {*map(_describe_namespace, namespaces), *map(_describe_group, groups)}
        return used - self.provides


def _describe_namespace(name: str) -> str:
    return f"the namespace {name}"


def _describe_group(group: str) -> str:
    return f"the CRDs of {group}"
