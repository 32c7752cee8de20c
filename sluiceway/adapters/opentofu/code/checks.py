"""Finds the problems in a stack's files that ``sluiceway check`` reports."""

import os
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from sluiceway.adapters.base import FileProblem
from sluiceway.adapters.opentofu.code.backends import find_partial_backend
from sluiceway.adapters.opentofu.code.configuration import Configuration, Node
from sluiceway.adapters.opentofu.code.file_options import find_unusable_files, list_file_options
from sluiceway.adapters.opentofu.code.modules import (
    MAX_FILE_BYTES,
    MAX_FILE_MIB,
    Module,
    list_file_names,
    select_code_files,
)
from sluiceway.adapters.opentofu.code.terragrunt import UNIT_FILES
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside


def check_files(stack: Stack, root: Path) -> list[FileProblem]:
    """Return the problems with the stack's code and with the files that its options name."""
    return [*_check_code(stack, root), *_check_file_options(stack, root)]


def check_tool(stack: Stack, earlier: Sequence[Stack]) -> list[FileProblem]:
    """Return a problem if an earlier stack in the same directory uses the other tool."""
    for other in earlier:
        if other.tool in TOOLS and other.tool != stack.tool:
            message = (
                f"{other.id} in the same directory has tool: {other.tool}, and they share a lock "
                "file: use the same tool for both"
            )
            return [FileProblem("tool", message)]
    return []


def find_warnings(stack: Stack, root: Path, environment: Mapping[str, str]) -> list[FileProblem]:
    """Return the files that would fail a preview, and warn if the backend lacks a setting."""
    unusable_files = [
        FileProblem(key, reason.text.removesuffix("."), fails_preview=True)
        for key, reason in find_unusable_files(stack, root, environment)
    ]
    return [*unusable_files, *_check_backend(stack, root, environment)]


def check_settings(stack: Stack, root: Path) -> list[FileProblem]:
    """Return the problems of ``set``. Whether an output is secret is known only in a preview."""
    module = Module(root / stack.path, TOOLS[stack.tool].suffixes)
    if not module.files:
        return []
    return check_variables(module, {setting.key: setting.is_secret for setting in stack.settings})


def _check_backend(stack: Stack, root: Path, environment: Mapping[str, str]) -> list[FileProblem]:
    """Warn about a missing setting. It is not an error, because the job may provide it."""
    module = Module(root / stack.path, TOOLS[stack.tool].suffixes)
    partial = find_partial_backend(stack, module, environment)
    if partial is None:
        return []

    message = (
        f"{partial.description}, so the preview fails unless its job sets {partial.variable}: "
        f"{partial.remedy}"
    )
    return [FileProblem("options", message)]


def _check_code(stack: Stack, root: Path) -> Iterator[FileProblem]:
    directory = root / stack.path
    file_names = list_file_names(directory)
    code_files = select_code_files(file_names, TOOLS[stack.tool].suffixes)
    if not code_files:
        yield FileProblem("path", _explain_missing_code(stack, file_names))

    for name in code_files:
        file = directory / name
        if os.path.isfile(file) and file.stat().st_size > MAX_FILE_BYTES:  # noqa: PTH113 - Path.is_file can raise
            message = f"{name} is larger than {MAX_FILE_MIB} MiB, so it is not read: split it"
            yield FileProblem("path", message)


def _explain_missing_code(stack: Stack, file_names: Sequence[str]) -> str:
    if select_code_files(file_names, TOOLS["opentofu"].suffixes):
        remedy = "its *.tofu files need tool: opentofu"
    elif UNIT_FILES.intersection(file_names):
        remedy = "its terragrunt.hcl needs tool: terragrunt"
    else:
        remedy = "set path to the directory of a root module"

    patterns = ", ".join(f"*{suffix}" for suffix in TOOLS[stack.tool].suffixes)
    return f"{stack.path} contains no code files ({patterns}): {remedy}"


def _check_file_options(stack: Stack, root: Path) -> Iterator[FileProblem]:
    for key, name in list_file_options(stack):
        if not is_inside(root / stack.path / name, root):
            yield FileProblem(key, f"{name} is outside the repo: use a file inside it")


def check_variables(module: Module, secret_by_key: Mapping[str, bool]) -> list[FileProblem]:
    """Return the keys of ``set`` that a root module can't take. Each has whether it is secret."""
    configuration = Configuration({(): module})
    problems = []
    for key, is_secret in secret_by_key.items():
        variable = Node((), ("variable", key))
        marks = [configuration.setting(variable, mark) for mark in ("sensitive", "ephemeral")]
        if not configuration.blocks(variable):
            message = f"the root module has no variable {key}: declare it, or remove the key"
            problems.append(FileProblem(key, message, fails_preview=True))
        elif is_secret and "true" not in marks:
            message = (
                f"the variable {key} gets a secret, which the tool would print: "
                "declare it with sensitive = true or ephemeral = true"
            )
            problems.append(FileProblem(key, message, fails_preview=True))
    return problems
