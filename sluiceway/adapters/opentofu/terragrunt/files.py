"""Reads what a unit's files plainly say, without starting Terragrunt.

Paths are evaluated as far as they consist of literals, locals and Terragrunt's path functions.
If that leaves an include or a dependency open, ``is_complete`` is false, and commands that run
tools ask Terragrunt for the rest.
"""

import os
import posixpath
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import islice
from pathlib import Path

from sluiceway.adapters.opentofu.code import json_syntax
from sluiceway.adapters.opentofu.code.evaluator import (
    UNKNOWN,
    Evaluator,
    build_choice,
    find_calls,
    find_calls_at_any_depth,
    split_list,
)
from sluiceway.adapters.opentofu.code.hcl import Block, Expression
from sluiceway.adapters.opentofu.code.modules import parse_body, read_text
from sluiceway.adapters.opentofu.code.terragrunt import REMOTE_PREFIX
from sluiceway.git_checkout import find_checkout_top
from sluiceway.repo_files import real_path

# ruff: noqa: PTH113 - Path.is_file raises for some strings that are no paths

CONFIG_NAMES = ("terragrunt.hcl", "terragrunt.hcl.json")
STACK_FILE = "terragrunt.stack.hcl"

_FILE_FUNCTIONS = (
    "file", "filebase64", "fileexists", "filemd5", "filesha1", "filesha256", "filebase64sha256",
    "fileset", "templatefile", "read_tfvars_file", "sops_decrypt_file", "mark_as_read",
    "filesha512", "filebase64sha512", "read_terragrunt_config",
)  # fmt: skip
COMMAND_FUNCTIONS = ("get_terraform_command", "get_terraform_cli_args")
_COMMAND_CALL = re.compile(rf"(?:{'|'.join(COMMAND_FUNCTIONS)})\s*+\(")
HOOK_TYPES = ("before_hook", "after_hook", "error_hook")
_MAX_FILES = 200
_MAX_CALLS = 100

# The number of labels of each type of block. An include may have one or none.
_JSON_LABEL_COUNTS = {
    "locals": 0, "terraform": 0, "remote_state": 0, "dependencies": 0, "dependency": 1,
    "generate": 1,
}  # fmt: skip


@dataclass(frozen=True, slots=True)
class Dependency:
    """A unit that goes before this one."""

    directory: Path
    name: str = ""
    """The label of its ``dependency`` block, if the files plainly say that its outputs are read."""
    may_give_outputs: bool = True


@dataclass(frozen=True, slots=True)
class Findings:
    """What ``terragrunt find`` says about a unit."""

    includes: Sequence[Path] = ()
    reading: Sequence[Path] = ()
    dependencies: Sequence[Path] = ()


def find_config(directory: Path) -> Path | None:
    files = (directory / name for name in CONFIG_NAMES)
    return next(filter(os.path.isfile, files), None)


def is_known(path: str | Path) -> bool:
    return UNKNOWN not in str(path)


def to_unit_directory(path: Path) -> Path:
    """Return the directory of a dependency, whose path may also name its file."""
    return real_path(path.parent if path.name in CONFIG_NAMES else path)


@dataclass(eq=False)
class ConfigFile:
    """One file, as it is evaluated for the unit in ``unit_directory``."""

    path: Path
    unit_directory: Path
    includes: dict[str, "ConfigFile"] = field(default_factory=dict)

    @cached_property
    def text(self) -> str:
        return read_text(self.path)

    @cached_property
    def body(self) -> Block:
        if self.path.suffix == ".json":
            return _parse_json(self.text)
        return parse_body(self.text, is_json=False)

    @cached_property
    def locals(self) -> dict[str, Expression]:
        blocks = self.body.blocks_of_type("locals")
        return {name: value for block in blocks for name, value in block.attributes.items()}

    def evaluate(self, expression: Expression) -> list[str]:
        definitions = {f"local.{name}": value for name, value in self.locals.items()}
        for label, included in self.includes.items():
            prefix = f"include.{label}.locals." if label else "include.locals."
            if prefix in self.text:
                for name, value in included.locals.items():
                    definitions[prefix + name] = build_choice(included.evaluate(value))
        return Evaluator(definitions, self._call).evaluate(expression)

    def evaluate_paths(self, expression: Expression) -> list[Path]:
        """Return the absolute paths that an expression may name. Parts may be ``UNKNOWN``."""
        return [_resolve(text, self.unit_directory) for text in self.evaluate(expression)]

    def find_calls(self, function: str) -> Iterator[list[Expression]]:
        if function in self.text:
            for _, expression in self.body.all_attributes():
                yield from find_nested_calls(expression, function)

    def list_data_files(self, expression: Expression) -> Iterator[Path]:
        """Yield the paths that the file functions in an expression may read."""
        for function in (name for name in _FILE_FUNCTIONS if name in self.text):
            for arguments in find_nested_calls(expression, function):
                for text in self.evaluate(arguments[0]):
                    yield _resolve(text, self.unit_directory)
                    yield _resolve(text, self.path.parent)

    def _call(self, function: str, arguments: Sequence[str]) -> str:
        if function == "find_in_parent_folders":
            return self._find_in_parent_folders(*arguments[:2])
        if function == "dirname" and arguments and is_known(posixpath.basename(arguments[0])):
            return posixpath.dirname(arguments[0])
        if function == "basename" and arguments:
            return posixpath.basename(arguments[0])

        unit = self.unit_directory
        parent = self._get_parent_directory(*arguments[:1])
        top = find_checkout_top(unit) if "repo_root" in function else None
        results = {
            "get_terragrunt_dir": unit,
            "get_original_terragrunt_dir": unit,
            "get_parent_terragrunt_dir": parent,
            "path_relative_to_include": os.path.relpath(unit, parent),
            "path_relative_from_include": os.path.relpath(parent, unit),
            "get_repo_root": top,
            "get_path_to_repo_root": top and os.path.relpath(top, unit),
            "get_path_from_repo_root": top and os.path.relpath(unit, top),
        }
        return str(results.get(function) or UNKNOWN)

    def _get_parent_directory(self, label: str = "") -> Path:
        included = self.includes.get(label) or next(iter(self.includes.values()), self)
        return included.path.parent

    def _find_in_parent_folders(self, name: str = CONFIG_NAMES[0], fallback: str = "") -> str:
        if not is_known(name):
            return f"{UNKNOWN}/{name}"
        for directory in self.unit_directory.parents:
            if os.path.exists(directory / name):  # noqa: PTH110 - Path.exists can raise
                return os.path.normpath(directory / name)
        return fallback or os.path.normpath(self.unit_directory.parent / name)


