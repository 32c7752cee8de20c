"""The files of a stack: what is wrong with them, and which of them lie outside its directory."""

import os
import re
from collections.abc import Iterator
from pathlib import Path

from sluiceway.adapters.opentofu.code.hcl import Quoted
from sluiceway.adapters.opentofu.code.modules import Module, names_in
from sluiceway.adapters.opentofu.code.sources import possible_modules
from sluiceway.model.stacks import Stack

_FILE_OPTIONS = ("varFiles", "backendConfigFiles")
_UPWARDS = re.compile(
    r"""(?:^|["'\s=]|\$\{path\.(?:module|root|cwd)\}/)((?:\./)?\.\.(?:/[^"'\s$*?{\0]*+|$))"""
)
"""A path that leads out of a module's directory, as far as it is written out."""


def list_outside_inputs(stack: Stack, root: Path) -> tuple[str, ...]:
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
