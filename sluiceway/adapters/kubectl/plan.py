"""The saved plan: what a preview hands to the deploy."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Self

from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.commands import MANIFESTS, PRUNE
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.saved_set import SavedSet
from sluiceway.adapters.kubectl.stages.split import Split


@dataclass(frozen=True, slots=True)
class KubectlPlan:
    """The files on disk, and the objects as the preview saw them. Leaving it removes the files."""

    saved: SavedSet
    pairs: tuple[Pair, ...] = field(default=(), repr=False)
    shown: Mapping[str, frozenset[str]] = field(default_factory=dict)
    """By address, the fields that the row changes."""
    force: bool = False
    prune_digest: str | None = field(default=None, repr=False)
    split: Split | None = field(default=None, repr=False)
    """Where the set brings what its own objects need: it is then applied in stages."""
    replacing: tuple[Manifest, ...] = ()
    """The objects whose client-side entry must be the stack's before the apply."""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        self.saved.kubectl.commands.remove()

    def is_unchanged(self) -> bool:
        """Tell whether the set and the prune file still hold what the preview wrote."""
        files = {MANIFESTS: self.saved.digest, PRUNE: self.prune_digest}
        return all(
            digest is None or self.saved.kubectl.commands.is_unchanged(file, digest)
            for file, digest in files.items()
        )
