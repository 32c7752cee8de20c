"""Reads a chart's YAML files as helm does, never from outside the repo, and follows its local dependencies."""

import os
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.helm.chart.yaml_files import (
    Unread,
    mapping_of,
)
from sluiceway.adapters.helm.target import is_local
from sluiceway.adapters.kubernetes.objects import as_list, as_mapping, as_string
from sluiceway.model.stacks import Stack
from sluiceway.model.trees import Float
from sluiceway.repo_files import relative_to_root

FILE = "Chart.yaml"
OLDER_FILE = "requirements.yaml"
"""Where a chart of ``apiVersion: v1`` lists its dependencies. Helm v3.18.0 and v4.3.0 read it in a newer chart too, and
its list then counts instead of that in ``Chart.yaml``."""

LOCK = "Chart.lock"
OLDER_LOCK = "requirements.lock"

LOCAL = "file://"


@dataclass(frozen=True, slots=True)
class Dependency:
    """An entry of a chart's list of dependencies, or of its lock. Without a ``repository`` it lies in the chart."""

    name: str
    version: str
    repository: str

    @property
    def is_remote(self) -> bool:
        """Whether it comes from a chart repository or a registry."""
        return bool(self.repository) and not self.repository.startswith(LOCAL)

    def place(self, chart: Path) -> Path | None:
        """Return where a ``file://`` leads from ``chart``; helm takes the rest for a path as it stands.

        It makes the path plain before it follows any link.
        """
        local = self.repository.startswith(LOCAL)
        return chart / os.path.normpath(self.repository.removeprefix(LOCAL)) if local else None


@dataclass(frozen=True, slots=True)
class Chart:
    """A chart inside the repo.

    ``path`` is that of its directory, relative to the root, with every link followed. ``needs`` are the paths of the
    local charts it depends on, as far as they were followed, and ``level`` is one more than the highest of theirs.
    """

    path: str
    name: str
    lists_dependencies: bool
    needs: tuple[str, ...] = ()
    level: int = 1


def read(directory: Path, root: Path) -> dict[str, Any] | Unread:
    """Return what the ``Chart.yaml`` in ``directory`` says, or why it can't be read."""
    return mapping_of(directory / FILE, root)


def tree_of(stack: Stack, root: Path) -> dict[str, Chart]:
    """Return the :func:`tree` of a stack's chart, which is the last of it; empty for a chart from elsewhere."""
    chart = str(stack.options.get("chart", ""))
    return tree(root / stack.path / chart, root) if is_local(chart) else {}


def tree(directory: Path, root: Path) -> dict[str, Chart]:
    """Return the chart in ``directory`` and the local charts of its whole tree, by path, each behind those it needs.

    A dependency is not followed that is no chart inside the repo, that can't be read, or that closes a circle: it is
    left to helm. A chart that can't be read itself has an empty tree.
    """
    done: dict[str, Chart] = {}
    opened: dict[str, tuple[Chart, list[Path]]] = {}
    # a stack of our own: a chain of charts may be longer than Python's
    ahead = [(directory, False)]
    while ahead:
        place, is_followed = ahead.pop()
        path = relative_to_root(place, root)
        if path is None or path in done:
            continue
        if is_followed:
            chart, places = opened[path]
            needs = {
                found.path: found.level
                for it in places
                if (found := done.get(relative_to_root(it, root) or ""))
            }
            done[path] = replace(
                chart, needs=tuple(needs), level=1 + max(needs.values(), default=0)
            )
        elif path not in opened and not isinstance(says := read(place, root), Unread):
            dependencies = _dependencies(mapping_of(place / OLDER_FILE, root), says)
            places = [there for it in dependencies if (there := it.place(root / path))]
            opened[path] = Chart(path, as_string(_value(says, "name")), bool(dependencies)), places
            ahead += [(place, True), *((it, False) for it in reversed(places))]
    return done


def listed(directory: Path, root: Path) -> list[Dependency]:
    """Return the dependencies that the chart in ``directory`` lists."""
    return _dependencies(mapping_of(directory / OLDER_FILE, root), read(directory, root))


def locked(directory: Path, root: Path) -> list[Dependency]:
    """Return the entries of its lock file, if it has one."""
    return _dependencies(
        mapping_of(directory / OLDER_LOCK, root), mapping_of(directory / LOCK, root)
    )


def stated(says: Mapping[str, Any], key: str) -> str:
    """Return the text at ``key``; helm takes a number for one."""
    value = _value(says, key)
    return str(value) if isinstance(value, str | int | Float) else ""


def _dependencies(*files: dict[str, Any] | Unread) -> list[Dependency]:
    """Return the list of the first of ``files`` that has one."""
    lists = (_value(says, "dependencies") for says in files if not isinstance(says, Unread))
    entries = map(as_mapping, as_list(next((found for found in lists if found is not None), None)))
    return [
        Dependency(stated(it, "name"), stated(it, "version"), stated(it, "repository"))
        for it in entries
    ]


def _value(says: Mapping[str, Any], key: str) -> Any:
    """Return the value of ``key``, whose case Go does not mind."""
    return says.get(key, next((value for name, value in says.items() if name.lower() == key), None))
