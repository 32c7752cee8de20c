"""``migrations.json``: objects applied client-side on real 1.34 and 1.37 servers, and what became of them.

``before`` is the live object, ``manifest`` what was then applied server-side, ``merged`` the dry run of it, ``probe``
the manifest alone under another name, and ``after`` the object that the apply left.
"""

import json
import time
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.kubectl.client_side.migration import (
    Migration,
    find_last_applied_paths,
    find_migration,
    predict_migrated_tree,
)
from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubernetes.goscalars import JSON
from sluiceway.adapters.kubernetes.managed_fields import UnreadableFields
from sluiceway.adapters.kubernetes.object_changes import LAST_APPLIED_PATH, without_server_fields
from sluiceway.adapters.kubernetes.objects import LAST_APPLIED, LiveObject
from sluiceway.model.trees import MISSING, changed_paths
from tests.adapters.kubectl.factories import OWN_MANAGER, applied, entry, live, manifest, owned_by

CANARY = "c4n4ry-v4lue"
RECORDED: dict[str, list[dict[str, Any]]] = JSON.decode((Path(__file__).parent / "migrations.json").read_text())
CASES = [
    pytest.param(case, id=f"{minor}-{case['before']['kind']}") for minor, cases in RECORDED.items() for case in cases
]
CLIENT_SIDE = "kubectl-client-side-apply"


def of_tree(tree: dict[str, Any]) -> Manifest:
    metadata = tree["metadata"]
    return Manifest(tree["apiVersion"], tree["kind"], None, metadata["name"], "a.yaml", 1, tree)


def recorded(case: dict[str, Any]) -> Migration:
    found = find_migration(LiveObject(case["before"]), of_tree(case["manifest"]), OWN_MANAGER)
    assert found is not None
    return found


WRITTEN_SINCE = {
    LAST_APPLIED_PATH,  # kubectl writes it anew; its own diff shows that
    ("metadata", "annotations", "deployment.kubernetes.io/revision"),  # a controller counts
}


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES)
def test_predicted_migration_matches_the_recorded_result(case: dict[str, Any]) -> None:
    found = recorded(case)
    if found.live.is_secret:
        found = found.restricted_to(find_last_applied_paths(found) | {LAST_APPLIED_PATH})
        left = predict_migrated_tree(found, case["before"], MISSING)
    else:
        left = predict_migrated_tree(found, case["merged"], case["probe"])
    assert set(changed_paths(without_server_fields(case["after"]), without_server_fields(left))) <= WRITTEN_SINCE


@pytest.mark.parametrize("case", CASES)
def test_dry_run_alone_misses_the_migration(case: dict[str, Any]) -> None:
    assert (
        not set(changed_paths(without_server_fields(case["after"]), without_server_fields(case["merged"])))
        <= WRITTEN_SINCE
    )


@pytest.mark.parametrize("case", CASES)
def test_defaults_are_probed_only_for_kinds_with_defaults_and_never_for_secrets(case: dict[str, Any]) -> None:
    assert bool(recorded(case).defaultable_paths) is (case["before"]["kind"] in {"Service", "Deployment"})


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES)
def test_last_applied_paths_are_among_the_released_paths(case: dict[str, Any]) -> None:
    found = recorded(case)
    stated = find_last_applied_paths(found)
    assert stated <= found.released_paths
    if found.live.kind == "ConfigMap":
        gone = {("data", "gone"), ("metadata", "labels", "gone"), ("metadata", "annotations", "note")}
        assert stated - {("metadata", "annotations")} == gone


# who migrates


def fields(**data: Any) -> dict[str, Any]:
    return {
        "f:metadata": {"f:annotations": {".": {}, f"f:{LAST_APPLIED}": {}}},
        "f:data": {".": {}, **{f"f:{key}": {} for key in data}},
    }


def client_side(*others: dict[str, Any], manager: str = CLIENT_SIDE, **data: Any) -> LiveObject:
    """Make a ConfigMap that was applied client-side."""
    own = entry(manager, fields(**data))
    annotations = {LAST_APPLIED: json.dumps({"data": data})}
    return live(data=data, metadata=owned_by(own, *others, annotations=annotations))


