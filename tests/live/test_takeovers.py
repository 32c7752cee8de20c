"""What people deployed before is taken over by a plain deploy, and a forced apply takes only what its row showed."""

import time
from typing import Any

import pytest

from tests.live.repo import Repo, config_map, deployment, documents, secret

pytestmark = pytest.mark.live

IMAGE = "spec.template.spec.containers[0].image"


def write(repo: Repo, image: str, key: str = "1", *more: Any) -> None:
    """Write a set with values that the server spells otherwise: they conflict although nothing differs."""
    env = [{"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}]
    web = deployment(container={"image": image, "env": env, "resources": {"limits": {"cpu": "1000m"}}})
    repo.write("app/all.yaml", documents(web, config_map("c", data={"k": key}), *more))


def values(repo: Repo) -> tuple[str, str]:
    (container,) = repo.live("Deployment", "web", "apps/v1")["spec"]["template"]["spec"]["containers"]
    return container["image"], repo.live("ConfigMap", "c")["data"]["k"]


@pytest.mark.parametrize(
    ("former", "made", "options"),
    [
        ("kubectl-client-side-apply", ("apply",), {}),
        ("kubectl-create", ("create",), {"prune": True, "concurrency": 2}),
        ("kubectl", ("apply", "--server-side"), {"fieldManager": "mine"}),
    ],
)
def test_two_plain_deploys(repo: Repo, former: str, made: tuple[str, ...], options: dict[str, Any]) -> None:
    repo.only(**options)
    write(repo, "web:1")
    repo.by_hand(*made, "-f", "app")
    write(repo, "web:2")

    seen = repo.drift()

    web = seen.row["changes"][-1]
    assert (web["tracking"], [(it["manager"], it["keys"]) for it in web["holders"]]) == ("import", [(former, [IMAGE])])
    assert seen.drift == {}
    assert "app |" not in seen.err
    assert "+        image: web:2" in repo.run("diff", "app").out
    assert repo.deploy(seen.row["hash"]).row["outcome"] == "deployed"
    write(repo, "web:2", "2")
    assert repo.put_out().row["counts"]["tracking"] == 0
    assert values(repo) == ("web:2", "2")


def test_a_takeover_does_not_take_along_what_a_controller_holds(repo: Repo) -> None:
    repo.only()
    write(repo, "web:1")
    repo.by_hand("apply", "-f", "app")
    repo.server.patch("v1", "ConfigMap", repo.namespace, "c", {"data": {"k": "theirs"}}, manager="operator")

    refused = repo.deploy(None)

    assert refused.row["reason"]["names"] == {"manager": "operator", "field": "data.k", "object": "ConfigMap c"}
    assert values(repo) == ("web:1", "theirs")


@pytest.mark.parametrize(
    ("meanwhile", "outcome", "left"),
    [
        ("""patch configmap c -p '{"data": {"k": "hand"}}'""", "moved", ("web:1", "hand")),
        ("create configmap new --from-literal=k=hand", "moved", ("web:1", "1")),
        ("scale deployment web --replicas=2", "deployed", ("web:2", "1")),
        ("set image deployment/web '*=web:3'", "moved", ("web:3", "1")),
    ],
    ids=["a stated field", "a new object", "an unstated field", "a field on the row"],
)
@pytest.mark.parametrize("force", [False, True])
def test_a_write_after_the_preview(
    repo: Repo, meanwhile: str, outcome: str, left: tuple[str, str], force: bool
) -> None:
    repo.only(forceConflicts=force)
    write(repo, "web:1")
    repo.by_hand("create", "-f", "app")
    write(repo, "web:2", "1", config_map("new"))
    approved = repo.preview().row["hash"]
    once = f"mkdir {repo.machine}/once 2>/dev/null"  # the objects are read after the apply too
    repo.hook(f'case "$*" in *alone.yaml) {once} && kubectl {meanwhile} --namespace={repo.namespace} >/dev/null;; esac')

    assert repo.deploy(approved).row["outcome"] == outcome
    assert values(repo) == left


@pytest.mark.parametrize("alone", [False, True])
def test_a_change_by_hand_that_no_apply_can_undo_keeps_the_row(repo, alone):
    ports = [{"name": "http", "port": 80}]
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}, "spec": {"ports": ports}}
    repo.only(prune=not alone)
    repo.write("app/service.yaml", documents(service))
    if not alone:
        write(repo, "nginx:1")
    repo.put_out()
    patch = '--patch=[{"op":"replace","path":"/spec/ports/0/port","value":%d}]'
    repo.by_hand("patch", "service/web", "--type=json", patch % 81)
    holders = {"Service": "kubectl-patch"}
    if not alone:
        repo.by_hand("set", "env", "deployment/web", "POD=x")
        write(repo, "nginx:2", "2")
        holders["Deployment"] = "kubectl-set"

    seen, drift = repo.preview(), repo.drift().row

    assert (seen.code, seen.row["state"], len(seen.changes)) == (1, "pending", 1 if alone else 3)
    assert {it["type"]: it["holders"][0]["manager"] for it in drift["drift"]} == holders
    assert "hash" not in {**seen.row, **drift}
    if alone:
        repo.by_hand("patch", "service/web", "--type=json", patch % 80)
        assert repo.preview().row["state"] == "in-sync"
    else:
        assert IMAGE in seen.changes[f"Deployment.apps/{repo.namespace}/web"]
        ports[0]["port"] = 99999
        repo.write("app/service.yaml", documents(service))
        assert repo.preview().row["state"] == "preview-failed"


