"""Finds the dependencies that a local chart lacks, and the subcharts that are out of date.

Helm renders whatever is in the ``charts`` directory. It checks only that each listed name is among
those subcharts, and not that their versions match the list or the lock file.
"""

import os
import zlib
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.errors import StepFailed
from sluiceway.adapters.helm.chart import charts, semver
from sluiceway.adapters.helm.chart.charts import Dependency
from sluiceway.adapters.helm.chart.yaml_files import MAX_FILE_BYTES
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.model.reasons import Reason

SUBCHARTS_DIRECTORY = "charts"
_PACKAGE_SUFFIX = ".tgz"


@dataclass(frozen=True, slots=True)
class Subchart:
    """An entry of ``charts``. Helm identifies it by its ``Chart.yaml``, not by its file name."""

    file: str
    name: str
    version: str

    @property
    def is_package(self) -> bool:
        """Whether this is an archive, as a build writes it, and not an unpacked directory."""
        return self.file.endswith(_PACKAGE_SUFFIX)


@dataclass(frozen=True, slots=True)
class BuildPlan:
    """What has to change before a chart can be rendered."""

    missing: tuple[Dependency, ...]
    """The dependencies that have to be fetched or packaged."""
    stale: frozenset[str]
    """The entries of ``charts`` that must not be rendered."""


def plan_build(chart_path: str, root: Path) -> BuildPlan:
    """Compare a chart's subcharts with its list of dependencies and its lock file.

    A subchart that is in neither of them is kept.
    """
    directory = root / chart_path
    listed = charts.read_dependencies(directory, root)
    locked = charts.read_locked_dependencies(directory, root)
    subcharts = read_subcharts(directory) if listed or locked else []
    for subchart in subcharts:
        if _is_orphaned(subchart, listed, locked):
            raise StepFailed(_orphaned_package_reason(chart_path, subchart.file))

    # A user put the unpacked subcharts there, so they count even if the lock file disagrees.
    unpacked = [subchart for subchart in subcharts if not subchart.is_package]
    missing = []
    used = set()
    for dependency in listed:
        pinned = _pin_to_lock(dependency, listed, locked)
        match = _find_best_subchart(pinned or dependency, subcharts, directory)
        match = match or _find_best_subchart(dependency, unpacked, directory)
        if match:
            used.add(match)
        elif not dependency.repository:
            raise StepFailed(_no_repository_reason(chart_path, dependency.name))
        elif locked and dependency.is_remote and pinned is None:
            raise StepFailed(_outdated_lock_reason(chart_path, dependency.name))
        else:
            missing.append(pinned or dependency)

    listed_names = {dependency.name for dependency in listed}
    unused = [subchart for subchart in subcharts if subchart not in used]
    stale = frozenset(subchart.file for subchart in unused if subchart.name in listed_names)
    return BuildPlan(tuple(missing), stale)


def list_subchart_files(chart: Path) -> list[Path]:
    directory = chart / SUBCHARTS_DIRECTORY
    return sorted(directory.iterdir()) if os.path.isdir(directory) else []  # noqa: PTH112 - Path.is_dir can raise


def read_subcharts(chart: Path) -> list[Subchart]:
    """Return the subcharts of a chart. One that can't be read is left for helm to report."""
    subcharts = []
    for entry in list_subchart_files(chart):
        if entry.name.startswith(("_", ".")):
            continue
        metadata = _read_subchart_metadata(entry)
        if isinstance(metadata, dict):
            name = charts.get_string(metadata, "name")
            subcharts.append(Subchart(entry.name, name, charts.get_string(metadata, "version")))
    return subcharts


def _read_subchart_metadata(entry: Path) -> Any:
    if entry.name.endswith(_PACKAGE_SUFFIX):
        return _read_package_metadata(entry) if entry.is_file() else None
    # Helm follows a link wherever it leads, so this is not limited to the repo.
    return charts.read_metadata(entry, root=Path(entry.absolute().anchor))


