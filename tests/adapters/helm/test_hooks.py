"""What the hooks of a deploy do to the objects of their names, and whose those are."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from sluiceway.adapters.errors import returns_failure
from sluiceway.adapters.helm import manifests
from sluiceway.adapters.helm.client import HelmClient
from sluiceway.adapters.helm.deploy.preflight import check_cluster
from sluiceway.adapters.helm.hooks.effects import HookEffects, Hooks
from sluiceway.adapters.helm.live.lookup import ClusterState, revision_ref
from sluiceway.adapters.helm.manifests import (
    BEFORE_HOOK_CREATION,
    DELETE_POLICY_ANNOTATION,
    HOOK_ANNOTATION,
    HOOK_FAILED,
    HOOK_SUCCEEDED,
    ChartManifest,
)
from sluiceway.adapters.helm.preview.plan import HelmPlan
from sluiceway.adapters.helm.preview.readings import ReleaseReadings
from sluiceway.adapters.helm.release import Release
from sluiceway.adapters.kubernetes import object_changes
from sluiceway.adapters.kubernetes.objects import LiveObject
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Failure
from tests.adapters.helm.builders import Tree, config, kube_object, manifest, release_output
from tests.adapters.helm.scenes import OLD, RELEASE, PreviewScene
from tests.adapters.helm.scripted_runner import helm_stack, printed, returns_reason

EARLY, ENDED, LATE = (f"2026-01-0{day}T00:00:00Z" for day in (1, 2, 3))
SETTINGS, CLAIM = config("settings", k="v"), kube_object("PersistentVolumeClaim", "data")
INSTANCE = "app.kubernetes.io/instance"
NOT_OURS = "is not part of this release: ConfigMap/shop/settings"


def job(image: str = "migrate:1", **spec: Any) -> Tree:
    return kube_object(
        "Job", "migrate", "batch/v1", spec={"template": {"spec": {"containers": [{"image": image}]}}, **spec}
    )


def about(tree: Tree, **metadata: Any) -> Tree:
    return {**tree, "metadata": {**tree["metadata"], **metadata}}


def hook(tree: Tree, policy: str | None = None, events: str = "pre-install,pre-upgrade") -> Tree:
    return about(
        tree, annotations={HOOK_ANNOTATION: events} | ({} if policy is None else {DELETE_POLICY_ANNOTATION: policy})
    )


def left(tree: Tree, manager: str = "helm", operation: str = "Apply", at: str = EARLY) -> Tree:
    """Return the object as the cluster holds it."""
    fields: Tree = {"f:metadata": {"f:annotations": {f"f:{HOOK_ANNOTATION}": {}}}}
    entry = {"manager": manager, "operation": operation, "time": at, "fieldsType": "FieldsV1", "fieldsV1": fields}
    return about(tree, creationTimestamp=at, managedFields=[entry])


def marked(tree: Tree, release: str = "web") -> Tree:
    return about(tree, annotations={"meta.helm.sh/release-name": release, "meta.helm.sh/release-namespace": "shop"})


def read(*trees: Tree) -> list[ChartManifest]:
    return manifests.parse_manifests(manifest(*trees), "shop")


def upgrade(*chart: Tree, before: list[Tree] | None = None, revision: int = 1) -> Hooks:
    last = Release("deployed", revision, read(*(chart if before is None else before)))
    return Hooks(read(*chart), last, last)


def foreseen(root: Path, hooks: Hooks, *there: Tree, earlier: Tree = OLD) -> HookEffects | Reason:
    client = HelmClient.for_stack(
        helm_stack(root, {RELEASE: printed(release_output(earlier, state="failed", revision=2))}).workplace
    )
    objects = dict.fromkeys(hooks.list_needed_objects(client.target)) | {item.ref: item.object for item in read(*there)}
    if hooks.last:
        objects[revision_ref(client.target, hooks.last.revision)] = LiveObject(left(kube_object("Secret"), at=ENDED))
    return returns_reason(hooks.predict)(client, ClusterState(objects), ())


def ops(found: HookEffects | Reason) -> list[str]:
    assert isinstance(found, HookEffects), found
    return [change.op for change in found.changes]


def words(found: HookEffects | Reason) -> str:
    return f"refused: {found.text}" if isinstance(found, Reason) else "\n".join(found.notes)


@pytest.mark.parametrize(
    ("policy", "there", "gone"),
    [
        (None, ["replace"], ["create"]),
        (f" {BEFORE_HOOK_CREATION.upper()} ,odd", ["replace"], ["create"]),
        (f"{BEFORE_HOOK_CREATION},{HOOK_SUCCEEDED}", ["delete"], []),
        (HOOK_SUCCEEDED, ["delete"], []),
        (HOOK_FAILED, [], ["create"]),
        ("odd", [], ["create"]),
        ("", [], ["create"]),
    ],
)
def test_delete_policy_decides_the_operation(
    tmp_path: Path, policy: str | None, there: list[str], gone: list[str]
) -> None:
    tree = hook(SETTINGS, policy)
    assert ops(foreseen(tmp_path / "there", upgrade(tree), left(tree))) == there
    assert ops(foreseen(tmp_path / "gone", upgrade(tree))) == gone


@pytest.mark.parametrize("events", ["pre-install", "test", "pre-delete"])
def test_a_hook_that_this_deploy_does_not_run_touches_nothing(tmp_path: Path, events: str) -> None:
    assert foreseen(tmp_path, upgrade(hook(SETTINGS, events=events)), SETTINGS) == HookEffects()


@pytest.mark.parametrize(
    ("events", "policy", "stays_plain", "op"),
    [
        ("pre-upgrade", None, False, "delete"),
        ("post-upgrade", HOOK_FAILED, False, "replace"),
        ("pre-upgrade", f"{BEFORE_HOOK_CREATION},{HOOK_SUCCEEDED}", True, "replace"),
        ("post-upgrade", f"{BEFORE_HOOK_CREATION},{HOOK_SUCCEEDED}", True, "delete"),
    ],
)
def test_hook_named_like_a_plain_object_gets_the_right_operation(
    tmp_path: Path, events: str, policy: str | None, stays_plain: bool, op: str
) -> None:
    hooks = upgrade(hook(SETTINGS, policy, events), *[SETTINGS][:stays_plain], before=[SETTINGS])
    assert ops(foreseen(tmp_path, hooks, marked(SETTINGS))) == [op]


def test_hook_annotation_counts_on_a_list_and_not_on_its_items() -> None:
    of_list, of_item = read(hook(kube_object("List", items=[SETTINGS])), kube_object("List", items=[hook(CLAIM)]))
    assert (of_list.is_hook, of_list.is_applied_on("upgrade"), of_item.is_hook) == (True, True, False)


def test_the_row_is_the_same_after_the_cluster_removed_a_finished_job(tmp_path: Path) -> None:
    tree = hook(job(ttlSecondsAfterFinished=60))
    there = foreseen(tmp_path / "there", upgrade(tree), left(tree))
    assert (ops(there), there) == (["replace"], foreseen(tmp_path / "gone", upgrade(tree)))


@pytest.mark.parametrize(
    ("tree", "there", "note"),
    [
        (hook(job(), HOOK_SUCCEEDED), False, "also runs: Job migrate"),
        (hook(job(), HOOK_FAILED), False, "no later deploy can run this hook while its object exists: Job migrate"),
        (hook(CLAIM), True, "DATA IS LOST: this deploy deletes PersistentVolumeClaim data"),
        (hook(CLAIM), False, "every later deploy will delete PersistentVolumeClaim data"),
        (hook(SETTINGS, "hook-suceeded"), False, "helm ignores an unknown policy"),
    ],
)
def test_hook_effects_are_explained_in_notes(tmp_path: Path, tree: Tree, there: bool, note: str) -> None:
    assert note in words(foreseen(tmp_path, upgrade(tree), *[left(tree)][:there]))


def test_a_stack_in_sync_says_that_helm_skips_an_unknown_event(tmp_path: Path) -> None:
    render = printed(manifest(OLD), 'level=INFO msg="skipping unknown hooks" hookTypes=pre-instal\n')
    row = PreviewScene(tmp_path, render=render).row()
    assert (row.diff.changes, ["unknown event" in note for note in row.notes]) == ((), [True])


# what is left over

KEPT_JOB = hook(job(), HOOK_FAILED)


def test_helm_4_does_not_run_a_job_that_is_left_over(tmp_path: Path) -> None:
    found = foreseen(tmp_path, upgrade(KEPT_JOB), left(KEPT_JOB))
    assert isinstance(found, HookEffects)
    assert found.skipped == ("Job.batch/shop/migrate",)
    assert words(found).startswith("does NOT run again: Job migrate.")


@pytest.mark.parametrize(
    ("is_helm_3", "there", "why"),
    [
        (True, left(KEPT_JOB), "because it already exists"),
        (False, left(KEPT_JOB, operation="Update"), "because it already exists"),
        (False, left(KEPT_JOB) | {"status": {"conditions": [{"type": "Failed", "status": "True"}]}}, "it has failed"),
        (False, left(hook(job("migrate:0"), HOOK_FAILED)), "changes its pod template"),
        (False, left(hook(job("migrate:0"), HOOK_FAILED), manager="helm4"), "changes its pod template"),
    ],
)
def test_leftover_that_helm_would_fail_on_is_refused(tmp_path: Path, is_helm_3: bool, there: Tree, why: str) -> None:
    said = words(foreseen(tmp_path, replace(upgrade(KEPT_JOB), is_helm_3=is_helm_3), there))
    assert why in said
    assert "`kubectl delete job.batch/migrate --namespace=shop`" in said


@pytest.mark.parametrize(
    "tree", [hook(CLAIM, HOOK_FAILED), hook(kube_object("CustomResourceDefinition", "a", "apiextensions.k8s.io/v1"))]
)
def test_advice_never_deletes_an_object_with_data(tmp_path: Path, tree: Tree) -> None:
    said = words(foreseen(tmp_path, replace(upgrade(tree), is_helm_3=True), left(tree)))
    assert (said.startswith("refused"), "delete" in said) == (True, False)


@pytest.mark.parametrize(("operation", "is_refused"), [("Apply", False), ("Update", True), (None, True)])
def test_apply_method_for_adopted_hook_is_read_from_a_plain_object(
    tmp_path: Path, operation: str | None, is_refused: bool
) -> None:
    plain, kept = kube_object("Secret"), hook(SETTINGS, HOOK_FAILED)
    existing = [marked(SETTINGS), *([left(plain, operation=operation)] if operation else [])]
    assert isinstance(foreseen(tmp_path, upgrade(plain, kept, before=[plain]), *existing), Reason) == is_refused


def test_helm_3_refuses_a_hook_that_is_created_twice(tmp_path: Path) -> None:
    hooks = Hooks(read(hook(SETTINGS, HOOK_FAILED, "pre-install,post-install")), is_helm_3=True)
    assert words(foreseen(tmp_path, hooks)).startswith("refused: helm would create a hook twice")


# whose it is

LABELLED = hook(about(SETTINGS, labels={INSTANCE: "web"}))


@pytest.mark.parametrize(
    "there",
    [
        SETTINGS,
        left(LABELLED, "kubectl-create"),
        left(LABELLED, at=LATE),
        left(about(LABELLED, labels={INSTANCE: "other"})),
        marked(left(LABELLED), "other"),
    ],
    ids=["by hand", "a copy by hand", "after our last deploy", "another's label", "another's marks"],
)
def test_foreign_object_that_replaced_the_hook_object_is_refused(tmp_path: Path, there: Tree) -> None:
    assert NOT_OURS in words(foreseen(tmp_path, upgrade(LABELLED), there))


def test_object_of_a_hook_that_the_release_never_ran_is_refused(tmp_path: Path) -> None:
    tree = hook(SETTINGS, events="pre-upgrade")
    assert NOT_OURS in words(foreseen(tmp_path / "upgrade", upgrade(tree), left(tree)))
    assert NOT_OURS in words(foreseen(tmp_path / "install", Hooks(read(hook(SETTINGS))), left(tree)))


@pytest.mark.parametrize("there", [left(LABELLED), marked(SETTINGS)])
def test_install_replaces_an_object_that_names_its_release(tmp_path: Path, there: Tree) -> None:
    assert ops(foreseen(tmp_path, Hooks(read(LABELLED)), there)) == ["replace"]


def test_hook_object_of_a_rolled_back_deploy_belongs_to_the_release(tmp_path: Path) -> None:
    tree = hook(SETTINGS)
    hooks = upgrade(tree, before=[OLD], revision=3)
    assert ops(foreseen(tmp_path / "ours", hooks, left(tree), earlier=tree)) == ["replace"]
    assert NOT_OURS in words(foreseen(tmp_path / "never", hooks, left(tree)))


def test_unreadable_hook_object_is_refused(tmp_path: Path) -> None:
    hooks, denied = upgrade(hook(SETTINGS)), Reason("tool-error", "may not get it")
    live = ClusterState(denied={hooks.rendered[0].ref: denied})
    assert returns_reason(hooks.predict)(HelmClient.for_stack(helm_stack(tmp_path, {}).workplace), live, ()) is denied


# right before helm starts


def checked(root: Path, tree: Tree, there: Tree) -> HelmPlan | Failure:
    """Check a plan that creates the hook, when an object of its name has come."""
    (item,) = read(tree)
    last = Release("deployed", 1, [item])
    plan = HelmPlan(ReleaseReadings([item], last, last), (object_changes.create_change(item.object),))
    now = ReleaseReadings(live=ClusterState({it.ref: it.object for it in read(there)}))
    return returns_failure(check_cluster)(HelmClient.for_stack(helm_stack(root, {}).workplace), plan, now)


@pytest.mark.parametrize(
    ("there", "why"), [(SETTINGS, NOT_OURS), (marked(SETTINGS), "did not exist during the preview")]
)
def test_object_created_since_the_preview_is_not_deleted(tmp_path: Path, there: Tree, why: str) -> None:
    found = checked(tmp_path, hook(SETTINGS), there)
    assert isinstance(found, Failure)
    assert why in found.reason.text


def test_skipped_hook_is_not_reported_as_applied(tmp_path: Path) -> None:
    found = checked(tmp_path, KEPT_JOB, left(KEPT_JOB))
    assert isinstance(found, HelmPlan)
    assert found.applied == ()
