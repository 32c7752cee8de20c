"""Finds the scenarios, recordings and snapshots that no test plays."""

from collections.abc import Iterator
from pathlib import Path

import yaml

from recorder.located import ScenarioError
from recorder.plugin import is_yaml
from recorder.versions import FILE, versions
from sluiceway.recordings import RecordingError, load_recording
from sluiceway.recordings.format import MANIFEST, SUFFIX

SNAPSHOTS = "snapshots"

Orphan = tuple[Path, str]
"""A file or directory, and why nothing plays it."""


def misplaced(scenarios: Path) -> Iterator[Orphan]:
    """Yield the scenarios that lie in the directory ``scenarios`` itself."""
    for path in sorted(filter(is_yaml, scenarios.iterdir())):
        if path.is_file() and b": recorded" in path.read_bytes():
            yield path, "a scenario belongs in scenarios/<tool>/"


def recordings(scenarios: Path) -> Iterator[Orphan]:
    """Yield the orphans among the recordings of the directory ``scenarios``."""
    for path in sorted(scenarios.parent.glob(f"recordings/*/[!.]*{SUFFIX}")):
        if (scenarios / path.parent.name).is_dir():
            yield path, "a recording belongs in the directory of its version"
    for directory in sorted(scenarios.parent.glob("recordings/[!.]*/[!.]*/")):
        played = Played(scenarios / directory.parent.name)
        for path in sorted(directory.glob("[!.]*")):
            if why := played.why_not(path.name.removesuffix(SUFFIX), directory.name):
                yield path, why
            elif path.with_name(path.name + SUFFIX).is_file():
                yield path, f"{path.name}{SUFFIX} has replaced it"
            elif path.is_dir():
                yield from _unnamed(path)


def snapshots(scenarios: Path) -> Iterator[Orphan]:
    """Yield the orphans among the snapshots in the directory ``scenarios``."""
    for directory in sorted(scenarios.glob(f"*/{SNAPSHOTS}")):
        played = Played(directory.parent)
        for path in sorted(directory.glob("*/[!.]*.json")):
            if why := played.why_not(path.parent.name, path.stem):
                yield path, why


class Played:
    """What is played in the directory of one tool's scenarios. A file with a mistake orphans nothing."""

    def __init__(self, tool: Path) -> None:
        self._tool = tool.name
        self._names = {file.stem for file in tool.glob("*") if is_yaml(file)}
        try:
            self._versions = versions(tool.parent, tool.name)
        except ScenarioError:
            self._versions = ()

    def why_not(self, name: str, version: str) -> str | None:
        """Return why the scenario ``name`` is not played with ``version``; None if it is."""
        if name not in self._names:
            return f"there is no scenario {self._tool}/{name}"
        if self._versions and version not in self._versions:
            return f"{FILE} does not list {self._tool} {version}"
        return None


def _unnamed(directory: Path) -> Iterator[Orphan]:
    """Yield the files that were added to a recording of format 1."""
    try:
        named = {f"files/{step.name}/{file}" for step in load_recording(directory).steps for file in step.files}
    except RecordingError:
        return  # The scenario's own test reports this.
    for step in yaml.safe_load((directory / MANIFEST).read_bytes())["steps"]:
        named |= {command.get(stream) for command in step["commands"] for stream in ("stdout", "stderr")}
    named.add(MANIFEST)
    for path in sorted(directory.rglob("[!.]*")):
        if path.is_file() and path.relative_to(directory).as_posix() not in named:
            yield path, f"{MANIFEST} does not name it"
