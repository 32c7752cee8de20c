"""Orders stacks by ``dependsOn``. Stacks that are destroyed go in the reverse order."""

from collections.abc import Iterable, Mapping, Sequence
from graphlib import TopologicalSorter

from sluiceway.model.order import sort_by_code_unit
from sluiceway.model.stacks import Stack


class DependencyGraph:
    """The order among all stacks of a project. If an id appears twice, the last stack counts."""

    def __init__(self, stacks: Iterable[Stack]) -> None:
        stacks_by_id = {stack.id: stack for stack in stacks}
        self._dependents: dict[str, list[str]] = {}
        self._prerequisites: dict[str, list[str]] = {stack_id: [] for stack_id in stacks_by_id}

        for stack in stacks_by_id.values():
            for dependency_id in stack.depends_on:
                self._dependents.setdefault(dependency_id, []).append(stack.id)
                dependency = stacks_by_id.get(dependency_id)
                if dependency is not None and dependency.destroy:
                    self._prerequisites[dependency_id].append(stack.id)
                else:
                    self._prerequisites[stack.id].append(dependency_id)

    def sort(self, stacks: Iterable[Stack]) -> list[Stack]:
        """Sort ``stacks`` so that each follows its prerequisites, then by id."""
        selected = {stack.id: stack for stack in stacks}
        return [selected[stack_id] for stack_id in self._sort_ids() if stack_id in selected]

    def all_prerequisites(self, stack_id: str) -> frozenset[str]:
        """Return the stacks whose deploys come before this one's, directly or indirectly."""
        return _find_reachable(self._prerequisites, [stack_id])

    def all_dependents(self, stack_id: str) -> frozenset[str]:
        """Return the stacks whose ``dependsOn`` leads to this one, directly or indirectly."""
        return _find_reachable(self._dependents, [stack_id])

    def prerequisites_among(self, stacks: Iterable[Stack]) -> dict[str, set[str]]:
        """Map each of ``stacks`` to the nearest of them that come before it.

        A dependency counts even if it goes through a stack that is not among them.
        """
        selected_ids = {stack.id for stack in stacks}
        nearest: dict[str, set[str]] = {}
        for stack_id in self._sort_ids():
            nearest[stack_id] = set()
            for earlier_id in self._prerequisites.get(stack_id, ()):
                if earlier_id in selected_ids:
                    nearest[stack_id].add(earlier_id)
                else:
                    nearest[stack_id].update(nearest[earlier_id])
        return {stack_id: nearest[stack_id] for stack_id in selected_ids}

    def _sort_ids(self) -> list[str]:
        sorter = TopologicalSorter(self._prerequisites)
        sorter.prepare()
        ordered: list[str] = []
        while sorter.is_active():
            ready_ids = sort_by_code_unit(sorter.get_ready())
            ordered += ready_ids
            sorter.done(*ready_ids)
        return ordered


def sort_by_dependencies(stacks: Sequence[Stack], all_stacks: Sequence[Stack]) -> list[Stack]:
    """Sort ``stacks`` in the order of their deploys, then by id. Duplicates are dropped."""
    return DependencyGraph([*all_stacks, *stacks]).sort(stacks)


def transitive_dependencies(stack: Stack, all_stacks: Sequence[Stack]) -> frozenset[str]:
    """Return the ids of all stacks that go before ``stack``. For many stacks, keep one graph."""
    return DependencyGraph([*all_stacks, stack]).all_prerequisites(stack.id)


def find_readers(source_ids: Iterable[str], all_stacks: Iterable[Stack]) -> frozenset[str]:
    """Return the stacks that read outputs of the sources, directly or through other stacks."""
    readers: dict[str, list[str]] = {}
    for stack in all_stacks:
        for source_id in stack.source_ids:
            readers.setdefault(source_id, []).append(stack.id)
    return _find_reachable(readers, source_ids)


def _find_reachable(edges: Mapping[str, Sequence[str]], start_ids: Iterable[str]) -> frozenset[str]:
    reached: set[str] = set()
    pending = list(start_ids)
    while pending:
        for next_id in edges.get(pending.pop(), ()):
            if next_id not in reached:
                reached.add(next_id)
                pending.append(next_id)
    return frozenset(reached)
