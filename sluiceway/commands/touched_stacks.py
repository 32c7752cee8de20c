"""Maps changed files to the stacks that they touch.

A stack *claims* its path, its ``inputs`` and env files, the files that its adapter reads, and the
targets of links among them. A changed file of the project that no stack claims is *shared*. Any
stack might read it, so it touches all stacks unless ``scan.unrelated`` lists it. A stack that
reads outputs of a touched stack is touched too.
"""

import os
import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache
from itertools import takewhile
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.base import ReadsElsewhere
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.project import Project
from sluiceway.config.file import CONFIG_NAMES
from sluiceway.model.globs import GuessedGlob, glob_matches
from sluiceway.model.stacks import Stack
from sluiceway.runs.dependencies import find_readers

_LinkFinder = Callable[[Path], list[Path]]


class TouchedStacks(NamedTuple):
    """The ids of the touched stacks. If a ``shared_file`` changed, those are all stacks."""

    stacks: set[str]
    shared_file: str | None = None


class _Claim(NamedTuple):
    stack: str
    glob: str
    """Relative to the top of the repo."""
    is_loose: bool
    """A loose claim touches its stack, but does not stop the file from being shared."""


def find_touched_stacks(
    versions: Sequence[Project], directory: str, files: Iterable[str]
) -> TouchedStacks:
    """Return the stacks that ``files`` touch. The paths are relative to the top of the repo.

    ``versions`` are checkouts of the project in ``directory``, with the newest last.
    """
    find_links = cache(_find_links)
    claims: set[_Claim] = set()
    for project in versions:
        claims.update(_list_claims(project, directory, find_links))
    claim_index = _ClaimIndex(claims)
    unrelated_globs = versions[-1].config.scan.unrelated

    touched: set[str] = set()
    for file in sorted(files):
        project_path = os.path.relpath(file, directory or ".")
        matching = claim_index.find_affected(file)
        is_accounted_for = (
            project_path.startswith("../")
            or any(not claim.is_loose for claim in matching)
            or any(glob_matches(glob, project_path) for glob in unrelated_globs)
        )
        if project_path in CONFIG_NAMES or not is_accounted_for:
            # Every stack claims at least its own path.
            return TouchedStacks({claim.stack for claim in claims}, shared_file=project_path)
        touched.update(claim.stack for claim in matching)
    return TouchedStacks(touched | find_readers(touched, versions[-1].stacks))


class _ClaimIndex:
    """Finds the claims on a file without trying the globs of all stacks."""

    def __init__(self, claims: Iterable[_Claim]) -> None:
        self._by_fixed_prefix: dict[tuple[str, ...], list[_Claim]] = {}
        self._by_parent: dict[tuple[str, ...], list[_Claim]] = {}
        for claim in claims:
            self._by_fixed_prefix.setdefault(_list_fixed_segments(claim.glob), []).append(claim)
            segments = tuple(claim.glob.split("/"))
            for length in range(1, len(segments)):
                self._by_parent.setdefault(segments[:length], []).append(claim)

    def find_affected(self, changed_file: str) -> list[_Claim]:
        segments = tuple(changed_file.split("/"))
        # A submodule, or a link to a directory, changes as a single file above the glob.
        claims = list(self._by_parent.get(segments, ()))
        for length in range(len(segments) + 1):
            candidates = self._by_fixed_prefix.get(segments[:length], ())
            claims += [claim for claim in candidates if glob_matches(claim.glob, changed_file)]
        return claims


def _list_fixed_segments(glob: str) -> tuple[str, ...]:
    """Return the segments of a glob up to its first wildcard."""
    return tuple(takewhile(lambda part: "*" not in part and "?" not in part, glob.split("/")))


def _list_claims(project: Project, directory: str, find_links: _LinkFinder) -> Iterator[_Claim]:
    for stack in project.stacks:
        for glob in _list_globs(stack, project.root.resolve(), directory, find_links):
            # Such a claim can cover a whole directory, and would then leave no file shared.
            is_loose = (
                isinstance(glob, GuessedGlob) or glob.startswith("../") or stack.origin == "unasked"
            )
            yield _Claim(stack.id, posixpath.normpath(posixpath.join(directory, glob)), is_loose)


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
    fixed = _list_fixed_segments(glob)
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
