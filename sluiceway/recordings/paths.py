"""Private paths and the placeholders that stand for them: ``<set>``, ``<prune>``, ``<root>``, ``<tmp>``."""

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
    """The private paths of one command, both ways.

    ``named`` maps a command's own placeholders to paths (``{"<set>": "/…/manifests.yaml"}``); anything else under
    ``private`` is ``<tmp>/…``, under ``root`` ``<root>/…``. A link's target is known by the same placeholder.
    A private copy is written as what ``originals`` say it is a copy of.
    """

    def __init__(
        self,
        root: Path,
        private: Path,
        named: Mapping[str, str],
        originals: Mapping[str, str] | None = None,
    ) -> None:
        self._originals = originals or {}
        self.paths = {**named, ROOT: str(root), TMP: str(private)}
        self._placeholders = dict(_spellings(self.paths))
        self._written = re.compile("|".join(map(re.escape, self.paths)))

    def hide(self, text: str) -> str:
        """Return ``text`` with a placeholder for each private path."""
        text = replace_private_copies(text, self._originals)
        # The paths are random, so a pattern of them would have to be compiled for each command.
        occurrences = sorted(
            (start, -len(path), path)  # the longest path wins among those with the same start
            for path in self._placeholders
            if path in text
            for start in _starts_of(path, text)
        )
        pieces, position = [], 0
        for start, _, path in occurrences:
            if start >= position:
                pieces += [text[position:start], self._placeholders[path]]
                position = start + len(path)
        return "".join(pieces) + text[position:]

    def fill(self, text: str) -> str:
        """Return ``text`` with the private path for each placeholder."""
        return self._written.sub(lambda found: self.paths[found[0]], text)

    def holds_placeholder(self, text: str) -> bool:
        """Tell whether ``text`` holds a placeholder's own spelling, so that it could not be filled in again."""
        return self._written.search(text) is not None


def _starts_of(path: str, text: str) -> Iterator[int]:
    """Yield each offset of ``path`` in ``text``. ``/tmp/a`` does not occur in ``/tmp/ab``."""
    start = text.find(path)
    while start >= 0:
        if not _NAME_CHARACTER.match(text, start + len(path)):
            yield start
        start = text.find(path, start + 1)


def _spellings(paths: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    for placeholder, path in paths.items():
        yield _real_path(path), placeholder
        yield path, placeholder


def _real_path(path: str) -> str:
    """Resolve symlinks. The commands of a stack share a few directories, so those are cached."""
    if not path.startswith("/") or os.path.islink(path):  # noqa: PTH114
        return os.path.realpath(path)
    directory, _, name = path.rpartition("/")
    return os.path.normpath(f"{_real_directory(directory or '/').removesuffix('/')}/{name}")


_real_directory = lru_cache(maxsize=32)(os.path.realpath)
