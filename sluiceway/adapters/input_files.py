"""Lists and digests the files that a stack is made from, so that an approval can cover them.

Two jobs must agree on the list. A job drops files of its own into the checkout (reports, credentials, old plans), so
git decides what belongs to the code.
"""

import hashlib
import os
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.exits import succeeded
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

_OTHER_REPOSITORY = ("GIT_DIR", "GIT_INDEX_FILE", "GIT_WORK_TREE")
"""Variables that point git away from the checkout, as it does itself for a hook."""
_MOST_PATHSPECS = 200
"""Git compares each with each file, and a command line has a limit."""


def tracked_files(place: Workplace, directories: Iterable[Path]) -> set[Path] | None:
    """Return the files below ``directories`` that git tracks, or None if git can't tell.

    Paths are real up to their last part. A tracked link to a directory adds the tracked files of that directory.
    """
    top = find_checkout_top(place.directory)
    if top is None:
        return None
    files: set[Path] = set()
    listed: set[Path] = set()
    pending = {real_path(directory) for directory in directories}
    while pending := {directory for directory in pending - listed if directory.is_relative_to(top)}:
        paths = _list_index(place, top, pending)
        if paths is None:
            return None
        listed |= pending
        files.update(paths)
        pending = {real_path(path) for path in paths if os.path.isdir(path) and path.is_symlink()}  # noqa: PTH112
    return files


def _list_index(place: Workplace, top: Path, directories: set[Path]) -> list[Path] | None:
    options = ("-c", f"safe.directory={top}", "-c", "core.fsmonitor=false", "--literal-pathspecs")
    outermost = (
        directory for directory in directories if directories.isdisjoint(directory.parents)
    )
    pathspecs = sorted(directory.relative_to(top).as_posix() for directory in outermost)
    pathspecs = (
        pathspecs if len(pathspecs) <= _MOST_PATHSPECS else [os.path.commonpath(pathspecs) or "."]
    )
    argv = ("git", *options, "ls-files", "-z", "--recurse-submodules", "--", *pathspecs)
    outcome = place.runner.run(Command(argv, top, without=_OTHER_REPOSITORY, tried=True))
    # A replay whose files lie inside some other checkout has no recorded answer.
    is_unrecorded = outcome.replayed and top != real_path(place.root)
    if not succeeded(outcome) or is_unrecorded:
        return None
    paths = (top / os.fsdecode(name) for name in outcome.stdout.split(b"\0") if name)
    return [
        path for path in paths if path in directories or not directories.isdisjoint(path.parents)
    ]


def walk_files(
    top: Path, skips: Callable[[Path], bool] = lambda _directory: False
) -> Iterator[Path]:
    """Yield every file below ``top``, except in directories that ``skips`` rejects. Links are followed, each once."""
    visited = {real_path(top)}
    for parent, subdirectories, names in os.walk(top, followlinks=True):
        entered = []
        for name in sorted(subdirectories):
            directory = Path(parent, name)
            if (
                name != ".git"
                and not skips(directory)
                and (target := real_path(directory)) not in visited
            ):
                visited.add(target)
                entered.append(name)
        subdirectories[:] = entered
        yield from (Path(parent, name) for name in sorted(names))


def digest_of_files(files: Iterable[Path], base: Path) -> str:
    """Return a digest of the contents of ``files`` and of their names relative to ``base``.

    A file that is missing from the working tree counts as if it were not listed.
    """
    digest = hashlib.sha256()
    for name, file in sorted({os.path.relpath(file, base): file for file in files}.items()):
        if content := _content_digest(file):
            digest.update(ascii((name, content)).encode())
    return digest.hexdigest()


def _content_digest(file: Path) -> str:
    if os.path.isfile(file):  # noqa: PTH113 - Path's own raises for a name that is too long
        try:
            with file.open("rb") as stream:
                return hashlib.file_digest(stream, "sha256").hexdigest()
        except OSError:
            return "unreadable"
    return f"link to {file.readlink()}" if os.path.islink(file) else ""  # noqa: PTH114
