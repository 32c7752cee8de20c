from dataclasses import dataclass, replace
from typing import Any

import pytest

from sluiceway.adapters.kubectl.cluster.diff_output import DryRunDiff
from sluiceway.adapters.kubectl.cluster.diff_sides import load_sides
from sluiceway.adapters.kubectl.ownership.claims import find_claims
from sluiceway.adapters.kubectl.ownership.drift import find_deleted_drift, find_edited_drift
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.model.changes import Change, Holder
from tests.adapters.kubectl.factories import OWN_MANAGER, applied, entry, live, owned_by, sides
from tests.adapters.kubectl.strategies import dump
from tests.strategies import booleans, builds, for_all, for_each, text_of

CANARY = "c4n4ry-v4lue"
TIME = "2026-11-30T12:30:56Z"
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


@dataclass
class Found:
    change: Change | None = None
    note: str | None = None


def updated(diff: DryRunDiff, manager: str) -> Found:
    """Return the drift of one object, without the lines that a row draws of it."""
    assert diff.live is not None
    claims = find_claims(diff.live, diff.full_trees(), diff=diff, manager=manager, is_takeover=False)
    found = find_edited_drift([claims], force_conflicts=True)
    bare = (replace(it, edits=(), holders=tuple(replace(by, edits=()) for by in it.holders)) for it in found.drift)
    return Found(next(bare, None), next(iter(found.notes), None))


def deleted(listed: list[ObjectRef], diffs: list[DryRunDiff], home: str | None) -> list[Change]:
    return list(find_deleted_drift(listed, [diff.subject for diff in diffs], home).drift)


def keys(found: Found) -> tuple[str, ...]:
    return found.change.changed_keys if found.change else ()


def scaled(*entries: dict[str, Any], replicas: int = 3) -> LiveObject:
    return live("Deployment", "web", "t", spec={"replicas": replicas, "paused": False}, metadata=owned_by(*entries))


def of_spec(name: str) -> dict[str, Any]:
    return {"f:spec": {f"f:{name}": {}}}


# updates


def test_field_owned_by_another_manager_is_drift_with_its_owner() -> None:
    scale = entry("kubectl", of_spec("replicas"), subresource="scale", time=TIME)
    found = updated(
        sides(scaled(applied(of_spec("paused")), scale), spec={"replicas": 1, "paused": False}), OWN_MANAGER
    )
    assert found.note is None
    assert found.change == Change(
        "Deployment/t/web",
        "Deployment",
        "t/web",
        "update",
        changed_keys=("spec.replicas",),
        holders=(Holder("kubectl", "Update", "scale", TIME, ("spec.replicas",)),),
    )


def test_field_shared_with_the_own_apply_is_not_drift() -> None:
    both = scaled(applied(of_spec("replicas")), entry("other", of_spec("replicas")))
    assert updated(sides(both, spec={"replicas": 1, "paused": False}), OWN_MANAGER) == Found()


def test_own_manager_name_with_update_counts_as_another_owner() -> None:
    found = updated(
        sides(scaled(applied(), entry(OWN_MANAGER, of_spec("replicas"))), spec={"replicas": 1, "paused": False}),
        OWN_MANAGER,
    )
    assert keys(found) == ("spec.replicas",)


def test_apply_by_another_manager_counts_as_another_owner() -> None:
    found = updated(
        sides(scaled(applied(of_spec("replicas"), "gitops")), spec={"replicas": 1, "paused": False}), OWN_MANAGER
    )
    assert [holder.manager for holder in found.change.holders] == ["gitops"] if found.change else False


def test_field_manager_of_the_stack_decides_what_is_drift() -> None:
    mine = scaled(applied(of_spec("replicas"), "team"), applied(of_spec("paused")))
    diff = sides(mine, spec={"replicas": 1, "paused": True})
    assert keys(updated(diff, "team")) == ("spec.paused",)
    assert keys(updated(diff, OWN_MANAGER)) == ("spec.replicas",)


