"""Finds the local modules that a stack may call, even if a ``source`` uses a variable or a local.

A job can set any variable, so ``../modules/${var.kind}`` may be any module below ``../modules``. A
source whose start is unknown may be any module in the repo.
"""

import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.opentofu.code.evaluator import UNKNOWN, Evaluator
from sluiceway.adapters.opentofu.code.hcl import Expression
from sluiceway.adapters.opentofu.code.modules import Module, is_local_source, select_code_files
from sluiceway.adapters.opentofu.code.variables import read_assignments
from sluiceway.adapters.opentofu.tools import TOOLS
from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.stacks import Stack


class PossibleModules(NamedTuple):
    """The modules that a stack may use."""

    modules: list[Module]
    """The root module and all modules that it may call."""
    parent_directories: set[Path]
    """The directories in which a variable picks a module, unless they contain the whole project."""


def find_possible_modules(stack: Stack, root: Path) -> PossibleModules:
    """Follow every value that the sources of a stack's module calls can have."""
    suffixes = TOOLS[stack.tool].suffixes
    root_module = Module(root / stack.path, suffixes)
    root = Path(os.path.realpath(root))
    checkout = find_checkout_top(root)

    modules = {os.path.realpath(root_module.directory): root_module}
    searched: set[Path] = set()
    pending = [root_module]
    while pending:
        caller = pending.pop()
        if caller is root_module:
            sources = _list_root_sources(stack, root_module)
        else:
            # The variables of a called module are not evaluated.
            sources = evaluate_sources(caller, {}, root_path=UNKNOWN)

        directories = []
        for source in sources:
            if is_local_source(source):
                directories.append(caller.directory / source)
            elif UNKNOWN in source:
                parent = _find_parent_directory(caller, source, root=root, checkout=checkout)
                if parent is not None and parent not in searched:
                    searched.add(parent)
                    directories += _find_modules_below(parent, suffixes)

        for directory in map(os.path.realpath, directories):
            if directory not in modules:
                modules[directory] = Module(Path(directory), suffixes)
                pending.append(modules[directory])

    parent_directories = {parent for parent in searched if not root.is_relative_to(parent)}
    return PossibleModules(list(modules.values()), parent_directories)


def evaluate_sources(
    module: Module, variables: Mapping[str, Expression], root_path: str = "."
) -> list[str]:
    """Return the values that the sources of a module's calls can have with these variables."""
    calls = module.blocks("module")
    expressions = [call.attributes["source"] for call in calls if "source" in call.attributes]

    # Most sources are literals, for which the module's locals need not be parsed.
    if all(len(expression) == 1 and "{" not in expression[0] for expression in expressions):
        return [str(expression[0]) for expression in expressions]

    evaluator = Evaluator.for_module(module, variables, root_path)
    sources = []
    for expression in expressions:
        sources += evaluator.evaluate(expression)
    return sources


def _list_root_sources(stack: Stack, module: Module) -> list[str]:
    """Return a root module's sources, with the values from its files and with unknown variables."""
    sources = evaluate_sources(module, {})
    if not any(UNKNOWN in source for source in sources):
        return sources

    variables = dict(read_assignments(stack, module, {}))
    sources_from_files = evaluate_sources(module, variables)

    # A source that starts with a variable is taken for a remote one, unless the values in the
    # files make it a path or an env file might.
    computed_sources = set(sources_from_files).difference(sources)
    if not stack.env_files and not any(map(is_local_source, computed_sources)):
        sources = [source for source in sources if not source.startswith(UNKNOWN)]
    return sources_from_files + sources


def _find_parent_directory(
    caller: Module, source: str, *, root: Path, checkout: Path | None
) -> Path | None:
    """Return the directory that contains every module that a partly unknown source can name.

    Return None if the source is remote or points outside the checkout.
    """
    outermost = checkout or root
    known_prefix = source.partition(UNKNOWN)[0]
    if not known_prefix.strip("."):
        return outermost
    if not is_local_source(known_prefix):
        return None

    parent = Path(os.path.realpath(caller.directory / known_prefix.rpartition("/")[0]))
    if root.is_relative_to(parent):
        # Both directories contain the root, so the greater path is the deeper one.
        return max(parent, outermost)
    if checkout is None or parent.is_relative_to(checkout):
        return parent
    return None


def _find_modules_below(parent: Path, suffixes: Sequence[str]) -> list[Path]:
    return [
        parent / path
        for path, file_names in walk_source_directories(parent)
        if select_code_files(file_names, suffixes)
    ]
