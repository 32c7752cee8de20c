from sluiceway.model.stacks import Stack
from sluiceway.runs.dependencies import sort_by_dependencies, transitive_dependencies
from tests.fakes import stack, stacks
from tests.strategies import for_all


def test_independent_stacks_are_sorted_by_id() -> None:
    selected = stacks("c", "a", "b")
    assert [item.id for item in sort_by_dependencies(selected, selected)] == ["a", "b", "c"]


def test_stack_follows_its_dependencies() -> None:
    selected = [stack("a", "z"), stack("b"), stack("z")]
    assert [item.id for item in sort_by_dependencies(selected, selected)] == ["b", "z", "a"]


def test_dependency_through_an_unselected_stack_counts() -> None:
    first, middle, last = stack("a", "m"), stack("m", "z"), stack("z")
    assert [item.id for item in sort_by_dependencies([first, last], [first, middle, last])] == ["z", "a"]
    assert transitive_dependencies(first, [first, middle, last]) == {"m", "z"}


def test_duplicates_are_dropped() -> None:
    selected = stacks("a", "b")
    assert [item.id for item in sort_by_dependencies([*selected, *selected], selected)] == ["a", "b"]


def acyclic_stacks(rng):
    names = rng.sample("abcdefgh", rng.randint(0, 8))
    chosen = [stack(name, *rng.sample(names[:index], rng.randint(0, index))) for index, name in enumerate(names)]
    return rng.sample(chosen, len(chosen))


@for_all(acyclic_stacks)
def test_no_stack_precedes_a_dependency(all_stacks: list[Stack]) -> None:
    ordered = [item.id for item in sort_by_dependencies(all_stacks, all_stacks)]
    assert sorted(ordered) == sorted(item.id for item in all_stacks)
    for item in all_stacks:
        assert all(ordered.index(name) < ordered.index(item.id) for name in transitive_dependencies(item, all_stacks))
