"""Lists the files that a program is made from: its tracked files, and any that its code names.

The job that previews and the job that deploys must get the same list. So it leaves out the state,
other stacks, installed packages and whatever a job drops into the checkout.
"""

import os
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.input_files import digest_files, list_tracked_files, walk_files
from sluiceway.adapters.pulumi.project.project_file import (
    PROJECT_FILES,
    Project,
    is_file,
    read_bytes_or_empty,
    read_settings,
)
from sluiceway.adapters.pulumi.seal.path_mentions import (
    Mention,
    Use,
    mentions_in_manifest,
    mentions_in_source,
    mentions_in_string,
    mentions_in_yaml,
)
from sluiceway.adapters.pulumi.seal.path_search import PathSearch
from sluiceway.adapters.pulumi.seal.yaml_digest import digest_yaml
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.globs import glob_matches
from sluiceway.repo_files import real_path, with_real_parent

# Path.is_dir raises if a name is too long, and a program's string can be any name.
# ruff: noqa: PTH112

_JAVASCRIPT_SUFFIXES = (".ts", ".tsx", ".mts", ".cts", ".js", ".jsx", ".mjs", ".cjs")
_SUFFIXES_BY_RUNTIME = {
    "nodejs": _JAVASCRIPT_SUFFIXES,
    "bun": _JAVASCRIPT_SUFFIXES,
    "python": (".py",),
    "go": (".go",),
    "dotnet": (".cs", ".fs", ".vb"),
    "java": (".java", ".kt", ".scala"),
    "yaml": (),
}
_ALL_SOURCE_SUFFIXES = tuple({".sh"}.union(*_SUFFIXES_BY_RUNTIME.values()))
_PACKAGE_MANIFEST = re.compile(
    r"package\.json|tsconfig.*\.json|requirements.*\.txt|pyproject\.toml|go\.(?:mod|work)"
    r"|.+\.[cfv][sb]proj|pom\.xml|(?:build|settings)\.gradle(?:\.kts)?|PulumiPlugin\.ya?ml"
)
# These name the reports that a job writes, so their paths count only if the program imports them.
_TEST_OR_TOOL_CONFIG = re.compile(r"test_.*|conftest\.py|.*(?:_test|\.test|\.spec|\.config)\.\w+")
_STACK_FILE = re.compile(r"Pulumi\..+\.(?:json|ya?ml)", re.DOTALL)

_INSTALLED_DIRECTORIES = {
    "node_modules",
    "site-packages",
    "__pycache__",
    ".git",
    ".pulumi",
    ".terraform",
}
_GENERATED_DIRECTORIES = {"obj", "target", "sdks", "dist", "coverage"}
_GENERATED_IF_UNTRACKED = {"bin", "build", "vendor"}

# The keys of a YAML file that belong to the program, as opposed to the project's settings.
_PROGRAM_KEYS = ("config", "configuration", "variables", "resources", "outputs", "components")


@dataclass(frozen=True, slots=True)
class SourceFiles:
    """The files that an approval covers. Symlinks in their directories are resolved."""

    base: Path
    files: frozenset[Path] = frozenset()
    yaml_programs: frozenset[Path] = frozenset()
    """These count without their comments and layout."""
    untracked: frozenset[Path] = frozenset()
    """The files that another checkout may lack. Assets are not listed: their path may be secret."""

    def digest(self) -> str:
        """Digest the files as they are now. The result is unkeyed, so it must stay in memory."""
        program_digests = sorted(
            (os.path.relpath(file, self.base), digest_yaml(read_bytes_or_empty(file)))
            for file in self.yaml_programs
        )
        return digest_files(self.files, self.base) + ascii(program_digests)


