"""Starts services: with pytest-docker where a Docker engine answers on this machine, else as plain processes."""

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
"""How long the images may take to arrive, in seconds."""

START_SECONDS = 60
"""How long a service may take to answer, in seconds."""


@contextmanager
def open_services(
    names: Sequence[str], directory: Path, stopped: Callable[[], bool] = lambda: False
) -> Iterator[dict[str, str]]:
    """Start the services ``names``, empty; yield the variables with which a tool reaches them.

    ``directory`` must not exist yet. It goes away with the services, also when this process is killed. ``stopped``
    tells whether to give up waiting for images. Raises ``ClusterError`` or ``MissingToolError``.
    """
    if not names:
        yield {}
        return
    with closing(ProcessGroup(directory)) as held:
        for name in names:
            (directory / name).mkdir()
        if docker := _docker():
            ports = _start_containers(names, held, docker, stopped)
        else:
            ports = {name: start_process(name, held) for name in names}
        own = {
            key: it.format(directory=directory)
            for name in names
            for key, it in SERVICES[name].environment.items()
        }
        with open_proxy(ports, directory) as variables:
            yield variables | own


def start_process(name: str, held: ProcessGroup) -> int:
    """Start the service ``name`` as a process of ``held``; return its port once it answers."""
    port = find_free_port()
    held.start(
        name, [_program(name), *(word.format(port=port) for word in SERVICES[name].process[1:])], {}
    )
    _wait_for(name, port, held)
    return port


def need_programs(names: Sequence[str]) -> None:
    """Raise ``MissingToolError`` unless the services ``names`` can start, one way or the other."""
    if names and not _docker():
        for name in names:
            _program(name)


def _program(name: str) -> str:
    program = SERVICES[name].process[0]
    return sys.executable if program == "python" else str(tools.need(program).path)


def _docker() -> Path | None:
    # The loopback of an engine on another machine is out of reach.
    docker = tools.find("docker") if get_docker_ip() in ("127.0.0.1", "localhost") else None
    return docker.path if isinstance(docker, tools.FoundTool) else None


def _start_containers(
    names: Sequence[str], held: ProcessGroup, docker: Path, stopped: Callable[[], bool]
) -> dict[str, int]:
    file, project = (
        str(shutil.copy(COMPOSE_FILE, held.directory)),
        f"sluiceway-{secrets.token_hex(4)}",
    )
    compose = [str(docker), "compose"]
    ours = [*compose, "-f", file, "-p", project]
    # pytest-docker cleans up neither after an `up` that failed nor after a kill.
    held.run_on_close([*ours, "down", "--volumes", "--timeout=0"], os.environ)
    # Nor can it limit or end a command, so the slow part comes first. If that fails, `up` says why.
    held.start("pull", [*ours, "pull", "--policy=missing", *names], os.environ)
    wait_until(
        "the images of the services",
        lambda: stopped() or bool(held.exit_codes()),
        seconds=PULL_SECONDS,
    )
    if stopped():
        raise ClusterError("stopped before the services started")
    up = shlex.join(["up", "--wait", f"--wait-timeout={START_SECONDS}", *names])
    try:
        with get_docker_services(
            shlex.join(compose), file, project, up, docker_cleanup=[]
        ) as started:
            ports = {name: started.port_for(name, SERVICES[name].port) for name in names}
    except Exception as error:  # noqa: BLE001 # pytest-docker raises no narrower class
        with suppress(ClusterError):  # without Compose `down` fails too, and would hide the cause
            held.close()
        raise ClusterError(
            f"Docker Compose could not start {', '.join(names)}: {error} Check that `docker compose version` works."
        ) from None
    for name, port in ports.items():
        _wait_for(name, port, held)
    return ports


def _wait_for(name: str, port: int, held: ProcessGroup) -> None:
    def answers() -> bool:
        if name in held.exit_codes():
            raise ClusterError(
                f"the service {name} ended as it started: {held.read_log(name).strip()}"
            )
        # Docker accepts a connection before the container listens: only an answer counts.
        try:
            with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=5)) as connection:
                connection.request("HEAD", "/")
                connection.getresponse().close()
        except (OSError, http.client.HTTPException):
            return False
        return True

    wait_until(f"the service {name}", answers, seconds=START_SECONDS)
