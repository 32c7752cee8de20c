"""Adds the dependencies that stacks' own files declare to their ``dependsOn``."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

from sluiceway.adapters.capabilities import DeclaresDependencies, Dependencies
from sluiceway.config.document import printable
from sluiceway.config.search import AdapterLookup
from sluiceway.model.sources import find_counterparts
from sluiceway.model.stacks import Problem, Stack


def read_dependencies(
    stacks: Sequence[Stack], root: Path, find: AdapterLookup
) -> dict[str, Dependencies]:
    """Return the dependencies that can be read without running a tool, by stack id."""
    # Checking for a protocol is slow, so it is done once for each tool.
    adapters: dict[str, DeclaresDependencies] = {}
    for tool in dict.fromkeys(stack.tool for stack in stacks):
        adapter: object = find(tool)
        if isinstance(adapter, DeclaresDependencies):
            adapters[tool] = adapter

    return {
        stack.id: adapters[stack.tool].dependencies(stack, root)
        for stack in stacks
        if stack.tool in adapters
    }


def add_dependencies(
    stacks: Sequence[Stack], dependencies: Mapping[str, Dependencies]
) -> tuple[Stack, ...]:
    """Return the stacks with their dependencies. A path that is no stack adds nothing."""
    stacks_by_path: dict[tuple[str, str], list[Stack]] = {}
    for stack in stacks:
        stacks_by_path.setdefault((stack.tool, stack.path), []).append(stack)

    def add_ids(reader: Stack, ids: Sequence[str], paths: Sequence[str]) -> tuple[str, ...]:
        ids = list(ids)
        for path in paths:
            candidates = stacks_by_path.get((reader.tool, path), [])
            ids += [other.id for other in find_counterparts(reader, candidates)]
        return tuple(dict.fromkeys(ids))

    def complete(stack: Stack) -> Stack:
        declared = dependencies.get(stack.id)
        if declared is None:
            return stack
        return replace(
            stack,
            depends_on=add_ids(stack, stack.depends_on, declared.paths),
            implied_source_ids=add_ids(stack, stack.implied_source_ids, declared.output_paths),
        )

    return tuple(map(complete, stacks))


def find_cycle(stacks: Sequence[Stack], config_file: str) -> Problem | None:
    try:
        TopologicalSorter({stack.id: stack.depends_on for stack in stacks}).prepare()
    except CycleError as error:
        cycle = " → ".join(map(printable, reversed(error.args[1])))
        problem = f"the dependencies in the stacks' own files form a cycle. Remove one: {cycle}"
        return Problem(config_file, 0, "stacks", problem)
    return None
