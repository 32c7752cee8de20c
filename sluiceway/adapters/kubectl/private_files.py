"""The files that the adapter hands to kubectl with ``-f``.

They can contain Secrets, so they live in the stack's private directory, readable only by the user.
Their names appear in recordings and must not change.
"""

import hashlib
import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.private_files import file_sha256

SET_FILE = "manifests.yaml"
"""The whole set."""
SUBSET_FILE = "part.yaml"
"""Some objects of the set."""
PRUNE_FILE = "prune.yaml"
"""The names of the objects to prune."""
DELETE_FILE = "delete.yaml"
"""The names of the objects that a destroy or a replace deletes next."""
NAMES_FILE = "alone.yaml"
"""The names of objects to read or patch."""
KEY_FILE = "key.yaml"
"""The name of the ConfigMap whose uid is the key of the seals."""
PROBE_FILE = "probe.yaml"
"""Renamed copies of manifests, for finding out their defaults."""
PATCH_FILE = "patch.json"
"""A patch of one object's managed fields."""
SOURCES_DIRECTORY = "sources"
"""The files of a kustomization, decrypted and with the values of ``set``."""
DIFF_PARTS_DIRECTORY = "parts"
"""The set in several files, which one ``kubectl diff`` works on concurrently."""
GET_PARTS_DIRECTORY = "pieces"
"""One file for each of several concurrent ``kubectl get`` commands."""


@dataclass(frozen=True, slots=True)
class PrivateFiles:
    """Reads and writes the files in one stack's private directory."""

    directory: Path

    def write(self, name: str, content: bytes) -> str:
        """Write a file with mode 0600, never through a symlink, and return its digest."""
        flags = os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_NOFOLLOW | os.O_CLOEXEC
        with os.fdopen(os.open(self.directory / name, flags, 0o600), "wb") as file:
            file.write(content)
        return content_digest(content)

    def read_text(self, name: str) -> str:
        return (self.directory / name).read_bytes().decode()

    def has_digest(self, name: str, digest: str) -> bool:
        """Check whether a file is still as ``write`` left it."""
        return file_sha256(self.directory / name) == digest

    def remove(self, name: str) -> None:
        (self.directory / name).unlink(missing_ok=True)

    def remove_set(self) -> None:
        """Remove the set and the files that were made from it."""
        for name in (SET_FILE, SUBSET_FILE, PATCH_FILE, PRUNE_FILE, PROBE_FILE):
            self.remove(name)

    @contextmanager
    def write_temporary(self, subdirectory: str, contents: Sequence[bytes]) -> Iterator[list[str]]:
        """Write one file for each of ``contents``, yield their names, and remove them again."""
        (self.directory / subdirectory).mkdir(mode=0o700, exist_ok=True)
        names = [f"{subdirectory}/{index:02}.yaml" for index in range(len(contents))]
        try:
            for name, content in zip(names, contents, strict=True):
                self.write(name, content)
            yield names
        finally:
            for name in names:
                self.remove(name)
            (self.directory / subdirectory).rmdir()


def content_digest(content: bytes) -> str:
    """Return the SHA-256 of ``content``. It has no key, so it must not leave the process."""
    return hashlib.sha256(content).hexdigest()
