"""Walks a repository in search of stacks, skipping directories that hold third-party code."""

import os
from collections.abc import Iterator
from pathlib import Path

MAX_DIRECTORIES = 20_000
"""The walk stops here, because guessing stacks in a larger repo would take too long."""

_SKIPPED_DIRECTORIES = {"node_modules", "__pycache__", "testdata"}

# Go and Composer write these files into their vendor directory.
_PACKAGE_MANAGER_FILES = {"modules.txt", "autoload.php"}


def walk_source_directories(
    root: Path, *, vendored: bool = False
) -> Iterator[tuple[str, list[str]]]:
    """Yield the relative path and the sorted file names of each directory, starting with ``.``.

    Symlinks and hidden directories are skipped. So is ``vendor``, unless ``vendored`` is set and
    no package manager created it.
    """
    for index, (directory, subdirectory_names, file_names) in enumerate(os.walk(root)):
        if index >= MAX_DIRECTORIES:
            return

        is_vendor = index > 0 and Path(directory).name == "vendor"
        if is_vendor and (not vendored or _PACKAGE_MANAGER_FILES.intersection(file_names)):
            subdirectory_names.clear()
            continue

        subdirectory_names[:] = sorted(
            name
            for name in subdirectory_names
            if not name.startswith(".") and name not in _SKIPPED_DIRECTORIES
        )
        yield Path(directory).relative_to(root).as_posix(), sorted(file_names)