def doomed(found: LiveObject, stated: Manifest, manager: str = OWN_MANAGER) -> set[str]:
    item = find_migration(found, stated, manager)
    return (
        {".".join(map(str, path)) for path in item.released_paths} - {f"metadata.annotations.{LAST_APPLIED}"}
        if item
        else set()
    )


def test_client_side_field_missing_from_the_manifest_is_removed() -> None:
    assert doomed(client_side(a="1", b="2"), manifest(data={"a": "1"})) >= {"data.b"}
    assert "data.a" not in doomed(client_side(a="1", b="2"), manifest(data={"a": "1"}))


@pytest.mark.parametrize(("manager", "stays"), [(OWN_MANAGER, True), ("mine", False)])
def test_last_applied_annotation_stays_for_the_default_field_manager(manager: str, stays: bool) -> None:
    item = find_migration(client_side(a="1"), manifest(data={"a": "1"}), manager)
    assert item is not None
    left = predict_migrated_tree(item, item.live.tree, MISSING)
    assert (LAST_APPLIED in left["metadata"].get("annotations", {})) is stays


@pytest.mark.slow
def test_long_keyed_list_is_not_compared_pairwise() -> None:
    env = [{"name": f"N{number}", "value": "1"} for number in range(300)]
    held: dict[str, Any] = {f'k:{{"name":"{one["name"]}"}}': {".": {}, "f:name": {}, "f:value": {}} for one in env}
    found = live(env=env, metadata=owned_by(entry(CLIENT_SIDE, {**fields(), "f:env": held})))
    began = time.process_time()
    gone = doomed(found, manifest(env=env[1:]))
    assert time.process_time() - began < 5
    assert {path for path in gone if path.startswith("env")} == {"env.0", "env.0.name", "env.0.value"}


def test_a_client_that_applied_under_another_name_migrates_too() -> None:
    assert "data.b" in doomed(client_side(manager="before-first-apply", a="1", b="2"), manifest(data={"a": "1"}))


def test_entry_without_the_last_applied_annotation_is_not_migrated() -> None:
    bare = live(data={"a": "1"}, metadata=owned_by(entry(CLIENT_SIDE, {"f:data": {"f:a": {}}})))
    assert find_migration(bare, manifest(), OWN_MANAGER) is None
    applied_already = live(data={"a": "1"}, metadata=owned_by(applied(fields(a="1"))))
    assert find_migration(applied_already, manifest(), OWN_MANAGER) is None
    assert find_migration(live(), manifest(), OWN_MANAGER) is None


def test_field_owned_by_another_manager_stays() -> None:
    other = entry("other", {"f:data": {"f:b": {}}})
    assert "data.b" not in doomed(client_side(other, a="1", b="2"), manifest(data={"a": "1"}))


def test_own_field_dropped_from_the_manifest_is_removed() -> None:
    own = applied({"f:data": {"f:b": {}}})
    assert "data.b" in doomed(client_side(own, a="1", b="2"), manifest(data={"a": "1"}))


def test_null_field_counts_as_dropped() -> None:
    assert "data.b" in doomed(client_side(a="1", b="2"), manifest(data={"a": "1", "b": None}))


def test_string_data_keeps_the_data_key_of_a_secret() -> None:
    found = client_side(a="MQ==", b="Mg==")
    secret = LiveObject({**found.tree, "kind": "Secret", "type": "Opaque"})
    assert doomed(secret, manifest("Secret", stringData={"a": "1"})) >= {"data.b"}
    assert doomed(secret, manifest("Secret", stringData={"a": "1"})).isdisjoint({"data.a", "type"})


def test_unreadable_annotation_falls_back_to_all_released_paths() -> None:
    found = client_side(a="1", b="2")
    for written in ("{", "[]", "null", 5, None):
        annotated = {**found.metadata, "annotations": {LAST_APPLIED: written}}
        item = find_migration(LiveObject({**found.tree, "metadata": annotated}), manifest(), OWN_MANAGER)
        assert item is not None
        assert find_last_applied_paths(item) == item.released_paths


