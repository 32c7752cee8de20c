"""Checks the chart and the values files of a stack, for ``sluiceway check``."""

import os
from collections.abc import Iterator
from pathlib import Path

from sluiceway.adapters.base import FileProblem
from sluiceway.adapters.helm.chart.charts import CHART_FILE, read_metadata
from sluiceway.adapters.helm.chart.yaml_files import UnreadableFile, parse_mapping, read_text
from sluiceway.adapters.helm.target import is_local_chart
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside, relative_to_root
from sluiceway.yaml_errors import find_fake_space

# The methods of Path raise an error if a directory can't be read, and those of os.path don't.
# ruff: noqa: PTH110, PTH112, PTH113


def check_files(stack: Stack, root: Path) -> list[FileProblem]:
    """Return the problems in a stack's files. ``stack.options`` has only the valid options."""
    directory = root / stack.path
    chart = stack.options.get("chart", "")
    if is_local_chart(chart):
        problems = list(_check_local_chart(directory / chart, root))
    elif "/" in chart:
        problems = list(_check_remote_chart(directory, chart))
    else:
        # The chart comes from `repository`, so no local path can shadow it.
        problems = []

    for index, name in enumerate(stack.options.get("valuesFiles", ())):
        file = directory / name
        if not _is_missing(file, root) and (error := _check_values_file(file, root)):
            problems.append(_to_file_problem(f"options.valuesFiles[{index}]", file, root, error))
    return problems


def find_missing_values_files(stack: Stack, root: Path) -> Iterator[FileProblem]:
    """Report the files that a job may still generate. They stop only the stack's own preview."""
    for index, name in enumerate(stack.options.get("valuesFiles", ())):
        file = root / stack.path / name
        if _is_missing(file, root) and (error := _check_values_file(file, root)):
            yield FileProblem(f"options.valuesFiles[{index}]", error.problem, fails_preview=True)


def _is_missing(file: Path, root: Path) -> bool:
    try:
        file.lstat()
    except FileNotFoundError:
        return is_inside(file, root)
    except OSError:
        return False
    return False


def _check_local_chart(directory: Path, root: Path) -> Iterator[FileProblem]:
    if problem := _check_chart_directory(directory, root):
        yield FileProblem("options.chart", problem)
        return
    metadata = read_metadata(directory, root)
    if isinstance(metadata, UnreadableFile):
        yield _to_file_problem("options.chart", directory / CHART_FILE, root, metadata)


def _check_chart_directory(directory: Path, root: Path) -> str | None:
    if not is_inside(directory, root):
        return "is outside the repo: use a path inside it"
    if not os.path.lexists(directory):
        return "there is no such directory: fix the path, or create the directory"
    if os.path.isfile(directory):
        return "is a file, expected the directory of a chart"
    if not os.path.isdir(directory):
        return "is a broken link: fix or remove it"
    if not os.path.lexists(directory / CHART_FILE):
        return f"has no {CHART_FILE}: name the directory of a chart"
    return None


def _check_remote_chart(directory: Path, chart: str) -> Iterator[FileProblem]:
    """Report a local path that shadows the reference. Helm would use it, whatever the version."""
    if chart and os.path.exists(directory / chart):
        yield FileProblem(
            "options.chart",
            f"{chart} also exists in the stack's directory, and helm would use that: write "
            f"`./{chart}` without a version, or rename it",
        )


def _check_values_file(file: Path, root: Path) -> UnreadableFile | None:
    text = read_text(file, root)
    if isinstance(text, UnreadableFile):
        return text
    values = parse_mapping(text)
    if isinstance(values, UnreadableFile):
        return values

    # Helm accepts a line that is indented with no-break spaces, but doesn't set its value.
    cause = find_fake_space(text)
    return UnreadableFile.from_cause(cause) if cause else None


def _to_file_problem(key: str, path: Path, root: Path, error: UnreadableFile) -> FileProblem:
    """Point at the line in the file if there is one, and otherwise at the option."""
    file = relative_to_root(path, root)
    if file is not None and error.line:
        return FileProblem(key, error.problem, file=file, line=error.line)
    if path.name == CHART_FILE:
        return FileProblem(key, f"{CHART_FILE} {error.problem}")
    return FileProblem(key, error.problem)
