"""Reads the provider lock file, and undoes the edits that ``init`` makes to a committed one.

``init`` adds this platform's checksums to the file, and every later command needs them. No option
moves the file elsewhere. So the edited version is in the checkout while any run uses the root
module, and the last run to finish restores the original.
"""

import fcntl
import json
import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import NamedTuple, Self

from sluiceway.adapters.opentofu.code.hcl import Quoted
from sluiceway.adapters.opentofu.code.modules import parse_body, read_text
from sluiceway.adapters.opentofu.tools import LOCK_FILE
from sluiceway.adapters.private_files import write_atomically

_RECORD_NAME = "sluiceway-lock-file.json"

# Maps each byte to one character, so that any content survives a trip through JSON.
_LOSSLESS_ENCODING = "latin-1"


class LockedProvider(NamedTuple):
    """A provider's version in the lock file, and the checksums of its unpacked packages."""

    version: str
    checksums: frozenset[str]


def read_locked_providers(directory: Path) -> dict[str, LockedProvider]:
    """Return the providers in a root module's lock file, by address."""
    body = parse_body(read_text(directory / LOCK_FILE), is_json=False)
    providers = {}
    for block in body.blocks_of_type("provider"):
        checksums = frozenset(
            str(token)
            for token in block.attributes.get("hashes", ())
            if isinstance(token, Quoted) and token.startswith("h1:")
        )
        providers["".join(block.labels)] = LockedProvider(str(block.text("version")), checksums)
    return providers


class LockFile:
    """The lock file of a root module. All stacks of the module must pass one ``job_directory``."""

    def __init__(self, directory: Path, job_directory: Path) -> None:
        self._directory = directory
        self._file = directory / LOCK_FILE
        # Lets later steps of this job repeat the edit without running `init` again.
        self._job_record = job_directory / _RECORD_NAME
        # Lets any run in this checkout undo the edit, even after this run was killed.
        self._checkout_record = directory / ".terraform" / _RECORD_NAME

    @contextmanager
    def use(self) -> Iterator[None]:
        """Provide the file as this job's ``init`` left it. The last user restores the original."""
        descriptor = os.open(self._directory, os.O_RDONLY)
        try:
            # Each user holds a shared lock on the directory, if the file system supports locks.
            with suppress(OSError):
                fcntl.flock(descriptor, fcntl.LOCK_SH)
            self._repeat_edit()
            yield
        finally:
            with suppress(OSError):
                if _is_last_user(descriptor):
                    self._restore()
            os.close(descriptor)

    @contextmanager
    def track_edits(self) -> Iterator[None]:
        """Record how ``init`` edits the file. A new file is left in place, to be committed."""
        original = self._read()
        link = str(self._file.readlink()) if self._file.is_symlink() else ""
        earlier_edit = _Edit.load(self._checkout_record)
        if earlier_edit and earlier_edit.completed == original:
            original, link = earlier_edit.original, earlier_edit.link

        try:
            yield
        finally:
            completed = self._read()
            if original is not None and completed is not None and completed != original:
                edit = _Edit(original, link, completed)
                edit.save(self._checkout_record)
                edit.save(self._job_record)

    def _repeat_edit(self) -> None:
        edit = _Edit.load(self._job_record)
        if edit and self._read() == edit.original:
            edit.save(self._checkout_record)
            self._write(edit.completed)

    def _restore(self) -> None:
        edit = _Edit.load(self._checkout_record)
        if edit is None:
            return

        # If someone else has edited the file since, their version stays.
        if self._read() == edit.completed:
            self._write(edit.original)
            if edit.link:
                self._file.unlink()
                self._file.symlink_to(edit.link)

        self._checkout_record.unlink()
        # This fails unless `.terraform` is now empty, and the caller ignores that.
        self._checkout_record.parent.rmdir()

    def _read(self) -> str | None:
        try:
            return self._file.read_bytes().decode(_LOSSLESS_ENCODING)
        except OSError:
            return None

    def _write(self, text: str) -> None:
        write_atomically(self._file, text.encode(_LOSSLESS_ENCODING))


@dataclass(frozen=True, slots=True)
class _Edit:
    """The lock file before and after ``init``. The field names are the keys of the record."""

    original: str
    link: str
    """The target of the original, if that was a symlink."""
    completed: str

    @classmethod
    def load(cls, record: Path) -> Self | None:
        """Return None if the record is missing or malformed."""
        try:
            edit = cls(**json.loads(read_text(record)))
        except (ValueError, TypeError, RecursionError):
            return None
        return edit if all(isinstance(value, str) for value in asdict(edit).values()) else None

    def save(self, record: Path) -> None:
        write_atomically(record, json.dumps(asdict(self)).encode())


def _is_last_user(descriptor: int) -> bool:
    """Release the shared lock, and check that no other run holds one."""
    try:
        fcntl.flock(descriptor, fcntl.LOCK_UN)
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    except OSError:
        # The file system has no locks, so other users can't be detected.
        return True
    return True
