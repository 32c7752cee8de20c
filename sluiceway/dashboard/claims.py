"""Which stacks files belong to: a stack's path, its inputs, and what its adapter reads elsewhere (decision 0109)."""

import os
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.base import ReadsElsewhere
from sluiceway.adapters.registry import find_adapter
from sluiceway.dashboard.step import Desk
from sluiceway.model.globs import glob_matches
from sluiceway.model.stacks import Stack

_CONFIG = ("sluiceway.yaml", "sluiceway.yml")


@dataclass(frozen=True, slots=True)
class Claimed:
    """The stacks that files belong to: all of them where one file, ``shared``, belongs to none alone."""

    stacks: frozenset[str]
    shared: str | None = None


def claimed(desk: Desk, files: Iterable[str]) -> Claimed:
    """Return the stacks that ``files`` of the repository belong to; those that ``scan.unrelated`` names to none.

    Nor do those outside of the project's root that no stack reads.
    """
    claims = {stack.id: _claims(desk, stack) for stack in desk.stacks.values()}
    found: set[str] = set()
    for file in sorted(_from_root(desk, file) for file in files):
        own = {stack for stack, globs in claims.items() if any(_matches(glob, file) for glob in globs)}
        if file in _CONFIG or not (own or _is_unrelated(desk, file)):
            return Claimed(frozenset(desk.stacks), file)
        found |= own
    return Claimed(frozenset(found))


def _matches(glob: str, file: str) -> bool:
    """Tell whether a glob of a stack names a file. One of the project's own means nothing above its root."""
    return glob.startswith("../") == file.startswith("../") and glob_matches(glob, file)


def _claims(desk: Desk, stack: Stack) -> tuple[str, ...]:
    """Return the globs of the files that belong to a stack: its path, its inputs, and what its adapter reads."""
    more = (stack.env_file,) if stack.env_file else ()
    adapter = find_adapter(stack.tool)
    root = desk.session.project.root
    elsewhere = adapter.reads(stack, root) if isinstance(adapter, ReadsElsewhere) else ()
    real = os.path.relpath((root / stack.path).resolve(), root.resolve())
    return (*_all_of(stack.path), *_all_of(real), *stack.inputs, *more, *elsewhere, *_linked(root, stack.path))


def _all_of(path: str) -> tuple[str, ...]:
    """Return the globs of a file or a directory: which of the two it was can't be told once a push took it away."""
    return ("**",) if path == "." else (path, f"{path}/**")


def _linked(root: Path, directory: str) -> Iterator[str]:
    """Yield the globs of what links below a stack's directory lead to elsewhere, also above the root."""
    top, own = root.resolve(), (root / directory).resolve()
    for at, folders, files in os.walk(own):
        paths = (Path(at, name) for name in (*folders, *files))
        for target in (Path(os.path.realpath(path)) for path in paths if path.is_symlink()):
            if not target.is_relative_to(own):
                place = os.path.relpath(target, top)
                yield f"{place}/**" if target.is_dir() else place


def _is_unrelated(desk: Desk, file: str) -> bool:
    return file.startswith("../") or any(glob_matches(glob, file) for glob in desk.config.scan.unrelated)


def _from_root(desk: Desk, file: str) -> str:
    """Return a file of the repository as ``sluiceway.yaml`` names it: from the root of the project."""
    return os.path.relpath(file, desk.project or ".")
