"""The files of a stack: what is wrong with them, and which of them lie outside its directory."""

import os
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from sluiceway.adapters.base import FileProblem
from sluiceway.adapters.opentofu.code.backends import partial_backend
from sluiceway.adapters.opentofu.code.modules import LARGEST, Module, code_files, names_in
from sluiceway.adapters.opentofu.code.terragrunt import UNIT_FILES
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside

_FILE_OPTIONS = ("varFiles", "backendConfigFiles")


def check_files(stack: Stack, root: Path) -> list[FileProblem]:
    """Return what is wrong with the stack's files."""
    return [*_check_code(stack, root), *_check_named(stack, root)]


def check_tool(stack: Stack, earlier: Sequence[Stack]) -> list[FileProblem]:
    """Return a problem where the stacks of one directory don't agree on the tool."""
    other = next((it for it in earlier if it.tool in TOOLS and it.tool != stack.tool), None)
    if other is None:
        return []
    problem = f"{other.id} in the same directory has tool: {other.tool}, and they share a lock file: give both one tool"
    return [FileProblem("tool", problem)]


def find_warnings(stack: Stack, root: Path, environment: Mapping[str, str]) -> list[FileProblem]:
    """Return a warning if the backend lacks a setting. That is no error: the job that previews may give it."""
    module = Module(root / stack.path, TOOLS[stack.tool].suffixes)
    partial = partial_backend(stack, module, environment)
    if partial is None:
        return []
    warning = f"{partial.description}, so the preview fails unless its job sets {partial.variable}: {partial.remedy}"
    return [FileProblem("options", warning)]


def _check_code(stack: Stack, root: Path) -> Iterator[FileProblem]:
    suffixes, names = TOOLS[stack.tool].suffixes, names_in(root / stack.path)
    if files := [root / stack.path / name for name in code_files(names, suffixes)]:
        for file in (it for it in files if os.path.isfile(it) and it.stat().st_size > LARGEST):  # noqa: PTH113 - no raise
            yield FileProblem(
                "path", f"{file.name} is larger than {LARGEST >> 20} MiB, and is not read: split it"
            )
        return
    wanted = ", ".join(f"*{suffix}" for suffix in suffixes)
    remedy = "name the directory of a root module"
    if code_files(names, TOOLS["opentofu"].suffixes):
        remedy = "its *.tofu files need tool: opentofu"
    elif UNIT_FILES.intersection(names):
        remedy = "Terragrunt is not supported"
    yield FileProblem("path", f"{stack.path} holds no file of code ({wanted}): {remedy}")


def _check_named(stack: Stack, root: Path) -> Iterator[FileProblem]:
    for option in _FILE_OPTIONS:
        for index, name in enumerate(stack.options.get(option, ())):
            key, file = f"options.{option}[{index}]", root / stack.path / name
            if not is_inside(file, root):
                yield FileProblem(key, f"{name} lies outside the repo: name a file inside it")
            elif not os.path.isfile(file):  # noqa: PTH113 - Path's own raises
                yield FileProblem(key, f"{name} is no file: the path counts from {stack.path}")
