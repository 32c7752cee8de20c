"""Reads a chart's metadata, and follows its dependencies to other charts in the repo."""

import os
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.helm.chart.yaml_files import UnreadableFile, read_mapping
from sluiceway.adapters.helm.target import is_local_chart
from sluiceway.adapters.kubernetes.objects import as_list, as_mapping, as_string
from sluiceway.model.stacks import Stack
from sluiceway.model.trees import Float
from sluiceway.repo_files import relative_to_root

CHART_FILE = "Chart.yaml"
LOCK_FILE = "Chart.lock"

# A chart with `apiVersion: v1` lists its dependencies in these files. Helm v3.18.0 and v4.3.0 read
# them in a newer chart too, and then prefer them.
REQUIREMENTS_FILE = "requirements.yaml"
REQUIREMENTS_LOCK_FILE = "requirements.lock"

LOCAL_PREFIX = "file://"


@dataclass(frozen=True, slots=True)
class Dependency:
    """An entry in a chart's list of dependencies, or in its lock file."""

    name: str
    version: str
    repository: str
    """Empty if the dependency is only in the chart's ``charts`` directory."""

    @property
    def is_remote(self) -> bool:
        return bool(self.repository) and not self.repository.startswith(LOCAL_PREFIX)

    def local_path(self, chart_directory: Path) -> Path | None:
        """Resolve a ``file://`` repository. Helm normalises the path before it follows any link."""
        if not self.repository.startswith(LOCAL_PREFIX):
            return None
        return chart_directory / os.path.normpath(self.repository.removeprefix(LOCAL_PREFIX))


@dataclass(frozen=True, slots=True)
class Chart:
    """A chart inside the repo."""

    path: str
    """The chart's directory, relative to the root and with all links resolved."""
    name: str
    lists_dependencies: bool
    needs: tuple[str, ...] = ()
    """The paths of the local charts that it depends on."""
    level: int = 1
    """One more than the highest level among ``needs``."""


def find_stack_charts(stack: Stack, root: Path) -> dict[str, Chart]:
    """Return the stack's chart and its local dependencies, or nothing if the chart is remote."""
    chart = str(stack.options.get("chart", ""))
    return find_charts(root / stack.path / chart, root) if is_local_chart(chart) else {}


def find_charts(directory: Path, root: Path) -> dict[str, Chart]:
    """Return a chart and all local charts that it needs, by path, with dependencies first.

    A dependency is skipped if it is unreadable, is outside the repo or would close a cycle. Helm
    handles those itself.
    """
    finished: dict[str, Chart] = {}
    started: dict[str, Chart] = {}

    # This is a depth-first search that visits each chart before and after its dependencies. It
    # doesn't recurse, because a chain of charts can be longer than Python's recursion limit.
    pending = [(relative_to_root(directory, root), False)]
    while pending:
        path, is_second_visit = pending.pop()
        if path is None or path in finished:
            continue

        if is_second_visit:
            needs = tuple(need for need in started[path].needs if need in finished)
            level = 1 + max((finished[need].level for need in needs), default=0)
            finished[path] = replace(started[path], needs=needs, level=level)
        elif path not in started and (chart := _read_chart(path, root)):
            started[path] = chart
            pending.append((path, True))
            pending += [(need, False) for need in reversed(chart.needs)]
    return finished


def _read_chart(path: str, root: Path) -> Chart | None:
    directory = root / path
    metadata = read_metadata(directory, root)
    if isinstance(metadata, UnreadableFile):
        return None

    dependencies = _parse_dependencies(read_mapping(directory / REQUIREMENTS_FILE, root), metadata)
    local_paths = filter(None, (dependency.local_path(directory) for dependency in dependencies))
    needs = filter(None, (relative_to_root(local_path, root) for local_path in local_paths))
    return Chart(
        path=path,
        name=as_string(_get_ignoring_case(metadata, "name")),
        lists_dependencies=bool(dependencies),
        needs=tuple(dict.fromkeys(needs)),
    )


def read_metadata(directory: Path, root: Path) -> dict[str, Any] | UnreadableFile:
    return read_mapping(directory / CHART_FILE, root)


def read_dependencies(directory: Path, root: Path) -> list[Dependency]:
    requirements = read_mapping(directory / REQUIREMENTS_FILE, root)
    return _parse_dependencies(requirements, read_metadata(directory, root))


def read_locked_dependencies(directory: Path, root: Path) -> list[Dependency]:
    requirements_lock = read_mapping(directory / REQUIREMENTS_LOCK_FILE, root)
    return _parse_dependencies(requirements_lock, read_mapping(directory / LOCK_FILE, root))


def get_string(mapping: Mapping[str, Any], key: str) -> str:
    """Return a field as a string. Helm also accepts a number there."""
    value = _get_ignoring_case(mapping, key)
    return str(value) if isinstance(value, str | int | Float) else ""


def _parse_dependencies(*files: dict[str, Any] | UnreadableFile) -> list[Dependency]:
    """Return the dependencies in the first of ``files`` that has a list of them."""
    for file in files:
        if isinstance(file, UnreadableFile):
            continue
        entries = _get_ignoring_case(file, "dependencies")
        if entries is not None:
            return [_parse_dependency(as_mapping(entry)) for entry in as_list(entries)]
    return []


def _parse_dependency(entry: Mapping[str, Any]) -> Dependency:
    return Dependency(
        name=get_string(entry, "name"),
        version=get_string(entry, "version"),
        repository=get_string(entry, "repository"),
    )


def _get_ignoring_case(mapping: Mapping[str, Any], key: str) -> Any:
    """Look up a key as Go's JSON decoder does."""
    if key in mapping:
        return mapping[key]
    return next((value for name, value in mapping.items() if name.lower() == key), None)