def test_unowned_field_is_not_drift() -> None:
    assert (
        updated(
            sides(scaled(applied(), entry("other", of_spec("paused"))), spec={"replicas": 1, "paused": False}),
            OWN_MANAGER,
        )
        == Found()
    )


def test_unchanged_field_of_another_manager_is_not_drift() -> None:
    assert (
        updated(
            sides(scaled(applied(), entry("hpa", of_spec("replicas"))), spec={"replicas": 3, "paused": True}),
            OWN_MANAGER,
        )
        == Found()
    )


def test_each_owner_is_listed_once_with_its_paths_in_stable_order() -> None:
    entries = [
        entry("b", {"f:spec": {"f:replicas": {}, "f:paused": {}}}, time=TIME),
        applied({"f:spec": {"f:paused": {}}}, "a"),
        entry("c", of_spec("other")),
    ]
    for order in (entries, entries[::-1]):
        found = updated(sides(scaled(applied(), *order), spec={"replicas": 1, "paused": True}), OWN_MANAGER)
        assert found.change is not None
        assert found.change.changed_keys == ("spec.paused", "spec.replicas")
        assert found.change.holders == (
            Holder("a", "Apply", None, None, ("spec.paused",)),
            Holder("b", "Update", None, TIME, ("spec.paused", "spec.replicas")),
        )


@pytest.mark.parametrize(
    "fields",
    [
        {"f:spec": {"f:tolerations": {}}},
        {"f:spec": {"f:tolerations": {"i:0": {}}}},
        {"f:spec": {}},
    ],
)
def test_owner_of_an_atomic_parent_owns_its_children(fields: dict[str, Any]) -> None:
    before = live(spec={"tolerations": [{"key": "a"}]}, metadata=owned_by(applied(), entry("other", fields)))
    assert keys(updated(sides(before, spec={"tolerations": [{"key": "b"}]}), OWN_MANAGER)) == (
        "spec.tolerations[0].key",
    )


def test_owner_of_a_granular_parent_does_not_own_its_children() -> None:
    fields: dict[str, Any] = {"f:spec": {"f:a": {".": {}, "f:b": {}}}}
    before = live(spec={"a": {"b": 1, "c": 1}}, metadata=owned_by(applied(), entry("other", fields)))
    assert updated(sides(before, spec={"a": {"b": 1, "c": 2}}), OWN_MANAGER) == Found()


def test_no_difference_is_no_drift() -> None:
    found = scaled(applied(), entry("other", of_spec("replicas")))
    assert updated(sides(found), OWN_MANAGER) == Found()
    assert (
        updated(sides(found, metadata={**found.metadata, "generation": 2, "managedFields": []}), OWN_MANAGER) == Found()
    )


def test_only_live_managed_fields_count() -> None:
    found = scaled(applied(of_spec("replicas")))
    taken = {**found.metadata, **owned_by(entry("other", of_spec("replicas")))}
    assert updated(sides(found, metadata=taken, spec={"replicas": 1, "paused": False}), OWN_MANAGER) == Found()


def test_the_annotation_of_a_client_side_apply_is_no_drift() -> None:
    fields: dict[str, Any] = {"f:metadata": {"f:annotations": {f"f:{LAST_APPLIED}": {}}}}
    before = live(
        metadata=owned_by(applied(), entry("kubectl-client-side-apply", fields), annotations={LAST_APPLIED: "{}"})
    )
    assert updated(sides(before, metadata={**before.metadata, "annotations": {}}), OWN_MANAGER) == Found()


# lists


def key(name: str) -> str:
    return f'k:{{"name":"{name}"}}'


def with_env(*env: tuple[str, str], entries: list[dict[str, Any]]) -> LiveObject:
    items = [{"name": name, "value": value} for name, value in env]
    return live(spec={"env": items}, metadata=owned_by(*entries))


def of_env(*names: str) -> dict[str, Any]:
    return {"f:spec": {"f:env": {key(name): {".": {}, "f:name": {}, "f:value": {}} for name in names}}}


