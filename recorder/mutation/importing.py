"""Loads changed code into a child process, without writing any file."""

import ast
import sys
from collections.abc import Callable, Mapping
from importlib import import_module
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import CodeType, ModuleType

from recorder.mutation.sources import Source

OWN_PACKAGES = frozenset({"sluiceway", "recorder"})


def compile_tree(source: Source, tree: ast.Module) -> CodeType:
    return compile(tree, str(source.path), "exec", dont_inherit=True)


def reimport(
    packages: frozenset[str], replacements: Mapping[Path, Callable[[], CodeType]]
) -> ModuleType:
    """Unload ``packages``, and return a fresh import of the module ``cases``.

    From then on, the files in ``replacements`` are imported with the code that it gives for them.
    """
    original_get_code = SourceFileLoader.get_code

    def get_code(loader: SourceFileLoader, name: str) -> CodeType | None:
        replacement = replacements.get(Path(loader.path).resolve())
        return replacement() if replacement else original_get_code(loader, name)

    SourceFileLoader.get_code = get_code  # type: ignore[method-assign, assignment]
    for name in list(sys.modules):
        if name.partition(".")[0] in packages:
            del sys.modules[name]
    return import_module("recorder.mutation.cases")
