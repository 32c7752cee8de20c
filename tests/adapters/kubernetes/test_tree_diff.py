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


def said(found: list[FieldLine]) -> list[str]:
    return [line.strip().removeprefix("- ") for line in list_fields(found, str)]


def lines(before: Any, after: Any, *globs: str) -> list[str]:
    return said(change_lines(change(before, after, *globs)))


def pod(*containers: Any) -> Any:
    return {"spec": {"template": {"spec": {"containers": list(containers)}}}}


def env(*names: str) -> Any:
    return {"env": [{"name": name.partition("=")[0], "value": f"of {name}"} for name in names]}


def rule(resource: object, *verbs: str) -> Any:
    return {"apiGroups": [""], "resources": [str(resource)], "verbs": ["get", *verbs]}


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
            {"rules": [rule(at) for at in range(12)]},
            {"rules": [rule(at) for at in range(12) if at not in (7, 10)]},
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
def test_one_change_of_a_person_is_one_line(before: Any, after: Any, expected: list[str]) -> None:
    assert lines(before, after) == expected


def test_the_managed_fields_tell_the_key_of_a_custom_list() -> None:
    entry = {"apiVersion": "v1", "fieldsV1": {"f:pools": {'k:{"zone":"a"}': {}}}}
    before = {"metadata": {"name": "it", "managedFields": [entry]}, "pools": [{"zone": "a", "name": "x"}]}
    after = {"pools": [{"zone": "b", "name": "x"}, {"zone": "a", "name": "y"}]}
    assert lines(before, after) == ["~ pools[a].name", "+ pools[b]"]


def test_nothing_of_a_secret_is_named() -> None:
    after = {"kind": "Secret", "data": {"CANARY": "CANARY"}, **env("CANARY")}
    assert lines({"kind": "Secret"}, after, "data.*", "env[*].*") == ["+ data", "+ env[0]"]


def test_the_count_of_templates_is_no_second_line() -> None:
    old, new = (
        {"metadata": {"name": "it", "annotations": {object_changes.TEMPLATE_GENERATION_PATH[-1]: text}}}
        for text in "12"
    )
    assert lines(old, new | {"size": 1}) == ["+ size"]


def test_the_copy_of_an_object_is_no_second_line_and_never_shown() -> None:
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
def test_a_glob_lets_out_no_neighbour(glob: str, proxy: bool, web: bool) -> None:
    assert lines(pod(WEB), pod(PROXY, NEWER), glob) == [
        "+ containers[proxy]" + " (image: envoy:1)" * proxy,
        "~ containers[web].image" + ": nginx:1.29 → 1.30" * web,
    ]


def test_what_a_name_lets_out_is_among_the_values_that_are_hashed() -> None:
    shown = ShownValue(f"{POD}.containers[0].image", "nginx:1.29", "nginx:1.30")
    assert change(pod(WEB), pod(NEWER), "containers[web].image").values == (shown,)


def test_the_usual_list_shows_neither_settings_nor_the_environment() -> None:
    after = pod(WEB | env("image") | {"resources": {"limits": {"cpu": 1}}}) | {"data": {"image": "a"}}
    assert lines({}, after, *COMMON_PATHS) == [
        "+ data.image",
        "+ containers[web] (image: nginx:1.29, resources.limits.cpu: 1)",
    ]


def test_the_usual_list_shows_what_a_role_grants() -> None:
    rules = [rule("secrets", "list"), rule("pods", "delete"), rule("jobs") | {"apiGroups": ["", "batch"]}]
    assert lines({"rules": [rule("pods")]}, {"rules": rules}, *COMMON_PATHS) == [
        "+ rules[0] (resources: secrets; verbs: get, list)",
        "+ rules[1].verbs[1]: delete",
        '+ rules[2] (apiGroups: "", batch; resources: jobs; verbs: get)',
    ]


def test_a_field_of_a_schema_goes_as_a_whole() -> None:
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


def test_drift_says_all_that_was_done_to_a_list_outside_the_code() -> None:
    live, code = {"args": ["b", "d", "mine"], "size": 1}, {"args": ["a", "b", "c", "d"], "size": 2}
    keys = change(live, code | {"size": 1}).changed_keys
    found = replace(change({}, {}), changed_keys=keys, holders=(Holder("vi", "Update", None, None, keys),))
    drift = object_changes.find_edits(LiveObject(HEAD | live), HEAD | code, lambda _path: True).to_drift(
        found, "before"
    )
    assert said(drift_lines(drift)) == ["by vi (Update)", "removed args[0]", "added args[2]", "removed args[2]"]
    assert "mine" not in repr(drift)


