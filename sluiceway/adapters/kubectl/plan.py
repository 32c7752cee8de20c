"""The plans that a preview saves for the deploy."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from typing import Self

from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.private_files import PRUNE_FILE, SET_FILE
from sluiceway.adapters.kubectl.pruning.planning import Pruning
from sluiceway.adapters.kubectl.saved_set import SavedSet
from sluiceway.adapters.kubectl.stages.split import Split


@dataclass(frozen=True, slots=True)
class KubectlPlan:
    """The files to deploy, and the objects as the preview saw them.

    As a context manager, it removes the files on exit.
    """

    saved: SavedSet
    pairs: tuple[Pair, ...] = field(default=(), repr=False)
    changed_keys: Mapping[str, frozenset[str]] = field(default_factory=dict)
    """The changed keys of each object on the row, by its address."""
    reset_keys: Mapping[str, Collection[str]] = field(default_factory=dict)
    """Those of them whose old value the approval does not cover."""
    needs_force: bool = False
    """Whether the apply needs ``--force-conflicts``."""
    prune_digest: str | None = field(default=None, repr=False)
    """The digest of the prune file, or None if nothing is deleted."""
    split: Split | None = field(default=None, repr=False)
    """The stages of a set that can't be applied all at once."""
    replacements: tuple[Manifest, ...] = ()
    """The objects whose client-side entry must be handed to the stack before the apply."""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        self.saved.kubectl.files.remove_set()

    @property
    def replaced_pairs(self) -> list[Pair]:
        return [pair for pair in self.pairs if pair.is_replaced]

    def without_old_jobs(self) -> "KubectlPlan":
        """Return the plan as it is once the replaced Jobs are deleted: it creates them."""
        pairs = [
            replace(pair, live=None, created=pair.diff.merged)
            if pair.diff and pair.is_replaced
            else pair
            for pair in self.pairs
        ]
        return replace(self, pairs=tuple(pairs))

    def are_files_unchanged(self) -> bool:
        """Check whether the set and the prune file still contain what the preview wrote."""
        files = self.saved.kubectl.files
        if not files.has_digest(SET_FILE, self.saved.digest):
            return False
        return self.prune_digest is None or files.has_digest(PRUNE_FILE, self.prune_digest)


@dataclass(frozen=True, slots=True)
class DestroyPlan:
    """The inventory and the objects that a destroy deletes. It has no files."""

    pruning: Pruning

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        pass
