"""Checking custom objects against a CRD, and comparing two CRDs."""

from typing import Any

import pytest

from sluiceway.adapters.kubernetes.crd import likely_names, schema_differences, schema_violations
from sluiceway.adapters.kubernetes.objects import LiveObject
from tests.adapters.helm.kinds import custom, definition
from tests.adapters.kubernetes.random_trees import seeded_random, seeds, tree

OBJECT, ANY = {"type": "object"}, {"x-kubernetes-preserve-unknown-fields": True}
KEYS = ["properties", "items", "additionalProperties", "enum", "a"]


def with_spec(schema: Any) -> LiveObject:
    crd = definition()
    crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"] = schema
    return LiveObject(crd)


@pytest.mark.parametrize(
    ("schema", "spec", "expected"),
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
def test_schema_violations(schema: Any, spec: Any, expected: Any) -> None:
    assert schema_violations(LiveObject({**custom(), "spec": spec}), with_spec(schema)) == expected


@pytest.mark.parametrize(
    ("extra_rules", "expected"),
    [
        ({"description": "a", "nullable": False, "required": [], "properties": {}}, []),
        ({"minimum": 0}, ["spec"]),
        ({"default": False}, ["spec"]),
        ({"properties": {"a": OBJECT}}, ["spec.a"]),
    ],
)
def test_schema_differences(extra_rules: Any, expected: list[str]) -> None:
    assert schema_differences(with_spec({**OBJECT, **extra_rules}), with_spec(OBJECT)) == expected


@seeds
def test_malformed_schemas_do_not_raise(seed: int) -> None:
    rng = seeded_random(seed)
    for _ in range(100):
        first, second = (tree(rng, lambda: rng.choice([None, True, False, *KEYS]), KEYS) for _ in "ab")
        assert schema_differences(with_spec(first), with_spec(second)) == schema_differences(
            with_spec(second), with_spec(first)
        )
        assert all(
            path[0] == "spec" for path in schema_violations(LiveObject({**custom(), "spec": second}), with_spec(first))
        )


@pytest.mark.parametrize("pair", ["Policy policies", "Gateway gateways", "Prometheus prometheuses", "Pod pods"])
def test_likely_names_include_regular_plurals(pair: str) -> None:
    kind, plural = pair.split()
    assert f"{plural}.a.io" in likely_names("a.io", kind)
