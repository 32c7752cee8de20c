"""Finds the manifests and charts that a module's code reads, so that ``init`` proposes no second owner for them."""

import os
import re
from collections.abc import Iterator, Mapping
from pathlib import Path

from sluiceway.adapters.opentofu.code.evaluator import UNKNOWN, Scope, calls
from sluiceway.adapters.opentofu.code.hcl import Expression, Quoted
from sluiceway.adapters.opentofu.code.modules import Module, names_in
from sluiceway.adapters.source_tree import walk_source_directories
from sluiceway.model.globs import glob_matches

_YAML = (".yaml", ".yml")
_HINTS = (*_YAML, "path.", "./", "file", "chart")
"""A file of code without any of these names no manifest."""
_WORD = re.compile(r"""[^\s"'=]++""")
_ALTERNATIVES = re.compile(r"\{[^{}]*+\}|\[[^\[\]]*+\]")


def embedded_paths(modules: Mapping[str, Module], root: Path) -> dict[str, str]:
    """Return the YAML files that ``modules`` name and their directories, and the directories that they name.

    Each comes with the key of a module that names it. The paths count from ``root``.
    """
    root = Path(os.path.realpath(root))
    # Modules that share a pattern share the search for it.
    searches = {
        _search(module.directory, pattern): key
        for key, module in modules.items()
        for pattern in set(_patterns(module))
        if pattern.replace(UNKNOWN, "").isprintable()
    }
    return {
        path.relative_to(root).as_posix(): key
        for (base, glob), key in searches.items()
        if base.is_relative_to(root)
        for path in _matches(base, glob)
    }


def _patterns(module: Module) -> Iterator[str]:
    """Yield the globs and paths in a module's code, relative to its directory."""
    attributes = [pair for body in module.bodies(*_HINTS) for pair in body.all_attributes()]
    if not attributes:
        return
    defaults = {
        block.labels[0]: block.attributes["default"]
        for block in module.blocks("variable")
        if block.labels and "default" in block.attributes
    }
    scope = Scope.of(module, defaults, ".")
    for name, tokens in attributes:
        if name == "chart":
            yield from (chart for chart in scope.strings(tokens) if "/" in chart)
        filesets = list(calls(tokens, "fileset"))
        for arguments in filesets:
            for directory in scope.strings(arguments[0]):
                yield from (
                    f"{directory}/{glob}"
                    for glob in scope.strings(arguments[-1])
                    if UNKNOWN not in directory
                )
        if name not in ("source", "description", "error_message"):
            globs = {token for arguments in filesets for token in arguments[-1]}
            texts: list[Expression] = [
                (token,) for token in tokens if isinstance(token, Quoted) and token not in globs
            ]
            texts += [
                arguments[0]
                for function in ("file", "templatefile")
                for arguments in calls(tokens, function)
            ]
            for string in (string for text in texts for string in scope.strings(text)):
                yield from filter(_is_path, _WORD.findall(string))


def _is_path(word: str) -> bool:
    """Tell whether a word names YAML files or a directory. ``./${var.name}`` could be anything, so it does not."""
    if word.startswith((UNKNOWN, "/")):
        return False
    return word.endswith(_YAML) or (
        word.startswith(("./", "../")) and bool(word.strip(f"./{UNKNOWN}"))
    )


def _search(directory: Path, pattern: str) -> tuple[Path, str]:
    """Split a pattern into the path that is written out and the glob below it, which may be empty."""
    glob = _ALTERNATIVES.sub("*", pattern).replace(UNKNOWN, "*")
    fixed = glob.partition("*")[0].rpartition("/")[0] if "*" in glob else glob
    return Path(os.path.realpath(directory / fixed)), glob[len(fixed) :].lstrip("/")


def _matches(base: Path, glob: str) -> Iterator[Path]:
    """Yield each YAML file that a search finds with its directory, or the directory that it names."""
    if glob:
        for file in _yaml_files(base, glob):
            yield from (file, file.parent)
    elif os.path.isdir(base):  # noqa: PTH112 - Path's own raises for a name that is too long
        yield from (base, *_yaml_files(base, "*"))
    elif base.name.endswith(_YAML) and os.path.isfile(base):  # noqa: PTH113 - the same
        yield from (base, base.parent)


def _yaml_files(base: Path, glob: str) -> Iterator[Path]:
    is_deep = "/" in glob or "**" in glob
    for path, names in walk_source_directories(base) if is_deep else [(".", names_in(base))]:
        files = (f"{path}/{name}".removeprefix("./") for name in names if name.endswith(_YAML))
        yield from (base / file for file in files if glob_matches(glob, file))
