import json
import time
from typing import Any

import pytest

from sluiceway.adapters.kubernetes.managed_fields import (
    ChildFinder,
    FieldSetNode,
    Ownership,
    PathElement,
    PathTranslator,
    UnreadableFields,
    managed_entries,
    parse_element,
    resolve_fields,
)
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, Float
from tests.adapters.kubectl.factories import applied, entry, live, owned_by
from tests.strategies import any_text, builds, for_all, integers, tuples_of

CANARY = "c4n4ry-v4lue"
NAME_A, NAME_B = 'k:{"name":"A"}', 'k:{"name":"B"}'


# Path elements


@pytest.mark.parametrize(
    ("element_text", "element"),
    [
        ("f:name", PathElement("f", "name")),
        ("f:", PathElement("f", "")),
        ("f:a:b", PathElement("f", "a:b")),
        ("f:app.kubernetes.io/name", PathElement("f", "app.kubernetes.io/name")),
        ("f:.", PathElement("f", ".")),
        ('k:{"containerPort":80,"protocol":"TCP"}', PathElement("k", {"containerPort": 80, "protocol": "TCP"})),
        ('k:{"protocol":"TCP","containerPort":80}', PathElement("k", {"containerPort": 80, "protocol": "TCP"})),
        ('v:"navy"', PathElement("v", "navy")),
        ("v:1", PathElement("v", 1)),
        ("v:true", PathElement("v", True)),
        ("v:null", PathElement("v", None)),
        ("v:1.5", PathElement("v", Float("1.5"))),
        ('v:{"a":[1]}', PathElement("v", {"a": [1]})),
        ('v:"a:b"', PathElement("v", "a:b")),
        ("i:3", PathElement("i", 3)),
    ],
)
def test_parses_each_kind_of_element(element_text: str, element: PathElement) -> None:
    read = parse_element(element_text)
    assert (read.kind, read.value, type(read.value)) == (element.kind, element.value, type(element.value))


@pytest.mark.parametrize(
    "element_text",
    ["", "x", "name", "x:name", "k:", "k:[1]", 'k:"a"', "k:{", "v:", "v:navy", "v:{", "i:", "i:x", "i:1.5", "v:NaN"],
)
def test_unknown_element_is_refused_without_quoting_it(element_text: str) -> None:
    with pytest.raises(UnreadableFields) as caught:
        parse_element(element_text)
    assert str(caught.value) == ""


def test_an_element_does_not_show_its_value() -> None:
    assert CANARY not in repr(parse_element(f'v:"{CANARY}"'))


# Finding a child


LIST = [{"name": "A", "value": "1"}, {"name": "B"}, {"name": "A", "value": "2"}, "x", 1, True, [1]]


@pytest.mark.parametrize(
    ("element_text", "index"),
    [
        (NAME_A, 0),
        (NAME_B, 1),
        ('k:{"value":"2","name":"A"}', 2),
        ('k:{"name":"C"}', None),
        ('k:{"name":"A","extra":null}', None),
        ('v:"x"', 3),
        ("v:1", 4),
        ("v:true", 5),
        ("v:[1]", 6),
        ('v:"1"', None),
        ("v:false", None),
        ("i:1", 1),
        ("i:6", 6),
        ("i:7", None),
        ("i:-1", None),
    ],
)
def test_finds_item_by_keys_value_or_index_respecting_types(element_text: str, index: int | None) -> None:
    child = ChildFinder(LIST).find(parse_element(element_text))
    assert (child and child[0]) == index
    assert child is None or child[1] is LIST[child[0]]  # type: ignore[index]


def test_absent_field_is_found_as_missing() -> None:
    assert ChildFinder({"a": 1}).find(parse_element("f:a")) == ("a", 1)
    assert ChildFinder({"a": 1}).find(parse_element("f:b")) == ("b", MISSING)
    assert ChildFinder([1]).find(parse_element("f:b")) == ("b", MISSING)
    assert ChildFinder({"name": "A"}).find(parse_element(NAME_A)) is None


# Resolving a field set


def paths(fields: dict[str, Any], tree: Any) -> dict[Path, tuple[bool, bool]]:
    nodes = list(resolve_fields(fields, tree))
    assert len({node.path for node in nodes}) == len(nodes)
    return {node.path: (node.is_leaf, node.is_owned) for node in nodes}


PARENT, LEAF, OWNED_PARENT = (False, False), (True, True), (False, True)
"""Pairs of ``is_leaf`` and ``is_owned``."""


