"""The rendered set on disk, with its inventory: what a preview asks about, and a deploy applies."""

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.leaving import Written, write_set
from sluiceway.adapters.kubectl.manifests.rendering import Rendered, digest
from sluiceway.adapters.kubectl.pruning import inventory
from sluiceway.model.results import Failure

if TYPE_CHECKING:
    from sluiceway.adapters.kubectl.pruning.candidates import Stocktaking


@dataclass(frozen=True, slots=True)
class SavedSet:
    """The rendered set on disk, with the inventory behind it where the stack has one.

    ``content`` is the set as the code has it; ``written`` differs from that in the fields that are left to others.
    """

    rendered: Rendered
    content: bytes = field(repr=False)
    written: Written
    stock: "Stocktaking | None"

    @property
    def digest(self) -> str:
        """The digest of the set as the code has it."""
        return digest(self.content)

    @property
    def inventory(self) -> str:
        """The name of the inventory, empty where there is none."""
        return self.stock.inventory.name if self.stock else ""

    @property
    def notes(self) -> tuple[str, ...]:
        """The notes of rendering and of taking stock."""
        return (*self.rendered.notes, *(self.stock.notes if self.stock else ()))


def save_set(session: Session) -> SavedSet | Failure:
    """Render the stack, take stock where it prunes, and write the set."""
    rendered = session.render()
    if isinstance(rendered, Failure):
        return rendered
    stock = _stock(session, rendered) if session.target.prune else None
    if isinstance(stock, Failure):
        return stock
    content = rendered.content
    if stock is not None:
        ending = b"" if not content or content.endswith(b"\n") else b"\n"
        found, stack = stock.inventory, session.place.stack.id
        content += ending + inventory.document(
            found.name, stack, stock.objects, found.version, stock.going, metadata=session.target.inventory_metadata
        )
    written = write_set(session, content, rendered.manifests)
    return written if isinstance(written, Failure) else SavedSet(rendered, content, written, stock)


def _stock(session: Session, rendered: Rendered) -> "Stocktaking | Failure":
    from sluiceway.adapters.kubectl.pruning.candidates import take_stock  # noqa: PLC0415 - only a stack that prunes needs it

    return take_stock(session, rendered)


def shape_of(saved: SavedSet) -> tuple[str, ...]:
    """Return what the set and its prune file hold, names only."""
    lines = [
        f"{m.api_version} {m.kind} {m.namespace or '-'} {m.name}" for m in saved.rendered.manifests
    ]  # fmt: skip
    if saved.stock is None:
        return tuple(lines)
    listed = [f"inventory {line}" for line in saved.stock.objects.splitlines()]
    deletes = [f"prune {c.live.api_version} {c.live.kind} {c.live.place}" for c in saved.stock.judgement.deletes]
    return (*lines, *listed, *deletes)
