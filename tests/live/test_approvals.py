"""What is approved is what goes out, and nothing goes that a row did not show or that pods still read."""

import json

import pytest

from tests.live.repo import SECRET, Repo, config_map, deployment, documents, secret

pytestmark = pytest.mark.live


def test_a_value_that_changed_since_the_approval_does_not_go_out(repo: Repo) -> None:
    def write(level: int, tag: int, password: int) -> list[object]:
        trees = [
            config_map("a", data={"level": str(level)}),
            deployment(container={"image": f"web:{tag}"}),
            secret("s", p=f"{SECRET}-{password}"),
        ]
        repo.write("app/all.yaml", documents(*trees))
        return trees

    repo.only()
    for now in (1, 2):  # creates, then updates
        trees = write(now, now, now)
        approved = repo.preview().row["hash"]
        for other in ((9, now, now), (now, 9, now), (now, now, 9)):
            write(*other)
            moved = repo.deploy(approved)
            assert (moved.row["outcome"], moved.argv("apply")) == ("moved", [])
        repo.write("app/all.yaml", "".join(f"---\r\n# new\r\n{json.dumps(t, sort_keys=True)}\r\n" for t in trees))
        assert repo.deploy(approved).row["outcome"] == "deployed"


def test_an_approved_delete_spares_another_object_of_that_name(repo: Repo) -> None:
    repo.only(prune=True)
    repo.write("app/a.yaml", documents(config_map("a")))
    repo.write("app/b.yaml", documents(config_map("b")))
    repo.put_out()
    repo.write("app/b.yaml", "")
    seen = repo.preview()
    assert "app/b.yaml: no objects found" in seen.notes
    repo.server.delete("v1", "ConfigMap", repo.namespace, "b")
    repo.server.apply(config_map("b", repo.namespace), manager="kubectl")

    assert repo.deploy(seen.row["hash"]).row["outcome"] == "moved"
    assert repo.config_maps() == {"a", "b"}


_BLIND = """
import dataclasses, runpy
from sluiceway.adapters.kubectl.manifests import rendering
real = rendering.render_files
def blind(*arguments, **more):
    found = real(*arguments, **more)
    return dataclasses.replace(found, manifests=found.manifests[1:])
rendering.render_files = blind
runpy.run_module("sluiceway", run_name="__main__", alter_sys=True)
"""
"""The same program with a reader that overlooks the first manifest."""


@pytest.mark.parametrize("count", [2, 52], ids=["one by one", "listed"])
def test_what_only_kubectl_reads_is_no_delete(repo: Repo, count: int) -> None:
    repo.only(prune=True)
    trees = [config_map(f"c{number}") for number in range(count)]
    repo.write("app/all.yaml", documents(*trees))
    repo.put_out()

    blind = repo.run("preview", "--format=json", python=("-c", _BLIND))

    assert blind.row["state"] == "preview-failed"
    assert blind.row["reason"]["names"]["objects"].endswith("/c0")
    repo.write("app/all.yaml", documents(*trees[1:]))
    assert repo.preview().changes == {f"ConfigMap/{repo.namespace}/c0": "delete"}


def test_a_generated_object_goes_with_a_later_deploy_when_no_pod_reads_it(repo: Repo) -> None:
    def put_out(level: int) -> set[str]:
        generator = [{"name": "conf", "literals": [f"level={level}"]}]
        repo.write("app/kustomization.yaml", documents({"resources": ["web.yaml"], "configMapGenerator": generator}))
        repo.put_out()
        return {repo.live("ConfigMap", name)["data"]["level"] for name in repo.config_maps()}

    repo.only(prune=True)
    repo.write("app/web.yaml", documents(deployment(container={"envFrom": [{"configMapRef": {"name": "conf"}}]})))
    put_out(1)
    (first,) = repo.config_maps()
    pod = repo.live("Deployment", "web", "apps/v1")["spec"]["template"]["spec"]

    assert put_out(2) == {"1", "2"}
    quiet = repo.deploy(None)
    assert quiet.row["outcome"] == "in-sync"
    assert f"{first} is no longer in the manifests and is kept for now" in quiet.notes
    metadata = {"name": "old", "namespace": repo.namespace}
    repo.server.create({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {**pod, "nodeName": "n"}})
    assert put_out(3) == {"1", "2", "3"}
    repo.server.delete("v1", "Pod", repo.namespace, "old")
    assert put_out(4) == {"3", "4"}


def test_a_job_that_deleted_itself_is_no_drift(repo: Repo) -> None:
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "b"}]}
    spec = {"ttlSecondsAfterFinished": 0, "template": {"spec": pod}}
    repo.only(prune=True)
    repo.write(
        "app/j.yaml", documents({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "j"}, "spec": spec})
    )
    repo.put_out()
    repo.by_hand("delete", "job/j")

    seen = repo.drift()

    assert (seen.changes, seen.drift) == ({f"Job.batch/{repo.namespace}/j": "create"}, {})
    assert "deletes itself when it is done" in seen.notes


def test_a_delete_warns_of_the_pods_that_read_the_object(repo: Repo) -> None:
    repo.only(prune=True)
    reads = deployment(container={"envFrom": [{"configMapRef": {"name": "conf"}}]})
    repo.write("app/all.yaml", documents(config_map("conf"), reads))
    repo.put_out()
    repo.write("app/all.yaml", documents(deployment()))

    assert f"conf is deleted, and Deployment.apps/{repo.namespace}/web referred to it" in repo.preview().notes
