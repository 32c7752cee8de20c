"""What the adapter must know about a root module that is Terragrunt's working copy of a unit."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.adapters.base import Workplace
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
    code_types: tuple[str, ...]
    environment: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The inputs and flags that the unit gives the tool, as environment variables."""
    effects: tuple[Effect, ...] = ()
    """What Terragrunt does in a deploy besides running the tool. They belong into the diff."""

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
