"""The snapshots of scenarios: ``snapshots/<scenario>/<version>.json`` beside the scenario's file."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from syrupy.data import SnapshotCollections
from syrupy.extensions.json import JSONSnapshotExtension
from syrupy.location import PyTestLocation

from recorder.orphans import Played
from recorder.store import SNAPSHOTS


class ScenarioSnapshots(JSONSnapshotExtension):
    """JSON, one file a scenario and version. Only the snapshot of a scenario or version that is gone is unused.

    To syrupy a snapshot is unused when its test did not get as far as comparing it, for one because the recording has
    no answer; ``--snapshot-update`` would delete it.
    """

    @classmethod
    def dirname(cls, *, test_location: PyTestLocation) -> str:
        """Return where a scenario's snapshots are: not where syrupy's other extensions look for theirs."""
        scenario = Path(test_location.filepath)
        return str(scenario.parent / SNAPSHOTS / scenario.stem)

    def discover_snapshots(self, **terms: Any) -> SnapshotCollections:
        """Return the snapshots that ``--snapshot-update`` may delete. Without it, the test of orphans names them."""
        test = terms["test_location"].item
        unused = SnapshotCollections()
        if not test.config.option.update_snapshots:
            return unused
        played = Played(test.path.parent)
        for collection in super().discover_snapshots(**terms):
            file = Path(collection.location)
            if played.why_not(file.parent.name, file.stem):
                unused.add(collection)
        return unused


def document(seen: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return what a snapshot holds of what was ``seen`` in each step."""
    return [{"step": name, "stacks": stacks} for name, stacks in seen.items()]


def write(file: Path, seen: Mapping[str, Any]) -> None:
    """Write a snapshot as ``--snapshot-update`` would."""
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(str(ScenarioSnapshots().serialize(document(seen))), "utf-8")
