"""The services that a scenario can use, as defined in ``compose.yaml``."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

import yaml

COMPOSE_FILE = Path(__file__).with_name("compose.yaml")


@dataclass(frozen=True, slots=True)
class Service:
    """An entry of ``compose.yaml``."""

    name: str
    port: int
    """The port inside the container, which is also the one that scenarios use."""
    process: Sequence[str]
    """The command that runs the service without Docker."""
    environment: Mapping[str, str]
    """Variables for the tools that are recorded."""

    @property
    def host(self) -> str:
        """The host name that scenarios use. No real host is in the reserved domain ``.test``."""
        return f"{self.name}.test"

    @property
    def address(self) -> str:
        return f"{self.host}:{self.port}"


def _load_services() -> dict[str, Service]:
    services = {}
    for name, entry in yaml.safe_load(COMPOSE_FILE.read_bytes())["services"].items():
        container_port = entry["ports"][0].rpartition(":")[2]
        services[name] = Service(
            name=name,
            port=int(container_port),
            process=entry["x-process"],
            environment=entry.get("x-environment", {}),
        )
    return services


SERVICES = _load_services()
