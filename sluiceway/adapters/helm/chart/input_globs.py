"""Lists the files that a release reads, so that a change to one of them triggers its preview."""

import os
from pathlib import Path

from sluiceway.adapters.helm.chart.charts import find_charts, find_stack_charts, read_dependencies
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside, relative_to_root


def list_input_globs(stack: Stack, root: Path) -> tuple[str, ...]:
    """Return globs for the stack's chart, its local dependencies and its values files."""
    globs = set()
    for chart_path in find_stack_charts(stack, root):
        globs.add(f"{chart_path}/**")
        for directory in _find_charts_outside_root(root / chart_path, root):
            globs.add(f"{os.path.relpath(directory.resolve(), root.resolve())}/**")

    for name in stack.options.get("valuesFiles", ()):
        file = Path(os.path.normpath(root / stack.path / name))
        if path := relative_to_root(file, root):
            globs.add(path)
    return tuple(sorted(globs))


def _find_charts_outside_root(chart: Path, root: Path) -> list[Path]:
    """Return the dependencies above the root, and theirs. Helm reads them, though we don't."""
    file_system_root = Path(root.absolute().anchor)
    directories = []
    for dependency in read_dependencies(chart, root):
        directory = dependency.local_path(chart)
        if directory and not is_inside(directory, root):
            directories.append(directory)
            paths = find_charts(directory, file_system_root)
            directories += [file_system_root / path for path in paths]
    return directories
