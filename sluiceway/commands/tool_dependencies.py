"""Asks the tools for the dependencies that can't be read from the stacks' files alone."""

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from sluiceway.adapters.capabilities import DeclaresDependencies, Dependencies
from sluiceway.commands.project import ConfigProblems, Project
from sluiceway.config.implied_dependencies import add_dependencies, find_cycle
from sluiceway.model.stacks import Stack
from sluiceway.runs.host import Host


def complete_dependencies(project: Project, host: Host) -> Project:
    """Return the project with all dependencies. Raises ``ConfigProblems`` for a cycle.

    If the tool fails for a stack, no dependency is added, and the stack's preview shows the error.
    """
    # One run of a tool can answer for all stacks that have the same environment.
    groups: dict[object, list[Stack]] = {}
    for stack_id in project.ids_with_unknown_dependencies:
        stack = project.stacks_by_id[stack_id]
        groups.setdefault((stack.tool, stack.env_files), []).append(stack)

    answers: dict[str, Dependencies] = {}
    for stacks in groups.values():
        answers.update(_ask_tool(host, project.root, stacks))

    completed_stacks = add_dependencies(project.stacks, answers)
    if cycle := find_cycle(completed_stacks, project.config.file or ""):
        raise ConfigProblems([cycle])
    return replace(project, stacks=completed_stacks, ids_with_unknown_dependencies=())


def _ask_tool(host: Host, root: Path, stacks: list[Stack]) -> Mapping[str, Dependencies]:
    first = stacks[0]
    adapter: object = host.find_adapter(first.tool)
    if not isinstance(adapter, DeclaresDependencies) or host.set_up(first) is not None:
        return {}
    with (
        host.open_private_directory() as private,
        host.open_runner(first, first.preview_timeout, private) as runner,
    ):
        return adapter.ask_dependencies(stacks, root, runner)
