"""Drift: which of a row's changes came from outside the code, and who made them."""

from collections.abc import Callable, Collection, Iterable, Sequence

from sluiceway.adapters.kubectl.ownership.claims import Claim, Claims
from sluiceway.adapters.kubectl.pruning.inventory import Listed
from sluiceway.adapters.kubernetes.object_changes import edits_of
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.wording import fields_and_holders
from sluiceway.model.changes import Change, sort_changes
from sluiceway.model.order import sorted_unique
from sluiceway.model.paths import Path
from sluiceway.model.results import DriftFound

DELETES_UNKNOWN = "without prune there is no inventory, so whether an object was deleted outside the code can't be told"


def gone(listed: Iterable[Listed] | None, created: Sequence[LiveObject], home: str | None) -> DriftFound:
    """Return which of the objects that a deploy creates were there before; ``listed`` is None without an inventory.

    That a Job deleted itself is what the code asks for.
    """
    if listed is None:
        return DriftFound(notes=(DELETES_UNKNOWN,) if created else ())
    found = (it for it in among(listed, created, home) if not it.deletes_itself)
    return DriftFound(tuple(Change(it.address, it.kind, it.place, "delete") for it in found))


def among(listed: Iterable[Listed], objects: Iterable[LiveObject], home: str | None) -> list[LiveObject]:
    """Return the objects that an inventory lists; one of the cluster may be listed with any namespace."""
    names = {(it.group, it.kind, namespace, it.name) for it in listed for namespace in (it.namespace or home, None)}
    return [it for it in objects if (it.group, it.kind, it.namespace, it.name) in names]


def changed(objects: Sequence[Claims], *, force_conflicts: bool) -> DriftFound:
    """Return what was changed outside the code, and with it all that only a repair may take."""
    notes = [f"{it.before.address}: {it.doubt}" for it in objects if it.doubt]
    if force_conflicts:
        return DriftFound(tuple(updates(objects, lambda claim: claim.outside)), tuple(notes))
    sure = (it for it in objects if not it.doubt)
    if shared := updates(sure, lambda claim: set(claim.contested).difference(claim.outside)):
        notes.append(
            f"listed only because another manager sets the same value as the last deploy: {fields_and_holders(shared)}"
        )
    return DriftFound(tuple(updates(objects, lambda claim: claim.contested or claim.outside)), tuple(notes))


def updates(objects: Iterable[Claims], paths: Callable[[Claim], Collection[Path]]) -> list[Change]:
    """Return some ``paths`` of the claims on each object as an update, with their holders."""
    found = []
    for it in objects:
        if holders := it.holders((claim.entry, held) for claim in it.claims if (held := paths(claim))):
            live, keys = it.before, sorted_unique(key for holder in holders for key in holder.keys)
            change = Change(live.address, live.kind, live.place, "update", keys, holders=holders)
            found.append(edits_of(live, it.after.tree).drift(change, "before"))
    return list(sort_changes(found))
