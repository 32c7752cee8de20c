"""Which files look like the values of a chart, and for which environment."""

import os
import re
from pathlib import Path

from sluiceway.adapters.helm.chart.sources import Unread, mapping_of
from sluiceway.adapters.layout import and_above, environment_of, is_base, words_of

_PLACES = ("*values*.y*ml", "values/*.y*ml", "values/*/*.y*ml", "env*/*.y*ml", "env*/*/*values*.y*ml")

_ValuesFiles = dict[str, str]
"""Files, by their paths from the root, with the words of each path that tell it from the others."""


def _values_inside(root: Path, chart: str) -> _ValuesFiles:
    """Return the values files in the directory of a chart, but for its defaults."""
    bare = {file: name for file, name in _at(root, chart, ("*.y*ml",)).items() if _is_environment(name)}
    return {file: name for file, name in (bare | _at(root, chart, _PLACES)).items() if name}


def _values_above(root: Path, charts: list[str]) -> _ValuesFiles:
    """Return the values files that belong to the directories above some charts."""
    places = {place for chart in charts for place in and_above(chart)}.difference(charts)
    return {file: name for place in sorted(places) for file, name in _at(root, place, _PLACES).items()}


def _plainly_named(files: _ValuesFiles) -> _ValuesFiles:
    """Return those that are named for an environment or for all, and nothing else: not ``redis-prod.yaml``."""
    return {file: name for file, name in files.items() if _is_environment(name) or is_base(name)}


def _by_environment(files: _ValuesFiles, chart: str) -> dict[str, list[str]]:
    """Return the files of each environment, behind those that are common to all."""
    common = [file for file, name in files.items() if is_base(name)]
    found: dict[str, list[str]] = {}
    for file, name in sorted(files.items()):
        if file not in common and environment_of(os.path.relpath(file, chart)):
            found.setdefault(name, [*common, file])
    return found or {"": common}


def _is_environment(name: str) -> bool:
    return bool(name) and all(map(environment_of, words_of(name)))


def _at(root: Path, directory: str, patterns: tuple[str, ...]) -> _ValuesFiles:
    found: _ValuesFiles = {}
    for path in sorted(path for pattern in patterns for path in (root / directory).glob(pattern)):
        file = path.relative_to(root / directory)
        if re.fullmatch(r"\w[\w./-]*", file.as_posix(), re.ASCII) and _may_be_values(path, root):
            words = words_of(file.with_suffix("").as_posix().split("/", 1)[-1])
            found[path.relative_to(root).as_posix()] = "-".join(dict.fromkeys(it for it in words if it != "values"))
    return found


def _may_be_values(path: Path, root: Path) -> bool:
    says = mapping_of(path, root)
    return isinstance(says, Unread) or not ("sops" in says or {"apiVersion", "kind"} <= says.keys())