def test_malformed_managed_fields_are_refused() -> None:
    with pytest.raises(UnreadableFields):
        find_migration(client_side(entry("x", {"?": {}}), a="1"), manifest(), OWN_MANAGER)


# what is asked for


def test_namespace_keeps_its_name_label() -> None:
    labels = {"f:labels": {".": {}, "f:a": {}, "f:kubernetes.io/metadata.name": {}}}
    held = entry(CLIENT_SIDE, {"f:metadata": {**fields()["f:metadata"], **labels}})
    named = {"kubernetes.io/metadata.name": "a"}
    found = live(
        "Namespace", "a", None, metadata=owned_by(held, annotations={LAST_APPLIED: "{}"}, labels={"a": "1", **named})
    )
    item = find_migration(found, manifest("Namespace"), OWN_MANAGER)
    assert item is not None
    assert predict_migrated_tree(item, found.tree, MISSING)["metadata"]["labels"] == named


@pytest.mark.parametrize(
    ("given", "left"), [({"clusterIP": "10.0.0.9"}, {"clusterIP": "None"}), ({"type": "ExternalName"}, {})]
)
def test_service_keeps_its_cluster_ip_while_it_needs_one(given: dict[str, Any], left: dict[str, Any]) -> None:
    held = entry(CLIENT_SIDE, {**fields(), "f:spec": {"f:clusterIP": {}}})
    metadata = owned_by(held, annotations={LAST_APPLIED: "{}"})
    found = live("Service", metadata=metadata, spec={"clusterIP": "None", "ports": []})
    item = find_migration(found, manifest("Service"), OWN_MANAGER)
    assert item is not None
    assert predict_migrated_tree(item, found.tree, {"spec": given})["spec"] == {**left, "ports": []}


def test_values_stay_out_of_the_repr() -> None:
    item = find_migration(client_side(gone=CANARY), manifest(data={"k": CANARY}), OWN_MANAGER)
    assert CANARY not in repr(item)


# what a DaemonSet counts


def daemon_set(count: str | None, label: str | None) -> dict[str, Any]:
    annotations = {} if count is None else {"deprecated.daemonset.template.generation": count}
    labels = {"app": "a"} if label is None else {"app": "a", "b": label}
    return {"metadata": {"annotations": annotations}, "spec": {"template": {"metadata": {"labels": labels}}}}


def left_of(merged: dict[str, Any], *, taken_out: bool) -> Any:
    """Return what a migration leaves of a DaemonSet, where it takes a label out of the template or one of its own."""
    labels = {"f:metadata": {"f:annotations": {f"f:{LAST_APPLIED}": {}}}}
    if taken_out:
        labels["f:spec"] = {"f:template": {"f:metadata": {"f:labels": {"f:b": {}}}}}  # type: ignore[dict-item]
    own = entry(CLIENT_SIDE, labels, apiVersion="apps/v1")
    annotations = {LAST_APPLIED: "{}", **merged["metadata"]["annotations"]}
    before = live("DaemonSet", version="apps/v1", metadata=owned_by(own, annotations=annotations), spec=merged["spec"])
    found = find_migration(before, manifest("DaemonSet", version="apps/v1"), "mine")
    assert found is not None
    return predict_migrated_tree(found, {**before.tree, **merged}, MISSING)


def test_changed_daemon_set_template_increments_the_generation() -> None:
    left = left_of(daemon_set("4", "c"), taken_out=True)

    assert left["metadata"]["annotations"]["deprecated.daemonset.template.generation"] == "5"
    assert left["spec"]["template"]["metadata"]["labels"] == {"app": "a"}


def test_unchanged_daemon_set_template_keeps_the_generation() -> None:
    left = left_of(daemon_set("4", "c"), taken_out=False)

    assert left["metadata"]["annotations"]["deprecated.daemonset.template.generation"] == "4"


@pytest.mark.parametrize("count", [None, "many", ""])
def test_non_numeric_generation_is_unchanged(count: str | None) -> None:
    left = left_of(daemon_set(count, "c"), taken_out=True)

    assert left["metadata"]["annotations"].get("deprecated.daemonset.template.generation") == count
