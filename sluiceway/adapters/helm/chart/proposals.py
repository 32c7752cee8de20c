"""Finds the charts that look like releases, and their values files, for ``sluiceway init``."""

import os
import posixpath
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from sluiceway.adapters.base import Proposal
from sluiceway.adapters.encrypted_files import display_path, explain_left_out, read_if_encrypted
from sluiceway.adapters.helm.chart.charts import CHART_FILE, find_charts, read_metadata
from sluiceway.adapters.helm.chart.encrypted import find_encrypted_inputs
from sluiceway.adapters.helm.chart.yaml_files import UnreadableFile, read_mapping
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
from sluiceway.repo_files import relative_to_root

_ANY_YAML_GLOB = "*.y*ml"
_VALUES_GLOBS = (
    "*values*.y*ml",
    "values/*.y*ml",
    "values/*/*.y*ml",
    "env*/*.y*ml",
    "env*/*/*values*.y*ml",
)
_SECRETS_GLOBS = ("*secret*.y*ml", "secrets/*.y*ml", "env*/*/*secret*.y*ml")
_PLAIN_PATH = re.compile(r"\w[\w./-]*", re.ASCII)
_MAX_RELEASE_NAME_LENGTH = 53

_OPTION_COMMENTS = (
    (
        "release, namespace: guessed. If the chart is installed already, write what `helm list -A` "
        "shows."
    ),
    (
        "valuesFiles: they must contain all values of an installed release (`helm get values`); a "
        "deploy keeps no others."
    ),
    "createNamespace: the first deploy creates the namespace.",
)
_UNUSED_VALUES = (
    "values that no stack above reads: add each to `valuesFiles`, or give it a release of its own"
)
_ENCRYPTED_VALUES = "values encrypted with SOPS that fit no stack above: add each to the `valuesFiles` of its release"
_MAY_LACK_VALUES = (
    "values that are encrypted with SOPS are left out below, and this release may need them"
)
_SECRET_WORDS = frozenset({"secret", "secrets", "enc", "encrypted", "sops"})

_ValuesFiles = dict[str, str]
"""Maps the repo path of a values file to its label: ``prod`` for ``web/values-prod.yaml``."""


def propose_releases(root: Path, find_owner: Callable[[str], str | None]) -> list[Proposal]:
    """Propose releases for each standalone chart, and list the charts that are left out.

    ``find_owner`` returns the helmfile that has the values of a chart, if there is one.
    """
    charts_by_path = {path: find_charts(root / path, root) for path in _find_chart_paths(root)}
    samples = {path for path in charts_by_path if find_sample_directory(root, path)}
    dependencies = _find_dependency_paths(charts_by_path, samples)

    left_out = []
    # If several charts have the same name and environment, only the first is proposed.
    first_paths: dict[tuple[str, str], str] = {}
    for path in sorted(charts_by_path, key=lambda path: (path in samples, path.count("/"), path)):
        chart = charts_by_path[path].get(relative_to_root(root / path, root) or path)
        if chart is None:
            reason = f"its {CHART_FILE} can't be read"
        elif owner := find_owner(path):
            reason = f"{owner} has the values of this chart, so it is no stack by itself"
        elif not (reason := _find_reason_to_skip(root, path, dependencies)):
            first_path = first_paths.setdefault((chart.name, guess_environment(path)), path)
            if first_path == path:
                continue
            reason = f"the same chart name as {first_path}"
        left_out.append(Proposal(path, {}, left_out=reason))

    releases = {path: _to_slug(name) or "release" for (name, _), path in first_paths.items()}
    return [*left_out, *_propose_with_values(root, releases, samples)]


def _find_chart_paths(root: Path) -> list[str]:
    """Return the directories of all charts that are not in another chart's ``charts``."""
    directories = walk_source_directories(root, vendored=True)
    paths = [path for path, file_names in directories if CHART_FILE in file_names]
    subchart_prefixes = tuple("charts/" if path == "." else f"{path}/charts/" for path in paths)
    return [path for path in paths if not path.startswith(subchart_prefixes)]


