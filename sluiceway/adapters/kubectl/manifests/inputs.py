"""The files that a kustomization reads outside its own directory: a push that touches one concerns the stack."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from sluiceway.adapters.kubectl.manifests.paths import kustomization_in
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import Tree, as_mapping
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside


def reads(stack: Stack, root: Path) -> tuple[str, ...]:
    """Return globs of all that the stack's kustomization, and those it reads, name outside of its directory."""
    found = _read_by(root, root / stack.path)
    return tuple(sorted(found[path] for path in found if not Path(path).is_relative_to(stack.path)))


def _read_by(root: Path, directory: Path) -> dict[str, str]:
    """Return what a kustomization reads, each by its path from the root, as a glob."""
    found: dict[str, str] = {}
    waiting, met = [directory], set[Path]()
    while waiting:
        here = waiting.pop()
        if here.resolve() in met:
            continue
        met.add(here.resolve())
        for path in named_by(kustomization_of(here), here, root):
            place = path.resolve().relative_to(root.resolve()).as_posix()
            if path.is_dir():
                found[place] = f"{place}/**"
                waiting.append(path)
            else:
                found[place] = place
            if not path.exists():  # what a push took away, a file or a directory, has changed too
                found[f"{place}/**"] = f"{place}/**"
    return found


def named_by(node: Any, directory: Path, root: Path) -> Iterator[Path]:
    """Yield what any text in a kustomization may name: too much is claimed rather than too little."""
    if isinstance(node, dict):
        for one in node.values():
            yield from named_by(one, directory, root)
    elif isinstance(node, list):
        for one in node:
            yield from named_by(one, directory, root)
    elif isinstance(node, str) and node and "\n" not in node:
        for text in {node, node.rpartition("=")[2]}:
            path = directory / text
            if text and _may_be_in_repo(path, root) and path.resolve() != directory.resolve():
                yield path


def _may_be_in_repo(path: Path, root: Path) -> bool:
    try:
        path.stat()
    except FileNotFoundError:
        pass
    except (OSError, ValueError):  # too long for a name, or nothing that could be one
        return False
    return is_inside(path, root)


def kustomization_of(directory: Path) -> Tree:
    """Return what the kustomization of a directory says; nothing where there is none, or it can't be read."""
    name = kustomization_in(directory)
    try:
        return (
            as_mapping(goyaml.load((directory / name).read_text(encoding="utf-8"))) if name else {}
        )
    except (OSError, UnicodeDecodeError, goyaml.UnreadableYAML):
        return {}
