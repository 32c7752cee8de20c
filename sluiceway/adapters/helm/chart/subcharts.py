"""The charts that lie in a chart's ``charts`` directory, packed or not."""

import os
import zlib
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from sluiceway.adapters.helm.chart import charts
from sluiceway.adapters.helm.chart.sources import LARGEST_MIB
from sluiceway.adapters.kubernetes import goyaml

SUBCHARTS = "charts"
_PACKAGE = ".tgz"


@dataclass(frozen=True, slots=True)
class Subchart:
    """One of them. Helm goes by the ``name`` and ``version`` in its ``Chart.yaml``, whatever ``file`` is called."""

    file: str
    name: str
    version: str

    @property
    def packed(self) -> bool:
        """Whether it is a package, as a build writes them. ``helm pull --untar`` writes directories."""
        return self.file.endswith(_PACKAGE)


def subchart_files(chart: Path) -> list[Path]:
    """Return all that lies in the ``charts`` directory of ``chart``, which need not have one."""
    return sorted((chart / SUBCHARTS).iterdir()) if os.path.isdir(chart / SUBCHARTS) else []  # noqa: PTH112 - Path's raises


def held_by(chart: Path) -> list[Subchart]:
    """Return the subcharts of ``chart``. One that can't be read is left to helm, which says so."""
    found = {entry.name: _says(entry) for entry in subchart_files(chart) if not entry.name.startswith(("_", "."))}
    return [
        Subchart(file, charts.stated(says, "name"), charts.stated(says, "version"))
        for file, says in found.items()
        if isinstance(says, dict)
    ]


def _says(entry: Path) -> Any:
    if not entry.name.endswith(_PACKAGE):
        return charts.read(entry, Path(entry.absolute().anchor))  # helm follows a link wherever it leads
    return _packed(entry) if entry.is_file() else None


def _packed(package: Path) -> Any:
    """Read the ``Chart.yaml`` of a package, in which helm puts it first. Nothing is unpacked to disk."""
    import tarfile  # noqa: PLC0415 - most charts hold no package

    try:
        with tarfile.open(package, "r:gz") as archive:
            member = next((it for it in archive if it.isfile() and it.name.partition("/")[2] == charts.FILE), None)
            file = archive.extractfile(member) if member else None
            return goyaml.load(file.read(LARGEST_MIB * 1024 * 1024).decode("utf-8-sig")) if file else None
    except (OSError, EOFError, UnicodeDecodeError, zlib.error, tarfile.TarError, goyaml.UnreadableYAML):
        return None
