"""The private copy of a local chart, which gets the dependencies that the checkout lacks.

A copy is made of links. So helm reads the very files, by its own rules for ``.helmignore`` and for links, and a chart
at the root of a large repo costs no more than another. The one command that writes runs in a directory without any.
"""

import json
import os
from collections.abc import Collection, Iterable
from dataclasses import asdict
from pathlib import Path

from sluiceway.adapters.helm.chart import charts, subcharts
from sluiceway.adapters.helm.chart.charts import Dependency


def _begin_copy(private: Path, missing: Iterable[Dependency]) -> Path:
    """Make a chart in ``private`` that lists ``missing`` and holds nothing else, for helm to build."""
    copy = private / f"chart-{os.urandom(8).hex()}"
    copy.mkdir(0o700)
    says = {"apiVersion": "v2", "name": "missing", "version": "1.0.0", "dependencies": list(map(asdict, missing))}
    (copy / charts.FILE).write_text(json.dumps(says, ensure_ascii=False), "utf-8", "surrogateescape")
    (copy / subcharts.SUBCHARTS).mkdir()
    return copy


def _finish_copy(copy: Path, chart: Path, stale: Collection[str]) -> None:
    """Keep the packages that helm put into ``copy``, and add all of ``chart`` but its ``stale`` subcharts."""
    for file in (charts.FILE, charts.LOCK):
        (copy / file).unlink(missing_ok=True)
    for entry in (*chart.iterdir(), *(it for it in subcharts.subchart_files(chart) if it.name not in stale)):
        link = copy / entry.relative_to(chart)
        if not link.exists():
            link.symlink_to(entry.absolute())
