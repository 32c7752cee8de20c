"""Puts changed code into a child process. No file is written."""

import ast
import sys
from collections.abc import Callable, Mapping
from importlib import import_module
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import CodeType, ModuleType

from recorder.mutation.sources import Source

OWN_PACKAGES = frozenset({"sluiceway", "recorder"})


def compiled(source: Source, tree: ast.Module) -> CodeType:
    """Compile ``tree`` as the content of ``source``."""
    return compile(tree, str(source.path), "exec", dont_inherit=True)


def import_afresh(
    packages: frozenset[str], replacements: Mapping[Path, Callable[[], CodeType]]
) -> ModuleType:
    """Forget ``packages``, use ``replacements`` for those files from now on, and return the module ``cases`` anew."""
    original = SourceFileLoader.get_code

    def get_code(loader: SourceFileLoader, name: str) -> CodeType | None:
        replacement = replacements.get(Path(loader.path).resolve())
        return replacement() if replacement else original(loader, name)

    SourceFileLoader.get_code = get_code  # type: ignore[method-assign, assignment]
    for name in [name for name in sys.modules if name.partition(".")[0] in packages]:
        del sys.modules[name]
    return import_module("recorder.mutation.cases")
