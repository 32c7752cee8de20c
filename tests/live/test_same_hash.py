"""A kubectl stack's hash moves if its deploy would differ, and holds if nothing that matters has happened."""

import json
import secrets
import shutil
import subprocess
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from tests.live.repo import SECRET, Answer, Repo, config_map, deployment, documents, secret

pytestmark = pytest.mark.live

NO_CONFIG_MAPS = {
    "apiGroups": ["", "apps"],
    "resources": ["deployments", "secrets", "namespaces"],
    "verbs": ["get", "patch", "create"],
}
PREVIEWER = {"apiGroups": ["*"], "resources": ["*"], "verbs": ["get", "patch", "create"]}


def stateful_set(image: str = "db:1", replicas: int = 1) -> Any:
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    tree = deployment(
        "db",
        container={"image": image},
        replicas=replicas,
        persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete", "whenDeleted": "Delete"},
        volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": claim}],
    )
    return {**tree, "kind": "StatefulSet"}


def job(name: str, **spec: Any) -> Any:
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "b"}]}
    spec["template"] = {"spec": pod}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name}, "spec": spec}


def write(repo: Repo, *trees: Any) -> None:
    repo.write("app/all.yaml", documents(*trees))


def as_user(repo: Repo, rule: Any) -> dict[str, str]:
    return {"KUBECONFIG": str(repo.cluster.user_kubeconfig(f"user-{secrets.token_hex(3)}", [rule]))}


def scale(repo: Repo, kind: str, name: str, replicas: int) -> None:
    """Scale as the horizontal autoscaler does."""
    body = {"spec": {"replicas": replicas}}
    repo.server.patch(
        "apps/v1", kind, repo.namespace, name, body, manager="kube-controller-manager", subresource="scale"
    )


def commit(repo: Repo) -> None:
    author = ("-c", "user.name=a", "-c", "user.email=a@example.com")
    for arguments in (("init",), ("add", "."), (*author, "commit", "-m", "code")):
        argv = ["git", *arguments]
        subprocess.run(argv, cwd=repo.root, env=repo.environment, check=True, capture_output=True)


def clone(repo: Repo, place: Path) -> Repo:
    other = replace(repo, root=place / "other" / "checkout")
    shutil.copytree(repo.root, other.root, dirs_exist_ok=True)
    return other


def outcome(repo: Repo, approved: Answer, *more: str, **environment: str) -> str:
    return str(repo.deploy(approved.row["hash"], *more, **environment).row["outcome"])


def effects(answer: Answer) -> set[tuple[str, str]]:
    return {(effect["kind"], effect["address"].rpartition("/")[2]) for effect in answer.row["effects"]}


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.2)


@pytest.mark.parametrize(
    "build",
    [
        lambda value: config_map("a", data={"days": str(value)}),
        lambda value: deployment(replicas=value),
        lambda value: secret("s", password=f"{SECRET}-{value}"),
    ],
    ids=["string", "number", "secret"],
)
def test_a_colleagues_deploy_of_another_old_value_moves_the_hash(repo: Repo, build: Callable[[int], Any]) -> None:
    repo.only()
    write(repo, build(1))
    repo.put_out()
    write(repo, build(3))
    approved = repo.preview()

    for value, expected in ((2, "moved"), (1, "deployed")):
        write(repo, build(value))
        repo.put_out()
        write(repo, build(3))
        assert outcome(repo, approved) == expected


def test_another_clone_and_role_and_other_managers_keys_do_not_count(repo: Repo, tmp_path: Path) -> None:
    repo.configure(repo.stack(entry={"inputs": ["notes/**"]}, prune=True))
    repo.write("notes/a.txt", "one")
    write(repo, secret("s", p=f"{SECRET}-1"), stateful_set(), config_map("a"))
    repo.put_out()
    write(repo, secret("s", p=f"{SECRET}-2"), config_map("a", data={"k": "2"}), job("j"))
    commit(repo)
    approved = repo.preview(**as_user(repo, PREVIEWER))
    assert effects(approved) == {("run", "j"), ("delete-claims", "db")}

    repo.server.patch("v1", "Secret", repo.namespace, "s", {"stringData": {"theirs": "x"}})
    other = clone(repo, tmp_path)
    repo.write("notes/a.txt", "two")
    assert outcome(repo, approved) == "moved"
    assert outcome(other, approved) == "deployed"


