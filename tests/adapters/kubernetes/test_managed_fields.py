import json
import time
from typing import Any

import pytest

from sluiceway.adapters.kubernetes.list_items import has_keys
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
from tests.adapters.kubectl.made import applied, entry, held_by, live
from tests.strategies import any_text, between, builds, for_all, some

CANARY = "c4n4ry-v4lue"
NAME_A, NAME_B = 'k:{"name":"A"}', 'k:{"name":"B"}'


# elements


@pytest.mark.parametrize(
    ("written", "element"),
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
def test_each_kind_of_element_is_typed(written: str, element: PathElement) -> None:
    read = parse_element(written)
    assert (read.kind, read.value, type(read.value)) == (element.kind, element.value, type(element.value))


@pytest.mark.parametrize(
    "written",
    ["", "x", "name", "x:name", "k:", "k:[1]", 'k:"a"', "k:{", "v:", "v:navy", "v:{", "i:", "i:x", "i:1.5", "v:NaN"],
)
def test_an_element_of_no_known_kind_is_refused_without_its_text(written: str) -> None:
    with pytest.raises(UnreadableFields) as caught:
        parse_element(f"{written}")
    assert str(caught.value) == ""


def test_an_element_does_not_show_its_value() -> None:
    assert CANARY not in repr(parse_element(f'v:"{CANARY}"'))


# where an element is


LIST = [{"name": "A", "value": "1"}, {"name": "B"}, {"name": "A", "value": "2"}, "x", 1, True, [1]]


@pytest.mark.parametrize(
    ("written", "index"),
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
def test_an_item_of_a_list_is_found_by_its_keys_value_or_index_and_by_type(written: str, index: int | None) -> None:
    found = ChildFinder(LIST).find(parse_element(written))
    assert (found and found[0]) == index
    assert found is None or found[1] is LIST[found[0]]  # type: ignore[index]


def test_a_field_is_found_in_a_map_whether_it_is_there_or_not() -> None:
    assert ChildFinder({"a": 1}).find(parse_element("f:a")) == ("a", 1)
    assert ChildFinder({"a": 1}).find(parse_element("f:b")) == ("b", MISSING)
    assert ChildFinder([1]).find(parse_element("f:b")) == ("b", MISSING)
    assert ChildFinder({"name": "A"}).find(parse_element(NAME_A)) is None


def test_the_order_of_keys_does_not_matter_and_their_types_do() -> None:
    item = {"port": 80, "protocol": "TCP", "more": 1}
    assert has_keys(item, {"protocol": "TCP", "port": 80})
    assert not has_keys(item, {"port": "80"})
    assert not has_keys(item, {"port": True})
    assert not has_keys("text", {"port": 80})


# nodes


def paths(fields: dict[str, Any], tree: Any) -> dict[Path, tuple[bool, bool]]:
    found = list(resolve_fields(fields, tree))
    assert len({node.path for node in found}) == len(found)
    return {node.path: (node.is_leaf, node.is_owned) for node in found}


PASSED, SCALAR, NODE = (False, False), (True, True), (False, True)
"""Passed through on the way; the whole of it held; the node held, and what is below said apart."""


def test_fields_become_paths_of_the_object() -> None:
    tree = {"spec": {"replicas": 2, "selector": {"a": "b"}}, "metadata": {"labels": {"a": "1", "b": "2"}}}
    fields: dict[str, Any] = {
        "f:metadata": {"f:labels": {".": {}, "f:a": {}}},
        "f:spec": {"f:replicas": {}, "f:selector": {}, "f:gone": {"f:deeper": {}}},
    }
    assert paths(fields, tree) == {
        ("metadata",): PASSED,
        ("metadata", "labels"): NODE,
        ("metadata", "labels", "a"): SCALAR,
        ("spec",): PASSED,
        ("spec", "replicas"): SCALAR,
        ("spec", "selector"): SCALAR,
        ("spec", "gone"): PASSED,
        ("spec", "gone", "deeper"): SCALAR,
    }


def test_items_of_keyed_lists_become_indexes_and_items_that_are_gone_give_none() -> None:
    tree = {"env": [{"name": "B", "value": "1"}, {"name": "A", "value": "2"}]}
    fields: dict[str, Any] = {
        "f:env": {
            ".": {},
            NAME_A: {".": {}, "f:name": {}, "f:value": {}},
            'k:{"name":"C"}': {".": {}, "f:name": {}},
        }
    }
    assert paths(fields, tree) == {
        ("env",): NODE,
        ("env", 1): NODE,
        ("env", 1, "name"): SCALAR,
        ("env", 1, "value"): SCALAR,
    }


def test_ports_are_found_by_two_keys_in_any_order() -> None:
    tree = {
        "ports": [{"containerPort": 80, "protocol": "UDP"}, {"containerPort": 80, "protocol": "TCP", "hostPort": 1}]
    }
    for key in ('k:{"containerPort":80,"protocol":"TCP"}', 'k:{"protocol":"TCP","containerPort":80}'):
        assert ("ports", 1, "hostPort") in paths({"f:ports": {key: {"f:hostPort": {}}}}, tree)


def test_each_item_of_a_set_list_is_its_own() -> None:
    tree = {"finalizers": ["a", "b", "c"]}
    assert paths({"f:finalizers": {".": {}, 'v:"c"': {}, 'v:"gone"': {}, 'v:"a"': {}}}, tree) == {
        ("finalizers",): NODE,
        ("finalizers", 2): SCALAR,
        ("finalizers", 0): SCALAR,
    }


def test_an_index_is_an_index() -> None:
    assert paths({"f:a": {"i:1": {"f:b": {}}}}, {"a": [{}, {"b": 1}]}) == {
        ("a",): PASSED,
        ("a", 1): PASSED,
        ("a", 1, "b"): SCALAR,
    }


def test_fields_of_nothing_hold_nothing() -> None:
    assert paths({}, {"a": 1}) == {}
    assert paths({".": {}}, {"a": 1}) == {}


def test_one_name_twice_is_no_path_twice() -> None:
    tree = {"env": [{"name": "A", "value": "1"}, {"name": "A", "value": "2"}]}
    assert paths({"f:env": {NAME_A: {"f:value": {}}}}, tree) == {
        ("env",): PASSED,
        ("env", 0): PASSED,
        ("env", 0, "value"): SCALAR,
    }


@pytest.mark.parametrize("below", [None, [], "x", 1])
def test_a_node_of_another_shape_is_a_leaf(below: Any) -> None:
    assert paths({"f:a": below}, {"a": 1}) == {("a",): SCALAR}


def test_an_element_that_is_not_known_is_refused_wherever_it_stands() -> None:
    with pytest.raises(UnreadableFields):
        list(resolve_fields({"f:a": {"f:b": {"x:c": {}}}}, {}))


# entries


def test_entries_are_read_with_all_they_say() -> None:
    found = managed_entries(
        live(
            metadata=held_by(entry("kubectl", {"f:a": {}}, subresource="scale", time="2026-11-30T12:00:00Z"), applied())
        )
    )
    assert [(e.manager, e.operation, e.subresource, e.time, e.api_version) for e in found] == [
        ("kubectl", "Update", "scale", "2026-11-30T12:00:00Z", "v1"),
        ("kubectl", "Apply", None, None, "v1"),
    ]
    assert found[0].fields == {"f:a": {}}
    assert CANARY not in repr(managed_entries(live(metadata=held_by(entry("m", {f'v:"{CANARY}"': {}})))))


@pytest.mark.parametrize("managed", [None, [], {}, "x", [None, 1, "x"]])
def test_managed_fields_that_are_missing_empty_or_stripped_have_no_entries(managed: Any) -> None:
    assert managed_entries(live(metadata={"managedFields": managed})) == []
    assert managed_entries(live()) == []


@pytest.mark.parametrize("odd", [{}, {"manager": 5, "fieldsV1": []}, {"manager": None, "fieldsV1": None}])
def test_an_entry_that_says_little_holds_nothing(odd: dict[str, Any]) -> None:
    (found,) = managed_entries(live(metadata={"managedFields": [odd]}))
    assert (found.manager, found.fields) == ("", {})


def test_own_is_the_name_and_the_operation_apply() -> None:
    found = managed_entries(
        live(
            metadata=held_by(
                applied(),
                entry("kubectl", {}),
                applied(manager="other"),
                applied(subresource="status"),
                entry("kubectl", {}, "apply"),
            )
        )
    )
    assert [e.is_applied_by("kubectl") for e in found] == [True, False, False, False, False]


# what an entry holds


def held(fields: dict[str, Any], found: LiveObject) -> Ownership:
    (only,) = managed_entries(LiveObject({**found.tree, "metadata": {**found.metadata, **held_by(entry("m", fields))}}))
    return Ownership.resolve(only, found)


def test_an_entry_holds_its_nodes_and_not_what_it_passes_through() -> None:
    found = live(spec={"a": {"b": 1, "c": 2}, "t": [{"key": "x"}]})
    holds = held({"f:spec": {"f:a": {".": {}, "f:b": {}}, "f:t": {}}}, found).owns
    assert holds(("spec", "a", "b"))
    assert holds(("spec", "a"))
    assert not holds(("spec", "a", "c"))
    assert not holds(("spec",))
    assert not holds(("spec", "b"))


def test_an_atomic_list_or_map_is_held_with_all_that_is_below() -> None:
    found = live(spec={"tolerations": [{"key": "x"}], "selector": {"app": "web"}})
    holds = held({"f:spec": {"f:tolerations": {}, "f:selector": {}}}, found).owns
    for path in (("spec", "tolerations"), ("spec", "tolerations", 0, "key"), ("spec", "tolerations", 4, "new")):
        assert holds(path)
    assert holds(("spec", "selector", "app"))
    assert not holds(("spec", "other", "app"))


@pytest.mark.parametrize(
    "fields",
    [
        {"f:stringData": {"f:k": {}}},
        {"f:stringData": {".": {}, "f:k": {}}, "f:data": {"f:other": {}}},
        {"f:data": {"f:k": {}}},
    ],
)
def test_string_data_of_a_secret_holds_its_data_too(fields: dict[str, Any]) -> None:
    found = live("Secret", data={"k": "***", "other": "***"})
    assert held(fields, found).owns(("data", "k"))
    assert held(fields, found).owns(("data", "other")) is ("f:other" in fields.get("f:data", {}))
    assert not held({"f:stringData": {"f:k": {}}}, live(data={"k": "1"})).owns(("data", "k"))


def test_an_entry_that_cannot_be_read_is_refused() -> None:
    with pytest.raises(UnreadableFields):
        held({"f:a": {"?": {}}}, live())


# the same node in another tree


KEYED: dict[str, Any] = {"f:env": {NAME_A: {".": {}, "f:value": {}}, NAME_B: {".": {}}}}


def test_an_item_is_found_by_its_keys_where_its_index_shifted() -> None:
    before = {"env": [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}]}
    after = {"env": [{"name": "B", "value": "2"}, {"name": "A", "value": "3"}]}
    assert PathTranslator([KEYED], before, after).translate(("env", 0, "value")) == ("env", 1, "value")
    assert PathTranslator([KEYED], before, after).find_value(("env", 0, "value")) == "3"
    assert PathTranslator([KEYED], before, after).translate(("env", 1)) == ("env", 0)


def test_an_item_that_is_gone_is_nowhere() -> None:
    before = {"env": [{"name": "A", "value": "1"}, {"name": "B"}]}
    after = {"env": [{"name": "B"}]}
    assert PathTranslator([KEYED], before, after).translate(("env", 0, "value")) is None
    assert PathTranslator([KEYED], before, after).find_value(("env", 0, "value")) is MISSING


def test_where_no_entry_knows_the_list_the_index_counts() -> None:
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


def test_a_node_that_is_missing_or_null_is_not_stated() -> None:
    assert PathTranslator([], {"a": {"b": 1}}, {"a": {"b": None}}).find_value(("a", "b")) is MISSING
    assert PathTranslator([], {"a": {"b": 1}}, {"a": {}}).find_value(("a", "b")) is MISSING
    assert PathTranslator([], {"a": {"b": 1}}, {}).find_value(("a", "b")) is MISSING
    assert PathTranslator([], {"a": {"b": 1}}, {"a": {"b": 0}}).find_value(("a", "b")) == 0


@for_all(lambda dice: dice.sample("ABCD", 4), lambda dice: dice.sample("ABCD", 4), between(0, 3))
def test_a_keyed_item_is_itself_wherever_it_stands(before: list[str], after: list[str], index: int) -> None:
    fields: dict[str, Any] = {"f:env": {f"k:{json.dumps({'name': name})}": {"f:value": {}} for name in before}}
    trees = [{"env": [{"name": name, "value": name} for name in names]} for names in (before, after)]
    assert PathTranslator([fields], *trees).find_value(("env", index, "value")) == before[index]


@for_all(builds(lambda keys: dict.fromkeys(keys, 1), some(any_text(3), 4)))
def test_every_field_that_is_written_is_held(tree: dict[str, int]) -> None:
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
