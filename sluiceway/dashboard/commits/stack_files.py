"""Which stacks the files of a checkout belong to (decision 0109)."""

import os
import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cache
from pathlib import Path

from sluiceway.adapters.base import ReadsElsewhere
from sluiceway.adapters.registry import find_adapter
from sluiceway.commands.project import Project
from sluiceway.config.file import CONFIG_NAMES
from sluiceway.model.globs import GuessedGlob, glob_matches
from sluiceway.model.stacks import Stack


def touched_stacks(
    versions: Sequence[Project], directory: str, files: Iterable[str]
) -> tuple[set[str], str | None]:
    """Return the stacks that files of the repository belong to; all of them, and the file, if one is shared.

    ``versions`` are those of the project in ``directory``, the newest last. A file that no stack of any claims is
    shared, unless ``scan.unrelated`` names it or it lies outside of the project.
    """
    claims: dict[str, dict[str, bool]] = {}
    links_below = cache(_links_below)
    for project in versions:
        for stack in project.stacks:
            own = claims.setdefault(stack.id, {})
            for glob in _globs_of(stack, project.root, directory, links_below):
                # A loose claim takes no file from the other stacks: one on a whole directory would leave none shared.
                is_loose = (
                    isinstance(glob, GuessedGlob)
                    or glob.startswith("../")
                    or stack.origin == "unasked"
                )
                from_top = posixpath.normpath(posixpath.join(directory, glob))
                own[from_top] = own.get(from_top, False) or not is_loose
    unrelated = versions[-1].config.scan.unrelated
    touched: set[str] = set()
    for file, from_root in sorted(
        (file, os.path.relpath(file, directory or ".")) for file in files
    ):
        matches = [
            (stack, owns)
            for stack, own in claims.items()
            for glob, owns in own.items()
            if _covers(glob, file)
        ]
        is_owned = from_root.startswith("../") or any(owns for _, owns in matches)
        if from_root in CONFIG_NAMES or not (
            is_owned or any(glob_matches(glob, from_root) for glob in unrelated)
        ):
            return set(claims), from_root
        touched.update(stack for stack, _ in matches)
    return touched, None


def _covers(glob: str, file: str) -> bool:
    """Tell whether a changed file bears on a glob. A submodule, or a link to a directory, changes as one file."""
    return glob.startswith(f"{file}/") or glob_matches(glob, file)


def _globs_of(
    stack: Stack, root: Path, directory: str, links_below: Callable[[Path], list[Path]]
) -> Iterator[str]:
    """Yield the globs of a stack's files: its path and inputs, what its adapter reads, and where links there lead."""
    adapter, root = find_adapter(stack.tool), root.resolve()
    top = Path(os.path.normpath(root / os.path.relpath(".", directory or ".")))
    waiting = [*stack.inputs, *([stack.env_file] if stack.env_file else []), *_whole(stack.path)]
    waiting += adapter.reads(stack, root) if isinstance(adapter, ReadsElsewhere) else ()
    yield from waiting
    seen = set(waiting)
    while waiting:
        glob = waiting.pop()
        for target in _link_targets(glob, root, links_below):
            linked = (
                set(_whole(os.path.relpath(target, root))) - seen
                if target.is_relative_to(top)
                else set()
            )
            seen |= linked
            globs = [*map(GuessedGlob, linked)] if isinstance(glob, GuessedGlob) else linked
            waiting += globs
            yield from globs


def _whole(path: str) -> list[str]:
    """Return the globs of a path. Once a push took it away, nobody can tell whether it was a file or a directory."""
    return ["**"] if path == "." else [path, f"{path}/**"]


def _link_targets(
    glob: str, root: Path, links_below: Callable[[Path], list[Path]]
) -> Iterator[Path]:
    """Yield where the links lead that ``glob`` matches, or that lie on the way to what it names."""
    if "\0" in glob:
        return
    names = glob.split("/")
    plain = next(
        (index for index, name in enumerate(names) if "*" in name or "?" in name), len(names)
    )
    place, pattern = Path(os.path.normpath(root.joinpath(*names[:plain]))), "/".join(names[plain:])
    real = os.path.realpath(place)
    if real != str(place) and real == os.path.realpath(real):  # not of links that lead in a circle
        yield Path(real)
        if os.path.islink(place):  # noqa: PTH114 - Path's own raises
            yield _next_in_chain(place)
    for link in links_below(place) if pattern else ():
        if glob_matches(pattern, link.relative_to(place).as_posix()):
            yield _next_in_chain(link)


def _next_in_chain(link: Path) -> Path:
    """Return what a link names. If that is a link too, a push can change it as well."""
    return Path(os.path.normpath(Path(os.path.realpath(link.parent)) / link.readlink()))


def _links_below(directory: Path) -> list[Path]:
    links: list[Path] = []
    for parent, folders, names in os.walk(directory):
        folders[:] = [name for name in folders if name != ".git"]
        links += [path for name in (*folders, *names) if (path := Path(parent, name)).is_symlink()]
    return links
