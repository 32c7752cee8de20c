"""Finds Terragrunt's units and their modules, so that ``init`` proposes none as a root module.

A unit is a directory with a ``terragrunt.hcl``, whose ``source`` names the module to run.
Terragrunt supplies that module's backend. As a stack, the module would not find its state and
would create everything again, so a module is left out even if a source only may name it.
"""

import posixpath
import re
from collections import ChainMap, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from pathlib import Path

from sluiceway.adapters.layout import find_sample_directory, path_and_parents
from sluiceway.adapters.opentofu.code.evaluator import UNKNOWN, Evaluator, build_choice
from sluiceway.adapters.opentofu.code.hcl import Block, Expression
from sluiceway.adapters.opentofu.code.modules import parse_body, read_text

UNIT_FILES = frozenset({"terragrunt.hcl", "terragrunt.hcl.json", "terragrunt.stack.hcl"})

# The start of a remote source, such as `git::https://`, `git@` or `github.com/`.
REMOTE_PREFIX = re.compile(r"(?:\w++::)?(?:\w++://|git@|[\w-]++(?>\.[\w-]++)++/)")
# The start of a reference to a local of another file, such as `include.root.locals.`.
_INCLUDED_LOCAL = re.compile(r"\b(?:include|local)\.[\w-]++\.locals\.")

_Segments = tuple[str, ...]
"""Consecutive directory names in a path."""


class Terragrunt:
    """Terragrunt's files in a repo. ``tree`` has the file names in each directory."""

    def __init__(self, root: Path, tree: Mapping[str, Sequence[str]]) -> None:
        self.units = {path for path, names in tree.items() if UNIT_FILES.intersection(names)}
        self.is_used = any(not find_sample_directory(root, path) for path in self.units)
        """Whether there is a unit outside of tests and examples."""
        self.has_unknown_source = False
        """Whether a source may be a path of which no part is known."""

        # A `terragrunt.hcl` that has units below it is a file that those units include.
        self._leaf_units = set(self.units)
        for path in self.units:
            self._leaf_units.difference_update(path_and_parents(path)[1:])

        # What is known about the called modules: a whole path, its end, or a part above its end.
        self._called_paths: set[str] = set()
        self._called_endings: set[_Segments] = set()
        self._called_parents: set[_Segments] = set()
        if self.units:
            for directory, source in _find_sources(root, tree):
                self._add_source(directory, source)

    def may_call(self, path: str) -> bool:
        """Return whether a ``source`` of Terragrunt may name the directory ``path``."""
        if path in self._called_paths:
            return True

        segments = tuple(path.split("/"))
        for start in range(len(segments)):
            if segments[start:] in self._called_endings:
                return True
            for end in range(start + 1, len(segments)):
                if segments[start:end] in self._called_parents:
                    return True
        return False

    def _add_source(self, directory: str, source: str) -> None:
        # Drop a query such as `?ref=v1`.
        source = source.partition("?")[0]

        remote_prefix = REMOTE_PREFIX.match(source)
        if remote_prefix:
            # The URL may be that of this repo. The part after `//` is then a path from its root.
            directory = "."
            source = source[remote_prefix.end() :].partition("//")[2]
            if not source:
                return

        if UNKNOWN not in source:
            self._called_paths.add(posixpath.normpath(posixpath.join(directory, source)))
            if remote_prefix or (directory in self._leaf_units and source.startswith(".")):
                return

        # The start of the path is uncertain: in an included file it is relative to the unit, and
        # functions such as get_repo_root() are not evaluated. So match its last known segments.
        segments = [segment for segment in source.split("/") if segment.strip(".")]
        known_segments = _find_last_known_segments(segments)
        if not known_segments:
            if UNKNOWN in source and not remote_prefix:
                self.has_unknown_source = True
        elif UNKNOWN in segments[-1]:
            self._called_parents.add(known_segments)
        else:
            self._called_endings.add(known_segments)


def _find_last_known_segments(segments: Sequence[str]) -> _Segments:
    """Return the last run of segments that have no unknown part."""
    last_run: _Segments = ()
    for is_unknown, run in groupby(segments, key=lambda segment: UNKNOWN in segment):
        if not is_unknown:
            last_run = tuple(run)
    return last_run


def _find_sources(root: Path, tree: Mapping[str, Sequence[str]]) -> Iterator[tuple[str, str]]:
    """Yield the directory of each file that has a ``source``, with each value of that source."""
    files = []
    for directory, file_names in tree.items():
        for name in filter(_is_config_file, file_names):
            body = _parse_config_file(root / directory / name)
            files.append((directory, body))

    included_locals = _collect_included_locals(body for _, body in files)
    for directory, body in files:
        evaluator = Evaluator(ChainMap(_read_locals(body), included_locals))
        for block in body.blocks_of_type("terraform", "unit", "stack"):
            if "source" in block.attributes:
                for source in evaluator.evaluate(block.attributes["source"]):
                    yield directory, source


def _collect_included_locals(bodies: Iterable[Block]) -> dict[str, Expression]:
    """Define ``included.NAME`` as any value that a local of that name has in any file.

    This avoids working out which file an ``include`` names.
    """
    # The inner dictionaries serve as ordered sets.
    values = defaultdict[str, dict[str, None]](dict)
    for body in bodies:
        own_locals = _read_locals(body)
        evaluator = Evaluator(own_locals)
        for name, expression in own_locals.items():
            included_name = name.replace("local.", "included.")
            values[included_name] |= dict.fromkeys(evaluator.evaluate(expression))
    return {name: build_choice(strings) for name, strings in values.items()}


def _is_config_file(name: str) -> bool:
    is_hcl = name.endswith((".hcl", ".hcl.json"))
    return is_hcl and not name.startswith(".") and ".tftest." not in name


def _parse_config_file(file: Path) -> Block:
    """Parse a file, renaming each reference to another file's local to ``included.NAME``."""
    text = _INCLUDED_LOCAL.sub("included.", read_text(file))
    return parse_body(text, is_json=file.suffix == ".json")


def _read_locals(body: Block) -> dict[str, Expression]:
    definitions = {}
    for block in body.blocks_of_type("locals"):
        for name, expression in block.attributes.items():
            definitions[f"local.{name}"] = expression
    return definitions