def _read_package_metadata(package: Path) -> Any:
    """Read a package's ``Chart.yaml``, which helm puts first. Nothing is unpacked to disk."""
    import tarfile  # noqa: PLC0415 - most charts contain no package

    archive_errors = (OSError, EOFError, zlib.error, tarfile.TarError)
    try:
        with tarfile.open(package, "r:gz") as archive:
            for member in archive:
                _, _, path_in_chart = member.name.partition("/")
                if member.isfile() and path_in_chart == charts.CHART_FILE:
                    file = archive.extractfile(member)
                    content = file.read(MAX_FILE_BYTES) if file else b""
                    return goyaml.load(content.decode("utf-8-sig"))
    except (*archive_errors, UnicodeDecodeError, goyaml.UnreadableYAML):
        return None
    return None


def _pin_to_lock(
    dependency: Dependency, listed: Sequence[Dependency], locked: Sequence[Dependency]
) -> Dependency | None:
    """Return a remote dependency at its locked version, or None if the lock has no such entry."""
    if not dependency.is_remote:
        return None

    # A chart can be listed twice with different versions, so try the entry at the same index first.
    index = listed.index(dependency)
    for entry in (*locked[index : index + 1], *locked):
        if _has_same_source(entry, dependency) and _allows_version(dependency, entry.version):
            return replace(dependency, version=entry.version)
    return None


def _has_same_source(lock_entry: Dependency, dependency: Dependency) -> bool:
    if lock_entry.name != dependency.name:
        return False
    # For a repository that is listed by name, the lock has its URL, which can't be compared.
    if not dependency.is_remote or dependency.repository.startswith(("@", "alias:")):
        return True
    return lock_entry.repository.rstrip("/") == dependency.repository.rstrip("/")


def _allows_version(dependency: Dependency, version: str) -> bool:
    return dependency.version in ("", version) or semver.allows(dependency.version, version)


def _is_orphaned(
    subchart: Subchart, listed: Sequence[Dependency], locked: Sequence[Dependency]
) -> bool:
    """Check whether the lock shows that a package was built for a dependency that is gone."""
    lock_entries = [
        entry
        for entry in locked
        if entry.repository and (entry.name, entry.version) == (subchart.name, subchart.version)
    ]
    if not subchart.is_package or not lock_entries:
        return False
    return not any(
        _has_same_source(entry, dependency) for entry in lock_entries for dependency in listed
    )


def _find_best_subchart(
    dependency: Dependency, subcharts: Sequence[Subchart], directory: Path
) -> Subchart | None:
    """Return the subchart with the highest version that satisfies a dependency."""
    # A local chart can change without a new version, so a package of it never counts. A directory
    # counts if the source doesn't exist, as in a chart that was pulled from a repository.
    if source := dependency.local_path(directory):
        if os.path.lexists(source):
            return None
        subcharts = [subchart for subchart in subcharts if not subchart.is_package]

    matching = [
        subchart
        for subchart in subcharts
        if subchart.name == dependency.name and _allows_version(dependency, subchart.version)
    ]
    return max(
        matching,
        key=lambda subchart: (
            semver.parse_version(subchart.version) or (),
            not subchart.is_package,
        ),
        default=None,
    )


def _orphaned_package_reason(chart: str, file: str) -> Reason:
    return _chart_reason(
        chart,
        f"contains charts/{_printable(file)}, which its lock file attributes to a dependency that "
        "was changed or removed",
        "Helm would still render it. Delete the package, or keep it by removing its entry from "
        "the lock file.",
    )


def _no_repository_reason(chart: str, name: str) -> Reason:
    return _chart_reason(
        chart,
        f"lists {_printable(name)} without a repository, and its charts directory does not "
        "contain the listed version",
        "Put it there, correct the version, or name its repository.",
    )


def _outdated_lock_reason(chart: str, name: str) -> Reason:
    return _chart_reason(
        chart,
        f"has a lock file that does not contain {_printable(name)} as it is listed now",
        "Run `helm dependency update` in it, and commit the lock file. That deletes the packages "
        "in its charts directory that are not listed: save those first.",
    )


def copy_failed_reason(chart: str, error: OSError) -> Reason:
    return _chart_reason(
        chart,
        f"can't be copied ({error.strerror})",
        "Check its permissions, and that TMPDIR has free space.",
    )


def _chart_reason(chart: str, problem: str, next_step: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"the chart in {_printable(chart)} {problem}",
        next_step,
        names={"chart": _printable(chart)},
    )


def _printable(name: str) -> str:
    return name if name and name.isprintable() else "?"
