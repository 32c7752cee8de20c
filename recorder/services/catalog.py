"""The services that a scenario can name, read from ``compose.yaml``."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

import yaml

COMPOSE_FILE = Path(__file__).with_name("compose.yaml")


@dataclass(frozen=True, slots=True)
class Service:
    """One entry of ``compose.yaml``, which explains the fields."""

    name: str
    port: int
    process: Sequence[str]
    environment: Mapping[str, str]

    @property
    def host(self) -> str:
        """The name that a scenario writes. ``.test`` is reserved: no real host has it."""
        return f"{self.name}.test"

    @property
    def address(self) -> str:
        """Host and port as a scenario writes them."""
        return f"{self.host}:{self.port}"


SERVICES = {
    name: Service(
        name,
        int(entry["ports"][0].rpartition(":")[2]),
        entry["x-process"],
        entry.get("x-environment", {}),
    )
    for name, entry in yaml.safe_load(COMPOSE_FILE.read_bytes())["services"].items()
}
