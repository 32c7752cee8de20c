"""Finds the files that a root module is made from, besides its code."""

import fnmatch
import glob
import os
import re
from collections.abc import Iterable, Iterator
from functools import cached_property
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.input_files import digest_files, list_tracked_files, walk_files
from sluiceway.adapters.opentofu.code.backends import resolve_backend
from sluiceway.adapters.opentofu.code.configuration import Node
from sluiceway.adapters.opentofu.code.modules import Module
from sluiceway.adapters.opentofu.code.possible_strings import UNKNOWN, PossibleStrings
from sluiceway.adapters.opentofu.tools import LOCK_FILE, TOOLS
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import read_regular_file, real_path, with_real_parent

# ruff: noqa: PTH112, PTH113 - Path's own methods raise for a name that is too long

_LONGEST_PATH = 4096
_LARGEST_SCRIPT = 1 << 20
"""Bytes. A larger file is not searched for the names of other files."""

_WORD = re.compile(
    r"""(?P<written>(?:>|\btee\s+(?:-a\s)?)\s*+["']?)?(?P<word>[^\s"'`;,=:()<>|&\[\]{}]++)"""
)
_QUOTED = re.compile(r"""(?<!>)(?<!> )(["'])([^"'\n]{1,255}+)\1""")
_COMPUTED_READ = re.compile(
    r'\b(?:templatefile|file(?:exists|set|md5|base64\w*|sha\w+)?)\(\s*+(?!"[^"$]*+"\s*+[,)])'
)
"""A call of a file function in a template, unless its path is one plain string."""
_PLACEHOLDER = re.compile(r"[\0%*?$]")
_PATH_ATTRIBUTE = re.compile(r"(?:dir|directory|path|context|chart)s?$")
_OF_THE_TOOL = frozenset({".terraform", "terraform.tfstate.d", "__pycache__", ".git"})
_STATE = re.compile(r".*\.tfstate(?:\..*)?")
_SETTINGS = re.compile(r".*\.(?:tfvars(?:\.json)?|tfbackend)")
_LEFT_BY_A_JOB = re.compile(
    r".*(?:\.(?:tf)?plan|\.log|\.out)|(?:tf)?plan(?:\..*)?|gha-creds-.*|sluiceway-.*|report\..*"
)