def test_fields_become_paths_of_the_object() -> None:
    tree = {"spec": {"replicas": 2, "selector": {"a": "b"}}, "metadata": {"labels": {"a": "1", "b": "2"}}}
    fields: dict[str, Any] = {
        "f:metadata": {"f:labels": {".": {}, "f:a": {}}},
        "f:spec": {"f:replicas": {}, "f:selector": {}, "f:gone": {"f:deeper": {}}},
    }
    assert paths(fields, tree) == {
        ("metadata",): PARENT,
        ("metadata", "labels"): OWNED_PARENT,
        ("metadata", "labels", "a"): LEAF,
        ("spec",): PARENT,
        ("spec", "replicas"): LEAF,
        ("spec", "selector"): LEAF,
        ("spec", "gone"): PARENT,
        ("spec", "gone", "deeper"): LEAF,
    }


def test_keyed_items_become_indexes_and_removed_items_are_skipped() -> None:
    tree = {"env": [{"name": "B", "value": "1"}, {"name": "A", "value": "2"}]}
    fields: dict[str, Any] = {
        "f:env": {
            ".": {},
            NAME_A: {".": {}, "f:name": {}, "f:value": {}},
            'k:{"name":"C"}': {".": {}, "f:name": {}},
        }
    }
    assert paths(fields, tree) == {
        ("env",): OWNED_PARENT,
        ("env", 1): OWNED_PARENT,
        ("env", 1, "name"): LEAF,
        ("env", 1, "value"): LEAF,
    }


def test_ports_are_found_by_two_keys_in_any_order() -> None:
    tree = {
        "ports": [{"containerPort": 80, "protocol": "UDP"}, {"containerPort": 80, "protocol": "TCP", "hostPort": 1}]
    }
    for key in ('k:{"containerPort":80,"protocol":"TCP"}', 'k:{"protocol":"TCP","containerPort":80}'):
        assert ("ports", 1, "hostPort") in paths({"f:ports": {key: {"f:hostPort": {}}}}, tree)


def test_set_items_are_owned_separately() -> None:
    tree = {"finalizers": ["a", "b", "c"]}
    assert paths({"f:finalizers": {".": {}, 'v:"c"': {}, 'v:"gone"': {}, 'v:"a"': {}}}, tree) == {
        ("finalizers",): OWNED_PARENT,
        ("finalizers", 2): LEAF,
        ("finalizers", 0): LEAF,
    }


def test_index_element_selects_by_position() -> None:
    assert paths({"f:a": {"i:1": {"f:b": {}}}}, {"a": [{}, {"b": 1}]}) == {
        ("a",): PARENT,
        ("a", 1): PARENT,
        ("a", 1, "b"): LEAF,
    }


def test_empty_field_set_owns_nothing() -> None:
    assert paths({}, {"a": 1}) == {}
    assert paths({".": {}}, {"a": 1}) == {}


def test_duplicate_key_resolves_to_the_first_item() -> None:
    tree = {"env": [{"name": "A", "value": "1"}, {"name": "A", "value": "2"}]}
    assert paths({"f:env": {NAME_A: {"f:value": {}}}}, tree) == {
        ("env",): PARENT,
        ("env", 0): PARENT,
        ("env", 0, "value"): LEAF,
    }


@pytest.mark.parametrize("below", [None, [], "x", 1])
def test_a_node_of_another_shape_is_a_leaf(below: Any) -> None:
    assert paths({"f:a": below}, {"a": 1}) == {("a",): LEAF}


def test_unknown_element_is_refused_at_any_depth() -> None:
    with pytest.raises(UnreadableFields):
        list(resolve_fields({"f:a": {"f:b": {"x:c": {}}}}, {}))


# Entries


def test_parses_all_attributes_of_an_entry() -> None:
    entries = managed_entries(
        live(
            metadata=owned_by(
                entry("kubectl", {"f:a": {}}, subresource="scale", time="2026-11-30T12:00:00Z"), applied()
            )
        )
    )
    assert [
        (parsed.manager, parsed.operation, parsed.subresource, parsed.time, parsed.api_version) for parsed in entries
    ] == [
        ("kubectl", "Update", "scale", "2026-11-30T12:00:00Z", "v1"),
        ("kubectl", "Apply", None, None, "v1"),
    ]
    assert entries[0].fields == {"f:a": {}}
    assert CANARY not in repr(managed_entries(live(metadata=owned_by(entry("m", {f'v:"{CANARY}"': {}})))))