class FileCollector:
    """Collects the files that count for one row."""

    def __init__(self, workplace: Workplace, project: Project) -> None:
        self._workplace = workplace
        self._project = project
        self._root = real_path(workplace.root)
        self._checkout = find_checkout_top(workplace.root) or self._root
        self._project_directory = real_path(project.file.parent)
        self._program_directory = real_path(project.program_directory)
        self._plugin_paths = {real_path(path) for path in project.plugin_paths}
        self._stack_paths = {
            real_path(workplace.root / stack.path) for stack in workplace.neighbours
        }

        self._has_git = True
        self._tracked_files: set[Path] = set()
        self._listed_directories: set[tuple[Path, bool]] = set()

        self._directory_files: set[Path] = set()
        self._named_files: set[Path] = set()
        self._asset_files: set[Path] = set()
        self._yaml_programs: set[Path] = set()

    def add_project(self, config_values: Iterable[str]) -> None:
        """Add the whole project, and everything that its code or config names."""
        self._yaml_programs.update(list_yaml_programs(self._project))
        directories = {self._project_directory, self._program_directory, *self._plugin_paths}
        for directory in sorted(directories):
            self._add_directory(directory, with_untracked=False)
        self._add_declared_inputs()

        self._directory_files.update(filter(is_file, self._plugin_paths))
        entry_point = self._project_directory / self._project.setting("main")
        if is_file(entry_point):
            self._directory_files.add(with_real_parent(entry_point))

        mentions = set(mentions_in_yaml(parse_yaml_programs(self._project)))
        mentions.add(Mention(self._workplace.stack.name or "", "word"))
        for value in config_values:
            mentions.update(mentions_in_string(value))
            mentions.add(Mention(value, "config"))
        self._follow_mentions(mentions)

    def add_asset(self, path: str) -> None:
        """Add a file or a whole directory that a deploy uploads."""
        if "\0" in path:
            return
        target = real_path(self._program_directory / path)
        if os.path.isdir(target):
            self._asset_files.update(walk_files(target, lambda below: below.name == ".pulumi"))
        else:
            self._asset_files.add(target)

    def add_paths_in_inputs(self, input_strings: Iterable[str]) -> None:
        """Add the files that inputs name, such as a chart, which a provider reads in the deploy."""
        mentions: set[Mention] = set()
        for string in set(input_strings):
            mentions.update(mentions_in_string(string))

        search = PathSearch(self._checkout, (), open_patterns=False)
        for mention in mentions:
            # An input with a wildcard usually belongs to a policy.
            is_relative = not mention.text.startswith("/") and not re.search(r"[*{%]", mention.text)
            bases = [self._program_directory] if is_relative else []
            for path in search.resolve(mention, bases):
                self._add_input_path(path)

    def result(self) -> SourceFiles:
        files = self._named_files | (self._directory_files - self._yaml_programs)
        return SourceFiles(
            base=self._project_directory,
            files=frozenset(files | self._asset_files),
            yaml_programs=frozenset(self._yaml_programs),
            untracked=frozenset(self._find_untracked(files)),
        )

    def _find_untracked(self, files: set[Path]) -> set[Path]:
        candidates = files - self._tracked_files
        # Git may not have been asked about these directories yet.
        directories = {file.parent for file in candidates if file.is_relative_to(self._checkout)}
        if directories:
            self._list_tracked(directories)
        if not self._has_git:
            return set()
        return set(filter(is_file, candidates - self._tracked_files))

    def _add_input_path(self, path: Path) -> None:
        if not os.path.isdir(path):
            self._named_files.add(with_real_parent(path))
            return
        directory = real_path(path)
        if directory.is_relative_to(self._checkout) and not _is_installed(path):
            contains_project = self._project_directory.is_relative_to(directory)
            self._add_directory(directory, with_untracked=not contains_project)

    def _follow_mentions(self, mentions: set[Mention]) -> None:
        """Add what the mentions name, and what those files name in turn, until nothing is new."""
        base_directories = {self._project_directory, self._program_directory}
        mentions_by_directory: dict[Path, set[Mention]] = defaultdict(set)
        mentions_by_directory[self._program_directory] = mentions
        scanned_files: set[Path] = set()

        previous_count = None
        while True:
            count = len(base_directories) + len(self._directory_files) + len(self._named_files)
            if count == previous_count:
                return
            previous_count = count

            for file in (self._directory_files | self._named_files) - scanned_files:
                if self._should_scan(file):
                    scanned_files.add(file)
                    mentions_by_directory[file.parent].update(_read_mentions(file))
            for path, use in self._resolve_mentions(mentions_by_directory, base_directories):
                if base_directory := self._add_named_path(path, use):
                    base_directories.add(base_directory)

    def _resolve_mentions(
        self, mentions_by_directory: Mapping[Path, set[Mention]], base_directories: set[Path]
    ) -> set[tuple[Path, Use]]:
        """Look up each mention from every base directory, and from that of its own file."""
        all_mentions = set[Mention]().union(*mentions_by_directory.values())
        words = {mention.text for mention in all_mentions}
        search = PathSearch(self._checkout, words, open_patterns=not self._has_git)

        paths: set[tuple[Path, Use]] = set()
        for mention in all_mentions:
            paths.update((path, mention.use) for path in search.resolve(mention, base_directories))
        for directory, mentions in mentions_by_directory.items():
            for mention in mentions:
                paths.update((path, mention.use) for path in search.resolve(mention, [directory]))
        return paths

    def _add_named_path(self, path: Path, use: Use) -> Path | None:
        """Add a path that the code names. Return it if other names may be joined to it."""
        if not os.path.isdir(path):
            if use != "module" or path.suffix == ".py":
                self._named_files.add(with_real_parent(path))
            return None

        directory = real_path(path)
        if self._contains_own_code(directory):
            return directory if directory.is_relative_to(self._checkout) else None
        if use == "config" or _is_installed(directory):
            return None
        is_code = use in ("module", "package")
        self._add_directory(directory, with_untracked=not is_code)
        return None if is_code else directory

    def _add_directory(self, directory: Path, *, with_untracked: bool) -> None:
        """Add a directory's tracked files and sources, and with ``with_untracked`` all others."""
        if (directory, with_untracked) in self._listed_directories or not os.path.isdir(directory):
            return
        self._listed_directories.add((directory, with_untracked))

        tracked_files = self._list_tracked([directory])
        if with_untracked:
            other_files = walk_files(directory, self._skips_untracked_files)
        else:
            other_files = filter(self._is_source, walk_files(directory, self._skips_sources))
        files = tracked_files | {with_real_parent(file) for file in other_files}

        parents = {file.parent for file in files}
        foreign_parents = {parent for parent in parents if self._is_foreign(parent, directory)}
        for file in files:
            if file.parent not in foreign_parents and not _is_stack_data(file):
                self._directory_files.add(file)

    def _add_declared_inputs(self) -> None:
        """Add the files that match the stack's ``inputs``."""
        for glob in self._workplace.stack.inputs:
            segments = glob.split("/")
            fixed_segments = list(
                takewhile(lambda part: not re.search(r"[*?]", part), segments[:-1])
            )
            directory = real_path(self._root.joinpath(*fixed_segments))
            pattern = "/".join(segments[len(fixed_segments) :])

            tracked_files = self._list_tracked([directory])
            candidates = tracked_files if self._has_git else walk_files(directory, _is_installed)
            for file in candidates:
                is_match = glob_matches(pattern, os.path.relpath(file, directory))
                if is_match and not _is_stack_data(file):
                    self._directory_files.add(file)

    def _list_tracked(self, directories: Iterable[Path]) -> set[Path]:
        """Ask git for the tracked files. After its first failure, git is not asked again."""
        tracked_files = list_tracked_files(self._workplace, directories) if self._has_git else None
        if tracked_files is None:
            self._has_git = False
            return set()
        self._tracked_files |= tracked_files
        return tracked_files

    def _source_suffixes(self, file: Path) -> tuple[str, ...]:
        # A plugin can be written in another language than the program.
        if any(file.is_relative_to(plugin_path) for plugin_path in self._plugin_paths):
            return _ALL_SOURCE_SUFFIXES
        return _SUFFIXES_BY_RUNTIME.get(self._project.runtime, _ALL_SOURCE_SUFFIXES)

    def _is_source(self, file: Path) -> bool:
        """Check whether a file is part of the program even if git doesn't track it."""
        suffixes = self._source_suffixes(file)
        if self._has_git:
            # Reports and compilers leave a lot of JavaScript around, so it must be imported.
            return file.suffix in suffixes and file.suffix not in _JAVASCRIPT_SUFFIXES
        return file.suffix in suffixes or bool(suffixes and _is_manifest(file))

    def _should_scan(self, file: Path) -> bool:
        """Check whether the program may read the paths that this file mentions."""
        if file in self._named_files:
            return file.suffix in _ALL_SOURCE_SUFFIXES or _is_manifest(file)
        suffixes = self._source_suffixes(file)
        if file.suffix in suffixes:
            return not _TEST_OR_TOOL_CONFIG.fullmatch(file.name)
        return bool(suffixes) and _is_manifest(file)

    def _skips_sources(self, directory: Path) -> bool:
        """Check whether even the untracked sources in a subdirectory are left out."""
        may_be_build_output = self._has_git or self._project.runtime in ("dotnet", "java")
        if may_be_build_output and directory.name in _GENERATED_IF_UNTRACKED:
            return True
        return directory.name.startswith(".") or self._skips_untracked_files(directory)

    def _skips_untracked_files(self, directory: Path) -> bool:
        """Check whether a subdirectory's untracked files count only if the code names them."""
        name = directory.name
        is_generated = name in _GENERATED_DIRECTORIES or name.endswith(("_cache", ".egg-info"))
        return is_generated or _is_installed(directory) or self._is_other_stack(directory)

    def _is_foreign(self, directory: Path, start: Path) -> bool:
        """Check whether a directory below ``start`` belongs to another stack or to a backend."""
        for parent in (directory, *directory.parents):
            if start.is_relative_to(parent):
                break
            if parent.name == ".pulumi" or self._is_other_stack(parent):
                return True
        return False

    def _is_other_stack(self, directory: Path) -> bool:
        if self._contains_own_code(directory):
            return False
        if directory in self._stack_paths:
            return True
        return any(is_file(directory / name) for name in PROJECT_FILES)

    def _contains_own_code(self, directory: Path) -> bool:
        own_directories = (self._project_directory, self._program_directory)
        return any(own_directory.is_relative_to(directory) for own_directory in own_directories)


