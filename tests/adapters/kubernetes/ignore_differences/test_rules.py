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
from sluiceway.adapters.kubernetes.objects import LAST_APPLIED, LiveObject
from sluiceway.model.paths import Path, write_path
from tests.strategies import for_all, integers, one_of, text_of, tuples_of

WEB = LiveObject({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "namespace": "shop"}})
KEYS = text_of('ab0.-/[]"? é', 6)


@for_all(KEYS, tuples_of(one_of(KEYS, integers(0, 99)), 4), examples=60)
def test_a_path_can_be_copied_from_a_row(first: str, segments: list[str | int]) -> None:
    path = (first, *segments)
    (pattern,) = expand_path(write_path(path))
    assert [step.glob for step in pattern.steps] == list(map(str, path))
    assert pattern_covers(pattern, (*path, "below"))
    assert not pattern_covers(pattern, path[:-1])


@pytest.mark.parametrize(
    ("written", "path", "is_ignored"),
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
def test_path_coverage(written: str, path: Path, is_ignored: bool) -> None:
    assert IgnoreRules([{"kind": "Deployment", "paths": [written]}]).paths_for(WEB).covers(path) is is_ignored


@pytest.mark.parametrize("other", [{"kind": "Job"}, {"group": ""}, {"name": "we"}, {"namespace": "lab"}])
def test_entry_for_other_objects_ignores_nothing_and_gets_a_note(other: dict[str, str]) -> None:
    entry = {"kind": "Deployment", "group": "apps", "name": "w*", "namespace": "shop", "paths": ["spec"]}
    assert not IgnoreRules([entry | other]).paths_for(WEB)
    (note,) = IgnoreRules([entry, entry | other]).unmatched_notes([WEB])
    assert note.startswith("ignoreDifferences[1] (kind ")


@pytest.mark.parametrize(
    ("keys", "message"),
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
        ({"paths": ["spec.**"]}, "contains `**`"),
        ({"paths": ["metadata"]}, "covers `metadata.name`"),
        ({"paths": ["*"]}, "covers `apiVersion`"),
        ({"paths": ["metadata.uid"]}, "API server maintains"),
        ({"paths": []}, "lists no field"),
        ({"group": "apps/v1"}, "without a version"),
        ({"name": "shop/web"}, "without its namespace"),
    ],
)
def test_invalid_entry_has_exactly_one_problem(keys: dict[str, Any], message: str) -> None:
    with pytest.raises(ValidationError) as raised:
        KubectlOptions.model_validate({"ignoreDifferences": [{"kind": "Job", "paths": ["spec"], **keys}]})
    (error,) = (error for error in raised.value.errors() if error["type"] != "extra_forbidden")
    assert message in error["msg"]


FIELD_SET: dict[str, Any] = {"f:s": {"f:r": {}}}


def ignored_paths(path: str, *, secret: bool = False) -> IgnoredPaths:
    return IgnoredPaths(tuple(expand_path(path)), LiveObject({"apiVersion": "v1", "kind": "Secret"}) if secret else WEB)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "manifest", "live", "expected"),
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
def test_field_at_risk_gets_its_live_value(path: str, manifest: str, live: str, expected: str) -> None:
    assert keep_ignored(tree(manifest), tree(live), ignored_paths(path)) == tree(expected)


@pytest.mark.parametrize("path", ["data.a", "stringData.a"])
def test_secret_key_is_ignored_in_data_and_string_data(path: str) -> None:
    rewritten = keep_ignored(
        tree("stringData: {a: x, b: x}"), tree("data: {a: eQ==, b: eQ==}"), ignored_paths(path, secret=True)
    )
    assert rewritten == tree("{data: {a: eQ==}, stringData: {b: x}}")


@pytest.mark.parametrize(
    ("entry", "at_risk"),
    [
        ({"manager": "kubectl", "fieldsV1": FIELD_SET}, True),
        ({"manager": "kubectl", "subresource": "scale", "fieldsV1": FIELD_SET}, False),
        ({"manager": "other", "fieldsV1": FIELD_SET}, False),
        ({"manager": "other", "fieldsV1": {"f:s": {}}}, True),
        (
            {"manager": "old", "fieldsV1": {**FIELD_SET, "f:metadata": {"f:annotations": {f"f:{LAST_APPLIED}": {}}}}},
            True,
        ),
        ({"manager": "other", "fieldsV1": {"?": {}}}, True),
        ({}, True),
    ],
)
def test_apply_declares_only_fields_at_risk(entry: dict[str, Any], at_risk: bool) -> None:
    live = LiveObject({"metadata": {"managedFields": [entry]}, "s": {"r": 9}})
    rewritten = keep_ignored(
        tree("s: {r: 3, x: 1}"), live.tree, ignored_paths("s.r"), at_risk_in_apply(live, "kubectl")
    )
    assert rewritten == tree("s: {r: 9, x: 1}" if at_risk else "s: {x: 1}")


@pytest.mark.parametrize(
    ("before", "manifest", "expected"),
    [
        ("s: {r: 3}", "s: {x: 1}", "s: {r: 9, x: 1}"),
        ("s: {x: 1}", "s: {r: 3, x: 1}", "s: {x: 1}"),
        ("s: {x: 1}", "{}", "s: {r: 9}"),
    ],
)
def test_patch_declares_only_fields_at_risk(before: str, manifest: str, expected: str) -> None:
    ignored = ignored_paths("s.r")
    assert keep_ignored(
        tree(manifest), tree("s: {r: 9}"), ignored, at_risk_in_patch(tree(before), tree(manifest), ignored)
    ) == tree(expected)
