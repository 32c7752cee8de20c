"""What a deploy does to live objects. ``tests/live/test_helm_fields.py`` holds the same against real servers."""

import json
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest

from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.helm import drift, manifests
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.commands import RenderMode
from sluiceway.adapters.helm.comparison import compare
from sluiceway.adapters.helm.deploy.preflight import check_cluster
from sluiceway.adapters.helm.errors import ERRORS
from sluiceway.adapters.helm.live import lookup
from sluiceway.adapters.helm.live.forecast import Forecast, forecast_deploy
from sluiceway.adapters.helm.live.lookup import ClusterState
from sluiceway.adapters.helm.preview import refusals
from sluiceway.adapters.helm.preview.plan import HelmPlan, find_rollback_blocker
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import ApplyMethod
from sluiceway.adapters.kubernetes.manifest_fields import manifest_fields
from sluiceway.adapters.kubernetes.objects import LiveObject, ObjectRef
from sluiceway.adapters.kubernetes.wording import describe_fields
from sluiceway.model.changes import Change
from sluiceway.model.reasons import Reason
from sluiceway.model.results import DriftFound, Failure
from tests.adapters.helm.builders import (
    RELEASE_ANNOTATIONS,
    Tree,
    any_unicode,
    config,
    kube_object,
    manifest,
    trees,
    with_keep_policy,
)
from tests.adapters.helm.scripted_runner import LOOKUP, helm_stack, printed, returns_reason, scripted_client
from tests.strategies import for_all, integers, one_of

HELM, HAND = "helm", "kubectl-edit"
BOTH = pytest.mark.parametrize("server_side", [False, True])


@pytest.fixture(scope="module")
def client(tmp_path_factory: pytest.TempPathFactory) -> HelmClient:
    return HelmClient.for_stack(helm_stack(tmp_path_factory.mktemp("forecast"), {}).workplace)


def held(*paths: str) -> Tree:
    fields: Tree = {}
    for path in paths:
        node = fields
        for step in path.split("."):
            node = node.setdefault(step if step.startswith("k:") else f"f:{step}", {})
    return fields


def there(tree: Tree, helm: str = "", hand: str = "", marks: Any = RELEASE_ANNOTATIONS, uid: str = "1") -> ClusterState:
    """Return a cluster with that object, of which helm and a person hold some paths."""
    (item,) = manifests.parse_manifests(manifest(tree), "shop")
    entries = [(HELM, "Apply", helm), (HAND, "Update", hand)]
    item.tree["metadata"] |= {
        "uid": uid,
        "labels": {"app.kubernetes.io/managed-by": "Helm"},
        "annotations": {**tree["metadata"].get("annotations", {}), **marks},
        "managedFields": [
            {"manager": who, "operation": how, "fieldsV1": held(*it.split())} for who, how, it in entries
        ],
    }
    return ClusterState({item.ref: item.object})


def compared(before: Tree | None, after: Tree | None) -> Any:
    return compare(*(manifests.parse_manifests(manifest(side), "shop") if side else [] for side in (before, after)))


def seen(
    client: HelmClient, before: Tree | None, after: Tree | None, live: ClusterState, server_side: bool = True
) -> Any:
    return returns_reason(forecast_deploy)(client, compared(before, after), live, ApplyMethod(server_side))


def lines(changes: Any) -> list[str]:
    return [" ".join([it.tracking or it.op, *it.changed_keys]) for it in changes]


def workload(**spec: Any) -> Tree:
    return kube_object("Deployment", api_version="apps/v1", spec={"paused": True, **spec})


@BOTH
def test_takeover_lists_the_fields_that_change(client: HelmClient, server_side: bool) -> None:
    live = there(config(a="hand", b="same", old="x", mine="x"), helm="data.b data.old", hand="data.a data.mine")
    found = seen(client, None, config(a="code", b="same"), live, server_side)
    assert lines(found.changes) == ["import data.a data.old" if server_side else "import data.a"]
    assert (lines(found.taken_over_fields), found.blocker) == (["update data.a"] * server_side, None)


def test_foreign_object_is_neither_taken_over_nor_deleted(client: HelmClient) -> None:
    other = there(config(), marks={**RELEASE_ANNOTATIONS, "meta.helm.sh/release-namespace": "mall"})
    assert "kubectl label configmap/a" in seen(client, None, config(), there(config(), marks={})).next_step
    for before, after in ((None, config()), (config(), config(a="b")), (config(), None)):
        assert "belongs to the release mall/web" in seen(client, before, after, other).what


