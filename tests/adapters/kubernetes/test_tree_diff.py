import json
import time
from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise
from typing import Any

import pytest

from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.adapters.kubernetes.tree_diff import Side, TreeDiff
from sluiceway.model.changes import Change, Holder, ShownValue
from sluiceway.model.show_values import COMMON_PATHS, ShowValues
from sluiceway.model.trees import get_at_path, is_same_tree
from sluiceway.reports.field_lines import FieldLine, change_lines, drift_lines
from sluiceway.reports.markdown import list_fields
from tests.adapters.kubernetes import random_trees

HEAD = {"apiVersion": "v1", "kind": "Thing", "metadata": {"name": "it"}}
POD = "spec.template.spec"
WEB, NEWER = {"name": "web", "image": "nginx:1.29"}, {"name": "web", "image": "nginx:1.30"}
PROXY = {"name": "proxy", "image": "envoy:1"}


def change(before: Any, after: Any, *globs: str) -> Change:
    live = LiveObject(HEAD | before)
    return object_changes.update_change(
        live, HEAD | after, object_changes.differing_paths(live, HEAD | after), ShowValues(globs)
    )


def to_strings(field_lines: list[FieldLine]) -> list[str]:
    return [line.strip().removeprefix("- ") for line in list_fields(field_lines, str)]


def lines(before: Any, after: Any, *globs: str) -> list[str]:
    return to_strings(change_lines(change(before, after, *globs)))


def pod(*containers: Any) -> Any:
    return {"spec": {"template": {"spec": {"containers": list(containers)}}}}


def env(*names: str) -> Any:
    return {"env": [{"name": name.partition("=")[0], "value": f"of {name}"} for name in names]}


def rule(resource: object, *verbs: str) -> Any:
    return {"apiGroups": [""], "resources": [str(resource)], "verbs": ["get", *verbs]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (env(*"ABCDEFG"), env("LOG_LEVEL", *"ABCDEFG"), ["+ env[LOG_LEVEL]"]),
        ({}, env("A", "B"), ["+ env[A]", "+ env[B]"]),
        (env("A", "B"), env("B=2"), ["- env[A]", "~ env[B].value"]),
        (env(*"ABC"), env(*"CAB"), ["~ env (in another order)"]),
        (env("A=1", "A=2"), env("A=1", "A=3"), ["~ env[A#2].value"]),
        (env("A=1", "A=2"), env("A=2"), ["- env[A]"]),
        ({}, env("0", "a].b"), ['+ env[name="0"]', '+ env[name="a].b"]']),
        ({"resources": {"limits": {"memory": 1}}}, {"resources": {}}, ["- resources.limits.memory"]),
        ({}, {"resources": {"limits": {"memory": 1, "cpu": 1}}}, ["+ resources.limits (cpu, memory)"]),
        ({}, {"podSelector": {}}, ["+ podSelector"]),
        ({"a": 1}, {"a": {"b": 1, "c": 2}}, ["~ a"]),
        ({"args": ["-e", "a", "-e", "b"]}, {"args": ["-v", "-e", "a", "-e", "b"]}, ["+ args[0]"]),
        ({"args": ["--a=1", "--b=1"]}, {"args": ["--c", "--a=2", "--b=1"]}, ["+ args[0]", "~ args[1]"]),
        ({"args": ["a", "b"]}, {"args": ["b", "a"]}, ["~ args (in another order)"]),
        ({"rules": [rule("a")]}, {"rules": [rule("b"), rule("a", "list")]}, ["+ rules[0]", "+ rules[1].verbs[1]"]),
        (
            {"rules": [rule(index) for index in range(12)]},
            {"rules": [rule(index) for index in range(12) if index not in (7, 10)]},
            ["- rules[7]", "- rules[10]"],
        ),
        (
            {"ports": [{"containerPort": 53, "name": "a"}]},
            {"ports": [{"containerPort": 53, "protocol": "UDP", "name": "a"}, {"containerPort": 53, "name": "b"}]},
            ["~ ports[53/TCP].name", "+ ports[53/UDP]"],
        ),
        (
            {"volumeMounts": [{"name": "v", "mountPath": "/b"}]},
            {"volumeMounts": [{"name": "v", "mountPath": "/a"}, {"name": "v", "mountPath": "/b"}]},
            ["+ volumeMounts[/a]"],
        ),
    ],
)
def test_one_edit_in_the_code_is_one_line(before: Any, after: Any, expected: list[str]) -> None:
    assert lines(before, after) == expected


def test_managed_fields_provide_the_merge_key_of_a_custom_list() -> None:
    entry = {"apiVersion": "v1", "fieldsV1": {"f:pools": {'k:{"zone":"a"}': {}}}}
    before = {"metadata": {"name": "it", "managedFields": [entry]}, "pools": [{"zone": "a", "name": "x"}]}
    after = {"pools": [{"zone": "b", "name": "x"}, {"zone": "a", "name": "y"}]}
    assert lines(before, after) == ["~ pools[a].name", "+ pools[b]"]


