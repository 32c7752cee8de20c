"""Finds the files that a deploy may read, apart from the code.

The code reads files with functions such as ``file()``, passes paths to providers, and runs scripts
that read further files. So every string, and every word of a command or script, is tried as a path.
If a part of a path can't be evaluated, it is ``UNKNOWN``, and matches like a wildcard.
"""

import fnmatch
import glob
import os
import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.input_files import list_tracked_files
from sluiceway.adapters.opentofu.code.configuration import Node
from sluiceway.adapters.opentofu.code.possible_strings import UNKNOWN, PossibleStrings
from sluiceway.adapters.opentofu.seal.checkout import GENERATED_DIRECTORIES, Checkout
from sluiceway.repo_files import read_regular_file, real_path, with_real_parent

# ruff: noqa: PTH111, PTH112, PTH113 - Path's own methods raise for some strings that are no paths

_MAX_PATH_LENGTH = 4096
# A larger file is not searched for the names of other files.
_MAX_SCRIPT_BYTES = 1 << 20

_WORD = re.compile(
    r"""(?P<redirect>(?:>|\btee\s+(?:-a\s)?)\s*+["']?)?  # marks a file that the command writes
        (?P<word>[^\s"'`;,=:()<>|&\[\]{}]++)""",
    re.VERBOSE,
)
# A quoted string that is not the target of a redirect.
_QUOTED = re.compile(r"""(?<!>)(?<!> )(["'])(?P<content>[^"'\n]{1,255}+)\1""")
# A call of a file function in a template, with a path other than one literal string.
_COMPUTED_READ = re.compile(
    r'\b(?:templatefile|file(?:exists|set|md5|base64\w*|sha\w+)?)\(\s*+(?!"[^"$]*+"\s*+[,)])'
)
# `UNKNOWN`, or the start of a format verb, wildcard or shell variable.
_PLACEHOLDER = re.compile(r"[\0%*?$]")
_DIRECTORY_ARGUMENT = re.compile(r"(?:dir|directory|path|context|chart)s?$")
# Plans, logs, reports and credentials that CI jobs leave in a checkout.
_JOB_ARTIFACT = re.compile(
    r".*(?:\.(?:tf)?plan|\.log|\.out)|(?:tf)?plan(?:\..*)?|gha-creds-.*|sluiceway-.*|report\..*"
)


class CollectedFiles(NamedTuple):
    """The files that an approval covers, and those among them that git doesn't track."""

    covered: set[Path]
    untracked: set[Path]


