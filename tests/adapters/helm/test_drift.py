"""Drift: what the three-way diff finds beyond the plain one."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.helm.commands import PLUGIN_VARIABLES
from sluiceway.model.changes import Change, Edit
from sluiceway.model.reasons import Kind
from sluiceway.model.results import DriftFound
from sluiceway.processes import Outcome
from tests.adapters.helm.builders import (
    Tree,
    config,
    diff_entry,
    hook,
    kube_object,
)
from tests.adapters.helm.scenes import (
    CANARY,
    LIVE_DIFF,
    LIVE_TEXT_DIFF,
    LOOKUP,
    OLD,
    STORED_DIFF,
    DriftScene,
    cluster,
)
from tests.adapters.helm.scripted_runner import exited, printed

GONE = [Change("ConfigMap/shop/a", "ConfigMap", "shop/a", "delete")]


def updated(*keys: str, address: str = "ConfigMap/shop/a", op: Any = "update") -> Change:
    kind, _, place = address.partition("/")
    return Change(address, kind.partition(".")[0], place, op, changed_keys=keys)


def with_line(key: str, **named: str) -> Change:
    return replace(updated(key, **named), edits=(Edit("change", key, (key,)),))


@pytest.fixture
def scene(tmp_path: Path) -> DriftScene:
    return DriftScene(tmp_path)


# commands


def test_drift_check_runs_only_three_concurrent_diffs_and_a_lookup(scene: DriftScene) -> None:
    assert scene.found() == DriftFound()
    assert scene.runner.lines[:3] == [
        f"{STORED_DIFF} --no-color",
        f"{LIVE_DIFF} --no-color",
        f"{LIVE_TEXT_DIFF} --no-color",
    ]
    assert [event for event in scene.events if event.startswith("helm")] == [
        LOOKUP,
        STORED_DIFF,
        LIVE_DIFF,
        LIVE_TEXT_DIFF,
    ]
    assert [command.without for command in scene.runner.calls[:3]] == [PLUGIN_VARIABLES] * 3
    assert not any(command.writes or command.shown for command in scene.runner.calls)


def test_live_secrets_are_masked_before_waiting_for_a_diff(scene: DriftScene) -> None:
    scene.ends = {LOOKUP: cluster(kube_object("Secret", stringData={"p": "of-the-secret"}))}
    scene.found()
    assert scene.events.index("conceal of-the-secret") < scene.events.index(STORED_DIFF)


@pytest.mark.parametrize("twice", [False, True])
def test_unexplained_duplicate_warning_fails_the_check(scene: DriftScene, twice: bool) -> None:
    scene.ends = {STORED_DIFF: printed("[]", 'Error: Found duplicate key "shop, a, ConfigMap (v1)" in manifest\n')}
    if twice:
        scene.release = [OLD, hook(OLD)]
        assert scene.drift() == []
    else:
        assert scene.refusal().names["place"] == "helm diff upgrade"


# what counts as drift


def test_stored_object_that_the_diff_adds_is_reported_deleted(scene: DriftScene) -> None:
    scene.live, scene.sides = [diff_entry("ADD", OLD)], [(None, OLD)]
    assert scene.drift() == GONE


def test_job_with_a_time_to_live_that_has_gone_is_not_drift(scene: DriftScene) -> None:
    expired = kube_object("Job", "expired", "batch/v1", spec={"ttlSecondsAfterFinished": 0})
    deleted = kube_object("Job", "deleted", "batch/v1", spec={})
    scene.release = [expired, deleted]
    scene.live = [diff_entry("ADD", job) for job in scene.release]
    assert scene.lines() == ["delete Job.batch/shop/deleted"]


def test_deleted_object_is_drift_even_if_the_code_changes_it(scene: DriftScene) -> None:
    scene.plain, scene.code = [diff_entry("MODIFY", OLD, "data.k")], [updated("data.k")]
    scene.live, scene.sides = [diff_entry("ADD", OLD)], [(None, OLD)]
    assert scene.drift() == GONE


def test_object_created_by_the_code_is_not_drift(scene: DriftScene) -> None:
    scene.release = []
    scene.plain = scene.live = [diff_entry("ADD", OLD)]
    scene.sides, scene.code = [(None, OLD)], [updated(op="create")]
    assert scene.drift() == []


def test_object_created_only_according_to_the_row_is_not_drift(scene: DriftScene) -> None:
    scene.release, scene.live, scene.sides = [], [diff_entry("ADD", OLD)], [(None, OLD)]
    scene.code = [updated(op="create")]
    assert scene.drift() == []


def test_field_that_the_server_derives_from_another_is_not_drift(scene: DriftScene) -> None:
    def agent(count: str, account: str) -> Tree:
        tree = kube_object(
            "DaemonSet", api_version="apps/v1", spec={"serviceAccountName": account, "serviceAccount": account}
        )
        tree["metadata"]["annotations"] = {"deprecated.daemonset.template.generation": count}
        return tree

    scene.release = [kube_object("DaemonSet", api_version="apps/v1", spec={"serviceAccountName": "code"})]
    scene.moves(agent("1", "hand"), agent("2", "code"), "spec.serviceAccountName")
    assert [it.changed_keys for it in scene.drift()] == [("spec.serviceAccountName",)]


def test_a_path_that_only_the_three_way_diff_changes_is_drift(scene: DriftScene) -> None:
    scene.moves(config("a", k="hand"), OLD, "data.k")
    assert scene.drift() == [with_line("data.k")]


def test_path_only_in_the_plain_diff_is_not_drift(scene: DriftScene) -> None:
    """The code changes it to what someone set by hand already: a deploy has nothing to put back."""
    scene.plain, scene.code = [diff_entry("MODIFY", OLD, "data.k")], [updated("data.k")]
    assert scene.drift() == []


def test_path_in_both_diffs_is_not_drift(scene: DriftScene) -> None:
    scene.plain, scene.code = [diff_entry("MODIFY", OLD, "data.k")], [updated("data.k")]
    scene.moves(config("a", k="hand", l="hand"), config("a", k="code", l="code"), "data.k", "data.l")
    assert scene.drift() == [with_line("data.l")]


def test_path_changed_only_according_to_the_row_is_not_drift(scene: DriftScene) -> None:
    scene.code = [updated("data.k")]
    scene.moves(config("a", k="stored"), OLD, "data.k")
    assert scene.drift() == []


def test_object_removed_in_both_diffs_is_not_drift(scene: DriftScene) -> None:
    scene.plain = scene.live = [diff_entry("REMOVE", OLD)]
    scene.sides, scene.code = [(OLD, None)], [updated(op="delete")]
    assert scene.drift() == []


def test_object_removed_only_in_the_plain_diff_is_not_drift(scene: DriftScene) -> None:
    """It is a hook, or gone from the cluster already."""
    scene.plain, scene.code = [diff_entry("REMOVE", OLD)], [updated(op="delete")]
    assert scene.drift() == []


@pytest.mark.parametrize("plain", [[], [diff_entry("MODIFY", OLD, "data.k")], [diff_entry("ADD", OLD)]])
@pytest.mark.parametrize("code", [[], [updated("data.k")], [updated(op="delete")]])
def test_object_removed_only_in_the_three_way_diff_fails_the_check(
    scene: DriftScene, plain: list[Tree], code: list[Change]
) -> None:
    scene.plain, scene.live, scene.sides, scene.code = plain, [diff_entry("REMOVE", OLD)], [(OLD, None)], code
    reason = scene.refusal()
    assert reason.kind == "unreadable-output"
    assert reason.names == {
        "place": "the three-way diff: ConfigMap/shop/a",
        "expected": "a removal that the plain diff shows too",
    }


def test_empty_diffs_give_no_drift(scene: DriftScene) -> None:
    assert scene.found() == DriftFound()


# paths


def test_change_only_in_the_text_format_is_drift(scene: DriftScene) -> None:
    scene.sides = [(kube_object(spec={"a": {}}), kube_object(spec={"a": {}, "b": {}}))]
    assert scene.lines() == ["update ConfigMap/shop/a spec.b"]


def test_change_only_in_the_structured_format_is_drift(scene: DriftScene) -> None:
    scene.live = [diff_entry("MODIFY", OLD, "data.k")]
    assert scene.lines() == ["update ConfigMap/shop/a data.k"]


def test_printed_path_with_equal_sides_is_not_drift(scene: DriftScene) -> None:
    scene.moves(kube_object(spec={"a": 1, "b": 1}), kube_object(spec={"a": 1, "b": 2}), "spec.a", "spec.b")
    assert scene.lines() == ["update ConfigMap/shop/a spec.b"]


def test_added_list_item_is_reported_as_one_path(scene: DriftScene) -> None:
    before, after = kube_object(spec={"l": [{"n": "a"}]}), kube_object(spec={"l": [{"n": "a"}, {"n": "b", "v": 1}]})
    scene.moves(before, after, "spec.l.1")
    assert scene.lines() == ["update ConfigMap/shop/a spec.l[1]"]


@pytest.mark.parametrize("seen", ["plain", "code"])
def test_paths_below_an_item_added_by_the_code_are_not_drift(scene: DriftScene, seen: str) -> None:
    scene.sides = [(kube_object(spec={"l": []}), kube_object(spec={"l": [{"n": "b", "v": [1]}], "x": 1}))]
    if seen == "plain":
        scene.plain = [diff_entry("MODIFY", OLD, "spec.l.0")]
    else:
        scene.code = [updated("spec.l[0]")]
    assert scene.lines() == ["update ConfigMap/shop/a spec.x"]


def test_key_that_only_shares_a_prefix_with_a_code_change_is_drift(scene: DriftScene) -> None:
    scene.code = [updated("data.k")]
    scene.moves(config("a", k="1", kk="1"), config("a", k="2", kk="2"), "data.kk", "data.k")
    assert scene.lines() == ["update ConfigMap/shop/a data.kk"]


def test_removed_map_is_reported_by_keys_that_the_code_does_not_change(scene: DriftScene) -> None:
    """Someone took the whole map away: the plugin prints it as one path, and the code changes one key of it."""
    scene.code = [updated("data.k")]
    scene.moves(config("a"), config("a", k="2", l="2"), "data.l", "data.k")
    assert scene.lines() == ["update ConfigMap/shop/a data.l"]


# releases


def test_an_uninstalled_release_has_no_drift(scene: DriftScene) -> None:
    scene.state = "uninstalled"
    scene.live = [diff_entry("ADD", OLD)]
    assert scene.found() == DriftFound()


@pytest.mark.parametrize("state", ["failed", "pending-upgrade", "superseded"])
def test_a_release_that_is_not_deployed_is_checked(scene: DriftScene, state: str) -> None:
    scene.state = state
    scene.code = [Change("Release/shop/web", "Release", "shop/web", "update", changed_keys=("status",))]
    scene.live, scene.sides = [diff_entry("ADD", OLD)], [(None, OLD)]
    assert scene.drift() == GONE


# hooks


def test_a_hook_that_becomes_a_plain_object_is_not_gone(scene: DriftScene) -> None:
    """Tried: one that deletes itself is not in the cluster, and the three-way diff adds it."""
    scene.release = [hook(OLD)]
    scene.plain, scene.code = [diff_entry("MODIFY", OLD, "metadata.annotations")], [updated("metadata.annotations")]
    scene.live, scene.sides = [diff_entry("ADD", OLD)], [(None, OLD)]
    assert scene.drift() == []


@pytest.mark.parametrize("key", ['metadata.annotations["helm.sh/hook"]', "metadata.annotations"])
def test_a_plain_object_that_becomes_a_hook_is_not_removed(scene: DriftScene, key: str) -> None:
    """Tried: ``--no-hooks`` takes it out of what the chart renders, so the three-way diff removes it."""
    scene.plain, scene.code = [diff_entry("MODIFY", OLD, key)], [updated(key)]
    scene.live, scene.sides = [diff_entry("REMOVE", OLD)], [(OLD, None)]
    assert scene.drift() == []


def test_deleted_object_that_becomes_a_hook_does_not_fail_the_check(scene: DriftScene) -> None:
    field = {"path": "metadata.annotations", "field": "helm.sh/hook", "change": "add", "newValue": "x"}
    scene.plain, scene.code = [diff_entry("MODIFY", OLD, changes=[field])], [updated(op="delete")]
    scene.live, scene.sides = [diff_entry("REMOVE", OLD)], [(OLD, None)]
    assert scene.drift() == []


def test_a_plain_object_with_a_hook_of_its_name_is_checked(scene: DriftScene) -> None:
    scene.release = [OLD, hook(OLD)]
    scene.live, scene.sides = [diff_entry("ADD", OLD)], [(None, OLD)]
    assert scene.drift() == GONE


# nulls


@pytest.mark.parametrize(
    ("tree", "live", "after"),
    [
        (config("a", k="1", n=None), config("a", k="1", n=""), config("a", k="1")),
        (config("a", n=None), config("a", n=""), kube_object()),
        (kube_object(annotations={"n": None}), kube_object(annotations={"n": ""}), kube_object(annotations={})),
    ],
)
def test_empty_string_that_the_server_made_of_a_null_is_not_drift(
    scene: DriftScene, tree: Tree, live: Tree, after: Tree
) -> None:
    """Tried: the plugin removes it in its own merge each time, and Helm 4 leaves it as it is."""
    scene.release = [tree]
    scene.moves(live, after, "data.n" if "data" in after else "data")
    assert scene.drift() == []


def test_a_null_that_someone_filled_is_drift(scene: DriftScene) -> None:
    scene.release = [config("a", n=None)]
    scene.moves(config("a", n="hand"), config("a"), "data.n")
    assert scene.lines() == ["update ConfigMap/shop/a data.n"]


def masked(**data: str) -> Tree:
    return kube_object("Secret", data=data)


@pytest.mark.parametrize("key", ["data", "stringData"])
def test_null_in_a_secret_is_not_drift(scene: DriftScene, key: str) -> None:
    nulls: dict[str, Any] = {key: {"n": None}}
    scene.release = [kube_object("Secret", **nulls)]
    scene.moves(masked(n="REDACTED # (0 bytes)"), kube_object("Secret"), "data")
    assert scene.drift() == []


# Secrets


def test_secret_path_ends_at_data(scene: DriftScene) -> None:
    scene.release = [kube_object("Secret", stringData={CANARY: CANARY})]
    before, after = (masked(**{CANARY: f"{mark * 8} # (12 bytes)"}) for mark in "-+")
    scene.moves(before, after, f"data.{CANARY}")
    found = scene.found()
    assert found.drift == (with_line("data", address="Secret/shop/a"),)
    assert CANARY not in repr(found)
    assert "12" not in repr(found)


def test_a_secret_whose_data_the_code_changes_has_no_drift_in_it(scene: DriftScene) -> None:
    scene.release = [kube_object("Secret", stringData={"k": "v"})]
    scene.plain, scene.code = [diff_entry("MODIFY", masked(), "data.k")], [updated("data", address="Secret/shop/a")]
    scene.moves(masked(k="-------- # (1 bytes)"), masked(k="++++++++ # (2 bytes)"), "data.k")
    assert scene.drift() == []


# custom resources


def widget(value: int = 1) -> Tree:
    return kube_object("Widget", "x", "example.com/v1", spec={"a": value})


CRD = kube_object(
    "CustomResourceDefinition",
    "widgets.example.com",
    "apiextensions.k8s.io/v1",
    spec={"group": "example.com", "scope": "Cluster", "names": {"kind": "Widget"}},
)


def test_unchanged_release_has_no_notes(scene: DriftScene) -> None:
    scene.release = [OLD, hook(widget()), kube_object("Role", "r", "rbac.authorization.k8s.io/v1")]
    assert scene.found().notes == ()


def test_a_custom_resource_that_is_gone_is_drift(scene: DriftScene) -> None:
    scene.release, scene.live, scene.sides = [widget()], [diff_entry("ADD", widget())], [(None, widget())]
    assert scene.lines() == ["delete Widget.example.com/shop/x"]


def test_code_change_of_cluster_scoped_custom_object_is_not_drift(scene: DriftScene) -> None:
    """Tried: the plugin writes the release's namespace for it; the code's own change read as drift of another."""
    scene.release = [CRD, widget()]
    scene.code = [updated("spec.b", address="Widget.example.com/x")]
    scene.sides = [(widget(), {**widget(), "spec": {"a": 1, "b": {}}})]
    assert scene.drift() == []


def test_deleted_cluster_scoped_custom_object_has_no_namespace(scene: DriftScene) -> None:
    scene.release, scene.live, scene.sides = [CRD, widget()], [diff_entry("ADD", widget())], [(None, widget())]
    assert scene.lines() == ["delete Widget.example.com/x"]


# what can't be told


def test_object_with_changed_api_version_is_skipped_with_a_note(scene: DriftScene) -> None:
    scene.code = [updated("apiVersion", "spec.b")]
    scene.moves(kube_object(spec={"a": 1}), kube_object(spec={"a": 2}), "spec.a")
    found = scene.found()
    assert found.drift == ()
    assert found.notes[0].startswith("objects whose apiVersion the code changes are not checked for drift")
    assert found.notes[0].endswith("(ConfigMap/shop/a)")


def test_a_new_object_that_is_in_the_cluster_already_has_no_drift(scene: DriftScene) -> None:
    scene.release, scene.plain, scene.code = [], [diff_entry("ADD", OLD)], [updated(op="create")]
    scene.moves(config("a", k="hand"), OLD, "data.k")
    found = scene.found()
    assert found.drift == ()


@pytest.mark.parametrize("op", ["create", "delete", "forget"])
def test_object_created_or_dropped_by_the_code_has_no_drift(scene: DriftScene, op: str) -> None:
    change = replace(updated(op="create"), op="none", tracking="forget") if op == "forget" else updated(op=op)
    scene.code = [change]
    scene.moves(config("a", k="hand"), OLD, "data.k")
    assert scene.drift() == []


def test_drift_is_sorted_by_address(scene: DriftScene) -> None:
    scene.release = [config("b", k="1"), OLD]
    scene.moves(config("b", k="2"), config("b", k="1"), "data.k")
    scene.moves(config("a", k="2"), OLD, "data.k")
    assert [change.address for change in scene.drift()] == ["ConfigMap/shop/a", "ConfigMap/shop/b"]


# failures


DOING = {
    STORED_DIFF: "helm diff upgrade",
    LIVE_DIFF: "helm diff upgrade --three-way-merge",
    LIVE_TEXT_DIFF: "helm diff upgrade --three-way-merge --output=diff",
}


@pytest.mark.parametrize(
    ("outcome", "kind"),
    [
        (Outcome("exited", 1, b"[]", f"Error: {CANARY}\n"), "tool-error"),
        (Outcome("exited", 2, b"[]"), "tool-error"),
        (Outcome("exited", -9, b"[]"), "tool-error"),
        (Outcome("timed-out", -2, b"[]", CANARY, limit=10), "timed-out"),
        (Outcome("too-large", -9, b"[]"), "output-too-large"),
        (Outcome("interrupted", -2, b"[]"), "tool-error"),
        (Outcome("not-started", stderr="helm: not found on PATH"), "tool-missing"),
    ],
)
@pytest.mark.parametrize("name", DOING)
def test_failed_command_fails_the_check(scene: DriftScene, name: str, outcome: Outcome, kind: Kind) -> None:
    scene.ends = {name: outcome}
    reason = scene.refusal()
    assert reason.kind == kind
    assert kind == "tool-missing" or reason.what.startswith(f"{DOING[name]} ")
    assert [event for event in scene.events if event.startswith("helm")][-1] == name


@pytest.mark.parametrize("text", [CANARY, f"{{{CANARY}", f'["{CANARY}"]', b"\xff\x00", "{}", "null"])
@pytest.mark.parametrize("name", DOING)
def test_malformed_output_fails_the_check(scene: DriftScene, name: str, text: str | bytes) -> None:
    scene.ends = {name: printed(text)}
    assert scene.refusal().kind == "unreadable-output"


def test_empty_structured_output_fails_the_check(scene: DriftScene) -> None:
    scene.ends = {LIVE_DIFF: printed()}
    assert scene.refusal().kind == "unreadable-output"


def test_failure_of_the_first_awaited_command_is_reported(scene: DriftScene) -> None:
    scene.ends = dict.fromkeys((LIVE_TEXT_DIFF, LIVE_DIFF), exited())
    assert scene.refusal().what == "helm diff upgrade --three-way-merge exited with code 1"


# values


def test_values_stay_out_of_the_result(scene: DriftScene) -> None:
    scene.release = [OLD, config("b", k=CANARY), widget()]
    scene.plain = [diff_entry("MODIFY", config("b"), "data.k", note=CANARY)]
    scene.moves(config("a", k=CANARY, l=CANARY), config("a", k=f"{CANARY}2"), "data.k")
    found = scene.found()
    assert found.drift
    assert CANARY not in f"{found!r}{found.notes}"
    assert all(not change.values for change in found.drift)
