"""Starts clusters of either kind."""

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
    """Return a context manager that makes a cluster of ``minor``, and throws it away at the end.

    ``nodes`` is how many nodes stand in so that pods become ready; kind always brings its own. ``directory`` is where
    its files go, a temporary one when it is None. ``ClusterError`` for a kind that is not offered, and on entry when
    the cluster can't be made. ``home`` holds the ``scenarios/versions.yaml`` with kind's images.
    """
    if kind == "kind":
        return KindCluster(minor, directory=directory, home=home)
    if kind == "local":
        return LocalCluster(minor, nodes=nodes, directory=directory)
    raise ClusterError(f"there is no cluster of kind {kind!r}: choose one of {', '.join(KINDS)}")


@contextmanager
def open_clusters(
    kind: str,
    minors: Sequence[str],
    *,
    nodes: int = 0,
    directory: Path | None = None,
) -> Iterator[list[DetachableCluster]]:
    """Make a cluster of each of ``minors`` side by side, in that order; all of them or none.

    ``directory`` is the parent of their directories (``<kind>-<minor>``); the rest is as for ``open_cluster``.
    """
    places = [None if directory is None else directory / f"{kind}-{minor}" for minor in minors]
    made = [
        open_cluster(kind, minor, nodes=nodes, directory=place)
        for minor, place in zip(minors, places, strict=True)
    ]
    with ExitStack() as stack:
        with ThreadPoolExecutor(max(len(made), 1)) as pool:
            entered = [pool.submit(stack.enter_context, cluster) for cluster in made]
        yield [each.result() for each in entered]
