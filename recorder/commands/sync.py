"""Where the recordings and snapshots differ from what ``versions.yaml`` lists."""

import shutil
from collections.abc import Iterable

from recorder import snapshots, store
from recorder.scenarios.model import Scenario
from recorder.versions import versions
from sluiceway.recordings import RecordingError
from sluiceway.recordings.reading import find_recording


def unrecorded(scenarios: Iterable[Scenario]) -> list[tuple[Scenario, str]]:
    """Return each scenario with each listed version for which it lacks its recording or its snapshot."""
    listed = (
        (each, version)
        for each in scenarios
        for version in versions(each.home / "scenarios", each.tool)
    )
    return [pair for pair in listed if not _is_recorded(*pair)]


def _is_recorded(scenario: Scenario, version: str) -> bool:
    return (
        store.snapshot(scenario, version).is_file()
        and find_recording(store.place(scenario, version)) is not None
    )


def remove_unlisted(scenarios: Iterable[Scenario]) -> list[str]:
    """Remove the scenarios' recordings and snapshots of versions that are no longer listed; return those versions."""
    removed = set()
    for scenario in scenarios:
        listed = versions(scenario.home / "scenarios", scenario.tool)
        for directory in (scenario.home / "recordings" / scenario.tool).glob("v*/"):
            if directory.name not in listed and _remove(scenario, directory.name):
                removed.add(f"{scenario.tool} {directory.name}")
    return sorted(removed)


def _remove(scenario: Scenario, version: str) -> bool:
    """Remove what the recorder itself put there. Anything else stays, and the test of orphans names it."""
    try:
        recording = store.kept(scenario, version)
    except RecordingError:
        return False
    if recording.versions.get(scenario.tool) != version:
        return False
    if recording.path.is_dir():
        shutil.rmtree(recording.path)
    else:
        recording.path.unlink()
    snapshots.remove(store.snapshot(scenario, version))
    if not any(recording.path.parent.iterdir()):
        recording.path.parent.rmdir()
    return True
