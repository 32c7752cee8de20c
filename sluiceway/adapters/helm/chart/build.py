"""Builds the missing dependencies of local charts in private copies, each chart once a job (decision 0129).

A copy is made of links. So helm reads the very files, by its own rules for ``.helmignore`` and for links, and a chart
at the root of a large repo costs no more than another. The one command that writes runs in a directory without any.
"""

import json
import os
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, replace
from pathlib import Path

from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import commands
from sluiceway.adapters.helm.chart import charts, dependencies
from sluiceway.adapters.helm.chart.charts import Chart, Dependency
from sluiceway.adapters.helm.errors import dependency_build_failed
from sluiceway.model.order import code_unit_key
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner
from sluiceway.repo_files import relative_to_root


def build(
    stacks: Sequence[Stack], root: Path, runner: Runner, private: Path
) -> dict[str, Path | Failure]:
    """Build every local chart of ``stacks`` that needs it, lowest level first, and in path order within one.

    Returns the copy in ``private`` for each stack whose chart can't be used as it stands, and a failure for exactly the
    stacks that need a chart that could not be built. A chart that needs such a one is not built either.
    """
    trees = {stack.id: tree for stack in stacks if (tree := charts.tree_of(stack, root))}
    built: dict[str, Path] = {}
    failures: dict[str, Failure] = {}
    for chart in in_order(trees.values()):
        below = next((failures[path] for path in chart.needs if path in failures), None)
        try:
            made = below or _build(chart, root, runner, private, built)
        except OSError as error:
            made = Failure(dependencies.not_copied(chart.path, error))
        if isinstance(made, Failure):
            failures[chart.path] = made
        elif made is not None:
            built[chart.path] = made
    found = {
        stack: next(
            (failures[path] for path in failures if path in tree), built.get(next(reversed(tree)))
        )
        for stack, tree in trees.items()
    }
    return {stack: made for stack, made in found.items() if made is not None}


def in_order(trees: Iterable[dict[str, Chart]]) -> list[Chart]:
    """Return every chart of ``trees`` once, lowest level first, and in path order (by code unit) within a level.

    Where a circle gives a chart another level in each tree, the highest counts.
    """
    charts_by_path: dict[str, Chart] = {}
    for chart in (chart for tree in trees for chart in tree.values()):
        known = charts_by_path.get(chart.path)
        if known is None or known.level < chart.level:
            charts_by_path[chart.path] = chart
    return sorted(
        charts_by_path.values(), key=lambda chart: (chart.level, code_unit_key(chart.path))
    )


def _build(
    chart: Chart, root: Path, runner: Runner, private: Path, built: Mapping[str, Path]
) -> Path | Failure | None:
    """Return the chart's copy, or None where it needs none."""
    directory, needs = root / chart.path, dependencies.needs(chart.path, root)
    if isinstance(needs, Reason):
        return Failure(needs)
    if not needs.missing and not needs.stale:
        return None
    copy = _begin_copy(
        private, (_from_anywhere(it, directory, root, built) for it in needs.missing)
    )
    if needs.missing:
        originals = {
            str(made): str(root / path) for path, made in {**built, chart.path: copy}.items()
        }
        outcome = runner.run(commands.build_dependencies(copy, originals))
        if not succeeded(outcome):
            return Failure(dependency_build_failed(outcome, chart.path))
    _finish_copy(copy, directory, needs.stale)
    return copy


def _from_anywhere(
    dependency: Dependency, directory: Path, root: Path, built: Mapping[str, Path]
) -> Dependency:
    """Return a dependency with the whole path of its local chart, or of that one's copy."""
    place = dependency.place(directory)
    if place is None:
        return dependency
    source = built.get(relative_to_root(place, root) or "") or os.path.normpath(place.absolute())
    return replace(dependency, repository=f"{charts.LOCAL}{source}")


def _begin_copy(private: Path, missing: Iterable[Dependency]) -> Path:
    """Make a chart in ``private`` that lists ``missing`` and holds nothing else, for helm to build."""
    copy = private / f"chart-{os.urandom(8).hex()}"
    copy.mkdir(0o700)
    # Helm refuses a name that is listed twice without an alias. Packages are named after the chart, so any alias does.
    entries = [
        {**asdict(dependency), "alias": f"dependency-{number}"}
        for number, dependency in enumerate(dict.fromkeys(missing))
    ]
    metadata = {"apiVersion": "v2", "name": "missing", "version": "1.0.0", "dependencies": entries}
    (copy / charts.FILE).write_text(
        json.dumps(metadata, ensure_ascii=False), "utf-8", "surrogateescape"
    )
    (copy / dependencies.SUBCHARTS).mkdir()
    return copy


def _finish_copy(copy: Path, chart: Path, stale: Collection[str]) -> None:
    """Keep the packages that helm put into ``copy``, and add all of ``chart`` but its ``stale`` subcharts."""
    for file in (charts.FILE, charts.LOCK):
        (copy / file).unlink(missing_ok=True)
    for entry in (
        *chart.iterdir(),
        *(it for it in dependencies.subchart_files(chart) if it.name not in stale),
    ):
        link = copy / entry.relative_to(chart)
        if not link.exists():
            link.symlink_to(entry.absolute())
