"""Lists the stacks of a repo: those that ``sluiceway.yaml`` declares, and those found by a search.

Only files are read. No tool is started.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from sluiceway.adapters.registry import find_adapter
from sluiceway.config.file_checks import check_entry_files
from sluiceway.config.found_stacks import FoundStacks, collect_found_stacks
from sluiceway.config.implied_dependencies import add_dependencies, find_cycle, read_dependencies
from sluiceway.config.model import Config, Entry
from sluiceway.config.reading import Reading, read_config
from sluiceway.config.search import AdapterLookup
from sluiceway.config.setting_keys import find_rewritten_numbers
from sluiceway.model.globs import glob_matches
from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.path_patterns import parse_pattern
from sluiceway.model.paths import Path as KeyPath
from sluiceway.model.stacks import Problem, Stack


@dataclass(frozen=True, slots=True)
class Discovered:
    """The stacks of a repo whose configuration is valid."""

    config: Config
    stacks: tuple[Stack, ...]
    """Sorted by id, without the ignored stacks."""
    warnings: tuple[Problem, ...] = ()
    """Every command prints these."""
    remarks: tuple[Problem, ...] = ()
    """Minor warnings, which only ``check`` prints."""
    ignored: tuple[str, ...] = ()
    """The ids that ``ignore`` excludes."""
    ids_with_unknown_dependencies: tuple[str, ...] = ()
    """The stacks that may have further dependencies, which only their tool can find."""
    was_searched: bool = True
    """False if the stacks that need no entry are missing."""


def discover(
    root: Path, find: AdapterLookup = find_adapter, wanted: Sequence[str] = ()
) -> Discovered | tuple[Problem, ...]:
    """Return the stacks of the repo in ``root``, or all problems if there are any.

    ``wanted`` are the ids that the command needs, or empty for all. If the file declares all of
    them, the repo is not searched for more stacks.
    """
    reading = read_config(root, find)
    config = reading.config
    find = cache(find)
    check_entry_files(reading, root, find)

    should_search = _should_search(reading, wanted)
    found_stacks = collect_found_stacks(reading, root, find) if should_search else FoundStacks()
    if not reading.is_valid or found_stacks.problems:
        return _deduplicate([*reading.problems, *found_stacks.problems])

    entries = [entry for entry in config.entries if not config.ignores(entry.stack.id)]
    stacks = [entry.stack for entry in entries] + found_stacks.stacks
    all_ids = [entry.stack.id for entry in config.entries] + found_stacks.ids

    dependencies = read_dependencies(stacks, root, find)
    if dependencies:
        stacks = list(add_dependencies(stacks, dependencies))
        if cycle := find_cycle(stacks, reading.file):
            return (cycle,)

    warnings: list[Problem] = []
    if should_search:
        warnings += _warn_of_unused_ignore_globs(reading, all_ids)
    warnings += _warn_of_missing_paths(reading, entries, root)
    warnings += found_stacks.warnings
    warnings += _warn_of_malformed_value_globs(reading)

    return Discovered(
        config=config,
        stacks=tuple(sort_by_code_unit(stacks, key=lambda stack: stack.id)),
        warnings=_deduplicate(warnings),
        remarks=(*found_stacks.remarks, *_warn_of_rewritten_numbers(reading)),
        ignored=tuple(filter(config.ignores, all_ids)),
        ids_with_unknown_dependencies=tuple(
            stack_id for stack_id, declared in dependencies.items() if not declared.is_complete
        ),
        was_searched=should_search,
    )


def _should_search(reading: Reading, wanted_ids: Sequence[str]) -> bool:
    # If the file can't be parsed, we don't know which stacks it ignores.
    is_mapping = reading.root is not None and isinstance(reading.root.data, dict)
    if reading.findings and not is_mapping:
        return False
    if not wanted_ids:
        return True

    declared_ids = set()
    needed_ids = set(wanted_ids)
    for entry in reading.config.entries:
        declared_ids.add(entry.stack.id)
        needed_ids.update(entry.stack.depends_on)
    return not needed_ids <= declared_ids


def _deduplicate(problems: Sequence[Problem]) -> tuple[Problem, ...]:
    """Drop repeated problems of found stacks, which have no key. Stacks can share a file."""
    seen: set[tuple[str, int, str]] = set()
    unique = []
    for problem in problems:
        identity = (problem.file, problem.line, problem.problem)
        if problem.key or identity not in seen:
            unique.append(problem)
        seen.add(identity)
    return tuple(unique)


def _warn_of_unused_ignore_globs(reading: Reading, ids: Sequence[str]) -> tuple[Problem, ...]:
    messages: dict[KeyPath, str] = {}
    for index, glob in enumerate(reading.config.ignore):
        if _matches_any(glob, ids):
            continue
        # The likeliest mistake is to name a directory, whose stacks have the ids `path:name`.
        suggestion = f"{glob.removesuffix('/**')}:*"
        if _matches_any(suggestion, ids):
            messages["ignore", index] = f"matches no stack; did you mean `{suggestion}`?"
        else:
            messages["ignore", index] = "matches no stack: fix the glob, or remove it"
    return reading.locate(messages.items())


def _matches_any(glob: str, ids: Sequence[str]) -> bool:
    return any(glob_matches(glob, stack_id) for stack_id in ids)


def _warn_of_missing_paths(
    reading: Reading, entries: list[Entry], root: Path
) -> tuple[Problem, ...]:
    """Warn of each missing path that its adapter accepted, because it may be a typo."""
    messages: dict[KeyPath, str] = {}
    for entry in entries:
        if not entry.stack.destroy and not (root / entry.stack.path).exists():
            messages["stacks", entry.index, "path"] = (
                "does not exist, so the stack is empty: fix the path, or remove the entry once "
                "its deletes are deployed"
            )
    return reading.locate(messages.items())


def _warn_of_rewritten_numbers(reading: Reading) -> tuple[Problem, ...]:
    return reading.locate(find_rewritten_numbers(reading.root)) if reading.root else ()


def _warn_of_malformed_value_globs(reading: Reading) -> tuple[Problem, ...]:
    """Warn of bad globs in ``showValues``. They are no errors, because they only hide values."""
    messages: dict[KeyPath, str] = {}
    for index, glob in enumerate(reading.config.dashboard.show_values):
        try:
            parse_pattern(glob)
        except ValueError as error:
            messages["dashboard", "showValues", index] = f"shows nothing: {error}"
    return reading.locate(messages.items())
