"""The local modules that a stack may call, also through a ``source`` that holds a variable or a local."""

import os
from collections.abc import Iterator, Mapping
from pathlib import Path

from sluiceway.adapters.opentofu.code.evaluator import UNKNOWN, Scope
from sluiceway.adapters.opentofu.code.hcl import Expression
from sluiceway.adapters.opentofu.code.modules import Module, code_files, is_local_source
from sluiceway.adapters.opentofu.code.variables import read_assignments
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.stacks import Stack


def possible_modules(stack: Stack, root: Path) -> tuple[list[Module], set[Path]]:
    """Return the stack's root module with all that it may call, and the directories in which a variable picks one.

    A job can set any variable, so ``../modules/${var.kind}`` may be every module below ``../modules``. A source of
    which not even the start is known may be every module of the repo.
    """
    suffixes = TOOLS[stack.tool].suffixes
    root_module = Module(root / stack.path, suffixes)
    root = Path(os.path.realpath(root))
    top = find_checkout_top(root)
    modules = {os.path.realpath(root_module.directory): root_module}
    searched: set[Path] = set()
    waiting = [root_module]
    while waiting:
        caller = waiting.pop()
        for source in _possible_sources(caller, stack if caller is root_module else None):
            start, unknown, _ = source.partition(UNKNOWN)
            called = [caller.directory / source] if is_local_source(source) else []
            if unknown and (parent := _parent(caller, start, root, top)) and parent not in searched:
                searched.add(parent)
                called = [
                    parent / path
                    for path, names in walk_source_directories(parent)
                    if code_files(names, suffixes)
                ]
            for directory in map(os.path.realpath, called):
                if directory not in modules:
                    modules[directory] = Module(Path(directory), suffixes)
                    waiting.append(modules[directory])
    return list(modules.values()), {
        parent for parent in searched if not root.is_relative_to(parent)
    }


def module_sources(
    module: Module, variables: Mapping[str, Expression], root: str = "."
) -> list[str]:
    """Return what the sources of a module's calls can be with these ``variables``."""
    sources = [
        block.attributes["source"]
        for block in module.blocks("module")
        if "source" in block.attributes
    ]
    if all(len(source) == 1 and "{" not in source[0] for source in sources):
        return [str(source[0]) for source in sources]
    scope = Scope.of(module, variables, root)
    return [string for source in sources for string in scope.strings(source)]


def _possible_sources(module: Module, stack: Stack | None) -> Iterator[str]:
    """Yield the sources of a module. ``stack`` is None for a called module, whose variables are not worked out."""
    open_sources = module_sources(module, {}, "." if stack else UNKNOWN)
    if stack is not None and any(UNKNOWN in source for source in open_sources):
        from_files = module_sources(module, dict(read_assignments(stack, module, {})))
        yield from from_files
        # The files' values say whether a source that begins with a variable is a path at all.
        if not stack.env_file and not any(
            map(is_local_source, set(from_files).difference(open_sources))
        ):
            open_sources = [source for source in open_sources if not source.startswith(UNKNOWN)]
    yield from open_sources


def _parent(caller: Module, start: str, root: Path, top: Path | None) -> Path | None:
    """Return the directory of the checkout that holds every source beginning with ``start``; None for a remote one."""
    if not start.strip("."):
        return top or root
    if not is_local_source(start):
        return None
    parent = Path(os.path.realpath(caller.directory / start.rpartition("/")[0]))
    if root.is_relative_to(parent):
        return max(parent, top or root)  # of two directories above the root, the lower
    return parent if top is None or parent.is_relative_to(top) else None
