"""Checks the files and directories that the entries of ``sluiceway.yaml`` name.

The checks that apply to every tool are here. Each adapter checks what its own tool needs.
"""

import errno
import os
import re
from contextlib import suppress
from pathlib import Path

from sluiceway.adapters.base import Adapter, ChecksNeighbours, ChecksPath, FileProblem
from sluiceway.adapters.capabilities import TakesSettings
from sluiceway.config.model import Entry
from sluiceway.config.reading import PartialEntry, Reading
from sluiceway.config.search import AdapterLookup
from sluiceway.git_checkout import find_checkout_top
from sluiceway.model.paths import Path as KeyPath
from sluiceway.model.stacks import Stack
from sluiceway.repo_files import is_inside

_NAME_OR_INDEX = re.compile(r"([^.\[\]]+)|\[(\d+)\]")


def check_entry_files(reading: Reading, root: Path, find: AdapterLookup) -> None:
    """Add the file problems of every entry that is not ignored to ``reading``."""
    stacks_by_path: dict[str, list[Stack]] = {}
    for entry in reading.all_entries:
        stack = entry.stack
        if reading.config.ignores(stack.id):
            continue
        _check_env_file_and_inputs(reading, entry, root)

        adapter = find(stack.tool)
        problems = _check_stack_path(stack, root, adapter)
        if not problems:
            for problem in check_settings(stack, root, adapter):
                if not problem.fails_preview:
                    path = ("stacks", entry.index, "set", problem.key)
                    reading.add(path, problem.problem, problem.file, problem.line)

        neighbours = stacks_by_path.setdefault(stack.path, [])
        if neighbours and isinstance(adapter, ChecksNeighbours):
            problems = [*problems, *adapter.check_neighbours(stack, neighbours)]
        neighbours.append(stack)

        for problem in problems:
            key = parse_key_path(problem.key)
            if isinstance(entry, PartialEntry):
                key = entry.paths_in_file.get(key, key)
            reading.add(("stacks", entry.index, *key), problem.problem, problem.file, problem.line)


def check_settings(stack: Stack, root: Path, adapter: Adapter | None) -> list[FileProblem]:
    """Return the problems of ``set``. Those with ``fails_preview`` stop only ``check``."""
    if stack.settings and not _is_retired(stack, root) and isinstance(adapter, TakesSettings):
        return adapter.check_settings(stack, root)
    return []


def parse_key_path(key: str) -> KeyPath:
    """Split the key of a ``FileProblem``, such as ``options.valuesFiles[0]``, into its segments."""
    return tuple(int(index) if index else name for name, index in _NAME_OR_INDEX.findall(key))


def _check_env_file_and_inputs(reading: Reading, entry: Entry | PartialEntry, root: Path) -> None:
    stack = entry.stack
    if stack.env_file and (problem := _find_link_problem(root, stack.env_file)):
        reading.add(("stacks", entry.index, "envFile"), problem)
    if stack.target_env_file and (problem := _find_link_problem(root, stack.target_env_file)):
        reading.add(("targets", str(stack.target), "envFile"), problem)

    for index, glob in enumerate(stack.inputs):
        if glob.startswith("../") and _leaves_checkout(root, glob):
            reading.add(
                ("stacks", entry.index, "inputs", index),
                "points outside the checkout, where no push can change a file: remove it",
            )


def _leaves_checkout(root: Path, glob: str) -> bool:
    top = find_checkout_top(root)
    if top is None:
        return False
    target = Path(os.path.normpath(root.resolve() / glob))
    return not target.is_relative_to(top)


def _check_stack_path(stack: Stack, root: Path, adapter: Adapter | None) -> list[FileProblem]:
    """Check the stack's ``path``. ``adapter`` is None if the tool is unknown."""
    if problem := _find_path_problem(root, stack.path):
        return [FileProblem("path", problem)]

    if _is_retired(stack, root):
        # If the tool needs the code to destroy the stack, only its preview fails.
        return []

    path = root / stack.path
    if path.is_dir():
        return adapter.check_files(stack, root) if adapter else []
    if isinstance(adapter, ChecksPath):
        return adapter.check_path(stack, root)
    if not path.exists():
        return [
            FileProblem("path", "there is no such directory: fix the path, or create the directory")
        ]
    if adapter is None:
        return []
    problem = (
        f"is a file, and a {stack.tool} stack is a directory: use the directory that contains the "
        "file"
    )
    return [FileProblem("path", problem)]


def _is_retired(stack: Stack, root: Path) -> bool:
    """Check whether the stack is to be destroyed, and its files are already gone."""
    return stack.destroy and not (root / stack.path).exists()


def _find_path_problem(root: Path, path: str) -> str | None:
    """Return why no tool could use ``path``, or None."""
    full_path = root / path
    parents = [root / parent for parent in Path(path).parents]
    try:
        if any(step.is_symlink() and not step.exists() for step in (full_path, *parents)):
            return "is a broken link, or is below one: fix the link"
        if problem := _find_link_problem(root, path):
            return problem

        # Let stat() raise for a denied path. Since Python 3.14, exists() and is_dir() return False
        # for every error.
        with suppress(FileNotFoundError, NotADirectoryError, ValueError):
            full_path.stat()

        # This raises if the directory can't be listed.
        if full_path.is_dir():
            next(full_path.iterdir(), None)
    except OSError as error:
        return f"can't be read ({error.strerror}): check its permissions"
    return None


def _find_link_problem(root: Path, path: str) -> str | None:
    """Return a problem if a link in ``path`` loops or leaves the repo. A missing file is fine."""
    # Since Python 3.13, resolve() doesn't raise for a loop, so stat() has to detect it.
    try:
        (root / path).stat()
    except OSError as error:
        if error.errno == errno.ELOOP:
            return "is a link that forms a loop: fix the link"

    if not is_inside(root / path, root):
        return "is a link that leads out of the repo: replace it with its target"
    return None
