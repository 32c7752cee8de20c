"""Asks git which files a checkout tracks, and what they hold.

A file is known by its blob id, because its bytes differ between honest checkouts: line endings are
converted, a sparse checkout lacks it, or LFS has left a pointer.
"""

import hashlib
import os
import re
from bisect import bisect_left
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path

from sluiceway.adapters.exits import succeeded
from sluiceway.processes import Command, Runner

# Unlike the methods of Path, os.path doesn't raise if a name is too long.
# ruff: noqa: PTH110, PTH113, PTH114

# These variables point git at another repository. Git sets them itself when it runs a hook.
_LOCATION_VARIABLES = ("GIT_DIR", "GIT_INDEX_FILE", "GIT_WORK_TREE")
_LIST = ("ls-files", "-z", "--stage", "-v")
_STATUS = ("status", "--porcelain", "-z", "--untracked-files=no", "--no-renames")
_MAX_ARGUMENTS = 500
_CHUNK_BYTES = 1 << 20

# `status` does not look at a file that is marked assume-unchanged or skip-worktree.
_UNWATCHED_ENTRY = re.compile(rb"\0[a-zS] [^\t]*\t([^\0]*)")
_EXECUTABLE_ENTRY = re.compile(rb"\0. 100755 [^\t]*\t([^\0]*)")
_SUBMODULE_ENTRY = re.compile(rb"\0. 160000 [^\t]*\t([^\0]*)")


@dataclass(frozen=True)
class TrackedFiles:
    """The tracked files at one moment, by their paths from the top of the checkout."""

    listing: bytes = field(default=b"", repr=False)
    """What ``git ls-files`` printed. Most previews need none of it, so it is parsed on demand."""
    current_ids: dict[str, str] = field(default_factory=dict)
    """The ids of the files that may differ from the listing."""
    reported: frozenset[str] = frozenset()
    """The files that ``git status`` reports."""

    @property
    def has_git(self) -> bool:
        return bool(self.listing)

    @cached_property
    def ids(self) -> dict[str, str]:
        """The blob id of each file, and the commit of each submodule. Empty if it is deleted."""
        return self._listed_ids | self.current_ids

    @cached_property
    def modified(self) -> set[str]:
        """The files that differ from the commit, including deleted ones."""
        listed_ids = self._listed_ids
        unreported = [path for path, id_ in self.current_ids.items() if id_ != listed_ids.get(path)]
        return {*self.reported, *unreported}

    @cached_property
    def submodules(self) -> set[str]:
        return _find_entries(_SUBMODULE_ENTRY, self.listing)

    @cached_property
    def executables(self) -> set[str]:
        return _find_entries(_EXECUTABLE_ENTRY, self.listing)

    def list_within(self, path: str) -> list[str]:
        """Return the file at ``path``, or the files below it. The top is ``.``."""
        if self.ids.get(path):
            return [path]
        paths = self._sorted_paths
        if path == ".":
            return paths
        # `0` is the character after the slash.
        below = paths[bisect_left(paths, f"{path}/") : bisect_left(paths, f"{path}0")]
        return [path, *below] if path in self.ids else below

    def find_submodule(self, path: str) -> str | None:
        """Return the submodule that has ``path`` below it."""
        return next((name for name in self.submodules if path.startswith(f"{name}/")), None)

    @cached_property
    def _sorted_paths(self) -> list[str]:
        return sorted(self.ids)

    @cached_property
    def _listed_ids(self) -> dict[str, str]:
        ids = {}
        # An entry is `H 100644 ID 0<tab>PATH`.
        for entry in os.fsdecode(self.listing).split("\0")[:-1]:
            details, _, path = entry.partition("\t")
            ids[path] = details[9:-2]
        return ids


def read_tracked_files(runner: Runner, top: Path) -> TrackedFiles:
    """Read the checkout at ``top``. If git fails or tracks nothing, ``has_git`` is false."""
    listing = _run_git(runner, top, *_LIST)
    status = _run_git(runner, top, *_STATUS, "--ignore-submodules=untracked") if listing else None
    if not listing or status is None:
        return TrackedFiles()

    # An entry is `XY PATH`.
    reported = frozenset(entry[3:] for entry in os.fsdecode(status).split("\0")[:-1])
    unwatched = _find_entries(_UNWATCHED_ENTRY, listing)
    # A sparse checkout marks the files that it leaves out.
    suspects = reported | {path for path in unwatched if os.path.lexists(top / path)}
    if not suspects:
        return TrackedFiles(listing)

    current_ids = _identify_suspects(runner, top, suspects, listing)
    return TrackedFiles() if current_ids is None else TrackedFiles(listing, current_ids, reported)


def digest_ids(ids: Iterable[tuple[str, str]]) -> str:
    """Digest pairs of a path and its content's id. A deleted file counts as not being listed."""
    text = "\0".join(sorted(f"{path}\0{id_}" for path, id_ in ids if id_))
    return hashlib.sha256(text.encode("utf-8", "surrogatepass")).hexdigest() if text else ""


def compute_blob_id(file: Path) -> str:
    """Return the id that git gives these bytes, so that committing a file moves no hash."""
    try:
        with file.open("rb") as stream:
            digest = _start_blob(os.fstat(stream.fileno()).st_size)
            while chunk := stream.read(_CHUNK_BYTES):
                digest.update(chunk)
    except OSError:
        return "unreadable"
    return digest.hexdigest()


def _start_blob(size: int) -> "hashlib._Hash":
    return hashlib.sha1(b"blob %d\0" % size)  # noqa: S324 - git chose the algorithm


def _identify_suspects(
    runner: Runner, top: Path, paths: Iterable[str], listing: bytes
) -> dict[str, str] | None:
    submodules = _find_entries(_SUBMODULE_ENTRY, listing)
    ids = {}
    regular_files = []
    for path in sorted(paths):
        if os.path.islink(top / path):
            target = os.fsencode(os.readlink(top / path))  # noqa: PTH115 - Path would normalise it
            digest = _start_blob(len(target))
            digest.update(target)
            ids[path] = digest.hexdigest()
        elif os.path.isfile(top / path):
            regular_files.append(path)
        elif path in submodules and os.path.exists(top / path / ".git"):
            files = read_tracked_files(runner, top / path)
            if not files.has_git:
                return None
            ids[path] = digest_ids(files.ids.items())
        else:
            ids[path] = ""

    for start in range(0, len(regular_files), _MAX_ARGUMENTS):
        batch = regular_files[start : start + _MAX_ARGUMENTS]
        blob_ids = (_run_git(runner, top, "hash-object", "--", *batch) or b"").decode().split()
        if len(blob_ids) != len(batch):
            return None
        ids.update(zip(batch, blob_ids, strict=True))
    return ids


def _find_entries(pattern: re.Pattern[bytes], listing: bytes) -> set[str]:
    return set(map(os.fsdecode, pattern.findall(b"\0" + listing)))


def _run_git(runner: Runner, top: Path, *arguments: str) -> bytes | None:
    settings = ("-c", f"safe.directory={top}", "-c", "core.fsmonitor=false")
    argv = ("git", "--no-optional-locks", *settings, *arguments)
    outcome = runner.run(Command(argv, top, without=_LOCATION_VARIABLES, tried=True))
    return outcome.stdout if succeeded(outcome) else None
