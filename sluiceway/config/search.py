"""Searches a repo for the stacks that need no entry, by asking the adapters that find theirs. Starts no tool."""

import os
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from sluiceway.adapters.base import Adapter, FindsStacks, Sighting
from sluiceway.config.git_ignore import Rules
from sluiceway.config.keys import repo_path
from sluiceway.model.order import sort_by_code_unit

MOST = 200_000
"""Directories that are searched, at most."""

_NEVER = frozenset({".git", ".hg", ".terraform", "node_modules", "__pycache__"})
_NOT_OURS = frozenset({".git", "pyvenv.cfg", "CACHEDIR.TAG"})
"""What marks a directory as another repo's checkout, a virtual environment, or a cache."""


@dataclass(frozen=True, slots=True)
class Found:
    """What the adapter of ``tool`` saw in the directory ``path``."""

    tool: str
    path: str
    seen: Sighting

    @property
    def id(self) -> str:
        """The id that it has as a stack. That of a whole project ends in its colon, so that ``path:*`` matches it."""
        return f"{self.path}:{self.seen.name}"

    @property
    def is_stack(self) -> bool:
        """Whether it is a stack, and does not just look like one."""
        return not self.seen.problem


class Search:
    """The search of one repo with the adapters of ``tools``. Nothing is looked at until it is asked for, or twice."""

    def __init__(
        self, root: Path, tools: Iterable[str], find: Callable[[str], Adapter | None]
    ) -> None:
        self._root, self._tools, self._find = root, tuple(dict.fromkeys(tools)), find
        self._seen: dict[str, list[Found]] = {}
        self.gave_up = False
        """Whether :attr:`everywhere` ended after :data:`MOST` directories."""

    @cached_property
    def _finders(self) -> dict[str, FindsStacks]:
        adapters: dict[str, object] = {tool: self._find(tool) for tool in self._tools}
        return {
            tool: adapter for tool, adapter in adapters.items() if isinstance(adapter, FindsStacks)
        }

    def at(self, path: str) -> list[Found]:
        """Return what is in the directory ``path``, also where :attr:`everywhere` does not look."""
        if path not in self._seen:
            seen = (
                Found(tool, path, it)
                for tool, one in self._finders.items()
                for it in one.find(path, self._root)
            )
            self._seen[path] = (
                [*seen] if _is_written_plainly(path) else [*map(_without_id, seen)][:1]
            )
        return self._seen[path]

    @cached_property
    def everywhere(self) -> list[Found]:
        """All that is in the repo's own directories, by id."""
        marks = {name for finder in self._finders.values() for name in finder.marks}
        found: list[Found] = []
        for count, (path, names) in enumerate(_directories(self._root) if marks else ()):
            if count >= MOST:
                self.gave_up = True
                break
            if not marks.isdisjoint(names):
                found += self.at(path)
        return sort_by_code_unit(found, key=lambda it: it.id)


def _is_written_plainly(path: str) -> bool:
    with suppress(ValueError):
        return repo_path(path) == path
    return False


def _without_id(found: Found) -> Found:
    problem = "lies in a directory whose name can't be part of an id, so it has no row: rename the directory"
    return Found(found.tool, found.path, Sighting("", found.seen.file, problem, harmless=True))


def _directories(root: Path) -> Iterator[tuple[str, dict[str, os.DirEntry[str]]]]:
    """Yield each directory with its entries by name, the upper ones first; no link is followed.

    Left out is what holds other people's code or copies of ours: a checkout elsewhere would not have those stacks.
    """
    level = [("", Rules())]
    while level:
        below: list[tuple[str, Rules]] = []
        for prefix, above in level:
            try:
                with os.scandir(f"{root}/{prefix}") as listing:
                    entries = {entry.name: entry for entry in listing}
                folders = [
                    name for name, entry in entries.items() if entry.is_dir(follow_symlinks=False)
                ]
            except OSError:
                continue
            if prefix and not _NOT_OURS.isdisjoint(entries):
                continue
            yield prefix[:-1] or ".", entries
            rules = above.with_file(root, prefix) if folders and ".gitignore" in entries else above
            paths = (f"{prefix}{name}" for name in sorted(folders) if name not in _NEVER)
            below += [(f"{path}/", rules) for path in paths if not rules.ignore(path)]
        level = below