Term = tuple[ConfigFile, Expression]
"""An expression, with the file in which it is evaluated."""


class UnitFiles:
    """The files of the unit in ``directory``. ``findings`` complete what they leave open."""

    def __init__(self, directory: Path, findings: Findings | None = None) -> None:
        self.directory = real_path(directory)
        self._findings = findings
        self.has_open_part = False
        """Whether the files leave an include or a dependency open."""
        config = find_config(self.directory) or self.directory / CONFIG_NAMES[0]
        self.own = ConfigFile(config, self.directory)
        self._add_includes(self.own)

        self.merged = [*self.own.includes.values(), self.own]
        """The files whose blocks make up the unit. A later one wins."""
        for path in findings.includes if findings else ():
            if all(file.path != path for file in self.merged):
                self.merged.insert(-1, ConfigFile(path, self.directory))

        self.all_files = self._add_read_files()
        """Those, and the files that ``read_terragrunt_config`` reads."""
        self.dependencies = self._find_dependencies()

    @property
    def is_complete(self) -> bool:
        """Whether all files and dependencies of the unit are known."""
        return self._findings is not None or not self.has_open_part

    @cached_property
    def sources(self) -> list[Path]:
        """The local directories that the unit's module may be in."""
        for file in reversed(self.merged):
            for block in file.body.blocks_of_type("terraform"):
                if "source" in block.attributes:
                    sources = file.evaluate(block.attributes["source"])
                    local = [text for text in sources if not REMOTE_PREFIX.match(text)]
                    return [_resolve(text.partition("?")[0], self.directory) for text in local]
        return []

    def blocks(self, *types: str) -> Iterator[tuple[ConfigFile, Block]]:
        """Yield the blocks of these types at any depth of the merged files."""
        for file in self.merged:
            for block in file.body.all_blocks():
                if block.type in types:
                    yield file, block

    def mentions(self, word: str) -> bool:
        return any(word in file.text for file in self.all_files)

    @cached_property
    def depends_on_command(self) -> bool:
        """Whether the unit may evaluate differently for each subcommand."""
        return any(_COMMAND_CALL.search(file.text) for file in self.all_files)

    def list_data_files(self) -> Iterator[Path]:
        """Yield the paths that file functions read, and the var files of ``extra_arguments``."""
        for file in self.all_files:
            for _, expression in file.body.all_attributes():
                yield from file.list_data_files(expression)

        for file, block in self.blocks("extra_arguments"):
            for name in ("arguments", "required_var_files", "optional_var_files"):
                expression = block.attributes.get(name, ("[", "]"))
                for item in _list_items(expression):
                    for text in file.evaluate(item):
                        path = text.removeprefix("-var-file=")
                        if name != "arguments" or path != text or ".tfvars" in text:
                            yield _resolve(path, self.directory)

    def list_run_cmd_arguments(self) -> Iterator[Term]:
        for file in self.all_files:
            for arguments in file.find_calls("run_cmd"):
                yield from ((file, argument) for argument in arguments)

    def _add_includes(self, file: ConfigFile) -> None:
        self.has_open_part |= not file.body.is_complete
        for block in file.body.blocks_of_type("include"):
            self.has_open_part |= block.text("merge_strategy") == "no_merge"
            if path := self._find_path(file, block.attributes.get("path", ())):
                file.includes["".join(block.labels)] = ConfigFile(path, file.unit_directory)

    def _add_read_files(self) -> list[ConfigFile]:
        files = list(self.merged)
        seen = {file.path for file in files}

        def add(path: Path) -> None:
            if path in seen or not os.path.isfile(path):
                return
            seen.add(path)
            read_file = ConfigFile(path, path.parent)
            self._add_includes(read_file)
            files.extend([read_file, *read_file.includes.values()])

        for path in self._findings.reading if self._findings else ():
            if path.name.endswith((".hcl", ".hcl.json")) or "mock_outputs" in read_text(path):
                add(path)

        # The list grows while it is read.
        for file in files:
            self.has_open_part |= not file.body.is_complete or len(files) > _MAX_FILES
            for arguments in file.find_calls("read_terragrunt_config"):
                if (read_path := self._find_path(file, arguments[0])) and len(files) <= _MAX_FILES:
                    add(find_config(read_path) or read_path)
        return files

    def _find_dependencies(self) -> list[Dependency]:
        dependencies = [*self._read_dependency_blocks(), *self._read_dependencies_blocks()]
        for file in self.all_files[len(self.merged) :]:
            for block in file.body.blocks_of_type("dependency"):
                if path := self._find_path(file, block.attributes.get("config_path", ())):
                    name = "".join(block.labels)
                    dependencies.append(Dependency(to_unit_directory(path), name))

        if self._findings is not None:
            named = {dependency.directory for dependency in dependencies if dependency.name}
            directories = map(to_unit_directory, self._findings.dependencies)
            dependencies += [Dependency(path) for path in directories if path not in named]
        return list(dict.fromkeys(dependencies))

    def _read_dependency_blocks(self) -> Iterator[Dependency]:
        blocks_by_name: dict[str, list[tuple[ConfigFile, Block]]] = {}
        for file, block in self.blocks("dependency"):
            blocks_by_name.setdefault("".join(block.labels), []).append((file, block))

        for name, blocks in blocks_by_name.items():
            file, block = blocks[-1]
            enabled = block.attributes.get("enabled", ("true",))
            skips = block.attributes.get("skip_outputs", ("false",))
            # Blocks of one name may be merged or replaced.
            if len(blocks) > 1 or not {enabled, skips} <= {("true",), ("false",)}:
                self.has_open_part = True
            elif enabled == ("true",):
                path = self._find_path(file, block.attributes.get("config_path", ()))
                if path and skips == ("true",):
                    yield Dependency(to_unit_directory(path), may_give_outputs=False)
                elif path:
                    yield Dependency(to_unit_directory(path), name)

    def _read_dependencies_blocks(self) -> Iterator[Dependency]:
        for file, block in self.blocks("dependencies"):
            items = split_list(block.attributes.get("paths", ()))
            self.has_open_part |= items is None
            for item in items or ():
                if path := self._find_path(file, item):
                    yield Dependency(to_unit_directory(path), may_give_outputs=False)

    def _find_path(self, file: ConfigFile, expression: Expression) -> Path | None:
        """Return the one path that an expression names, or remember that it is open."""
        paths = file.evaluate_paths(expression)
        if len(paths) == 1 and is_known(paths[0]):
            return paths[0]
        self.has_open_part = True
        return None


