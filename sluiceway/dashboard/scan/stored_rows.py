"""The pydantic models that validate rows which another job has written to a file.

Each model mirrors a dataclass of ``sluiceway.model``. The dataclasses can't be validated directly,
because their defaults would fill in whatever a damaged file lacks. Here every field is required,
except those that earlier versions did not write. Unknown fields are rejected, and no value is
converted to another type.

Only the fields of these models are written. None of them can hold what ``--values`` shows, so those
values never reach a file that becomes an artifact.
"""

from collections.abc import Callable
from dataclasses import is_dataclass
from typing import Any, ClassVar, Literal

from pydantic import BaseModel, ConfigDict, Field

from sluiceway.model.changes import Change, Edit, EditOp, Holder, Op, ShownValue, Tracking
from sluiceway.model.effects import Effect, EffectKind
from sluiceway.model.notes import (
    CLUSTER_NOT_TIED,
    SHARED_OBJECTS,
    VALUES_NOT_COVERED,
    Note,
    get_note_id,
)
from sluiceway.model.reasons import Detail, Kind, Reason
from sluiceway.model.rows import AwaitedOutput, Blocker, Footprint, Outcome, Row, State
from sluiceway.model.stacks import Destination

_LEGACY_NOTE_IDS = {
    "an approval of this row does not cover values": VALUES_NOT_COVERED,
    "an approval of this row can't be tied to one cluster": CLUSTER_NOT_TIED,
    "shares objects with ": SHARED_OBJECTS,
}
"""How notes begin in the files of versions that wrote no ids. These strings must not change."""


class Stored(BaseModel):
    """The stored form of the dataclass ``target``."""

    model_config = ConfigDict(
        strict=True,
        extra="forbid",
        allow_inf_nan=False,
        hide_input_in_errors=True,
        defer_build=True,
    )

    target: ClassVar[Callable[..., Any]]

    @classmethod
    def select_fields(cls, source: Any) -> dict[str, Any]:
        """Return the JSON data of a dataclass, with only the fields that this model declares."""
        return {name: _store(cls._read_field(source, name)) for name in cls.model_fields}

    @classmethod
    def _read_field(cls, source: Any, name: str) -> Any:
        return getattr(source, name)

    def restore_fields(self) -> dict[str, Any]:
        """Return the arguments for ``target``."""
        return {name: _restore(value) for name, value in self}


def _store(value: Any) -> Any:
    """Turn dataclasses into the fields of their models, and tuples into lists."""
    if is_dataclass(value):
        return _find_model(type(value)).select_fields(value)
    if isinstance(value, tuple):
        return list(map(_store, value))
    return value


def _find_model(source_type: type) -> type[Stored]:
    for model in Stored.__subclasses__():
        if getattr(model, "target", None) in source_type.__mro__:
            return model
    raise TypeError(f"{source_type.__name__} has no stored form")


def _restore(value: Any) -> Any:
    """Turn models into their dataclasses, and lists into tuples."""
    if isinstance(value, Stored):
        return type(value).target(**value.restore_fields())
    if isinstance(value, list):
        return tuple(map(_restore, value))
    return value


class _StoredValue(Stored):
    target = ShownValue

    path: str
    old: str | None
    new: str | None


class _StoredEdit(Stored):
    target = Edit

    op: EditOp
    path: str
    keys: list[str]
    values: list[_StoredValue]
    parts: list[str]


class _StoredHolder(Stored):
    target = Holder

    manager: str
    operation: str
    subresource: str | None
    time: str | None
    keys: list[str]
    edits: list[_StoredEdit]


class _StoredChange(Stored):
    target = Change

    address: str
    type: str
    name: str
    op: Op
    changed_keys: list[str]
    replace_keys: list[str]
    tracking: Tracking | None
    previous_address: str | None
    values: list[_StoredValue]
    holders: list[_StoredHolder]
    unchecked: bool
    edits: list[_StoredEdit]
    only_stored: bool
    computed_keys: list[str] = []
    deferred_keys: list[str] = []


class _StoredEffect(Stored):
    target = Effect

    kind: EffectKind
    address: str
    type: str
    name: str
    event: str
    paths: list[str]
    objects: list[str]


class _StoredReason(Stored):
    target = Reason

    kind: Kind
    what: str
    next_step: str
    exit_code: int | None
    detail: Detail | None
    names: dict[str, str]
    id: str = ""


class _StoredFootprint(Stored):
    target = Footprint

    where: str
    addresses: list[str]
    alias: str = ""


class _StoredDestination(Stored):
    target = Destination

    kind: Literal["context", "workspace"]
    name: str
    is_explicit: bool


class _StoredAwaitedOutput(Stored):
    target = AwaitedOutput

    stack: str
    output: str
    cause: Literal["missing", "changing"]


class StoredRow(Stored):
    """A row. Its notes are plain strings, and ``note_ids`` lists their ids in the same order."""

    target = Row

    stack: str
    tool: str
    state: State
    hash: str | None
    seconds: float
    changes: list[_StoredChange]
    drift: list[_StoredChange] | None
    drift_checked: bool | None
    drift_reason: _StoredReason | None
    notes: list[str]
    reason: _StoredReason | None
    outcome: Outcome | None
    done: list[str]
    refreshed: bool

    note_ids: list[str] | None = None
    upkeep: bool = False
    excused: bool = False
    running: bool | None = None
    destination: _StoredDestination | None = None
    waits_for: list[_StoredAwaitedOutput] = []
    destroys: bool = False
    blocked_by: Blocker | None = None
    auto_deploy: bool | None = None
    changed_outputs: list[str] = []
    target_name: str | None = None
    effects: list[_StoredEffect] = []
    footprint: _StoredFootprint = Field(
        default_factory=lambda: _StoredFootprint(where="", addresses=[])
    )

    @classmethod
    def _read_field(cls, source: Any, name: str) -> Any:
        if name == "note_ids":
            return tuple(map(get_note_id, source.notes))
        return getattr(source, name)

    def restore_fields(self) -> dict[str, Any]:
        fields = super().restore_fields()
        note_ids = fields.pop("note_ids")
        if note_ids is None:
            note_ids = map(_guess_legacy_note_id, self.notes)
        pairs = zip(self.notes, note_ids, strict=True)
        fields["notes"] = tuple(Note(text, note_id) for text, note_id in pairs)
        return fields


def _guess_legacy_note_id(text: str) -> str:
    for start, note_id in _LEGACY_NOTE_IDS.items():
        if text.startswith(start):
            return note_id
    return ""