def test_a_shifted_index_is_no_drift() -> None:
    """Removing our own ``A`` moves someone's ``Z`` to another index and changes nothing of it (seen)."""
    before = with_env(("A", "1"), ("Z", "9"), entries=[applied(of_env("A")), entry("other", of_env("Z"))])
    assert updated(sides(before, spec={"env": [{"name": "Z", "value": "9"}]}), OWN_MANAGER) == Found()


def test_changed_item_is_drift_at_any_merged_index() -> None:
    before = with_env(("A", "1"), ("Z", "9"), entries=[applied(of_env("A")), entry("other", of_env("Z"))])
    found = updated(sides(before, spec={"env": [{"name": "Z", "value": "8"}]}), OWN_MANAGER)
    assert keys(found) == ("spec.env[1].value",)


def test_removed_item_of_another_manager_is_drift() -> None:
    before = with_env(("A", "1"), ("Z", "9"), entries=[applied(of_env("A")), entry("other", of_env("Z"))])
    found = updated(sides(before, spec={"env": [{"name": "A", "value": "1"}]}), OWN_MANAGER)
    assert keys(found) == ("spec.env[1].name", "spec.env[1].value")


def test_an_item_of_a_set_that_only_moved_is_no_drift() -> None:
    ours = applied({"f:metadata": {"f:finalizers": {'v:"a"': {}}}})
    theirs = entry("other", {"f:metadata": {"f:finalizers": {'v:"z"': {}}}})
    before = live(metadata=owned_by(ours, theirs, finalizers=["a", "z"]))
    assert updated(sides(before, metadata={**before.metadata, "finalizers": ["z"]}), OWN_MANAGER) == Found()
    found = updated(sides(before, metadata={**before.metadata, "finalizers": ["a"]}), OWN_MANAGER)
    assert keys(found) == ("metadata.finalizers[1]",)


names = builds(lambda drawn: list(dict.fromkeys(drawn)), text_of("ABCZ", 5))


@for_all(names, names, names, names, booleans, examples=60)
def test_reduced_diff_gives_the_same_drift_as_full_objects(
    before: list[str], after: list[str], ours: list[str], theirs: list[str], scale: bool
) -> None:
    others = {"f:spec": {**of_env(*theirs)["f:spec"], **of_spec("r")["f:spec"]}}
    trees = [
        {"env": [{"name": name, "value": "1"} for name in names], "r": replicas, "same": {"x": 1}}
        for names, replicas in ((before, 1), (after, 1 + scale))
    ]
    whole = live(spec=trees[0], metadata=owned_by(applied(of_env(*ours)), entry("other", others)))
    diff = sides(whole, spec=trees[1])
    assert diff.merged is not None
    texts = [dump(dict(side.tree)) for side in (whole, diff.merged)]
    read_live, read_merged = map(LiveObject, load_sides(texts[0], texts[1]))
    assert updated(DryRunDiff(read_live, read_merged), OWN_MANAGER) == updated(diff, OWN_MANAGER)


# Secrets


def secret(*entries: dict[str, Any], **data: str) -> LiveObject:
    return live("Secret", data=data, metadata=owned_by(*entries))


def test_secret_drift_is_found_by_key_and_reported_as_data() -> None:
    ours, theirs = applied({"f:data": {"f:ours": {}}}), entry("kubectl-patch", {"f:data": {f"f:{CANARY}": {}}})
    before = secret(ours, theirs, ours="*** (before)", **{CANARY: "***"})
    assert updated(sides(before, data={"ours": "*** (after)", CANARY: "***"}), OWN_MANAGER) == Found()
    found = updated(sides(before, data={"ours": "*** (after)", CANARY: "*** (after)"}), OWN_MANAGER)
    assert keys(found) == ("data",)
    assert found.change is not None
    assert found.change.holders == (Holder("kubectl-patch", "Update", None, None, ("data",)),)
    assert CANARY not in repr(found)


