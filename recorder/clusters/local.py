"""A Kubernetes control plane that runs as plain processes on loopback.

It needs neither Docker nor root, and is ready in seconds. etcd, the API server, the controllers and
the scheduler are real. Nodes are optional and simulated by kwok, so pods never actually run.
"""

import contextlib
import secrets
import socket
from collections.abc import Callable, Iterable, Mapping
from functools import partial
from pathlib import Path
from typing import Any, Literal, Self, TypeVar

from recorder import tools
from recorder.clusters import contents, control_plane, kubeconfig
from recorder.clusters.api import Api, wait_until
from recorder.clusters.base import ClusterError
from recorder.clusters.control_plane import ADMIN, Layout
from recorder.clusters.identity import Identity
from recorder.clusters.process_group import ProcessGroup
from recorder.tools import MissingToolError

READY_SECONDS = 90.0
"""How long each step of the start may take. On an idle machine, all of them take 3 to 5 seconds."""

PORT_TRIES = 3
"""How many ports the API server tries, since another program may take one before it is bound."""

PORTS = range(20000, 32768)
"""Below the ports of outgoing connections, so that a port is still free after a restart."""

TAIL_LINES = 15
"""How many lines of a log an error shows."""

ETCD = "etcd"
APISERVER = "kube-apiserver"
CONTROLLER_MANAGER = "kube-controller-manager"
SCHEDULER = "kube-scheduler"
KWOK = "kwok"

_PORT_TAKEN = "address already in use"

T = TypeVar("T")


