"""Describes what a deploy would do to each object, in the same form for every tool.

A change names the fields that differ, but not their values, which may be secrets. The only values
that are reported are those that ``dashboard.showValues`` allows, and those of ``--values``.
"""

from dataclasses import dataclass, field
from typing import Literal

from sluiceway.model.effects import Effect
from sluiceway.model.old_values import OldValue
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.sides import FieldSides

__all__ = [
    "Change",
    "Diff",
    "Edit",
    "EditOp",
    "Holder",
    "Op",
    "ShownValue",
    "Tracking",
    "ValueLine",
    "ValueRemark",
    "repeated_address",
    "sort_changes",
]

Op = Literal["create", "update", "replace", "delete", "none"]
Tracking = Literal["import", "forget", "move"]
EditOp = Literal["add", "change", "remove", "reorder"]
ValueRemark = Literal["changes", "same", "may-change", "layout", "comments"]


@dataclass(frozen=True, slots=True)
class ShownValue:
    """A scalar that ``dashboard.showValues`` allows, already shortened for display.

    ``old`` or ``new`` is None if that side has no value at ``path``.
    """

    path: str
    old: str | None = None
    new: str | None = None


@dataclass(frozen=True, slots=True)
class Edit:
    """One line of a row: an added, changed or removed field, or a reordered list. Not hashed."""

    op: EditOp
    path: str
    """The field's path, in which list items appear by name instead of by index."""
    keys: tuple[str, ...] = ()
    """The changed keys that this line summarises."""
    values: tuple[ShownValue, ...] = ()
    """The values at or below ``path`` that may be shown."""
    parts: tuple[str, ...] = ()
    """The keys of a map that is added or removed as a whole."""


@dataclass(frozen=True, slots=True)
class ValueLine:
    """One difference as ``--values`` shows it, without its secrets. Not hashed."""

    op: EditOp
    """What a deploy does. In drift, that is what a repair does."""
    path: str
    """It may lead into a JSON or YAML text. It is empty for the whole object."""
    old: str | None = None
    new: str | None = None
    block: tuple[str, ...] = ()
    """Instead of ``old`` and ``new``: lines that start with ``+``, ``-``, ``…`` or a space."""
    remark: ValueRemark | None = None
    context: str = ""
    """For an item of a set, its fields that stay the same."""
    field: str = ""
    """The path of the ``FieldSides`` that this line is about."""


@dataclass(frozen=True, slots=True)
class Holder:
    """Another field manager, with the ``keys`` that it owns and their ``edits``. Not hashed."""

    manager: str
    operation: str
    subresource: str | None
    time: str | None
    keys: tuple[str, ...]
    edits: tuple[Edit, ...] = ()


@dataclass(frozen=True, slots=True)
class Change:
    """What a deploy would do to one object."""

    address: str
    """Identifies the object. It is opaque, and unique within a diff."""
    type: str
    name: str
    op: Op
    changed_keys: tuple[str, ...] = ()
    """The paths of the changed fields, as ``write_path`` writes them."""
    replace_keys: tuple[str, ...] = ()
    """The changed keys that force the object to be replaced."""
    tracking: Tracking | None = None
    """Set if the tool starts or stops managing the object, or gives it a new address."""
    previous_address: str | None = None
    values: tuple[ShownValue, ...] = ()
    holders: tuple[Holder, ...] = ()
    """Other owners of the changed fields. With ``import``, the object is taken over from them."""
    unchecked: bool = False
    """True if the cluster could not dry-run the object yet."""
    edits: tuple[Edit, ...] = ()
    """The changed keys in readable form. In drift, they describe what was done outside the code."""
    only_stored: bool = False
    """True for a hook that this deploy stores but does not run. Not hashed, and not in the JSON."""
    computed_keys: tuple[str, ...] = ()
    """The changed keys that the code doesn't set, and that only become unknown. Not hashed."""
    deferred_keys: tuple[str, ...] = ()
    """The changed keys that the code sets, to a value that is not known yet. Not hashed."""
    sides: tuple[FieldSides, ...] | None = field(default=None, repr=False, compare=False)
    """The values of the changed fields, if ``Workplace.wants_values`` is set. Not hashed.

    A create has one item with an empty path, for all that the code states. A delete needs none.
    """
    value_lines: tuple[ValueLine, ...] = ()
    """What may be shown of ``sides``. Sluiceway sets this, and an adapter never does."""
    old_values: tuple[OldValue, ...] = field(default=(), repr=False, compare=False)
    """What the changed keys hold now, apart from ``computed_keys``. The seal covers them."""

    def __post_init__(self) -> None:
        # An inconsistent change is a bug in an adapter, and never caused by a tool's output.
        if self.op == "none" and self.tracking is None:
            raise ValueError("a change needs tracking or an op other than none")
        if self.previous_address is not None and self.tracking != "move":
            raise ValueError("previous_address is for tracking: move only")
        if self.op in ("create", "delete") and self.changed_keys:
            raise ValueError("creates and deletes list no keys")
        if not set(self.replace_keys) <= set(self.changed_keys):
            raise ValueError("replace_keys must be part of changed_keys")


@dataclass(frozen=True, slots=True)
class Diff:
    """The changes of one stack and, separately, its drift and the effects of its deploy."""

    stack_id: str
    changes: tuple[Change, ...] = ()
    drift: tuple[Change, ...] = ()
    seal: str = field(default="", repr=False)
    """A digest of the values that the code sets. It is empty if the adapter provides no seals."""
    effects: tuple[Effect, ...] = ()
    """What a deploy would do apart from ``changes``. They count only if there is a deploy."""

    @property
    def has_work(self) -> bool:
        return bool(self.changes or self.drift) or any(effect.is_work for effect in self.effects)


def sort_changes(changes: tuple[Change, ...] | list[Change]) -> tuple[Change, ...]:
    """Sort changes by address, which is the order in which they are shown and hashed."""
    return tuple(sort_by_code_unit(changes, key=lambda change: change.address))


def repeated_address(changes: tuple[Change, ...] | list[Change]) -> str | None:
    """Return the first duplicate address, or None. Addresses in a diff must be unique."""
    seen: set[str] = set()
    for change in changes:
        if change.address in seen:
            return change.address
        seen.add(change.address)
    return None
