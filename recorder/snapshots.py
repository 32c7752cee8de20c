"""The snapshots of a scenario: ``snapshots/<scenario>/<version>.json`` holds data, and ``<version>.txt`` wording.

A data snapshot of format 1 is a bare list with the wording inside, and has no ``.txt``. It is still compared.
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

Steps = Mapping[str, Sequence[StackSnapshot]]
"""What each step showed, by its name."""

_HEADING: Final = re.compile(r"=== step ([^:]*): stack (.*)")


class _BesideScenario(SingleFileSnapshotExtension):
    """One file for each scenario and version. Only the snapshot of a scenario or version that is gone is unused.

    To syrupy a snapshot is unused when its test did not get as far as comparing it, for one because the recording has
    no answer; ``--snapshot-update`` would delete it.
    """

    @classmethod
    def dirname(cls, *, test_location: PyTestLocation) -> str:
        """Return where a scenario's snapshots are: not where syrupy's other extensions look for theirs."""
        scenario = Path(test_location.filepath)
        return str(scenario.parent / SNAPSHOTS_DIRECTORY / scenario.stem)

    def discover_snapshots(self, **terms: Any) -> SnapshotCollections:
        """Return the snapshots that ``--snapshot-update`` may delete. Without it, the test of orphans names them."""
        test = terms["test_location"].item
        unused = SnapshotCollections()
        if not test.config.option.update_snapshots:
            return unused
        played = ToolScenarios(test.path.parent)
        for collection in super().discover_snapshots(**terms):
            file = Path(collection.location)
            if played.why_not(file.parent.name, file.stem):
                unused.add(collection)
        return unused


class DataSnapshots(_BesideScenario, JSONSnapshotExtension):
    """The ``.json`` files."""

    def serialize(self, data: Any, **_options: Any) -> str:
        """Write plain JSON data as syrupy does, without its slow walk for other types."""
        return _json_text(data)


class WordingSnapshots(_BesideScenario):
    """The ``.txt`` files."""

    _write_mode = WriteMode.TEXT
    file_extension = WORDING_SUFFIX.removeprefix(".")


def data_document(steps: Steps, *, old_format: bool = False) -> Any:
    """Return the content of a data snapshot."""
    listed = [
        {"step": name, "stacks": [stack.data for stack in stacks]} for name, stacks in steps.items()
    ]
    return listed if old_format else {"format": FORMAT, "steps": listed}


def wording_document(steps: Steps) -> str:
    """Return the content of a wording snapshot. Text is indented, so no line of it can pass for a heading."""
    blocks = (
        "\n".join(
            [
                f"=== step {name}: stack {stack.stack}",
                *(f"  {line}".rstrip() for line in stack.text),
            ]
        )
        + "\n"
        for name, stacks in steps.items()
        for stack in stacks
    )
    return "\n".join(blocks)


def has_old_format(file: Path) -> bool:
    """Tell whether ``file`` is a data snapshot of format 1."""
    return file.is_file() and file.read_bytes().startswith(b"[")


def read(file: Path) -> dict[str, list[StackSnapshot]]:
    """Return what the data snapshot ``file`` and its wording hold; nothing if it is missing or damaged."""
    try:
        document = json.loads(file.read_bytes())
        wording = _read_wording(file.with_suffix(WORDING_SUFFIX))
        return {
            step["step"]: [
                StackSnapshot(data, wording.get((step["step"], data["stack"]), []))
                for data in step["stacks"]
            ]
            for step in (document if isinstance(document, list) else document["steps"])
        }
    except (OSError, ValueError, LookupError, TypeError):
        return {}


def _read_wording(file: Path) -> dict[tuple[str, str], list[str]]:
    blocks: dict[tuple[str, str], list[str]] = {}
    lines: list[str] = []
    for line in file.read_text("utf-8").split("\n") if file.is_file() else ():
        if heading := _HEADING.fullmatch(line):
            lines = blocks[heading[1], heading[2]] = []
        else:
            lines.append(line.removeprefix("  "))
    return {key: lines[:-1] for key, lines in blocks.items()}  # each block ends with an empty line


def write(file: Path, steps: Steps) -> None:
    """Write the data snapshot ``file`` and its wording, as ``--snapshot-update`` would."""
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(_json_text(data_document(steps)), "utf-8")
    file.with_suffix(WORDING_SUFFIX).write_text(wording_document(steps), "utf-8")


def remove(file: Path) -> None:
    """Remove the data snapshot ``file`` and its wording."""
    file.unlink(missing_ok=True)
    file.with_suffix(WORDING_SUFFIX).unlink(missing_ok=True)


def _json_text(document: Any) -> str:
    return json.dumps(document, indent=2, ensure_ascii=False, sort_keys=True) + "\n"
