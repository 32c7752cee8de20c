"""Which files of a stack kubectl reads and in what order, and what ``sluiceway check`` says about them."""

import os
import stat
from collections.abc import Iterator
from pathlib import Path

from sluiceway.adapters.base import FileProblem
from sluiceway.adapters.kubectl.commands import KubectlTarget
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside

KUSTOMIZATIONS = ("kustomization.yaml", "kustomization.yml", "Kustomization")
"""The names kustomize reads."""

_EXTENSIONS = (".yaml", ".yml", ".json")
_OWN_FILES = frozenset({"sluiceway.yaml", "sluiceway.yml"})
_IF_MEANT = "or set `allowEmpty: true` if the stack is meant to be empty"


def kustomization_in(directory: Path) -> str | None:
    """Return the name of the kustomization that ``directory`` holds, or None."""
    return next((name for name in KUSTOMIZATIONS if (directory / name).is_file()), None)


def manifest_files(path: Path, root: Path, *, recursive: bool) -> list[Path]:
    """Return what ``kubectl apply -f`` reads of a path: a directory's manifests, or the one file, whatever its name."""
    if path.is_dir():
        return [path / name for name in manifest_names(path, root, recursive=recursive)]
    return [path] if os.path.lexists(path) else []


def manifest_names(directory: Path, root: Path, *, recursive: bool) -> list[str]:
    """Return the manifests of ``directory`` as kubectl would read them, as paths relative to it, in its order.

    One level deep the names stand in code unit order; ``recursive`` is Go's ``filepath.Walk``: byte order within one
    directory, a subdirectory where its name falls, no directory link followed. The root's own ``sluiceway.yaml`` is
    left out. Raises ``OSError`` when a directory can't be read.
    """
    if recursive:
        return list(_walk(directory, ""))
    own = _OWN_FILES if directory.resolve() == root.resolve() else frozenset[str]()
    with os.scandir(directory) as entries:
        names = [
            e.name
            for e in entries
            if e.name.endswith(_EXTENSIONS) and not e.is_dir(follow_symlinks=False)
        ]
    return sort_by_code_unit(name for name in names if name not in own)


def _walk(directory: Path, below: str) -> Iterator[str]:
    with os.scandir(directory / below) as entries:
        found = sorted(entries, key=lambda entry: os.fsencode(entry.name))
    for entry in found:
        name = f"{below}{entry.name}"
        if entry.is_dir(follow_symlinks=False):
            yield from _walk(directory, f"{name}/")
        elif entry.name.endswith(_EXTENSIONS):
            yield name


def file_problem(path: Path, root: Path) -> str | None:
    """Return why a manifest can't be read, or None: a link out of the repo, a dangling one, no regular file."""
    if path.is_symlink() and not is_inside(path, root):
        return "is a link that leads out of the repo: put what it leads to there"
    try:
        mode = path.stat().st_mode
    except OSError:
        return "can't be read (a link to nothing, or no permission): mend it, or remove it"
    if not stat.S_ISREG(mode):
        return "is no regular file: put one there"
    return None


def check(stack: Stack, root: Path) -> list[FileProblem]:
    """Return what is wrong with the files of a stack whose directory exists. Starts no tool, reaches no cluster."""
    directory, target = root / stack.path, KubectlTarget.of(stack)
    try:
        if kustomization_in(directory):
            wrong = f"{stack.path} holds a kustomization, which lists its own files: leave recursive out"
            return [FileProblem("options.recursive", wrong)] if target.recursive else []
        if target.recursive and stack.path == ".":
            return [
                FileProblem(
                    "options.recursive",
                    "would read every file of the repo: give the stack a directory",
                )
            ]
        nested = _nested_kustomizations(stack, directory) if target.recursive else []
        return [*nested, *_check_manifests(stack, directory, root, target)]
    except OSError as error:
        return [FileProblem("path", f"can't be read ({error.strerror}): see who may read it")]


def check_path(stack: Stack, root: Path) -> list[FileProblem]:
    """Return what is wrong with a stack whose path is no directory."""
    path, target = root / stack.path, KubectlTarget.of(stack)
    if path.name in KUSTOMIZATIONS:
        return [
            FileProblem(
                "path", f"names a kustomization: write its directory, `{Path(stack.path).parent}`"
            )
        ]
    if not path.exists():
        wrong = f"there is no such file or directory: mend the path, {_IF_MEANT}"
        return [] if target.allow_empty else [FileProblem("path", wrong)]
    if target.recursive:
        return [
            FileProblem("options.recursive", f"{stack.path} is a single file: leave recursive out")
        ]
    problem = file_problem(path, root)
    return [FileProblem("path", problem)] if problem else []


def _nested_kustomizations(stack: Stack, directory: Path) -> list[FileProblem]:
    found = (
        os.path.relpath(Path(at, name), directory)
        for at, _folders, names in os.walk(directory)
        for name in names
        if name in KUSTOMIZATIONS
    )
    return [
        FileProblem(
            "options.recursive",
            f"{stack.path}/{name} is a kustomization, which kubectl -R reads as a manifest: make it a stack",
        )
        for name in sort_by_code_unit(found)
    ]


def _check_manifests(
    stack: Stack, directory: Path, root: Path, target: KubectlTarget
) -> list[FileProblem]:
    names = manifest_names(directory, root, recursive=target.recursive)
    if not names and not target.allow_empty:
        where = "and below " if target.recursive else ""
        wrong = (
            f"{stack.path} {where}holds no kustomization and no manifest (*.yaml, *.yml or *.json)"
        )
        return [FileProblem("path", f"{wrong}: add one, {_IF_MEANT}")]
    problems = ((name, file_problem(directory / name, root)) for name in names)
    return [
        FileProblem("path", f"{stack.path}/{name} {problem}")
        for name, problem in problems
        if problem
    ]
