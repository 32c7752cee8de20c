"""The changes of a row, from the release and the render."""

from collections.abc import Callable
from typing import Any

from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.comparison import compare, to_changes
from sluiceway.model.changes import Change, ShownValue
from tests.adapters.helm import builders
from tests.adapters.helm.builders import Tree, combine_cases, config, hook, with_keep_policy
from tests.strategies import for_each

CANARY = "c4n4ry-v4lue"


def row(
    before: list[Tree], after: list[Tree], shows: Callable[[str], bool] = lambda _path: False
) -> tuple[Change, ...]:
    sides = [manifests.parse_manifests(builders.manifest(*trees), "shop") for trees in (before, after)]
    return to_changes(compare(*sides), shows, lambda _named: None)


def lines(changes: tuple[Change, ...]) -> list[str]:
    return [" ".join([change.tracking or change.op, change.address, *change.changed_keys]) for change in changes]


OLD, NEW = config("a", k="one", same="s"), config("a", k="two", same="s")


@for_each(
    [
        ([], [NEW], "create ConfigMap/shop/a"),
        ([OLD], [], "delete ConfigMap/shop/a"),
        ([OLD], [NEW], "update ConfigMap/shop/a data.k"),
        ([hook(OLD)], [], "forget ConfigMap/shop/a"),
        ([with_keep_policy(OLD)], [], "forget ConfigMap/shop/a"),
    ]
)
def test_difference_gives_one_change(before: list[Tree], after: list[Tree], line: str) -> None:
    assert lines(row(before, after)) == [line]


def test_equal_sides_give_no_changes() -> None:
    assert row([OLD, hook(config("b"))], [OLD, hook(config("b"))]) == ()


@for_each(
    [
        ({"b": {"c": 1, "d": 2}}, {}, "spec.b"),
        ({"b": {"c": 1, "d": 2}}, {"b": 1}, "spec.b"),
        ({"b": [{"c": 1, "d": 2}]}, {}, "spec.b"),
        ({"b": [{"c": 1, "d": 2}]}, {"b": []}, "spec.b[0]"),
        ({"b": [None]}, {"b": [{"c": 1, "d": 2}]}, "spec.b[0]"),
        ({}, {"b": [{"c": 1, "d": 2}, 3]}, "spec.b[0] spec.b[1]"),
        ({}, {"b": {"c": 1, "d": 2}}, "spec.b.c spec.b.d"),
        ({"b": [{"c": 1, "d": 2}]}, {"b": [{"c": 2, "d": 3}]}, "spec.b[0].c spec.b[0].d"),
    ]
)
def test_removal_and_new_item_are_one_path_but_new_map_lists_its_leaves(before, after, paths) -> None:
    sides = ([builders.kube_object(spec={"a": 1, **side})] for side in (before, after))
    assert lines(row(*sides)) == [f"update ConfigMap/shop/a {paths}"]


# kinds of the cluster


CRD = builders.kube_object(
    "CustomResourceDefinition",
    "widgets.example.com",
    "apiextensions.k8s.io/v1",
    spec={"group": "example.com", "scope": "Cluster", "names": {"kind": "Widget"}},
)


def widget(value: str, name: str = "x") -> Tree:
    return builders.kube_object("Widget", name, "example.com/v1", spec={"a": value})


def test_cluster_scoped_custom_object_has_no_namespace() -> None:
    changes = row([CRD, widget("1")], [CRD, widget("2")])
    assert lines(changes) == ["update Widget.example.com/x spec.a"]


@for_each(combine_cases([([], [CRD]), ([CRD], [])], zip(["1", "2"])))
def test_adding_or_dropping_a_crd_keeps_the_address_of_its_object(
    before: list[Tree], after: list[Tree], value: str
) -> None:
    changes = row([*before, widget("1")], [*after, widget(value)])
    of_widget = [line for line in lines(changes) if "Widget.example.com" in line]
    assert of_widget == (["update Widget.example.com/x spec.a"] if value == "2" else [])


def test_namespaced_custom_object_keeps_its_namespace() -> None:
    crd = {**CRD, "spec": {**CRD["spec"], "scope": "Namespaced"}}
    changes = row([crd, widget("1")], [crd, widget("2")])
    assert lines(changes) == ["update Widget.example.com/shop/x spec.a"]


# a hook and a plain object of one name


HOOKS = [(OLD, NEW, OLD, OLD), (OLD, OLD, OLD, NEW), (OLD, NEW, OLD, NEW)]


@for_each(combine_cases(HOOKS, zip(["plain", "hook"])))
def test_change_of_hook_or_plain_object_with_same_name_is_shown(
    plain: Tree, new_plain: Tree, of_hook: Tree, new_hook: Tree, first: str
) -> None:
    before, after = [plain, hook(of_hook)], [new_plain, hook(new_hook)]
    if first == "hook":
        before, after = before[::-1], after[::-1]
    assert lines(row(before, after)) == ["update ConfigMap/shop/a data.k"]


