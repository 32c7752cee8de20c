"""Lists and digests the files that a stack is made from, so that an approval can cover them.

The job that previews and the job that deploys must get the same list. Jobs drop files of their own
into the checkout, such as reports and credentials, so git decides what belongs to the code.
"""

import hashlib
import os
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.private_files import file_sha256
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.reasons import Reason
from sluiceway.processes import Command
from sluiceway.repo_files import real_path

FILES_CHANGED = Reason(
    "tool-error",
    "A file that the approval covers changed after this preview, so nothing was applied",
    "Preview again, and approve what it shows.",
    detail="set-changed",
)

# These variables point git at another repository. Git sets them itself when it runs a hook.
_GIT_LOCATION_VARIABLES = ("GIT_DIR", "GIT_INDEX_FILE", "GIT_WORK_TREE")

# Git compares every pathspec with every file, and a command line has a maximum length.
_MAX_PATHSPECS = 200


def list_tracked_files(workplace: Workplace, directories: Iterable[Path]) -> set[Path] | None:
    """Return the files below ``directories`` that git tracks, or None if git can't list them.

    Symlinks are resolved in all but the last part of each path. A tracked symlink to a directory
    adds the tracked files of that directory.
    """
    checkout = find_checkout_top(workplace.directory)
    if checkout is None:
        return None

    files: set[Path] = set()
    listed: set[Path] = set()
    pending = {real_path(directory) for directory in directories}
    while True:
        batch = {directory for directory in pending - listed if directory.is_relative_to(checkout)}
        if not batch:
            return files
        paths = _run_ls_files(workplace, checkout, batch)
        if paths is None:
            return None
        listed |= batch
        files.update(paths)
        pending = {real_path(path) for path in paths if _is_link_to_directory(path)}


def _run_ls_files(
    workplace: Workplace, checkout: Path, directories: set[Path]
) -> list[Path] | None:
    git = ("git", "-c", f"safe.directory={checkout}", "-c", "core.fsmonitor=false")
    ls_files = ("--literal-pathspecs", "ls-files", "-z", "--recurse-submodules")
    argv = (*git, *ls_files, "--", *_pathspecs(checkout, directories))
    command = Command(argv, checkout, without=_GIT_LOCATION_VARIABLES, tried=True)
    outcome = workplace.runner.run(command)
    # A replay whose files are inside some other checkout has no recorded answer.
    is_unrecorded = outcome.replayed and checkout != real_path(workplace.root)
    if not succeeded(outcome) or is_unrecorded:
        return None

    # A merged pathspec also matches files outside of the requested directories.
    paths = []
    for name in outcome.stdout.split(b"\0"):
        path = checkout / os.fsdecode(name)
        if name and (path in directories or _is_below_any(path, directories)):
            paths.append(path)
    return paths


def _pathspecs(checkout: Path, directories: set[Path]) -> list[str]:
    """Return the outermost directories, or their common parent if there are too many."""
    pathspecs = sorted(
        directory.relative_to(checkout).as_posix()
        for directory in directories
        if not _is_below_any(directory, directories)
    )
    if len(pathspecs) > _MAX_PATHSPECS:
        return [os.path.commonpath(pathspecs) or "."]
    return pathspecs


def _is_below_any(path: Path, directories: set[Path]) -> bool:
    return not directories.isdisjoint(path.parents)


def _is_link_to_directory(path: Path) -> bool:
    # Unlike the methods of Path, os.path doesn't raise if a name is too long.
    return os.path.isdir(path) and path.is_symlink()  # noqa: PTH112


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
