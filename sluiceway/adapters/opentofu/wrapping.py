"""What the adapter must know about a root module that is Terragrunt's working copy of a unit."""

import re
from collections.abc import Mapping
from copy import copy
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.opentofu.code.configuration import Configuration
from sluiceway.adapters.opentofu.code.digests import configuration_digest
from sluiceway.adapters.opentofu.code.modules import parse_body
from sluiceway.model.effects import Effect


@dataclass(frozen=True, slots=True)
class Wrapping:
    """What Terragrunt adds to a module."""

    scratch: Path
    """A private directory that contains the copy, and lasts for the job."""
    checkout: Path
    unit_directory: Path
    sealed: Mapping[str, str] = field(repr=False)
    """Further inputs of an approval, by a name that can be shown."""
    target: str
    """What a hash covers even without a seal key."""
    notes: tuple[str, ...]
    environment: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The inputs and flags that the unit gives the tool, as environment variables."""
    effects: tuple[Effect, ...] = ()
    """What Terragrunt does in a deploy besides running the tool. They belong into the diff."""
    uncovered: tuple[str, ...] = ()
    """Names what the unit takes from the job. Without a key, no approval covers that."""
    generated: frozenset[Path] = frozenset()
    """The files of the copy that Terragrunt wrote. They may hold such values."""

    def digest_code(self, configuration: Configuration, *, is_public: bool = False) -> str:
        """Digest the code as it is in any job. Of a backend, only the state's location counts."""
        root_module = copy(configuration.modules[()])
        if root_module is None:
            raise TypeError("the configuration has no root module")
        left_out = self.generated if is_public else ()
        root_module.files = {
            name: self.remove_local_paths(text)
            for name, text in root_module.files.items()
            if root_module.directory / name not in left_out and not _has_only_backend(name, text)
        }
        return configuration_digest(Configuration({**configuration.modules, (): root_module}))

    def remove_local_paths(self, text: str) -> str:
        """Replace the paths that differ between checkouts and between jobs."""
        # Two hashes of local paths follow the download directory.
        text = re.sub(rf"{re.escape(str(self.scratch))}(?:/[\w-]+){{0,3}}", "<cache>", text)
        return re.sub(rf"{re.escape(str(self.checkout))}(?![\w-])", "<checkout>", text)


@dataclass(frozen=True, slots=True, kw_only=True)
class WrappedWorkplace(Workplace):
    """A workplace whose root is the copy."""

    wrapping: Wrapping


def get_wrapping(workplace: Workplace) -> Wrapping | None:
    return workplace.wrapping if isinstance(workplace, WrappedWorkplace) else None


def _has_only_backend(name: str, text: str) -> bool:
    body = parse_body(text, is_json=name.endswith(".json"))
    types = {block.type for block in body.blocks}
    settings = {inner.type for block in body.blocks for inner in block.blocks}
    return types == {"terraform"} and settings - {"encryption"} == {"backend"}
