"""Finds the files that a program is made from, whether or not git tracks them.

The job that previews and the job that deploys must get the same list. So it leaves out other
projects, installed packages and what a build or a test run writes.
"""

import hashlib
import os
import re
from collections.abc import Iterable, Iterator
from functools import cached_property
from glob import iglob
from pathlib import Path
from typing import Any

from sluiceway.adapters.input_files import is_installed, walk_files
from sluiceway.adapters.pulumi.output.events import PROVIDER_TYPE_PREFIX
from sluiceway.adapters.pulumi.project.external_paths import find_external_paths
from sluiceway.adapters.pulumi.project.project_file import (
    PROJECT_FILES,
    Project,
    is_file,
    read_bytes_or_empty,
    read_settings,
)
from sluiceway.adapters.pulumi.seal.yaml_digest import digest_yaml
from sluiceway.repo_files import real_path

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
_ALL_SUFFIXES = tuple({".sh"}.union(*_SUFFIXES_BY_RUNTIME.values()))
_GENERATED_DIRECTORIES = ("coverage", "dist", "htmlcov", "obj", "sdks", "target")
_COMPILER_DIRECTORIES = ("bin", "build")

# The keys of a YAML file that belong to the program, as opposed to the project's settings.
_PROGRAM_KEYS = ("config", "configuration", "variables", "resources", "outputs", "components")
_YAML_FILE_FUNCTION = re.compile(r"fn::(?:readfile|file\w+)", re.IGNORECASE)
_YAML_PROVIDER_FUNCTION = re.compile(r"fn::(?:invoke|\w[^:]*:.+)", re.IGNORECASE)

# open("a"), Path("a").read_text(), fs.readdirSync("a") and the like, but not open("a", "w").
_FILE_FUNCTION_CALL = re.compile(
    r"""\b(?:[oO]pen|[rR]ead(?:File|All|[dD]ir)\w{0,9}|listdir|glob|(?P<class>Path))\(\s*+
        f?["'`](?P<path>[^"'`\n]{1,255}+)["'`]
        (?(class)\)\.(?:read|iterdir|r?glob)|(?!\s*+,\s*+(?:mode\s*+=\s*+)?["'][wax][bt+]?["']))""",
    re.VERBOSE,
)
# A part of a path that the program fills in.
_GAP = re.compile(r"\$?\{[^{}]*\}")
_LEADING_DIRECTORY = re.compile(rf"\A{_GAP.pattern}/")
_PYTHON_IMPORT = re.compile(r"^[ \t]*+(?:from|import)[ \t]++(\w+)", re.MULTILINE)
_READS_ENVIRONMENT = re.compile(r"environ\b|getenv|lookupenv|process\.env", re.IGNORECASE)


