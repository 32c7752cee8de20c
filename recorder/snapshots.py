"""Reads and writes the snapshot files of a scenario, and tells syrupy where they are.

Each scenario has two files for each version of its tool. ``snapshots/<scenario>/<version>.json``
contains the data, and ``<version>.txt`` next to it contains the wording.

A snapshot of format 1 is a bare JSON list that includes the wording, and has no ``.txt`` file.
Replays still compare against such snapshots.
"""

import json
import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Final

from syrupy.data import SnapshotCollections
from syrupy.extensions.json import JSONSnapshotExtension
from syrupy.extensions.single_file import SingleFileSnapshotExtension, WriteMode
from syrupy.location import PyTestLocation

from recorder.orphans import ToolScenarios
from recorder.stack_snapshot import StackSnapshot
from recorder.store import SNAPSHOTS_DIRECTORY, WORDING_SUFFIX

FORMAT: Final = 2

Snapshot = Mapping[str, Sequence[StackSnapshot]]
"""The snapshots of each step's stacks, keyed by the step's name."""

_HEADING: Final = re.compile(r"=== step (?P<step>[^:]*): stack (?P<stack>.*)")


class _ScenarioSnapshots(SingleFileSnapshotExtension):
    """A syrupy extension that keeps one file for each scenario and version."""

    @classmethod
    def dirname(cls, *, test_location: PyTestLocation) -> str:
        """Use a directory of our own, in which syrupy's other extensions don't look."""
        scenario_file = Path(test_location.filepath)
        return str(scenario_file.parent / SNAPSHOTS_DIRECTORY / scenario_file.stem)

    def discover_snapshots(self, **options: Any) -> SnapshotCollections:
        """Return only the snapshots whose scenario or version no longer exists.

        ``--snapshot-update`` deletes every discovered snapshot that no test compared. That must not
        happen to a test that failed earlier, for example because its recording lacks a command.
        """
        test = options["test_location"].item
        unused = SnapshotCollections()
        if not test.config.option.update_snapshots:
            # In a normal run, the orphans test reports these files.
            return unused

        scenarios = ToolScenarios(test.path.parent)
        for collection in super().discover_snapshots(**options):
            file = Path(collection.location)
            if scenarios.explain_unplayed(name=file.parent.name, version=file.stem):
                unused.add(collection)
        return unused


class DataSnapshots(_ScenarioSnapshots, JSONSnapshotExtension):
    """The extension for the ``.json`` files."""

    def serialize(self, data: Any, **_options: Any) -> str:
        """Produce the same text as syrupy, without its slow search for types that JSON lacks."""
        return _to_json(data)


class WordingSnapshots(_ScenarioSnapshots):
    """The extension for the ``.txt`` files."""

    _write_mode = WriteMode.TEXT
    file_extension = WORDING_SUFFIX.removeprefix(".")


def build_data(snapshot: Snapshot, *, old_format: bool = False) -> Any:
    """Return the document for the ``.json`` file."""
    steps = []
    for name, stacks in snapshot.items():
        steps.append({"step": name, "stacks": [stack.data for stack in stacks]})
    return steps if old_format else {"format": FORMAT, "steps": steps}


def format_wording(snapshot: Snapshot) -> str:
    """Return the text for the ``.txt`` file."""
    blocks = []
    for name, stacks in snapshot.items():
        for stack in stacks:
            heading = f"=== step {name}: stack {stack.stack_id}"

            # The indentation keeps a line of the text from being mistaken for a heading.
            lines = [f"  {line}".rstrip() for line in stack.text]
            blocks.append("\n".join([heading, *lines]) + "\n")
    return "\n".join(blocks)


def has_old_format(file: Path) -> bool:
    return file.is_file() and file.read_bytes().startswith(b"[")


def read(file: Path) -> dict[str, list[StackSnapshot]]:
    """Read the ``.json`` file and its wording. Return no steps if it is missing or damaged."""
    snapshot = {}
    try:
        document = json.loads(file.read_bytes())
        wording = _read_wording(file.with_suffix(WORDING_SUFFIX))
        steps = document if isinstance(document, list) else document["steps"]
        for step in steps:
            name = step["step"]
            snapshot[name] = [
                StackSnapshot(data, text=wording.get((name, data["stack"]), []))
                for data in step["stacks"]
            ]
    except (OSError, ValueError, LookupError, TypeError):
        return {}
    return snapshot


def _read_wording(file: Path) -> dict[tuple[str, str], list[str]]:
    """Return the lines of each block, keyed by the step's name and the stack's id."""
    if not file.is_file():
        return {}

    blocks: dict[tuple[str, str], list[str]] = {}
    current_block: list[str] = []
    for line in file.read_text("utf-8").split("\n"):
        if heading := _HEADING.fullmatch(line):
            current_block = []
            blocks[heading["step"], heading["stack"]] = current_block
        else:
            current_block.append(line.removeprefix("  "))

    # Drop the empty line that ends each block.
    return {key: lines[:-1] for key, lines in blocks.items()}


def write(file: Path, snapshot: Snapshot) -> None:
    """Write the ``.json`` file and its wording, as ``--snapshot-update`` would."""
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(_to_json(build_data(snapshot)), "utf-8")
    file.with_suffix(WORDING_SUFFIX).write_text(format_wording(snapshot), "utf-8")


def remove(file: Path) -> None:
    """Remove the ``.json`` file and its wording."""
    file.unlink(missing_ok=True)
    file.with_suffix(WORDING_SUFFIX).unlink(missing_ok=True)


def _to_json(document: Any) -> str:
    return json.dumps(document, indent=2, ensure_ascii=False, sort_keys=True) + "\n"