def test_paths_of_hook_and_plain_object_with_same_name_are_merged() -> None:
    before = [config("a", k="1", l="1"), hook(config("a", k="1", l="1"))]
    after = [config("a", k="2", l="1"), hook(config("a", k="1", l="2"))]
    assert lines(row(before, after)) == ["update ConfigMap/shop/a data.k data.l"]
    assert lines(row(before[::-1], after[::-1])) == ["update ConfigMap/shop/a data.k data.l"]


@for_each(
    [
        ([hook(OLD)], [OLD, hook(OLD)], "create"),
        ([OLD], [OLD, hook(OLD)], "create"),
        ([OLD, hook(OLD)], [hook(OLD)], "delete"),
        ([OLD, hook(OLD)], [OLD], "forget"),
        ([OLD, hook(OLD)], [], "delete"),
        ([], [OLD, hook(OLD)], "create"),
        ([hook(OLD), OLD], [], "delete"),
    ]
)
def test_adding_or_dropping_one_of_two_objects_with_same_name_is_shown(
    before: list[Tree], after: list[Tree], op: str
) -> None:
    assert lines(row(before, after)) == [f"{op} ConfigMap/shop/a"]


# nulls


@for_each(["annotations", "labels"])
def test_null_in_a_string_map_is_a_change(key: str) -> None:
    texts: list[dict[str, Any]] = [{key: {"x": "1"}}, {key: {"x": "1", "y": None}}]
    plain, null = (builders.kube_object(**text) for text in texts)
    assert lines(row([plain], [null])) == [f"update ConfigMap/shop/a metadata.{key}.y"]
    assert lines(row([null], [plain])) == [f"update ConfigMap/shop/a metadata.{key}.y"]
    assert lines(row([null], [null])) == []


@for_each([({}, {"k": None}), ({"k": None}, {"k": ""}), ({"k": ""}, {"k": None})])
def test_a_null_in_data_is_shown(before: Tree, after: Tree) -> None:
    (line,) = lines(row([config("a", x="1", **before)], [config("a", x="1", **after)]))
    assert line == "update ConfigMap/shop/a data.k"


def test_other_nulls_are_ignored() -> None:
    before, after = builders.kube_object(spec={"a": 1}), builders.kube_object(spec={"a": 1, "b": None, "data": None})
    changes = row([before], [after])
    assert lines(changes) == []


# values


def values(before: Tree, after: Tree, shows: Callable[[str], bool]) -> tuple[ShownValue, ...]:
    (change,) = row([before], [after], shows)
    return change.values


def test_values_that_are_asked_for_are_shown() -> None:
    before, after = config("a", k="1", l="1", m="1"), config("a", k="2", l="2", m="2")
    shown = values(before, after, shows=lambda path: path != "data.m")
    assert shown == (ShownValue("data.k", "1", "2"), ShownValue("data.l", "1", "2"))


def test_no_value_is_shown_that_is_not_asked_for() -> None:
    before, after = config("a", k=CANARY), config("a", k=f"{CANARY}2")
    changes = row([before], [after])
    assert CANARY not in repr(changes)


SECRETS = [
    (
        builders.kube_object("Secret", stringData={"k": CANARY}),
        builders.kube_object("Secret", stringData={"k": "other"}),
    ),
    (builders.kube_object("Secret", data={"k": "QUFBQQ=="}), builders.kube_object("Secret", data={"k": "QkJCQg=="})),
    (builders.kube_object("Secret", data={"k": "QUFBQQ=="}), builders.kube_object("Secret", stringData={CANARY: "x"})),
    (builders.kube_object("Secret", data={"k": 1234}), builders.kube_object("Secret", data={"k": 5678})),
    (builders.kube_object("Secret", stringData={"k": "1234"}), builders.kube_object("Secret", stringData={"k": 1234})),
    (builders.kube_object("Secret", data={"k": "QUFBQQ=="}), builders.kube_object("Secret", data={"k": "QUFB QQ=="})),
    (builders.kube_object("Secret", data={"k": None}), builders.kube_object("Secret", data={})),
]


@for_each(SECRETS)
def test_secret_path_ends_at_data_and_shows_no_value(before: Tree, after: Tree) -> None:
    changes = row([before], [after], shows=lambda _path: True)
    assert lines(changes) == ["update Secret/shop/a data"]
    assert changes[0].values == ()
    assert CANARY not in repr(changes)
    assert "QUFB" not in repr(changes)


def test_moving_data_to_string_data_is_not_a_change() -> None:
    changes = row([SECRETS[1][0]], [builders.kube_object("Secret", stringData={"k": "AAAA"})])
    assert lines(changes) == []


def test_secret_kind_of_another_group_is_an_ordinary_object() -> None:
    before, after = (builders.kube_object("Secret", api_version="example.com/v1", data={"k": it}) for it in "ab")
    shown: Any = row([before], [after], shows=lambda _path: True)[0]
    assert shown.changed_keys == ("data.k",)
    assert shown.values == (ShownValue("data.k", "a", "b"),)
