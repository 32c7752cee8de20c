"""Orders stacks by ``dependsOn``."""

from collections.abc import Sequence
from graphlib import TopologicalSorter

from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.stacks import Stack


def sort_by_dependencies(stacks: Sequence[Stack], all_stacks: Sequence[Stack]) -> list[Stack]:
    """Sort ``stacks`` so that each follows its dependencies, then by id. Duplicates are dropped.

    A dependency counts even if it goes through a stack that is only in ``all_stacks``.
    """
    selected = {stack.id: stack for stack in stacks}
    sorter = TopologicalSorter(_build_graph([*all_stacks, *stacks]))
    sorter.prepare()

    ordered: list[Stack] = []
    while sorter.is_active():
        ready_ids = sort_by_code_unit(sorter.get_ready())
        ordered.extend(selected[stack_id] for stack_id in ready_ids if stack_id in selected)
        sorter.done(*ready_ids)
    return ordered


def transitive_dependencies(stack: Stack, all_stacks: Sequence[Stack]) -> frozenset[str]:
    """Return the ids of all stacks that ``stack`` depends on, directly or indirectly."""
    graph = _build_graph([*all_stacks, stack])
    dependencies: set[str] = set()
    pending = list(stack.depends_on)
    while pending:
        stack_id = pending.pop()
        if stack_id not in dependencies:
            dependencies.add(stack_id)
            pending.extend(graph.get(stack_id, ()))
    return frozenset(dependencies)


def _build_graph(stacks: Sequence[Stack]) -> dict[str, tuple[str, ...]]:
    return {stack.id: stack.depends_on for stack in stacks}
