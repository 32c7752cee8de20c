"""Asks the tools for the dependencies that the stacks' files don't plainly state."""

from dataclasses import replace

from sluiceway.adapters.capabilities import DeclaresDependencies, Dependencies
from sluiceway.commands.project import ConfigProblems, Project
from sluiceway.config.implied_dependencies import add_dependencies, find_cycle
from sluiceway.model.stacks import Stack
from sluiceway.runs.host import Host


def complete_dependencies(project: Project, host: Host) -> Project:
    """Return the project with all dependencies. A stack that gets no answer keeps what it has.

    Its preview then says what is wrong. Raises ``ConfigProblems`` for a cycle.
    """
    groups: dict[object, list[Stack]] = {}
    for stack_id in project.open_dependency_ids:
        stack = project.stacks_by_id[stack_id]
        groups.setdefault((stack.tool, stack.env_files), []).append(stack)

    answers: dict[str, Dependencies] = {}
    for stacks in groups.values():
        first = stacks[0]
        adapter: object = host.find_adapter(first.tool)
        if isinstance(adapter, DeclaresDependencies) and host.set_up(first) is None:
            with (
                host.open_private_directory() as private,
                host.open_runner(first, first.preview_timeout, private) as runner,
            ):
                answers.update(adapter.ask_dependencies(stacks, project.root, runner))

    linked = add_dependencies(project.stacks, answers)
    if cycle := find_cycle(linked, project.config.file or ""):
        raise ConfigProblems([cycle])
    return replace(project, stacks=linked, open_dependency_ids=())
