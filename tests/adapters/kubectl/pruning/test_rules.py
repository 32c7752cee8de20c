from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from sluiceway.adapters.kubectl.manifests.manifest import Manifest
from sluiceway.adapters.kubectl.pruning.candidates import format_delete_file, format_prune_file, match_candidates
from sluiceway.adapters.kubectl.pruning.generated import find_generated
from sluiceway.adapters.kubectl.pruning.inventory import Inventory, format_listing, stack_inventory_name
from sluiceway.adapters.kubectl.pruning.planning import Pruning, plan_pruning
from sluiceway.adapters.kubectl.pruning.rules import Candidate, OtherUse, Rules, describe_change_since_preview
from sluiceway.adapters.kubernetes import goyaml
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from tests.adapters.kubectl.factories import (
    OWN_MANAGER,
    applied,
    entry,
    kubectl_for,
    live,
    manifest,
    owned_by,
    workplace,
)
from tests.adapters.kubectl.preview.test_reading import objects
from tests.adapters.kubectl.pruning.test_deletion import Answers
from tests.strategies import builds, for_all, for_each, one_of, text_of, tuples_of

INVENTORY = "sluiceway-0123456789abcdef"
CANARY = "c4n4ry-v4lue"
CRDS = "apiextensions.k8s.io/v1"


def ours(kind: str = "ConfigMap", name: str = "a", namespace: str | None = "t", **more: Any) -> LiveObject:
    """Make an object that the stack applied."""
    metadata = {**owned_by(applied()), **more.pop("metadata", {})}
    return live(kind, name, namespace, metadata=metadata, **more)


def candidate(found: LiveObject, *, written: bool = True) -> Candidate:
    return Candidate(ObjectRef(found.api_version, found.kind, found.namespace if written else None, found.name), found)


def around(*manifests: Manifest, home: str | None = "home", holders: tuple[OtherUse, ...] = ()) -> Rules:
    return Rules(manifests, OWN_MANAGER, Inventory(INVENTORY, live(namespace=home)), holders)


def why(found: LiveObject, where: Rules | None = None) -> str:
    return (where or around()).find_reason_to_keep(found) or ""


def sorted_by(candidates: list[Candidate], rules: Rules) -> SimpleNamespace:
    deletes, kept, notes = map(tuple, rules.judge(candidates))
    renamed = tuple(each for each in candidates if rules.is_in_set(each.live))
    return SimpleNamespace(deletes=deletes, kept=kept, notes=notes, renamed=renamed)


def used(group: str, kind: str, namespace: str | None, name: str, by: str) -> OtherUse:
    return OtherUse(ObjectRef(f"{group}/v1".lstrip("/"), kind, namespace, name), by)


# what is no longer in the manifests


def looked_for(tmp_path: Path, listed: ObjectRef, stated: Manifest) -> bool:
    """Tell whether the cluster is asked about what an inventory lists."""
    inventory = live(name=stack_inventory_name(workplace()), data={"objects": format_listing([listed])})
    answers = Answers([objects(inventory), objects()])
    assert isinstance(plan_pruning(kubectl_for(workplace(answers, tmp_path), stated)), Pruning)
    return not answers.outcomes


def test_object_still_in_the_manifests_is_not_a_candidate(tmp_path: Path) -> None:
    assert not looked_for(tmp_path, ObjectRef("v1", "ConfigMap", None, "a"), manifest())
    assert not looked_for(
        tmp_path, ObjectRef("apps/v1beta1", "D", "t", "b"), manifest("D", "b", "t", version="apps/v1")
    )


@pytest.mark.parametrize(
    "other", [manifest(name="b"), manifest("Secret"), manifest(namespace="t"), manifest(version="e.com/v1")]
)
def test_similar_object_in_the_manifests_does_not_prevent_a_candidate(tmp_path: Path, other: Manifest) -> None:
    assert looked_for(tmp_path, ObjectRef("v1", "ConfigMap", None, "a"), other)


# what goes


def test_own_unused_object_is_deleted() -> None:
    judged = sorted_by([candidate(ours())], around(manifest(name="other")))
    assert [item.live.address for item in judged.deletes] == ["ConfigMap/t/a"]
    assert (judged.kept, judged.renamed, judged.notes) == ((), (), ())


@pytest.mark.parametrize(
    ("found", "warning"),
    [
        (ours("Namespace", "shop", None), "everything that is in that namespace"),
        (
            ours("CustomResourceDefinition", "w.e.com", None, version=CRDS),
            "every object of its kind, in every namespace",
        ),
        (ours(metadata={"finalizers": ["e.com/keep"]}), "finalizers (e.com/keep)"),
    ],
)
def test_cascading_delete_gives_a_warning(found: LiveObject, warning: str) -> None:
    judged = sorted_by([candidate(found)], around())
    assert len(judged.deletes) == 1
    assert warning in " ".join(judged.notes)


