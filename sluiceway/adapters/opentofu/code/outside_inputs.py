"""Lists the files that a stack reads outside its own directory.

After a push, a scan previews only the stacks that read a changed file. A missed file would hide a
change, so this module lists too much rather than too little.
"""

import os
import re
from collections.abc import Iterator
from pathlib import Path

from sluiceway.adapters.opentofu.code.file_options import FILE_OPTIONS
from sluiceway.adapters.opentofu.code.hcl import Block, Quoted
from sluiceway.adapters.opentofu.code.modules import Module, list_file_names
from sluiceway.adapters.opentofu.code.sources import find_possible_modules
from sluiceway.model.globs import GuessedGlob
from sluiceway.model.stacks import Stack

# A path that starts with `..`, up to its first interpolation or wildcard.
_UPWARD_PATH = re.compile(
    r"""(?: ^ | ["'\s=] | \$\{path\.(?:module|root|cwd)\}/ )
        (?P<path> (?:\./)? \.\. (?: /[^"'\s$*?{\0]*+ | $ ) )""",
    re.VERBOSE,
)


def list_outside_inputs(stack: Stack, root: Path) -> tuple[str, ...]:
    """Return globs, relative to ``root``, of what the stack reads outside its directory."""
    root = root.absolute()
    stack_directory = Path(os.path.normpath(root / stack.path))

    globs: set[str] = set()
    for path in set(_iter_inputs(stack, root)):
        for relative_path in _relative_to_root(path, root):
            target = Path(os.path.normpath(root / relative_path))
            if target in stack_directory.parents:
                # As in `cd ..`. If the stack owned all of it, no other stack would cover its files.
                globs.update(map(GuessedGlob, _make_globs(path, relative_path)))
            elif not target.is_relative_to(stack_directory):
                globs.update(_make_globs(path, relative_path))
    return tuple(sorted(globs))


def _relative_to_root(path: Path, root: Path) -> set[str]:
    """Return ``path`` relative to ``root``, both with and without following links.

    A result can start with ``..``, because the root may be a directory of a larger checkout.
    """
    relative_paths = set()
    for resolve in (os.path.realpath, os.path.abspath):
        try:
            relative_paths.add(os.path.relpath(resolve(path), resolve(root)))
        except ValueError:
            # The string from the code is not a valid path.
            continue
    return relative_paths


def _make_globs(path: Path, relative_path: str) -> list[str]:
    if os.path.isfile(path):  # noqa: PTH113 - Path.is_file can raise
        return [relative_path]

    everything_below = f"{relative_path}/**".removeprefix("./")
    if os.path.exists(path):  # noqa: PTH110 - Path.exists can raise
        return [everything_below]
    # The push may have deleted the path, which was either a file or a directory.
    return [relative_path, everything_below]


def _iter_inputs(stack: Stack, root: Path) -> Iterator[Path]:
    """Yield the files and directories that a stack may read, inside its directory or outside."""
    stack_directory = root / stack.path
    for option in FILE_OPTIONS:
        for name in stack.options.get(option, ()):
            yield stack_directory / name

    possible = find_possible_modules(stack, root)
    yield from possible.parent_directories
    for module in possible.modules:
        yield module.directory

        files = [module.directory / name for name in list_file_names(module.directory)]
        yield from filter(Path.is_symlink, files)

        # A path is relative to the root module, unless it follows `path.module`. List both.
        for upward_path in _find_upward_paths(module):
            yield module.directory / upward_path
            yield stack_directory / upward_path


def _find_upward_paths(module: Module) -> Iterator[str]:
    """Yield the paths that start with ``..``. For a computed path, yield its fixed directory."""
    for body in module.bodies(".."):
        for string in _iter_strings(body):
            for match in _UPWARD_PATH.finditer(string):
                is_computed = string.startswith(("$", "*", "?", "{"), match.end())
                yield match["path"].rpartition("/")[0] if is_computed else match["path"]


def _iter_strings(body: Block) -> Iterator[str]:
    """Yield the strings in a file, except for module sources and blocks such as ``backend``."""
    for block in body.blocks:
        if block.type in ("terraform", "module"):
            expressions = [value for name, value in block.attributes.items() if name != "source"]
        else:
            expressions = [value for _, value in block.all_attributes()]

        for expression in expressions:
            yield from (token for token in expression if isinstance(token, Quoted))
