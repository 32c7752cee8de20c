"""Finds the files that a kustomization reads, so that a push to one of them affects the stack.

Many fields of a kustomization can name a file. Instead of knowing them all, this module treats
every string as a possible path. Finding too many files only costs an unnecessary preview.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from sluiceway.adapters.kubectl.manifests.paths import find_kustomization
from sluiceway.adapters.kubectl.manifests.placeholders import placeholders_to_globs
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import Tree, as_mapping
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside


def find_external_inputs(stack: Stack, root: Path) -> tuple[str, ...]:
    """Return globs for what the stack's kustomization and its bases read outside its directory."""
    globs = []
    for path in _walk_inputs(root / stack.path, root):
        name = path.resolve().relative_to(root.resolve()).as_posix()
        if Path(name).is_relative_to(stack.path):
            continue
        name = placeholders_to_globs(name)
        # A missing path may be a file or a directory that the push has removed.
        if not path.is_dir():
            globs.append(name)
        if path.is_dir() or not path.exists():
            globs.append(f"{name}/**")
    return tuple(sorted(set(globs)))


def find_referenced_paths(node: Any, directory: Path, root: Path) -> Iterator[Path]:
    """Yield every path in the repository that a string in a kustomization might name."""
    if isinstance(node, dict | list):
        for child in node.values() if isinstance(node, dict) else node:
            yield from find_referenced_paths(child, directory, root)
    elif isinstance(node, str) and "\n" not in node:
        # A generator can name a file as `key=path`.
        _, _, path_after_key = node.rpartition("=")
        for name in {node, path_after_key}:
            path = directory / name
            if name and _may_be_in_repo(path, root) and path.resolve() != directory.resolve():
                yield path


def load_kustomization(directory: Path) -> Tree:
    """Parse a directory's kustomization. The result is empty if it is missing or unreadable."""
    name = find_kustomization(directory)
    if name is None:
        return {}
    try:
        return as_mapping(goyaml.load((directory / name).read_text(encoding="utf-8")))
    except (OSError, UnicodeDecodeError, goyaml.UnreadableYAML):
        return {}


def _walk_inputs(start: Path, root: Path) -> Iterator[Path]:
    pending = [start]
    visited = set()
    while pending:
        directory = pending.pop()
        if directory.resolve() in visited:
            continue
        visited.add(directory.resolve())

        for path in find_referenced_paths(load_kustomization(directory), directory, root):
            yield path
            if path.is_dir():
                pending.append(path)


def _may_be_in_repo(path: Path, root: Path) -> bool:
    try:
        path.stat()
    except FileNotFoundError:
        pass
    except (OSError, ValueError):
        # The string is too long for a path, or contains a character that no path can.
        return False
    return is_inside(path, root)