def test_string_data_owns_a_data_key_that_was_patched_earlier() -> None:
    """A patch keeps ``f:data.f:k`` for ever after its repair; what ``stringData`` states is the stack's own (seen)."""
    before = secret(applied({"f:stringData": {"f:k": {}}}), entry("kubectl-patch", {"f:data": {"f:k": {}}}), k="***")
    assert updated(sides(before, data={"k": "*** (after)"}), OWN_MANAGER) == Found()


# what can't be told


@pytest.mark.parametrize("managed", [None, [], "x"])
def test_drift_is_unknown_without_managed_fields(managed: Any) -> None:
    before = live(data={"a": "1"}, metadata={"managedFields": managed})
    found = updated(sides(before, data={"a": CANARY}), OWN_MANAGER)
    assert found.change is None
    assert "ConfigMap/t/a" in str(found.note)
    assert "it is unknown" in str(found.note)
    assert CANARY not in str(found.note)


def test_drift_is_unknown_with_malformed_managed_fields() -> None:
    before = live(data={"a": "1"}, metadata=owned_by(applied(), entry("other", {"x:data": {}})))
    found = updated(sides(before, data={"a": "2"}), OWN_MANAGER)
    assert found.change is None
    assert "it is unknown" in str(found.note)


def test_entry_of_another_api_version_adds_a_note_to_known_drift() -> None:
    old = entry("old", of_spec("paused"), apiVersion="v1beta1")
    new = entry("new", of_spec("replicas"))
    found = updated(sides(scaled(applied(), old, new), spec={"replicas": 1, "paused": True}), OWN_MANAGER)
    assert keys(found) == ("spec.replicas",)
    assert "old" in str(found.note)
    assert "an API version other than" in str(found.note)
    alone = updated(sides(scaled(applied(), old), spec={"replicas": 1, "paused": True}), OWN_MANAGER)
    assert (alone.change, alone.note) == (None, found.note)


def test_drift_is_unknown_if_own_entry_has_another_api_version() -> None:
    own = applied(of_spec("replicas"), apiVersion="v1beta1")
    found = updated(
        sides(scaled(own, entry("other", of_spec("replicas"))), spec={"replicas": 1, "paused": False}), OWN_MANAGER
    )
    assert found.change is None
    assert "it is unknown" in str(found.note)


# deletes


def new(kind: str = "ConfigMap", name: str = "a", namespace: str | None = "t") -> DryRunDiff:
    return DryRunDiff(None, live(kind, name, namespace))


def test_missing_inventory_object_is_reported_deleted() -> None:
    listed = [ObjectRef("v1", "ConfigMap", "t", "a")]
    assert deleted(listed, [new()], "home") == [Change("ConfigMap/t/a", "ConfigMap", "t/a", "delete")]


@for_each(
    [
        (ObjectRef("v1", "ConfigMap", None, "a"), "t", True),
        (ObjectRef("v1", "ConfigMap", None, "a"), "other", False),
        (ObjectRef("v1beta1", "ConfigMap", "t", "a"), None, True),
        (ObjectRef("e.com/v1", "ConfigMap", "t", "a"), None, False),
        (ObjectRef("v1", "Secret", "t", "a"), None, False),
        (ObjectRef("v1", "ConfigMap", "t", "b"), None, False),
        (ObjectRef("v1", "ConfigMap", "other", "a"), None, False),
    ]
)
def test_missing_object_is_matched_with_its_inventory_entry(listed: ObjectRef, home: str | None, found: bool) -> None:
    assert bool(deleted([listed], [new()], home)) is found


def test_cluster_scoped_object_matches_with_or_without_a_namespace() -> None:
    for namespace in (None, "t"):
        listed = [ObjectRef("v1", "Namespace", namespace, "a")]
        assert [change.address for change in deleted(listed, [new("Namespace", "a", None)], "t")] == ["Namespace/a"]


def test_object_not_in_the_inventory_is_not_reported_deleted() -> None:
    listed = [ObjectRef("v1", "ConfigMap", "t", "a")]
    assert deleted(listed, [new(name="b")], "t") == []
    assert deleted([], [new()], "t") == []
