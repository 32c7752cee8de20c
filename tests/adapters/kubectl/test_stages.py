"""What objects need of their set, its pieces, and our forecast of an apply. Real servers: ``live/test_stages.py``."""

import json

import pytest

from sluiceway.adapters.kubectl.manifests.rendering import render_kustomize_output
from sluiceway.adapters.kubectl.manifests.subsets import join_manifests
from sluiceway.adapters.kubectl.stages.dependencies import Dependencies
from sluiceway.adapters.kubectl.stages.forecast import forecast_update
from sluiceway.adapters.kubectl.stages.validation import find_schema_error
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.trees import is_same_tree
from tests.strategies import for_each

RBAC = "rbac.authorization.k8s.io"
DEFINITION = "CustomResourceDefinition.apiextensions.k8s.io/gears.example.com"


def manifest(kind, name, version="v1", namespace=None, **content):
    tree = {"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": namespace}, **content}
    return render_kustomize_output(json.dumps(tree).encode(), "set").manifests[0]


def definition(scope="Namespaced", spec=None):
    versions = [{"name": "v1", "served": True, "schema": {"openAPIV3Schema": {"properties": {"spec": spec}}}}]
    spec = {"group": "example.com", "scope": scope, "names": {"kind": "Gear"}, "versions": versions}
    return manifest("CustomResourceDefinition", "gears.example.com", "apiextensions.k8s.io/v1", "stray", spec=spec)


@for_each(
    [
        (manifest("ConfigMap", "c"), "Cluster", ["Namespace/shop"]),
        (manifest("ConfigMap", "c", namespace="other"), "Cluster", []),
        (manifest("ClusterRole", "c", f"{RBAC}/v1", "shop"), "Cluster", []),
        (manifest("Gear", "g", "example.com/v1"), "Namespaced", ["Namespace/shop", DEFINITION]),
        (manifest("Gear", "g", "example.com/v1", "shop"), "Cluster", [DEFINITION]),
        (manifest("Gear", "g", "example.com/v2", "other"), "Namespaced", []),
        (manifest("Pod", "p", spec={"serviceAccountName": "a"}), "", ["Namespace/shop", "ServiceAccount/shop/a"]),
        (manifest("Pod", "p", namespace="other", spec={"serviceAccountName": "a"}), "", []),
        (
            manifest("RoleBinding", "b", f"{RBAC}/v1", "x", roleRef={"kind": "Role", "name": "r"}),
            "",
            [f"Role.{RBAC}/x/r"],
        ),
    ]
)
def test_dependencies_of_an_object_within_its_set_are_found(subject, scope, needed):
    others = [manifest("Namespace", "shop"), manifest("ServiceAccount", "a"), manifest("Role", "r", f"{RBAC}/v1", "x")]
    assert list(Dependencies([subject, definition(scope), *others], "shop").required_by(subject)) == needed


def test_reordered_manifests_keep_their_text():
    texts = [
        f"apiVersion: v1 # why\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata:\n  k: |+\n    x\n\n" for name in "ab"
    ]
    content = f"# nothing\n---\n{texts[0]}--- # next\n{texts[1]}".encode()
    manifests = render_kustomize_output(content, "set").manifests
    assert [each.text for each in manifests] == texts
    assert [each.text for each in render_kustomize_output(join_manifests(manifests[::-1]), "set").manifests] == texts[
        ::-1
    ]


KEEPS_UNKNOWN = {"x-kubernetes-preserve-unknown-fields": True, "additionalProperties": None}
SET = {"x-kubernetes-list-type": "set"}


@pytest.mark.parametrize(
    ("schema", "live", "field_sets", "declared", "after"),
    [
        ({}, {"a": 1, "b": 2}, ({"f:a": {}}, {"f:b": {}}), {"c": 3}, {"b": 2, "c": 3}),
        ({}, {"a": 1}, ({"f:a": {}}, {"f:a": {}}), {"c": 3}, {"a": 1, "c": 3}),
        ({}, {"a": {"b": 1}}, ({"f:a": {"f:b": {}}}, {".": {}}), {"c": 1.0}, {"c": 1}),
        ({"properties": {"a": {"default": 5}}}, {"a": 1}, ({"f:a": {}}, {".": {}}), {}, {"a": 5}),
        ({"x-kubernetes-map-type": "atomic"}, {"a": 1}, ({}, {}), {"c": 3}, {"c": 3}),
        (
            {"additionalProperties": False, "properties": {"c": {}}},
            {"a": 1},
            ({".": {}}, {"f:a": {}}),
            {"c": 3},
            {"c": 3},
        ),
        ({}, [1, 2], ({}, {}), [3], [3]),
        (SET, [1, 2, 3], ({"v:1": {}, "v:3": {}}, {"v:2": {}}), [1, 4], [1, 2, 4]),
        ({"properties": {"a": {"default": 5}}}, {"a": 1}, ({"f:a": {}}, {".": {}}), {"a": None}, {"a": 5}),
        (KEEPS_UNKNOWN, {"a": {"b": 1}}, ({".": {}}, {".": {}}), {"a": {"b": None}}, {"a": {"b": None}}),
    ],
    ids=[
        "another owner's stays",
        "shared stays",
        "emptied goes",
        "a default",
        "an atomic map",
        "undeclared goes",
        "an atomic list",
        "a set",
        "null becomes the default",
        "an undeclared null stays",
    ],
)
def test_forecast_predicts_the_applied_spec(schema, live, field_sets, declared, after):
    entries = [
        {"manager": manager, "operation": "Apply", "fieldsV1": {"f:spec": fields}}
        for manager, fields in zip(("kubectl", "operator"), field_sets, strict=True)
    ]
    gear = manifest("Gear", "g", "example.com/v1", spec=declared)
    before = LiveObject({**gear.tree, "metadata": {"name": "g", "managedFields": entries}, "spec": live})

    assert is_same_tree(
        forecast_update(
            gear, before, LiveObject(definition(spec={"additionalProperties": True, **schema}).tree), "kubectl"
        ).tree["spec"],
        after,
    )


@for_each(
    [
        ({"a": 1}, {"a": 2.0, "gone": 1}, "None", None),
        ({"c": 1}, {}, "None", "has the field spec.c"),
        ({"a": True}, {}, "None", "a different type in spec.a"),
        ({"a": None, "b": None}, {"a": 1}, "None", "sets spec.a to null"),
        ({"b": 1}, {}, "None", "would lose spec.b"),
        ({"a": 1}, {"a": "1"}, "None", "spec.a in the cluster with the old type"),
        ({"b": 1}, {"a": "1"}, "Webhook", "last written as example.com/v0"),
    ]
)
def test_schema_errors_that_staging_cannot_fix_are_reported(declared, live, strategy, message):
    kind = definition(spec={"properties": {"a": {"type": "integer"}, "b": {}}}).tree
    (stored,) = definition(spec={"properties": {"a": {}}}).tree["spec"]["versions"]
    kind["spec"]["versions"].append({**stored, "name": "v2", "storage": True})
    kind["spec"]["conversion"] = {"strategy": strategy}
    live_object = LiveObject({"metadata": {"managedFields": [{"apiVersion": "example.com/v0"}]}, "spec": live})

    reason = find_schema_error(manifest("Gear", "g", "example.com/v1", spec=declared), live_object, LiveObject(kind))

    assert message in reason.what if message else reason is None
