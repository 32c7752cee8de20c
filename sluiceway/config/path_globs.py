"""Finds the directories that match a ``path`` with ``*``."""

import os
from collections.abc import Iterable, Iterator, Mapping
from itertools import islice
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import FindsStacks, RecognisesDirectories
from sluiceway.config.key_types import reject_partial_double_star
from sluiceway.config.search import (
    MAX_DIRECTORIES,
    SKIPPED_DIRECTORIES,
    AdapterLookup,
    Search,
    walk_directories,
)
from sluiceway.model.globs import glob_matches
from sluiceway.model.order import sorted_unique
from sluiceway.repo_files import is_inside


class DirectoryMatcher:
    """Matches path globs in one repo. It caches them, since each target has the same glob."""

    def __init__(self, root: Path, search: Search, find: AdapterLookup) -> None:
        self._root = root
        self._search = search
        self._find_adapter = find
        self._matches: dict[str, tuple[str, ...]] = {}
        self._recognisers: dict[str, RecognisesDirectories] = {}

    def is_glob(self, path: str) -> bool:
        """Check for a ``*``, unless a file or directory has exactly this name."""
        return "*" in path and not os.path.lexists(self._root / path)

    def match(self, glob: str) -> tuple[str, ...]:
        """Return the directories that match, sorted. Raise ``ValueError`` for the user."""
        if glob not in self._matches:
            self._matches[glob] = sorted_unique(self._find_matches(glob))
        return self._matches[glob]

    def is_stack_directory(self, path: str, tool: Any, options: Any) -> bool:
        """Check whether a directory has something for ``tool``. The keys may be invalid."""
        if not isinstance(tool, str):
            return any(result.is_stack for result in self._search.search_directory(path))
        if tool not in self._recognisers:
            self._recognisers[tool] = _choose_recogniser(self._find_adapter(tool))

        options = options if isinstance(options, dict) else {}
        try:
            return self._recognisers[tool].is_stack_directory(self._root / path, options)
        except OSError:
            # The check of the stack's files then says what is wrong.
            return True

    def _find_matches(self, glob: str) -> Iterable[str]:
        reject_partial_double_star(glob)
        segments = glob.split("/")

        paths = {"."}
        for index, segment in enumerate(segments):
            is_last = index == len(segments) - 1
            parents, paths = paths, set()
            for parent in parents:
                matches = self._match_segment(parent, segment, is_last=is_last)
                paths.update(islice(matches, MAX_DIRECTORIES + 1))
                if len(paths) > MAX_DIRECTORIES:
                    raise ValueError(f"passes more than {MAX_DIRECTORIES:,} directories: narrow it")
        return paths

    def _match_segment(self, parent: str, segment: str, *, is_last: bool) -> Iterator[str]:
        """Yield the directories that one segment of a glob leads to from ``parent``."""
        if not is_inside(self._root / parent, self._root):
            return
        prefix = "" if parent == "." else f"{parent}/"

        if segment == "**":
            # As in every glob, a trailing `**` means only what is below the directory.
            for path, _names in walk_directories(self._root, parent):
                if path == parent:
                    is_match = not is_last
                else:
                    is_match = not _is_hidden(path.removeprefix(prefix))
                if is_match:
                    yield path
            return

        has_wildcard = "*" in segment or "?" in segment
        names = self._list_matching_names(parent, segment) if has_wildcard else [segment]
        for name in names:
            if os.path.isdir(self._root / parent / name):  # noqa: PTH112 - Path's method can raise
                yield prefix + name

    def _list_matching_names(self, parent: str, segment: str) -> list[str]:
        try:
            names = [path.name for path in (self._root / parent).iterdir()]
        except OSError as error:
            raise ValueError(
                f"passes a directory that can't be read ({error.strerror}): check its permissions"
            ) from None
        return [
            name
            for name in names
            if glob_matches(segment, name)
            and name not in SKIPPED_DIRECTORIES
            and (segment.startswith(".") or not name.startswith("."))
        ]


class _DefaultRecogniser:
    """Accepts a directory with one of ``marks``. Without marks, any visible file is enough."""

    def __init__(self, marks: Iterable[str]) -> None:
        self._marks = tuple(marks)

    def is_stack_directory(self, directory: Path, options: Mapping[str, Any]) -> bool:  # noqa: ARG002
        if self._marks:
            return any((directory / mark).is_file() for mark in self._marks)
        return any(path.is_file() and not path.name.startswith(".") for path in directory.iterdir())


def _is_hidden(path: str) -> bool:
    return any(name.startswith(".") for name in path.split("/"))


def _choose_recogniser(adapter: object) -> RecognisesDirectories:
    if isinstance(adapter, RecognisesDirectories):
        return adapter
    return _DefaultRecogniser(adapter.marks if isinstance(adapter, FindsStacks) else ())
