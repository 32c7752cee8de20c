"""Leaves a committed lock file as it was.

``init`` adds this platform's checksum to it, and every later command needs that. No option moves the file, so the
completed one is in the checkout while a stack is worked on, and the last to finish puts the original back.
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

_RECORD = "sluiceway-lock-file.json"


class Selection(NamedTuple):
    """A provider's version, and the checksums of its unpacked packages."""

    version: str
    checksums: frozenset[str]


def selections_in(directory: Path) -> dict[str, Selection]:
    """Return what the lock file of a root module selects, by the provider's address."""
    selections = {}
    for block in parse_body(read_text(directory / LOCK_FILE), is_json=False).blocks_of_type(
        "provider"
    ):
        hashes = [
            token for token in block.attributes.get("hashes", ()) if isinstance(token, Quoted)
        ]
        checksums = frozenset(str(checksum) for checksum in hashes if checksum.startswith("h1:"))
        selections["".join(block.labels)] = Selection(str(block.text("version")), checksums)
    return selections


@dataclass(frozen=True, slots=True)
class _Edit:
    """The lock file before and after ``init``. ``link`` is where the original pointed, if it was a link."""

    original: str
    link: str
    completed: str

    @classmethod
    def load(cls, file: Path) -> Self | None:
        try:
            edit = cls(**json.loads(read_text(file)))
        except (ValueError, TypeError, RecursionError):
            return None
        return edit if all(isinstance(value, str) for value in asdict(edit).values()) else None

    def save(self, file: Path) -> None:
        write_atomically(file, json.dumps(asdict(self)).encode())


class LockFile:
    """The lock file of a root module. ``job_directory`` is private, and the same for all stacks of the module."""

    def __init__(self, directory: Path, job_directory: Path) -> None:
        self._directory, self._file = directory, directory / LOCK_FILE
        self._of_job = job_directory / _RECORD
        self._of_checkout = directory / ".terraform" / _RECORD
        """Tells other runs in this checkout, and the one after a run that was killed, what to put back."""

    @contextmanager
    def in_use(self) -> Iterator[None]:
        """Have the lock file as this job's ``init`` left it, and afterwards as it was."""
        descriptor = os.open(self._directory, os.O_RDONLY)
        try:
            with suppress(OSError):  # a file system without locks
                fcntl.flock(descriptor, fcntl.LOCK_SH)
            if (edit := _Edit.load(self._of_job)) and self._text() == edit.original:
                edit.save(self._of_checkout)
                write_atomically(self._file, edit.completed.encode("latin-1"))
            yield
        finally:
            with suppress(OSError):
                if _is_last_user(descriptor):
                    self._restore()
            os.close(descriptor)

    @contextmanager
    def watching_init(self) -> Iterator[None]:
        """Note what ``init`` does to the file. A file that it creates stays, so that it can be committed."""
        before = self._text()
        link = str(self._file.readlink()) if self._file.is_symlink() else ""
        earlier = _Edit.load(self._of_checkout)
        if earlier and earlier.completed == before:
            before, link = earlier.original, earlier.link
        try:
            yield
        finally:
            after = self._text()
            if before is not None and after is not None and after != before:
                for record in (self._of_checkout, self._of_job):
                    _Edit(before, link, after).save(record)

    def _restore(self) -> None:
        edit = _Edit.load(self._of_checkout)
        if edit is None:
            return
        if self._text() == edit.completed:
            write_atomically(self._file, edit.original.encode("latin-1"))
            if edit.link:
                self._file.unlink()
                self._file.symlink_to(edit.link)
        self._of_checkout.unlink()
        self._of_checkout.parent.rmdir()  # fails unless it is empty

    def _text(self) -> str | None:
        """Return the file with one character for each byte."""
        try:
            return self._file.read_bytes().decode("latin-1")
        except OSError:
            return None


def _is_last_user(descriptor: int) -> bool:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_UN)
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError as error:
        return not isinstance(error, BlockingIOError)
    return True