class LocalCluster:
    """A control plane of Kubernetes ``minor``, with ``nodes`` simulated nodes.

    Use it as a context manager. The cluster is ready on entry. Its processes and its directory are
    removed on exit, or if this process is killed. Entering raises ``ClusterError`` if a tool is
    missing, or if a process exits or is not ready in time.

    ``directory`` must not exist yet. By default, a temporary directory is used.
    """

    kind: Literal["local"] = "local"

    def __init__(self, minor: str, *, nodes: int = 0, directory: Path | None = None) -> None:
        self.minor = minor
        self.nodes = nodes
        self.server_version = ""
        self._requested_directory = directory
        self._binaries: dict[str, Path] = {}
        self._group: ProcessGroup | None = None
        self._layout: Layout | None = None
        self._api: Api | None = None
        self._ready = False

    def __enter__(self) -> Self:
        self._binaries = find_local_programs(self.minor, self.nodes)
        try:
            self._start()
        except BaseException:
            self.close()
            raise
        return self

    def __exit__(self, *_exc_info: object) -> None:
        self.close()

    @property
    def context(self) -> str:
        return f"sluiceway-local-{self.minor}"

    @property
    def directory(self) -> Path:
        return _require_started(self._layout).directory

    @property
    def kubeconfig(self) -> Path:
        return _require_started(self._layout).kubeconfig(ADMIN)

    @property
    def api(self) -> Api:
        """A client that is authenticated as the administrator."""
        return _require_started(self._api)

    @property
    def processes(self) -> dict[str, Identity]:
        """The processes by name. The first is the keeper, and a SIGTERM to it stops them all."""
        return _require_started(self._group).identities

    def environment(self) -> dict[str, str]:
        return {"KUBECONFIG": str(self.kubeconfig)}

    def check(self) -> None:
        """Raise ``ClusterError`` if a process has exited or the kubeconfig points elsewhere."""
        self._check_processes()
        kubeconfig.check_server(self.kubeconfig, context=self.context, server=self.api.address)

    def close(self) -> None:
        """Kill the processes and remove the directory. Further calls do nothing."""
        if self._group is not None:
            self._group.close()
            self._group = None

    def detach(self) -> None:
        """Keep the cluster running after this process exits, until its keeper gets a SIGTERM."""
        _require_started(self._group).detach()
        self._group = None

    def stop_apiserver(self) -> None:
        """Kill the API server. Its data remains in etcd."""
        _require_started(self._group).stop(APISERVER)

    def start_apiserver(self) -> None:
        """Start the API server and wait until it is ready. A restart uses the same port."""
        layout = _require_started(self._layout)
        self._start_process(
            APISERVER,
            control_plane.apiserver_command(self._binaries[APISERVER], layout, port=self.api.port),
        )
        self._wait_for(APISERVER, partial(self.api.exists, "/readyz"))

    def user_kubeconfig(self, name: str, rules: Iterable[Mapping[str, Any]]) -> Path:
        """Create a service account with only these permissions, and return its kubeconfig.

        ``rules`` are the rules of a ClusterRole, such as
        ``{"apiGroups": [""], "resources": ["secrets"], "verbs": ["get"]}``.
        """
        token = contents.create_user(self.api, name, [dict(rule) for rule in rules])
        layout = _require_started(self._layout)
        path = layout.kubeconfig(f"user-{name}")
        kubeconfig.write(
            path, context=self.context, server=self.api.address, ca_file=layout.ca_file, token=token
        )
        return path

    def _start(self) -> None:
        self._group = ProcessGroup(self._requested_directory)
        self._layout = Layout(self._group.directory)
        tokens = control_plane.write_secrets(self._layout)

        self._start_process(ETCD, control_plane.etcd_command(self._binaries[ETCD]))
        self._start_apiserver_on_free_port(self._layout.ca_file, tokens[ADMIN])
        _, version_info = self.api.get("/version")
        self.server_version = version_info["gitVersion"]

        control_plane.write_kubeconfigs(
            self._layout, context=self.context, server=self.api.address, tokens=tokens
        )
        self._start_controllers(self._layout)
        self._populate()

        self.check()
        self._ready = True

    def _start_apiserver_on_free_port(self, ca_file: Path, token: str) -> None:
        for attempt in range(1, PORT_TRIES + 1):
            self._api = Api(find_free_port(), ca_file, token)
            try:
                self.start_apiserver()
                break
            except ClusterError:
                if attempt == PORT_TRIES or not self._was_port_taken():
                    raise
                self.stop_apiserver()

    def _was_port_taken(self) -> bool:
        return _PORT_TAKEN in _require_started(self._group).read_log(APISERVER)

    def _start_controllers(self, layout: Layout) -> None:
        binaries = self._binaries
        self._start_process(
            CONTROLLER_MANAGER,
            control_plane.controller_manager_command(binaries[CONTROLLER_MANAGER], layout),
        )
        self._start_process(SCHEDULER, control_plane.scheduler_command(binaries[SCHEDULER], layout))
        if self.nodes:
            self._start_process(KWOK, control_plane.kwok_command(binaries[KWOK], layout))

    def _start_process(self, name: str, argv: list[str]) -> None:
        # None of the user's variables or configuration files may affect the cluster.
        env = {"HOME": str(self.directory), "PATH": "/usr/bin:/bin", "LC_ALL": "C", "TZ": "UTC"}
        # Go spends less time collecting garbage this way, at the cost of some memory.
        env["GOGC"] = "400"
        _require_started(self._group).start(name, argv, env)

    def _populate(self) -> None:
        """Create the storage class and the nodes, and wait until the cluster can be used."""
        contents.create_storage_class(self.api)
        node_names = [f"{self.context}-node-{number}" for number in range(1, self.nodes + 1)]
        for name in node_names:
            contents.create_node(self.api, name)

        # A recording that began before these objects exist would race with the controllers.
        for path in contents.DEFAULT_OBJECT_PATHS:
            self._wait_for(path, partial(self.api.exists, path))
        for name in node_names:
            self._wait_for(f"node {name}", partial(contents.is_node_ready, self.api, name))

    def _wait_for(self, subject: str, is_ready: Callable[[], bool]) -> None:
        description = f"waiting for {subject}"
        wait_until(description, is_ready, seconds=READY_SECONDS, check=self._check_processes)

    def _check_processes(self) -> None:
        group = _require_started(self._group)
        for name, exit_code in group.exit_codes().items():
            message = f"{name} of {self.context} exited unexpectedly (exit code {exit_code})"
            # Once the cluster is in use, its logs may quote the objects that were sent to it.
            if not self._ready:
                last_lines = group.read_log(name).splitlines()[-TAIL_LINES:]
                message += "; its log ends with:\n" + "\n".join(last_lines)
            raise ClusterError(message)


def find_local_programs(minor: str, nodes: int) -> dict[str, Path]:
    """Return the path of each program by name. Raise ``ClusterError`` if one is missing."""
    wanted_versions = {ETCD: "", APISERVER: minor, CONTROLLER_MANAGER: minor, SCHEDULER: minor}
    if nodes:
        wanted_versions[KWOK] = ""

    try:
        return {name: tools.need(name, wanted).path for name, wanted in wanted_versions.items()}
    except MissingToolError as error:
        raise ClusterError(f"a local cluster of {minor} can't be created: {error}") from None


def find_free_port() -> int:
    """Return a random port that is currently free on loopback."""
    for _ in range(PORT_TRIES * len(PORTS)):
        port = secrets.choice(PORTS)
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(("127.0.0.1", port))
            return port
    raise ClusterError(f"no port from {PORTS[0]} to {PORTS[-1]} is free on loopback")


def _require_started(attribute: T | None) -> T:
    """Return an attribute that is None until the cluster has started."""
    if attribute is None:
        raise ValueError("the cluster has not started: use it inside its with block")
    return attribute
