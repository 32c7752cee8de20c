"""What a cluster of the recorder is.

The recorder makes its own clusters and reads no ``KUBECONFIG`` from outside at all.
"""

from pathlib import Path
from typing import Literal, Protocol, get_args

ClusterKind = Literal["kind", "local"]
"""Where to record: clusters of the kind CLI on Docker (the reference), or plain processes on loopback."""

KINDS: tuple[ClusterKind, ...] = get_args(ClusterKind)


class ClusterError(Exception):
    """A cluster could not be made or kept, or is not the recorder's own. The message says what to do."""


class Cluster(Protocol):
    """A cluster that the recorder made and will throw away."""

    @property
    def kind(self) -> ClusterKind:
        """What it is made of."""
        ...

    @property
    def minor(self) -> str:
        """Its Kubernetes minor, ``1.34``."""
        ...

    @property
    def server_version(self) -> str:
        """The version its API server gives, ``v1.34.4``."""
        ...

    @property
    def context(self) -> str:
        """The context's name in its kubeconfig."""
        ...

    @property
    def directory(self) -> Path:
        """Its private directory, which goes away with it."""
        ...

    @property
    def kubeconfig(self) -> Path:
        """The kubeconfig of its admin, a private file in its directory."""
        ...

    def environment(self) -> dict[str, str]:
        """Return what a tool's environment must hold to reach it: ``KUBECONFIG`` alone."""
        ...

    def check(self) -> None:
        """Raise ``ClusterError`` unless it still runs and its kubeconfig still leads to it and nowhere else."""
        ...


class DetachableCluster(Cluster, Protocol):
    """A cluster that can outlive the command that made it."""

    def detach(self) -> None:
        """Let it outlive this process."""
        ...
