from sluiceway.model.stacks import Stack
from sluiceway.runs.dependencies import sort_by_dependencies, transitive_dependencies
from tests.fakes import stack, stacks
from tests.strategies import for_all


def test_without_dependencies_in_id_order() -> None:
    given = stacks("c", "a", "b")
    assert [one.id for one in sort_by_dependencies(given, given)] == ["a", "b", "c"]


def test_behind_what_it_depends_on() -> None:
    given = [stack("a", "z"), stack("b"), stack("z")]
    assert [one.id for one in sort_by_dependencies(given, given)] == ["b", "z", "a"]


def test_through_a_stack_that_is_not_at_hand() -> None:
    a, m, z = stack("a", "m"), stack("m", "z"), stack("z")
    assert [one.id for one in sort_by_dependencies([a, z], [a, m, z])] == ["z", "a"]
    assert transitive_dependencies(a, [a, m, z]) == {"m", "z"}


def test_each_once() -> None:
    given = stacks("a", "b")
    assert [one.id for one in sort_by_dependencies([*given, *given], given)] == ["a", "b"]


def circle_free(dice):
    names = dice.sample("abcdefgh", dice.randint(0, 8))
    chosen = [stack(name, *dice.sample(names[:index], dice.randint(0, index))) for index, name in enumerate(names)]
    return dice.sample(chosen, len(chosen))


@for_all(circle_free)
def test_nothing_stands_before_what_it_depends_on(known: list[Stack]) -> None:
    ordered = [one.id for one in sort_by_dependencies(known, known)]
    assert sorted(ordered) == sorted(one.id for one in known)
    for one in known:
        assert all(ordered.index(name) < ordered.index(one.id) for name in transitive_dependencies(one, known))
