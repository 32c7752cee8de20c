"""Writes and reads the JSON file in which one job passes its rows to another.

The writing job runs the repo's code, so the reading job treats the file as untrusted input.
"""

import json
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import ClassVar, TypeVar

from pydantic import field_validator

from sluiceway.commands.arguments import UsageProblem
from sluiceway.commands.output import write_atomically
from sluiceway.dashboard.body.rows import is_valid_hash
from sluiceway.dashboard.scan.stored_rows import Stored, StoredRow
from sluiceway.model.rows import Row
from sluiceway.model.text import make_visible
from sluiceway.repo_files import FileTooLarge, read_file

_VERSION = 2
_MAX_SIZE_MIB = 256
_VALID_YEARS = range(2000, 9999)
"""A time in these years can be converted to every zone."""


class StoredShardFile(Stored):
    """Validates the fields of a ``ShardFile``."""

    rows: list[StoredRow]
    began: datetime
    done: datetime
    sha: str

    @field_validator("rows")
    @classmethod
    def _check_hashes(cls, rows: list[StoredRow]) -> list[StoredRow]:
        if not all(row.hash is None or is_valid_hash(row.hash) for row in rows):
            raise ValueError("a row has an invalid hash")
        return rows

    @field_validator("began", "done", mode="plain")
    @classmethod
    def _parse_time(cls, value: object) -> datetime:
        time = datetime.fromisoformat(value) if isinstance(value, str) else None
        if time is None or time.tzinfo is None or time.year not in _VALID_YEARS:
            raise ValueError("expected a time with a zone")
        return time


@dataclass(frozen=True, slots=True)
class ShardFile:
    """The rows that one job previewed on commit ``sha``, between ``began`` and ``done``."""

    stored_form: ClassVar[type[Stored]] = StoredShardFile

    rows: tuple[Row, ...]
    began: datetime
    done: datetime
    sha: str


Content = TypeVar("Content", bound=ShardFile)


def write_rows_file(path: Path, content: ShardFile) -> None:
    """Write the file of ``--rows``, or raise ``UsageProblem``."""
    try:
        write_atomically(path, dump(content).encode())
    except OSError as error:
        name = make_visible(str(path))
        raise UsageProblem(f"--rows {name} can't be written: {error.strerror}") from None


def read_rows_file(
    content_type: type[Content], path: Path, sha: str, *, option: str, writer: str
) -> Content:
    """Read what the command ``writer`` wrote for commit ``sha``, or raise ``UsageProblem``."""
    name = f"{option}: {make_visible(str(path))}"
    try:
        text = read_file(path, _MAX_SIZE_MIB * 1024 * 1024).decode("utf-8")
    except FileTooLarge:
        raise UsageProblem(f"{name} is larger than {_MAX_SIZE_MIB} MiB") from None
    except OSError as error:
        raise UsageProblem(f"{name} can't be read: {error.strerror}") from None
    except UnicodeDecodeError:
        raise UsageProblem(f"{name} can't be read: it is not UTF-8 text") from None

    content = load_as(content_type, text)
    if content is None:
        raise UsageProblem(f"{name} is not a file that `{writer}` wrote")
    # Otherwise the rows of another commit would be shown as those of this one.
    if content.sha != sha:
        file_commit = make_visible(content.sha[:7]) or "(none)"
        raise UsageProblem(f"{name} is from commit {file_commit}, but this run is on {sha[:7]}")
    return content


def dump(content: ShardFile) -> str:
    document = content.stored_form.select_fields(content)
    return json.dumps({"version": _VERSION, **document}, default=datetime.isoformat)


def load_as(content_type: type[Content], text: str) -> Content | None:
    """Reverse ``dump``. Return None unless ``text`` is a valid document of exactly this type."""
    try:
        # pydantic's own JSON parser rejects lone surrogates, which names can contain.
        document = json.loads(text)
        if not isinstance(document, dict) or document.pop("version", None) != _VERSION:
            return None
        stored = content_type.stored_form.model_validate(document)
        return content_type(**stored.restore_fields())
    except (ValueError, OverflowError, RecursionError):
        return None