def test_secret_keys_and_item_names_are_not_shown() -> None:
    after = {"kind": "Secret", "data": {"CANARY": "CANARY"}, **env("CANARY")}
    assert lines({"kind": "Secret"}, after, "data.*", "env[*].*") == ["+ data", "+ env[0]"]


def test_template_generation_gets_no_line_of_its_own() -> None:
    old, new = (
        {"metadata": {"name": "it", "annotations": {object_changes.TEMPLATE_GENERATION_PATH[-1]: text}}}
        for text in "12"
    )
    assert lines(old, new | {"size": 1}) == ["+ size"]


def test_last_applied_annotation_gets_no_line_of_its_own_and_no_value() -> None:
    old, new = ({"metadata": {"name": "it", "annotations": {object_changes.LAST_APPLIED: text}}} for text in "ab")
    path = f'metadata.annotations["{object_changes.LAST_APPLIED}"]'
    assert lines(old, new | {"size": 1}, path) == ["+ size"]
    assert lines(old, new, path) == [f"~ {path}"]


@pytest.mark.parametrize(
    ("glob", "proxy", "web"),
    [
        (f"{POD}.containers[*].image", True, True),
        ("spec..containers[*].image", True, True),
        (f"{POD}.containers[0].image", True, False),
        (f"{POD}.containers[1].image", False, False),
        (f"{POD}.containers[web].image", False, True),
        ("containers[web].image", False, True),
        ("containers[*].image", True, True),
        ("containers[0].image", True, False),
    ],
)
def test_glob_never_shows_the_value_of_another_item(glob: str, proxy: bool, web: bool) -> None:
    assert lines(pod(WEB), pod(PROXY, NEWER), glob) == [
        "+ containers[proxy]" + " (image: envoy:1)" * proxy,
        "~ containers[web].image" + ": nginx:1.29 → 1.30" * web,
    ]


def test_value_shown_by_item_name_is_hashed() -> None:
    shown = ShownValue(f"{POD}.containers[0].image", "nginx:1.29", "nginx:1.30")
    assert change(pod(WEB), pod(NEWER), "containers[web].image").values == (shown,)


def test_common_paths_show_neither_settings_nor_the_environment() -> None:
    after = pod(WEB | env("image") | {"resources": {"limits": {"cpu": 1}}}) | {"data": {"image": "a"}}
    assert lines({}, after, *COMMON_PATHS) == [
        "+ data.image",
        "+ containers[web] (image: nginx:1.29, resources.limits.cpu: 1)",
    ]


def test_common_paths_show_what_a_role_grants() -> None:
    rules = [rule("secrets", "list"), rule("pods", "delete"), rule("jobs") | {"apiGroups": ["", "batch"]}]
    assert lines({"rules": [rule("pods")]}, {"rules": rules}, *COMMON_PATHS) == [
        "+ rules[0] (resources: secrets; verbs: get, list)",
        "+ rules[1].verbs[1]: delete",
        '+ rules[2] (apiGroups: "", batch; resources: jobs; verbs: get)',
    ]


def test_removed_schema_property_is_one_line() -> None:
    before = {"openAPIV3Schema": {"properties": {"old": {"type": "string"}}}}
    assert lines(before, {"openAPIV3Schema": {}}) == ["- openAPIV3Schema.properties.old (type)"]


LONG = "registry.example.com/a-long-project/{}/and-a-long-name-of-an-image"


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("nginx", "nginx:1", "nginx → nginx:1"),
        ("host:5000/a", "host:5001/a", "host:5000/a → host:5001/a"),
        ("host:5000/a:1", "host:5000/a:2", "host:5000/a:1 → 2"),
        (f"a:1@sha256:{'a' * 64}", f"a:2@sha256:{'b' * 64}", f"a:1@sha256:{'a' * 12}… → 2@sha256:{'b' * 12}…"),
        (f"a@sha256:{1:064}", f"a@sha256:{2:064}", f"a@sha256:{1:064} → sha256:{2:064}"),
        (LONG.format("a") + ":1", LONG.format("a") + ":2", "registry.example.co…ong-name-of-an-image:1 → 2"),
        (LONG.format("a"), LONG.format("b"), f"{LONG.format('a')} → {LONG.format('b')}"),
    ],
)
def test_an_image_shows_what_changes(old: str, new: str, expected: str) -> None:
    assert lines(pod(WEB | {"image": old}), pod(WEB | {"image": new}), *COMMON_PATHS) == [
        f"~ containers[web].image: {expected}"
    ]


