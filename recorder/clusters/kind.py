"""A cluster that the kind CLI runs in Docker. This is the reference for recordings."""

import json
import os
import secrets
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Literal, Self

from recorder import tools, versions
from recorder.clusters.api import wait_until
from recorder.clusters.base import ClusterError
from recorder.clusters.kubeconfig import check_server, read_server
from recorder.clusters.process_group import ProcessGroup
from recorder.tools import MissingTool, MissingToolError

CREATE_SECONDS = 900.0
"""How long creating a cluster may take, including the pull of its node image."""

COMMAND_SECONDS = 60.0
"""How long any other command may take."""

READY_SECONDS = 20
"""How long the node may take to become ready after kind has stopped waiting for it."""

TAIL_LINES = 15
"""How many lines of kind's log an error shows."""

_CREATE_PROCESS = "kind-create"

_REMOVED_VARIABLES = ("KUBECONFIG", "KIND_CLUSTER_NAME", "KIND_EXPERIMENTAL_PROVIDER")
"""Variables of the user that would point kind at another cluster or container engine."""


class KindCluster:
    """A single-node cluster of Kubernetes ``minor``, with a unique name.

    Use it as a context manager. The cluster is ready on entry, and is deleted on exit or if this
    process is killed. Entering raises ``ClusterError`` if Docker is not running, a tool is missing,
    kind fails, or the node does not become ready.

    ``directory`` receives the kubeconfig and must not exist yet; the default is a temporary one.
    The node image comes from the ``versions.yaml`` that applies to the project in ``home``.
    """

    kind: Literal["kind"] = "kind"

    def __init__(self, minor: str, *, directory: Path | None = None, home: Path = Path()) -> None:
        self.minor = minor
        self.name = f"sluiceway-{minor.replace('.', '-')}-{secrets.token_hex(3)}"
        self.server_version = ""
        self._requested_directory = directory
        self._images = versions.images(versions.find_directory(home))
        self._server_url = ""
        self._group: ProcessGroup | None = None
        self._directory: Path | None = None

    def __enter__(self) -> Self:
        image = self._find_image()
        kind, kubectl = find_kind_programs(self.minor)
        try:
            self._create(kind, image)
            version_info = json.loads(self._run_kubectl(kubectl, ["version", "--output=json"]))
            self.server_version = version_info["serverVersion"]["gitVersion"]
            self._wait_for_node(kubectl)
        except BaseException:
            self.close()
            raise
        return self

    def __exit__(self, *_exc_info: object) -> None:
        self.close()

    @property
    def context(self) -> str:
        return f"kind-{self.name}"

    @property
    def directory(self) -> Path:
        if self._directory is None:
            raise ValueError("the cluster has not started: use it inside its with block")
        return self._directory

    @property
    def kubeconfig(self) -> Path:
        return self.directory / "kubeconfig"

    def environment(self) -> dict[str, str]:
        return {"KUBECONFIG": str(self.kubeconfig)}

    def check(self) -> None:
        """Raise ``ClusterError`` if the kubeconfig points at another cluster."""
        check_server(self.kubeconfig, context=self.context, server=self._server_url)

    def close(self) -> None:
        """Delete the cluster and its directory. Further calls do nothing."""
        group = self._group
        if group is None:
            return

        self._group = None
        try:
            group.close()
        except ClusterError as error:
            raise ClusterError(
                f"{error}: delete the cluster with 'kind delete cluster --name {self.name}'"
            ) from None

    def detach(self) -> None:
        """Keep the cluster running after this process exits."""
        if self._group is not None:
            self._group.abandon()
            self._group = None

    def _find_image(self) -> str:
        if self.minor not in self._images:
            raise ClusterError(
                f"no node image is pinned for Kubernetes {self.minor}: choose one of "
                f"{', '.join(self._images)}, or add it to images in scenarios/versions.yaml"
            )
        return self._images[self.minor]

    def _create(self, kind: Path, image: str) -> None:
        group = ProcessGroup(self._requested_directory)
        self._group = group
        self._directory = group.directory
        name_flag = f"--name={self.name}"
        kubeconfig_flag = f"--kubeconfig={self.kubeconfig}"

        # The cleanup is set first, so that a partly created cluster is deleted too.
        delete_argv = [str(kind), "delete", "cluster", name_flag, kubeconfig_flag]
        group.run_on_close(delete_argv, _build_environment())

        flags = [name_flag, f"--image={image}", kubeconfig_flag, "--wait=120s"]
        group.start(_CREATE_PROCESS, [str(kind), "create", "cluster", *flags], _build_environment())
        wait_until(
            f"creating the kind cluster {self.name}",
            lambda: _CREATE_PROCESS in group.exit_codes(),
            seconds=CREATE_SECONDS,
        )

        exit_code = group.exit_codes()[_CREATE_PROCESS]
        if exit_code:
            # The log is safe to show, because nothing has been deployed to the cluster yet.
            excerpt = _excerpt_log(group.read_log(_CREATE_PROCESS))
            raise ClusterError(
                f"kind could not create the cluster {self.name} (exit code {exit_code}); "
                f"its log ends with:\n{excerpt}"
            )
        self._server_url = read_server(self.kubeconfig, context=self.context)

    def _wait_for_node(self, kubectl: Path) -> None:
        # If kind's own --wait times out, kind only prints a warning and exits with 0.
        flags = ["--all", "--for=condition=Ready", f"--timeout={READY_SECONDS}s"]
        try:
            self._run_kubectl(kubectl, ["wait", "nodes", *flags])
        except ClusterError:
            raise ClusterError(
                f"kind created the cluster {self.name}, but its node is not ready: "
                "see https://kind.sigs.k8s.io/docs/user/known-issues/, or use --cluster=local"
            ) from None

    def _run_kubectl(self, kubectl: Path, arguments: Sequence[str]) -> str:
        isolation = {"KUBERC": "off", "KUBECACHEDIR": str(self.directory / "cache")}
        environment = _build_environment() | self.environment() | isolation
        return _run([str(kubectl), *arguments], environment)


