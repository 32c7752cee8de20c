"""Walks and digests the files that a stack is made from."""

import hashlib
import os
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from sluiceway.adapters.private_files import file_sha256
from sluiceway.model.reasons import Reason
from sluiceway.repo_files import real_path

INSTALLED_DIRECTORIES = frozenset({"node_modules", "site-packages"})

FILES_CHANGED = Reason(
    "tool-error",
    "A file that the approval covers changed after this preview, so nothing was applied",
    "Preview again, and approve what it shows.",
    detail="set-changed",
)


def is_installed(directory: Path) -> bool:
    """Check for a directory of installed packages, which differs from job to job."""
    return directory.name in INSTALLED_DIRECTORIES or os.path.isfile(directory / "pyvenv.cfg")  # noqa: PTH113


def walk_files(top: Path, skips: Callable[[Path], bool] = lambda _path: False) -> Iterator[Path]:
    """Yield every file below ``top``, except in directories for which ``skips`` is true.

    Symlinks are followed, but no directory is visited twice.
    """
    visited = {real_path(top)}
    for parent, subdirectory_names, file_names in os.walk(top, followlinks=True):
        names_to_enter = []
        for name in sorted(subdirectory_names):
            directory = Path(parent, name)
            if name == ".git" or skips(directory):
                continue
            target = real_path(directory)
            if target not in visited:
                visited.add(target)
                names_to_enter.append(name)
        subdirectory_names[:] = names_to_enter

        for name in sorted(file_names):
            yield Path(parent, name)


def digest_files(files: Iterable[Path], base: Path) -> str:
    """Return a digest of the contents of ``files`` and of their names relative to ``base``.

    A file that is missing from the working tree counts as if it were not listed.
    """
    files_by_name = {os.path.relpath(file, base): file for file in files}
    digest = hashlib.sha256()
    for name, file in sorted(files_by_name.items()):
        content_digest = _digest_content(file)
        if content_digest:
            digest.update(ascii((name, content_digest)).encode())
    return digest.hexdigest()


def _digest_content(file: Path) -> str:
    if os.path.isfile(file):  # noqa: PTH113 - Path.is_file raises if a name is too long
        return file_sha256(file) or "unreadable"
    if os.path.islink(file):  # noqa: PTH114
        return f"link to {file.readlink()}"
    return ""
