"""Optional protocols with which an adapter supports ``set``, outputs and ``destroy``.

Sluiceway refuses those keys for a stack whose adapter lacks the protocol. All names are public API.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Protocol, runtime_checkable

from sluiceway.adapters.base import FileProblem, Preview, Workplace
from sluiceway.model.results import Failure
from sluiceway.model.settings import Outputs
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner

__all__ = [
    "DeclaresDependencies",
    "Dependencies",
    "Destroys",
    "GivesOutputs",
    "NamesStore",
    "SuggestsProtection",
    "TakesSettings",
]


@runtime_checkable
class TakesSettings(Protocol):
    """An adapter that passes ``Workplace.settings`` to its tool, and covers them in its seals."""

    def check_settings(self, stack: Stack, root: Path) -> list[FileProblem]:
        """Return the problems of ``stack.settings``, without running a tool.

        The key of a problem is the key of the setting.
        """


@runtime_checkable
class GivesOutputs(Protocol):
    """An adapter whose stacks have outputs. Its previews set ``Preview.changed_outputs``."""

    def read_outputs(self, place: Workplace) -> Outputs | Failure:
        """Read the outputs from the stack's state, without a preview or ``place.settings``."""


@runtime_checkable
class Destroys(Protocol):
    """An adapter that can retire a stack. Its ``deploy`` also applies the plan of a destroy."""

    def preview_destroy(self, place: Workplace, *, keep: bool = False) -> Preview | Failure:
        """Replace ``preview`` for a stack with ``destroy``. With nothing left, it has no changes.

        Fail if a living neighbour has one of the objects, or can't be read.
        """


@runtime_checkable
class NamesStore(Protocol):
    """An adapter whose tool keeps a record of each stack: a release, a state or an inventory."""

    def store(self, stack: Stack, root: Path, environment: Mapping[str, str]) -> str | None:
        """Identify that record and its cluster or backend, without running a tool.

        Two stacks with the same result are never deployed at the same time, and neither is
        destroyed while the other lives. Return an empty string for a stack without such a record,
        and None if it can't be told. The result is compared, but never shown.
        """


@runtime_checkable
class SuggestsProtection(Protocol):
    """An adapter that knows which types usually keep data."""

    def usual_protections(self, root: Path, paths: tuple[str, ...]) -> tuple[str, ...]:
        """Return the globs that ``init`` writes as ``protect``, for the stacks at ``paths``."""


@dataclass(frozen=True, slots=True)
class Dependencies:
    """The stacks of the same tool that a stack's own files depend on, by ``Stack.path``."""

    paths: tuple[str, ...] = ()
    output_paths: tuple[str, ...] = ()
    """Those of ``paths`` whose outputs it may read."""
    is_complete: bool = True
    """False if only the tool can tell the rest."""


@runtime_checkable
class DeclaresDependencies(Protocol):
    """An adapter whose stacks name their dependencies themselves. They become ``dependsOn``."""

    def dependencies(self, stack: Stack, root: Path) -> Dependencies:
        """Return what the files plainly say, without running a tool."""

    def ask_dependencies(
        self, stacks: Sequence[Stack], root: Path, runner: Runner
    ) -> Mapping[str, Dependencies]:
        """Ask the tool about incomplete stacks, by id. Leave out a stack that gets no answer."""