def test_who_changed_a_field_of_an_item_that_the_code_drops_did_not_add_it() -> None:
    found = replace(change({}, {}), changed_keys=("env[1].value",))
    drift = object_changes.find_edits(LiveObject(HEAD | env("A", "B")), HEAD | env("A")).to_drift(found, "before")
    assert said(drift_lines(drift)) == ["changed env[B]"]


def test_a_path_of_the_live_object_gets_its_names() -> None:
    walk = TreeDiff(LiveObject(HEAD | env("A", "B")))
    assert list(walk.name_paths([("env", 1, "value"), ("env", 2)])) == [("env", "B", "value"), ("env", 2)]


@pytest.mark.parametrize("item", [rule, lambda at: at % 2, lambda at: {"name": "twin", "value": at}])
@pytest.mark.parametrize("length", [40, pytest.param(2000, marks=pytest.mark.slow)])
def test_long_lists_take_no_long_time(item: Any, length: int) -> None:
    old, started = [item(at) for at in range(length)], time.process_time()
    assert len(lines({"a": old}, {"a": [item(-1), *old]})) == 1
    assert lines({"a": old}, {"a": [item(-1 - at) for at in range(length)]})
    assert time.process_time() - started < 10


def sides(seed: int) -> Iterator[tuple[Any, Any]]:
    """Yield pairs of small trees, made of so few words that they have much in common."""
    dice = random_trees.dice_of(seed)

    def node() -> Any:
        return random_trees.tree(
            dice, lambda: dice.choice(["a", "b", 1, True, None]), ["x", "y.z"], dice.choice((2, 3))
        )

    for _ in range(150):
        yield {"spec": node()}, {"spec": node()}
        items = [node() for _ in range(3)]
        yield {"spec": dice.choices(items, k=dice.randrange(4))}, {"spec": dice.choices(items, k=dice.randrange(4))}


@random_trees.seeds
def test_each_changed_key_has_a_line(seed: int) -> None:
    for before, after in sides(seed):
        found = change(before, after)
        assert {key for edit in found.edits for key in edit.keys} == set(found.changed_keys), (before, after)


@random_trees.seeds
def test_the_lines_make_the_new_side_of_the_old_one(seed: int) -> None:
    for before, after in sides(seed):
        assert is_same_tree(_patched(before, after), after), (before, after)


def _patched(before: Any, after: Any) -> Any:
    """Deep ones first, so that the old paths hold; a list in another order must have the right items by then."""
    found = list(TreeDiff(LiveObject(HEAD)).differences(Side(before), Side(after)))
    tree = json.loads(json.dumps(before))

    def turn(one: Any) -> tuple[int, ...]:
        last = one.subject.path[-1] if isinstance(one.subject.path[-1], int) else 0
        rank = ["reorder", "change", "remove", "add"].index(one.op)
        return -len(one.subject.path), rank, -last if one.op == "remove" else last

    for one in sorted(found, key=turn):
        if one.op == "reorder":
            items = get_at_path(tree, one.old.path)
            for wanted in one.new.node:
                items.append(items.pop(next(at for at, item in enumerate(items) if is_same_tree(item, wanted))))
        elif one.op == "remove":
            _remove(tree, one, after)
        else:
            _put(tree, one)
    return tree


def _put(tree: Any, one: Any) -> None:
    path = (*one.old.path, *one.new.path[len(one.old.path) :])
    for step, below in pairwise(path):
        tree = tree[step] if isinstance(step, int) else tree.setdefault(step, [] if isinstance(below, int) else {})
    if one.op == "add" and isinstance(tree, list):
        tree.insert(path[-1], one.new.node)
    else:
        tree[path[-1]] = one.new.node


def _remove(tree: Any, one: Any, after: Any) -> None:
    """The only leaf of a subtree stands for the subtree: what it leaves empty goes too, unless the new side has it."""
    path = one.old.path
    del get_at_path(tree, path[:-1])[path[-1]]
    while not get_at_path(tree, path := path[:-1]) and not isinstance(
        get_at_path(after, one.new.path[: len(path)]), dict | list
    ):
        del get_at_path(tree, path[:-1])[path[-1]]
