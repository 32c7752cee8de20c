"""The handle through which every step of a preview or deploy runs kubectl."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field, replace

from sluiceway.adapters.base import Workplace, working_directory
from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.json_output import parse_objects
from sluiceway.adapters.kubectl.commands import Commands
from sluiceway.adapters.kubectl.errors import explain_failure
from sluiceway.adapters.kubectl.manifests.manifest import Identity, Manifest
from sluiceway.adapters.kubectl.manifests.subsets import join_manifests
from sluiceway.adapters.kubectl.private_files import SUBSET_FILE, PrivateFiles
from sluiceway.adapters.kubectl.target import KubectlTarget
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.adapters.kubernetes.secrets import secret_spellings
from sluiceway.processes import Command, Outcome


@dataclass(frozen=True, slots=True)
class Kubectl:
    """kubectl, configured for one stack and for one file of its objects."""

    workplace: Workplace = field(repr=False)
    target: KubectlTarget
    """The stack's own options. ``with_force`` changes only those of ``commands``."""
    commands: Commands
    manifests: tuple[Manifest, ...] = ()
    """The manifests in ``commands.file``, without the inventory."""
    inventory: Manifest | None = None
    may_share_reads: bool = False
    """Whether the live objects may come from lists that the stacks of a scan share."""

    @classmethod
    def for_stack(cls, workplace: Workplace) -> "Kubectl":
        target = KubectlTarget.from_stack(workplace.stack)
        directory = working_directory(workplace.stack, workplace.root)
        return cls(workplace, target, Commands(target, directory, workplace.private))

    @property
    def files(self) -> PrivateFiles:
        return PrivateFiles(self.commands.private)

    @property
    def objects(self) -> tuple[Manifest, ...]:
        """The manifests and the inventory, in the order in which they are applied."""
        return (*self.manifests, self.inventory) if self.inventory else self.manifests

    def is_inventory(self, live: LiveObject) -> bool:
        """Check whether an object is the stack's own inventory, which never appears on a row."""
        return self.inventory is not None and self.inventory.matches(live, live.namespace)

    def with_force(self) -> "Kubectl":
        """Return a copy whose diffs and applies use ``--force-conflicts``."""
        forced_target = replace(self.target, force_conflicts=True)
        return replace(self, commands=replace(self.commands, target=forced_target))

    def write_subset(self, refs: Iterable[ObjectRef]) -> "Kubectl":
        """Copy some objects to a file, byte for byte, and return a ``Kubectl`` for that file.

        All subsets use the same file, so the result is valid only until the next call.
        """
        by_identity = {manifest.identity: manifest for manifest in self.objects}
        subset = [by_identity[ref.identity] for ref in refs]
        self.files.write(SUBSET_FILE, join_manifests(subset))

        manifests = tuple(manifest for manifest in subset if manifest is not self.inventory)
        has_inventory = len(manifests) < len(subset)
        return replace(
            self,
            commands=replace(self.commands, file=SUBSET_FILE),
            manifests=manifests,
            inventory=self.inventory if has_inventory else None,
        )

    def without(self, identities: Collection[Identity]) -> "Kubectl":
        """Like :meth:`write_subset`, for all objects but some."""
        return self.write_subset(ref for ref in self.objects if ref.identity not in identities)

    def read_file(self) -> str:
        """Return the content of the file that is diffed and applied."""
        return self.files.read_text(self.commands.file)

    def run(self, command: Command) -> Outcome:
        return self.workplace.runner.run(command)

    def get(
        self, command: Command, description: str, action: str = "kubectl get"
    ) -> list[LiveObject]:
        """Run a ``kubectl get``. An error names the objects by ``description``."""
        outcome = self.run(command)
        if not succeeded(outcome):
            raise StepFailed(explain_failure(outcome, action))
        return parse_objects(outcome.stdout, description)

    def mask_secrets(self, live_objects: Iterable[LiveObject]) -> None:
        """Mask the values of live Secrets. kubectl doesn't mask a copy of them in an annotation."""
        values: list[str] = []
        for live in live_objects:
            if live.is_secret:
                values.extend(secret_spellings(live.tree))
        self.workplace.conceal(values)
