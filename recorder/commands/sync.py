"""Finds and removes differences between the recordings and the versions in ``versions.yaml``."""

import shutil
from collections.abc import Iterable

from recorder import snapshots, store
from recorder.scenarios.model import Scenario
from recorder.versions import versions
from sluiceway.recordings import RecordingError
from sluiceway.recordings.reading import find_recording


def find_unrecorded(scenarios: Iterable[Scenario]) -> list[tuple[Scenario, str]]:
    """Return each scenario and listed version that lacks its recording or its snapshot."""
    unrecorded = []
    for scenario in scenarios:
        for version in versions(scenario.home / "scenarios", scenario.tool):
            has_snapshot = store.snapshot_path(scenario, version).is_file()
            if not has_snapshot or find_recording(store.recording_path(scenario, version)) is None:
                unrecorded.append((scenario, version))
    return unrecorded


def remove_unlisted(scenarios: Iterable[Scenario]) -> list[str]:
    """Remove the recordings and snapshots of unlisted versions, and return those versions."""
    removed = set()
    for scenario in scenarios:
        listed = versions(scenario.home / "scenarios", scenario.tool)
        for directory in (scenario.home / "recordings" / scenario.tool).glob("v*/"):
            if directory.name not in listed and _remove_recording(scenario, directory.name):
                removed.add(f"{scenario.tool} {directory.name}")
    return sorted(removed)


def _remove_recording(scenario: Scenario, version: str) -> bool:
    """Remove a recording if the recorder wrote it. The orphan test reports any other file."""
    try:
        recording = store.load(scenario, version)
    except RecordingError:
        return False
    if recording.versions.get(scenario.tool) != version:
        return False
    if recording.path.is_dir():
        shutil.rmtree(recording.path)
    else:
        recording.path.unlink()
    snapshots.remove(store.snapshot_path(scenario, version))
    if not any(recording.path.parent.iterdir()):
        recording.path.parent.rmdir()
    return True