def test_only_an_install_is_advised_to_name_the_owning_release(client: HelmClient) -> None:
    other = there(config(), marks={**RELEASE_ANNOTATIONS, "meta.helm.sh/release-namespace": "mall"})
    assert "set `release: web` and `namespace: mall`" in seen(client, None, config(), other).next_step
    assert seen(client, config(), config(a="b"), other).next_step == ERRORS["not-owned"].next
    of_helm = Reason("tool-error", "", names={"owner": "old"}, id="not-owned")
    assert (
        "set `release: old` and `namespace: shop`"
        in refusals.add_ownership_advice(client, of_helm, RenderMode()).next_step
    )


@BOTH
def test_server_default_that_the_chart_starts_to_set_is_not_drift(client: HelmClient, server_side: bool) -> None:
    live = there(workload(revisionHistoryLimit=10), helm="spec.paused")
    after = workload(revisionHistoryLimit=3, minReadySeconds=5)
    assert seen(client, workload(minReadySeconds=0), after, live, server_side).reverted_drift == ()
    taken_out = seen(client, after, after, live, server_side)
    assert lines(taken_out.reverted_drift) == ["update spec.minReadySeconds spec.revisionHistoryLimit"]


@BOTH
def test_drift_that_blocks_the_chart_is_reported_with_its_owner(client: HelmClient, server_side: bool) -> None:
    chart, by_hand = (kube_object("Service", spec={"ports": [{"name": "http", "port": port}]}) for port in (80, 81))
    live = there(by_hand, hand='spec.ports.k:{"port":81}.port spec.ports.k:{"port":81}.name')
    ours = seen(client, chart, chart, live, server_side)
    found, of_another = (
        returns_failure(drift._find_drift_without_plugin)(
            Failure(Reason("tool-error", "", "", names={"kind": "Service", "object": name, "field": "spec"})), ours
        )
        for name in "ab"
    )
    assert isinstance(of_another, Failure)
    assert isinstance(found, DriftFound)
    assert not found.repairable
    assert [it.op for it in found.drift[0].edits] == ["remove", "add"]
    assert [(it.manager, edit.op) for it in found.drift[0].holders for edit in it.edits] == [(HAND, "add")]


def test_keep_policy_is_read_from_the_live_object(client: HelmClient) -> None:
    assert lines(seen(client, with_keep_policy(config()), None, there(config())).changes) == ["delete"]
    assert lines(seen(client, config(), None, there(with_keep_policy(config()))).changes) == ["forget"]


@pytest.mark.parametrize(
    ("before", "after", "by", "falls"),
    [
        ({"replicas": 3}, {}, "hand", True),
        ({"replicas": 3}, {}, "hand, server-side", False),
        ({"replicas": 10}, {}, "helm, server-side", True),
        ({"replicas": None}, {"replicas": None}, "hand", True),
        ({}, {"replicas": None}, "hand, server-side", True),
        ({}, {}, "hand", False),
    ],
)
def test_reset_of_replicas_to_one_is_predicted(
    client: HelmClient, before: Tree, after: Tree, by: str, falls: bool
) -> None:
    live = there(workload(replicas=10), **{by[:4]: "spec.replicas"})
    found = seen(client, workload(**before), workload(**after), live, "server-side" in by)
    assert (lines(found.changes), "becomes 1" in str(found.field_notes)) == (["update spec.replicas"] * falls, falls)


@BOTH
@pytest.mark.parametrize("code", ["old", "hand", "new"])
def test_field_owned_by_others_conflicts_server_side_and_is_overwritten_client_side(
    client: HelmClient, code: str, server_side: bool
) -> None:
    found = seen(client, config(a="old"), config(a=code), there(config(a="hand"), hand="data.a"), server_side)
    assert ("has made this change in the cluster" in str(found.field_notes)) == (code == "hand")
    said = "" if code == "hand" else f"data.a of ConfigMap/shop/a ({HAND})"
    assert (describe_fields(found.conflicts), describe_fields(found.reverted_drift)) == (
        (said, "") if server_side else ("", said)
    )


@BOTH
def test_dropped_field_owned_by_others_stays_only_server_side(client: HelmClient, server_side: bool) -> None:
    found = seen(
        client, config(a="1", b="1"), config(b="1"), there(config(a="2", b="1"), "data.b", "data.a"), server_side
    )
    assert ("stays in the cluster" in str(found.field_notes)) == server_side


