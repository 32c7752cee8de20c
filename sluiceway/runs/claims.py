"""Keeps concurrent deploys apart if they share a store or an object.

A store is known before the preview, so a deploy waits for it first. Objects are known only after
the preview. If another deploy had one of them in the meantime, that preview may be out of date: the
deploy then gives up its claim, waits for the objects too, and previews again. Nobody waits while
holding a claim, so there is no deadlock.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from threading import Condition

from sluiceway.model.rows import Row

ObjectKeys = frozenset[tuple[str, str]]
"""Each object as its destination and its address."""

NO_STORE = ""
"""The identity of the store of a stack that has none."""


@dataclass(frozen=True, slots=True)
class Store:
    """The release, state or inventory in which a tool keeps its record of a stack."""

    adapter_type: type
    identity: str | None = field(repr=False)
    """The result of ``NamesStore.store``, which is None if the store is unknown."""

    def may_equal(self, other: "Store") -> bool:
        if NO_STORE in (self.identity, other.identity):
            return False
        if self.identity is None or other.identity is None:
            return self.adapter_type is other.adapter_type
        return self.identity == other.identity


@dataclass(eq=False, slots=True)
class Claim:
    """What one running deploy has reserved."""

    store: Store
    objects: ObjectKeys
    concurrent: list["Claim"] = field(default_factory=list)
    """The claims that were active at any time during this one."""


class Claims:
    """The claims of all deploys that are running in one job. It is thread-safe."""

    def __init__(self) -> None:
        self._active: list[Claim] = []
        self._condition = Condition()

    @contextmanager
    def hold(self, store: Store, objects: ObjectKeys) -> Iterator[Claim]:
        """Wait until no other deploy has the store or one of the objects, and reserve them."""
        claim = Claim(store, objects)
        with self._condition:
            self._condition.wait_for(lambda: self._is_free(claim))
            for other in self._active:
                other.concurrent.append(claim)
                claim.concurrent.append(other)
            self._active.append(claim)
        try:
            yield claim
        finally:
            with self._condition:
                self._active.remove(claim)
                claim.concurrent.clear()
                self._condition.notify_all()

    def extend(self, claim: Claim, objects: ObjectKeys) -> bool:
        """Add objects to a claim. Return False if another deploy had one since the claim began."""
        with self._condition:
            if any(not objects.isdisjoint(other.objects) for other in claim.concurrent):
                return False
            claim.objects |= objects
            return True

    def _is_free(self, claim: Claim) -> bool:
        return not any(
            claim.store.may_equal(other.store) or not claim.objects.isdisjoint(other.objects)
            for other in self._active
        )


def list_object_keys(row: Row) -> ObjectKeys:
    """Return the objects that a deploy of the row may write."""
    footprint = row.footprint
    # Without a footprint, an address has a meaning only within the stack's own state.
    if not row.has_work or not (footprint.where or footprint.addresses):
        return frozenset()
    addresses = (*footprint.addresses, *(change.address for change in row.changes))
    return frozenset((place, address) for place in footprint.places for address in addresses)
