"""Reports the paths that a plan and its code name. The runtime decides which files count."""

import fnmatch
import glob
import os
import re
from collections.abc import Iterable, Iterator
from functools import cached_property
from pathlib import Path

from sluiceway.adapters.file_use import FileUse, Mention, mention_values, mention_words
from sluiceway.adapters.input_files import walk_files
from sluiceway.adapters.opentofu.code.backends import resolve_backend
from sluiceway.adapters.opentofu.code.configuration import Node, Scope
from sluiceway.adapters.opentofu.code.hcl import Quoted
from sluiceway.adapters.opentofu.code.modules import read_text
from sluiceway.adapters.opentofu.code.possible_strings import UNKNOWN
from sluiceway.adapters.opentofu.code.variables import list_plan_flags, list_var_files
from sluiceway.adapters.opentofu.seal.analysis import PROGRAM_DATA_SOURCE, PlanAnalysis
from sluiceway.adapters.opentofu.seal.values import extract_strings
from sluiceway.git_checkout import find_checkout_top
from sluiceway.repo_files import real_path

# ruff: noqa: PTH110, PTH111, PTH113 - Path's own methods raise for strings that are no paths

_WRITTEN_BY_TOOL = re.compile(r"\.terraform.*|.*\.tfstate.*|__pycache__")