@BOTH
@pytest.mark.parametrize("kind", ["ConfigMap", "Secret"])
@pytest.mark.parametrize("without", [{}, {"data": None}])
def test_patch_that_drops_a_map_removes_keys_of_other_managers(
    client: HelmClient, kind: str, without: Tree, server_side: bool
) -> None:
    filled, bare = kube_object(kind, data={"a": "YQ=="}), kube_object(kind, **without)
    live = there(kube_object(kind, data={"a": "YQ==", "theirs": "YQ=="}), "data.a", "data.theirs")
    assert ("IS REMOVED" in str(seen(client, filled, bare, live, server_side).field_notes)) != server_side
    assert bool(seen(client, bare, filled, live, server_side).damaged_by_rollback) != server_side
    assert seen(client, filled, kube_object(kind, data={}), live, server_side).changes == ()
    assert bool(seen(client, bare, bare, live, server_side).false_drift) == (server_side and bool(without))


@BOTH
def test_empty_atomic_map_conflicts_with_the_manager_that_filled_it(client: HelmClient, server_side: bool) -> None:
    code, live = workload(selector={}), there(workload(selector={"a": "b"}), hand="spec.selector")
    found = seen(client, code, code, live, server_side)
    assert (lines(found.conflicts), found.reverted_drift) == (["update spec.selector.a"] * server_side, ())


def test_value_left_by_failed_revision_in_custom_resource_is_drift(client: HelmClient) -> None:
    code, live = (kube_object("Widget", api_version="a.io/v1", spec={"size": it}) for it in (1, 2))
    assert lines(seen(client, code, code, there(live, helm="spec.size"), False).drift_missed_by_plugin) == [
        "update spec.size"
    ]


@pytest.mark.parametrize("policy", ["Delete", "Retain"])
def test_claim_deleted_with_its_stateful_set_is_named_and_blocks_rollback(client: HelmClient, policy: str) -> None:
    spec = {
        "volumeClaimTemplates": [{"metadata": {"name": "d"}}],
        "persistentVolumeClaimRetentionPolicy": {"whenDeleted": policy},
    }
    code, live = (
        kube_object("StatefulSet", "db", "apps/v1", spec=spec),
        there(kube_object("PersistentVolumeClaim", "d-db-0")),
    )
    first = ReleaseReadings(manifests.parse_manifests(manifest(code), "shop"), live=live)
    said = (seen(client, code, None, live).object_notes, find_rollback_blocker(client, first, Forecast()))
    assert ["d-db-0" in str(it) for it in said] == [policy == "Delete"] * 2


def test_no_key_of_a_secret_is_named(client: HelmClient) -> None:
    code, live = (kube_object("Secret", data={"hidden": value}) for value in ("YQ==", "Yg=="))
    found = seen(client, code, code, there(live, hand="data.hidden"))
    assert (lines(found.conflicts), "hidden" in f"{found}{found.blocker}") == (["update data"], False)


def test_list_items_are_matched_by_key_and_a_missing_one_is_drift(client: HelmClient) -> None:
    udp, tcp, web = {"port": 53, "protocol": "UDP"}, {"port": 53}, {"port": 80}
    code = kube_object("Service", spec={"ports": [udp, tcp, web]})
    live = kube_object("Service", spec={"ports": [{**web, "protocol": "TCP"}, udp]})
    found = seen(client, code, code, there(live, helm='spec.ports.k:{"port":53,"protocol":"UDP"}.port'), False)
    assert (lines(found.drift_missed_by_plugin), found.reverted_drift) == (["update spec.ports[1]"], ())


@pytest.mark.parametrize(("by", "drift"), [("helm", []), ("hand", ["update spec.rules[0].more"])])
def test_field_added_to_custom_resource_by_the_server_is_not_drift(
    client: HelmClient, by: str, drift: list[str]
) -> None:
    code, live = (
        kube_object("Widget", api_version="a.io/v1", spec={"rules": [{"a": 1, **it}]}) for it in ({}, {"more": 1})
    )
    assert lines(seen(client, code, code, there(live, **{by: "spec.rules"})).drift_missed_by_plugin) == drift


