"""The plan file that a deploy applies, and what Sluiceway reads from it directly.

The file is a zip archive, unless OpenTofu encrypts it. It contains the state, the code and every
variable in plain text, so it stays in a private directory and is deleted after use.
"""

import json
import zipfile
import zlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Self

from sluiceway.adapters.json_trees import as_list, as_mapping, as_string, get_child
from sluiceway.model.changes import Change
from sluiceway.model.settings import SettingValue


@dataclass(frozen=True, slots=True)
class SavedPlan:
    """A plan file, with what is needed to check it before it is applied."""

    file: Path
    digest: str = field(repr=False)
    """The digest of the file, taken right after ``plan`` wrote it."""
    settings: Mapping[str, SettingValue] = field(default_factory=dict, repr=False)
    """The values of ``set``. The apply needs them again, as the file lacks ephemeral variables."""
    changes: tuple[Change, ...] = ()
    sealed_values: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The values of each change that an approval covers, by address."""
    sealed_inputs: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The other values that an approval covers, by name."""
    way_out: str = ""
    """What to do if the hash doesn't last, and the code can't be edited."""
    tool_version: object = None
    has_work: bool = True
    """False for the plain plan of a stack that is in sync, which is not applied."""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_exception: object) -> None:
        self.file.unlink(missing_ok=True)


def read_plan_lineage(plan_file: Path) -> str | None:
    """Return the lineage of the plan's state, or None if the file is encrypted or unreadable."""
    if plan_file.exists() and plan_file.stat().st_size == 0:
        return ""
    state = read_embedded_state(plan_file)
    return None if state is None else parse_lineage(state)


def parse_lineage(state: bytes) -> str | None:
    """Return the lineage, the random id that a state gets when it is first written.

    It is empty if the state was never written, and None if ``state`` is not a state.
    """
    if not state.strip():
        return ""
    try:
        tree = json.loads(state, parse_int=str, parse_float=str)
    except (ValueError, RecursionError):
        return None
    if not isinstance(get_child(tree, "lineage"), str):
        return None

    # Until the first write, a backend may invent a new lineage for each read.
    if tree.get("serial") == "0" and not tree.get("resources"):
        return ""
    return as_string(tree["lineage"])


def switches_provider(plan_file: Path, state: bytes) -> bool:
    """Check whether a plan gives an object a different provider configuration than ``state``.

    A plan without a refresh doesn't list that as a change. It only appears in the plan's own copy
    of the state, which can't be read if it is encrypted.
    """
    planned_providers = _parse_providers(read_embedded_state(plan_file))
    return any(
        planned_providers.get(resource, providers) != providers
        for resource, providers in _parse_providers(state).items()
    )


def _parse_providers(state: bytes | None) -> dict[str, set[str]]:
    """Map each resource of a state to the provider configurations of its instances."""
    try:
        tree: Any = json.loads(state or b"{}")
    except (ValueError, RecursionError):
        return {}

    providers_by_resource = {}
    for resource in map(as_mapping, as_list(get_child(tree, "resources"))):
        if resource.get("mode") != "managed":
            continue
        providers = set()
        for instance in as_list(resource.get("instances")):
            # If the provider has `for_each`, each instance names its own configuration.
            provider = get_child(instance, "provider") or resource.get("provider")
            providers.add(ascii((get_child(instance, "index_key"), provider)))
        address = ascii([resource.get(key) for key in ("module", "type", "name")])
        providers_by_resource[address] = providers
    return providers_by_resource


def read_embedded_state(plan_file: Path, name: str = "tfstate") -> bytes | None:
    """Return the state after the refresh or, as ``tfstate-prev``, the one that is stored."""
    try:
        with zipfile.ZipFile(plan_file) as archive:
            return archive.read(name)
    except (OSError, KeyError, EOFError, zipfile.BadZipFile, zlib.error):
        return None
