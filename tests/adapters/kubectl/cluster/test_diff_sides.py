from typing import Any

import pytest

from sluiceway.adapters.kubectl.cluster.diff_sides import load_full_tree, load_sides
from sluiceway.adapters.kubernetes.goyaml import UnreadableYAML
from sluiceway.model.paths import Path
from sluiceway.model.trees import changed_paths, get_at_path, is_same_tree
from tests.adapters.kubectl.cases import load_cases
from tests.adapters.kubectl.strategies import HOSTILE_TEXTS, bare_objects, dump, pairs
from tests.strategies import for_all, for_each, one_of, tuples_of

CASES = load_cases("diff_sides")

Difference = dict[Path, tuple[Any, Any]]


def difference(before: Any, after: Any) -> Difference:
    """Return what differs, with the values of both sides."""
    found = list(changed_paths(before, after))
    assert len(found) == len(set(found))
    return {path: (get_at_path(before, path), get_at_path(after, path)) for path in found}


def told_apart(live: str, merged: str) -> None:
    """Check that reading both sides together tells exactly what reading each alone tells."""
    together, alone = difference(*load_sides(live, merged)), difference(load_full_tree(live), load_full_tree(merged))
    assert together.keys() == alone.keys()
    assert all(is_same_tree(together[path][side], alone[path][side]) for path in alone for side in (0, 1))


@for_all(pairs, examples=60)
def test_reduced_sides_differ_like_the_full_trees(pair: tuple[dict[str, Any], dict[str, Any]]) -> None:
    told_apart(dump(pair[0]), dump(pair[1]))


@for_all(bare_objects)
def test_reduced_sides_keep_identity_and_managed_fields(tree: dict[str, Any]) -> None:
    tree["metadata"]["managedFields"] = [{"manager": "m", "fieldsV1": {"f:a": {}}}]
    live, merged = load_sides(dump({**tree, "spec": {"a": 1, "b": 2}}), dump({**tree, "spec": {"a": 2, "b": 2}}))
    assert (live["spec"], merged["spec"]) == ({"a": 1}, {"a": 2})
    for side in (live, merged):
        assert (side["apiVersion"], side["kind"]) == (tree["apiVersion"], tree["kind"])
        for key in ("name", "namespace", "managedFields"):
            assert is_same_tree(side["metadata"].get(key), tree["metadata"].get(key))


@pytest.mark.slow
@for_each(HOSTILE_TEXTS)
def test_hostile_strings_are_compared_correctly_as_values_and_keys(text: str) -> None:
    both = {"a": text, "b": 1, "c": {"d": text, "e": [text, {"f": text}]}, text: {"z": text}}
    told_apart(dump(both), dump({**both, "b": 2}))
    told_apart(dump(both), dump({**both, "a": f"{text}x", "c": {"d": f"{text}y", "e": [text, {"f": f"{text}z"}]}}))
    told_apart(dump(both), dump({**both, text: {"z": text, "zz": 1}}))
    told_apart(dump(both), dump({"b": 1}))


def test_changed_list_is_kept_whole() -> None:
    env = [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}]
    spec = {"replicas": 1, "other": {"k": "v"}, "env": env}
    live, merged = load_sides(dump({"spec": spec}), dump({"spec": {**spec, "env": env[1:]}}))
    assert live == {"spec": {"env": env}}
    assert merged == {"spec": {"env": env[1:]}}


def test_missing_side_is_none() -> None:
    tree = dump({"a": 1})
    for nothing in ("", "null\n"):
        assert load_sides(nothing, tree) == (None, {"a": 1})
        assert load_sides(tree, nothing) == ({"a": 1}, None)
    assert load_sides("null\n", "null\n") == (None, None)


@for_each(CASES["yaml_in_other_styles_is_compared_correctly"])
def test_yaml_in_other_styles_is_compared_correctly(live: str, merged: str) -> None:
    told_apart(live, merged)
    told_apart(merged, live)
    told_apart(live, live)


@for_each(["a: [\n", "a: &x 1\nb: *x\n", "a: !!str 1\n", "a: .inf\n", "a: 1\n---\nb: 1\n", "a:\n\t- b\n"])
def test_invalid_yaml_on_one_side_is_refused(text: str) -> None:
    for sides in ((text, "b: 1\n"), ("b: 1\n", text)):
        with pytest.raises(UnreadableYAML):
            load_sides(*sides)


sides = tuples_of(one_of(*CASES["lines"]), 5)


@for_all(sides, sides, sides, one_of("", "\n"), examples=200)
def test_arbitrary_lines_compare_like_full_trees_or_are_refused(
    common: list[str], live: list[str], merged: list[str], ending: str
) -> None:
    texts = ["\n".join(common + side) + ending for side in (live, merged)]
    try:
        alone = [load_full_tree(text) for text in texts]
    except UnreadableYAML:
        alone = None
    try:
        together = load_sides(*texts)
    except UnreadableYAML:
        assert alone is None
        return
    if alone is not None:
        assert difference(*together).keys() == difference(*alone).keys()


@pytest.mark.parametrize(("changed", "equal"), [("env", "envFrom"), ("args", "env")])
def test_variables_are_kept_beside_a_change_because_they_may_refer_to_a_secret(changed: str, equal: str) -> None:
    spec = {changed: ["old"], equal: [{"secretRef": {"name": "db"}}]}
    _, merged = load_sides(dump({"spec": spec}), dump({"spec": {**spec, changed: []}}))
    assert merged["spec"][equal] == spec[equal]
