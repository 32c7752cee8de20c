"""Turns search results into stacks, unless an entry of ``sluiceway.yaml`` declares them already.

A repo can contain projects that its owners never meant Sluiceway to deploy. So a problem in a found
stack is an error only if the repo asked for stacks of that tool: an entry uses the tool or depends
on one of its stacks, or the file has no ``stacks`` key at all. Otherwise it is a warning.
"""

from dataclasses import dataclass, field
from pathlib import Path

from sluiceway.adapters.base import Adapter
from sluiceway.config.document import printable
from sluiceway.config.reading import Reading
from sluiceway.config.search import MAX_DIRECTORIES, AdapterLookup, SearchResult
from sluiceway.model.stacks import Origin, Problem, Stack


@dataclass
class FoundStacks:
    """The stacks that have no entry, and their problems."""

    stacks: list[Stack] = field(default_factory=list)
    ids: list[str] = field(default_factory=list)
    """The ids of all results without an entry, including the ignored and the invalid ones."""
    problems: list[Problem] = field(default_factory=list)
    """These stop every command."""
    warnings: list[Problem] = field(default_factory=list)
    remarks: list[Problem] = field(default_factory=list)
    """Minor warnings, which only ``check`` prints."""


def collect_found_stacks(reading: Reading, root: Path, find: AdapterLookup) -> FoundStacks:
    """Search the repo for the stacks that the entries of ``reading`` don't declare."""
    entries = reading.all_entries
    declared = {(entry.stack.tool, entry.stack.path, entry.stack.name) for entry in entries}
    entry_indexes = {entry.stack.id: entry.index for entry in entries}
    dependencies = {stack_id for entry in entries for stack_id in entry.stack.depends_on}
    requested_tools = _list_requested_tools(reading, dependencies - entry_indexes.keys())

    collected = FoundStacks()
    for result in reading.search.all_results:
        sighting = result.sighting
        if result.is_stack and (result.tool, result.path, sighting.name) in declared:
            continue
        collected.ids.append(result.id)
        if reading.config.ignores(result.id):
            continue

        is_requested = result.tool in requested_tools or not reading.has_stacks_key
        problems = collected.problems if is_requested else collected.warnings
        if not result.is_stack:
            destination = collected.remarks if sighting.harmless else problems
            destination.append(Problem(sighting.file, sighting.line, "", sighting.problem))
        elif result.id in entry_indexes:
            collected.warnings += _warn_of_shadowed_stack(reading, result, entry_indexes[result.id])
        else:
            stack = Stack(
                id=result.id,
                path=result.path,
                tool=result.tool,
                name=sighting.name,
                drift_enabled=reading.config.drift,
                rules=reading.config.rules,
                origin=_choose_origin(result.id in dependencies, is_requested=is_requested),
            )
            collected.stacks.append(stack)
            problems += _check_files(stack, sighting.file, root, find(result.tool))

    if reading.search.reached_limit:
        warning = (
            f"has more than {MAX_DIRECTORIES:,} directories, and the others were not searched: "
            "add entries for their stacks"
        )
        collected.warnings.append(Problem(".", 0, "", warning))
    return collected


def _list_requested_tools(reading: Reading, undeclared_dependencies: set[str]) -> set[str]:
    tools = {entry.stack.tool for entry in reading.all_entries}
    for result in reading.search.all_results:
        if result.id in undeclared_dependencies:
            tools.add(result.tool)
    return tools


def _choose_origin(is_dependency: bool, *, is_requested: bool) -> Origin:
    # A stack that an entry depends on must not be skipped, so it counts as declared.
    if is_dependency:
        return "entry"
    return "found" if is_requested else "unasked"


def _check_files(
    stack: Stack, default_file: str, root: Path, adapter: Adapter | None
) -> list[Problem]:
    if adapter is None:
        return []
    return [
        Problem(problem.file or default_file, problem.line, "", problem.problem)
        for problem in adapter.check_files(stack, root)
    ]


def _warn_of_shadowed_stack(
    reading: Reading, result: SearchResult, entry_index: int
) -> tuple[Problem, ...]:
    warning = (
        f"has the id `{printable(result.id)}` of the {result.tool} stack in "
        f"{printable(result.sighting.file)}, so that stack gets no row: to keep both, give this "
        "entry another `name` or `id`"
    )
    return reading.locate([(("stacks", entry_index), warning)])
