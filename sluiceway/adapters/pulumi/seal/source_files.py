"""Lists the files that a program is made from: those of its project that git tracks, and any that its code names.

Two jobs must agree on the list, so it leaves out the state, other stacks, installed packages and what a job drops.
"""

import os
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.input_files import digest_files, list_tracked_files, walk_files
from sluiceway.adapters.pulumi.project.project_file import (
    PROJECT_FILES,
    Project,
    content_of,
    read_mapping,
)
from sluiceway.adapters.pulumi.seal.path_mentions import (
    Mention,
    mentions_in_manifest,
    mentions_in_source,
    mentions_in_string,
    mentions_in_yaml,
)
from sluiceway.adapters.pulumi.seal.path_search import PathSearch
from sluiceway.adapters.pulumi.seal.yaml_digest import digest_of_yaml
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.globs import glob_matches
from sluiceway.repo_files import real_path, with_real_parent

# The methods of Path raise for a name that is too long, and a string of a program may be any name.
# ruff: noqa: PTH112, PTH113

_JAVASCRIPT = (".ts", ".tsx", ".mts", ".cts", ".js", ".jsx", ".mjs", ".cjs")
_SOURCES = {
    "nodejs": _JAVASCRIPT,
    "bun": _JAVASCRIPT,
    "python": (".py",),
    "go": (".go",),
    "dotnet": (".cs", ".fs", ".vb"),
    "java": (".java", ".kt", ".scala"),
    "yaml": (),
}
"""The suffixes of a program's source files, by its runtime."""
_ANY_SOURCE = (*{suffix for suffixes in _SOURCES.values() for suffix in suffixes}, ".sh")
_MANIFEST = re.compile(
    r"package\.json|tsconfig.*\.json|requirements.*\.txt|pyproject\.toml|go\.(?:mod|work)|.+\.[cfv][sb]proj"
    r"|pom\.xml|(?:build|settings)\.gradle(?:\.kts)?|PulumiPlugin\.ya?ml"
)
_TEST_OR_TOOL_CONFIG = re.compile(r"test_.*|conftest\.py|.*(?:_test|\.test|\.spec|\.config)\.\w+")
"""Sources that are no part of the program unless it imports them. They name the reports that a job writes."""
_STACK_FILE = re.compile(r"Pulumi\..+\.(?:json|ya?ml)", re.DOTALL)
_INSTALLED = frozenset(
    {"node_modules", "site-packages", "__pycache__", ".git", ".pulumi", ".terraform"}
)
_GENERATED = frozenset({"obj", "target", "sdks", "dist", "coverage"})
_GENERATED_IF_UNTRACKED = frozenset({"bin", "build", "vendor"})
_PROGRAM_KEYS = ("config", "configuration", "variables", "resources", "outputs", "components")


@dataclass(frozen=True, slots=True)
class ProjectFiles:
    """Files that an approval covers, by their real directories."""

    base: Path
    files: frozenset[Path] = frozenset()
    yaml_programs: frozenset[Path] = frozenset()
    """These count without their comments and layout."""
    untracked: frozenset[Path] = frozenset()
    """Those among the files that another checkout may not have. Assets are left out: their paths may be secret."""

    def digest(self) -> str:
        """Return a digest of the files as they are now. It is unkeyed, so it must not leave the process."""
        programs = sorted(
            (os.path.relpath(file, self.base), digest_of_yaml(content_of(file)))
            for file in self.yaml_programs
        )
        return digest_files(self.files, self.base) + ascii(programs)


def yaml_programs(project: Project) -> list[Path]:
    """Return the project file, and the other files that Pulumi may read a YAML program from."""
    names = ("Main.json", "Main.yaml", "Pulumi.yaml") if project.runtime == "yaml" else ()
    candidates = (project.file, *(project.program_directory / name for name in names))
    return [with_real_parent(file) for file in candidates if os.path.isfile(file)]


def parsed_programs(project: Project) -> list[object]:
    """Return the parts of the YAML files that a program consists of, without the project's settings."""
    documents = (read_mapping(file) for file in set(yaml_programs(project)))
    return [
        value
        for document in documents
        if isinstance(document, dict)
        for key, value in document.items()
        if key.lower() in _PROGRAM_KEYS
    ]


