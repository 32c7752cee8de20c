"""Clusters that outlive their command, for ``cluster up``, ``cluster status`` and ``cluster down``.

Each cluster has a directory in the user's cache. From the moment the first process starts, that
directory lists what is running, so that even a partly started cluster can be stopped later.
"""

import json
import os
import shutil
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from recorder.clusters import identity, kind, process_group
from recorder.clusters.base import ClusterError, DetachableCluster
from recorder.clusters.identity import Identity
from recorder.clusters.kubeconfig import replace_private
from recorder.clusters.start import open_clusters

_STATE_FILE = "cluster.json"
"""Describes a cluster. It is written once the cluster is ready."""


@dataclass(frozen=True, slots=True)
class DetachedCluster:
    """A cluster as described by the files in its ``directory``.

    ``processes`` starts with the keeper, and does not include kind's containers. ``kind``,
    ``context`` and ``server_version`` are empty until the cluster is ready.
    """

    directory: Path
    processes: Mapping[str, Identity]
    kind: str = ""
    context: str = ""
    server_version: str = ""

    @property
    def name(self) -> str:
        """The name that is shown to the user, such as ``local-1.34``."""
        return self.directory.name

    @property
    def kubeconfig(self) -> Path:
        return self.directory / "kubeconfig"


def start_clusters(
    cluster_kind: str, minors: Sequence[str], *, nodes: int
) -> list[DetachedCluster]:
    """Start and detach a cluster for each minor. If one fails, none is left running."""
    directory = clusters_directory()
    with open_clusters(cluster_kind, minors, nodes=nodes, directory=directory) as clusters:
        for cluster in clusters:
            _write_state(cluster)
        for cluster in clusters:
            cluster.detach()
    return [_read_state(cluster.directory) for cluster in clusters]


def list_clusters() -> list[DetachedCluster]:
    """Return all detached clusters, sorted by name."""
    parent = clusters_directory()
    if not parent.exists():
        return []
    return [_read_state(directory) for directory in sorted(parent.iterdir())]


def find_stopped(cluster: DetachedCluster) -> list[str]:
    """Return the names of the processes that have exited, or the context if kind's is gone."""
    if cluster.kind == "kind":
        exists = kind.cluster_name(cluster.context) in kind.list_clusters()
        return [] if exists else [cluster.context]
    return [name for name, process in cluster.processes.items() if not process.alive]


def stop_cluster(cluster: DetachedCluster) -> None:
    """Stop the cluster and remove its directory. Raise ``ClusterError`` if it can't be stopped."""
    still_running = []
    for name, process in cluster.processes.items():
        if not identity.terminate(process, seconds=process_group.CLOSE_SECONDS):
            still_running.append(name)
    if still_running:
        raise ClusterError(f"could not stop {', '.join(still_running)} of {cluster.name}")

    if cluster.kind == "kind":
        kind.delete_cluster(kind.cluster_name(cluster.context), cluster.kubeconfig)
    shutil.rmtree(cluster.directory, ignore_errors=True)


def clusters_directory(environment: Mapping[str, str] = os.environ) -> Path:
    """Return ``${XDG_CACHE_HOME:-~/.cache}/sluiceway/clusters``."""
    cache_home = environment.get("XDG_CACHE_HOME") or Path.home() / ".cache"
    return Path(cache_home, "sluiceway", "clusters")


def _write_state(cluster: DetachableCluster) -> None:
    state = {
        "kind": cluster.kind,
        "context": cluster.context,
        "server_version": cluster.server_version,
    }
    replace_private(cluster.directory / _STATE_FILE, json.dumps(state, indent=2) + "\n")


def _read_state(directory: Path) -> DetachedCluster:
    state_file = directory / _STATE_FILE
    state = json.loads(state_file.read_text(encoding="utf-8")) if state_file.exists() else {}
    processes = identity.read_identities(directory / process_group.PROCESSES_FILE)
    return DetachedCluster(directory, processes, **state)
