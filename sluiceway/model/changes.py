"""Changes and diffs: what a deploy would do to each object, without any property value."""

from dataclasses import dataclass, field
from typing import Literal

from sluiceway.model.order import by_code_unit

__all__ = [
    "Change",
    "Diff",
    "Edit",
    "EditOp",
    "Holder",
    "Op",
    "ShownValue",
    "Tracking",
    "repeated_address",
    "sort_changes",
]

Op = Literal["create", "update", "replace", "delete", "none"]
Tracking = Literal["import", "forget", "move"]
EditOp = Literal["add", "change", "remove", "reorder"]


@dataclass(frozen=True, slots=True)
class ShownValue:
    """One scalar that ``dashboard.showValues`` allows, already shortened for display.

    ``old`` and ``new`` are None where that side has no such value.
    """

    path: str
    old: str | None = None
    new: str | None = None


@dataclass(frozen=True, slots=True)
class Edit:
    """One line of a row: a field that is added, changed or removed, or a list in another order. Never hashed.

    ``path`` calls list items by their names. ``keys`` are the changed keys that it stands for, ``values`` what may be
    shown at or below ``path``, ``parts`` the keys of a map that comes or goes as a whole.
    """

    op: EditOp
    path: str
    keys: tuple[str, ...] = ()
    values: tuple[ShownValue, ...] = ()
    parts: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Holder:
    """Another field manager, with the ``keys`` that it holds and their ``edits``. Never hashed."""

    manager: str
    operation: str
    subresource: str | None
    time: str | None
    keys: tuple[str, ...]
    edits: tuple[Edit, ...] = ()


@dataclass(frozen=True, slots=True)
class Change:
    """What a deploy would do to one object.

    ``address`` is opaque and unique within a diff. ``changed_keys`` are property paths in the
    common notation. ``edits`` say the same for people; in drift, what was done outside the code.
    ``holders`` hold fields that change; with tracking ``import`` the object is taken over from them.
    ``unchecked``: the cluster could not dry-run the object yet.
    ``only_stored``: a hook that this deploy does not run. A note says so too; it is neither hashed nor in the JSON.
    """

    address: str
    type: str
    name: str
    op: Op
    changed_keys: tuple[str, ...] = ()
    replace_keys: tuple[str, ...] = ()
    tracking: Tracking | None = None
    previous_address: str | None = None
    values: tuple[ShownValue, ...] = ()
    holders: tuple[Holder, ...] = ()
    unchecked: bool = False
    edits: tuple[Edit, ...] = ()
    only_stored: bool = False

    def __post_init__(self) -> None:
        """Refuse a change that cannot be one: misuse by an adapter, not a tool's output."""
        if self.op == "none" and self.tracking is None:
            raise ValueError("a change has an op other than none, or tracking, or both")
        if self.previous_address is not None and self.tracking != "move":
            raise ValueError("previous_address goes with tracking: move only")
        if self.op in ("create", "delete") and self.changed_keys:
            raise ValueError("creates and deletes list no keys")
        if not set(self.replace_keys) <= set(self.changed_keys):
            raise ValueError("replace_keys are part of changed_keys")


@dataclass(frozen=True, slots=True)
class Diff:
    """The changes of one stack and, separately, its drift.

    ``seal`` stands for the values that the code states of them, empty where nobody vouches for those.
    """

    stack_id: str
    changes: tuple[Change, ...] = ()
    drift: tuple[Change, ...] = ()
    seal: str = field(default="", repr=False)


def sort_changes(changes: tuple[Change, ...] | list[Change]) -> tuple[Change, ...]:
    """Return ``changes`` in the order that is shown and hashed: by address."""
    return tuple(by_code_unit(changes, key=lambda change: change.address))


def repeated_address(changes: tuple[Change, ...] | list[Change]) -> str | None:
    """Return the first duplicate address, or None. Addresses in a diff must be unique."""
    seen: set[str] = set()
    for change in changes:
        if change.address in seen:
            return change.address
        seen.add(change.address)
    return None