def test_an_object_that_is_only_named_like_the_inventorys_namespace_is_deleted() -> None:
    assert why(ours(name="home")) == ""


# what is kept


@for_each(
    [
        (ours(name=INVENTORY, namespace="home"), "the stack's own inventory"),
        (ours("Namespace", "default", None), "a namespace of the cluster itself"),
        (ours("Namespace", "kube-system", None), "a namespace of the cluster itself"),
        (ours("Namespace", "kube-anything", None), "a namespace of the cluster itself"),
        (ours("Namespace", "home", None), "the stack's inventory lives in it"),
        (
            ours(metadata={"annotations": {"sluiceway.dev/prune": "disabled"}}),
            "annotated sluiceway.dev/prune: disabled",
        ),
        (live(), "no managed fields"),
        (live(metadata={"managedFields": []}), "no managed fields"),
        (
            live(metadata=owned_by(entry(OWN_MANAGER, {}))),
            f"{OWN_MANAGER} no longer applies it; it is owned by {OWN_MANAGER}",
        ),
        (live(metadata=owned_by(applied(manager="gitops"), entry("x", {}))), "it is owned by gitops, x"),
        (live(metadata=owned_by(applied(subresource="status"))), "no longer applies it"),
        (live(metadata=owned_by(entry("", {}))), "it is owned by someone else"),
        (
            ours(metadata={"deletionTimestamp": "2026-11-30T12:00:00Z"}),
            "being deleted already, since 2026-11-30T12:00:00Z",
        ),
        (
            ours(metadata={"deletionTimestamp": "now", "finalizers": ["a/b", "c"]}),
            "waits for the finalizers a/b, c",
        ),
    ]
)
def test_kept_object_has_a_note_with_the_reason(found: LiveObject, reason: str) -> None:
    assert reason in why(found)
    judged = sorted_by([candidate(found)], around())
    assert (judged.deletes, len(judged.kept)) == ((), 1)
    assert judged.notes == (f"{found.address} is no longer in the manifests and is kept: {why(found)}",)


@for_each(
    [
        ours("ConfigMap", INVENTORY, version="e.com/v1"),
        ours("Secret", INVENTORY),
        ours("Namespace", "default", None, version="e.com/v1"),
        ours("Project", "kube-system", None),
        ours("Namespace", "kubernetes", None),
        ours("Namespace", "my-kube-system", None),
        ours(metadata={"annotations": {"sluiceway.dev/prune": "enabled"}}),
        ours(metadata={"labels": {"sluiceway.dev/prune": "disabled"}}),
    ]
)
def test_object_that_only_resembles_a_protected_one_is_deleted(found: LiveObject) -> None:
    assert why(found) == ""


def test_an_object_without_managed_fields_says_how_it_can_be_pruned() -> None:
    assert "label" in why(live("ServiceAccount", "bare"))
    assert "by hand" in why(live("ServiceAccount", "bare"))


@for_each(
    [
        (manifest(namespace="shop"), "home", True),
        (manifest("Deployment", "web", version="apps/v1"), "shop", True),
        (manifest(namespace="other"), "home", False),
        (manifest(), "home", False),
    ]
)
def test_a_namespace_that_objects_of_the_set_live_in_is_kept(needs: Manifest, home: str, kept: bool) -> None:
    reason = why(ours("Namespace", "shop", None), around(needs, home=home))
    assert bool(reason) is kept


@for_each(
    [
        (manifest("Widget", "w", "t", version="e.com/v1"), True),
        (manifest("Widget", "w", "t", version="e.com/v2"), True),
        (manifest("Widget", "w", "t", version="other.com/v1"), False),
        (manifest("Gizmo", "w", "t", version="e.com/v1"), False),
    ]
)
def test_a_definition_whose_kind_the_set_uses_is_kept(needs: Manifest, kept: bool) -> None:
    spec = {"group": "e.com", "names": {"kind": "Widget"}}
    definition = ours("CustomResourceDefinition", "widgets.e.com", None, version=CRDS, spec=spec)
    reason = why(definition, around(needs))
    assert (f"{needs.kind} w of the manifests is of its kind" == reason) is kept
    assert why(ours("CustomResourceDefinition", "x", None, version=CRDS, spec=None), around(needs)) == ""


@for_each(
    [
        (used("", "ConfigMap", "t", "a", "the inventory x"), True),
        (used("", "ConfigMap", "other", "a", "the inventory x"), False),
        (used("", "ConfigMap", None, "a", "the inventory x"), False),
        (used("", "Secret", "t", "a", "the inventory x"), False),
        (used("e.com", "ConfigMap", "t", "a", "the inventory x"), False),
        (used("", "ConfigMap", "t", "b", "the inventory x"), False),
    ]
)
def test_object_used_by_another_stack_is_kept(held: OtherUse, kept: bool) -> None:
    assert why(ours(), around(holders=(held,))) == ("the inventory x uses it" if kept else "")


