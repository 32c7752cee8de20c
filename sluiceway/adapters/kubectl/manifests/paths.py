"""Lists the files of a stack in the order in which kubectl reads them, and checks them."""

import os
import stat
from collections.abc import Iterator
from pathlib import Path

from sluiceway.adapters.base import FileProblem
from sluiceway.adapters.kubectl.target import KubectlTarget
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside

KUSTOMIZATION_NAMES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
MANIFEST_EXTENSIONS = (".yaml", ".yml", ".json")
_CONFIG_NAMES = ("sluiceway.yaml", "sluiceway.yml")
_ALLOW_EMPTY_HINT = "or set `allowEmpty: true` if the stack is meant to be empty"


def find_kustomization(directory: Path) -> str | None:
    """Return the file name of the directory's kustomization, or None if it has none."""
    for name in KUSTOMIZATION_NAMES:
        if (directory / name).is_file():
            return name
    return None


def list_manifest_files(path: Path, root: Path, *, recursive: bool) -> list[Path]:
    """Return what ``kubectl apply -f`` reads: a directory's manifests, or a file of any name."""
    if path.is_dir():
        return [path / name for name in list_manifest_names(path, root, recursive=recursive)]
    return [path] if os.path.lexists(path) else []


def list_manifest_names(directory: Path, root: Path, *, recursive: bool) -> list[str]:
    """Return the manifests of a directory, relative to it and in order. Raises ``OSError``."""
    if recursive:
        return list(_walk_like_go(directory, ""))

    with os.scandir(directory) as entries:
        names = [
            entry.name
            for entry in entries
            if entry.name.endswith(MANIFEST_EXTENSIONS) and not entry.is_dir(follow_symlinks=False)
        ]
    # Sluiceway's own configuration is not a manifest.
    if directory.resolve() == root.resolve():
        names = [name for name in names if name not in _CONFIG_NAMES]
    return sort_by_code_unit(names)


def find_file_problem(path: Path, root: Path) -> str | None:
    """Return why a manifest file must not or cannot be read, or None if it can."""
    if path.is_symlink() and not is_inside(path, root):
        return "is a link that leads out of the repo: replace it with a copy of its target"
    try:
        mode = path.stat().st_mode
    except OSError:
        return "can't be read (a broken link, or no permission): fix it or remove it"
    if not stat.S_ISREG(mode):
        return "is not a regular file: replace it with one"
    return None


def _walk_like_go(directory: Path, prefix: str) -> Iterator[str]:
    """Walk like Go's ``filepath.Walk``: depth first, in byte order, without following symlinks."""
    with os.scandir(directory / prefix) as entries:
        sorted_entries = sorted(entries, key=lambda entry: os.fsencode(entry.name))
    for entry in sorted_entries:
        if entry.is_dir(follow_symlinks=False):
            yield from _walk_like_go(directory, f"{prefix}{entry.name}/")
        elif entry.name.endswith(MANIFEST_EXTENSIONS):
            yield prefix + entry.name


# Checks for `sluiceway check`, which run no tool


def check_directory_stack(stack: Stack, root: Path) -> list[FileProblem]:
    """Return the problems of a stack whose path is a directory."""
    directory = root / stack.path
    target = KubectlTarget.from_stack(stack)
    try:
        if find_kustomization(directory):
            problem = (
                f"{stack.path} has a kustomization, which lists its own files: remove this option"
            )
            return [FileProblem("options.recursive", problem)] if target.recursive else []
        if target.recursive and stack.path == ".":
            problem = "would read every file of the repo: move the manifests to a subdirectory"
            return [FileProblem("options.recursive", problem)]

        problems = _check_nested_kustomizations(stack, directory) if target.recursive else []
        return problems + _check_manifest_files(stack, root, target)
    except OSError as error:
        return [
            FileProblem("path", f"can't be read ({error.strerror}): check its path and permissions")
        ]


def check_file_stack(stack: Stack, root: Path) -> list[FileProblem]:
    """Return the problems of a stack whose path is a file or does not exist."""
    path = root / stack.path
    target = KubectlTarget.from_stack(stack)
    if path.name in KUSTOMIZATION_NAMES:
        problem = f"is a kustomization file: use its directory, `{Path(stack.path).parent}`"
        return [FileProblem("path", problem)]
    if not path.exists():
        problem = f"there is no such file or directory: fix the path, {_ALLOW_EMPTY_HINT}"
        return [] if target.allow_empty else [FileProblem("path", problem)]
    if target.recursive:
        problem = f"{stack.path} is a single file: remove this option"
        return [FileProblem("options.recursive", problem)]

    file_problem = find_file_problem(path, root)
    return [FileProblem("path", file_problem)] if file_problem else []


def _check_nested_kustomizations(stack: Stack, directory: Path) -> list[FileProblem]:
    kustomizations = []
    for parent, _, file_names in os.walk(directory):
        paths = [Path(parent, name) for name in file_names if name in KUSTOMIZATION_NAMES]
        kustomizations += [os.path.relpath(path, directory) for path in paths]

    problems = []
    for name in sort_by_code_unit(kustomizations):
        problem = (
            f"{stack.path}/{name} is a kustomization, which kubectl -R would read as a manifest: "
            "make its directory a separate stack"
        )
        problems.append(FileProblem("options.recursive", problem))
    return problems


def _check_manifest_files(stack: Stack, root: Path, target: KubectlTarget) -> list[FileProblem]:
    directory = root / stack.path
    names = list_manifest_names(directory, root, recursive=target.recursive)
    if not names and not target.allow_empty:
        scope = "(with its subdirectories) " if target.recursive else ""
        problem = (
            f"{stack.path} {scope}has no kustomization and no manifest (*.yaml, *.yml or *.json)"
        )
        return [FileProblem("path", f"{problem}: add one, {_ALLOW_EMPTY_HINT}")]

    problems = []
    for name in names:
        file_problem = find_file_problem(directory / name, root)
        if file_problem:
            problems.append(FileProblem("path", f"{stack.path}/{name} {file_problem}"))
    return problems
