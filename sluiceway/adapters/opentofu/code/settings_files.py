"""Finds the var files and backend files that may be meant for a root module, for ``init``.

The tools read these files only if a flag names them, so nothing in the code links a file to a
module. They are matched by their place in the repo, by their name, and by what they set.
"""

import posixpath
import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import Path

from sluiceway.adapters.layout import path_and_parents
from sluiceway.adapters.opentofu.code.modules import read_settings

MAX_NAMED_FILES = 6
"""How many files a comment of ``init`` lists."""

_VAR_FILE = re.compile(r".+\.tfvars(?:\.json)?")
_AUTO_LOADED_VAR_FILE = re.compile(r"(?:terraform|.*\.auto)\.tfvars(?:\.json)?")
_BACKEND_SUFFIXES = (".hcl", ".conf", ".config", ".tfvars")
# A backend file with one of these settings names one state, so it is for a single root module.
_STATE_NAME_SETTINGS = frozenset({"key", "prefix", "path", "address", "secret_suffix"})


class SettingsFiles:
    """The var files and backend files of a repo.

    ``tree`` has the file names in each directory, and ``root_modules`` the paths of the root
    modules. A file's owner is the nearest root module at or above its directory.
    """

    def __init__(
        self, root: Path, tree: Mapping[str, Sequence[str]], root_modules: Collection[str]
    ) -> None:
        self._root = root
        self._module_names = {posixpath.basename(path) for path in root_modules}
        self._var_files_by_owner = defaultdict[str, list[str]](list)
        self._var_files_by_module_name = _FileIndex()
        self._var_files_by_variable = _FileIndex()
        self._backend_files_by_owner = defaultdict[str, list[str]](list)
        self._backend_files_by_setting = _FileIndex()

        for directory, file_names in tree.items():
            owner = _find_owner(directory, root_modules)
            for name in file_names:
                file = f"{directory}/{name}".removeprefix("./")
                is_auto_loaded = directory == owner and _AUTO_LOADED_VAR_FILE.fullmatch(name)
                if _is_backend_file(directory, name):
                    self._add_backend_file(file, owner)
                elif _VAR_FILE.fullmatch(name) and not is_auto_loaded:
                    self._add_var_file(file, owner)

    def find_var_files(self, module_path: str, unset_variables: Collection[str]) -> list[str]:
        """Return the var files that may be meant for a root module, relative to its directory.

        These are its own files, the nearest that are named after it, and the nearest that set one
        of ``unset_variables``.
        """
        module_name = posixpath.basename(module_path)
        files = [
            *self._var_files_by_owner[module_path],
            *self._var_files_by_module_name.find_nearest(module_path, [module_name]),
            *self._var_files_by_variable.find_nearest(module_path, unset_variables),
        ]
        return _make_relative(files, module_path)

    def find_backend_files(self, module_path: str, missing_settings: Collection[str]) -> list[str]:
        """Return the backend files that may be meant for a root module, relative to its directory.

        These are its own files or, if it has none, the nearest that set a missing setting.
        """
        files = self._backend_files_by_owner[module_path]
        if not files:
            files = self._backend_files_by_setting.find_nearest(module_path, missing_settings)
        return _make_relative(files, module_path)

    def _add_var_file(self, file: str, owner: str | None) -> None:
        stem = posixpath.basename(file).partition(".")[0]
        if owner is not None:
            self._var_files_by_owner[owner].append(file)
        elif stem in self._module_names:
            self._var_files_by_module_name.add(file, [stem])
        else:
            self._var_files_by_variable.add(file, read_settings(self._root / file))

    def _add_backend_file(self, file: str, owner: str | None) -> None:
        settings = read_settings(self._root / file)
        if owner is not None:
            self._backend_files_by_owner[owner].append(file)
        if owner is None or _STATE_NAME_SETTINGS.isdisjoint(settings):
            self._backend_files_by_setting.add(file, settings)


class _FileIndex:
    """Files by key and by each directory above them.

    Each entry keeps just one file more than a comment lists, so a lookup takes constant time.
    """

    def __init__(self) -> None:
        self._files = defaultdict[tuple[str, str], list[str]](list)

    def add(self, file: str, keys: Iterable[str]) -> None:
        parents = path_and_parents(file)[1:]
        for key in keys:
            for directory in parents:
                files = self._files[directory, key]
                if len(files) <= MAX_NAMED_FILES:
                    files.append(file)

    def find_nearest(self, path: str, keys: Collection[str]) -> list[str]:
        """Walk up from ``path`` to the first directory with files for ``keys``, and return them."""
        for directory in path_and_parents(path):
            files: set[str] = set()
            for key in keys:
                files.update(self._files.get((directory, key), ()))
            if files:
                return sorted(files)
        return []


def _find_owner(directory: str, root_modules: Collection[str]) -> str | None:
    for path in path_and_parents(directory):
        if path in root_modules:
            return path
    return None


def _is_backend_file(directory: str, name: str) -> bool:
    if name.endswith(".tfbackend"):
        return True
    mentions_backend = "backend" in name or "backend" in posixpath.basename(directory)
    return mentions_backend and name.endswith(_BACKEND_SUFFIXES) and not name.startswith(".")


def _make_relative(files: Iterable[str], directory: str) -> list[str]:
    # The leading slashes keep relpath from using the working directory.
    return [posixpath.relpath(f"/{file}", f"/{directory}") for file in files]