def test_cluster_scoped_object_is_in_use_whatever_namespace_is_listed() -> None:
    held = used("", "Namespace", "written", "shop", "the stack other")
    assert why(ours("Namespace", "shop", None), around(holders=(held,))) == "the stack other uses it"


# the same object, spelled otherwise


@for_each(
    [
        (ours(), manifest(namespace="t"), "home"),
        (ours(), manifest(), "t"),
        (ours("ClusterRole", "r", None), manifest("ClusterRole", "r", "written"), "home"),
        (ours("ClusterRole", "r", None), manifest("ClusterRole", "r"), None),
        (ours(version="e.com/v1"), manifest(namespace="t", version="e.com/v2"), "home"),
    ]
)
def test_object_still_in_the_set_is_never_deleted(found: LiveObject, spelled: Manifest, home: str | None) -> None:
    judged = sorted_by([candidate(found)], around(spelled, home=home))
    assert (judged.deletes, judged.kept, judged.notes) == ((), (), ())
    assert len(judged.renamed) == 1


@for_each(
    [(manifest(), "home"), (manifest(namespace="other"), "t"), (manifest("Secret"), "t"), (manifest(name="b"), "t")]
)
def test_object_in_another_namespace_is_a_different_object(spelled: Manifest, home: str) -> None:
    assert not around(spelled, home=home).is_in_set(ours())
    assert len(sorted_by([candidate(ours())], around(spelled, home=home)).deletes) == 1


kinds = one_of(("v1", "ConfigMap"), ("v1", "Namespace"), ("e.com/v1", "Widget"), (CRDS, "CustomResourceDefinition"))
names = one_of("a", "t", "home", "default", "kube-system", INVENTORY)
places = one_of(None, "t", "home")
metadata = one_of(
    owned_by(applied()),
    owned_by(entry(OWN_MANAGER, {})),
    {},
    owned_by(applied(manager="x")),
    owned_by(applied(), deletionTimestamp="now"),
)
candidates = tuples_of(
    builds(
        lambda kind, name, place, meta: candidate(live(kind[1], name, place, version=kind[0], metadata=meta)),
        kinds,
        names,
        places,
        metadata,
    ),
    4,
)
sets = tuples_of(
    builds(lambda kind, name, place: manifest(kind[1], name, place, version=kind[0]), kinds, names, places),
    4,
)


@for_all(candidates, sets, places, examples=100)
def test_only_own_objects_outside_the_set_are_ever_deleted(
    found: list[Candidate], held: list[Manifest], home: str | None
) -> None:
    judged = sorted_by(found, around(*held, home=home))
    assert sorted(map(id, (*judged.deletes, *judged.kept, *judged.renamed))) == sorted(map(id, found))
    for item in judged.deletes:
        entries = item.live.metadata["managedFields"]
        assert any((e["manager"], e["operation"]) == (OWN_MANAGER, "Apply") for e in entries)
        assert not item.live.deletion_time
        assert (item.live.kind, item.live.name) not in {
            ("ConfigMap", INVENTORY),
            ("Namespace", "default"),
            ("Namespace", home),
        }
        for other in held:
            same = (other.group, other.kind, other.name) == (item.live.group, item.live.kind, item.live.name)
            assert not (same and item.live.namespace in {None, other.namespace or home})


# files


def test_prune_file_names_objects_as_listed() -> None:
    listed = [ObjectRef("apps/v1beta1", "Deployment", "t", "web"), ObjectRef("v1", "ConfigMap", None, "a")]
    assert format_prune_file(listed).decode() == (
        'apiVersion: "apps/v1beta1"\nkind: "Deployment"\nmetadata:\n  name: "web"\n  namespace: "t"\n'
        "---\n"
        'apiVersion: "v1"\nkind: "ConfigMap"\nmetadata:\n  name: "a"\n'
    )
    assert format_prune_file([]) == b""


def test_delete_file_has_live_identities_and_no_values() -> None:
    found = ours("Deployment", "web", "t", version="apps/v1", metadata={"labels": {"a": CANARY}}, spec={"x": CANARY})
    assert format_delete_file([found]).decode() == (
        'apiVersion: "apps/v1"\nkind: "Deployment"\nmetadata:\n  name: "web"\n  namespace: "t"\n'
    )


