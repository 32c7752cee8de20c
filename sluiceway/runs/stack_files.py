"""Which files belong to a stack. A push scans by this, and an approval covers files by it.

A stack *claims* its path, its ``inputs`` and env files, the files that its adapter reads, and the
targets of links among them. A file of the project that no stack claims is *shared*.
"""

import os
import posixpath
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.base import ReadsElsewhere
from sluiceway.adapters.registry import find_adapter
from sluiceway.model.globs import GuessedGlob, glob_matches, list_fixed_segments
from sluiceway.model.stacks import Stack

_LinkFinder = Callable[[Path], list[Path]]


class FileClaim(NamedTuple):
    """A glob of files that belong to a stack."""

    stack: str
    glob: str
    """Relative to the top of the repo."""
    is_loose: bool
    """A loose claim touches its stack, but does not stop the file from being shared."""


def list_file_claims(stacks: Iterable[Stack], root: Path, directory: str) -> Iterator[FileClaim]:
    """Yield the claims of the project at ``root``, whose path in the repo is ``directory``."""
    find_links = cache(_find_links)
    for stack in stacks:
        for glob in _list_globs(stack, root.resolve(), directory, find_links):
            # Such a claim can cover a whole directory, and would then leave no file shared.
            is_loose = (
                isinstance(glob, GuessedGlob) or glob.startswith("../") or stack.origin == "unasked"
            )
            yield FileClaim(stack.id, posixpath.normpath(posixpath.join(directory, glob)), is_loose)


def _list_globs(stack: Stack, root: Path, directory: str, find_links: _LinkFinder) -> Iterator[str]:
    """Yield the globs of a stack's files relative to ``root``, following links within the repo."""
    pending = [*stack.inputs, *stack.env_files, *_get_path_globs(stack.path)]
    adapter = find_adapter(stack.tool)
    if isinstance(adapter, ReadsElsewhere):
        pending += adapter.reads(stack, root)
    yield from pending

    repo_top = Path(os.path.normpath(root / os.path.relpath(".", directory or ".")))
    seen = set(pending)
    while pending:
        glob = pending.pop()
        for target in _find_link_targets(glob, root, find_links):
            if not target.is_relative_to(repo_top):
                continue
            for path_glob in set(_get_path_globs(os.path.relpath(target, root))) - seen:
                seen.add(path_glob)
                new_glob = GuessedGlob(path_glob) if isinstance(glob, GuessedGlob) else path_glob
                pending.append(new_glob)
                yield new_glob


def _get_path_globs(path: str) -> list[str]:
    """Match a path both as a file and as a directory. Once it is deleted, it could be either."""
    return ["**"] if path == "." else [path, f"{path}/**"]


def _find_link_targets(glob: str, root: Path, find_links: _LinkFinder) -> Iterator[Path]:
    """Yield the targets of the links that a glob matches, or that its fixed prefix passes."""
    if "\0" in glob:
        return
    segments = glob.split("/")
    fixed = list_fixed_segments(glob)
    prefix = Path(os.path.normpath(root.joinpath(*fixed)))
    pattern = "/".join(segments[len(fixed) :])

    # If links form a loop, resolving the result again gives yet another path.
    resolved = os.path.realpath(prefix)
    if resolved != str(prefix) and resolved == os.path.realpath(resolved):
        yield Path(resolved)
        if os.path.islink(prefix):  # noqa: PTH114 - Path.is_symlink can raise
            yield _read_link(prefix)

    if pattern:
        for link in find_links(prefix):
            if glob_matches(pattern, link.relative_to(prefix).as_posix()):
                yield _read_link(link)


def _read_link(link: Path) -> Path:
    """Follow only one link. Its target may be another link, which a push can change as well."""
    return Path(os.path.normpath(Path(os.path.realpath(link.parent)) / link.readlink()))


def _find_links(directory: Path) -> list[Path]:
    links: list[Path] = []
    for parent, subdirectories, file_names in os.walk(directory):
        subdirectories[:] = [name for name in subdirectories if name != ".git"]
        paths = [Path(parent, name) for name in (*subdirectories, *file_names)]
        links += [path for path in paths if path.is_symlink()]
    return links
