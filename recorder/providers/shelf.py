"""Changes the items of the provider ``shelf`` by hand, as someone does in a cloud's console. An item is a JSON file."""

import json
import re
import shutil
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from recorder.yaml_lines import ScenarioError

PROGRAM = "shelf"
"""What an ``outside`` step calls it."""

_USAGE = "expected: shelf set ITEM JSON-OBJECT, shelf remove ITEM, or shelf jam ITEM"


def parse_arguments(arguments: Sequence[str]) -> tuple[str, str, dict[str, Any]]:
    """Return the verb, the item and the fields that ``arguments`` name; raise :class:`ScenarioError` if they don't."""
    match arguments:
        case ["set", item, text]:
            try:
                fields = json.loads(text)
            except ValueError:
                fields = None
        case ["remove" | "jam", item]:
            fields = {}
        case _:
            raise ScenarioError(_USAGE)
    if not isinstance(fields, dict) or not re.fullmatch(r"\w[\w.-]*", item):
        raise ScenarioError(_USAGE)
    return arguments[0], item, fields


def change_item(directory: Path, arguments: Sequence[str]) -> None:
    """Change an item in ``directory``.

    ``set`` overwrites fields, or makes the item. ``remove`` deletes it. After ``jam``, the provider fails to read or
    delete it, until ``set`` makes it anew.
    """
    verb, item, fields = parse_arguments(arguments)
    file = directory / f"{item}.json"
    if verb == "set":
        directory.mkdir(parents=True, exist_ok=True)
        shutil.rmtree(file, ignore_errors=True)
        before = json.loads(file.read_bytes()) if file.is_file() else {"revision": 1}
        file.write_text(json.dumps(before | fields), "utf-8")
        return
    if not file.is_file():
        raise ScenarioError(f"shelf {verb} {item}: there is no such item")
    file.unlink()
    if verb == "jam":  # unlike a file's mode, a full directory stops root too
        (file / "jammed").mkdir(parents=True)