def test_manager_that_patched_string_data_is_named_until_the_next_deploy(repo):
    repo.only()
    repo.write("app/s.yaml", documents(secret("s", key="first-value")))
    repo.put_out()
    time.sleep(1)  # managed fields count in seconds
    repo.by_hand("patch", "secret/s", '--patch={"stringData":{"key":"by-hand"}}')

    assert repo.put_out().row["changes"][0]["holders"][0]["manager"] == "kubectl-patch"
    repo.write("app/s.yaml", documents(secret("s", key="second-value")))
    assert "holders" not in repo.preview().row["changes"][0]


BEFORE = {
    "env": [{"name": "A", "value": "1"}, {"name": "B", "value": "1"}],
    "ports": [{"name": "http", "containerPort": 80}],
    "livenessProbe": {"grpc": {"port": 80}},
    "readinessProbe": {"httpGet": {"port": 80}},
}
REPLACED = {
    "env": [{"name": "A", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}],
    "ports": [{"name": "http", "containerPort": 81}],
    "livenessProbe": {"httpGet": {"port": 81}},
}


def assert_replaced(repo: Repo) -> None:
    (container,) = repo.live("Deployment", "web", "apps/v1")["spec"]["template"]["spec"]["containers"]
    assert [set(it) for it in container["env"]] == [{"name", "valueFrom"}]
    assert [it["containerPort"] for it in container["ports"]] == [81]
    assert "readinessProbe" not in container
    after = repo.preview().row
    assert (after["state"], after["notes"]) == ("in-sync", [])


@pytest.mark.parametrize("half_done", [False, True])
def test_taken_over_field_can_be_dropped_and_replaced(repo: Repo, *, half_done: bool) -> None:
    repo.only()
    repo.write("app/web.yaml", documents(deployment(container=BEFORE)))
    repo.by_hand("create", "-f", "app")
    if half_done:
        repo.by_hand("apply", "--server-side", "-f", "app")
    made = repo.live("Deployment", "web", "apps/v1")["spec"]
    repo.write("app/web.yaml", documents(deployment(container=REPLACED)))
    assert "still owned by kubectl-create" in str(repo.preview().row["reason"])

    repo.write("app/web.yaml", documents(deployment(container=BEFORE)))
    assert repo.deploy(None).row["outcome"] == "deployed"
    assert repo.live("Deployment", "web", "apps/v1")["spec"] == made
    repo.write("app/web.yaml", documents(deployment(container=REPLACED)))
    repo.put_out()

    assert_replaced(repo)


@pytest.mark.parametrize("options", [{}, {"fieldManager": "mine", "prune": True}])
def test_the_first_deploy_replaces_what_was_applied_client_side(repo: Repo, options: dict[str, Any]) -> None:
    repo.only(**options)
    repo.write("app/web.yaml", documents(deployment(container=BEFORE)))
    repo.by_hand("apply", "-f", "app")
    repo.write("app/web.yaml", documents(deployment(container=REPLACED)))

    done = repo.put_out()

    assert (done.row["counts"]["tracking"], done.notes) == (1, "")
    assert_replaced(repo)


def test_a_replacement_that_is_not_what_its_row_showed_is_not_applied(repo):
    repo.only()
    repo.write("app/web.yaml", documents(deployment(replicas=1, container=BEFORE)))
    repo.by_hand("apply", "-f", "app")
    repo.write("app/web.yaml", documents(deployment(replicas=1, container=REPLACED)))
    scale = f'"$kubectl" scale -n {repo.namespace} deployment/web --replicas=3 >/dev/null'
    repo.hook(f'[ "$1" != patch ] || {{ "$kubectl" "$@" && {scale}; exit; }}')

    stopped = repo.deploy(repo.preview().row["hash"])

    assert stopped.row["reason"]["names"]["field"] == "spec.replicas"
    assert repo.live("Deployment", "web", "apps/v1")["spec"]["replicas"] == 3
