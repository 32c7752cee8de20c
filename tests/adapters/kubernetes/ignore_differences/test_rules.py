from typing import Any

import pytest
from pydantic import ValidationError
from yaml import safe_load as tree

from sluiceway.adapters.kubectl.options import KubectlOptions
from sluiceway.adapters.kubernetes.ignore_differences.live_values import (
    at_risk_in_apply,
    at_risk_in_patch,
    keep_ignored,
)
from sluiceway.adapters.kubernetes.ignore_differences.paths import IgnoredPaths, expand_path, pattern_covers
from sluiceway.adapters.kubernetes.ignore_differences.rules import IgnoreRules
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.paths import Path, write_path
from tests.strategies import between, for_all, one_of, some, text_of

WEB = LiveObject({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "namespace": "shop"}})
KEYS = text_of('ab0.-/[]"? é', 6)


@for_all(KEYS, some(one_of(KEYS, between(0, 99)), 4), examples=60)
def test_a_path_can_be_copied_from_a_row(first: str, rest: list[str | int]) -> None:
    path = (first, *rest)
    (pattern,) = expand_path(write_path(path))
    assert [step.glob for step in pattern.steps] == list(map(str, path))
    assert pattern_covers(pattern, (*path, "below"))
    assert not pattern_covers(pattern, path[:-1])


@pytest.mark.parametrize(
    ("written", "path", "left"),
    [
        ("a[*].b", ("a", 3, "b"), True),
        ("a[1].b", ("a", 3, "b"), False),
        ("a[*]", ("a",), True),
        ("a.*.c", ("a", "b", "b", "c"), False),
        ("spec.replica", ("spec", "replicas"), False),
        ('metadata.annotations["x.io/*"]', ("metadata", "annotations", "x.io/a.b"), True),
        ("metadata.annotations", ("metadata", "annotations", "helm.sh/resource-policy"), False),
    ],
)
def test_what_a_path_covers(written: str, path: Path, left: bool) -> None:
    assert IgnoreRules([{"kind": "Deployment", "paths": [written]}]).paths_for(WEB).covers(path) is left


@pytest.mark.parametrize("other", [{"kind": "Job"}, {"group": ""}, {"name": "we"}, {"namespace": "lab"}])
def test_an_entry_about_other_objects_leaves_nothing_and_is_noted(other: dict[str, str]) -> None:
    entry = {"kind": "Deployment", "group": "apps", "name": "w*", "namespace": "shop", "paths": ["spec"]}
    assert not IgnoreRules([entry | other]).paths_for(WEB)
    (note,) = IgnoreRules([entry, entry | other]).unmatched_notes([WEB])
    assert note.startswith("ignoreDifferences[1] (kind ")


@pytest.mark.parametrize(
    ("keys", "said"),
    [
        ({"jsonPointers": ["/spec/replicas"]}, "is a key of Argo CD"),
        ({"paths": ["/webhooks/0/a~1b"]}, 'write `webhooks[0]["a/b"]`'),
        ({"paths": [".webhooks[]?.a"]}, "as a row prints it"),
        ({"paths": [""]}, "as a row prints it"),
        ({"paths": ["webhooks.0.a"]}, "`[0]`"),
        ({"paths": ["metadata.labels.a.io/b"]}, 'write `metadata.labels["a.io/b"]`'),
        ({"paths": ["spec..a..b"]}, "twice"),
        ({"paths": ["metadata..name"]}, "covers `metadata.name`"),
        ({"kind": "Secret", "paths": ["data.ca.crt"]}, 'write `data["ca.crt"]`'),
        ({"paths": ["spec.**"]}, "holds `**`"),
        ({"paths": ["metadata"]}, "covers `metadata.name`"),
        ({"paths": ["*"]}, "covers `apiVersion`"),
        ({"paths": ["metadata.uid"]}, "keeps for itself"),
        ({"paths": []}, "lists no field"),
        ({"group": "apps/v1"}, "without a version"),
        ({"name": "shop/web"}, "without its namespace"),
    ],
)
def test_a_wrong_entry_has_one_problem(keys: dict[str, Any], said: str) -> None:
    with pytest.raises(ValidationError) as raised:
        KubectlOptions.model_validate({"ignoreDifferences": [{"kind": "Job", "paths": ["spec"], **keys}]})
    (error,) = (error for error in raised.value.errors() if error["type"] != "extra_forbidden")
    assert said in error["msg"]


HOLDS: dict[str, Any] = {"f:s": {"f:r": {}}}


def fields(path: str, *, secret: bool = False) -> IgnoredPaths:
    return IgnoredPaths(tuple(expand_path(path)), LiveObject({"apiVersion": "v1", "kind": "Secret"}) if secret else WEB)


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
        (
            "s[a].r",
            "s: [{name: z, r: 1}, {name: a, r: 1}]",
            "s: [{name: a, r: 9}]",
            "s: [{name: z, r: 1}, {name: a, r: 9}]",
        ),
        ("s[a].r", "s: [{name: a, r: 1}]", "s: [{name: z, r: 9}]", "s: [{name: a, r: 1}]"),
        (
            "s[a*].r",
            "s: [{name: ab, r: 1}, {name: b}]",
            "s: [{name: b, r: 8}, {name: ab, r: 9}]",
            "s: [{name: ab, r: 9}, {name: b}]",
        ),
        ("s[z]", "s: [{name: a}]", "s: [{name: z}, {name: a}]", "s: [{name: z}, {name: a}]"),
        ("s[z]", "x: 1", "s: [{name: z}, {name: a}]", "{x: 1, s: [{name: z}]}"),
        ("s[z]", "s: [{name: z}, {name: a}]", "s: [{name: a}]", "s: [{name: a}]"),
        ("s[z]", "{x: 1, s: [{name: z}]}", "x: 1", "x: 1"),
        ("s[1.2].r", "s: [{ip: '1.2', r: 1}]", "s: [{ip: '3', r: 8}, {ip: '1.2', r: 9}]", "s: [{ip: '1.2', r: 9}]"),
        ("s..r", "s: {a: [{r: 1, x: 1}], b: []}", "s: {a: [{r: 9, x: 2}], c: {d: 1}}", "s: {a: [{r: 9, x: 1}], b: []}"),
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
    stated = keep_ignored(tree("s: {r: 3, x: 1}"), live.tree, fields("s.r"), at_risk_in_apply(live, "kubectl"))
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
    assert keep_ignored(tree(code), tree("s: {r: 9}"), left, at_risk_in_patch(tree(before), tree(code), left)) == tree(
        stated
    )
