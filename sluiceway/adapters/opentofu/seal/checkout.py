"""Classifies the files around a root module, to separate its inputs from everything else.

Code and var files are covered by their meaning rather than their bytes. States and the tool's own
directories change with every run. So none of these counts as an input file just by being there.
"""

import os
import re
from collections.abc import Iterable, Iterator
from functools import cached_property
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.input_files import digest_files, walk_files
from sluiceway.adapters.opentofu.code.backends import resolve_backend
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.tools import LOCK_FILE, TOOLS
from sluiceway.adapters.opentofu.wrapping import get_wrapping
from sluiceway.git_checkout import find_checkout_top
from sluiceway.repo_files import real_path, with_real_parent

GENERATED_DIRECTORIES = frozenset({".terraform", "terraform.tfstate.d", "__pycache__", ".git"})

_STATE_FILE = re.compile(r".*\.tfstate(?:\..*)?")
_SETTINGS_FILE = re.compile(r".*\.(?:tfvars(?:\.json)?|tfbackend)")


class Checkout:
    """The checkout, as seen from one root module. Directories in paths have no symlinks."""

    def __init__(self, workplace: Workplace, modules: Iterable[Module]) -> None:
        self._workplace = workplace
        self._stacks = [workplace.stack, *workplace.neighbours]
        self.top = find_checkout_top(workplace.directory) or real_path(workplace.root)
        self.stack_directory = real_path(workplace.directory)

        self.module_directories: set[Path] = set()
        self.code_files: set[Path] = set()
        for module in modules:
            directory = real_path(module.directory)
            self.module_directories.add(directory)
            self.code_files.update(directory / name for name in module.files)

    def digest(self, files: set[Path]) -> str:
        """Return a digest of ``files`` that doesn't depend on where the checkout is."""
        outside_files = sorted(filter(self.is_outside, files))
        digests = [digest_files(files.difference(outside_files), self.stack_directory)]
        digests += [digest_files([file], file.parent) for file in outside_files]
        return " ".join(digests)

    def display_name(self, file: Path) -> str:
        """Return a name for a note, which reveals no path of this machine."""
        return file.name if self.is_outside(file) else os.path.relpath(file, self.stack_directory)

    def walk(self, directory: Path) -> Iterator[Path]:
        """Yield the files below ``directory``, except generated ones."""
        for file in walk_files(directory, lambda child: child.name in GENERATED_DIRECTORIES):
            if not self.is_written_by_tool(file):
                yield file

    def is_outside(self, path: Path) -> bool:
        return not path.is_relative_to(self.top)

    def is_original(self, path: Path) -> bool:
        """For Terragrunt's copy, check for a part of the real checkout that doesn't hold the unit."""
        wrapping = get_wrapping(self._workplace)
        if wrapping is None or wrapping.unit_directory.is_relative_to(path):
            return False
        return path.is_relative_to(wrapping.checkout)

    def is_above_top(self, directory: Path) -> bool:
        return directory != self.top and self.top.is_relative_to(directory)

    def is_fetched(self, path: Path) -> bool:
        """Check whether a path belongs to a module that ``init`` fetched."""
        return path.is_relative_to(self.stack_directory / ".terraform")

    def is_written_by_tool(self, file: Path) -> bool:
        """Check for the lock file, a state, the backup of a state, or Terragrunt's own files."""
        if file.name == LOCK_FILE or _STATE_FILE.fullmatch(file.name):
            return True
        if file.name.startswith(".terragrunt-") and get_wrapping(self._workplace):
            return True
        return file.with_name(file.name.removesuffix(".backup")) in self._local_state_files

    def is_implicit_input(self, file: Path) -> bool:
        """Check whether a file in a covered directory counts, although nothing names it."""
        if file in self.code_files or self.is_written_by_tool(file):
            return False
        if file in self._settings_files or _SETTINGS_FILE.fullmatch(file.name):
            return False

        for directory in file.parents:
            if directory in self.module_directories or directory == self.top:
                break
            if directory.name in GENERATED_DIRECTORIES or directory in self._other_stacks:
                return False
        return True

    @cached_property
    def _other_stacks(self) -> set[Path]:
        """The directories of other stacks, except those that contain this one."""
        root = self._workplace.root
        directories = {real_path(root / stack.path) for stack in self._workplace.neighbours}
        return {path for path in directories if not self.stack_directory.is_relative_to(path)}

    @cached_property
    def _settings_files(self) -> set[Path]:
        """The files that configure this stack or any other."""
        root = self._workplace.root
        files = [root / "sluiceway.yaml"]
        for stack in self._stacks:
            files += [root / name for name in stack.env_files]
            if stack.tool in TOOLS:
                for option in ("varFiles", "backendConfigFiles"):
                    files += [root / stack.path / name for name in stack.options.get(option, ())]
        return {with_real_parent(file) for file in files}

    @cached_property
    def _local_state_files(self) -> set[Path]:
        """The custom state paths of this directory's stacks that use the ``local`` backend."""
        own_stack = self._workplace.stack
        root_module = Module(self.stack_directory, TOOLS[own_stack.tool].suffixes)
        files = set()
        for stack in self._stacks:
            if stack.path != own_stack.path:
                continue
            kind, settings = resolve_backend(stack, root_module, {})
            path = settings.get("path", "")
            if kind == "local" and path.isprintable():
                files.add(real_path(self.stack_directory / path))
        return files
