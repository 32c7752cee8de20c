from typing import Any

import pytest
from yaml import safe_load as tree

from sluiceway.adapters.kubernetes.ignore_differences import IgnoredPaths, PathGlob, by_apply, by_patch, keep_ignored
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED
from sluiceway.adapters.kubernetes.objects import LiveObject

HOLDS: dict[str, Any] = {"f:s": {"f:r": {}}}


def fields(path: str, *, secret: bool = False) -> IgnoredPaths:
    return IgnoredPaths((PathGlob.read(path),), secret)


@pytest.mark.parametrize(
    ("path", "code", "live", "stated"),
    [
        ("s.r", "s: {r: 3, x: 1}", "s: {r: 9, x: 2, y: 2}", "s: {r: 9, x: 1}"),
        ("s.r", "s: {r: null}", "s: {r: 9}", "s: {r: 9}"),
        ("s.r", "x: 1", "s: {r: 9, y: 2}", "{x: 1, s: {r: 9}}"),
        ("s.r", "{x: 1, s: {r: 3}}", "x: 1", "x: 1"),
        ("s", "s: []", "s: [a]", "s: [a]"),
        ("s[1]", "s: [a, b, c]", "s: [x, y, z]", "s: [a, y, c]"),
        ("s[1]", "s: [a]", "s: [x, y, z]", "s: [a, y]"),
        ("s[*].r", "s: [{r: 1}, {r: 2}]", "s: [{r: 9}]", "s: [{r: 9}, {r: 2}]"),
        ("s[*].name", "s: [{name: a}]", "s: [{name: b}]", "s: [{name: b}]"),
        ("s[0].r", "s: [{name: a, r: 1}]", "s: [{name: z, r: 8}, {name: a, r: 9}]", "s: [{name: a, r: 9}]"),
        ("s[*].r", "s: [{name: new, r: 1}]", "s: [{name: old, r: 9}]", "s: [{name: new, r: 1}]"),
    ],
)
def test_a_field_at_risk_is_stated_as_it_is(path: str, code: str, live: str, stated: str) -> None:
    assert keep_ignored(tree(code), tree(live), fields(path)) == tree(stated)


@pytest.mark.parametrize("path", ["data.a", "stringData.a"])
def test_a_key_of_a_secret_is_left_however_it_is_written(path: str) -> None:
    stated = keep_ignored(tree("stringData: {a: x, b: x}"), tree("data: {a: eQ==, b: eQ==}"), fields(path, secret=True))
    assert stated == tree("{data: {a: eQ==}, stringData: {b: x}}")


@pytest.mark.parametrize(
    ("entry", "at_risk"),
    [
        ({"manager": "kubectl", "fieldsV1": HOLDS}, True),
        ({"manager": "kubectl", "subresource": "scale", "fieldsV1": HOLDS}, False),
        ({"manager": "other", "fieldsV1": HOLDS}, False),
        ({"manager": "other", "fieldsV1": {"f:s": {}}}, True),
        ({"manager": "old", "fieldsV1": {**HOLDS, "f:metadata": {"f:annotations": {f"f:{LAST_APPLIED}": {}}}}}, True),
        ({"manager": "other", "fieldsV1": {"?": {}}}, True),
        ({}, True),
    ],
)
def test_an_apply_states_only_what_it_would_lose(entry: dict[str, Any], at_risk: bool) -> None:
    live = LiveObject({"metadata": {"managedFields": [entry]}, "s": {"r": 9}})
    stated = keep_ignored(tree("s: {r: 3, x: 1}"), live.tree, fields("s.r"), by_apply(live, "kubectl"))
    assert stated == tree("s: {r: 9, x: 1}" if at_risk else "s: {x: 1}")


@pytest.mark.parametrize(
    ("before", "code", "stated"),
    [
        ("s: {r: 3}", "s: {x: 1}", "s: {r: 9, x: 1}"),
        ("s: {x: 1}", "s: {r: 3, x: 1}", "s: {x: 1}"),
        ("s: {x: 1}", "{}", "s: {r: 9}"),
    ],
)
def test_a_patch_states_only_what_it_would_lose(before: str, code: str, stated: str) -> None:
    left = fields("s.r")
    assert keep_ignored(tree(code), tree("s: {r: 9}"), left, by_patch(tree(before), tree(code), left)) == tree(stated)
