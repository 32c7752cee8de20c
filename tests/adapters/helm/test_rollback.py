"""The preview of a release that is not deployed: no hash where helm would refuse it, and a way out that keeps all."""

from pathlib import Path

import pytest

from tests.adapters.helm.builders import (
    RELEASE_NOT_FOUND,
    Tree,
    config,
    history,
    hook,
    kube_object,
    manifest,
    release_output,
)
from tests.adapters.helm.scenes import OLD, PreviewScene, cluster
from tests.adapters.helm.scripted_runner import exited, printed

ADDED = config("added")
FORGET = "`kubectl delete secret sh.helm.release.v1.web.v2 --namespace=shop`"


def left(root: Path, states: str, last: tuple[Tree, ...] = (OLD,), back: tuple[Tree, ...] = (OLD,)) -> PreviewScene:
    revisions = list(enumerate(states.split(), 1))
    good = 1 if "deployed" in states else states.count("superseded")
    release = [
        printed(release_output(*last, state=revisions[-1][1], revision=len(revisions))),
        printed(release_output(*back, revision=good)),
    ]
    return PreviewScene(root, release=release, history=printed(history(*revisions)))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("states", "command"),
    [
        ("pending-install", "`helm rollback web 1 "),
        ("superseded pending-install", "`helm rollback web 2 "),
        ("deployed superseded failed pending-rollback", "`helm rollback web 1 "),
        ("superseded superseded failed pending-upgrade", "`helm rollback web 2 "),
        ("failed pending-upgrade", "`helm rollback web 2 "),
        ("superseded uninstalling", "`helm rollback web 2 "),
        ("unknown", "`helm rollback web 1 "),
        ("superseded " * 9 + "uninstalled", "`helm rollback web 10 "),
    ],
)
def test_each_stuck_state_has_recovery_advice(tmp_path: Path, states: str, command: str) -> None:
    reason = left(tmp_path, states).refusal()
    assert reason.detail == "release-pending"
    assert reason.next_step.startswith(f"If no other helm is working on it: {command}")
    assert "helm uninstall" not in reason.text


@pytest.mark.parametrize("there", [True, False])
@pytest.mark.parametrize(("last", "back"), [(ADDED, OLD), (OLD, hook(ADDED, "post-rollback"))])
def test_advice_avoids_a_rollback_that_would_delete(tmp_path: Path, last: Tree, back: Tree, there: bool) -> None:
    scene = left(tmp_path, "deployed pending-upgrade", (last,), (back,))
    scene.live = cluster(ADDED) if there else cluster(gone=[ADDED])
    step = scene.refusal().next_step
    assert f"`helm rollback web {2 if there else 1} " in step
    assert ("ConfigMap/shop/added" in step) == there


@pytest.mark.parametrize("event", ["pre-upgrade", "pre-rollback"])
def test_advice_avoids_completing_a_revision_with_risky_hooks(tmp_path: Path, event: str) -> None:
    scene = left(tmp_path, "failed pending-upgrade", (OLD, hook(ADDED, event)))
    scene.live = cluster(ADDED)
    step = scene.refusal().next_step
    assert (FORGET in step, "`helm rollback" in step) == (True, False)


@pytest.mark.parametrize("operation", ["Update", "Apply"])
def test_a_field_of_a_failed_revision_outlives_a_client_side_upgrade(tmp_path: Path, operation: str) -> None:
    scene = left(tmp_path, "deployed failed", (config("a", k="two", more="x", never="x"),))
    live = config("a", k="two", more="x")
    live["metadata"]["managedFields"] = [{"manager": "helm", "operation": operation, "fieldsV1": {"f:data": {}}}]
    scene.live = cluster(live)
    told = [note.rpartition(": ")[2] for note in scene.row().notes if note.startswith("revision 2 set fields")]
    assert told == (["data.more of ConfigMap/shop/a"] if operation == "Update" else [])


def test_advice_avoids_completing_a_revision_with_outstanding_deletes(tmp_path: Path) -> None:
    scene = left(tmp_path, "deployed pending-upgrade", (ADDED,))
    scene.live = cluster(OLD, ADDED)
    assert FORGET in scene.refusal().next_step


def test_unreadable_next_revision_blocks_the_deploy(tmp_path: Path) -> None:
    scene = left(tmp_path, "superseded")
    scene.live = cluster(kube_object("Secret", "sh.helm.release.v1.web.v2"))
    assert FORGET in scene.refusal().next_step


def test_objects_left_by_a_failed_revision_are_named(tmp_path: Path) -> None:
    scene = left(tmp_path, "deployed failed", (OLD, ADDED))
    scene.live = cluster(OLD, ADDED)
    assert (
        "revision 2 left objects that are not in the chart, and no deploy deletes them: ConfigMap/shop/added"
        in scene.row().notes
    )


def test_note_warns_that_a_retried_install_skips_install_hooks(tmp_path: Path) -> None:
    chart = (OLD, hook(ADDED, "post-install"))
    scene = left(tmp_path, "failed", chart)
    scene.render = printed(manifest(*chart))
    assert "an upgrade, which does not run these install hooks: ConfigMap/shop/added" in "".join(scene.row().notes)


@pytest.mark.parametrize("makes", [True, False])
def test_a_missing_namespace_is_a_note(tmp_path: Path, makes: bool) -> None:
    live = cluster(gone=[OLD, config("kube-root-ca.crt"), kube_object("Namespace", "shop")])
    notes = PreviewScene(tmp_path, release=exited(RELEASE_NOT_FOUND), live=live).row(createNamespace=makes).notes
    assert ("the namespace shop does not exist" in "".join(notes)) != makes
