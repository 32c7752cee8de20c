"""The ``shelf`` command of ``outside`` steps, which changes a test provider's item directly.

Each item of the provider ``shelf`` is a JSON file. Editing that file causes drift, as a change in a
cloud's console does.
"""

import json
import re
import shutil
from collections.abc import Sequence
from pathlib import Path
from typing import Any, NamedTuple

from recorder.yaml_lines import ScenarioError

PROGRAM = "shelf"

_ITEM_NAME = re.compile(r"\w[\w.-]*")
_USAGE = "expected: shelf set ITEM JSON-OBJECT, shelf remove ITEM, or shelf jam ITEM"


class ShelfCommand(NamedTuple):
    """The parsed arguments of a ``shelf`` step. Only ``set`` has ``fields``."""

    verb: str
    item: str
    fields: dict[str, Any]


def change_item(directory: Path, arguments: Sequence[str]) -> None:
    """Run a ``shelf`` command on the items in ``directory``.

    ``set`` overwrites fields or creates the item, and ``remove`` deletes it. After ``jam``, the
    provider fails to read or delete the item until ``set`` creates it again.
    """
    command = parse_arguments(arguments)
    file = directory / f"{command.item}.json"
    if command.verb == "set":
        _set_fields(file, command.fields)
        return

    if not file.is_file():
        raise ScenarioError(f"shelf {command.verb} {command.item}: there is no such item")
    file.unlink()

    if command.verb == "jam":
        # A non-empty directory can't be read or unlinked. Unlike a file mode, it also stops root.
        (file / "jammed").mkdir(parents=True)


def parse_arguments(arguments: Sequence[str]) -> ShelfCommand:
    """Parse a ``shelf`` command. Raise ``ScenarioError`` if it is invalid."""
    match arguments:
        case ["set", item, fields_json]:
            try:
                fields = json.loads(fields_json)
            except ValueError:
                raise ScenarioError(_USAGE) from None
        case ["remove" | "jam", item]:
            fields = {}
        case _:
            raise ScenarioError(_USAGE)

    if not isinstance(fields, dict) or not _ITEM_NAME.fullmatch(item):
        raise ScenarioError(_USAGE)
    return ShelfCommand(arguments[0], item, fields)


def _set_fields(file: Path, fields: dict[str, Any]) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    # A jammed item is a directory.
    shutil.rmtree(file, ignore_errors=True)
    old_fields = json.loads(file.read_bytes()) if file.is_file() else {"revision": 1}
    file.write_text(json.dumps(old_fields | fields), "utf-8")
