"""The deletes of a row: what taking stock found, held against what the preview has read of the set since."""

from dataclasses import replace

from sluiceway.adapters.kubectl import agreement
from sluiceway.adapters.kubectl.cluster.client import Session
from sluiceway.adapters.kubectl.cluster.live_objects import Shares
from sluiceway.adapters.kubectl.manifests.rendering import Rendered
from sluiceway.adapters.kubectl.pairing import Pairing
from sluiceway.adapters.kubectl.pruning import in_use
from sluiceway.adapters.kubectl.pruning.candidates import Stocktaking
from sluiceway.adapters.kubectl.pruning.rules import Candidate, Judgement
from sluiceway.adapters.kubernetes.wording import listed
from sluiceway.model.results import Failure


def settled(
    session: Session, stock: Stocktaking, rendered: Rendered, pairing: Pairing, *, changes: bool
) -> Stocktaking | Failure:
    """Return ``stock`` with the deletes that stand on the row; ``changes`` says that something else does."""
    ordinary = _without_the_set(stock.judgement.deletes, pairing)
    busy = changes or bool(ordinary.deletes) or not rendered.manifests
    due = in_use.judge_generated(session, stock, rendered, pairing, busy=busy) if stock.generated else Judgement()
    if isinstance(due, Failure):
        return due
    going = _without_the_set((*stock.judgement.deletes, *due.deletes), pairing)
    notes = [*stock.notes, *due.notes, *going.notes]
    if going.deletes:
        unchecked = any(diff.unchecked for diff in pairing.readings.diffs)
        if unchecked or Shares.of(rendered.manifests, session.target.concurrency or 1).listed:
            differs = agreement.in_the_file(session, rendered.manifests, stock.inventory.name)
            if differs is not None:
                return Failure(differs)
        notes.extend(in_use.still_needed(going.deletes, pairing))
        if rendered.empty_files:
            empty = listed(rendered.empty_files)
            notes.append(f"{empty}: empty, no object in it. If that is a mistake, this row deletes what it held")
    return replace(stock, judgement=replace(stock.judgement, deletes=going.deletes), notes=tuple(notes))


def _without_the_set(deletes: tuple[Candidate, ...], pairing: Pairing) -> Judgement:
    """Take out of the deletes what is one of the set's own live objects, under whichever name and group.

    And what one of those belongs to: the cluster would delete it too, and the row would not say so.
    """
    held = [pair.live for pair in pairing.pairs if pair.live is not None]
    uids = {live.uid for live in held}
    deletes = tuple(candidate for candidate in deletes if candidate.live.uid not in uids)
    going = {candidate.live.uid for candidate in deletes}
    needed = {uid: live.address for live in held if live.owners and live.owners <= going for uid in live.owners}
    notes = tuple(
        f"{candidate.live.address} is no longer in the manifests and is kept: {needed[candidate.live.uid]} belongs to "
        "it, and the cluster would delete that too"
        for candidate in deletes
        if candidate.live.uid in needed
    )
    return Judgement(tuple(candidate for candidate in deletes if candidate.live.uid not in needed), notes=notes)
