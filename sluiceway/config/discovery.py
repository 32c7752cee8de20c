"""Gives the stacks of ``sluiceway.yaml`` and those found without it, and checks their files. Starts no tool."""

import errno
import os
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from sluiceway.adapters.base import Adapter, ChecksNeighbours, ChecksPath, FileProblem
from sluiceway.adapters.registry import find_adapter
from sluiceway.config.document import Finding, to_problems
from sluiceway.config.found import Harvest, harvest
from sluiceway.config.model import Config, Entry
from sluiceway.config.reading import Find, PartialEntry, Reading, read_config
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.globs import glob_matches
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.path_patterns import parse_pattern
from sluiceway.model.paths import Path as KeyPath
from sluiceway.model.stacks import Problem, Stack
from sluiceway.repo_files import is_inside


@dataclass(frozen=True, slots=True)
class Discovered:
    """The stacks of a repo, sorted by id, without those that ``ignore`` leaves out, whose ids are ``ignored``.

    ``warnings`` stop nothing, nor do ``remarks``, which are not worth telling at every start.
    """

    config: Config
    stacks: tuple[Stack, ...]
    warnings: tuple[Problem, ...] = ()
    remarks: tuple[Problem, ...] = ()
    ignored: tuple[str, ...] = ()


def discover(
    root: Path, find: Find = find_adapter, wanted: Sequence[str] = ()
) -> Discovered | tuple[Problem, ...]:
    """Return the stacks that ``sluiceway.yaml`` in ``root`` declares and that are found, or all problems of both.

    ``find`` gives the adapter of a tool, which says what a stack's files must hold. Where only some ids are ``wanted``
    and the file has them all, the repo is not searched for more.
    """
    reading = read_config(root, find)
    config = reading.config
    declared: list[Entry | PartialEntry] = [*config.entries, *reading.partial]
    by_path: dict[str, list[Stack]] = {}
    for entry in declared:
        if not config.ignores(entry.stack.id):
            earlier = by_path.setdefault(entry.stack.path, [])
            _check_files(reading, entry, root, find, earlier)
            earlier.append(entry.stack)
    ids = [entry.stack.id for entry in config.entries]
    needed = {*wanted, *(other for entry in config.entries for other in entry.stack.depends_on)}
    # Without the file's own keys nobody knows what it ignores.
    is_unread = reading.findings and not (reading.root and isinstance(reading.root.data, dict))
    searches = not is_unread and not (wanted and needed.issubset(ids))
    found = harvest(reading, root, find) if searches else Harvest()
    if reading.findings or found.problems:
        return _once([*reading.problems, *found.problems])
    entries = [entry for entry in config.entries if not config.ignores(entry.stack.id)]
    stacks = sort_by_code_unit(
        [*(entry.stack for entry in entries), *found.stacks], key=lambda stack: stack.id
    )
    ids += found.ids
    warnings = [
        *(_idle_globs(reading, ids) if searches else ()),
        *_gone(reading, entries, root),
        *found.warnings,
    ]
    warnings += _malformed_value_globs(reading)
    return Discovered(
        config,
        tuple(stacks),
        _once(warnings),
        tuple(found.remarks),
        tuple(filter(config.ignores, ids)),
    )


def _once(problems: Sequence[Problem]) -> tuple[Problem, ...]:
    """Return the problems without those of found stacks that were told already: several stacks share a file."""
    told: set[tuple[str, int, str]] = set()
    kept = []
    for it in problems:
        if it.key or (it.file, it.line, it.problem) not in told:
            kept.append(it)
        told.add((it.file, it.line, it.problem))
    return tuple(kept)


def _check_files(
    reading: Reading, entry: Entry | PartialEntry, root: Path, find: Find, earlier: list[Stack]
) -> None:
    at: KeyPath = ("stacks", entry.index)
    moved = entry.moved if isinstance(entry, PartialEntry) else {}
    stack = entry.stack
    if stack.env_file and (wrong := _outside(root, stack.env_file)):
        reading.add((*at, "envFile"), wrong)
    for index, glob in enumerate(stack.inputs):
        if glob.startswith("../") and _leaves_checkout(root, glob):
            reading.add(
                (*at, "inputs", index),
                "leads out of the checkout: no push can change that, so take it out",
            )
    adapter = find(stack.tool)
    problems = _file_problems(stack, root, adapter)
    if earlier and isinstance(adapter, ChecksNeighbours):
        problems = [*problems, *adapter.check_neighbours(stack, earlier)]
    for problem in problems:
        key = key_path(problem.key)
        reading.add((*at, *moved.get(key, key)), problem.problem, problem.file, problem.line)


def _leaves_checkout(root: Path, glob: str) -> bool:
    top = find_checkout_top(root)
    return top is not None and not Path(os.path.normpath(root.resolve() / glob)).is_relative_to(top)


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
        with suppress(FileNotFoundError, NotADirectoryError, ValueError):
            # since Python 3.14, exists() and is_dir() answer False whatever the error is
            steps[0].stat()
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
        (root / path).stat()  # since Python 3.13, resolve() takes a circle for a path
    except OSError as error:
        if error.errno == errno.ELOOP:
            return "is a link that leads round in a circle: mend it"
    inside = is_inside(root / path, root)
    return None if inside else "is a link that leads out of the repo: put what it leads to there"


def key_path(key: str) -> KeyPath:
    """Read the key of a file problem (``options.valuesFiles[0]``), which is made of plain names and indexes."""
    return tuple(
        int(index) if index else name for name, index in re.findall(r"([^.\[\]]+)|\[(\d+)\]", key)
    )


def _gone(reading: Reading, entries: list[Entry], root: Path) -> tuple[Problem, ...]:
    """Return a warning for each path that is not there, and that its adapter accepts: it may be mistyped."""
    keys = [
        ("stacks", entry.index, "path")
        for entry in entries
        if not (root / entry.stack.path).exists()
    ]
    said = "is not there, so the stack is empty: mend the path, or take the entry out once its deletes are deployed"
    return to_problems([Finding(reading.position(key), key, said) for key in keys], reading.file)


def _idle_globs(reading: Reading, ids: Sequence[str]) -> tuple[Problem, ...]:
    """Return a warning for each glob of ``ignore`` that leaves out no stack."""
    idle = [
        Finding(
            reading.position(("ignore", index)),
            ("ignore", index),
            f"matches no stack{_remedy(glob, ids)}",
        )
        for index, glob in enumerate(reading.config.ignore)
        if not any(glob_matches(glob, stack_id) for stack_id in ids)
    ]
    return to_problems(idle, reading.file)


def _malformed_value_globs(reading: Reading) -> tuple[Problem, ...]:
    """Return a warning for each glob of ``showValues`` that is no path. It only shows less, so it stops nothing."""
    findings = []
    for index, glob in enumerate(reading.config.dashboard.show_values):
        try:
            parse_pattern(glob)
        except ValueError as error:
            key = ("dashboard", "showValues", index)
            findings.append(Finding(reading.position(key), key, f"shows nothing: {error}"))
    return to_problems(findings, reading.file)


def _remedy(glob: str, ids: Sequence[str]) -> str:
    """Say what helps a glob that matches nothing. The likeliest slip is a directory in place of its stacks' ids."""
    meant = f"{glob.removesuffix('/**')}:*"
    if any(glob_matches(meant, stack_id) for stack_id in ids):
        return f"; did you mean `{meant}`?"
    return ": remove it, or mend the glob"