def find_nested_calls(expression: Expression, function: str) -> list[list[Expression]]:
    """Return the arguments of each call, also of one that is an argument of another."""
    calls = list(find_calls_at_any_depth(expression, function))
    # The list grows while it is read. Calls inside templates are in it already.
    for arguments in islice(calls, _MAX_CALLS):
        for argument in arguments:
            calls += find_calls(argument, function)
    return calls


def list_words(terms: Iterable[Term]) -> Iterator[tuple[ConfigFile, str]]:
    """Yield the strings that expressions may have, or the items of those that are lists."""
    for file, expression in terms:
        for item in _list_items(expression):
            yield from ((file, text) for text in file.evaluate(item))


def _parse_json(text: str) -> Block:
    """Return the top-level blocks of a JSON file, which ``terragrunt find`` would not list.

    The outline counts as incomplete, because it lacks nested blocks such as hooks.
    """
    body = json_syntax.parse_code(text, {**_JSON_LABEL_COUNTS, "include": 0})
    if any("path" not in block.attributes for block in body.blocks_of_type("include")):
        body = json_syntax.parse_code(text, {**_JSON_LABEL_COUNTS, "include": 1})
    body.is_complete = False
    return body


def _list_items(expression: Expression) -> list[Expression]:
    items = split_list(expression)
    return [expression] if items is None else items


def _resolve(text: str, base: Path) -> Path:
    """Make a path absolute, unless it starts with an unknown part."""
    return Path(text if text.startswith(UNKNOWN) else os.path.normpath(base / text))