class FileCollector:
    """Collects the files that count for a row."""

    def __init__(self, place: Workplace, project: Project) -> None:
        self._place, self._project = place, project
        self._root = real_path(place.root)
        self._top = find_checkout_top(place.root) or self._root
        self._home, self._program = (
            real_path(project.file.parent),
            real_path(project.program_directory),
        )
        self._plugins = {real_path(path) for path in project.plugin_paths}
        self._suffixes = _SOURCES.get(project.runtime, _ANY_SOURCE)
        neighbours = {real_path(place.root / stack.path) for stack in place.neighbours}
        self._other_stacks = {path for path in neighbours if not self._program.is_relative_to(path)}
        self._has_git = True
        self._tracked: set[Path] = set()
        self._files: set[Path] = set()
        self._named: set[Path] = set()
        self._assets: set[Path] = set()
        self._programs: set[Path] = set()
        self._listed: set[tuple[Path, bool]] = set()

    def result(self) -> ProjectFiles:
        """Return what was collected."""
        files = self._named | (self._files - self._programs)
        unlisted = {file.parent for file in files - self._tracked if file.is_relative_to(self._top)}
        if unlisted and self._has_git:
            self._list_tracked(unlisted)
        untracked = (
            {file for file in files - self._tracked if os.path.isfile(file)}
            if self._has_git
            else set()
        )
        return ProjectFiles(
            self._home,
            frozenset(files | self._assets),
            frozenset(self._programs),
            frozenset(untracked),
        )

    def add_asset(self, path: str) -> None:
        """Add a file or a whole directory that a deploy uploads."""
        if "\0" not in path:
            target = real_path(self._program / path)
            is_directory = os.path.isdir(target)
            self._assets.update(
                walk_files(target, lambda below: below.name == ".pulumi")
                if is_directory
                else [target]
            )

    def add_paths_in(self, values: Iterable[str]) -> None:
        """Add the files that inputs name, such as a script or a chart: their provider reads them during the deploy."""
        search = PathSearch(self._top, (), open_patterns=False)
        for mention in {mention for value in set(values) for mention in mentions_in_string(value)}:
            # A string that begins with a slash is no relative path here, and one with a wildcard is a policy's.
            bases = (
                ()
                if mention.text.startswith("/") or re.search(r"[*{%]", mention.text)
                else (self._program,)
            )
            for path in search.resolve(mention, bases):
                if not os.path.isdir(path):
                    self._named.add(with_real_parent(path))
                elif real_path(path).is_relative_to(self._top) and not _is_installed(path):
                    self._add_directory(
                        real_path(path),
                        with_untracked=not self._home.is_relative_to(real_path(path)),
                    )

    def add_project(self, config_values: Iterable[str]) -> None:
        """Add the whole project, and all that its code or its config names."""
        self._programs.update(yaml_programs(self._project))
        for directory in sorted({self._home, self._program, *self._plugins}):
            self._add_directory(directory, with_untracked=False)
        self._add_declared_inputs()
        self._files.update(path for path in self._plugins if os.path.isfile(path))
        if (main := self._project.text("main")) and os.path.isfile(
            entry_point := self._home / main
        ):
            self._files.add(with_real_parent(entry_point))
        mentions = {
            Mention(self._place.stack.name or "", "word"),
            *mentions_in_yaml(parsed_programs(self._project)),
        }
        for value in config_values:
            mentions.update(mentions_in_string(value), [Mention(value, "config")])
        self._follow(mentions)

    def _follow(self, mentions: set[Mention]) -> None:
        """Add what the mentions name, and what the sources among those files name in turn, until nothing is new."""
        words: set[str] = set()
        bases, scanned = {self._home, self._program}, set[Path]()
        by_directory: dict[Path, set[Mention]] = {self._program: mentions}
        known = -1
        while known < len(bases) + len(self._files) + len(self._named):
            known = len(bases) + len(self._files) + len(self._named)
            for file in filter(self._is_code, (self._files | self._named) - scanned):
                scanned.add(file)
                by_directory.setdefault(file.parent, set()).update(_mentions_in(file))
            everywhere = set().union(*by_directory.values())
            words.update(mention.text for mention in everywhere)
            search = PathSearch(self._top, words, open_patterns=not self._has_git)
            lookups = [
                (tuple(bases), everywhere),
                *(((source,), own) for source, own in by_directory.items()),
            ]
            named = {
                (path, mention.use)
                for starts, group in lookups
                for mention in group
                for path in search.resolve(mention, starts)
            }
            for path, use in named:
                bases.update(self._add_named(path, use))

    def _add_named(self, path: Path, use: str) -> Iterator[Path]:
        """Add a path that the code names. Yield it if it is a directory that other names may be joined to."""
        if not os.path.isdir(path):
            if use != "module" or path.suffix == ".py":
                self._named.add(with_real_parent(path))
            return
        directory = real_path(path)
        if self._home.is_relative_to(directory) or self._program.is_relative_to(directory):
            yield from [directory] if directory.is_relative_to(self._top) else []
        elif use != "config" and not _is_installed(directory):
            is_code = use in ("module", "package")
            self._add_directory(directory, with_untracked=not is_code)
            yield from [] if is_code else [directory]

    def _add_directory(self, directory: Path, *, with_untracked: bool) -> None:
        """Add a directory's tracked files and its sources; ``with_untracked`` all other files too."""
        if (directory, with_untracked) in self._listed or not os.path.isdir(directory):
            return
        self._listed.add((directory, with_untracked))
        tracked = self._list_tracked([directory])
        if with_untracked:
            others = walk_files(directory, self._is_no_input)
        else:
            others = (
                file
                for file in walk_files(directory, self._holds_no_source)
                if self._is_source(file)
            )
        files = {*tracked, *(with_real_parent(file) for file in others)}
        left_out = {
            parent
            for parent in {file.parent for file in files}
            if self._is_left_out(parent, directory)
        }
        self._files.update(
            file for file in files if file.parent not in left_out and not self._is_stack_data(file)
        )

    def _add_declared_inputs(self) -> None:
        """Add the files that the stack's ``inputs`` match."""
        for glob in self._place.stack.inputs:
            segments = glob.split("/")
            fixed = list(takewhile(lambda segment: not re.search(r"[*?]", segment), segments[:-1]))
            directory, pattern = (
                real_path(self._root.joinpath(*fixed)),
                "/".join(segments[len(fixed) :]),
            )
            tracked = self._list_tracked([directory])
            for file in tracked if self._has_git else walk_files(directory, _is_installed):
                if glob_matches(
                    pattern, os.path.relpath(file, directory)
                ) and not self._is_stack_data(file):
                    self._files.add(file)

    def _list_tracked(self, directories: Iterable[Path]) -> set[Path]:
        tracked = list_tracked_files(self._place, directories) if self._has_git else None
        self._has_git = tracked is not None
        self._tracked.update(tracked or ())
        return tracked or set()

    def _is_source(self, file: Path) -> bool:
        """Tell whether a file is part of the program even if git does not track it."""
        suffixes = _ANY_SOURCE if self._is_in_plugin(file) else self._suffixes
        # JavaScript counts only if it is imported: reports and compilers leave a lot of it around
        if self._has_git:
            return file.suffix in suffixes and file.suffix not in _JAVASCRIPT
        return file.suffix in suffixes or bool(suffixes and _MANIFEST.fullmatch(file.name))

    def _is_code(self, file: Path) -> bool:
        """Tell whether the paths in a file may be read on behalf of the program."""
        if file in self._named:
            return file.suffix in _ANY_SOURCE or bool(_MANIFEST.fullmatch(file.name))
        suffixes = _ANY_SOURCE if self._is_in_plugin(file) else self._suffixes
        if file.suffix in suffixes:
            return not _TEST_OR_TOOL_CONFIG.fullmatch(file.name)
        return bool(suffixes and _MANIFEST.fullmatch(file.name))

    def _is_in_plugin(self, file: Path) -> bool:
        return any(file.is_relative_to(plugin) for plugin in self._plugins)

    def _holds_no_source(self, directory: Path) -> bool:
        builds_there = self._has_git or self._project.runtime in ("dotnet", "java")
        is_built = builds_there and directory.name in _GENERATED_IF_UNTRACKED
        return is_built or directory.name.startswith(".") or self._is_no_input(directory)

    def _is_no_input(self, directory: Path) -> bool:
        """Tell whether the untracked files of a subdirectory are left out. The code may still name them."""
        is_generated = directory.name in _GENERATED or directory.name.endswith(
            ("_cache", ".egg-info")
        )
        return is_generated or _is_installed(directory) or self._is_other_stack(directory)

    def _is_left_out(self, directory: Path, start: Path) -> bool:
        """Tell whether a directory below ``start`` belongs to another stack or to a backend."""
        between = takewhile(
            lambda parent: not start.is_relative_to(parent), (directory, *directory.parents)
        )
        return any(parent.name == ".pulumi" or self._is_other_stack(parent) for parent in between)

    def _is_other_stack(self, directory: Path) -> bool:
        if self._program.is_relative_to(directory) or self._home.is_relative_to(directory):
            return False
        return directory in self._other_stacks or any(
            os.path.isfile(directory / name) for name in PROJECT_FILES
        )

    @staticmethod
    def _is_stack_data(file: Path) -> bool:
        """Tell a stack file or a state. This stack's config counts decrypted, so that a new ciphertext is no change."""
        return bool(_STACK_FILE.fullmatch(file.name)) or ".tfstate" in file.name


def _is_installed(directory: Path) -> bool:
    return directory.name in _INSTALLED or os.path.isfile(directory / "pyvenv.cfg")


def _mentions_in(file: Path) -> Iterator[Mention]:
    content = content_of(file).decode("utf-8", "surrogateescape")
    return (
        mentions_in_manifest(content)
        if _MANIFEST.fullmatch(file.name)
        else mentions_in_source(content)
    )