def parse_yaml_programs(project: Project) -> list[object]:
    """Return the sections of the YAML files that make up the program."""
    sections = []
    for file in set(list_yaml_programs(project)):
        for key, section in read_settings(file).items():
            if key.lower() in _PROGRAM_KEYS:
                sections.append(section)
    return sections


def list_yaml_programs(project: Project) -> list[Path]:
    """Return the project file, and the other files that Pulumi may read a YAML program from."""
    names = ("Main.json", "Main.yaml", "Pulumi.yaml") if project.runtime == "yaml" else ()
    candidates = (project.file, *(project.program_directory / name for name in names))
    return [with_real_parent(file) for file in candidates if is_file(file)]


def _read_mentions(file: Path) -> Iterator[Mention]:
    content = read_bytes_or_empty(file).decode("utf-8", "surrogateescape")
    return mentions_in_manifest(content) if _is_manifest(file) else mentions_in_source(content)


def _is_manifest(file: Path) -> bool:
    return bool(_PACKAGE_MANIFEST.fullmatch(file.name))


def _is_installed(directory: Path) -> bool:
    return directory.name in _INSTALLED_DIRECTORIES or is_file(directory / "pyvenv.cfg")


def _is_stack_data(file: Path) -> bool:
    """Check for a stack file or a state. The config is sealed decrypted, as ciphertexts vary."""
    return bool(_STACK_FILE.fullmatch(file.name)) or ".tfstate" in file.name
