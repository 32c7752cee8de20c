from typing import Any

from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, Float, changed_paths, get_at_path, is_same_tree, leaf_paths
from tests.strategies import booleans, for_all, for_each, integers, one_of

scalars = one_of(None, booleans, integers(0, 2), one_of("", "1", "a"), Float("1.5"))


def trees(rng, depth=3):
    kind = rng.randrange(3) if depth else 0
    if kind == 0:
        return scalars(rng)
    below = [trees(rng, depth - 1) for _ in range(rng.randint(0, 3))]
    return below if kind == 1 else dict(zip(rng.sample("abc", len(below)), below, strict=True))


def paths(before: Any, after: Any) -> list[Path]:
    return list(changed_paths(before, after))


@for_each(
    [
        ({"a": 1}, {"a": 1}, []),
        ({"a": 1}, {"a": 2}, [("a",)]),
        ({"a": 1, "b": 2}, {"b": 2, "a": 1}, []),
        # a subtree that only one side has gives each of its leaves
        ({}, {"a": {"b": 1, "c": [2, {"d": 3}]}}, [("a", "b"), ("a", "c", 0), ("a", "c", 1, "d")]),
        ({"a": {"b": 1, "c": [2]}}, {}, [("a", "b"), ("a", "c", 0)]),
        # null is a leaf
        ({}, {"a": None}, [("a",)]),
        ({"a": None}, {"a": 0}, [("a",)]),
        ({"a": None}, {"a": {"b": 1}}, [("a",), ("a", "b")]),
        # lists are compared by index
        ({"a": [1, 2, 3]}, {"a": [1, 3]}, [("a", 1), ("a", 2)]),
        ({"a": [{"n": 1}]}, {"a": [{"n": 2}, {"n": 1}]}, [("a", 0, "n"), ("a", 1, "n")]),
        # an empty map or list is a leaf where the other side has nothing or another type
        ({}, {"podSelector": {}}, [("podSelector",)]),
        ({"podSelector": {}}, {}, [("podSelector",)]),
        ({"a": {}}, {"a": []}, [("a",)]),
        ({"a": {}}, {"a": None}, [("a",)]),
        ({"a": {}}, {"a": "x"}, [("a",)]),
        ({"a": {}}, {"a": [1]}, [("a",), ("a", 0)]),
        ({"a": [{}]}, {"a": []}, [("a", 0)]),
        # and none where the other side has a filled one
        ({"a": {}}, {"a": {"b": 1}}, [("a", "b")]),
        ({"a": [1]}, {"a": []}, [("a", 0)]),
        ({"a": {}}, {"a": {"b": {}}}, [("a", "b")]),
        ({"a": {}}, {"a": {}}, []),
        # a scalar against a map or list: the node's path and the leaves below
        ({"a": "x"}, {"a": {"b": 1, "c": {}}}, [("a",), ("a", "b"), ("a", "c")]),
        ({"a": [1, [2]]}, {"a": "x"}, [("a", 0), ("a", 1, 0), ("a",)]),
        # a map against a list
        ({"a": {"b": 1}}, {"a": [1]}, [("a", "b"), ("a", 0)]),
        # the types of scalars count
        ({"a": 1}, {"a": True}, [("a",)]),
        ({"a": 0}, {"a": False}, [("a",)]),
        ({"a": 1}, {"a": "1"}, [("a",)]),
        ({"a": "1.5"}, {"a": Float("1.5")}, [("a",)]),
        ({"a": 1}, {"a": Float("1.5")}, [("a",)]),
        ({"a": ""}, {"a": None}, [("a",)]),
        ({"a": Float("1.5")}, {"a": Float("1.5")}, []),
        ({"a": {"b": [{"c": 1}]}}, {"a": {"b": [{"c": True}]}}, [("a", "b", 0, "c")]),
        # trees that are no map
        (1, 2, [()]),
        ([1], [2], [(0,)]),
        (MISSING, {"a": 1}, [("a",)]),
        (MISSING, {}, [()]),
        (MISSING, MISSING, []),
    ]
)
def test_the_paths_that_differ(before: Any, after: Any, changed: list[Path]) -> None:
    assert paths(before, after) == changed
    assert set(paths(after, before)) == set(changed)


@for_all(trees, trees, examples=100)
def test_no_path_is_yielded_twice(before: Any, after: Any) -> None:
    changed = paths(before, after)
    assert len(changed) == len(set(changed))


@for_all(trees, trees, examples=100)
def test_the_comparison_is_symmetric(before: Any, after: Any) -> None:
    assert set(paths(before, after)) == set(paths(after, before))


@for_all(trees, trees, examples=100)
def test_no_path_differs_if_and_only_if_trees_are_equal(before: Any, after: Any) -> None:
    assert (paths(before, after) == []) is is_same_tree(before, after)


@for_all(trees, examples=100)
def test_all_leaves_differ_from_missing_and_none_from_itself(tree: Any) -> None:
    assert paths(MISSING, tree) == list(leaf_paths(tree)) != []
    assert paths(tree, tree) == []


@for_all(trees, trees, examples=100)
def test_every_path_that_differs_is_a_leaf_of_one_side(before: Any, after: Any) -> None:
    assert set(paths(before, after)) <= {*leaf_paths(before), *leaf_paths(after)}


@for_all(trees, trees, examples=100)
def test_changed_paths_are_exactly_the_leaves_that_differ(before: Any, after: Any) -> None:
    changed = set(paths(before, after))
    assert all(not is_same_tree(get_at_path(before, path), get_at_path(after, path)) for path in changed)
    for path in {*leaf_paths(before), *leaf_paths(after)} - changed:
        first, second = get_at_path(before, path), get_at_path(after, path)
        assert is_same_tree(first, second) or {type(first), type(second)} in ({dict}, {list})


@for_all(trees, examples=100)
def test_no_leaf_is_a_filled_map_or_list(tree: Any) -> None:
    for path in leaf_paths(tree):
        assert get_at_path(tree, path) in ({}, []) or not isinstance(get_at_path(tree, path), dict | list)


def test_a_node_is_found_by_its_path() -> None:
    tree = {"a": [{"b": None}], "0": "x"}
    assert get_at_path(tree, ()) is tree
    assert get_at_path(tree, ("a", 0, "b")) is None
    assert get_at_path(tree, ("0",)) == "x"
    for path in (("a", 1), ("a", "0"), (0,), ("a", 0, "b", "c"), ("a", 0, "c")):
        assert get_at_path(tree, path) is MISSING


@for_all(trees, trees, examples=100)
def test_equality_depends_on_types_but_not_on_key_order(first: Any, second: Any) -> None:
    assert is_same_tree(first, second) is (repr(ordered(first)) == repr(ordered(second)))


def ordered(tree: Any) -> Any:
    if isinstance(tree, dict):
        return {key: ordered(tree[key]) for key in sorted(tree)}
    if isinstance(tree, list):
        return [ordered(item) for item in tree]
    return (type(tree).__name__, tree)