@pytest.mark.parametrize(
    ("after", "now"),
    [
        (None, there(config(a="1"), uid="2")),
        (None, there(with_keep_policy(config(a="1")))),
        (config(a="2"), there(config(a="3"), hand="data.a")),
    ],
)
def test_live_change_after_the_preview_is_reported_as_moved(
    client: HelmClient, after: Tree | None, now: ClusterState
) -> None:
    then = there(config(a="1"), helm="data.a")
    change = Change("ConfigMap/shop/a", "ConfigMap", "shop/a", "update" if after else "delete")
    plan = HelmPlan(
        ReleaseReadings(diffs=compared(config(a="1"), after), live=then, apply_method=ApplyMethod(True)), (change,)
    )
    assert returns_failure(check_cluster)(client, plan, ReleaseReadings(live=then)) == plan
    assert returns_failure(check_cluster)(client, plan, ReleaseReadings(live=now)).moved


TREES = trees(one_of(None, True, False, integers(-2, 2), "", "a", "1m"), ["a", "data", "limits"])


@for_all(TREES, TREES, one_of("", "spec", "spec.a", 'spec.k:{"a":1}.a'))
def test_arbitrary_tree_equals_itself_and_compares_with_any_other(one: Any, other: Any, hand: str) -> None:
    client = scripted_client({})
    code = kube_object("Service", spec=one)
    assert not isinstance(seen(client, code, code, there(kube_object("Service", spec=other), hand=hand)), Reason)
    assert all(it.is_equal for it in manifest_fields(code, LiveObject(code)))


@for_all(integers(1, 10**6), one_of(("", 1000, "m"), ("Gi", 1024, "Mi"), ("e3", 1, "k")), integers(0, 1))
def test_quantities_in_different_units_are_equivalent(number: int, units: tuple[str, int, str], off: int) -> None:
    large, factor, small = units
    code, live = ({"limits": {"cpu": it}} for it in (f"{number}{large}", f"{number * factor + off}{small}"))
    assert [it.is_equivalent for it in manifest_fields(code, LiveObject(live))] == [not off]


@for_all(any_unicode, one_of(None, TREES))
def test_lookup_round_trips_any_string_and_refuses_malformed_lines(text: str, other: Any) -> None:
    named = ObjectRef("v1", "ConfigMap", "shop", "a")
    name = ["v1", "ConfigMap", "shop", "a"]
    line = json.dumps({"name": name, "object": config(a=text)} if other is None else other, ensure_ascii=False)
    with TemporaryDirectory() as private:
        found = returns_reason(lookup.read_live_objects)(
            scripted_client({LOOKUP: printed(f"    {line}\n")}, Path(private)), [named]
        )
    assert found.get(named).tree["data"] == {"a": text} if other is None else isinstance(found, Reason)


@pytest.mark.parametrize(
    ("by", "stored", "taken"),
    [
        ("kubectl-create", {"a": "live"}, True),
        ("kubectl-create", {}, True),
        ("kubectl-replace", {"a": "written over since"}, False),
        (HAND, {"a": "live"}, False),
    ],
)
def test_field_of_a_former_deploy_tool_needs_no_repair(client: HelmClient, by: str, stored: Tree, taken: bool) -> None:
    live = there(config(a="live"), hand="data.a")
    (one,) = filter(None, live.objects.values())
    one.metadata["managedFields"][-1]["manager"] = by
    found = seen(client, config(**stored), config(a="code"), live)
    assert (bool(found.taken_over_fields), found.blocker is None, found.reverted_drift) == (taken, taken, ())


def test_takeover_without_changes_names_the_previous_manager(client: HelmClient) -> None:
    (change,) = seen(client, None, config(a="b"), there(config(a="b"), hand="data.a")).changes
    assert (change.op, [(it.manager, it.keys) for it in change.holders]) == ("none", [(HAND, ())])


def test_takeover_matches_list_items_at_any_live_index(client: HelmClient) -> None:
    def env(**values: str) -> Tree:
        return workload(env=[{"name": name, "value": value} for name, value in values.items()])

    live = there(env(THEIRS="x", A="hand"), hand='spec.env.k:{"name":"A"}.value')
    (change,) = seen(client, None, env(A="code", B="x", C="x"), live).changes
    assert [(it.op, it.path, *it.keys) for it in change.edits] == [
        ("change", "spec.env[A].value", "spec.env[0].value"),
        ("add", "spec.env[B]", "spec.env[1]"),
        ("add", "spec.env[C]", "spec.env[2]"),
    ]
    assert [it.edits for it in change.holders] == [change.edits[:1]]
