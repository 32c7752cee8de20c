"""The preview: what the row says of what helm printed."""

from pathlib import Path

import pytest

from sluiceway.adapters.base import Preview
from sluiceway.adapters.helm.commands import RELEASE_TEMPLATE
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.model.changes import Change, Edit
from tests.adapters.helm.builders import (
    RELEASE_NOT_FOUND,
    Tree,
    config,
    history,
    hook,
    kube_object,
    manifest,
    release_output,
    with_keep_policy,
)
from tests.adapters.helm.scenes import CANARY, NEW, OLD, PreviewScene, cluster
from tests.adapters.helm.scripted_runner import exited, printed

STATUS = Change(
    "Release/shop/web", "Release", "shop/web", "update", ("status",), edits=(Edit("change", "status", ("status",)),)
)


@pytest.fixture
def scene(tmp_path: Path) -> PreviewScene:
    return PreviewScene(tmp_path)


# releases


def test_new_release_creates_every_object(scene: PreviewScene) -> None:
    scene.release = exited(RELEASE_NOT_FOUND)
    found = scene.row()
    assert found.diff.changes == (Change("ConfigMap/shop/a", "ConfigMap", "shop/a", "create"),)
    assert found.notes == ()
    assert scene.started == ["version --short", "get all", "template web"]


def test_uninstalled_release_is_installed_again(scene: PreviewScene) -> None:
    scene.release = printed(release_output(OLD, state="uninstalled", revision=3))
    found = scene.row()
    assert found.diff.changes == (Change("ConfigMap/shop/a", "ConfigMap", "shop/a", "create"),)
    assert found.notes == (
        "the release web is uninstalled since revision 3: a deploy installs it again",
        "a failure of this deploy is not rolled back, since helm's uninstall would erase the release's kept history",
    )


def test_a_failed_release_is_compared_with_the_deployed_revision(scene: PreviewScene) -> None:
    scene.release = [
        printed(release_output(NEW, state="failed", revision=3)),
        printed(release_output(OLD, revision=2, state="superseded")),
    ]
    scene.history = printed(history((1, "superseded"), (2, "deployed"), (3, "failed")))
    scene.render = printed(manifest(NEW))
    found = scene.row()
    assert found.diff.changes == (
        Change(
            "ConfigMap/shop/a",
            "ConfigMap",
            "shop/a",
            "update",
            ("data.k",),
            edits=(Edit("change", "data.k", ("data.k",)),),
        ),
        STATUS,
    )
    (note,) = found.notes
    assert note.startswith(
        "the release web is failed since revision 3: revision 2 is deployed, and the row compares with"
    )
    assert scene.runner.lines[2:-1] == [
        "helm history web --namespace=shop --output=json",
        f"helm get all web --namespace=shop --revision=2 --template={RELEASE_TEMPLATE}",
        "helm template web ./web --namespace=shop --is-upgrade --dry-run=server",
    ]


def test_object_change_in_failed_revision_only_is_not_shown(scene: PreviewScene) -> None:
    scene.release = [printed(release_output(NEW, state="failed", revision=3)), printed(release_output(OLD, revision=2))]
    scene.history = printed(history((2, "deployed"), (3, "failed")))
    found = scene.row()
    assert found.diff.changes == (STATUS,)


def test_a_failed_release_that_never_was_deployed_is_compared_with_its_last_revision(scene: PreviewScene) -> None:
    scene.release = printed(release_output(OLD, state="failed"))
    scene.history = printed(history((1, "failed")))
    scene.again = printed(manifest(NEW))
    found = scene.row()
    assert [change.address for change in found.diff.changes] == ["ConfigMap/shop/a", "Release/shop/web"]
    assert "the release web is failed since revision 1: no revision is deployed" in found.notes[0]
    assert scene.started.count("get all") == 1


@pytest.mark.parametrize("state", ["failed", "superseded"])
def test_a_release_that_is_not_deployed_is_never_in_sync(scene: PreviewScene, state: str) -> None:
    scene.release = printed(release_output(OLD, state=state))
    scene.history = printed("[]")
    assert STATUS in scene.row().diff.changes


def test_deployed_revision_deleted_during_preview_counts_as_not_installed(scene: PreviewScene) -> None:
    """Someone deletes it between the two commands: then nothing is installed."""
    scene.release = [printed(release_output(OLD, state="failed", revision=3)), exited(RELEASE_NOT_FOUND)]
    scene.history = printed(history((2, "deployed"), (3, "failed")))
    assert {change.op for change in scene.row().diff.changes} == {"create", "update"}


# what stays in the cluster


def test_kept_objects_and_dropped_hooks_are_forgotten(scene: PreviewScene) -> None:
    scene.release = printed(release_output(OLD, with_keep_policy(config("k")), hook(config("h")), config("gone")))
    assert scene.changes() == [
        "delete ConfigMap/shop/gone",
        "forget ConfigMap/shop/h",
        "forget ConfigMap/shop/k",
    ]


