"""Private temporary directories, for files that contain secrets while a run needs them.

Each is ``$TMPDIR/sluiceway-<uid>/<random>`` with mode 0700. It contains a lock file that stays
locked as long as its process lives. The process removes the directory itself. If SIGKILL prevents
that, the lock becomes free, and the next run removes the directory as abandoned.

There is no lock over all directories. Three rules make concurrent runs safe:

- Until its lock is taken, a directory contains nothing but the lock file.
- The lock file is removed last.
- After taking a lock, a process checks that the file still exists, because another process may
  have removed it in the meantime.
"""

import fcntl
import os
import resource
import shutil
import stat
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

_LOCK_FILE = "lock"
_MAX_ATTEMPTS = 20
_ADVICE = "Remove it, or set TMPDIR to a directory of your own."


class PrivateDirectoryError(OSError):
    """There is no safe place for private files. The message names the path and what to do."""


@contextmanager
def private_directory() -> Iterator[Path]:
    """Create a private directory, and remove it with its contents on exit.

    Raises :class:`PrivateDirectoryError` if other users have access to the base directory. Raises
    ``OSError`` if the directory can't be created, or its contents can't be removed.
    """
    base = _base_directory()
    _ensure_private_base(base)

    directory = None
    lock = None
    try:
        for _ in range(_MAX_ATTEMPTS):
            directory = base / os.urandom(8).hex()
            lock = _create_and_lock(directory)
            if lock is not None:
                break
        else:
            raise PrivateDirectoryError(
                f"another program keeps removing the directories in {base}. {_ADVICE}"
            )
        yield directory
    finally:
        if directory is not None:
            _remove(directory)
        if lock is not None:
            os.close(lock)


def remove_abandoned_directories() -> int:
    """Remove the private directories whose process is gone, and return their number.

    Symlinks are not followed. Raises the same errors as :func:`private_directory`.
    """
    base = _base_directory()
    if not os.path.lexists(base):
        return 0
    _ensure_private_base(base)

    with os.scandir(base) as entries:
        directories = [Path(entry.path) for entry in entries if entry.is_dir(follow_symlinks=False)]
    return sum(_remove_if_abandoned(directory) for directory in directories)


def disable_core_dumps() -> None:
    """Keep a crash of this process, or of a tool that it starts, from writing secrets to disk.

    The limit is one byte and not zero. One byte is too small for any core file, and it is the only
    limit at which the kernel does not pipe the dump to a program either.
    """
    _, hard_limit = resource.getrlimit(resource.RLIMIT_CORE)
    if hard_limit != 0:
        with suppress(OSError, ValueError):
            resource.setrlimit(resource.RLIMIT_CORE, (1, hard_limit))


def _base_directory() -> Path:
    parent = os.environ.get("TMPDIR") or "/tmp"  # noqa: S108 - _ensure_private_base checks it
    return Path(parent).absolute() / f"sluiceway-{os.geteuid()}"


def _ensure_private_base(base: Path) -> None:
    """Create the base directory, or check that only this user has access to the existing one."""
    try:
        base.mkdir(mode=0o700, exist_ok=True)
    except OSError as error:
        raise PrivateDirectoryError(
            f"{base} can't be created: {error.strerror}. {_ADVICE}"
        ) from None

    status = base.lstat()
    if not stat.S_ISDIR(status.st_mode):
        problem = "is not a directory"
    elif status.st_uid != os.geteuid():
        problem = "belongs to another user"
    elif stat.S_IMODE(status.st_mode) & 0o077:
        problem = "is accessible to other users"
    else:
        return
    raise PrivateDirectoryError(f"{base} {problem}. {_ADVICE}")


def _create_and_lock(directory: Path) -> int | None:
    """Return the descriptor of the lock, or None if another run took the directory as abandoned."""
    directory.mkdir(mode=0o700)
    try:
        lock = _try_lock(directory, os.O_CREAT | os.O_EXCL)
    except FileNotFoundError:
        return None
    if lock is None:
        _remove_tree(directory)
    return lock


def _try_lock(directory: Path, open_flags: int = 0) -> int | None:
    """Return the descriptor of the lock, or None if another process has taken or removed it."""
    path = directory / _LOCK_FILE
    lock = os.open(path, os.O_RDWR | os.O_NOFOLLOW | open_flags, 0o600)
    with ExitStack() as on_failure:
        on_failure.callback(os.close, lock)
        with suppress(BlockingIOError, FileNotFoundError):
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            if os.path.samestat(os.fstat(lock), path.lstat()):
                on_failure.pop_all()
                return lock
    return None


def _remove_if_abandoned(directory: Path) -> bool:
    try:
        lock = _try_lock(directory)
    except OSError:
        # There is no lock file that can be opened. If another process has only just created the
        # directory, it will notice the removal and try another name.
        return _remove_if_empty(directory)
    if lock is None:
        return False

    try:
        return _remove(directory)
    finally:
        os.close(lock)


def _remove_if_empty(directory: Path) -> bool:
    try:
        directory.rmdir()
    except OSError:
        return False
    return True


def _remove(directory: Path) -> bool:
    """Remove the directory even if a tool made parts of it read-only, or a signal interrupts."""
    try:
        return _remove_tree(directory)
    except OSError:
        _restore_permissions(directory)
        return _remove_tree(directory)
    except BaseException:
        _remove_tree(directory)
        raise


def _remove_tree(directory: Path) -> bool:
    """Remove the contents, then the lock file, then the directory. Return False if it is gone."""
    try:
        for entry in list(directory.iterdir()):
            if entry.name != _LOCK_FILE:
                _remove_entry(entry)
        (directory / _LOCK_FILE).unlink(missing_ok=True)
        directory.rmdir()
    except FileNotFoundError:
        return False
    return True


def _remove_entry(path: Path) -> None:
    with suppress(FileNotFoundError):
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink()


def _restore_permissions(directory: Path) -> None:
    directory.chmod(0o700)
    for parent, subdirectories, _ in os.walk(directory):
        for name in subdirectories:
            path = Path(parent, name)
            if not path.is_symlink():
                path.chmod(0o700)
