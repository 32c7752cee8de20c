"""Finds the charts of a repo that look like releases, and their values files, for ``sluiceway init``."""

import os
import posixpath
import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.encrypted_files import display_path, explain_left_out, read_if_encrypted
from sluiceway.adapters.helm.chart import charts, encrypted
from sluiceway.adapters.helm.chart.yaml_files import Unread, mapping_of
from sluiceway.adapters.layout import (
    UNINSTALLER_REASON,
    find_sample_directory,
    guess_environment,
    is_base,
    is_uninstaller,
    path_and_parents,
    split_words,
)
from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.model.sops import is_metadata
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside, relative_to_root

_PLACES = (
    "*values*.y*ml",
    "values/*.y*ml",
    "values/*/*.y*ml",
    "env*/*.y*ml",
    "env*/*/*values*.y*ml",
)
_SECRETS = ("*secret*.y*ml", "secrets/*.y*ml", "env*/*/*secret*.y*ml")

_ValuesFiles = dict[str, str]
"""Files, by their paths from the root, with the words of each path that tell it from the others."""


def _values_inside(root: Path, chart: str) -> _ValuesFiles:
    """Return the values files in the directory of a chart, but for its defaults."""
    bare = {
        file: name for file, name in _at(root, chart, ("*.y*ml",)).items() if _is_environment(name)
    }
    return {file: name for file, name in (bare | _at(root, chart, _PLACES)).items() if name}


def _values_above(root: Path, charts: list[str]) -> _ValuesFiles:
    """Return the values files that belong to the directories above some charts."""
    places = {place for chart in charts for place in path_and_parents(chart)}.difference(charts)
    return {
        file: name for place in sorted(places) for file, name in _at(root, place, _PLACES).items()
    }


def _plainly_named(files: _ValuesFiles) -> _ValuesFiles:
    """Return those that are named for an environment or for all, and nothing else: not ``redis-prod.yaml``."""
    return {file: name for file, name in files.items() if _is_environment(name) or is_base(name)}


def _by_environment(files: _ValuesFiles, chart: str) -> dict[str, list[str]]:
    """Return the files of each environment, behind those that are common to all."""
    common = [file for file, name in files.items() if is_base(name)]
    found: dict[str, list[str]] = {}
    for file, name in sorted(files.items()):
        if file not in common and guess_environment(os.path.relpath(file, chart)):
            found.setdefault(name, [*common, file])
    return found or {"": common}


def _is_environment(name: str) -> bool:
    return bool(name) and all(map(guess_environment, split_words(name)))


def _at(root: Path, directory: str, patterns: tuple[str, ...]) -> _ValuesFiles:
    found: _ValuesFiles = {}
    for path in sorted(path for pattern in patterns for path in (root / directory).glob(pattern)):
        file = path.relative_to(root / directory)
        if re.fullmatch(r"\w[\w./-]*", file.as_posix(), re.ASCII) and _may_be_values(path, root):
            words = split_words(file.with_suffix("").as_posix().split("/", 1)[-1])
            found[path.relative_to(root).as_posix()] = "-".join(
                dict.fromkeys(it for it in words if it != "values")
            )
    return found


def _may_be_values(path: Path, root: Path) -> bool:
    says = mapping_of(path, root)
    return isinstance(says, Unread) or not (
        is_metadata(says.get("sops")) or {"apiVersion", "kind"} <= says.keys()
    )


def _encrypted_values(root: Path, chart: str) -> list[str]:
    """Return the encrypted files in and above a chart that look like values, as helm-secrets names them too."""
    patterns: dict[str, tuple[str, ...]] = dict.fromkeys(
        path_and_parents(chart), (*_PLACES, *_SECRETS)
    )
    patterns[chart] += ("*.y*ml",)
    paths = (
        path
        for place, globs in patterns.items()
        for glob in globs
        for path in (root / place).glob(glob)
    )
    trees = {path: mapping_of(path, root) for path in paths if read_if_encrypted(path, root)}
    return sorted(
        display_path(path, root)
        for path, tree in trees.items()
        if not isinstance(tree, Unread)
        and is_metadata(tree.get("sops"))
        and not {"apiVersion", "kind"} <= tree.keys()
    )


_EXPLAINED = (
    "release, namespace: guessed. If the chart is installed already, write what `helm list -A` shows.",
    "valuesFiles: they must hold all values of an installed release (`helm get values`); a deploy keeps no others.",
    "createNamespace: the first deploy makes the namespace.",
)
_UNUSED = (
    "values that no stack above reads: add each to `valuesFiles`, or give it a release of its own"
)
_ENCRYPTED = (
    "values encrypted with SOPS: decrypt them before Sluiceway runs, and add them to `valuesFiles`"
)
_LACKS_VALUES = (
    "values that are encrypted with SOPS are left out below, and this release may need them"
)


