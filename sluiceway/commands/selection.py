"""Narrows the stacks of a command by ``--target`` and ``--changed-since``."""

from collections.abc import Sequence
from dataclasses import dataclass

from sluiceway.commands.arguments import UsageProblem
from sluiceway.commands.context import CommandContext
from sluiceway.commands.project import Project
from sluiceway.model.order import sorted_unique
from sluiceway.model.stacks import Stack
from sluiceway.model.text import join_names, make_visible

_MAX_LISTED_TARGETS = 20


@dataclass(frozen=True, slots=True)
class Filters:
    """The options that narrow the choice of stacks."""

    targets: tuple[str, ...] = ()
    changed_since: str | None = None

    def __bool__(self) -> bool:
        return bool(self.targets) or self.changed_since is not None

    def list_needed_stacks(self, names: Sequence[str]) -> Sequence[str]:
        """Return the names for ``open_project``. ``--changed-since`` needs all stacks."""
        return names if self.changed_since is None else ()


NO_FILTERS = Filters()


def choose_stacks(context: CommandContext, names: Sequence[str], filters: Filters) -> list[Stack]:
    """Return the named stacks, or all, that pass the filters. Raises ``UsageProblem``."""
    stacks = list(context.project.select_stacks(names))
    if filters.targets:
        stacks = _filter_by_target(context.project, stacks, filters.targets)
    if filters.changed_since is not None:
        stacks = _filter_by_changes(context, stacks, filters.changed_since)
    return stacks


def _filter_by_target(
    project: Project, stacks: Sequence[Stack], targets: Sequence[str]
) -> list[Stack]:
    known_targets = sorted_unique(stack.target for stack in project.stacks if stack.target)
    for target in targets:
        if target not in known_targets:
            listed = join_names(known_targets, _MAX_LISTED_TARGETS)
            advice = f"the targets are: {listed}" if listed else "no entry has `targets`"
            raise UsageProblem(make_visible(f"--target {target}: no stack has it; {advice}"))

    chosen = [stack for stack in stacks if stack.target in targets]
    if not chosen:
        raise UsageProblem(f"--target {join_names(targets)}: none of the named stacks has it")
    return chosen


def _filter_by_changes(context: CommandContext, stacks: Sequence[Stack], ref: str) -> list[Stack]:
    # Most commands need neither git nor the rules of a push.
    from sluiceway.commands.changed_files import list_changed_files  # noqa: PLC0415
    from sluiceway.commands.touched_stacks import find_touched_stacks  # noqa: PLC0415

    directory, files = list_changed_files(context, ref)
    touched = find_touched_stacks([context.project], directory, files)
    chosen = [stack for stack in stacks if stack.id in touched.stacks]

    if touched.shared_file:
        message = f"{touched.shared_file} has changed since {ref}, and may affect every stack."
    elif not chosen:
        message = f"None of the stacks has changed since {ref}."
    else:
        return chosen

    if not context.args.quiet:
        context.log.write(make_visible(message))
    return chosen
