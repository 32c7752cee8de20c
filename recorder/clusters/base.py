"""The interface that kind clusters and local clusters share.

The recorder deletes objects freely, so it only uses clusters that it created. It never reads the
user's ``KUBECONFIG``.
"""

from pathlib import Path
from typing import Literal, Protocol, get_args

ClusterKind = Literal["kind", "local"]
"""How a cluster runs: in Docker by the kind CLI (the reference), or as processes on loopback."""

KINDS: tuple[ClusterKind, ...] = get_args(ClusterKind)


class ClusterError(Exception):
    """A cluster failed to start, broke down, or is not the recorder's own."""


class Cluster(Protocol):
    """A throwaway cluster that the recorder created."""

    @property
    def kind(self) -> ClusterKind: ...

    @property
    def minor(self) -> str:
        """The Kubernetes minor version, such as ``1.34``."""
        ...

    @property
    def server_version(self) -> str:
        """The version that the API server reports, such as ``v1.34.4``."""
        ...

    @property
    def context(self) -> str:
        """The name of the context in the kubeconfig."""
        ...

    @property
    def directory(self) -> Path:
        """A private directory that is removed with the cluster."""
        ...

    @property
    def kubeconfig(self) -> Path:
        """The administrator's kubeconfig, a private file in ``directory``."""
        ...

    def environment(self) -> dict[str, str]:
        """Return the variables that point a tool at the cluster, which is only ``KUBECONFIG``."""
        ...

    def check(self) -> None:
        """Raise ``ClusterError`` if the cluster has stopped or its kubeconfig points elsewhere."""
        ...


class DetachableCluster(Cluster, Protocol):
    """A cluster that can outlive the command that created it."""

    def detach(self) -> None:
        """Keep the cluster running after this process exits."""
        ...
