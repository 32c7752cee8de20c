"""Searches a repo for stacks that need no entry in ``sluiceway.yaml``.

An adapter that implements ``FindsStacks`` names marker files, such as ``Pulumi.yaml``. The search
walks the repo, and asks the adapters about each directory that contains a marker.
"""

import os
from collections import deque
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path

from sluiceway.adapters.base import Adapter, FindsStacks, Sighting
from sluiceway.config.git_ignore import IgnoreRules
from sluiceway.config.key_types import repo_path
from sluiceway.model.order import sort_by_code_unit

AdapterLookup = Callable[[str], Adapter | None]
"""Returns the adapter of a tool, or None for an unknown tool."""

MAX_DIRECTORIES = 200_000

SKIPPED_DIRECTORIES = frozenset({".git", ".hg", ".terraform", "node_modules", "__pycache__"})
_FOREIGN_DIRECTORY_MARKERS = frozenset({".git", "pyvenv.cfg", "CACHEDIR.TAG"})
"""A directory with one of these is another repo's checkout, a virtual environment or a cache."""


@dataclass(frozen=True, slots=True)
class SearchResult:
    """A stack, or a problem, that the adapter of ``tool`` found in the directory ``path``."""

    tool: str
    path: str
    sighting: Sighting

    @property
    def id(self) -> str:
        """The stack's id. Without a name it still has the colon, so that ``path:*`` matches it."""
        return f"{self.path}:{self.sighting.name}"

    @property
    def is_stack(self) -> bool:
        return not self.sighting.problem


class Search:
    """A lazy search of one repo with the adapters of ``tools``. Results are cached."""

    def __init__(self, root: Path, tools: Iterable[str], find: AdapterLookup) -> None:
        self._root = root
        self._tools = tuple(dict.fromkeys(tools))
        self._find_adapter = find
        self._results_by_path: dict[str, list[SearchResult]] = {}
        self.reached_limit = False
        """Whether ``all_results`` stopped after ``MAX_DIRECTORIES``."""

    @cached_property
    def all_results(self) -> list[SearchResult]:
        """The results of the whole repo, sorted by id."""
        markers = {name for finder in self._finders.values() for name in finder.marks}
        if not markers:
            return []

        results: list[SearchResult] = []
        for count, (path, names) in enumerate(walk_directories(self._root)):
            if count >= MAX_DIRECTORIES:
                self.reached_limit = True
                break
            if not markers.isdisjoint(names):
                results += self.search_directory(path)
        return sort_by_code_unit(results, key=lambda result: result.id)

    def find_tool(self, stack_id: str) -> str:
        """Return the tool of the stack that is found with this id, or an empty string."""
        return self._tools_by_id.get(stack_id, "")

    def search_directory(self, path: str) -> list[SearchResult]:
        """Return the results of one directory, even of one that ``all_results`` skips."""
        if path in self._results_by_path:
            return self._results_by_path[path]

        results = [
            SearchResult(tool, path, sighting)
            for tool, finder in self._finders.items()
            for sighting in finder.find(path, self._root)
        ]
        if results and not _is_valid_stack_path(path):
            results = [_reject_directory_name(results[0])]
        self._results_by_path[path] = results
        return results

    @cached_property
    def _tools_by_id(self) -> dict[str, str]:
        return {result.id: result.tool for result in self.all_results if result.is_stack}

    @cached_property
    def _finders(self) -> dict[str, FindsStacks]:
        finders = {}
        for tool in self._tools:
            adapter: object = self._find_adapter(tool)
            if isinstance(adapter, FindsStacks):
                finders[tool] = adapter
        return finders


def _is_valid_stack_path(path: str) -> bool:
    try:
        return repo_path(path) == path
    except ValueError:
        return False


def _reject_directory_name(result: SearchResult) -> SearchResult:
    problem = (
        "is in a directory whose name can't be part of an id, so it has no row: "
        "rename the directory"
    )
    return replace(result, sighting=Sighting("", result.sighting.file, problem, harmless=True))


def walk_directories(root: Path, start: str = ".") -> Iterator[tuple[str, Collection[str]]]:
    """Yield ``start`` and each directory below it with its names, without following links.

    Dependencies, caches and whatever git ignores are skipped, because another checkout of the repo
    would not have the stacks in them.
    """
    start_prefix = ""
    start_rules = IgnoreRules()
    for name in Path(start).parts:
        start_rules = start_rules.with_file(root, start_prefix)
        start_prefix += f"{name}/"

    queue = deque([(start_prefix, start_rules)])
    while queue:
        prefix, rules = queue.popleft()
        try:
            with os.scandir(f"{root}/{prefix}") as listing:
                entries = {entry.name: entry for entry in listing}
            subdirectories = [
                name for name, entry in entries.items() if entry.is_dir(follow_symlinks=False)
            ]
        except OSError:
            continue
        if prefix != start_prefix and not _FOREIGN_DIRECTORY_MARKERS.isdisjoint(entries):
            continue

        yield prefix.removesuffix("/") or ".", entries

        if subdirectories and ".gitignore" in entries:
            rules = rules.with_file(root, prefix)
        for name in sorted(subdirectories):
            if name not in SKIPPED_DIRECTORIES and not rules.ignores(prefix + name):
                queue.append((f"{prefix}{name}/", rules))
