"""Translates between local paths and the placeholders that a recording has in their place.

Temporary directories differ from run to run. A recording therefore has ``<root>`` for the
repository, ``<tmp>`` for the stack's private directory, and any names that a command declares, such
as ``<set>``.
"""

import os
import re
from collections.abc import Iterator, Mapping
from functools import lru_cache
from pathlib import Path

from sluiceway.processes.protocol import replace_private_copies

ROOT = "<root>"
TMP = "<tmp>"

_NAME_CHARACTER = re.compile(r"[\w-]")


class PathPlaceholders:
    """The placeholders of one command. ``named`` and ``originals`` are as in ``Command``."""

    def __init__(
        self,
        root: Path,
        private: Path,
        named: Mapping[str, str],
        originals: Mapping[str, str] | None = None,
    ) -> None:
        self._originals = originals or {}
        self.paths = {**named, ROOT: str(root), TMP: str(private)}
        """The local path of each placeholder."""
        self._placeholder_pattern = _compile_alternatives(tuple(self.paths))

        # A tool may print a path with its symlinks resolved.
        self._placeholders_by_path: dict[str, str] = {}
        for placeholder, path in self.paths.items():
            self._placeholders_by_path[_resolve_symlinks(path)] = placeholder
            self._placeholders_by_path[path] = placeholder

    def hide(self, text: str) -> str:
        """Replace each local path with its placeholder."""
        text = replace_private_copies(text, self._originals)

        # This uses no regex because the paths are random, and each command would compile its own.
        # The sort order lets the longest path win among those with the same start.
        occurrences = sorted(
            (start, -len(path), path)
            for path in self._placeholders_by_path
            if path in text
            for start in _find_occurrences(path, text)
        )

        pieces = []
        position = 0
        for start, _, path in occurrences:
            if start >= position:
                pieces += [text[position:start], self._placeholders_by_path[path]]
                position = start + len(path)
        return "".join(pieces) + text[position:]

    def fill(self, text: str) -> str:
        """Replace each placeholder with its local path."""
        return self._placeholder_pattern.sub(lambda match: self.paths[match[0]], text)

    def contains_placeholder(self, text: str) -> bool:
        """Check for a literal placeholder, with which :meth:`fill` could not undo :meth:`hide`."""
        return self._placeholder_pattern.search(text) is not None


@lru_cache(maxsize=64)
def _compile_alternatives(strings: tuple[str, ...]) -> re.Pattern[str]:
    return re.compile("|".join(map(re.escape, strings)))


def _find_occurrences(path: str, text: str) -> Iterator[int]:
    """Yield each offset of ``path`` in ``text``. ``/tmp/a`` does not occur in ``/tmp/ab``."""
    start = text.find(path)
    while start >= 0:
        if not _NAME_CHARACTER.match(text, start + len(path)):
            yield start
        start = text.find(path, start + 1)


@lru_cache(maxsize=64)
def _resolve_symlinks(path: str) -> str:
    """Do as ``os.path.realpath``, with a cache for the few paths that all commands share."""
    if not path.startswith("/") or os.path.islink(path):  # noqa: PTH114 - no Path is needed
        return os.path.realpath(path)
    directory, _, name = path.rpartition("/")
    resolved_directory = _resolve_directory(directory or "/").removesuffix("/")
    return os.path.normpath(f"{resolved_directory}/{name}")


_resolve_directory = lru_cache(maxsize=32)(os.path.realpath)