def find_kind_programs(minor: str) -> tuple[Path, Path]:
    """Return the paths of kind and kubectl. Raise ``ClusterError`` without them or Docker."""
    need_docker()
    return _find_program("kind", tools.FLOORS["kind"]), _find_program("kubectl", minor)


def need_docker() -> None:
    """Raise ``ClusterError`` unless a Docker engine responds. The client alone is not enough."""
    if isinstance(tools.find("docker"), MissingTool):
        raise ClusterError(
            "kind needs Docker, and no Docker engine answers: start it, or use --cluster=local"
        )


def cluster_name(context: str) -> str:
    """Return the name of the cluster for which kind created ``context``."""
    return context.removeprefix("kind-")


def list_clusters() -> list[str]:
    """Return the names of all kind clusters in the Docker engine."""
    return _run_kind(["get", "clusters"]).split()


def delete_cluster(name: str, kubeconfig: Path) -> None:
    """Delete a cluster and its entries in ``kubeconfig``."""
    _run_kind(["delete", "cluster", f"--name={name}", f"--kubeconfig={kubeconfig}"])


def _excerpt_log(log: str) -> str:
    """Return the end of kind's log, preceded by the first error if that is further up.

    kind prints the error first, and then the whole output of the command that failed.
    """
    lines = log.splitlines()
    excerpt = lines[-TAIL_LINES:]
    for line in lines[:-TAIL_LINES]:
        if line.startswith("ERROR: "):
            excerpt.insert(0, line)
            break
    return "\n".join(excerpt)


def _run_kind(arguments: Sequence[str]) -> str:
    kind = _find_program("kind", tools.FLOORS["kind"])
    return _run([str(kind), *arguments], _build_environment())


def _run(argv: Sequence[str], environment: Mapping[str, str]) -> str:
    """Return the command's stdout. Raise ``ClusterError`` if it fails or times out."""
    command_name = f"{Path(argv[0]).name} {argv[1]}"
    try:
        result = subprocess.run(
            argv,
            env=environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=COMMAND_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise ClusterError(f"{command_name}: timed out after {COMMAND_SECONDS:g} seconds") from None

    if result.returncode:
        raise ClusterError(f"{command_name} failed (exit code {result.returncode})")
    return result.stdout


def _find_program(name: str, wanted: str) -> Path:
    try:
        return tools.need(name, wanted).path
    except MissingToolError as error:
        raise ClusterError(
            f"a kind cluster can't be created: {error}\nOr use --cluster=local"
        ) from None


def _build_environment() -> dict[str, str]:
    return {name: value for name, value in os.environ.items() if name not in _REMOVED_VARIABLES}
