"""Walks a repository in search of stacks, past the directories that hold other people's code."""

import os
from collections.abc import Iterator
from pathlib import Path

_NOT_OURS = {"node_modules", "__pycache__", "testdata"}
_OF_A_PACKAGE_MANAGER = {"modules.txt", "autoload.php"}
"""What Go and Composer write into their ``vendor``."""
MOST = 20_000
"""Directories that are looked at; a repo with more is too large to guess at."""


def directories(root: Path, *, vendored: bool = False) -> Iterator[tuple[str, list[str]]]:
    """Yield each directory below ``root``, ``.`` first, with the names of its files, sorted; no link is followed.

    With ``vendored`` also those of a ``vendor`` that no package manager made.
    """
    for count, (at, folders, names) in enumerate(os.walk(root)):
        if count >= MOST:
            return
        if (
            count
            and Path(at).name == "vendor"
            and (not vendored or _OF_A_PACKAGE_MANAGER.intersection(names))
        ):
            folders.clear()
            continue
        folders[:] = sorted(
            name for name in folders if not name.startswith(".") and name not in _NOT_OURS
        )
        yield Path(at).relative_to(root).as_posix(), sorted(names)
