"""Where the recordings and snapshots differ from what ``versions.yaml`` lists."""

import re
import shutil
from collections.abc import Iterable
from pathlib import Path

from recorder import shelf
from recorder.scenario import Scenario
from recorder.versions import all_versions, versions


def unrecorded(scenarios: Iterable[Scenario]) -> list[tuple[Scenario, str]]:
    """Return each scenario with each listed version for which it lacks its recording or its snapshot."""
    listed = ((each, version) for each in scenarios for version in versions(each.home / "scenarios", each.tool))
    return [pair for pair in listed if not _is_recorded(*pair)]


def _is_recorded(scenario: Scenario, version: str) -> bool:
    file = shelf.place(scenario, version)
    snapshot = scenario.file.parent / "snapshots" / scenario.name / f"{version}.json"
    return snapshot.is_file() and (file.is_file() or file.with_suffix("").is_dir())  # format 1 is a directory


def remove_unlisted(home: Path) -> list[Path]:
    """Remove the recordings and snapshots of the versions that a listed tool no longer has; return the directories."""
    removed = []
    for tool, listed in all_versions(home / "scenarios").items():
        for directory in sorted((home / "recordings" / tool).glob("*/")):
            if re.fullmatch(r"v\d+\.\d+\.\d+", directory.name) and directory.name not in listed:
                for snapshot in (home / "scenarios" / tool).glob(f"snapshots/*/{directory.name}.json"):
                    snapshot.unlink()
                shutil.rmtree(directory)
                removed.append(directory)
    return removed