def test_crds_and_namespaces_are_deleted_last() -> None:
    order = ["Namespace", "CustomResourceDefinition", "ConfigMap", "Secret"]
    content = format_delete_file(map(ours, order)).decode()
    found = [goyaml.load(part)["kind"] for part in content.split("---\n")]
    assert found == ["ConfigMap", "Secret", "CustomResourceDefinition", "Namespace"]


hostile = text_of('ab"\\\n:-{}#&*\x00\x85\u2028é😀', 6, 1)


@for_all(tuples_of(builds(ObjectRef, hostile, hostile, one_of(None, hostile), hostile), 3, 1))
def test_arbitrary_names_round_trip_in_the_prune_file(listed: list[ObjectRef]) -> None:
    parts = format_prune_file(listed).decode().split("\n---\n")
    assert len(parts) == len(listed)
    for part, item in zip(parts, listed, strict=True):
        place = {} if item.namespace is None else {"namespace": item.namespace}
        assert goyaml.load(part, refuse_tags=True, single_document=True) == {
            "apiVersion": item.api_version,
            "kind": item.kind,
            "metadata": {"name": item.name, **place},
        }


# what the cluster answered


def test_live_objects_are_paired_with_requested_refs() -> None:
    asked = [
        ObjectRef("v1", "ConfigMap", "t", "a"),
        ObjectRef("v1", "ConfigMap", None, "b"),
        ObjectRef("e.com/v1", "W", None, "c"),
        ObjectRef("v1", "ConfigMap", "t", "gone"),
    ]
    answers = [live("W", "c", None, version="e.com/v2"), live(name="b", namespace="home"), live()]
    found = match_candidates(asked, answers)
    assert [(item.ref.name, item.live.address) for item in found] == [
        ("a", "ConfigMap/t/a"),
        ("b", "ConfigMap/home/b"),
        ("c", "W.e.com/c"),
    ]
    assert [item.ref.namespace is not None for item in found] == [True, False, False]


@for_each([live(namespace="other"), live(name="b"), live("Secret"), live(version="e.com/v1")])
def test_unrequested_object_is_never_a_candidate(answer: LiveObject) -> None:
    assert match_candidates([ObjectRef("v1", "ConfigMap", "t", "a")], [answer]) == []


def test_live_object_is_paired_once() -> None:
    asked = [ObjectRef("v1", "ConfigMap", None, "a"), ObjectRef("v1beta1", "ConfigMap", None, "a")]
    assert len(match_candidates(asked, [live()])) == 1


# changed since it was judged


def test_recreated_or_reapplied_object_counts_as_changed_since_preview() -> None:
    def at(uid: str, *entries: dict[str, Any]) -> LiveObject:
        return live(metadata=owned_by(*entries, uid=uid))

    own, other = applied(time="1"), entry("other", {}, time="1")
    planned = at("u", own, other)
    assert describe_change_since_preview(planned, at("u", own), OWN_MANAGER) is None
    assert (
        describe_change_since_preview(planned, at("u", own, entry("other", {"f:a": {}}, time="2")), OWN_MANAGER) is None
    )
    assert "recreated" in str(describe_change_since_preview(planned, at("v", own, other), OWN_MANAGER))
    for again in (applied(time="2"), applied({"f:x": {}}, time="1"), entry(OWN_MANAGER, {})):
        assert "applied it again" in str(describe_change_since_preview(planned, at("u", again, other), OWN_MANAGER))
    assert "applied it again" in str(describe_change_since_preview(planned, at("u"), OWN_MANAGER))


@for_each(
    [
        ("ConfigMap", "other-k4b9tgf9m9", True),
        ("Secret", "other-k4b9tgf9m9", True),
        ("Service", "other-k4b9tgf9m9", False),
        ("ConfigMap", "conf-3f9a12bc", True),
        ("ConfigMap", "token-3f9a12bc", False),
        ("ConfigMap", "conf-20260101", False),
        ("ConfigMap", "conf-production", False),
    ]
)
def test_generated_object_is_recognised_by_its_name(kind: str, name: str, generated: bool) -> None:
    gone = Candidate(ObjectRef("v1", kind, None, name), live(kind, name))

    assert bool(find_generated([gone], [manifest(name="conf-00aa00aa")])) is generated


@pytest.mark.parametrize(
    ("other", "kept"),
    [
        (applied(manager="team-b"), True),
        (applied(manager="team-b", time="2026-03-01T00:00:00Z"), True),
        (applied(manager="former-name", time="2026-01-01T00:00:00Z"), False),
        (applied({"f:metadata": {"f:labels": {}}}, manager="labeller"), False),
    ],
)
def test_object_fully_applied_by_a_later_manager_is_kept(other: dict[str, Any], kept: bool) -> None:
    shared = live(metadata=owned_by(applied(time="2026-02-01T00:00:00Z"), other))
    assert ("applies it too" in why(shared)) == kept
