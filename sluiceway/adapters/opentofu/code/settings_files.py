"""Finds the var files and backend files of a repo that may be meant for a root module, for ``init``."""

import posixpath
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import Path

from sluiceway.adapters.layout import path_and_parents
from sluiceway.adapters.opentofu.code.modules import settings_in

_VAR_FILE = re.compile(r".+\.tfvars(?:\.json)?")
_LOADED_ANYWAY = re.compile(r"(?:terraform|.*\.auto)\.tfvars(?:\.json)?")
_BACKEND_SUFFIXES = (".hcl", ".conf", ".config", ".tfvars")
_STATE_NAMES = frozenset({"key", "prefix", "path", "address", "secret_suffix"})
"""A backend file with one of these is for a single root module."""

MAX_NAMED = 6


class _Index:
    """Files by the names that they set, below each directory. It keeps few of each, so a lookup takes constant time."""

    def __init__(self) -> None:
        self._files = defaultdict[tuple[str, str], list[str]](list)

    def add(self, file: str, names: Iterable[str]) -> None:
        above = path_and_parents(file)[1:]
        for files in (self._files[directory, name] for name in names for directory in above):
            if len(files) <= MAX_NAMED:
                files.append(file)

    def nearest(self, path: str, names: Collection[str]) -> list[str]:
        """Return the files that set one of ``names``, below the nearest directory from ``path`` up that has any."""
        for directory in path_and_parents(path):
            if files := {file for name in names for file in self._files.get((directory, name), ())}:
                return sorted(files)
        return []


class SettingsFiles:
    """The files of a repo that a tool reads only if a flag names them. Results count from the root module."""

    def __init__(
        self, root: Path, tree: Mapping[str, Sequence[str]], roots: Collection[str]
    ) -> None:
        self._own_vars = defaultdict[str, list[str]](list)
        self._own_backends = defaultdict[str, list[str]](list)
        self._shared_vars, self._shared_backends, self._named_after = _Index(), _Index(), _Index()
        root_names = {posixpath.basename(path) for path in roots}
        for path, names in tree.items():
            owner = next(
                (directory for directory in path_and_parents(path) if directory in roots), None
            )
            for name in names:
                file = f"{path}/{name}".removeprefix("./")
                if _is_backend_file(path, name):
                    self._add_backend_file(file, owner, settings_in(root / file))
                elif not _VAR_FILE.fullmatch(name) or (
                    path == owner and _LOADED_ANYWAY.fullmatch(name)
                ):
                    continue
                elif owner is not None:
                    self._own_vars[owner].append(file)
                elif (stem := name.partition(".")[0]) in root_names:
                    self._named_after.add(file, [stem])
                else:
                    self._shared_vars.add(file, settings_in(root / file))

    def _add_backend_file(self, file: str, owner: str | None, settings: Collection[str]) -> None:
        if owner is not None:
            self._own_backends[owner].append(file)
        if owner is None or _STATE_NAMES.isdisjoint(settings):
            self._shared_backends.add(file, settings)

    def var_files(self, path: str, unset: Collection[str]) -> list[str]:
        """Return the var files in a root module, those named after it, and the nearest that set one of ``unset``."""
        own = self._own_vars[path]
        named = self._named_after.nearest(path, [posixpath.basename(path)])
        return _relative([*own, *named, *self._shared_vars.nearest(path, unset)], path)

    def backend_files(self, path: str, missing: Collection[str]) -> list[str]:
        """Return the backend files in a root module, or else the nearest that set one of ``missing``."""
        return _relative(
            self._own_backends[path] or self._shared_backends.nearest(path, missing), path
        )


def _is_backend_file(path: str, name: str) -> bool:
    is_named_so = "backend" in name or "backend" in posixpath.basename(path)
    return name.endswith(".tfbackend") or (
        is_named_so and name.endswith(_BACKEND_SUFFIXES) and name[0] != "."
    )


def _relative(files: Iterable[str], path: str) -> list[str]:
    return [posixpath.relpath(f"/{file}", f"/{path}") for file in files]
