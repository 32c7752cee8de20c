"""Opens kind clusters and local clusters through one interface."""

from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path

from recorder.clusters.base import KINDS, ClusterError, DetachableCluster
from recorder.clusters.kind import KindCluster
from recorder.clusters.local import LocalCluster


def open_cluster(
    kind: str,
    minor: str,
    *,
    nodes: int = 0,
    directory: Path | None = None,
    home: Path = Path(),
) -> AbstractContextManager[DetachableCluster]:
    """Return a context manager that creates a cluster of Kubernetes ``minor`` and deletes it.

    ``nodes`` is the number of simulated nodes in a local cluster; kind always has one real node.
    ``directory`` receives the cluster's files, and is a temporary one by default. ``home`` is the
    project whose ``scenarios/versions.yaml`` lists kind's node images.
    """
    if kind == "kind":
        return KindCluster(minor, directory=directory, home=home)
    if kind == "local":
        return LocalCluster(minor, nodes=nodes, directory=directory)
    raise ClusterError(f"unknown cluster kind {kind!r}: choose one of {', '.join(KINDS)}")


@contextmanager
def open_clusters(
    kind: str,
    minors: Sequence[str],
    *,
    nodes: int = 0,
    directory: Path | None = None,
) -> Iterator[list[DetachableCluster]]:
    """Create a cluster for each of ``minors`` concurrently. If one fails, delete the others.

    Each cluster gets the subdirectory ``<kind>-<minor>`` of ``directory``.
    """
    managers = []
    for minor in minors:
        subdirectory = None if directory is None else directory / f"{kind}-{minor}"
        managers.append(open_cluster(kind, minor, nodes=nodes, directory=subdirectory))

    with ExitStack() as stack:
        with ThreadPoolExecutor(max(len(managers), 1)) as pool:
            futures = [pool.submit(stack.enter_context, manager) for manager in managers]
        yield [future.result() for future in futures]
