"""Finds Terragrunt's units and the modules that they call, so that ``init`` proposes none of them as a stack."""

import posixpath
import re
from collections import ChainMap, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from sluiceway.adapters.layout import find_sample_directory, path_and_parents
from sluiceway.adapters.opentofu.code.evaluator import UNKNOWN, Scope, one_of
from sluiceway.adapters.opentofu.code.hcl import Block, Expression
from sluiceway.adapters.opentofu.code.modules import parse_body, read_text

UNIT_FILES = frozenset({"terragrunt.hcl", "terragrunt.hcl.json", "terragrunt.stack.hcl"})

_REMOTE = re.compile(r"(?:\w++::)?(?:\w++://|git@|[\w-]++(?:\.[\w-]++)++/)")
_INCLUDED_LOCAL = re.compile(r"\b(?:include|local)\.[\w-]++\.locals\.")

_Names = tuple[str, ...]


class Terragrunt:
    """What the files of Terragrunt in a repo say. ``tree`` has the names of the files in each directory."""

    def __init__(self, root: Path, tree: Mapping[str, Sequence[str]]) -> None:
        self.units = {path for path, names in tree.items() if UNIT_FILES.intersection(names)}
        self.is_used = any(not find_sample_directory(root, path) for path in self.units)
        """Whether there is a unit outside of tests and examples."""
        self.has_unknown_source = False
        self._innermost = self.units - {
            parent for path in self.units for parent in path_and_parents(path)[1:]
        }
        """Units without units below them. A ``terragrunt.hcl`` further up is one that others include."""
        self._paths: set[str] = set()
        self._endings: set[_Names] = set()
        self._parents: set[_Names] = set()
        for path, source in _sources(root, tree) if self.units else ():
            self._add(path, source)

    def calls(self, path: str) -> bool:
        """Tell whether a ``source`` of Terragrunt names the directory ``path``, or may."""
        names = tuple(path.split("/"))
        runs = ((names[start:end], end) for end in range(len(names) + 1) for start in range(end))
        return path in self._paths or any(
            run in (self._endings if end == len(names) else self._parents) for run, end in runs
        )

    def _add(self, directory: str, source: str) -> None:
        source = source.partition("?")[0]
        remote = _REMOTE.match(source)
        if remote:
            # The URL may be that of this repo. What follows `//` is then a path from its root.
            directory, source = ".", source[remote.end() :].partition("//")[2]
            if not source:
                return
        if UNKNOWN not in source:
            self._paths.add(posixpath.normpath(posixpath.join(directory, source)))
            if remote or (directory in self._innermost and source.startswith(".")):
                return
        # An included file's paths count from the unit, and functions such as get_repo_root() are not evaluated: only
        # the names that are written out can be compared.
        written = "/".join(
            UNKNOWN if UNKNOWN in name else name for name in source.split("/") if name.strip(".")
        )
        runs = [tuple(filter(None, run.split("/"))) for run in written.split(UNKNOWN)]
        last = next((run for run in reversed(runs) if run), ())
        if not last:
            self.has_unknown_source |= UNKNOWN in source and not remote
        elif not runs[-1]:
            self._parents.add(last)
        else:
            self._endings.add(last)


def _sources(root: Path, tree: Mapping[str, Sequence[str]]) -> Iterator[tuple[str, str]]:
    """Yield what each ``source`` can be, with the directory of its file."""
    bodies = [
        (path, _body(root / path / name))
        for path, names in tree.items()
        for name in filter(_is_config, names)
    ]
    # Which file an `include` names is not worked out, so a local of another file is looked up by its name alone.
    values = defaultdict[str, dict[str, None]](dict)
    for _, body in bodies:
        own = _locals(body)
        scope = Scope(own)
        for name, value in own.items():
            values[name.replace("local.", "included.")] |= dict.fromkeys(scope.strings(value))
    included = {name: one_of(strings) for name, strings in values.items()}
    for path, body in bodies:
        scope = Scope(ChainMap(_locals(body), included))
        for block in body.blocks_of_type("terraform", "unit", "stack"):
            if "source" in block.attributes:
                yield from ((path, source) for source in scope.strings(block.attributes["source"]))


def _is_config(name: str) -> bool:
    return (
        name.endswith((".hcl", ".hcl.json")) and not name.startswith(".") and ".tftest." not in name
    )


def _body(file: Path) -> Block:
    return parse_body(
        _INCLUDED_LOCAL.sub("included.", read_text(file)), is_json=file.suffix == ".json"
    )


def _locals(body: Block) -> dict[str, Expression]:
    return {
        f"local.{name}": value
        for block in body.blocks_of_type("locals")
        for name, value in block.attributes.items()
    }