def propose(root: Path) -> list[Proposal]:
    """Return the releases of each chart that stands for itself, and the charts that are left out."""
    found = [
        path for path, names in walk_source_directories(root, vendored=True) if charts.FILE in names
    ]
    trees = {path: charts.tree(root / path, root) for path in found if not _is_held(path, found)}
    samples = {path for path in trees if find_sample_directory(root, path)}
    # A chart that only its own example or test depends on is still the one that people install.
    needed = {
        need
        for path, tree in trees.items()
        for need in tree
        if need != path and (path not in samples or need in samples)
    }
    proposals: list[Proposal] = []
    first: dict[tuple[str, str], str] = {}
    for path in sorted(trees, key=lambda path: (path in samples, path.count("/"), path)):
        chart = trees[path].get(relative_to_root(root / path, root) or path)
        if chart is None:
            proposals.append(Proposal(path, {}, left_out=f"its {charts.FILE} can't be read"))
        elif path in needed or _is_library(root / path, root) or "base" in path.split("/")[:-1]:
            proposals.append(
                Proposal(
                    path, {}, left_out="library charts, and charts that are part of something else"
                )
            )
        elif flaw := _flaw(root, path):
            proposals.append(Proposal(path, {}, left_out=flaw))
        elif (other := first.setdefault((chart.name, guess_environment(path)), path)) != path:
            proposals.append(Proposal(path, {}, left_out=f"the same chart name as {other}"))
    releases = {path: _slug(name) or "release" for (name, _environment), path in first.items()}
    return [*proposals, *_with_values(root, releases, samples)]


def _flaw(root: Path, path: str) -> str:
    if is_uninstaller(path):
        return UNINSTALLER_REASON
    return explain_left_out(encrypted.in_stack(Stack(path, path, "helm", {"chart": "./"}), root))


def _is_held(path: str, found: Iterable[str]) -> bool:
    """Tell whether a chart lies in the ``charts`` of another."""
    return any(
        path.startswith("charts/" if other == "." else f"{other}/charts/") for other in found
    )


def _is_library(directory: Path, root: Path) -> bool:
    says = charts.read(directory, root)
    return not isinstance(says, Unread) and says.get("type") == "library"


def _with_values(root: Path, releases: dict[str, str], samples: set[str]) -> Iterator[Proposal]:
    """Yield a release for each environment that has a values file, else one; then the values that none of them reads.

    Whose the values outside of a chart are is clear only where there is one chart.
    """
    outside = _values_above(root, list(releases))
    deployed = releases.keys() - samples
    seen, used = set(outside), set[str]()
    encrypted_files = {path: _encrypted_values(root, path) for path in releases}
    for path, release in releases.items():
        files = _values_inside(root, path) | (_plainly_named(outside) if deployed == {path} else {})
        seen.update(files)
        environments = _by_environment(files, path)
        for name, values in environments.items():
            used.update(values)
            if len(environments) > 1:
                proposal = replace(_release(path, release, name, values), name=name)
            else:
                proposal = _release(
                    path, release, guess_environment(posixpath.dirname(path)), values
                )
            yield replace(proposal, unsure=_LACKS_VALUES if encrypted_files[path] else "")
    yield from (
        Proposal(file, {}, left_out=_ENCRYPTED)
        for file in sorted(set().union(*encrypted_files.values()))
    )
    yield from (Proposal(file, {}, left_out=_UNUSED) for file in sorted(seen - used))


def _release(path: str, release: str, environment: str, values: list[str]) -> Proposal:
    options = {
        "release": release,
        "namespace": _slug(f"{release[:30]}-{environment}") if environment else release,
        "chart": "./",
        **({"valuesFiles": [posixpath.relpath(file, path) for file in values]} if values else {}),
        "createNamespace": True,
    }
    return Proposal(path, options, explained=_EXPLAINED, applications=frozenset({release}))


def _slug(name: str) -> str:
    return re.sub(r"[^a-z0-9-]+", "-", name.lower()).strip("-")[:53].strip("-")


def reads(stack: Stack, root: Path) -> tuple[str, ...]:
    """Return globs of the release's chart, of the local charts that it depends on, and of its values files.

    A chart above the root, which discovery doesn't follow, is helm's to build: it counts as well, with those it needs.
    """
    directory, local = root / stack.path, charts.tree_of(stack, root)
    needed = (it.place(root / path) for path in local for it in charts.listed(root / path, root))
    above = [need for need in needed if need and not is_inside(need, root)]
    values = [
        relative_to_root(Path(os.path.normpath(directory / file)), root)
        for file in stack.options.get("valuesFiles", ())
    ]
    anywhere = Path(root.absolute().anchor)
    above += [anywhere / path for need in tuple(above) for path in charts.tree(need, anywhere)]
    places = {*local, *(os.path.relpath(need.resolve(), root.resolve()) for need in above)}
    return tuple(
        sorted({*(f"{path}/**" for path in places), *(path for path in values if path is not None)})
    )