@pytest.mark.parametrize("is_forced", [True, False], ids=["forceConflicts", "repair"])
def test_an_autoscaler_moves_no_hash(repo: Repo, is_forced: bool) -> None:
    repo.configure(repo.stack(forceConflicts=is_forced), dashboard={"showValues": ["spec.replicas"]})
    write(repo, deployment(replicas=2))
    repo.put_out()
    write(repo, deployment(replicas=2, container={"image": "nginx:2"}))
    scale(repo, "Deployment", "web", 5)
    approved = repo.preview() if is_forced else repo.drift()
    assert effects(approved) == {("overwrite", "web")}

    scale(repo, "Deployment", "web", 7)
    assert outcome(repo, approved, *([] if is_forced else ["--repair-drift"])) == "deployed"


def test_a_repair_covers_what_was_written_by_hand(repo: Repo) -> None:
    repo.only(prune=True)
    write(repo, deployment(minReadySeconds=1), config_map("a"))
    repo.put_out()
    repo.by_hand("patch", "deployment/web", '-p={"spec": {"minReadySeconds": 2}}')
    repo.by_hand("delete", "configmap/a")
    approved = repo.drift()
    assert effects(approved) == {("overwrite", "web"), ("recreate", "a")}

    for seconds, expected in ((3, "moved"), (2, "deployed")):
        repo.by_hand("patch", "deployment/web", f'-p={{"spec": {{"minReadySeconds": {seconds}}}}}')
        assert outcome(repo, approved, "--repair-drift") == expected


def test_the_row_names_the_claims_that_the_live_size_loses(repo: Repo) -> None:
    repo.only(forceConflicts=True)
    write(repo, stateful_set())
    repo.put_out()
    scale(repo, "StatefulSet", "db", 3)

    approved = repo.preview()

    (effect,) = (effect for effect in approved.row["effects"] if effect["kind"] == "delete-claims")
    assert effect["objects"] == [f"PersistentVolumeClaim/{repo.namespace}/data-db-{number}" for number in (1, 2)]
    assert not [command for command in approved.commands if "PersistentVolumeClaim" in " ".join(command)]
    scale(repo, "StatefulSet", "db", 4)
    assert outcome(repo, approved) == "moved"


@pytest.mark.parametrize("fate", ["stays", "changes", "is pruned", "is destroyed"])
def test_a_job_may_expire_before_the_deploy(repo: Repo, fate: str) -> None:
    repo.only(prune=True)
    write(repo, config_map("a"), job("j", ttlSecondsAfterFinished=600))
    repo.put_out()
    jobs = {"stays": [job("j", ttlSecondsAfterFinished=600)], "changes": [job("j", ttlSecondsAfterFinished=900)]}
    write(repo, config_map("a", data={"k": "2"}), *jobs.get(fate, []))
    if fate == "is destroyed":
        repo.configure(repo.stack(entry={"destroy": True}, prune=True))
    approved = repo.preview()
    assert effects(approved) == ({("run", "j")} if fate in jobs else set())

    repo.by_hand("delete", "job/j")
    assert outcome(repo, approved) == "deployed"
    assert bool(repo.live("Job", "j", "batch/v1")) == (fate in jobs)


def test_a_job_without_a_time_to_live_does_not_run_again_unapproved(repo: Repo) -> None:
    repo.only()
    write(repo, config_map("a"), job("j"))
    repo.put_out()
    write(repo, config_map("a", data={"k": "2"}), job("j"))
    approved = repo.preview()
    repo.by_hand("delete", "job/j")
    assert outcome(repo, approved) == "moved"


