"""Turns the entries of ``sluiceway.yaml`` into stacks, and checks the files that they name. Starts no tool."""

import re
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.base import Adapter, ChecksNeighbours, ChecksPath, FileProblem
from sluiceway.adapters.registry import find_adapter
from sluiceway.config.document import Finding, problems_of
from sluiceway.config.model import Config, Entry
from sluiceway.config.reading import Find, PartialEntry, Reading, read
from sluiceway.model.globs import glob_matches
from sluiceway.model.order import by_code_unit
from sluiceway.model.paths import Path as KeyPath
from sluiceway.model.stacks import Problem, Stack


@dataclass(frozen=True, slots=True)
class Discovered:
    """The stacks of a repo, sorted by id, without those that ``ignore`` leaves out. ``warnings`` stop nothing."""

    config: Config
    stacks: tuple[Stack, ...]
    warnings: tuple[Problem, ...] = ()


def discover(root: Path, find: Find = find_adapter) -> Discovered | tuple[Problem, ...]:
    """Return the stacks that ``sluiceway.yaml`` in ``root`` declares, or all problems of the file and of theirs.

    ``find`` gives the adapter of a tool, which says what a stack's files must hold.
    """
    reading = read(root, find)
    config = reading.config
    declared: list[Entry | PartialEntry] = [*config.entries, *reading.partial]
    by_path: dict[str, list[Stack]] = {}
    for entry in declared:
        if not config.ignores(entry.stack.id):
            earlier = by_path.setdefault(entry.stack.path, [])
            _check_files(reading, entry, root, find, earlier)
            earlier.append(entry.stack)
    if reading.findings:
        return reading.problems
    entries = [entry for entry in config.entries if not config.ignores(entry.stack.id)]
    stacks = by_code_unit((entry.stack for entry in entries), key=lambda stack: stack.id)
    return Discovered(config, tuple(stacks), (*_idle_globs(reading), *_gone(reading, entries, root)))


def _check_files(reading: Reading, entry: Entry | PartialEntry, root: Path, find: Find, earlier: list[Stack]) -> None:
    at: KeyPath = ("stacks", entry.index)
    moved = entry.moved if isinstance(entry, PartialEntry) else {}
    stack = entry.stack
    if stack.env_file and (wrong := _outside(root, stack.env_file)):
        reading.add((*at, "envFile"), wrong)
    adapter = find(stack.tool)
    problems = _file_problems(stack, root, adapter)
    if earlier and isinstance(adapter, ChecksNeighbours):
        problems = [*problems, *adapter.check_neighbours(stack, earlier)]
    for problem in problems:
        key = key_path(problem.key)
        reading.add((*at, *moved.get(key, key)), problem.problem, problem.file, problem.line)


def _file_problems(stack: Stack, root: Path, adapter: Adapter | None) -> list[FileProblem]:
    path = root / stack.path
    if wrong := _path_problem(root, stack.path):
        return [FileProblem("path", wrong)]
    if path.is_dir():
        return adapter.check_files(stack, root) if adapter else []
    if isinstance(adapter, ChecksPath):
        return adapter.check_path(stack, root)
    if not path.exists():
        return [FileProblem("path", "there is no such directory: mend the path, or make it")]
    wrong = f"is a file, and a {stack.tool} stack is a directory: name the one that holds it"
    return [FileProblem("path", wrong)] if adapter else []


def _path_problem(root: Path, path: str) -> str | None:
    """Return what is wrong with a path whatever the tool."""
    steps = [root / step for step in (Path(path), *Path(path).parents)]
    try:
        if any(step.is_symlink() and not step.exists() for step in steps):
            return "is a link that leads to nothing, or lies below one: mend the link"
        if wrong := _outside(root, path):
            return wrong
        if "*" in path and not steps[0].exists():
            return "there is no such directory: a path is no glob, write an entry for each stack"
        if steps[0].is_dir():
            next(steps[0].iterdir(), None)
    except OSError as error:
        return f"can't be read ({error.strerror}): see who may read it"
    return None


def _outside(root: Path, path: str) -> str | None:
    """Say that a link on the way leads out of the repo. What is not there leads nowhere, and is no problem of this."""
    try:
        inside = (root / path).resolve().is_relative_to(root.resolve())
    except (OSError, RuntimeError):
        return "is a link that leads round in a circle: mend it"
    return None if inside else "is a link that leads out of the repo: put what it leads to there"


def key_path(key: str) -> KeyPath:
    """Read the key of a file problem (``options.valuesFiles[0]``), which is made of plain names and indexes."""
    return tuple(int(index) if index else name for name, index in re.findall(r"([^.\[\]]+)|\[(\d+)\]", key))


def _gone(reading: Reading, entries: list[Entry], root: Path) -> tuple[Problem, ...]:
    """Return a warning for each path that is not there, and that its adapter accepts: it may be mistyped."""
    keys = [("stacks", entry.index, "path") for entry in entries if not (root / entry.stack.path).exists()]
    said = "is not there, so the stack is empty: mend the path, or take the entry out once its deletes are deployed"
    return problems_of([Finding(reading.position(key), key, said) for key in keys], reading.file)


def _idle_globs(reading: Reading) -> tuple[Problem, ...]:
    """Return a warning for each glob of ``ignore`` that leaves out no stack."""
    ids = [entry.stack.id for entry in reading.config.entries]
    idle = [
        Finding(reading.position(("ignore", index)), ("ignore", index), "matches no stack: remove it, or mend the glob")
        for index, glob in enumerate(reading.config.ignore)
        if not any(glob_matches(glob, stack_id) for stack_id in ids)
    ]
    return problems_of(idle, reading.file)
