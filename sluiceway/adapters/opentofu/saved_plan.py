"""The plan file. It holds the state, the code and every variable in the clear."""

import json
import zipfile
import zlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Self

from sluiceway.adapters.json_trees import child, text
from sluiceway.model.changes import Change


@dataclass(frozen=True, slots=True)
class SavedPlan:
    """What a deploy applies. ``digest`` is that of the file right after ``plan``; ``stated`` are its values."""

    file: Path
    digest: str = field(repr=False)
    refreshed: bool
    changes: tuple[Change, ...]
    stated: Mapping[str, str] = field(repr=False)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_ended: object) -> None:
        self.file.unlink(missing_ok=True)


def lineage_in(file: Path) -> str | None:
    """Return the lineage of the state that a plan starts from; None where the file is encrypted, or no plan's zip."""
    try:
        if not file.stat().st_size:
            return ""
        with zipfile.ZipFile(file) as archive:
            return lineage_of(archive.read("tfstate"))
    except (OSError, KeyError, EOFError, zipfile.BadZipFile, zlib.error):
        return None


def lineage_of(state: bytes) -> str | None:
    """Return the lineage of a state: empty for one that was never written, None for what is no state."""
    try:
        tree: Any = json.loads(state, parse_int=str, parse_float=str) if state.strip() else {"lineage": ""}
    except (ValueError, RecursionError):
        return None
    if not isinstance(child(tree, "lineage"), str):
        return None
    # Before its first write a backend may make one up each time.
    return "" if tree.get("serial") == "0" and not tree.get("resources") else text(tree["lineage"])