def test_an_app_and_its_namespace_are_deployed_and_destroyed_from_one_report_each(repo: Repo) -> None:
    name = f"{repo.namespace}-app"
    repo.write(
        "base/ns.yaml",
        documents({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": {"a": "b"}}}),
    )
    write(repo, config_map("a"), stateful_set())

    def deploy_report(*stacks: str) -> Answer:
        approved = repo.preview(*stacks)
        report = repo.root.parent / "report.json"
        report.write_text(approved.out)
        deployed = repo.run("deploy", f"--approved={report}", "--format=json")
        assert {row["outcome"] for row in deployed.rows.values()} == {"deployed"}, deployed.out
        return approved

    def configure(**entry: Any) -> None:
        app = repo.stack(entry={"dependsOn": ["base"], **entry}, namespace=name, prune=True)
        repo.configure(repo.stack("base", entry, prune=True), app)

    configure()
    deploy_report("base")
    deploy_report("app")
    configure(destroy=True)
    approved = deploy_report()
    assert [effect["kind"] for effect in approved.rows["base"]["effects"]] == ["delete-contents"]
    wait_until(lambda: repo.server.get("v1", "Namespace", None, name) is None)


@pytest.mark.parametrize("has_git", [True, False], ids=["git", "no git"])
@pytest.mark.parametrize("kustomizes", [True, False], ids=["kustomization", "manifests"])
def test_a_hash_without_a_key_covers_the_code(repo: Repo, tmp_path: Path, has_git: bool, kustomizes: bool) -> None:
    repo.only()
    write(repo, deployment(replicas=1))
    repo.write("app/secret.yaml", documents(secret("s", p=SECRET)))
    if kustomizes:
        repo.write("app/kustomization.yaml", documents({"resources": ["all.yaml", "secret.yaml"]}))
    if has_git:
        commit(repo)
    keyless = as_user(repo, NO_CONFIG_MAPS)
    approved = repo.preview(**keyless)
    assert ("does not cover values from app/secret.yaml" in approved.notes) == (not has_git)
    other = clone(repo, tmp_path)

    write(repo, deployment(replicas=2000))
    assert (outcome(repo, approved, **keyless), outcome(repo, approved)) == ("moved", "moved")
    # This account can read the key.
    other.write("app/all.yaml", f"# a comment\r\n{json.dumps(deployment(replicas=1))}")
    assert outcome(other, approved) == "deployed"


def test_a_keyless_destroy_spares_another_object_of_that_name(repo: Repo) -> None:
    repo.only(prune=True)
    write(repo, deployment())
    repo.put_out()
    inventory = {**PREVIEWER, "resourceNames": ["web", *repo.inventories()]}
    repo.configure(repo.stack(entry={"destroy": True}, prune=True))
    approved = repo.preview(**as_user(repo, inventory))
    assert "can't be tied to one cluster" in approved.notes

    repo.by_hand("delete", "deployment/web")
    repo.by_hand("apply", "--server-side", "-f", "app/all.yaml")
    assert outcome(repo, approved) == "moved"
    assert outcome(repo, repo.preview(**as_user(repo, inventory))) == "deployed"


def test_two_contexts_of_one_cluster_share_objects(repo: Repo) -> None:
    repo.environment["KUBECONFIG"] = str(shutil.copy(repo.cluster.kubeconfig, repo.machine / "kubeconfig"))
    context = json.loads(repo.by_hand("config", "view", "--output=json"))["contexts"][0]["context"]
    repo.by_hand("config", "set-context", "staging", f"--cluster={context['cluster']}", f"--user={context['user']}")
    write(repo, config_map("a"))
    repo.write("staging/all.yaml", documents(config_map("a")))
    repo.configure(repo.stack(context=repo.cluster.context), repo.stack("staging", context="staging"))

    rows = repo.preview().rows

    assert any(note.startswith("shares objects with staging") for note in rows["app"]["notes"])
