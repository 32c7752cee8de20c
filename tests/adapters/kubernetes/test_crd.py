"""Objects held against a definition, and one definition against another."""

from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from sluiceway.adapters.kubernetes.crd import differences, likely_names, misfits
from sluiceway.adapters.kubernetes.objects import LiveObject
from tests.adapters.helm.kinds import custom, definition

OBJECT, ANY = {"type": "object"}, {"x-kubernetes-preserve-unknown-fields": True}
KEYS = st.sampled_from(["properties", "items", "additionalProperties", "enum", "a"])
TREES = st.recursive(
    st.none() | st.booleans() | KEYS, lambda it: st.lists(it) | st.dictionaries(KEYS, it), max_leaves=8
)


def with_spec(schema: Any) -> LiveObject:
    tree = definition()
    tree["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"] = schema
    return LiveObject(tree)


@pytest.mark.parametrize(
    ("schema", "spec", "found"),
    [
        (OBJECT, {"a": 1, "b": None}, {("spec", "a"): True}),
        (ANY, {"a": {"b": 1}}, {}),
        ({**ANY, "properties": {"a": OBJECT}}, {"a": {"b": 1}}, {("spec", "a", "b"): True}),
        ({"additionalProperties": OBJECT}, {"a": {"b": 1}}, {("spec", "a", "b"): True}),
        ({"additionalProperties": True}, {"a": 1}, {}),
        ({"items": OBJECT}, [{}, {"a": 1}], {("spec", 1, "a"): True}),
        ({"x-kubernetes-embedded-resource": True}, {"kind": "A", "metadata": {"name": "a"}}, {}),
        ({"enum": ["a"]}, "b", {("spec",): False}),
    ],
)
def test_what_does_not_fit(schema: Any, spec: Any, found: Any) -> None:
    assert misfits(LiveObject({**custom(), "spec": spec}), with_spec(schema)) == found


@pytest.mark.parametrize(
    ("more", "found"),
    [
        ({"description": "a", "nullable": False, "required": [], "properties": {}}, []),
        ({"minimum": 0}, ["spec"]),
        ({"default": False}, ["spec"]),
        ({"properties": {"a": OBJECT}}, ["spec.a"]),
    ],
)
def test_where_two_definitions_differ(more: Any, found: list[str]) -> None:
    assert differences(with_spec({**OBJECT, **more}), with_spec(OBJECT)) == found


@settings(derandomize=True, max_examples=60, deadline=None)
@given(TREES, TREES)
def test_any_schema_is_read(one: Any, other: Any) -> None:
    assert differences(with_spec(one), with_spec(other)) == differences(with_spec(other), with_spec(one))
    assert all(path[0] == "spec" for path in misfits(LiveObject({**custom(), "spec": other}), with_spec(one)))


@pytest.mark.parametrize("pair", ["Policy policies", "Gateway gateways", "Prometheus prometheuses", "Pod pods"])
def test_regular_plurals(pair: str) -> None:
    kind, plural = pair.split()
    assert f"{plural}.a.io" in likely_names("a.io", kind)
