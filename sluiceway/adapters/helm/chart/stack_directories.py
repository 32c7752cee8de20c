"""Decides which of the directories that a path glob matches are releases."""

import os
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from sluiceway.adapters.helm.chart.charts import CHART_FILE
from sluiceway.adapters.helm.target import is_local_chart
from sluiceway.repo_files import read_first_bytes

_MAX_BYTES = 64 * 1024
_LIBRARY_TYPE = re.compile(rb"""^type:[ \t]*["']?library\b""", re.MULTILINE)


def is_stack_directory(directory: Path, options: Mapping[str, Any]) -> bool:
    """Check whether the directory has the chart, or else values for a chart from elsewhere."""
    chart = options.get("chart", "./")
    if isinstance(chart, str) and is_local_chart(chart):
        is_in_directory = os.path.normpath(chart).split("/")[0] != ".."
        if is_in_directory:
            return _is_installable(directory / chart)

    return _has_values(directory, options.get("valuesFiles"))


def _is_installable(chart: Path) -> bool:
    chart_file = chart / CHART_FILE
    if not chart_file.is_file():
        return chart.is_file()
    return not _LIBRARY_TYPE.search(read_first_bytes(chart_file, _MAX_BYTES))


def _has_values(directory: Path, values_files: object) -> bool:
    """Accept any YAML file, so that a misspelled values file is reported instead of skipped."""
    if any(path.suffix in (".yaml", ".yml") for path in directory.iterdir()):
        return True
    names = values_files if isinstance(values_files, list) else []
    own_names = [name for name in names if isinstance(name, str) and not name.startswith("../")]
    return any((directory / name).is_file() for name in own_names)
