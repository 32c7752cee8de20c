"""A set of objects that could be a stack, as far as the files tell without a tool."""

from dataclasses import dataclass
from enum import IntEnum
from functools import cached_property
from typing import NamedTuple

from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.objects import is_built_in, is_cluster_scoped
from sluiceway.adapters.layout import guess_environment

WORKLOADS = frozenset({"Deployment", "StatefulSet", "DaemonSet"})
DEFINITION = crd.KIND


class Identity(NamedTuple):
    """Which object a manifest states. ``namespace`` is empty where it names none."""

    group: str
    kind: str
    namespace: str
    name: str

    @property
    def namespaced(self) -> bool:
        """Whether it may live in a namespace."""
        return not is_cluster_scoped(self.group, self.kind)


class Form(IntEnum):
    """How a set is written. The earlier form is the likelier source: single files are often generated."""

    KUSTOMIZATION = 0
    TREE = 1
    DIRECTORY = 2
    FILE = 3


@dataclass(frozen=True)
class ObjectSet:
    """The objects at a path. ``left_out`` says why they are no stack; ``remote`` that more of them are fetched."""

    path: str
    form: Form
    objects: tuple[Identity, ...] = ()
    left_out: str = ""
    remote: bool = False
    doubts: tuple[str, ...] = ()

    @cached_property
    def environment(self) -> str:
        """The environment that its path names."""
        return guess_environment(self.path)

    @cached_property
    def workloads(self) -> list[Identity]:
        """Those of its objects that run an application."""
        return [one for one in self.objects if one.kind in WORKLOADS]

    @cached_property
    def brings(self) -> set[str]:
        """The namespaces and API groups that it makes, in the words of ``needs``."""
        groups = {
            _kinds_of(one.name.partition(".")[2]) for one in self.objects if one.kind == DEFINITION
        }
        return groups | {_namespace(one.name) for one in self.objects if one.kind == "Namespace"}

    @cached_property
    def needs(self) -> set[str]:
        """The namespaces and API groups that it uses, and that neither it nor an empty cluster has."""
        namespaces = {one.namespace for one in self.objects} - {
            "",
            "default",
            "kube-system",
            "kube-public",
        }
        groups = {one.group for one in self.objects if not is_built_in(one.group)}
        return {*map(_namespace, namespaces), *map(_kinds_of, groups)} - self.brings


def _namespace(name: str) -> str:
    return f"the namespace {name}"


def _kinds_of(group: str) -> str:
    return f"the CRDs of {group}"
