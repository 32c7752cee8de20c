"""Objects that several stacks of one run deploy."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from sluiceway.model.order import by_code_unit, sorted_unique

_SHARES = "shares objects with "
_MOST = 3
"""How many stacks, and how many objects, a note names."""


@dataclass(frozen=True, slots=True)
class Footprint:
    """The addresses of all that a stack deploys, changed or not. With an equal ``where``, one address is one object."""

    where: str = ""
    addresses: tuple[str, ...] = ()


def sharing_notes(footprints: Mapping[str, Footprint]) -> dict[str, str]:
    """Return a note for each stack that shares objects with another one. Both are by the stack's id."""
    owners: dict[tuple[str, str], list[str]] = defaultdict(list)
    for stack in by_code_unit(footprints):
        for address in set(footprints[stack].addresses):
            owners[footprints[stack].where, address].append(stack)
    notes = {}
    for stack, own in footprints.items():
        if shared := [address for address in own.addresses if len(owners[own.where, address]) > 1]:
            # Enough to know that there are more than a note names: all pairs of stacks would be too many.
            others = {other for address in shared for other in owners[own.where, address][: _MOST + 2]} - {stack}
            notes[stack] = _note(by_code_unit(others), sorted_unique(shared))
    return notes


def with_sharing(notes: Sequence[str], note: str) -> tuple[str, ...]:
    """Return a row's notes with that one in place of an earlier one, from a shard that saw fewer stacks."""
    return *(it for it in notes if not it.startswith(_SHARES)), note


def _note(others: Sequence[str], shared: Sequence[str]) -> str:
    stacks = ", ".join(others[:_MOST]) + (" and other stacks" if others[_MOST:] else "")
    objects = ", ".join(shared[:_MOST]) + (f" and {len(shared) - _MOST} more" if shared[_MOST:] else "")
    return f"{_SHARES}{stacks}, so one deploy can undo another: {objects}"
