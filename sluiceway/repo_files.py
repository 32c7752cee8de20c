"""Locates and reads the files of a user's repository.

A repository may come from a pull request, so its files are untrusted. A symlink may lead out of the
checkout or form a loop, a file may be huge or be a named pipe, and a path from a configuration file
may be too long for the file system or contain a NUL. Each caller chooses its own size limit and
decodes the bytes as its tool would.
"""

import errno
import os
import stat
from pathlib import Path

CONFIG_NAMES = ("sluiceway.yaml", "sluiceway.yml")


class FileTooLarge(OSError):
    """A file is larger than the caller's limit."""

    def __init__(self, path: Path) -> None:
        super().__init__(errno.EFBIG, os.strerror(errno.EFBIG), str(path))


def real_path(path: Path) -> Path:
    """Resolve all symlinks. Unlike ``Path.resolve``, this does not raise for a loop."""
    return Path(os.path.realpath(path))


def with_real_parent(path: Path) -> Path:
    """Resolve the symlinks of the parent directories only, which is how git names a file."""
    return real_path(path.parent) / path.name


def is_inside(path: Path, root: Path) -> bool:
    """Check that ``path`` is ``root`` or below it, after resolving symlinks. It need not exist."""
    return relative_to_root(path, root) is not None


def relative_to_root(path: Path, root: Path) -> str | None:
    """Return ``path`` relative to ``root``, after resolving symlinks, or None if it is outside."""
    try:
        if (relative_path := _relative_without_links(str(path), str(root))) is not None:
            return relative_path
        resolved_path = os.path.realpath(path)
        resolved_root = os.path.realpath(root)
    except ValueError:
        # The path contains a NUL, or a character that can't be encoded.
        return None

    if resolved_path == resolved_root:
        return "."
    prefix = resolved_root.removesuffix("/") + "/"
    return resolved_path.removeprefix(prefix) if resolved_path.startswith(prefix) else None


def _relative_without_links(path: str, root: str) -> str | None:
    """Answer the usual case, in which nothing below ``root`` needs resolving. Resolving is slow."""
    if not path.startswith(f"{root}/"):
        return None

    relative_path = path[len(root) + 1 :]
    current = root
    for name in relative_path.split("/"):
        current = f"{current}/{name}"
        if name == ".." or "\0" in name or os.path.islink(current):  # noqa: PTH114 - no Path is needed
            return None
    return relative_path


def read_regular_file(path: Path, max_bytes: int) -> bytes | None:
    """Return a file's content, or None if it is too large, unreadable or not a regular file."""
    try:
        status = path.stat()
        if not stat.S_ISREG(status.st_mode) or status.st_size > max_bytes:
            return None
        content = read_first_bytes(path, max_bytes + 1)
    except (OSError, ValueError):
        return None
    return content if len(content) <= max_bytes else None


def read_file(path: Path, max_bytes: int) -> bytes:
    """Return a file's content. Raises :class:`FileTooLarge` or another ``OSError``.

    A named pipe is read too, which may block.
    """
    if path.stat().st_size > max_bytes:
        raise FileTooLarge(path)

    # A pipe or a device reports no size, so the limit is checked again.
    content = read_first_bytes(path, max_bytes + 1)
    if len(content) > max_bytes:
        raise FileTooLarge(path)
    return content


def read_first_bytes(path: Path, max_bytes: int) -> bytes:
    """Return the start of a file and ignore the rest. Raises ``OSError``.

    A named pipe is read too, which may block.
    """
    # read(n) allocates n bytes up front, however small the file is.
    with path.open("rb") as file:
        status = os.fstat(file.fileno())
        size = status.st_size if stat.S_ISREG(status.st_mode) else 0
        return file.read(min(size, max_bytes) if size else max_bytes)