def _find_dependency_paths(
    charts_by_path: Mapping[str, Iterable[str]], samples: Collection[str]
) -> set[str]:
    dependencies = set()
    for path, needed_paths in charts_by_path.items():
        for needed in needed_paths:
            # If only its own example or test depends on a chart, people still install that chart.
            is_needed_by_sample = path in samples and needed not in samples
            if needed != path and not is_needed_by_sample:
                dependencies.add(needed)
    return dependencies


def _find_reason_to_skip(root: Path, path: str, dependencies: Collection[str]) -> str:
    is_below_base = "base" in path.split("/")[:-1]
    if path in dependencies or is_below_base or _is_library(root / path, root):
        return "library charts, and charts that are part of something else"
    if is_uninstaller(path):
        return UNINSTALLER_REASON
    stack = Stack(path, path, "helm", {"chart": "./"})
    return explain_left_out(find_encrypted_inputs(stack, root))


def _is_library(directory: Path, root: Path) -> bool:
    metadata = read_metadata(directory, root)
    return not isinstance(metadata, UnreadableFile) and metadata.get("type") == "library"


def _propose_with_values(
    root: Path, releases: Mapping[str, str], samples: set[str]
) -> Iterator[Proposal]:
    """Yield a release for each chart and environment, and then the values files that none uses."""
    outer_files = _find_values_above(root, releases)
    real_charts = releases.keys() - samples
    all_files = set(outer_files)
    used_files: set[str] = set()
    encrypted_files: set[str] = set()

    for path, release in releases.items():
        files = _find_values_inside(root, path)
        # Files outside the chart are assigned to it only if it is the only chart.
        if real_charts == {path}:
            files |= _select_generic_files(outer_files)
        all_files.update(files)

        encrypted = _find_encrypted_values(root, path)
        encrypted_files.update(encrypted)
        own_encrypted = [
            file for file in encrypted if real_charts == {path} or path in path_and_parents(file)
        ]

        files_by_environment = _group_by_environment(files, path)
        files_by_environment = _add_encrypted(files_by_environment, own_encrypted, path)
        lacks_values = bool(encrypted.difference(*files_by_environment.values()))
        for environment, values_files in files_by_environment.items():
            used_files.update(values_files)
            if len(files_by_environment) > 1:
                proposal = _propose_release(path, release, environment, values_files)
                proposal = replace(proposal, name=environment, environment=environment)
            else:
                parent_environment = guess_environment(posixpath.dirname(path))
                proposal = _propose_release(path, release, parent_environment, values_files)
            yield replace(proposal, unsure=_MAY_LACK_VALUES if lacks_values else "")

    for file in sorted(encrypted_files - used_files):
        yield Proposal(file, {}, left_out=_ENCRYPTED_VALUES)
    for file in sorted(all_files - used_files):
        yield Proposal(file, {}, left_out=_UNUSED_VALUES)


def _propose_release(path: str, release: str, environment: str, files: list[str]) -> Proposal:
    options: dict[str, Any] = {
        "release": release,
        "namespace": _to_slug(f"{release[:30]}-{environment}") if environment else release,
        "chart": "./",
    }
    if files:
        options["valuesFiles"] = [posixpath.relpath(file, path) for file in files]
    options["createNamespace"] = True
    return Proposal(path, options, explained=_OPTION_COMMENTS, applications=frozenset({release}))


def _to_slug(name: str) -> str:
    slug = re.sub(r"[^a-z0-9-]+", "-", name.lower()).strip("-")
    return slug[:_MAX_RELEASE_NAME_LENGTH].strip("-")


# Values files


def _find_values_inside(root: Path, chart: str) -> _ValuesFiles:
    """Return the values files in a chart's directory, except for its own ``values.yaml``."""
    yaml_files = _glob_values(root, chart, [_ANY_YAML_GLOB])
    files = {file: label for file, label in yaml_files.items() if _is_environment(label)}
    files |= _glob_values(root, chart, _VALUES_GLOBS)
    return {file: label for file, label in files.items() if label}


