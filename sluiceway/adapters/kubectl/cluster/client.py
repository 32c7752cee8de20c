"""kubectl, set up for one stack and the objects that its commands are about."""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace

from sluiceway.adapters.base import Workplace, working_directory
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.kubectl.cluster.json_output import read_objects
from sluiceway.adapters.kubectl.commands import PART, Commands, KubectlTarget
from sluiceway.adapters.kubectl.errors import failed
from sluiceway.adapters.kubectl.manifests import documents
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.adapters.kubernetes.secrets import secret_spellings
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command, Outcome


@dataclass(frozen=True, slots=True)
class Kubectl:
    """What every step of a preview or deploy works with.

    ``manifests`` and ``inventory`` are the objects in the file that ``commands`` name. ``target`` is what the stack's
    options say, also where ``commands`` are forced.
    """

    place: Workplace = field(repr=False)
    target: KubectlTarget
    commands: Commands
    manifests: tuple[Manifest, ...] = ()
    inventory: Manifest | None = None
    shares: bool = False
    """Whether the live objects may come from lists that the stacks of a scan share."""

    @classmethod
    def at(cls, place: Workplace) -> "Kubectl":
        """Set kubectl up for the stack of ``place``."""
        target = KubectlTarget.of(place.stack)
        return cls(
            place,
            target,
            Commands(target, working_directory(place.stack, place.root), place.private),
        )

    @property
    def objects(self) -> tuple[Manifest, ...]:
        """All objects of the file, in the order in which they are applied."""
        return (*self.manifests, self.inventory) if self.inventory else self.manifests

    def is_inventory(self, live: LiveObject) -> bool:
        """Tell whether an object is the stack's own inventory, which is never on a row."""
        return self.inventory is not None and self.inventory.matches(live, live.namespace)

    def forcing(self) -> "Kubectl":
        """Return the same with ``--force-conflicts``."""
        return replace(
            self, commands=replace(self.commands, target=replace(self.target, force_conflicts=True))
        )

    def only(self, objects: Iterable[ObjectRef]) -> "Kubectl":
        """Write some of the objects to a file, byte for byte, and return a kubectl for it until the next call."""
        known = {each.identity: each for each in self.objects}
        chosen = [known[each.identity] for each in objects]
        self.commands.write(PART, documents.as_set(chosen))
        return replace(
            self,
            commands=replace(self.commands, file=PART),
            manifests=tuple(each for each in chosen if each is not self.inventory),
            inventory=next((each for each in chosen if each is self.inventory), None),
        )

    def run(self, command: Command) -> Outcome:
        """Run a command to its end."""
        return self.place.runner.run(command)

    def get(
        self, command: Command, what: str, doing: str = "kubectl get"
    ) -> list[LiveObject] | Reason:
        """Run a ``get`` and return its objects. ``what`` and ``doing`` name them and the command in an error."""
        outcome = self.run(command)
        return read_objects(outcome.stdout, what) if succeeded(outcome) else failed(outcome, doing)

    def conceal_live(self, objects: Iterable[LiveObject]) -> None:
        """Conceal what live Secrets hold: an old value can stand in an annotation that kubectl does not mask."""
        self.place.conceal(
            value for live in objects if live.is_secret for value in secret_spellings(live.tree)
        )

    def content(self) -> str:
        """Return the text of the file that ``commands`` name."""
        return (self.commands.private / self.commands.file).read_bytes().decode()
