"""Starts services, as containers if Docker runs on this machine and otherwise as processes."""

import http.client
import os
import secrets
import shlex
import shutil
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from pathlib import Path

from pytest_docker.plugin import get_docker_ip, get_docker_services

from recorder import tools
from recorder.clusters.api import wait_until
from recorder.clusters.base import ClusterError
from recorder.clusters.local import find_free_port
from recorder.clusters.process_group import ProcessGroup
from recorder.services.catalog import COMPOSE_FILE, SERVICES
from recorder.services.proxy import open_proxy

PULL_SECONDS = 600.0
"""How long pulling the images may take."""

START_SECONDS = 60
"""How long a service may take to start responding."""


@contextmanager
def open_services(
    names: Sequence[str], directory: Path, should_stop: Callable[[], bool] = lambda: False
) -> Iterator[dict[str, str]]:
    """Start empty services, and yield the environment variables that let a tool reach them.

    ``directory`` must not exist yet. It is removed with the services, even if this process is
    killed. ``should_stop`` is polled while images are pulled, and can cancel the start. A failure
    raises ``ClusterError`` or ``MissingToolError``.
    """
    if not names:
        yield {}
        return

    with closing(ProcessGroup(directory)) as group:
        for name in names:
            (directory / name).mkdir()

        docker = _find_local_docker()
        if docker:
            ports = _ComposeProject(docker, group).start(names, should_stop)
        else:
            ports = {name: start_process(name, group) for name in names}

        with open_proxy(ports, directory) as proxy_variables:
            yield proxy_variables | _collect_variables(names, directory)


def need_programs(names: Sequence[str]) -> None:
    """Raise ``MissingToolError`` unless the services can run as containers or as processes."""
    if names and not _find_local_docker():
        for name in names:
            _find_program(name)


def start_process(name: str, group: ProcessGroup) -> int:
    """Start a service as a process of ``group``, and return its port once it responds."""
    port = find_free_port()
    arguments = [argument.format(port=port) for argument in SERVICES[name].process[1:]]
    group.start(name, [_find_program(name), *arguments], {})
    _wait_for_service(name, port, group)
    return port


class _ComposeProject:
    """The containers of one take, which are removed when ``group`` closes."""

    def __init__(self, docker: Path, group: ProcessGroup) -> None:
        self._group = group
        self._compose = [str(docker), "compose"]
        self._file = str(shutil.copy(COMPOSE_FILE, group.directory))
        self._name = f"sluiceway-{secrets.token_hex(4)}"

        # pytest-docker does not clean up after a failed `up` or after a kill.
        group.run_on_close(self._command("down", "--volumes", "--timeout=0"), os.environ)

    def start(self, names: Sequence[str], should_stop: Callable[[], bool]) -> dict[str, int]:
        """Start the services, and return their ports once they respond."""
        self._pull_images(names, should_stop)
        ports = self._up(names)
        for name, port in ports.items():
            _wait_for_service(name, port, self._group)
        return ports

    def _pull_images(self, names: Sequence[str], should_stop: Callable[[], bool]) -> None:
        # pytest-docker can't time out or cancel a command, so the slow pull runs separately. Its
        # exit code is ignored, because `up` reports the same failure.
        self._group.start("pull", self._command("pull", "--policy=missing", *names), os.environ)
        wait_until(
            "pulling the images of the services",
            lambda: should_stop() or "pull" in self._group.exit_codes(),
            seconds=PULL_SECONDS,
        )
        if should_stop():
            raise ClusterError("stopped before the services started")

    def _up(self, names: Sequence[str]) -> dict[str, int]:
        up_command = shlex.join(["up", "--wait", f"--wait-timeout={START_SECONDS}", *names])
        try:
            with get_docker_services(
                shlex.join(self._compose), self._file, self._name, up_command, docker_cleanup=[]
            ) as containers:
                return {name: containers.port_for(name, SERVICES[name].port) for name in names}
        except Exception as error:  # noqa: BLE001 # pytest-docker raises a plain Exception.
            # If Compose is missing, `down` fails too, and its error would hide this one.
            with suppress(ClusterError):
                self._group.close()
            raise ClusterError(
                f"Docker Compose could not start {', '.join(names)}: {error} "
                "Check that `docker compose version` works."
            ) from None

    def _command(self, *arguments: str) -> list[str]:
        return [*self._compose, "-f", self._file, "-p", self._name, *arguments]


def _collect_variables(names: Sequence[str], directory: Path) -> dict[str, str]:
    variables = {}
    for name in names:
        for variable, template in SERVICES[name].environment.items():
            variables[variable] = template.format(directory=directory)
    return variables


def _find_program(service: str) -> str:
    program = SERVICES[service].process[0]
    if program == "python":
        return sys.executable
    return str(tools.need(program).path)


def _find_local_docker() -> Path | None:
    # Containers publish their ports on loopback, which can't be reached on another machine.
    if get_docker_ip() not in ("127.0.0.1", "localhost"):
        return None
    docker = tools.find("docker")
    return docker.path if isinstance(docker, tools.FoundTool) else None


def _wait_for_service(name: str, port: int, group: ProcessGroup) -> None:
    def is_up() -> bool:
        if name in group.exit_codes():
            log = group.read_log(name).strip()
            raise ClusterError(f"the service {name} exited while starting: {log}")
        return _responds(port)

    wait_until(f"waiting for the service {name}", is_up, seconds=START_SECONDS)


def _responds(port: int) -> bool:
    # Docker accepts connections before the container listens, so only a response counts.
    try:
        with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=5)) as connection:
            connection.request("HEAD", "/")
            connection.getresponse().close()
    except (OSError, http.client.HTTPException):
        return False
    return True
