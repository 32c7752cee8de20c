"""Finds the Kubernetes manifests and Helm charts that a module's code reads.

OpenTofu already deploys those files, so ``sluiceway init`` must not also propose them as a kubectl
or Helm stack.
"""

import os
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from sluiceway.adapters.opentofu.code.evaluator import UNKNOWN, Evaluator, find_calls
from sluiceway.adapters.opentofu.code.hcl import Expression, Quoted
from sluiceway.adapters.opentofu.code.modules import Module, list_file_names
from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.model.globs import glob_matches

_YAML_SUFFIXES = (".yaml", ".yml")
# A file of code without any of these strings names no manifest, and is not parsed.
_PATH_HINTS = (*_YAML_SUFFIXES, "path.", "./", "file", "chart")
# A path in one of these attributes is a module, or is only mentioned.
_IGNORED_ATTRIBUTES = ("source", "description", "error_message")

# A word of a string, which may be a command such as `kubectl apply --filename=app.yaml`.
_WORD = re.compile(r"""[^\s"'=]++""")
# `{a,b}` or `[ab]` in a glob.
_ALTERNATIVES = re.compile(r"\{[^{}]*+\}|\[[^\[\]]*+\]")


class _Search(NamedTuple):
    """A path or pattern, split into its fixed start and the glob below it, which may be empty."""

    base: Path
    glob: str


def find_embedded_paths(modules: Mapping[str, Module], root: Path) -> dict[str, str]:
    """Map each YAML file or directory that the modules name to the key of such a module.

    The directory of a named file is included. Paths are relative to ``root``.
    """
    # Modules that have the same pattern share one search.
    searches: dict[_Search, str] = {}
    for module_key, module in modules.items():
        for pattern in set(_find_patterns(module)):
            if pattern.replace(UNKNOWN, "").isprintable():
                searches[_make_search(module.directory, pattern)] = module_key

    root = Path(os.path.realpath(root))
    paths = {}
    for search, module_key in searches.items():
        if search.base.is_relative_to(root):
            for path in _run_search(search):
                paths[path.relative_to(root).as_posix()] = module_key
    return paths


def _find_patterns(module: Module) -> Iterator[str]:
    """Yield the paths and globs in a module's code, relative to its directory."""
    attributes: list[tuple[str, Expression]] = []
    for body in module.bodies(*_PATH_HINTS):
        attributes += body.all_attributes()
    if not attributes:
        return

    evaluator = Evaluator.for_module(module, dict(module.variable_defaults()), root_path=".")
    for name, expression in attributes:
        if name == "chart":
            yield from (chart for chart in evaluator.evaluate(expression) if "/" in chart)
        yield from _find_fileset_patterns(evaluator, expression)
        if name not in _IGNORED_ATTRIBUTES:
            yield from _find_paths_in_strings(evaluator, expression)


def _find_fileset_patterns(evaluator: Evaluator, expression: Expression) -> Iterator[str]:
    for arguments in find_calls(expression, "fileset"):
        for directory in evaluator.evaluate(arguments[0]):
            for glob in evaluator.evaluate(arguments[-1]):
                if UNKNOWN not in directory:
                    yield f"{directory}/{glob}"


def _find_paths_in_strings(evaluator: Evaluator, expression: Expression) -> Iterator[str]:
    # The glob of a `fileset` is not a path by itself, because it is relative to the first argument.
    fileset_globs: set[str] = set()
    for arguments in find_calls(expression, "fileset"):
        fileset_globs.update(arguments[-1])

    candidates: list[Expression] = [
        (token,) for token in expression if isinstance(token, Quoted) and token not in fileset_globs
    ]
    for function in ("file", "templatefile"):
        candidates += [arguments[0] for arguments in find_calls(expression, function)]

    for candidate in candidates:
        for string in evaluator.evaluate(candidate):
            yield from filter(_is_path, _WORD.findall(string))


def _is_path(word: str) -> bool:
    """Return whether a word is the relative path of YAML files or of a directory."""
    if word.startswith((UNKNOWN, "/")):
        return False
    if word.endswith(_YAML_SUFFIXES):
        return True

    # A path such as `./${var.name}` could be anything, so it does not count.
    has_known_name = bool(word.strip(f"./{UNKNOWN}"))
    return word.startswith(("./", "../")) and has_known_name


def _make_search(directory: Path, pattern: str) -> _Search:
    glob = _ALTERNATIVES.sub("*", pattern).replace(UNKNOWN, "*")
    before_wildcard, wildcard, _ = glob.partition("*")
    fixed_path = before_wildcard.rpartition("/")[0] if wildcard else glob

    base = Path(os.path.realpath(directory / fixed_path))
    return _Search(base, glob.removeprefix(fixed_path).lstrip("/"))


def _run_search(search: _Search) -> Iterator[Path]:
    """Yield the YAML files that a search finds, and their directories."""
    base = search.base
    if search.glob:
        for file in _find_yaml_files(base, search.glob):
            yield file
            yield file.parent
    elif os.path.isdir(base):  # noqa: PTH112 - Path.is_dir raises if the name is too long
        yield base
        yield from _find_yaml_files(base, "*")
    elif base.name.endswith(_YAML_SUFFIXES) and os.path.isfile(base):  # noqa: PTH113 - as above
        yield base
        yield base.parent


def _find_yaml_files(base: Path, glob: str) -> Iterator[Path]:
    is_recursive = "/" in glob or "**" in glob
    directories = walk_source_directories(base) if is_recursive else [(".", list_file_names(base))]
    for directory, file_names in directories:
        for name in file_names:
            file = f"{directory}/{name}".removeprefix("./")
            if name.endswith(_YAML_SUFFIXES) and glob_matches(glob, file):
                yield base / file
