"""The file in which one job hands its rows to another, as JSON, and how it is read back strictly."""

import json
from collections.abc import Mapping
from dataclasses import asdict, dataclass, is_dataclass
from datetime import datetime
from functools import cache
from math import isfinite
from types import UnionType
from typing import Any, Literal, TypeVar, Union, get_args, get_origin, get_type_hints

from sluiceway.dashboard.body.rows import is_sound
from sluiceway.model.notes import (
    CLUSTER_NOT_TIED,
    SHARED_OBJECTS,
    VALUES_NOT_COVERED,
    Note,
    get_note_id,
)
from sluiceway.model.reasons import Reason
from sluiceway.model.rows import Row

_VERSION = 2
_YEARS = range(2000, 9999)
"""In which a time can be told in every zone."""
_field_types = cache(get_type_hints)
_LEGACY_NOTE_IDS = {
    "an approval of this row does not cover values": VALUES_NOT_COVERED,
    "an approval of this row can't be tied to one cluster": CLUSTER_NOT_TIED,
    "shares objects with ": SHARED_OBJECTS,
}
"""How notes begin in the files of versions that wrote no ids. These strings must not change."""


@dataclass(frozen=True, slots=True)
class ShardFile:
    """The rows of one shard of commit ``sha``: its previews began at ``began`` and were done at ``done``."""

    rows: tuple[Row, ...]
    began: datetime
    done: datetime
    sha: str


Part = TypeVar("Part", bound=ShardFile)


def dump(part: ShardFile) -> str:
    """Return ``part`` as JSON, which :func:`load` reads back whole."""
    document = asdict(part, dict_factory=_with_note_ids)
    return json.dumps({"version": _VERSION, **document}, default=datetime.isoformat)


def _with_note_ids(items: list[tuple[str, Any]]) -> dict[str, Any]:
    """Return the fields of a dataclass. Notes are written as strings, so a row lists their ids."""
    fields = dict(items)
    if "notes" in fields:
        fields["note_ids"] = [get_note_id(note) for note in fields["notes"]]
    return fields


def load(text: str) -> ShardFile | None:
    """Return the part that :func:`dump` wrote, or None where ``text`` is no such document."""
    return load_as(ShardFile, text)


def load_as(form: type[Part], text: str) -> Part | None:
    """Do as :func:`load` does, for a part with more fields. One form is never taken for another."""
    try:
        document = json.loads(text)
        if not isinstance(document, dict) or document.pop("version", None) != _VERSION:
            return None
        part: Part = _read(form, document)
    except (ValueError, OverflowError, RecursionError):
        return None
    return part if all(map(_is_sound, part.rows)) else None


def _read(form: Any, value: Any) -> Any:
    """Return ``value``, as JSON has it, as ``form`` says: a type of the fields of :class:`ShardFile` and what is in it.

    Nothing is left out, made up or turned into something else. Raises ValueError where ``value`` is not of that form.
    """
    kind, parts = get_origin(form), get_args(form)
    if kind in {Union, UnionType}:  # of two: something, or None
        return None if value is None else _read(parts[0], value)
    if kind is tuple and isinstance(value, list):
        return tuple(_read(parts[0], item) for item in value)
    if kind is Mapping and isinstance(value, dict):
        return {key: _read(parts[1], item) for key, item in value.items()}
    if is_dataclass(form) and isinstance(value, dict):
        return _fields(form, value)
    if form is datetime and isinstance(value, str):
        return _time(value)
    if form is float and type(value) in {int, float}:
        return _finite(value)
    if (isinstance(value, str) and value in parts) if kind is Literal else type(value) is form:
        return value
    raise ValueError(form)


def _fields(form: Any, value: Mapping[str, Any]) -> Any:
    forms = _field_types(form)
    if form is Row:  # a job of an earlier version does not write these
        value = {
            "upkeep": False,
            "excused": False,
            "running": None,
            "destination": None,
            "footprint": {"where": "", "addresses": []},
            **value,
        }
    if form is Reason:
        value = {"id": "", **value}
    fields = dict(value)
    note_ids = fields.pop("note_ids", None) if form is Row else None
    if fields.keys() != forms.keys():
        raise ValueError(form)
    fields = {name: _read(forms[name], item) for name, item in fields.items()}
    if form is Row:
        fields["notes"] = _restore_notes(fields["notes"], note_ids)
    return form(**fields)


def _restore_notes(texts: tuple[str, ...], note_ids: Any) -> tuple[Note, ...]:
    if note_ids is None:
        return tuple(Note(text, _guess_legacy_note_id(text)) for text in texts)
    pairs = zip(texts, _read(tuple[str, ...], note_ids), strict=True)
    return tuple(Note(text, note_id) for text, note_id in pairs)


def _guess_legacy_note_id(text: str) -> str:
    for start, note_id in _LEGACY_NOTE_IDS.items():
        if text.startswith(start):
            return note_id
    return ""


def _finite(value: float) -> float:
    if not isfinite(value):
        raise ValueError(value)
    return float(value)


def _time(text: str) -> datetime:
    found = datetime.fromisoformat(text)
    if found.tzinfo is None or found.year not in _YEARS:
        raise ValueError(text)
    return found


def _is_sound(row: Row) -> bool:
    return row.hash is None or is_sound({"stack": row.stack, "state": row.state, "hash": row.hash})
