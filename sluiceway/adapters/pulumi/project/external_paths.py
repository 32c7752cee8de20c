"""The files outside a Pulumi project that its code names by a relative path: imports, packages and assets."""

import os
import re
from collections.abc import Iterable, Iterator
from pathlib import Path

from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.repo_files import is_inside, read_first_bytes

_UPWARDS = re.compile(rb"(?<![\w.-])(?:\.\./)+[\w@+.-][\w@+./-]*")
_READ = re.compile(
    r".*\.(?:[cm]?[jt]sx?|py|go|[cf]s|[cf]sproj|java|gradle|kts|ya?ml|json|toml|txt|mod|work|xml)"
)
_LOCK_FILES = {"package-lock.json", "pnpm-lock.yaml"}
_LARGEST = 1 << 20
_MOST_FILES = 2_000
"""How many files of one project are read. What the rest names belongs into `inputs`."""


def mentioned_paths(starts: Iterable[Path], top: Path | None) -> set[Path]:
    """Return what the sources in ``starts`` name above themselves, and what those files name in turn.

    A name without its suffix, as an import has, stands for the directory that holds it. Nothing is looked at outside
    the checkout at ``top``, if that is known.
    """
    waiting = [Path(os.path.normpath(start.absolute())) for start in starts]
    own, mentioned, read = tuple(waiting), set[Path](), set[Path]()
    while waiting and len(read) < _MOST_FILES:
        for file in _sources(waiting.pop()):
            if file in read or len(read) >= _MOST_FILES:
                continue
            read.add(file)
            # A program opens files from the project's directory, and imports them from its own.
            paths = (
                _place(base / name) for name in _names_in(file) for base in {file.parent, own[0]}
            )
            for path in paths:
                is_apart = not any(
                    path.is_relative_to(start) or start.is_relative_to(path) for start in own
                )
                is_in_checkout = top is None or is_inside(path, top)
                if is_apart and is_in_checkout and path not in mentioned:
                    mentioned.add(path)
                    waiting.append(path)
    return mentioned


def _place(path: Path) -> Path:
    """Return what a name stands for: itself, or the directory of the module that it imports."""
    path = Path(os.path.normpath(path))
    # Path's own raises
    is_module = not os.path.lexists(path) or (
        os.path.isfile(path) and path.suffix in (".js", ".ts", ".mjs", ".cjs")  # noqa: PTH113
    )
    siblings = (path.with_suffix(suffix) for suffix in (".ts", ".js", ".tsx", ".mts") if path.name)
    return path.parent if is_module and any(map(os.path.lexists, siblings)) else path


def _sources(place: Path) -> Iterator[Path]:
    if os.path.isfile(place):  # noqa: PTH113 - as above
        yield from [place] if _READ.fullmatch(place.name) else ()
        return
    installed: list[Path] = []
    for directory, names in walk_source_directories(place):
        if "pyvenv.cfg" in names:
            installed.append(Path(directory))
        if not any(map(Path(directory).is_relative_to, installed)):
            yield from (
                place / directory / name
                for name in names
                if _READ.fullmatch(name) and name not in _LOCK_FILES
            )


def _names_in(file: Path) -> set[str]:
    try:
        if not file.is_file():
            return set()
        content = read_first_bytes(file, _LARGEST)
        return {name.decode("ascii") for name in _UPWARDS.findall(content)}
    except OSError:
        return set()