class InputFiles:
    """Collects files. All paths have a real directory; the last part may be a link."""

    def __init__(self, place: Workplace, strings: PossibleStrings) -> None:
        self._place, self._strings = place, strings
        self._root = real_path(place.directory)
        self._top = find_checkout_top(place.directory) or real_path(place.root)
        self._modules = {
            module for module in strings.configuration.modules.values() if module is not None
        }
        self._module_directories = {real_path(module.directory) for module in self._modules}
        self._code = {
            real_path(module.directory) / name for module in self._modules for name in module.files
        }
        self._named: set[Path] = set()
        self._tracked_in: set[Path] = set()
        """Directories of which the tracked files count."""
        self._named_directories: set[Path] = set()
        self._tried: set[tuple[str, Path, bool]] = set()
        self._unread: list[Path] = []
        self._guessed: set[Path] = set()
        """What a path can be of which nothing is known. With git only the tracked files count."""
        self._reads: set[str] = set()
        self._entries: dict[Path, set[str]] = {}

    def add_modules(self) -> None:
        """Add the directories of all modules: the tracked files, and all files of a module that ``init`` fetched."""
        for directory in self._module_directories:
            if self._is_fetched(directory):
                self._named.update(set(self._walk(directory)) - self._code)
            else:
                self._tracked_in.add(directory)

    def add_named_by_code(self, nodes: Iterable[Node], *, directories: bool = True) -> None:
        """Add the files that the code of ``nodes`` names, and those that these files name in turn."""
        for node in nodes:
            bases = {self._root, self._root / self._strings.module_path(node).replace(UNKNOWN, ".")}
            for name, expression in self._strings.configuration.attributes(node):
                for pattern in set(self._strings.files_read(node, expression)) - self._reads:
                    self._reads.add(pattern)
                    self._add_read(pattern)
                is_path = bool(_PATH_ATTRIBUTE.search(name))
                for string in set(self._strings.templates(node, expression)):
                    self._add_names_in(string, bases, is_path=is_path, directories=directories)

    def add_named_by_values(self, values: Iterable[str], *, as_commands: bool = False) -> None:
        """Add the files that ``values`` name: each as a whole, or ``as_commands`` also word by word."""
        for value in values:
            if as_commands:
                self._add_names_in(value, {self._root})
            else:
                self._add_path(value, self._root, is_whole=True)

    def may_miss_reads(self, node: Node) -> bool:
        """Tell whether the code of ``node`` reads a file by a path that may lead anywhere, or its template does."""
        for _, expression in self._strings.configuration.attributes(node):
            if any(map(self._may_lead_anywhere, self._strings.files_read(node, expression))):
                return True
            templates = self._strings.files_read(node, expression, only="templatefile")
            files = (file for pattern in set(templates) for file in self._matches(pattern))
            if any(_COMPUTED_READ.search(_script_text(file)) for file in files):
                return True
        return False

    def _may_lead_anywhere(self, pattern: str) -> bool:
        fixed, unknown, rest = pattern.partition(UNKNOWN)
        return bool(unknown) and (
            not fixed or "/../" in rest or self._is_above_top(self._fixed_directory(fixed))
        )

    def collect(self) -> tuple[set[Path], set[Path]]:
        """Return all files that count, and those of them that git does not track."""
        while self._unread:
            script = self._unread.pop()
            words = _words(_script_text(script))
            for base in {self._root, script.parent}:
                for word in words:
                    if "/" in word or self._may_start_in(word, base):
                        self._add_word(word, base, directories=False)
                    self._add_path(f"{word}.py", base, directories=False)  # an import
        named = self._named
        searched = self._tracked_in | {
            file.parent for file in named | self._guessed if not self._is_fetched(file)
        }
        tracked = list_tracked_files(self._place, searched) if searched else set()
        if tracked is None:
            walked = {
                file for directory in self._named_directories for file in self._walk(directory)
            }
            return named | self._guessed | set(filter(self._belongs, walked)), set(
                filter(self._is_outside, named)
            )
        below = {
            file
            for file in tracked
            if not self._tracked_in.isdisjoint(file.parents) and self._belongs(file)
        }
        return named | below | (self._guessed & tracked), {
            file for file in named - tracked if not self._is_fetched(file)
        }

    def digest(self, files: set[Path]) -> str:
        """Return a digest of ``files`` that does not depend on where the checkout is."""
        outside = sorted(filter(self._is_outside, files))
        digests = [digest_files([file], file.parent) for file in outside]
        return " ".join([digest_files(files.difference(outside), self._root), *digests])

    def name_of(self, file: Path) -> str:
        """Return the name of a file for a note, without a path of this machine."""
        return file.name if self._is_outside(file) else os.path.relpath(file, self._root)

    def _is_outside(self, file: Path) -> bool:
        return not file.is_relative_to(self._top)

    def _add_read(self, pattern: str) -> None:
        if pattern.startswith(UNKNOWN) and not pattern.strip(f"{UNKNOWN}/"):
            self._guessed.update(self._matches(pattern))
            return
        for file in self._matches(pattern):
            self._add_file(file)

    def _matches(self, pattern: str) -> Iterator[Path]:
        """Yield what a file function can read. It reads any file, also code and one outside the repository."""
        path = os.path.expanduser(pattern) if UNKNOWN not in pattern else pattern  # noqa: PTH111
        fixed, unknown, _ = path.partition(UNKNOWN)
        if not unknown:
            if len(path) < _LONGEST_PATH and os.path.isfile(self._root / path):
                yield self._root / path
            return
        top = self._fixed_directory(fixed)
        if self._is_above_top(top):
            return
        glob_pattern = glob.escape(path[fixed.rfind("/") + 1 :]).replace(UNKNOWN, "*")
        matches = re.compile(fnmatch.translate(glob_pattern)).match
        for start in {top} if fixed else self._module_directories:
            for file in self._walk(start):
                name = file.relative_to(start).as_posix()
                is_guess = path.endswith(UNKNOWN) and (
                    _LEFT_BY_A_JOB.fullmatch(file.name) or not self._belongs(file)
                )
                if (
                    (matches(name) or (not fixed and matches(f"./{name}")))
                    and not is_guess
                    and file not in self._code
                ):
                    yield file

    def _fixed_directory(self, fixed: str) -> Path:
        return real_path(self._root / fixed[: fixed.rfind("/") + 1])

    def _is_above_top(self, directory: Path) -> bool:
        return directory != self._top and self._top.is_relative_to(directory)

    def _add_names_in(
        self, text: str, bases: set[Path], *, is_path: bool = False, directories: bool = True
    ) -> None:
        for base in bases:
            self._add_path(
                f"{text}/" if is_path else text, base, is_whole=True, directories=directories
            )
            for word in _words(text):
                self._add_word(word, base, directories=directories)

    def _add_word(self, word: str, base: Path, *, directories: bool) -> None:
        """Add what a word of a command may name: itself, or the fixed start and end of one with a placeholder."""
        first, *others = _PLACEHOLDER.split(word)
        if not others:
            self._add_path(word, base, directories=directories)
        else:
            self._add_path(first[: first.rfind("/") + 1], base, directories=directories)
        if others or word.startswith("/"):
            self._add_path((others or [word])[-1].partition("/")[2], base, directories=directories)

    def _add_path(
        self, text: str, base: Path, *, is_whole: bool = False, directories: bool = True
    ) -> None:
        if not text or len(text) >= _LONGEST_PATH or "\n" in text or UNKNOWN in text:
            return
        if (
            not self._may_start_in(text, base)
            or (text, base, is_whole and directories) in self._tried
        ):
            return
        self._tried.add((text, base, is_whole and directories))
        path = base / text
        if os.path.isfile(path):
            file = with_real_parent(path)
            # An absolute path elsewhere is a program of this machine, or a file of the one that is deployed to.
            is_near = not text.startswith("/") or file.is_relative_to(self._top)
            if is_near and file not in self._code and not self._is_state(file):
                self._add_file(file)
        elif directories and os.path.isdir(path):
            self._add_directory(real_path(path), is_explicit="/" in text, is_whole=is_whole)

    def _may_start_in(self, text: str, base: Path) -> bool:
        """Tell whether ``base`` has the first part of a path. Most words name nothing, and this saves a system call."""
        if base not in self._entries:
            try:
                self._entries[base] = {
                    "",
                    ".",
                    "..",
                    *(entry.name.casefold() for entry in base.iterdir()),
                }
            except (OSError, ValueError):
                self._entries[base] = {""}
        return text.partition("/")[0].casefold() in self._entries[base]

    def _add_directory(self, directory: Path, *, is_explicit: bool, is_whole: bool) -> None:
        """Add all files of a directory that is written as a path. A bare word may name it by accident."""
        if not directory.is_relative_to(self._top) or directory in self._module_directories:
            return
        if directory.name in _OF_THE_TOOL:
            return
        if self._root.is_relative_to(directory):
            self._tracked_in.update([directory] if is_whole else [])
        elif is_explicit:
            self._named.update(set(self._walk(directory)) - self._code)
        else:
            self._tracked_in.add(directory)
            self._named_directories.add(directory)

    def _add_file(self, path: Path) -> None:
        file = with_real_parent(path)
        if file not in self._named:
            self._named.add(file)
            self._unread.append(file)

    def _walk(self, directory: Path) -> Iterator[Path]:
        for file in walk_files(directory, lambda inner: inner.name in _OF_THE_TOOL):
            if not self._is_state(file):
                yield file

    def _is_fetched(self, path: Path) -> bool:
        return path.is_relative_to(self._root / ".terraform")

    def _is_state(self, file: Path) -> bool:
        """Tell whether the tool writes a file itself."""
        is_local_state = file.with_name(file.name.removesuffix(".backup")) in self._local_states
        return file.name == LOCK_FILE or bool(_STATE.fullmatch(file.name)) or is_local_state

    def _belongs(self, file: Path) -> bool:
        """Tell whether a file counts although nothing names it. Code counts as code, and a var file by its values."""
        if (
            file in self._code
            or file in self._settings
            or _SETTINGS.fullmatch(file.name)
            or self._is_state(file)
        ):
            return False
        for directory in file.parents:
            if directory in self._module_directories or directory == self._top:
                break
            if directory.name in _OF_THE_TOOL or directory in self._other_stacks:
                return False
        return True

    @cached_property
    def _stacks(self) -> list[Stack]:
        return [self._place.stack, *self._place.neighbours]

    @cached_property
    def _other_stacks(self) -> set[Path]:
        directories = {real_path(self._place.root / stack.path) for stack in self._place.neighbours}
        return {directory for directory in directories if not self._root.is_relative_to(directory)}

    @cached_property
    def _settings(self) -> set[Path]:
        """The files that configure stacks, other stacks' too."""
        root = self._place.root
        files = {
            root / "sluiceway.yaml",
            *(root / stack.env_file for stack in self._stacks if stack.env_file),
        }
        for stack in self._stacks:
            names = (
                *stack.options.get("varFiles", ()),
                *stack.options.get("backendConfigFiles", ()),
            )
            files.update(root / stack.path / name for name in names if stack.tool in TOOLS)
        return {with_real_parent(file) for file in files}

    @cached_property
    def _local_states(self) -> set[Path]:
        """The state files of this directory's stacks that have a name of their own."""
        own = self._place.stack
        module = Module(self._root, TOOLS[own.tool].suffixes)
        backends = (
            resolve_backend(stack, module, {}) for stack in self._stacks if stack.path == own.path
        )
        paths = (settings.get("path", "") for kind, settings in backends if kind == "local")
        return {real_path(self._root / path) for path in paths if path.isprintable()}


def _words(text: str) -> set[str]:
    """Return what may be a path in a command or a script, except the files that it writes."""
    words = {match["word"] for match in _WORD.finditer(text) if not match["written"]}
    return words | {match[2] for match in _QUOTED.finditer(text)}


def _script_text(file: Path) -> str:
    """Return the text of a file that may name other files; nothing for binary data."""
    content = read_regular_file(file, _LARGEST_SCRIPT) or b""
    return "" if b"\0" in content else content.decode("utf-8", "replace")
