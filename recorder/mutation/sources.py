"""The Python files that bugs are planted in."""

import ast
import os
import re
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Final

from recorder.yaml_lines import ScenarioError
from sluiceway import adapters
from sluiceway.adapters.base import Adapter
from sluiceway.adapters.registry import BUILT_IN

_PATH_WITH_LINES: Final = re.compile(r"(.+):(\d+)(?:-(\d+))?")


@dataclass(frozen=True)
class Source:
    """One module. It is read once, so an edit during a run does not shift the lines of the report."""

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
        """The name that imports it."""
        parts = self.path.relative_to(self.package_root.parent).with_suffix("").parts
        return ".".join(parts).removesuffix(".__init__")

    @cached_property
    def text(self) -> bytes:
        """The file's content."""
        return self.path.read_bytes()

    @cached_property
    def tree(self) -> ast.Module:
        """The parsed module. Only child processes change it."""
        return ast.parse(self.text, str(self.path))

    @cached_property
    def label(self) -> str:
        """The path as a report prints it."""
        return (
            os.path.relpath(self.path) if self.path.is_relative_to(Path.cwd()) else str(self.path)
        )


class Sources:
    """The modules of the adapters of some tools, and any other that was asked for."""

    def __init__(self, adapters_by_tool: Mapping[str, Adapter]) -> None:
        self._by_path: dict[Path, Source] = {}
        self.roots = sorted(
            {self._root_of(tool, adapter) for tool, adapter in adapters_by_tool.items()}
        )
        """The directories that hold the adapters."""
        self.of_adapters = [source for root in self.roots for source in self._below(root)]

    def select(self, paths: Sequence[str], excluded: Sequence[str]) -> dict[Source, list[range]]:
        """Return the modules at ``paths``, by default the adapters', each with its chosen lines."""
        every_line = range(sys.maxsize)
        selected: dict[Source, list[range]] = (
            {} if paths else {source: [every_line] for source in self.of_adapters}
        )
        for text in paths:
            match = _PATH_WITH_LINES.fullmatch(text)
            lines = range(int(match[2]), int(match[3] or match[2]) + 1) if match else every_line
            for source in self._named(match[1] if match else text):
                selected.setdefault(source, []).append(lines)
        left_out = {source for text in excluded for source in self._named(text)}
        return {source: lines for source, lines in selected.items() if source not in left_out}

    def group_of(self, source: Source) -> str:
        """Return the heading that ``source`` is counted under: its directory, at most one below the adapters' own."""
        root = next(
            (root for root in self.roots if source.path.parent.is_relative_to(root)),
            source.path.parent,
        )
        directory = root.joinpath(*source.path.parent.relative_to(root).parts[:1])
        return Source(directory).label

    def _named(self, text: str) -> list[Source]:
        sources = list(self._below(Path(text).resolve()))
        if not sources:
            raise ScenarioError(f"{text} is no Python file, and no directory with one")
        return sources

    def _below(self, path: Path) -> Iterator[Source]:
        files: Iterable[Path] = sorted(path.rglob("*.py")) if path.is_dir() else [path]
        for file in files:
            if file.suffix == ".py" and file.is_file():
                yield self._by_path.setdefault(file, Source(file))

    @staticmethod
    def _root_of(tool: str, adapter: Adapter) -> Path:
        if tool in BUILT_IN:
            return Path(adapters.__file__).resolve().parent
        return Source(
            Path(str(sys.modules[type(adapter).__module__].__file__)).resolve()
        ).package_root