class Program:
    """The code of a project."""

    def __init__(self, project: Project, root: Path, stack_name: str) -> None:
        self._project = project
        self._root = root
        self._stack_name = stack_name

    @property
    def is_plain_yaml(self) -> bool:
        """Whether the program names all that it reads. Code in another language may read more."""
        project = self._project
        uses_compiler = project.setting("runtime", "options", "compiler")
        return project.runtime == "yaml" and not uses_compiler and not project.plugin_paths

    @cached_property
    def sources(self) -> dict[Path, str]:
        """The text of each source file, apart from the YAML programs."""
        project = self._project
        suffixes = _SUFFIXES_BY_RUNTIME.get(project.runtime, _ALL_SUFFIXES)
        # A plugin can be written in another language than the program.
        sources = self._read_sources(project.plugin_paths, _ALL_SUFFIXES)
        if suffixes:
            own_paths = [project.file.parent, project.program_directory]
            external_paths = find_external_paths(project, self._root)
            sources |= self._read_sources([*own_paths, *external_paths], suffixes)
        if project.runtime == "python":
            sources |= self._read_sources(self._find_outer_modules(sources.values()), suffixes)

        entry_points = [project.file.parent / project.setting("main"), *project.plugin_paths]
        for file in {real_path(path) for path in entry_points if is_file(path)}:
            if file not in project.yaml_programs:
                sources[file] = _read_source(file)
        return sources

    def digest_sources(self) -> str:
        """Digest the source files. The result is unkeyed, and says no more than the code does."""
        texts = sorted((self._name(file), text) for file, text in self.sources.items())
        return hashlib.sha256(ascii(texts).encode()).hexdigest()

    def digest_yaml_programs(self) -> str:
        """Digest the project file and the YAML programs as they are now, without their layout."""
        files = set(self._project.yaml_programs)
        digests = [(self._name(file), digest_yaml(read_bytes_or_empty(file))) for file in files]
        return ascii(sorted(digests))

    @cached_property
    def file_arguments(self) -> set[Path]:
        """The files and directories that the argument of a file function names."""
        arguments = {node for node in self._yaml_file_arguments if isinstance(node, str)}
        for text in self.sources.values():
            names = (match["path"] for match in _FILE_FUNCTION_CALL.finditer(text))
            # An absolute path is a file of the machine, such as a job's token.
            arguments.update(name for name in names if not name.startswith("/"))
        return {path for argument in arguments for path in self._resolve(argument)}

    @property
    def has_computed_paths(self) -> bool:
        """Whether a file function of the YAML program gets a path that is not literal."""
        return any(
            not isinstance(argument, str) or "${" in argument.removeprefix("${pulumi.cwd}")
            for argument in self._yaml_file_arguments
        )

    @property
    def yaml_strings(self) -> list[str]:
        return [node for _, node in self._walk_yaml(skip_providers=True) if isinstance(node, str)]

    @property
    def calls_provider_functions(self) -> bool:
        keys = (key for key, _ in self._walk_yaml(skip_providers=False))
        return any(map(_YAML_PROVIDER_FUNCTION.fullmatch, keys))

    @property
    def reads_environment(self) -> bool:
        return any(map(_READS_ENVIRONMENT.search, self.sources.values()))

    def _resolve(self, argument: str) -> Iterator[Path]:
        if "\0" in argument:
            return
        directory = self._project.program_directory
        argument = _LEADING_DIRECTORY.sub("", argument)
        yield directory / _GAP.sub(lambda _gap: self._stack_name, argument)

        # Without a fixed start, a pattern would match what a job writes into the checkout.
        pattern = _GAP.sub("*", argument)
        if "*" in pattern and pattern.partition("*")[0].strip("./"):
            names = iglob(pattern, root_dir=directory)  # noqa: PTH207 - it may be absolute
            yield from (directory / name for name in names)

    def _read_sources(self, paths: Iterable[Path], suffixes: tuple[str, ...]) -> dict[Path, str]:
        files: set[Path] = set()
        for path in {real_path(path) for path in paths}:
            if is_file(path):
                files.add(path)
            elif not is_installed(path):
                files.update(walk_files(path, self._has_no_sources))
        return {file: _read_source(file) for file in files if file.suffix in suffixes}

    def _has_no_sources(self, directory: Path) -> bool:
        name = directory.name
        if name.startswith(".") or name in _GENERATED_DIRECTORIES or is_installed(directory):
            return True
        if name in _COMPILER_DIRECTORIES and self._project.runtime not in ("python", "go"):
            return True
        return any(is_file(directory / project_file) for project_file in PROJECT_FILES)

    def _find_outer_modules(self, texts: Iterable[str]) -> Iterator[Path]:
        """Yield the imported modules that lie above the program, which may extend ``sys.path``."""
        names = {name for text in texts for name in _PYTHON_IMPORT.findall(text)}
        directory = real_path(self._project.program_directory)
        for parent in directory.parents:
            if parent.is_relative_to(real_path(self._root)):
                for name in names:
                    yield parent / f"{name}.py"
                    if not directory.is_relative_to(parent / name):
                        yield parent / name

    def _name(self, file: Path) -> str:
        return os.path.relpath(file, real_path(self._project.file.parent))

    @cached_property
    def _yaml_file_arguments(self) -> list[Any]:
        """The arguments, except in providers' settings: a kubeconfig differs between jobs."""
        entries = self._walk_yaml(skip_providers=True)
        return [node for key, node in entries if _YAML_FILE_FUNCTION.fullmatch(key)]

    @cached_property
    def _yaml_sections(self) -> list[tuple[str, Any]]:
        project = self._project
        other_files = set(project.yaml_programs) - {real_path(project.file)}
        documents = [project.settings, *map(read_settings, other_files)]
        entries = (entry for document in documents for entry in document.items())
        return [(key, section) for key, section in entries if key.lower() in _PROGRAM_KEYS]

    def _walk_yaml(self, *, skip_providers: bool) -> Iterator[tuple[str, Any]]:
        """Yield each node with its key, which is empty in a list. Aliases are entered only once."""
        pending = list(self._yaml_sections)
        entered_ids = set()
        while pending:
            key, node = pending.pop()
            yield key, node
            if not isinstance(node, dict | list) or id(node) in entered_ids:
                continue
            entered_ids.add(id(node))
            if isinstance(node, list):
                pending += [("", item) for item in node]
            elif not (skip_providers and _declares_provider(node)):
                pending += node.items()


def _declares_provider(node: dict[str, Any]) -> bool:
    type_name = node.get("type")
    return isinstance(type_name, str) and type_name.startswith(PROVIDER_TYPE_PREFIX)


def _read_source(file: Path) -> str:
    # Git may check a file out with other line endings.
    return read_bytes_or_empty(file).replace(b"\r\n", b"\n").decode("utf-8", "surrogateescape")