def test_drift_lists_every_edit_of_an_atomic_list() -> None:
    live, code = {"args": ["b", "d", "mine"], "size": 1}, {"args": ["a", "b", "c", "d"], "size": 2}
    keys = change(live, code | {"size": 1}).changed_keys
    result = replace(change({}, {}), changed_keys=keys, holders=(Holder("vi", "Update", None, None, keys),))
    drift = object_changes.find_edits(LiveObject(HEAD | live), HEAD | code, lambda _path: True).to_drift(
        result, "before"
    )
    assert to_strings(drift_lines(drift)) == ["by vi (Update)", "removed args[0]", "added args[2]", "removed args[2]"]
    assert "mine" not in repr(drift)


def test_changing_a_field_of_a_removed_item_is_not_adding_the_item() -> None:
    result = replace(change({}, {}), changed_keys=("env[1].value",))
    drift = object_changes.find_edits(LiveObject(HEAD | env("A", "B")), HEAD | env("A")).to_drift(result, "before")
    assert to_strings(drift_lines(drift)) == ["changed env[B]"]


def test_name_paths_replaces_indexes_with_names() -> None:
    tree_diff = TreeDiff(LiveObject(HEAD | env("A", "B")))
    assert list(tree_diff.name_paths([("env", 1, "value"), ("env", 2)])) == [("env", "B", "value"), ("env", 2)]


@pytest.mark.slow
@pytest.mark.parametrize("item", [rule, lambda index: index % 2, lambda index: {"name": "twin", "value": index}])
@pytest.mark.parametrize("length", [40, pytest.param(2000, marks=pytest.mark.slow)])
def test_long_lists_are_compared_quickly(item: Any, length: int) -> None:
    old, started = [item(index) for index in range(length)], time.process_time()
    assert len(lines({"a": old}, {"a": [item(-1), *old]})) == 1
    assert lines({"a": old}, {"a": [item(-1 - index) for index in range(length)]})
    assert time.process_time() - started < 10


def sides(seed: int) -> Iterator[tuple[Any, Any]]:
    """Yield pairs of small trees, made of so few words that they have much in common."""
    rng = random_trees.seeded_random(seed)

    def node() -> Any:
        return random_trees.tree(rng, lambda: rng.choice(["a", "b", 1, True, None]), ["x", "y.z"], rng.choice((2, 3)))

    for _ in range(150):
        yield {"spec": node()}, {"spec": node()}
        items = [node() for _ in range(3)]
        yield {"spec": rng.choices(items, k=rng.randrange(4))}, {"spec": rng.choices(items, k=rng.randrange(4))}


@pytest.mark.slow
@random_trees.seeds
def test_each_changed_key_has_a_line(seed: int) -> None:
    for before, after in sides(seed):
        result = change(before, after)
        assert {key for edit in result.edits for key in edit.keys} == set(result.changed_keys), (before, after)


@pytest.mark.slow
@random_trees.seeds
def test_applying_the_differences_gives_the_new_tree(seed: int) -> None:
    for before, after in sides(seed):
        assert is_same_tree(_patched(before, after), after), (before, after)


def _patched(before: Any, after: Any) -> Any:
    """Apply the deepest differences first, so that old paths stay valid and a reorder sees the final items."""
    differences = list(TreeDiff(LiveObject(HEAD)).differences(Side(before), Side(after)))
    tree = json.loads(json.dumps(before))

    def patch_order(difference: Any) -> tuple[int, ...]:
        last = difference.subject.path[-1] if isinstance(difference.subject.path[-1], int) else 0
        rank = ["reorder", "change", "remove", "add"].index(difference.op)
        return -len(difference.subject.path), rank, -last if difference.op == "remove" else last

    for difference in sorted(differences, key=patch_order):
        if difference.op == "reorder":
            items = get_at_path(tree, difference.old.path)
            for wanted in difference.new.node:
                items.append(items.pop(next(index for index, item in enumerate(items) if is_same_tree(item, wanted))))
        elif difference.op == "remove":
            _remove(tree, difference, after)
        else:
            _put(tree, difference)
    return tree


def _put(tree: Any, difference: Any) -> None:
    path = (*difference.old.path, *difference.new.path[len(difference.old.path) :])
    for step, below in pairwise(path):
        tree = tree[step] if isinstance(step, int) else tree.setdefault(step, [] if isinstance(below, int) else {})
    if difference.op == "add" and isinstance(tree, list):
        tree.insert(path[-1], difference.new.node)
    else:
        tree[path[-1]] = difference.new.node


def _remove(tree: Any, difference: Any, after: Any) -> None:
    """Remove a node, and also the parents that this leaves empty, unless the new tree has them."""
    path = difference.old.path
    del get_at_path(tree, path[:-1])[path[-1]]
    while not get_at_path(tree, path := path[:-1]) and not isinstance(
        get_at_path(after, difference.new.path[: len(path)]), dict | list
    ):
        del get_at_path(tree, path[:-1])[path[-1]]