@pytest.mark.parametrize("managed", [None, [], {}, "x", [None, 1, "x"]])
def test_managed_fields_that_are_missing_empty_or_stripped_have_no_entries(managed: Any) -> None:
    assert managed_entries(live(metadata={"managedFields": managed})) == []
    assert managed_entries(live()) == []


@pytest.mark.parametrize("malformed", [{}, {"manager": 5, "fieldsV1": []}, {"manager": None, "fieldsV1": None}])
def test_malformed_entry_owns_nothing(malformed: dict[str, Any]) -> None:
    (parsed,) = managed_entries(live(metadata={"managedFields": [malformed]}))
    assert (parsed.manager, parsed.fields) == ("", {})


def test_is_applied_by_needs_manager_apply_and_no_subresource() -> None:
    entries = managed_entries(
        live(
            metadata=owned_by(
                applied(),
                entry("kubectl", {}),
                applied(manager="other"),
                applied(subresource="status"),
                entry("kubectl", {}, "apply"),
            )
        )
    )
    assert [parsed.is_applied_by("kubectl") for parsed in entries] == [True, False, False, False, False]


# Ownership


def ownership(fields: dict[str, Any], live_object: LiveObject) -> Ownership:
    (only,) = managed_entries(
        LiveObject({**live_object.tree, "metadata": {**live_object.metadata, **owned_by(entry("m", fields))}})
    )
    return Ownership.resolve(only, live_object)


def test_entry_owns_its_nodes_but_not_their_parents() -> None:
    live_object = live(spec={"a": {"b": 1, "c": 2}, "t": [{"key": "x"}]})
    owns = ownership({"f:spec": {"f:a": {".": {}, "f:b": {}}, "f:t": {}}}, live_object).owns
    assert owns(("spec", "a", "b"))
    assert owns(("spec", "a"))
    assert not owns(("spec", "a", "c"))
    assert not owns(("spec",))
    assert not owns(("spec", "b"))


def test_atomic_list_or_map_is_owned_with_its_content() -> None:
    live_object = live(spec={"tolerations": [{"key": "x"}], "selector": {"app": "web"}})
    owns = ownership({"f:spec": {"f:tolerations": {}, "f:selector": {}}}, live_object).owns
    for path in (("spec", "tolerations"), ("spec", "tolerations", 0, "key"), ("spec", "tolerations", 4, "new")):
        assert owns(path)
    assert owns(("spec", "selector", "app"))
    assert not owns(("spec", "other", "app"))


@pytest.mark.parametrize(
    "fields",
    [
        {"f:stringData": {"f:k": {}}},
        {"f:stringData": {".": {}, "f:k": {}}, "f:data": {"f:other": {}}},
        {"f:data": {"f:k": {}}},
    ],
)
def test_owner_of_string_data_owns_the_data(fields: dict[str, Any]) -> None:
    live_object = live("Secret", data={"k": "***", "other": "***"})
    assert ownership(fields, live_object).owns(("data", "k"))
    assert ownership(fields, live_object).owns(("data", "other")) is ("f:other" in fields.get("f:data", {}))
    assert not ownership({"f:stringData": {"f:k": {}}}, live(data={"k": "1"})).owns(("data", "k"))


def test_an_entry_that_cannot_be_read_is_refused() -> None:
    with pytest.raises(UnreadableFields):
        ownership({"f:a": {"?": {}}}, live())


# Translating paths


KEYED: dict[str, Any] = {"f:env": {NAME_A: {".": {}, "f:value": {}}, NAME_B: {".": {}}}}


def test_shifted_item_is_found_by_its_keys() -> None:
    before = {"env": [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}]}
    after = {"env": [{"name": "B", "value": "2"}, {"name": "A", "value": "3"}]}
    assert PathTranslator([KEYED], before, after).translate(("env", 0, "value")) == ("env", 1, "value")
    assert PathTranslator([KEYED], before, after).find_value(("env", 0, "value")) == "3"
    assert PathTranslator([KEYED], before, after).translate(("env", 1)) == ("env", 0)


def test_removed_item_has_no_translation() -> None:
    before = {"env": [{"name": "A", "value": "1"}, {"name": "B"}]}
    after = {"env": [{"name": "B"}]}
    assert PathTranslator([KEYED], before, after).translate(("env", 0, "value")) is None
    assert PathTranslator([KEYED], before, after).find_value(("env", 0, "value")) is MISSING


