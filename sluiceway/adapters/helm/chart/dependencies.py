"""What a local chart lacks of the dependencies that it lists, and which of its subcharts are stale.

Helm renders whatever lies in ``charts``, and asks only that each listed name is among it.
"""

import os
import zlib
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.helm.chart import charts, semver
from sluiceway.adapters.helm.chart.charts import Dependency
from sluiceway.adapters.helm.chart.yaml_files import LARGEST_MIB
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.model.reasons import Reason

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


@dataclass(frozen=True, slots=True)
class Needs:
    """``missing`` has to be fetched or packaged; ``stale`` are the files in ``charts`` that must not be rendered."""

    missing: tuple[Dependency, ...]
    stale: frozenset[str]


def needs(path: str, root: Path) -> Needs | Reason:
    """Hold the subcharts of the chart at ``path`` against its list and its lock. One that neither names stays."""
    directory = root / path
    listed, lock = charts.listed(directory, root), charts.locked(directory, root)
    held = held_by(directory) if listed or lock else []
    for subchart in held:
        if _is_left_over(subchart, listed, lock):
            return _left_over(path, subchart.file)
    # somebody put these there, whatever the lock says
    unpacked = [it for it in held if not it.packed]
    missing, used = [], set()
    for dependency in listed:
        pin = _pin(dependency, listed, lock)
        found = _serving(pin or dependency, held, directory) or _serving(
            dependency, unpacked, directory
        )
        if found is not None:
            used.add(found)
        elif not dependency.repository:
            return _not_held(path, dependency.name)
        elif lock and dependency.is_remote and pin is None:
            return _not_locked(path, dependency.name)
        else:
            missing.append(pin or dependency)
    names = {dependency.name for dependency in listed}
    return Needs(
        tuple(missing), frozenset(it.file for it in held if it.name in names and it not in used)
    )


def subchart_files(chart: Path) -> list[Path]:
    """Return all that lies in the ``charts`` directory of ``chart``, which need not have one."""
    return sorted((chart / SUBCHARTS).iterdir()) if os.path.isdir(chart / SUBCHARTS) else []  # noqa: PTH112 - Path's raises


def held_by(chart: Path) -> list[Subchart]:
    """Return the subcharts of ``chart``. One that can't be read is left to helm, which says so."""
    found = {
        entry.name: _says(entry)
        for entry in subchart_files(chart)
        if not entry.name.startswith(("_", "."))
    }
    return [
        Subchart(file, charts.stated(says, "name"), charts.stated(says, "version"))
        for file, says in found.items()
        if isinstance(says, dict)
    ]


def _says(entry: Path) -> Any:
    if not entry.name.endswith(_PACKAGE):
        # helm follows a link wherever it leads
        return charts.read(entry, Path(entry.absolute().anchor))
    return _packed(entry) if entry.is_file() else None


def _packed(package: Path) -> Any:
    """Read the ``Chart.yaml`` of a package, in which helm puts it first. Nothing is unpacked to disk."""
    import tarfile  # noqa: PLC0415 - most charts hold no package

    try:
        with tarfile.open(package, "r:gz") as archive:
            member = next(
                (it for it in archive if it.isfile() and it.name.partition("/")[2] == charts.FILE),
                None,
            )
            file = archive.extractfile(member) if member else None
            return (
                goyaml.load(file.read(LARGEST_MIB * 1024 * 1024).decode("utf-8-sig"))
                if file
                else None
            )
    except (
        OSError,
        EOFError,
        UnicodeDecodeError,
        zlib.error,
        tarfile.TarError,
        goyaml.UnreadableYAML,
    ):
        return None


def _pin(
    dependency: Dependency, listed: Sequence[Dependency], lock: Sequence[Dependency]
) -> Dependency | None:
    """Return a remote dependency at its locked version. A lock has the order of the list: aliases may differ."""
    place = listed.index(dependency)
    entry = next(
        (entry for entry in (*lock[place : place + 1], *lock) if _locks(entry, dependency)), None
    )
    return replace(dependency, version=entry.version) if entry and dependency.is_remote else None


def _locks(entry: Dependency, dependency: Dependency) -> bool:
    return _same_source(entry, dependency) and _allows(dependency, entry.version)


def _same_source(entry: Dependency, dependency: Dependency) -> bool:
    """Tell whether an entry of the lock is of the same chart. It holds the address of a repository that has a name."""
    any_address = not dependency.is_remote or dependency.repository.startswith(("@", "alias:"))
    same_address = entry.repository.rstrip("/") == dependency.repository.rstrip("/")
    return entry.name == dependency.name and (any_address or same_address)


def _allows(dependency: Dependency, version: str) -> bool:
    return dependency.version in ("", version) or semver.allows(dependency.version, version)


def _is_left_over(
    subchart: Subchart, listed: Sequence[Dependency], lock: Sequence[Dependency]
) -> bool:
    """Tell whether a build wrote a package for a dependency that is listed no more: only the lock knows."""
    built = [
        it
        for it in lock
        if it.repository and (it.name, it.version) == (subchart.name, subchart.version)
    ]
    return (
        subchart.packed
        and bool(built)
        and not any(_same_source(entry, it) for entry in built for it in listed)
    )


def _serving(dependency: Dependency, held: Sequence[Subchart], directory: Path) -> Subchart | None:
    """Return the highest subchart that is what a dependency asks for.

    A local chart changes without a new version, so no package of it serves. A directory does where the chart itself is
    not there: so it is in a chart that was pulled.
    """
    source = dependency.place(directory)
    if source is not None:
        held = [] if os.path.lexists(source) else [it for it in held if not it.packed]
    fitting = (it for it in held if it.name == dependency.name and _allows(dependency, it.version))
    return max(
        fitting, key=lambda it: (semver.order(it.version) or (), not it.packed), default=None
    )


def _left_over(chart: str, file: str) -> Reason:
    """Return the reason for a package of which nobody can tell whether it is still meant."""
    return _reason(
        chart,
        f"holds charts/{_shown(file)}, which its lock file has from a dependency that is listed so no more",
        "Helm would go on rendering it. Delete the package; or, if it is to stay, take its entry out of the lock file.",
    )


def _not_held(chart: str, name: str) -> Reason:
    """Return the reason for a dependency that can come from nowhere."""
    return _reason(
        chart,
        f"lists {_shown(name)} without a repository, and its charts directory holds none of the listed version",
        "Put it there, correct the version, or name its repository.",
    )


def _not_locked(chart: str, name: str) -> Reason:
    """Return the reason for a lock that is older than the list."""
    return _reason(
        chart,
        f"has a lock file that does not hold {_shown(name)} as it is listed now",
        "Run `helm dependency update` in it, and commit the lock file. That deletes the packages in its charts "
        "directory that are not listed: save those first.",
    )


def not_copied(chart: str, error: OSError) -> Reason:
    """Return the reason for a chart whose directories can't be read, or whose copy can't be written."""
    return _reason(
        chart,
        f"can't be copied ({error.strerror})",
        "See who may read it, and that TMPDIR has room.",
    )


def _reason(chart: str, what: str, next_step: str) -> Reason:
    return Reason(
        "preparation-failed",
        f"the chart in {_shown(chart)} {what}",
        next_step,
        names={"chart": _shown(chart)},
    )


def _shown(name: str) -> str:
    return name if name and name.isprintable() else "?"
