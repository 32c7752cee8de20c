"""Warns about objects that several stacks deploy, because one deploy can then undo another."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from itertools import product

from sluiceway.model.notes import SHARED_OBJECTS, Note, get_note_id
from sluiceway.model.order import sort_by_code_unit, sorted_unique
from sluiceway.model.rows import Footprint
from sluiceway.model.text import join_names

# How many stacks, and how many objects, a note names.
_MAX_NAMES = 3

# Looking at all owners of each object would take quadratic time. This many are enough: the stack
# itself, those that the note names, and one to show that there are more.
_MAX_OWNERS = 1 + _MAX_NAMES + 1


def build_sharing_notes(footprints: Mapping[str, Footprint]) -> dict[str, str]:
    """Return a note for each stack that shares objects. Both mappings are keyed by stack id."""
    owners: dict[tuple[str, str], list[str]] = defaultdict(list)
    for stack_id in sort_by_code_unit(footprints):
        footprint = footprints[stack_id]
        for place, address in product(footprint.places, set(footprint.addresses)):
            owners[place, address].append(stack_id)

    notes: dict[str, str] = {}
    for stack_id, footprint in footprints.items():
        shared_addresses = set()
        sharing_stacks = set()
        for place, address in product(footprint.places, footprint.addresses):
            object_owners = owners[place, address]
            if len(object_owners) > 1:
                shared_addresses.add(address)
                sharing_stacks.update(object_owners[:_MAX_OWNERS])
        if shared_addresses:
            other_stacks = sort_by_code_unit(sharing_stacks - {stack_id})
            notes[stack_id] = _build_note(other_stacks, sorted_unique(shared_addresses))
    return notes


def replace_sharing_note(notes: Sequence[str], sharing_note: str) -> tuple[str, ...]:
    """Add ``sharing_note``, and drop an earlier one from a shard that saw fewer stacks."""
    other_notes = (note for note in notes if get_note_id(note) != SHARED_OBJECTS)
    return *other_notes, sharing_note


def _build_note(other_stacks: Sequence[str], addresses: Sequence[str]) -> Note:
    stacks = ", ".join(other_stacks[:_MAX_NAMES])
    if len(other_stacks) > _MAX_NAMES:
        stacks += " and other stacks"
    objects = join_names(addresses, _MAX_NAMES)
    text = f"shares objects with {stacks}, so one deploy can undo another: {objects}"
    return Note(text, SHARED_OBJECTS)
