"""Objects held against a definition, and one definition against another."""

from typing import Any

import pytest

from sluiceway.adapters.kubernetes.crd import likely_names, schema_differences, schema_violations
from sluiceway.adapters.kubernetes.objects import LiveObject
from tests.adapters.helm.kinds import custom, definition
from tests.adapters.kubernetes.random_trees import dice_of, seeds, tree

OBJECT, ANY = {"type": "object"}, {"x-kubernetes-preserve-unknown-fields": True}
KEYS = ["properties", "items", "additionalProperties", "enum", "a"]


def with_spec(schema: Any) -> LiveObject:
    crd = definition()
    crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"] = schema
    return LiveObject(crd)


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
    assert schema_violations(LiveObject({**custom(), "spec": spec}), with_spec(schema)) == found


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
    assert schema_differences(with_spec({**OBJECT, **more}), with_spec(OBJECT)) == found


@seeds
def test_any_schema_is_read(seed: int) -> None:
    dice = dice_of(seed)
    for _ in range(100):
        one, other = (tree(dice, lambda: dice.choice([None, True, False, *KEYS]), KEYS) for _ in "ab")
        assert schema_differences(with_spec(one), with_spec(other)) == schema_differences(
            with_spec(other), with_spec(one)
        )
        assert all(
            path[0] == "spec" for path in schema_violations(LiveObject({**custom(), "spec": other}), with_spec(one))
        )


@pytest.mark.parametrize("pair", ["Policy policies", "Gateway gateways", "Prometheus prometheuses", "Pod pods"])
def test_regular_plurals(pair: str) -> None:
    kind, plural = pair.split()
    assert f"{plural}.a.io" in likely_names("a.io", kind)
