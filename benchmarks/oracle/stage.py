"""What stories are played with: the tools of a whole run, and the directory and chance of one story."""

import os
import re
import resource
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path
from random import Random
from typing import TYPE_CHECKING

from benchmarks.oracle.product import Product, StoryError
from recorder import tools

if TYPE_CHECKING:
    from benchmarks.oracle.cluster import Cluster

COMMAND_SECONDS = 300
MARKER = re.compile(r"v\d{4}")


@dataclass
class Toolbox:
    """What all stories of one tool share."""

    tool: str
    directory: Path
    product: Product
    environment: dict[str, str]
    cluster: "Cluster | None" = None
    _programs: dict[tuple[str, str], Path] = field(default_factory=dict)

    def find(self, tool: str, version: str) -> Path:
        """Return a tool's program. Searching runs it, so the answer is kept."""
        if (tool, version) not in self._programs:
            self._programs[tool, version] = tools.need(tool, version).path
        return self._programs[tool, version]

    def cpu_seconds(self) -> float:
        """Return what the oracle, Sluiceway, the tools and the cluster have used so far."""
        usages = [resource.getrusage(who) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]
        own_seconds = sum(usage.ru_utime + usage.ru_stime for usage in usages)
        return own_seconds + self.product.cpu_seconds + (self.cluster.cpu_seconds() if self.cluster else 0)


@dataclass
class Stage:
    """What the stacks of one story share. Every marker and number that it hands out is new."""

    toolbox: Toolbox
    seed: int
    directory: Path
    chance: Random = field(init=False)
    environment: dict[str, str] = field(init=False)

    def __post_init__(self) -> None:
        self.chance = Random(f"{self.toolbox.tool} {self.seed}")  # noqa: S311 - no secret
        self._numbers = count(2)
        for name in ("shelf", "tmp"):
            (self.directory / name).mkdir(parents=True)
        self.environment = self.toolbox.environment | {
            "TMPDIR": str(self.directory / "tmp"),
            "SHELF_DIR": str(self.shelf),
            "RUNS": str(self.runs_file),
        }

    @property
    def shelf(self) -> Path:
        """Where the test providers keep their items."""
        return self.directory / "shelf"

    @property
    def runs_file(self) -> Path:
        """Where each script notes that it ran: its stack, its name, its version and its word."""
        return self.directory / "runs"

    def marker(self) -> str:
        return f"v{next(self._numbers):04}"

    def number(self) -> int:
        return next(self._numbers)

    def happens(self, probability: float) -> bool:
        return self.chance.random() < probability

    def put_on_path(self, program: Path) -> None:
        self.environment["PATH"] = f"{program.parent}{os.pathsep}{self.environment['PATH']}"

    def run(self, argv: Sequence[str | Path], directory: Path, variables: Mapping[str, str] | None = None) -> None:
        run_tool(argv, directory, {**self.environment, **(variables or {})})


def run_tool(argv: Sequence[str | Path], directory: Path, environment: Mapping[str, str]) -> None:
    """Run a program without Sluiceway. It must succeed."""
    process = subprocess.run(
        argv,
        cwd=directory,
        env=environment,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=COMMAND_SECONDS,
        check=False,
    )
    if process.returncode:
        raise StoryError(f"{Path(argv[0]).name} {argv[1]} failed: {process.stdout}{process.stderr}")


def write_files(directory: Path, files: Mapping[str, str]) -> None:
    for name, content in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(content, "utf-8")