class InputFiles:
    """Collects input files. Call the ``add_`` methods, and then ``collect``."""

    def __init__(self, workplace: Workplace, strings: PossibleStrings) -> None:
        self._workplace = workplace
        self._strings = strings
        modules = {module for module in strings.configuration.modules.values() if module}
        self.checkout = Checkout(workplace, modules)
        self._stack_directory = self.checkout.stack_directory

        # These files count whether or not git tracks them.
        self._named_files: set[Path] = set()
        # These files match a path that is entirely unknown. With git, only tracked ones count.
        self._guessed_files: set[Path] = set()
        # The tracked files in these directories count.
        self._tracked_directories: set[Path] = set()
        # Without git, all files in these directories count.
        self._named_directories: set[Path] = set()

        self._files_to_search: list[Path] = []
        self._seen_patterns: set[str] = set()
        self._seen_paths: set[tuple[str, Path, bool]] = set()
        self._names_by_directory: dict[Path, set[str]] = {}

    def add_modules(self) -> None:
        """Add the tracked files of each local module, and all files of each fetched module."""
        for directory in self.checkout.module_directories:
            if self.checkout.is_fetched(directory):
                self._add_all_files(directory)
            else:
                self._tracked_directories.add(directory)

    def add_named_by_code(self, nodes: Iterable[Node], *, directories: bool = True) -> None:
        """Add the files, and optionally the directories, that the code of ``nodes`` names."""
        for node in nodes:
            module_path = self._strings.module_path(node).replace(UNKNOWN, ".")
            bases = {self._stack_directory, self._stack_directory / module_path}
            for name, expression in self._strings.configuration.attributes(node):
                for pattern in set(self._strings.files_read(node, expression)):
                    self._add_function_read(pattern)

                # For an argument such as `working_dir`, even a bare name is meant as a path.
                suffix = "/" if _DIRECTORY_ARGUMENT.search(name) else ""
                for string in set(self._strings.templates(node, expression)):
                    for base in bases:
                        self._add_path(
                            string + suffix, base, is_whole=True, directories=directories
                        )
                        self._add_words(string, base, directories=directories)

    def add_named_by_values(self, values: Iterable[str]) -> None:
        """Add each file or directory whose path is one of ``values``."""
        for value in values:
            self._add_path(value, self._stack_directory, is_whole=True)

    def add_named_by_commands(self, values: Iterable[str]) -> None:
        """Like ``add_named_by_values``, but also try each word of a value."""
        for value in values:
            self._add_path(value, self._stack_directory, is_whole=True)
            self._add_words(value, self._stack_directory, directories=True)

    def collect(self) -> CollectedFiles:
        while self._files_to_search:
            self._add_named_by_script(self._files_to_search.pop())

        checkout = self.checkout
        directories = set(self._tracked_directories)
        for file in self._named_files | self._guessed_files:
            if not checkout.is_fetched(file):
                directories.add(file.parent)
        tracked = list_tracked_files(self._workplace, directories) if directories else set()
        if tracked is None:
            return self._collect_without_git()

        covered = self._named_files | (self._guessed_files & tracked)
        for file in tracked:
            is_in_directory = not self._tracked_directories.isdisjoint(file.parents)
            if is_in_directory and checkout.is_implicit_input(file):
                covered.add(file)
        untracked = {file for file in self._named_files - tracked if not checkout.is_fetched(file)}
        return CollectedFiles(covered, untracked)

    def _collect_without_git(self) -> CollectedFiles:
        covered = self._named_files | self._guessed_files
        for directory in self._named_directories:
            covered.update(filter(self.checkout.is_implicit_input, self.checkout.walk(directory)))
        return CollectedFiles(covered, set(filter(self.checkout.is_outside, self._named_files)))

    # Paths that are passed to file functions

    def may_miss_reads(self, node: Node) -> bool:
        """Check whether ``node`` or one of its templates may read a file that we can't find."""
        for _, expression in self._strings.configuration.attributes(node):
            if any(map(self._may_lead_anywhere, self._strings.files_read(node, expression))):
                return True
            for pattern in set(self._strings.files_read(node, expression, only="templatefile")):
                for template in self._find_matches(pattern):
                    if _COMPUTED_READ.search(_read_script(template)):
                        return True
        return False

    def _may_lead_anywhere(self, pattern: str) -> bool:
        prefix, unknown, rest = pattern.partition(UNKNOWN)
        if not unknown:
            return False
        if not prefix or "/../" in rest:
            return True
        return self.checkout.is_above_top(self._resolve_directory(prefix))

    def _add_function_read(self, pattern: str) -> None:
        if pattern in self._seen_patterns:
            return
        self._seen_patterns.add(pattern)

        is_entirely_unknown = pattern.startswith(UNKNOWN) and not pattern.strip(f"{UNKNOWN}/")
        if is_entirely_unknown:
            self._guessed_files.update(self._find_matches(pattern))
        else:
            for file in self._find_matches(pattern):
                self._add_file(file)

    def _find_matches(self, pattern: str) -> Iterator[Path]:
        """Yield the files that a pattern names. A literal path may name any file, even code."""
        if UNKNOWN in pattern:
            yield from self._expand_pattern(pattern)
            return
        path = os.path.expanduser(pattern)
        if len(path) < _MAX_PATH_LENGTH and os.path.isfile(self._stack_directory / path):
            yield self._stack_directory / path

    def _expand_pattern(self, pattern: str) -> Iterator[Path]:
        prefix = pattern.partition(UNKNOWN)[0]
        known_directory = self._resolve_directory(prefix)
        if self.checkout.is_above_top(known_directory):
            return

        relative_pattern = pattern.removeprefix(_get_directory_part(prefix))
        regex = re.compile(fnmatch.translate(glob.escape(relative_pattern).replace(UNKNOWN, "*")))
        has_unknown_name = pattern.endswith(UNKNOWN)

        # An unknown start of a path is usually the directory of a module.
        for directory in {known_directory} if prefix else self.checkout.module_directories:
            for file in self.checkout.walk(directory):
                name = file.relative_to(directory).as_posix()
                is_match = regex.match(name) or (not prefix and regex.match(f"./{name}"))
                if not is_match or file in self.checkout.code_files:
                    continue
                if not has_unknown_name or self._is_likely_input(file):
                    yield file

    def _is_likely_input(self, file: Path) -> bool:
        return not _JOB_ARTIFACT.fullmatch(file.name) and self.checkout.is_implicit_input(file)

    def _resolve_directory(self, prefix: str) -> Path:
        return real_path(self._stack_directory / _get_directory_part(prefix))

    # Strings and words that may be paths

    def _add_named_by_script(self, script: Path) -> None:
        words = _split_words(_read_script(script))
        for base in {self._stack_directory, script.parent}:
            for word in words:
                if "/" in word or self._first_part_exists(word, base):
                    self._add_word(word, base, directories=False)
                # The word may be a module that a Python script imports.
                self._add_path(f"{word}.py", base, directories=False)

    def _add_words(self, command: str, base: Path, *, directories: bool) -> None:
        for word in _split_words(command):
            self._add_word(word, base, directories=directories)

    def _add_word(self, word: str, base: Path, *, directories: bool) -> None:
        """Try a word as a path. If it has placeholders, try its literal start and end."""
        parts = _PLACEHOLDER.split(word)
        has_placeholder = len(parts) > 1
        start = _get_directory_part(parts[0]) if has_placeholder else word
        self._add_path(start, base, directories=directories)

        # In `$DIR/run.sh` or `/run.sh`, the part after the slash may be relative to `base`.
        if has_placeholder or word.startswith("/"):
            end = parts[-1].partition("/")[2]
            self._add_path(end, base, directories=directories)

    def _add_path(
        self, text: str, base: Path, *, is_whole: bool = False, directories: bool = True
    ) -> None:
        """Add what ``text`` names, if anything. ``is_whole`` is false for a word of a command."""
        if not text or len(text) >= _MAX_PATH_LENGTH or "\n" in text or UNKNOWN in text:
            return
        attempt = (text, base, is_whole and directories)
        if not self._first_part_exists(text, base) or attempt in self._seen_paths:
            return
        self._seen_paths.add(attempt)

        path = base / text
        if os.path.isfile(path):
            file = with_real_parent(path)
            # Such a path is a program of this machine, or a file on the machine being deployed to.
            if text.startswith("/") and self._is_foreign(file):
                return
            if file not in self.checkout.code_files and not self.checkout.is_written_by_tool(file):
                self._add_file(file)
        elif directories and os.path.isdir(path):
            self._add_directory(real_path(path), has_slash="/" in text, is_whole=is_whole)

    def _first_part_exists(self, text: str, base: Path) -> bool:
        """Check a cached listing of ``base``. Few words are paths, so this saves system calls."""
        if base not in self._names_by_directory:
            self._names_by_directory[base] = _list_first_parts(base)
        return text.partition("/")[0].casefold() in self._names_by_directory[base]

    def _add_directory(self, directory: Path, *, has_slash: bool, is_whole: bool) -> None:
        if self._is_foreign(directory) or directory.name in GENERATED_DIRECTORIES:
            return
        if directory in self.checkout.module_directories:
            return

        if self._stack_directory.is_relative_to(directory):
            # A parent of the stack can be the whole repo, so a word such as `..` is not enough.
            if is_whole:
                self._tracked_directories.add(directory)
        elif has_slash:
            self._add_all_files(directory)
        else:
            # A bare word may name a directory by coincidence, so untracked files don't count.
            self._tracked_directories.add(directory)
            self._named_directories.add(directory)

    def _is_foreign(self, path: Path) -> bool:
        return self.checkout.is_outside(path) and not self.checkout.is_original(path)

    def _add_all_files(self, directory: Path) -> None:
        self._named_files.update(set(self.checkout.walk(directory)) - self.checkout.code_files)

    def _add_file(self, path: Path) -> None:
        file = with_real_parent(path)
        if file not in self._named_files:
            self._named_files.add(file)
            self._files_to_search.append(file)


def _get_directory_part(text: str) -> str:
    """Return ``text`` up to and including its last slash."""
    directory, slash, _ = text.rpartition("/")
    return directory + slash


def _list_first_parts(directory: Path) -> set[str]:
    """Return how an existing path can start, in lower case. An absolute one starts with ``""``."""
    try:
        names = {entry.name.casefold() for entry in directory.iterdir()}
    except (OSError, ValueError):
        return {""}
    return names | {"", ".", ".."}


def _split_words(command: str) -> set[str]:
    """Return the possible paths in a command or script, except the files that it writes."""
    words = {match["word"] for match in _WORD.finditer(command) if not match["redirect"]}
    return words | {match["content"] for match in _QUOTED.finditer(command)}


def _read_script(file: Path) -> str:
    """Return the text of a file, or an empty string if it is binary, too large or unreadable."""
    content = read_regular_file(file, _MAX_SCRIPT_BYTES) or b""
    return "" if b"\0" in content else content.decode("utf-8", "replace")