class NamedFiles:
    """The paths in the code of one plan. Relative ones start from the root module."""

    def __init__(self, analysis: PlanAnalysis) -> None:
        self._analysis = analysis
        self._configuration = analysis.configuration
        self._strings = analysis.possible_strings
        self._directory = real_path(analysis.workplace.directory)
        self._top = find_checkout_top(self._directory) or real_path(analysis.workplace.root)
        self._modules = {module for module in self._configuration.modules.values() if module}
        self._module_directories = {real_path(module.directory) for module in self._modules}
        self._patterns_by_node: dict[Node, set[str]] = {}

    def describe_use(self) -> FileUse:
        analysis = self._analysis
        readers = [node for node in analysis.unstated_code.nodes if self._list_patterns(node)]
        output_nodes = analysis.unsealed_output_code.nodes
        scopes = {node.scope for node in (*analysis.command_code.nodes, *readers)}
        packages = set(filter(None, map(self._find_package, scopes)))

        unstated = ""
        if analysis.runs_command:
            unstated = "a command runs"
        elif readers:
            unstated = "a file function runs during the deploy"

        return FileUse(
            mentions=[
                *self._mention_values(),
                *self._mention_commands(),
                *self._mention_settings(),
            ],
            paths=[*self._find_read_files([*readers, *output_nodes]), *packages],
            unstated=unstated,
            code=analysis.code_digest,
            sources=[*self._settings_files, *self._list_plan_sources()],
            has_unnamed_sources=self._has_unnamed_sources(),
            exempt=[*self._code_files, *self._settings_files, *self._list_local_states()],
            fetched=[self._directory / ".terraform", *packages],
        )

    def may_read_anywhere(self, node: Node) -> bool:
        """Check whether ``node`` calls a file function with a path whose directory is unknown."""
        for pattern in self._list_patterns(node):
            prefix, unknown, rest = pattern.partition(UNKNOWN)
            if unknown and (not prefix or "/../" in rest or self._is_above_top(prefix)):
                return True
        return False

    # Values and words

    def _mention_values(self) -> Iterator[Mention]:
        """Yield the values that a provider gets, since it may read the file that one names."""
        analysis = self._analysis
        values = [planned.entry["change"].get("after") for planned in analysis.objects]
        values += analysis.unstated_inputs.values()
        yield from mention_values(extract_strings(values, with_keys=False), self._directory)

        for string in self._list_strings(analysis.unstated_code.nodes):
            if UNKNOWN not in string:
                yield Mention(string, self._directory)
            elif len(string.split()) == 1:
                yield from _mention_words(string, self._directory)

    def _mention_commands(self) -> Iterator[Mention]:
        analysis = self._analysis
        nodes = analysis.command_code.nodes
        strings = self._list_strings(nodes) | set(extract_strings(analysis.command_values))

        bases = {self._directory}
        for node in nodes:
            for name, expression in self._configuration.attributes(node):
                if name == "working_dir":
                    paths = self._strings.evaluate(node, expression)
                    bases.update(self._directory / path for path in paths if UNKNOWN not in path)

        for base in bases:
            yield from mention_values(strings, base)
            for string in strings:
                yield from _mention_words(string, base)

    def _mention_settings(self) -> Iterator[Mention]:
        """Yield the files in providers' settings. An untracked one is the job's credentials."""
        nodes = self._analysis.provider_code.nodes
        names = [str(file) for file in self._find_read_files(nodes)]
        for string in self._list_strings(nodes):
            names += [string, *(word.text for word in mention_words(string, self._directory))]
        for name in names:
            if os.path.isfile(self._directory / name):
                yield Mention(name, self._directory, needs_tracking=True)

    def _list_strings(self, nodes: Iterable[Node]) -> set[str]:
        strings: set[str] = set()
        for node in nodes:
            for _, expression in self._configuration.attributes(node):
                strings.update(self._strings.templates(node, expression))
        return strings

    # File functions

    def _list_patterns(self, node: Node) -> set[str]:
        """Return the arguments of the file functions in ``node``, and in the templates it reads."""
        if node in self._patterns_by_node:
            return self._patterns_by_node[node]

        patterns = self._patterns_by_node[node] = set()
        templates: set[Path] = set()
        pending = [(expression, False) for _, expression in self._configuration.attributes(node)]
        while pending:
            expression, is_template_file = pending.pop()
            if not any("file" in token for token in expression):
                continue
            calls = self._strings.files_read(node, expression, is_template_file=is_template_file)
            for function, pattern in calls:
                patterns.add(pattern)
                if function == "templatefile":
                    new_templates = set(self._expand(pattern)) - templates
                    templates |= new_templates
                    pending += [((Quoted(read_text(file)),), True) for file in new_templates]
        return patterns

    def _find_read_files(self, nodes: Iterable[Node]) -> set[Path]:
        patterns = {pattern for node in nodes for pattern in self._list_patterns(node)}
        return {file for pattern in patterns for file in self._expand(pattern)}

    def _expand(self, pattern: str) -> Iterator[Path]:
        """Yield the files that a path can name. Its unknown parts match any characters."""
        prefix, unknown, _ = pattern.partition(UNKNOWN)
        if not unknown:
            file = self._directory / os.path.expanduser(pattern)
            if os.path.isfile(file):
                yield file
            return
        if self._is_unnamed(pattern):
            return

        directory_part = _get_directory_part(prefix)
        wildcard = glob.escape(pattern.removeprefix(directory_part)).replace(UNKNOWN, "*")
        # An unknown start of a path is usually the directory of a module.
        for directory in [self._resolve(prefix)] if prefix else self._module_directories:
            for file in walk_files(directory, _is_written_by_tool):
                name = file.relative_to(directory).as_posix()
                is_match = fnmatch.fnmatchcase(name if prefix else f"./{name}", wildcard)
                if is_match and not _is_written_by_tool(file) and file not in self._code_files:
                    yield file

    def _is_unnamed(self, pattern: str) -> bool:
        """Check for a path that would match all that jobs leave in a checkout, or far more."""
        prefix, unknown, rest = pattern.partition(UNKNOWN)
        if not unknown:
            return False
        is_only_directory = not rest.strip(f"{UNKNOWN}/") and prefix == _get_directory_part(prefix)
        holds_stack = self._directory.is_relative_to(self._resolve(prefix))
        return (is_only_directory and holds_stack) or self._is_above_top(prefix)

    def _is_above_top(self, prefix: str) -> bool:
        return self._resolve(prefix) in self._top.parents

    def _resolve(self, prefix: str) -> Path:
        return real_path(self._directory / _get_directory_part(prefix))

    def _find_package(self, scope: Scope) -> Path | None:
        """Return the directory of a module from elsewhere, with all that was fetched along."""
        module = self._configuration.modules.get(scope)
        if module is None:
            return None
        directory = real_path(module.directory)
        for path in (directory, *directory.parents):
            is_in_modules = path.parent.name == "modules" and ".terraform" in path.parts
            if is_in_modules and (path.parent / "modules.json").is_file():
                return path
        return None if directory.is_relative_to(self._top) else directory

    # What the plan was made from, which counts if there is no key to seal its values

    def _list_plan_sources(self) -> Iterator[Path]:
        code = self._analysis.row_code
        yield from self._find_read_files(code.nodes)

        # A data source may read the file or directory that one of its arguments names.
        data_nodes = [node for node in code.nodes if node.kind == "data"]
        attributes = self._analysis.values.list_attributes(data_nodes)
        for value in set(extract_strings(attributes, with_keys=False)):
            path = self._directory / value
            if value and os.path.exists(path) and real_path(path).is_relative_to(self._top):
                yield path

    def _has_unnamed_sources(self) -> bool:
        for node in self._analysis.row_code.nodes:
            if node.head[:2] == ("data", PROGRAM_DATA_SOURCE) or self.may_read_anywhere(node):
                return True
            if any(map(self._is_unnamed, self._list_patterns(node))):
                return True
        return False

    @cached_property
    def _code_files(self) -> set[Path]:
        return {
            real_path(module.directory) / name for module in self._modules for name in module.files
        }

    @cached_property
    def _settings_files(self) -> list[Path]:
        stack, environment = self._analysis.workplace.stack, self._analysis.workplace.environment
        names = list_var_files(list_plan_flags(stack, self._directory, environment))
        names += stack.options.get("backendConfigFiles", ())
        return [self._directory / name for name in names]

    def _list_local_states(self) -> Iterator[Path]:
        """Yield the states with a name of the user's choice, of each stack in this directory."""
        workplace = self._analysis.workplace
        for stack in (workplace.stack, *workplace.neighbours):
            if stack.path == workplace.stack.path:
                kind, settings = resolve_backend(stack, self._analysis.root_module, {})
                path = settings.get("path", "")
                if kind == "local" and path and path.isprintable():
                    yield from (self._directory / path, self._directory / f"{path}.backup")


def _mention_words(command: str, base: Path) -> Iterator[Mention]:
    return mention_words(command.replace(UNKNOWN, "*"), base)


def _get_directory_part(text: str) -> str:
    """Return ``text`` up to and including its last slash."""
    directory, slash, _ = text.rpartition("/")
    return directory + slash


def _is_written_by_tool(path: Path) -> bool:
    return bool(_WRITTEN_BY_TOOL.fullmatch(path.name))
