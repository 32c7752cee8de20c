"""A cluster of the kind CLI on Docker: the reference to record on."""

import json
import os
import secrets
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path
from types import TracebackType
from typing import Literal, Self

from recorder import tools
from recorder.clusters.api import wait_until
from recorder.clusters.base import ClusterError
from recorder.clusters.kubeconfig import check_server, read_server
from recorder.clusters.process_group import ProcessGroup
from recorder.tools import MissingTool, MissingToolError
from recorder.versions import find_directory, images

CREATE_SECONDS = 900.0
"""How long a cluster may take, in seconds, with the pull of its node image."""

COMMAND_SECONDS = 60.0
"""How long any other command may take, in seconds."""

READY_SECONDS = 20
"""How long the node may take to be ready when kind has ended its own wait, in seconds."""

TAIL_LINES = 15
"""How much of kind's log an error shows, in lines."""

_CREATE = "kind-create"
_WITHOUT = ("KUBECONFIG", "KIND_CLUSTER_NAME", "KIND_EXPERIMENTAL_PROVIDER")


class KindCluster:
    """A cluster of Kubernetes ``minor`` (``1.34``) with one node, under a name of its own.

    A context manager: on entry it is ready to be used, on every way out it is deleted, also when this process is
    killed. ``directory`` is where its kubeconfig goes (it must not exist yet); a temporary one when it is not given.
    The node image comes from the ``versions.yaml`` that applies in ``home``.
    Raises ``ClusterError`` when no Docker engine answers, a tool is missing, kind fails, or the node is not ready.
    """

    kind: Literal["kind"] = "kind"

    def __init__(self, minor: str, *, directory: Path | None = None, home: Path = Path()) -> None:
        self.minor = minor
        self.name = f"sluiceway-{minor.replace('.', '-')}-{secrets.token_hex(3)}"
        self.server_version = ""
        self._place = directory
        self._images = images(find_directory(home))
        self._server = ""
        self._held: ProcessGroup | None = None
        self._directory: Path | None = None

    @property
    def context(self) -> str:
        """The context's name in the kubeconfig, as kind gives it."""
        return f"kind-{self.name}"

    @property
    def directory(self) -> Path:
        """The private directory that holds the kubeconfig."""
        if self._directory is None:
            raise ValueError("the cluster is not there: use it inside its with block")
        return self._directory

    @property
    def kubeconfig(self) -> Path:
        """The kubeconfig of the admin, in the private directory."""
        return self.directory / "kubeconfig"

    def environment(self) -> dict[str, str]:
        """Return what a tool's environment must hold to reach the cluster."""
        return {"KUBECONFIG": str(self.kubeconfig)}

    def __enter__(self) -> Self:
        image = self._images.get(self.minor)
        if image is None:
            raise ClusterError(
                f"no node image is pinned for Kubernetes {self.minor}: choose one of {', '.join(self._images)}, "
                "or add it to images in scenarios/versions.yaml"
            )
        kind, kubectl = find_kind_programs(self.minor)
        try:
            self._create(kind, image)
            versions = json.loads(self._ask(kubectl, "version", "--output=json"))
            self.server_version = versions["serverVersion"]["gitVersion"]
            self._need_ready_node(kubectl)
        except BaseException:
            self.close()
            raise
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        self.close()

    def close(self) -> None:
        """Delete the cluster and its private directory. May be called again."""
        held, self._held = self._held, None
        if held is not None:
            try:
                held.close()
            except ClusterError as error:
                raise ClusterError(
                    f"{error}: delete it with 'kind delete cluster --name {self.name}'"
                ) from None

    def detach(self) -> None:
        """Let the cluster outlive this process."""
        if self._held is not None:
            self._held.abandon()
            self._held = None

    def check(self) -> None:
        """Raise ``ClusterError`` when the kubeconfig leads anywhere else than to the cluster that was made here."""
        check_server(self.kubeconfig, context=self.context, server=self._server)

    def _create(self, kind: Path, image: str) -> None:
        held = self._held = ProcessGroup(self._place)
        self._directory = held.directory
        name, kubeconfig = f"--name={self.name}", f"--kubeconfig={self.kubeconfig}"
        # Said before it is created, so that half a cluster is deleted too.
        held.run_on_close([str(kind), "delete", "cluster", name, kubeconfig], _environment())
        argv = [str(kind), "create", "cluster", name, f"--image={image}", kubeconfig, "--wait=120s"]
        held.start(_CREATE, argv, _environment())
        wait_until(
            f"the kind cluster {self.name}", lambda: bool(held.exit_codes()), seconds=CREATE_SECONDS
        )
        code = held.exit_codes()[_CREATE]
        if code:
            # Nothing of a stack was in this cluster yet that its log could quote.
            lines = held.read_log(_CREATE).splitlines()
            # kind says what failed first, and then all that the failed command printed.
            errors = [line for line in lines[:-TAIL_LINES] if line.startswith("ERROR: ")]
            tail = "\n".join(errors[:1] + lines[-TAIL_LINES:])
            raise ClusterError(
                f"kind could not make the cluster {self.name} (exit code {code}); its log ends:\n{tail}"
            )
        self._server = read_server(self.kubeconfig, context=self.context)

    def _need_ready_node(self, kubectl: Path) -> None:
        # When its --wait runs out, kind warns and exits with 0.
        try:
            self._ask(
                kubectl,
                "wait",
                "nodes",
                "--all",
                "--for=condition=Ready",
                f"--timeout={READY_SECONDS}s",
            )
        except ClusterError:
            raise ClusterError(
                f"kind made the cluster {self.name}, but its node is not ready: "
                "see https://kind.sigs.k8s.io/docs/user/known-issues/, or use --cluster=local"
            ) from None

    def _ask(self, kubectl: Path, *arguments: str) -> str:
        private = {"KUBERC": "off", "KUBECACHEDIR": str(self.directory / "cache")}
        return _output([str(kubectl), *arguments], _environment() | self.environment() | private)


