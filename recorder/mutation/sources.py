"""Finds the Python files in which bugs are planted."""

import ast
import os
import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Final

from recorder.yaml_lines import ScenarioError
from sluiceway import adapters
from sluiceway.adapters.base import Adapter
from sluiceway.adapters.registry import BUILT_IN

_PATH_WITH_LINES: Final = re.compile(r"(.+):(\d+)(?:-(\d+))?")
_ALL_LINES: Final = range(sys.maxsize)


@dataclass(frozen=True)
class Source:
    """A module. It is read once, so an edit during a run doesn't shift the report's lines."""

    path: Path

    @cached_property
    def package_root(self) -> Path:
        """The module's top-level package, or the module itself if it is in none."""
        root = self.path
        while (root.parent / "__init__.py").is_file():
            root = root.parent
        return root

    @cached_property
    def module(self) -> str:
        """The module's dotted name."""
        parts = self.path.relative_to(self.package_root.parent).with_suffix("").parts
        return ".".join(parts).removesuffix(".__init__")

    @cached_property
    def text(self) -> bytes:
        return self.path.read_bytes()

    @cached_property
    def tree(self) -> ast.Module:
        """The parsed module. Only child processes change it."""
        return ast.parse(self.text, str(self.path))

    @cached_property
    def label(self) -> str:
        """The path as a report prints it."""
        if self.path.is_relative_to(Path.cwd()):
            return os.path.relpath(self.path)
        return str(self.path)


class Sources:
    """The modules of some tools' adapters, and any others that the user names."""

    def __init__(self, adapters_by_tool: Mapping[str, Adapter]) -> None:
        self._sources_by_path: dict[Path, Source] = {}
        roots = {_find_adapter_root(tool, adapter) for tool, adapter in adapters_by_tool.items()}
        self._adapter_roots = sorted(roots)
        self.adapter_sources: list[Source] = []
        for root in self._adapter_roots:
            self.adapter_sources += self._load(root)

    def select(self, paths: Sequence[str], excluded: Sequence[str]) -> dict[Source, list[range]]:
        """Return the modules at ``paths`` with their selected lines, or else all adapters."""
        selection: dict[Source, list[range]] = {}
        if not paths:
            selection = {source: [_ALL_LINES] for source in self.adapter_sources}
        for argument in paths:
            path, lines = _split_line_range(argument)
            for source in self._load_argument(path):
                selection.setdefault(source, []).append(lines)

        for path in excluded:
            for source in self._load_argument(path):
                selection.pop(source, None)
        return selection

    def group_name(self, source: Source) -> str:
        """Return the directory under which a report counts ``source``, such as its adapter's."""
        directory = source.path.parent
        for root in self._adapter_roots:
            if directory.is_relative_to(root):
                first_level = directory.relative_to(root).parts[:1]
                return Source(root.joinpath(*first_level)).label
        return Source(directory).label

    def _load_argument(self, path: str) -> list[Source]:
        sources = list(self._load(Path(path).resolve()))
        if not sources:
            raise ScenarioError(f"{path} is no Python file, and no directory with one")
        return sources

    def _load(self, path: Path) -> Iterator[Source]:
        files = sorted(path.rglob("*.py")) if path.is_dir() else [path]
        for file in files:
            if file.suffix == ".py" and file.is_file():
                yield self._sources_by_path.setdefault(file, Source(file))


def _split_line_range(argument: str) -> tuple[str, range]:
    """Split ``FILE``, ``FILE:10`` or ``FILE:10-20`` into the path and its lines."""
    match = _PATH_WITH_LINES.fullmatch(argument)
    if match is None:
        return argument, _ALL_LINES
    path, first_line, last_line = match.groups()
    return path, range(int(first_line), int(last_line or first_line) + 1)


def _find_adapter_root(tool: str, adapter: Adapter) -> Path:
    if tool in BUILT_IN:
        return Path(adapters.__file__).resolve().parent
    adapter_file = sys.modules[type(adapter).__module__].__file__
    return Source(Path(str(adapter_file)).resolve()).package_root
