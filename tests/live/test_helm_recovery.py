"""A deploy that fails loses nothing and says what stays; so does each way out of a release that helm refuses."""

import base64
import gzip
import json

import pytest

from tests.live.helm_repo import HelmRepo, annotated, hook, stuck
from tests.live.repo import config_map

pytestmark = pytest.mark.live

INVALID = {
    "apiVersion": "v1",
    "kind": "Service",
    "metadata": {"name": "web"},
    "spec": {"type": "NodePort", "ports": [{"port": 80, "nodePort": 99}]},
}


def uid(shop: HelmRepo, name: str) -> str:
    return str(shop.live("ConfigMap", name)["metadata"]["uid"])


def install(shop: HelmRepo, revisions: int) -> None:
    shop.configure(shop.stack())
    shop.chart(config_map("one"))
    for _ in range(revisions):
        shop.by_hand_helm("upgrade", "--install", "app", "./app")


def leave_in(shop: HelmRepo, revision: int, state: str) -> None:
    """Give a revision the state in which a killed run leaves it, or make it one that helm can't read."""
    name = f"sh.helm.release.v1.app.v{revision}"
    stored = base64.b64decode(base64.b64decode(shop.live("Secret", name)["data"]["release"]))
    release = json.loads(gzip.decompress(stored))
    release["info"]["status"] = state
    text = "?" if state == "damaged" else base64.b64encode(gzip.compress(json.dumps(release).encode())).decode()
    patch = {"metadata": {"labels": {"status": state}}, "stringData": {"release": text}}
    shop.by_hand("patch", "secret", name, f"--patch={json.dumps(patch)}")


def as_robot(shop: HelmRepo, verbs: str) -> None:
    shop.by_hand("create", "role", "robot", f"--verb=get,list,watch,{verbs}", "--resource=secrets,configmaps")
    shop.by_hand("create", "rolebinding", "robot", "--role=robot", "--user=robot")
    shop.environment["HELM_KUBEASUSER"] = "robot"


@pytest.mark.parametrize("revisions", [0, 1])
def test_an_object_that_was_handed_over_outlives_each_failure(shop: HelmRepo, revisions: int) -> None:
    install(shop, revisions)
    marks = {"meta.helm.sh/release-name": "app", "meta.helm.sh/release-namespace": shop.namespace}
    labels = {"app.kubernetes.io/managed-by": "Helm"}
    shop.server.create(config_map("rates", shop.namespace, labels=labels, annotations=marks))
    first = uid(shop, "rates")
    shop.chart(config_map("one"), config_map("rates"), INVALID)
    for _ in range(2):
        failed = shop.put_out_fails()
        assert failed.notes.count("is not rolled back") == 1
        assert "--wait" in failed.argv("upgrade")[-1]
    shop.chart(config_map("one"), config_map("rates"))
    shop.put_out()
    assert uid(shop, "rates") == first


def test_objects_left_by_a_failed_first_deploy_are_listed(shop: HelmRepo) -> None:
    place = f"{shop.namespace}-2"
    shop.configure(shop.stack(namespace=place, createNamespace=True))
    kept = annotated(config_map("kept"), {"helm.sh/resource-policy": "keep"})
    shop.chart(config_map("one"), kept, hook(config_map("hook"), "pre-install"), INVALID)
    done = shop.put_out_fails().row["done"]
    assert shop.config_maps(place) == {"hook", "kept"}
    assert done["applied"] == [f"ConfigMap/{place}/hook", f"ConfigMap/{place}/kept", f"Namespace/{place}"]


def test_a_stack_that_does_not_wait_deploys_what_is_never_ready(shop: HelmRepo) -> None:
    shop.configure(shop.stack(wait=False))
    shop.chart(stuck())
    shop.put_out()
    assert shop.statuses() == ["deployed"]


def test_an_install_that_helm_could_not_record_has_failed(shop: HelmRepo) -> None:
    install(shop, 0)
    shop.configure(shop.stack(createNamespace=True))  # the account may not even get namespaces
    as_robot(shop, "create,patch")
    row = shop.put_out_fails().row
    assert row["done"]["applied"] == [f"ConfigMap/{shop.namespace}/one"]
    first = uid(shop, "one")
    del shop.environment["HELM_KUBEASUSER"]
    assert shop.follow(row["reason"]["text"]).startswith("helm rollback app 1 ")
    assert (shop.preview().row["state"], uid(shop, "one")) == ("in-sync", first)


def test_object_that_helm_may_not_delete_is_not_reported_as_deleted(shop: HelmRepo) -> None:
    install(shop, 1)
    as_robot(shop, "create,patch,update")
    shop.chart(config_map("two"))
    answer = shop.deploy(shop.preview().row["hash"])
    assert shop.config_maps() == {"one", "two"}
    assert answer.row["done"] == {"applied": [f"ConfigMap/{shop.namespace}/two"], "deleted": []}


@pytest.mark.parametrize(
    ("states", "command"),
    [
        ({3: "failed", 4: "pending-upgrade"}, "helm rollback app 2 "),
        ({1: "deployed", 2: "failed", 3: "pending-rollback"}, "helm rollback app 1 "),
        ({1: "failed", 2: "pending-upgrade"}, "helm rollback app 2 "),
        ({1: "uninstalling"}, "helm rollback app 1 "),
        ({1: "unknown"}, "helm rollback app 1 "),
        ({10: "uninstalled"}, "helm rollback app 10 "),
        ({2: "damaged"}, "kubectl delete secret sh.helm.release.v1.app.v2 "),
        ({1: "damaged"}, "kubectl delete secret --selector="),
    ],
)
def test_the_way_out_loses_nothing(shop: HelmRepo, states: dict[int, str], command: str) -> None:
    install(shop, max(states))
    first = uid(shop, "one")
    for revision, state in states.items():
        leave_in(shop, revision, state)
    shop.by_hand_helm("upgrade", "--install", "app", "./app", fails=True)
    row = shop.preview().row
    assert not row.get("hash")
    assert shop.follow(row["reason"]["text"]).startswith(command)
    shop.chart(config_map("one"), config_map("two"))
    shop.put_out()
    assert (shop.statuses()[-1], uid(shop, "one")) == ("deployed", first)
