"""Builds the missing dependencies of local charts in private copies, once per job.

In a chart's own directory, ``helm dependency build`` would delete unlisted packages and write a
lock file. So it runs on an otherwise empty chart that lists only what is missing, and links to the
original files are added afterwards. Helm then applies its own rules for ``.helmignore`` and links,
and a chart at the root of a large repo costs no more than any other.
"""

import json
import os
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, replace
from pathlib import Path

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.exits import succeeded
from sluiceway.adapters.helm import commands
from sluiceway.adapters.helm.chart import dependencies
from sluiceway.adapters.helm.chart.charts import (
    CHART_FILE,
    LOCAL_PREFIX,
    LOCK_FILE,
    Chart,
    Dependency,
    find_stack_charts,
)
from sluiceway.adapters.helm.errors import explain_dependency_build_failure
from sluiceway.model.order import code_unit_key
from sluiceway.model.results import Failure
from sluiceway.model.stacks import Stack
from sluiceway.processes import Runner
from sluiceway.repo_files import relative_to_root


def build_charts(
    stacks: Sequence[Stack], root: Path, runner: Runner, private: Path
) -> dict[str, Path | Failure]:
    """Return, by stack id, the copy of each chart that had to be built, or why it could not be."""
    charts_by_stack = {stack.id: find_stack_charts(stack, root) for stack in stacks}

    copies: dict[str, Path] = {}
    failures: dict[str, Failure] = {}
    for chart in _sort_for_building(charts_by_stack.values()):
        if failed_needs := [path for path in chart.needs if path in failures]:
            failures[chart.path] = failures[failed_needs[0]]
            continue
        try:
            if copy := _build_chart(chart, root, runner, private, copies):
                copies[chart.path] = copy
        except StepFailed as error:
            failures[chart.path] = error.failure
        except OSError as error:
            failures[chart.path] = Failure(dependencies.copy_failed_reason(chart.path, error))

    results: dict[str, Path | Failure] = {}
    for stack_id, charts in charts_by_stack.items():
        # Dependencies come first, so the stack's own chart is the last one.
        own_chart = next(reversed(charts), None)
        if failed_charts := [path for path in failures if path in charts]:
            results[stack_id] = failures[failed_charts[0]]
        elif own_chart in copies:
            results[stack_id] = copies[own_chart]
    return results


def _sort_for_building(chart_sets: Iterable[dict[str, Chart]]) -> list[Chart]:
    """Return each chart once, sorted by level and then by path."""
    by_path: dict[str, Chart] = {}
    for charts in chart_sets:
        for path, chart in charts.items():
            # In a cycle, a chart's level depends on where the search began. The highest counts.
            if path not in by_path or by_path[path].level < chart.level:
                by_path[path] = chart
    return sorted(by_path.values(), key=lambda chart: (chart.level, code_unit_key(chart.path)))


def _build_chart(
    chart: Chart, root: Path, runner: Runner, private: Path, copies: Mapping[str, Path]
) -> Path | None:
    """Return the chart's copy, or None if the chart can be used as it is."""
    directory = root / chart.path
    plan = dependencies.plan_build(chart.path, root)
    if not plan.missing and not plan.stale:
        return None

    missing = [_with_absolute_path(entry, directory, root, copies) for entry in plan.missing]
    copy = _create_empty_chart(private, missing)
    if missing:
        all_copies = {**copies, chart.path: copy}
        originals = {str(copied): str(root / path) for path, copied in all_copies.items()}
        outcome = runner.run(commands.build_dependencies(copy, originals))
        if not succeeded(outcome):
            raise StepFailed(explain_dependency_build_failure(outcome, chart.path))

    _link_original_files(copy, directory, plan.stale)
    return copy


def _with_absolute_path(
    dependency: Dependency, directory: Path, root: Path, copies: Mapping[str, Path]
) -> Dependency:
    """Point a local dependency at its copy if it has one, or else at its absolute path."""
    path = dependency.local_path(directory)
    if path is None:
        return dependency
    source = copies.get(relative_to_root(path, root) or "") or os.path.normpath(path.absolute())
    return replace(dependency, repository=f"{LOCAL_PREFIX}{source}")


def _create_empty_chart(private: Path, missing: Iterable[Dependency]) -> Path:
    copy = private / f"chart-{os.urandom(8).hex()}"
    copy.mkdir(0o700)

    # Helm refuses a name that is listed twice without an alias. Any alias will do, because a
    # package is named after its chart.
    entries = [
        {**asdict(dependency), "alias": f"dependency-{number}"}
        for number, dependency in enumerate(dict.fromkeys(missing))
    ]
    metadata = {"apiVersion": "v2", "name": "missing", "version": "1.0.0", "dependencies": entries}
    content = json.dumps(metadata, ensure_ascii=False)
    (copy / CHART_FILE).write_text(content, "utf-8", "surrogateescape")
    (copy / dependencies.SUBCHARTS_DIRECTORY).mkdir()
    return copy


def _link_original_files(copy: Path, original: Path, stale: Collection[str]) -> None:
    """Keep the packages that helm built, and link everything else except stale subcharts."""
    (copy / CHART_FILE).unlink(missing_ok=True)
    (copy / LOCK_FILE).unlink(missing_ok=True)

    subcharts = [
        path for path in dependencies.list_subchart_files(original) if path.name not in stale
    ]
    for entry in (*original.iterdir(), *subcharts):
        link = copy / entry.relative_to(original)
        if not link.exists():
            link.symlink_to(entry.absolute())