def test_notes_explain_why_a_forgotten_object_stays(scene: PreviewScene) -> None:
    scene.release = printed(release_output(OLD, with_keep_policy(config("k")), hook(config("h"))))
    of_kept, of_hook = scene.row().notes
    assert of_kept.startswith(
        "ConfigMap/shop/k is no longer in the chart and stays in the cluster, because of its annotation"
    )
    assert of_hook.startswith(
        "ConfigMap/shop/h is no longer in the chart, but stays in the cluster if it exists, because helm"
    )


def test_a_hook_of_another_event_is_only_stored(scene: PreviewScene) -> None:
    """Tried: no deploy makes it, and the row has it as any other change of the release."""
    idle, runs = hook(config("idle")), hook(config("runs"))
    idle["metadata"]["annotations"]["helm.sh/hook"] = "pre-install,post-delete"
    scene.release, scene.render = printed(release_output(OLD)), printed(manifest(OLD, idle, runs))
    row = scene.row(keep=True)
    assert row.notes == (
        "these hooks do not run on upgrade, so this deploy only stores them with the release (ConfigMap/shop/idle)",
    )
    assert [it.name for it in row.diff.changes if it.only_stored] == ["shop/idle"]
    assert row.plan is not None
    assert row.plan.applied == ("ConfigMap/shop/a", "ConfigMap/shop/runs")


def test_object_that_becomes_a_hook_is_deleted_with_a_note(scene: PreviewScene) -> None:
    scene.release, scene.render = printed(release_output(OLD)), printed(manifest(hook(OLD)))
    row = scene.row()
    assert [(change.op, change.address) for change in row.diff.changes] == [("delete", "ConfigMap/shop/a")]
    assert row.notes == ("these objects become hooks, so the upgrade deletes the existing ones: ConfigMap/shop/a",)


# what is kept for the deploy


def test_a_plan_is_kept_only_when_it_is_asked_for(scene: PreviewScene) -> None:
    assert scene.row().plan is None


def test_plan_has_the_deploy_render_and_the_row_changes(scene: PreviewScene) -> None:
    only_install = config("of-the-install")
    scene.render, scene.again = printed(manifest(NEW, only_install)), printed(manifest(NEW))
    found = scene.run(keep=True)
    assert isinstance(found, Preview)
    assert isinstance(found.plan, HelmPlan)
    assert [item.tree["data"] for item in found.plan.readings.rendered] == [NEW["data"]]
    assert found.plan.changes == found.diff.changes
    assert "two" not in repr(found.plan)


def test_fingerprint_differs_between_renders(scene: PreviewScene, tmp_path: Path) -> None:
    other, third = PreviewScene(tmp_path / "other"), PreviewScene(tmp_path / "third")
    third.render = printed(manifest(NEW))
    first = scene.row().fingerprint
    assert first == other.row().fingerprint != third.row().fingerprint


def test_shape_lists_rendered_objects_in_order(scene: PreviewScene) -> None:
    role = kube_object("ClusterRole", "r", "rbac.authorization.k8s.io/v1")
    scene.render = printed(manifest(OLD, role, hook(config("h"))))
    assert scene.row().shape == (
        "v1 ConfigMap shop a",
        "rbac.authorization.k8s.io/v1 ClusterRole - r",
        "v1 ConfigMap shop h (hook)",
    )


# values


@pytest.mark.slow
@pytest.mark.parametrize(
    "tree", [config("a", k=CANARY), kube_object("Secret", stringData={"k": CANARY}), kube_object(spec=CANARY)]
)
@pytest.mark.parametrize("keep", [False, True])
def test_values_stay_out_of_the_preview(scene: PreviewScene, tree: Tree, keep: bool) -> None:
    scene.release = printed(release_output(tree), CANARY)
    scene.render = printed(manifest(config("a", k=f"{CANARY}2"), hook(config("h", k=CANARY))), CANARY)
    found = scene.run(keep=keep)
    assert isinstance(found, Preview)
    assert found.diff.changes
    assert CANARY not in f"{found!r}{found.notes}{found.shape}"


def test_values_that_are_asked_for_are_shown(scene: PreviewScene) -> None:
    scene.render = printed(manifest(NEW))
    scene.shows = True
    ((value,),) = (change.values for change in scene.row().diff.changes)
    assert (value.path, value.old, value.new) == ("data.k", "one", "two")


def test_a_chart_that_renders_nothing_is_not_installed(scene: PreviewScene) -> None:
    scene.render, scene.release = printed("\n"), exited("Error: release: not found\n")
    row = scene.row()
    assert (row.diff.changes, row.notes) == (
        (),
        ("the chart renders no object with these values: no release is installed",),
    )


def test_objects_that_a_failed_install_never_created_are_created_and_not_deleted(scene: PreviewScene) -> None:
    scene.release, scene.history = (
        printed(release_output(OLD, config("b"), state="failed")),
        printed(history((1, "failed"))),
    )
    scene.live = cluster(gone=[OLD, config("b")])
    assert scene.changes() == ["create ConfigMap/shop/a", "update Release/shop/web status"]