def test_list_without_keys_is_matched_by_index() -> None:
    before, after = {"a": [1, 2]}, {"a": [2]}
    assert PathTranslator([{"f:a": {}}], before, after).translate(("a", 0)) == ("a", 0)
    assert PathTranslator([{"f:a": {}}], before, after).translate(("a", 1)) is None
    assert PathTranslator([], before, after).translate(("a", 0)) == ("a", 0)


def test_items_of_a_set_are_found_by_value() -> None:
    fields: dict[str, Any] = {"f:metadata": {"f:finalizers": {'v:"a"': {}, 'v:"b"': {}}}}
    before, after = {"metadata": {"finalizers": ["a", "b"]}}, {"metadata": {"finalizers": ["b"]}}
    assert PathTranslator([fields], before, after).translate(("metadata", "finalizers", 1)) == (
        "metadata",
        "finalizers",
        0,
    )
    assert PathTranslator([fields], before, after).translate(("metadata", "finalizers", 0)) is None


def test_one_entry_of_several_is_enough_to_know_a_list() -> None:
    before = {"env": [{"name": "A"}, {"name": "B", "value": "1"}]}
    after = {"env": [{"name": "B", "value": "1"}]}
    others: dict[str, Any] = {"f:env": {NAME_B: {"f:value": {}}}}
    assert PathTranslator([{"f:env": {NAME_A: {}}}, others], before, after).translate(("env", 1, "value")) == (
        "env",
        0,
        "value",
    )


def test_lists_in_lists_are_followed() -> None:
    fields: dict[str, Any] = {
        "f:c": {'k:{"name":"web"}': {"f:ports": {'k:{"port":80,"protocol":"TCP"}': {"f:host": {}}}}}
    }
    before = {"c": [{"name": "web", "ports": [{"port": 80, "protocol": "TCP", "host": 1}]}]}
    after = {"c": [{"name": "x"}, {"name": "web", "ports": [{"port": 1}, {"port": 80, "host": 2}]}]}
    assert PathTranslator([fields], before, after).translate(("c", 0, "ports", 0, "host")) == (
        "c",
        1,
        "ports",
        1,
        "host",
    )


def test_find_value_treats_null_as_missing() -> None:
    assert PathTranslator([], {"a": {"b": 1}}, {"a": {"b": None}}).find_value(("a", "b")) is MISSING
    assert PathTranslator([], {"a": {"b": 1}}, {"a": {}}).find_value(("a", "b")) is MISSING
    assert PathTranslator([], {"a": {"b": 1}}, {}).find_value(("a", "b")) is MISSING
    assert PathTranslator([], {"a": {"b": 1}}, {"a": {"b": 0}}).find_value(("a", "b")) == 0


@for_all(lambda rng: rng.sample("ABCD", 4), lambda rng: rng.sample("ABCD", 4), integers(0, 3))
def test_keyed_item_is_found_in_any_order(before: list[str], after: list[str], index: int) -> None:
    fields: dict[str, Any] = {"f:env": {f"k:{json.dumps({'name': name})}": {"f:value": {}} for name in before}}
    trees = [{"env": [{"name": name, "value": name} for name in names]} for names in (before, after)]
    assert PathTranslator([fields], *trees).find_value(("env", index, "value")) == before[index]


@for_all(builds(lambda keys: dict.fromkeys(keys, 1), tuples_of(any_text(3), 4)))
def test_every_field_of_a_field_set_is_owned(tree: dict[str, int]) -> None:
    fields: dict[str, Any] = {f"f:{key}": {} for key in tree}
    assert list(resolve_fields(fields, tree)) == [FieldSetNode((key,), is_leaf=True, is_owned=True) for key in tree]


@pytest.mark.parametrize("count", [100, pytest.param(10_000, marks=pytest.mark.slow)])
def test_a_long_list_is_matched_in_linear_time(count: int) -> None:
    before = [{"name": str(number)} for number in range(count)]
    fields: dict[str, Any] = {f'k:{{"name":"{number}"}}': {} for number in range(count)}
    started = time.process_time()
    after = PathTranslator([fields], before, before[::2])
    places = [after.translate(node.path) for node in resolve_fields(fields, before)]
    assert places == [None if number % 2 else (number // 2,) for number in range(count)]
    assert time.process_time() - started < 5
