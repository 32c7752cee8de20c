"""The files of a stack: what is wrong with them, and which of them lie outside its directory."""

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from sluiceway.adapters.base import FileProblem
from sluiceway.adapters.opentofu.code.hcl import Quoted
from sluiceway.adapters.opentofu.code.modules import LARGEST, Module, code_files, names_in
from sluiceway.adapters.opentofu.code.sources import possible_modules
from sluiceway.adapters.opentofu.code.states import partial_backend
from sluiceway.adapters.opentofu.code.terragrunt import UNIT_FILES
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside

_FILE_OPTIONS = ("varFiles", "backendConfigFiles")
_UPWARDS = re.compile(
    r"""(?:^|["'\s=]|\$\{path\.(?:module|root|cwd)\}/)((?:\./)?\.\.(?:/[^"'\s$*?{\0]*+|$))"""
)
"""A path that leads out of a module's directory, as far as it is written out."""


def check(stack: Stack, root: Path) -> list[FileProblem]:
    """Return what is wrong with the stack's files."""
    return [*_check_code(stack, root), *_check_named(stack, root)]


def check_tool(stack: Stack, earlier: Sequence[Stack]) -> list[FileProblem]:
    """Return a problem where the stacks of one directory don't agree on the tool."""
    other = next((it for it in earlier if it.tool in TOOLS and it.tool != stack.tool), None)
    if other is None:
        return []
    problem = f"{other.id} in the same directory has tool: {other.tool}, and they share a lock file: give both one tool"
    return [FileProblem("tool", problem)]


def warnings(stack: Stack, root: Path, environment: Mapping[str, str]) -> list[FileProblem]:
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


def reads(stack: Stack, root: Path) -> tuple[str, ...]:
    """Return globs of what the stack reads outside its directory: too much is claimed rather than too little."""
    root = root.absolute()
    globs, own = set(), os.path.normpath(root / stack.path)
    for path in set(_read(stack, root)):
        for place in {_from_root(path, root), _from_root(path, root, follow=False)}:
            if place is not None and not Path(os.path.normpath(root / place)).is_relative_to(own):
                # What a push took away may have been a file or a directory.
                globs.update(
                    [place] if os.path.isfile(path) else [f"{place}/**".removeprefix("./")]  # noqa: PTH113
                )
                globs.update([] if os.path.exists(path) else [place])  # noqa: PTH110 - Path's own raises
    return tuple(sorted(globs))


def _read(stack: Stack, root: Path) -> Iterator[Path]:
    directory = root / stack.path
    yield from (
        directory / name for option in _FILE_OPTIONS for name in stack.options.get(option, ())
    )
    modules, searched = possible_modules(stack, root)
    yield from searched
    for module in modules:
        yield module.directory
        yield from (
            path
            for name in names_in(module.directory)
            if (path := module.directory / name).is_symlink()
        )
        for name in _upwards(module):
            # A bare path counts from the root module, one behind path.module from its own.
            yield from (module.directory / name, directory / name)


def _upwards(module: Module) -> Iterator[str]:
    """Yield the paths that begin with ``..`` in the texts of a module; of one that is put together, the directory."""
    for body in module.bodies(".."):
        for block in body.blocks:
            if block.type not in ("terraform", "module"):
                texts = [token for _, tokens in block.all_attributes() for token in tokens]
            else:
                texts = [
                    token
                    for name, tokens in block.attributes.items()
                    if name != "source"
                    for token in tokens
                ]
            for text in (text for text in texts if isinstance(text, Quoted)):
                for found in _UPWARDS.finditer(text):
                    whole = text[found.end() : found.end() + 1] not in ("$", "*", "?", "{")
                    yield found[1] if whole else found[1].rpartition("/")[0]


def _from_root(path: Path, root: Path, *, follow: bool = True) -> str | None:
    """Return a path from the root, which may be a directory of a larger checkout; None if it is no path."""
    resolve = os.path.realpath if follow else os.path.abspath
    try:
        return os.path.relpath(resolve(path), resolve(root))
    except ValueError:
        return None
