"""Finds the scenarios, recordings and snapshots that no test plays."""

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from recorder.store import SNAPSHOTS_DIRECTORY, WORDING_SUFFIX, find_extra_files
from recorder.versions import FILE, versions
from recorder.yaml_lines import ScenarioError
from sluiceway.recordings import RecordingError
from sluiceway.recordings.format import MANIFEST, SUFFIX

Orphan = tuple[Path, str]
"""A file or directory, and why nothing plays it."""


def is_yaml(file: Path) -> bool:
    """Tell whether ``file`` is meant as YAML, however its ending is spelt. An editor's hidden file is not."""
    return file.suffix.lower() in (".yaml", ".yml") and not file.name.startswith(".")


def find_misplaced_scenarios(scenarios: Path) -> Iterator[Orphan]:
    """Yield the scenarios that lie in the directory ``scenarios`` itself."""
    for path in sorted(filter(is_yaml, scenarios.iterdir())):
        if path.is_file() and b": recorded" in path.read_bytes():
            yield path, "a scenario belongs in scenarios/<tool>/"


def find_orphaned_recordings(scenarios: Path) -> Iterator[Orphan]:
    """Yield the orphans among the recordings of the directory ``scenarios``."""
    for path in sorted(scenarios.parent.glob(f"recordings/*/[!.]*{SUFFIX}")):
        if (scenarios / path.parent.name).is_dir():
            yield path, "a recording belongs in the directory of its version"
    for directory in sorted(scenarios.parent.glob("recordings/[!.]*/[!.]*/")):
        played = ToolScenarios(scenarios / directory.parent.name)
        for path in sorted(directory.glob("[!.]*")):
            if why := played.why_not(path.name.removesuffix(SUFFIX), directory.name):
                yield path, why
            elif path.with_name(path.name + SUFFIX).is_file():
                yield path, f"{path.name}{SUFFIX} has replaced it"
            elif path.is_dir():
                with suppress(RecordingError):  # the scenario's own test reports that
                    added = (
                        file for file in find_extra_files(path) if not file.name.startswith(".")
                    )
                    yield from ((file, f"{MANIFEST} does not name it") for file in added)


def find_orphaned_snapshots(scenarios: Path) -> Iterator[Orphan]:
    """Yield the orphans among the snapshots in the directory ``scenarios``."""
    for directory in sorted(scenarios.glob(f"*/{SNAPSHOTS_DIRECTORY}")):
        played = ToolScenarios(directory.parent)
        for path in sorted(directory.glob("*/[!.]*")):
            if path.suffix in (".json", WORDING_SUFFIX) and (
                why := played.why_not(path.parent.name, path.stem)
            ):
                yield path, why


class ToolScenarios:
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
