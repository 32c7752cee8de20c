"""The tools and clusters that the recordings of one run share."""

import os
import shutil
import threading
import time
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, ExitStack
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import NamedTuple, Protocol, Self

from recorder import tools
from recorder.clusters.admin import Admin
from recorder.clusters.base import Cluster, ClusterError
from recorder.clusters.client import AdminError, KubeClient
from recorder.clusters.kind import find_kind_programs
from recorder.clusters.local import find_local_programs
from recorder.clusters.start import open_cluster
from recorder.record.finishing import TakeError
from recorder.services.starting import need_programs
from recorder.tools import FoundTool
from sluiceway.processes.temp_dirs import private_directory, remove_abandoned_directories

_SYSTEM_PROGRAMS = ("diff",)
"""Programs that kubectl and helm start themselves. They are taken from the system's PATH."""


@dataclass(frozen=True, slots=True)
class RunningCluster:
    """A cluster that runs until the end of the pytest run."""

    cluster: Cluster
    admin: Admin
    created_at: float


class OpenCluster(Protocol):
    """The signature of ``recorder.clusters.start.open_cluster``."""

    def __call__(self, kind: str, minor: str, *, nodes: int) -> AbstractContextManager[Cluster]: ...


class _ClusterSpec(NamedTuple):
    kind: str
    minor: str
    nodes: int


@dataclass
class Resources:
    """A thread-safe context manager that provides tools and clusters, and removes them on exit."""

    open_cluster: OpenCluster = open_cluster
    find_tool: Callable[[str, str], FoundTool] = tools.need
    environment: Mapping[str, str] = field(default_factory=lambda: os.environ, repr=False)

    def __enter__(self) -> Self:
        # A recorder that was killed leaves directories behind, which may contain secrets.
        remove_abandoned_directories()

        self._cleanup = ExitStack()
        self.directory = self._cleanup.enter_context(private_directory())
        self._clusters: dict[_ClusterSpec, RunningCluster | Exception] = {}
        self._cluster_locks: dict[_ClusterSpec, threading.Lock] = {}
        self._lock = threading.Lock()
        # Cached, because it takes long to find out that a Docker engine does not answer.
        self.describe_missing_program = cache(_describe_missing_program)
        return self

    def __exit__(self, *_exception: object) -> None:
        self._cleanup.close()

    def tool_directory(self, tool: str, version: str) -> Path:
        """Return a directory for ``PATH`` with only ``tool`` and the programs that it starts."""
        directory = self.directory / "tools" / f"{tool}-{version}"
        with self._lock:
            if not directory.is_dir():
                programs = {tool: self.find_tool(tool, version.removeprefix("v")).path.resolve()}
                for name in _SYSTEM_PROGRAMS:
                    programs[name] = self._find_system_program(name)

                directory.mkdir(parents=True)
                for name, path in programs.items():
                    (directory / name).symlink_to(path)
        return directory

    def find_diff_plugin(self) -> FoundTool:
        return self.find_tool(tools.PLUGIN, tools.PLUGIN_WANTED)

    def get_cluster(self, kind: str, minor: str, *, nodes: int = 0) -> RunningCluster:
        """Return the cluster with these properties, and start it on the first call."""
        # A kind cluster always has one real node, which each take cordons or uncordons.
        spec = _ClusterSpec(kind, minor, nodes if kind == "local" else 0)
        with self._lock:
            cluster_lock = self._cluster_locks.setdefault(spec, threading.Lock())

        with cluster_lock:
            if spec not in self._clusters:
                try:
                    self._clusters[spec] = self._start_cluster(spec)
                except (ClusterError, AdminError, tools.MissingToolError, OSError) as error:
                    # Remember the error, so that the start is not retried for every scenario.
                    self._clusters[spec] = error

        cluster_or_error = self._clusters[spec]
        if isinstance(cluster_or_error, Exception):
            raise cluster_or_error
        return cluster_or_error

    def base_environment(
        self, tool: str, version: str, home: Path, temp_directory: Path
    ) -> dict[str, str]:
        """Return the variables that every recorded process gets in place of the user's."""
        variables = {
            "HOME": str(home),
            "LC_ALL": "C",
            "PATH": self._search_path(tool, version),
            "TMPDIR": str(temp_directory),
            "TZ": "UTC",
        }
        if tool == "helm":
            variables["HELM_PLUGINS"] = str(self._plugin_directory())
        return variables

    def _search_path(self, tool: str, version: str) -> str:
        if tool in ("kubectl", "helm"):
            return str(self.tool_directory(tool, version))

        # Other tools may need an interpreter, neighbouring files or any other program, so they run
        # from where they are installed.
        install_directory = self.find_tool(tool, version.removeprefix("v")).path.parent
        return os.pathsep.join([str(install_directory), *os.get_exec_path(self.environment)])

    def _plugin_directory(self) -> Path:
        """Return a directory for ``HELM_PLUGINS`` that contains only the diff plugin."""
        directory = self.directory / "plugins"
        with self._lock:
            if not directory.is_dir():
                plugin = self.find_diff_plugin()
                directory.mkdir()
                (directory / tools.PLUGIN_FOLDER).symlink_to(plugin.path.resolve())
        return directory

    def _start_cluster(self, spec: _ClusterSpec) -> RunningCluster:
        created_at = time.time()
        cluster = self._cleanup.enter_context(
            self.open_cluster(spec.kind, spec.minor, nodes=spec.nodes)
        )

        client_directory = self.directory / f"{spec.kind}-{spec.minor}-{spec.nodes}"
        client_directory.mkdir(mode=0o700)
        client = KubeClient(cluster.kubeconfig, client_directory)
        self._cleanup.callback(client.close)
        return RunningCluster(cluster, Admin(client), created_at)

    def _find_system_program(self, name: str) -> Path:
        path = shutil.which(name, path=self.environment.get("PATH", ""))
        if path is None:
            raise TakeError(f"{name} is not on PATH, and a recorded tool starts it")
        return Path(path).resolve()


def _describe_missing_program(
    cluster_kind: str, minor: str | None, nodes: int, services: tuple[str, ...]
) -> str:
    """Return which program the cluster or a service lacks and how to get it, or an empty string."""
    try:
        need_programs(services)
        if minor and cluster_kind == "kind":
            find_kind_programs(minor)
        elif minor and cluster_kind == "local":
            find_local_programs(minor, nodes)
    except (ClusterError, tools.MissingToolError) as error:
        return str(error)
    return ""
