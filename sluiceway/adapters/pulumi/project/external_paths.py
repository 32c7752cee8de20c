"""Finds what a stack reads outside of its directory, so that a push to those files previews it.

The project file names some of these paths. The others are guessed by searching the program's
sources for relative paths that start with ``../``.
"""

import os
import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from sluiceway.adapters.encrypted_files import display_path
from sluiceway.adapters.pulumi.project.project_file import Project, is_file, read_project
from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.globs import GuessedGlob
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside, read_first_bytes

_UPWARD_PATH = re.compile(rb"(?<![\w.-])(?:\.\./)+[\w@+.-][\w@+./-]*")
_SOURCE_FILE = re.compile(
    r".*\.(?:[cm]?[jt]sx?|py|go|[cf]s|[cf]sproj|java|gradle|kts|ya?ml|json|toml|txt|mod|work|xml)"
)
_LOCK_FILES = {"package-lock.json", "pnpm-lock.yaml"}
_MAX_BYTES_PER_FILE = 1024 * 1024
# A larger project has to list its other paths in ``inputs``.
_MAX_FILES = 2_000


def find_external_globs(stack: Stack, root: Path) -> tuple[str, ...]:
    project = read_project(root / stack.path)
    if project is None:
        return ()

    globs = {display_path(project.stack_file(stack.name or ""), root)}
    for declared_path in _find_declared_paths(project, root):
        globs |= {"**"} if declared_path == "." else {declared_path, f"{declared_path}/**"}

    for mentioned_path in find_external_paths(project, root):
        name = display_path(mentioned_path, root)
        globs |= {GuessedGlob(name), GuessedGlob(f"{name}/**")}

    return tuple(sorted(glob for glob in globs if _is_outside_stack(glob, stack)))


def find_external_paths(project: Project, root: Path) -> set[Path]:
    """Return the paths outside of the project that its sources name."""
    declared_paths = sorted(_find_declared_paths(project, root))
    search_paths = [project.file.parent, *(root / path for path in declared_paths)]
    mentioned_paths = _find_mentioned_paths(search_paths, find_checkout_top(root))
    return mentioned_paths - {_normalise(project.stack_directory)}


def _find_declared_paths(project: Project, root: Path) -> set[str]:
    """Return the program, plugins and packages that the project file names."""
    directory = project.file.parent
    paths = [directory / source for source in project.local_sources]
    if main := project.setting("main"):
        paths.append(directory / main)
        # The files beside an entry point belong to the program too.
        if is_file(directory / main):
            paths.append((directory / main).parent)
    return {display_path(path, root) for path in paths}


def _is_outside_stack(glob: str, stack: Stack) -> bool:
    if glob.startswith("../"):
        return True
    return stack.path != "." and not f"{glob}/".startswith(f"{stack.path}/")


def _find_mentioned_paths(search_paths: Sequence[Path], checkout: Path | None) -> set[Path]:
    """Return the outside paths that the sources name, and those that these name in turn.

    The first of ``search_paths`` is the project's directory. The search stays in the checkout.
    """
    own_paths = [_normalise(path) for path in search_paths]
    pending = list(own_paths)
    mentioned: set[Path] = set()
    scanned: set[Path] = set()
    while pending and len(scanned) < _MAX_FILES:
        for file in _list_source_files(pending.pop()):
            if file in scanned or len(scanned) >= _MAX_FILES:
                continue
            scanned.add(file)
            for path in _resolve_mentions(file, project_directory=own_paths[0]):
                if path in mentioned or _overlaps_any(path, own_paths):
                    continue
                if checkout is None or is_inside(path, checkout):
                    mentioned.add(path)
                    pending.append(path)
    return mentioned


def _overlaps_any(path: Path, own_paths: Sequence[Path]) -> bool:
    return any(
        path.is_relative_to(own_path) or own_path.is_relative_to(path) for own_path in own_paths
    )


def _resolve_mentions(file: Path, project_directory: Path) -> Iterator[Path]:
    # A program opens files from the project's directory, and imports them from the file's own.
    base_directories = {file.parent, project_directory}
    for relative_path in _read_upward_paths(file):
        for base_directory in base_directories:
            yield _resolve_import(Path(os.path.normpath(base_directory / relative_path)))


def _resolve_import(path: Path) -> Path:
    """Return the directory of the module if ``path`` is a JavaScript import, else ``path``."""
    is_script = is_file(path) and path.suffix in (".js", ".ts", ".mjs", ".cjs")
    if not path.name or (os.path.lexists(path) and not is_script):
        return path
    candidates = (path.with_suffix(suffix) for suffix in (".ts", ".js", ".tsx", ".mts"))
    return path.parent if any(map(os.path.lexists, candidates)) else path


def _list_source_files(path: Path) -> Iterator[Path]:
    if is_file(path):
        if _SOURCE_FILE.fullmatch(path.name):
            yield path
        return

    virtual_environments: list[Path] = []
    for directory, file_names in walk_source_directories(path):
        if "pyvenv.cfg" in file_names:
            virtual_environments.append(Path(directory))
        if any(map(Path(directory).is_relative_to, virtual_environments)):
            continue
        for name in file_names:
            if _SOURCE_FILE.fullmatch(name) and name not in _LOCK_FILES:
                yield path / directory / name


def _read_upward_paths(file: Path) -> set[str]:
    try:
        content = read_first_bytes(file, _MAX_BYTES_PER_FILE) if file.is_file() else b""
    except OSError:
        return set()
    return {path.decode("ascii") for path in _UPWARD_PATH.findall(content)}


def _normalise(path: Path) -> Path:
    return Path(os.path.normpath(path.absolute()))
