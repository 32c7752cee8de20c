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
from sluiceway.model.rows import Row

_VERSION = 2
_YEARS = range(2000, 9999)
"""In which a time can be told in every zone."""
_field_types = cache(get_type_hints)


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
    return json.dumps({"version": _VERSION, **asdict(part)}, default=datetime.isoformat)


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
    if value.keys() != forms.keys():
        raise ValueError(form)
    return form(**{name: _read(forms[name], item) for name, item in value.items()})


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
