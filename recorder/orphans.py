"""Finds orphans: the scenarios, recordings and snapshots that no test plays."""

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from recorder.store import SNAPSHOTS_DIRECTORY, WORDING_SUFFIX, find_extra_files
from recorder.versions import FILE as VERSIONS_FILE
from recorder.versions import versions
from recorder.yaml_lines import ScenarioError
from sluiceway.recordings import RecordingError
from sluiceway.recordings.format import MANIFEST, SUFFIX

_NOT_HIDDEN = "[!.]*"


class Orphan(NamedTuple):
    """A file or directory, and the reason why no test plays it."""

    path: Path
    reason: str


def find_misplaced_scenarios(scenarios_directory: Path) -> Iterator[Orphan]:
    """Yield the scenarios that are directly in ``scenarios/`` instead of in a tool's directory."""
    for path in sorted(scenarios_directory.iterdir()):
        if is_yaml(path) and path.is_file() and b": recorded" in path.read_bytes():
            yield Orphan(path, "a scenario belongs in scenarios/<tool>/")


def find_orphaned_recordings(scenarios_directory: Path) -> Iterator[Orphan]:
    recordings_directory = scenarios_directory.parent / "recordings"

    for path in sorted(recordings_directory.glob(f"*/{_NOT_HIDDEN}{SUFFIX}")):
        tool = path.parent.name
        if (scenarios_directory / tool).is_dir():
            yield Orphan(path, "a recording belongs in the directory of its version")

    for version_directory in sorted(recordings_directory.glob(f"{_NOT_HIDDEN}/{_NOT_HIDDEN}/")):
        tool = version_directory.parent.name
        scenarios = ToolScenarios(scenarios_directory / tool)
        for path in sorted(version_directory.glob(_NOT_HIDDEN)):
            name = path.name.removesuffix(SUFFIX)
            if reason := scenarios.explain_unplayed(name, version_directory.name):
                yield Orphan(path, reason)
            elif path.with_name(path.name + SUFFIX).is_file():
                yield Orphan(path, f"{path.name}{SUFFIX} has replaced it")
            elif path.is_dir():
                yield from _find_orphans_in_recording(path)


def _find_orphans_in_recording(directory: Path) -> Iterator[Orphan]:
    """Yield the stray files in a recording of format 1, which is a directory."""
    try:
        extra_files = find_extra_files(directory)
    except RecordingError:
        # The scenario's own test reports an unreadable recording.
        return

    for file in extra_files:
        if not file.name.startswith("."):
            yield Orphan(file, f"{MANIFEST} does not list this file")


def find_orphaned_snapshots(scenarios_directory: Path) -> Iterator[Orphan]:
    for snapshots_directory in sorted(scenarios_directory.glob(f"*/{SNAPSHOTS_DIRECTORY}")):
        scenarios = ToolScenarios(snapshots_directory.parent)
        for path in sorted(snapshots_directory.glob(f"*/{_NOT_HIDDEN}")):
            if path.suffix not in (".json", WORDING_SUFFIX):
                continue
            if reason := scenarios.explain_unplayed(name=path.parent.name, version=path.stem):
                yield Orphan(path, reason)


class ToolScenarios:
    """The names of one tool's scenarios, and the versions that they are played with."""

    def __init__(self, tool_directory: Path) -> None:
        self._tool = tool_directory.name
        self._names = {file.stem for file in tool_directory.glob("*") if is_yaml(file)}
        try:
            self._versions = versions(tool_directory.parent, self._tool)
        except ScenarioError:
            # A mistake in versions.yaml must not turn every recording into an orphan.
            self._versions = ()

    def explain_unplayed(self, name: str, version: str) -> str | None:
        """Return why the scenario ``name`` is not played with ``version``, or None if it is."""
        if name not in self._names:
            return f"there is no scenario {self._tool}/{name}"
        if self._versions and version not in self._versions:
            return f"{VERSIONS_FILE} does not list {self._tool} {version}"
        return None


def is_yaml(file: Path) -> bool:
    """Accept any spelling of the YAML extension, but not hidden files such as an editor's."""
    return file.suffix.lower() in (".yaml", ".yml") and not file.name.startswith(".")