def _find_values_above(root: Path, charts: Collection[str]) -> _ValuesFiles:
    parents = {parent for chart in charts for parent in path_and_parents(chart)}
    files: _ValuesFiles = {}
    for directory in sorted(parents.difference(charts)):
        files |= _glob_values(root, directory, _VALUES_GLOBS)
    return files


def _select_generic_files(files: _ValuesFiles) -> _ValuesFiles:
    """Keep ``prod.yaml`` and ``common.yaml``, but not ``redis-prod.yaml``."""
    return {
        file: label for file, label in files.items() if _is_environment(label) or is_base(label)
    }


def _group_by_environment(files: _ValuesFiles, chart: str) -> dict[str, list[str]]:
    """Return the files of each environment, preceded by those that all environments share."""
    common = [file for file, label in files.items() if is_base(label)]
    groups: dict[str, list[str]] = {}
    for file, label in sorted(files.items()):
        if file not in common and guess_environment(os.path.relpath(file, chart)):
            groups.setdefault(label, [*common, file])
    return groups or {"": common}


def _add_encrypted(
    groups: dict[str, list[str]], encrypted: Iterable[str], chart: str
) -> dict[str, list[str]]:
    """Append ``secrets.yaml`` to each environment's files, and ``secrets-prod.yaml`` to its own."""
    files_by_label: dict[str, list[str]] = {}
    for file in sorted(encrypted):
        name = re.sub(r"^(?:\.\./)+", "", posixpath.relpath(file, chart))
        words = _label_values_file(Path(name)).split("-")
        label = "-".join(word for word in words if word not in _SECRET_WORDS)
        files_by_label.setdefault("" if is_base(label) else label, []).append(file)

    environments = [label for label in files_by_label if _is_environment(label)]
    if environments and list(groups) == [""]:
        groups = dict.fromkeys(environments, groups[""])
    common = files_by_label.pop("", [])
    return {
        environment: [*files, *common, *files_by_label.get(environment, [])]
        for environment, files in groups.items()
    }


def _is_environment(label: str) -> bool:
    return bool(label) and all(map(guess_environment, split_words(label)))


def _glob_values(root: Path, directory: str, globs: Iterable[str]) -> _ValuesFiles:
    files = {}
    for path in sorted(path for glob in globs for path in (root / directory).glob(glob)):
        relative_path = path.relative_to(root / directory)
        if _PLAIN_PATH.fullmatch(relative_path.as_posix()) and _may_be_values(path, root):
            files[path.relative_to(root).as_posix()] = _label_values_file(relative_path)
    return files


def _label_values_file(path: Path) -> str:
    """Join the words of a path, without a leading directory such as ``envs`` or ``values``."""
    distinctive_part = path.with_suffix("").as_posix().split("/", 1)[-1]
    words = [word for word in split_words(distinctive_part) if word != "values"]
    return "-".join(dict.fromkeys(words))


def _may_be_values(path: Path, root: Path) -> bool:
    content = read_mapping(path, root)
    if isinstance(content, UnreadableFile):
        return True
    return not is_metadata(content.get("sops")) and not _is_manifest(content)


def _find_encrypted_values(root: Path, chart: str) -> set[str]:
    """Return the encrypted values in and above a chart, also under the names of helm-secrets."""
    paths = list((root / chart).glob(_ANY_YAML_GLOB))
    for directory in path_and_parents(chart):
        for glob in (*_VALUES_GLOBS, *_SECRETS_GLOBS):
            paths += (root / directory).glob(glob)

    files = set()
    for path in paths:
        if not read_if_encrypted(path, root):
            continue
        content = read_mapping(path, root)
        if isinstance(content, UnreadableFile) or _is_manifest(content):
            continue
        if is_metadata(content.get("sops")):
            files.add(display_path(path, root))
    return files


def _is_manifest(content: Mapping[str, Any]) -> bool:
    return "apiVersion" in content and "kind" in content
