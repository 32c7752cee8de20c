"""The plan file. It holds the state, the code and every variable in the clear."""

import json
import zipfile
import zlib
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Self

from sluiceway.adapters.json_trees import as_list, as_mapping, as_string, get_child
from sluiceway.model.changes import Change


@dataclass(frozen=True, slots=True)
class SavedPlan:
    """What a deploy applies. ``digest`` is that of the file right after ``plan``.

    ``stated`` are its values by address, and ``inputs`` the other values that an approval covers, by name.
    """

    file: Path
    digest: str = field(repr=False)
    refreshed: bool
    changes: tuple[Change, ...] = ()
    stated: Mapping[str, str] = field(default_factory=dict, repr=False)
    inputs: Mapping[str, str] = field(default_factory=dict, repr=False)
    files_changed: Callable[[], bool] = lambda: False

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_ended: object) -> None:
        self.file.unlink(missing_ok=True)


def lineage_in(file: Path) -> str | None:
    """Return the lineage of the state that a plan starts from; None if the file is encrypted, or no plan's zip."""
    if file.exists() and not file.stat().st_size:
        return ""
    state = _member(file, "tfstate")
    return None if state is None else lineage_of(state)


def changes_a_provider(file: Path, state: bytes) -> bool:
    """Tell whether a plan gives an object another provider configuration than ``state`` has.

    Without a refresh that is no change. It shows only in the plan's own copy of the state, unless that is encrypted.
    """
    planned = _providers(_member(file, "tfstate"))
    return any(
        planned.get(address, providers) != providers
        for address, providers in _providers(state).items()
    )


def _providers(state: bytes | None) -> dict[str, set[str]]:
    """Return the provider configurations of each resource in a state. With ``for_each`` its instances have them."""
    try:
        resources = map(as_mapping, as_list(get_child(json.loads(state or b"{}"), "resources")))
    except (ValueError, RecursionError):
        return {}
    return {
        ascii([resource.get(key) for key in ("module", "type", "name")]): {
            ascii(
                (
                    get_child(instance, "index_key"),
                    get_child(instance, "provider") or resource.get("provider"),
                )
            )
            for instance in as_list(resource.get("instances"))
        }
        for resource in resources
        if resource.get("mode") == "managed"
    }


def _member(file: Path, name: str) -> bytes | None:
    try:
        with zipfile.ZipFile(file) as archive:
            return archive.read(name)
    except (OSError, KeyError, EOFError, zipfile.BadZipFile, zlib.error):
        return None


def lineage_of(state: bytes) -> str | None:
    """Return the lineage of a state: empty for one that was never written, None for what is no state."""
    try:
        tree: Any = (
            json.loads(state, parse_int=str, parse_float=str) if state.strip() else {"lineage": ""}
        )
    except (ValueError, RecursionError):
        return None
    if not isinstance(get_child(tree, "lineage"), str):
        return None
    # Before its first write a backend may make one up each time.
    return (
        ""
        if tree.get("serial") == "0" and not tree.get("resources")
        else as_string(tree["lineage"])
    )