def find_kind_programs(minor: str) -> tuple[Path, Path]:
    """Return kind and a kubectl for ``minor``; raise ``ClusterError`` without them, or without Docker."""
    need_docker()
    return _need("kind", tools.FLOORS["kind"]), _need("kubectl", minor)


def need_docker() -> None:
    """Raise ``ClusterError`` unless a Docker engine answers: an installed client alone makes no cluster."""
    if isinstance(tools.find("docker"), MissingTool):
        raise ClusterError(
            "kind needs Docker, and no Docker engine answers: start it, or use --cluster=local"
        )


def name_of(context: str) -> str:
    """Return the name of the kind cluster that ``context`` belongs to."""
    return context.removeprefix("kind-")


def list_clusters() -> list[str]:
    """Return the names of all kind clusters of this Docker engine."""
    return _run("get", "clusters").split()


def delete(name: str, kubeconfig: Path) -> None:
    """Delete the kind cluster ``name``, and its entries in ``kubeconfig``."""
    _run("delete", "cluster", f"--name={name}", f"--kubeconfig={kubeconfig}")


def _run(*arguments: str) -> str:
    return _output([str(_need("kind", tools.FLOORS["kind"])), *arguments], _environment())


def _output(argv: Sequence[str], environment: Mapping[str, str]) -> str:
    """Run ``argv`` and return its stdout; ``ClusterError`` when it fails or takes longer than ``COMMAND_SECONDS``."""
    name = f"{Path(argv[0]).name} {argv[1]}"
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
        raise ClusterError(f"{name}: not within {COMMAND_SECONDS:g} seconds") from None
    if result.returncode:
        raise ClusterError(f"{name} failed (exit code {result.returncode})")
    return result.stdout


def _need(name: str, wanted: str) -> Path:
    try:
        return tools.need(name, wanted).path
    except MissingToolError as error:
        raise ClusterError(
            f"a kind cluster can't be made: {error}\nOr use --cluster=local"
        ) from None


def _environment() -> dict[str, str]:
    return {name: value for name, value in os.environ.items() if name not in _WITHOUT}
