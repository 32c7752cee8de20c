"""Each row of a Helm destroy, held against what is gone afterwards."""

import shutil
import signal
import time
from typing import Any

import pytest

from tests.live.helm_repo import HelmRepo, annotated, custom_kind, hook
from tests.live.repo import HURRIED, SECONDS, config_map, deployment, documents, secret

pytestmark = pytest.mark.live

KINDS = (("v1", "ConfigMap"), ("v1", "Secret"), ("v1", "PersistentVolumeClaim"), ("apps/v1", "StatefulSet"))
POLICY = "helm.sh/resource-policy"


def stateful_set(name: str, when_deleted: str) -> Any:
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    workload = deployment(
        name,
        persistentVolumeClaimRetentionPolicy={"whenDeleted": when_deleted},
        volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": claim}],
    )
    return {**workload, "kind": "StatefulSet"}


def retire(shop: HelmRepo, **entry: Any) -> None:
    """Install the chart, delete its files, and mark its stack to be destroyed."""
    shop.by_hand_helm("install", "app", "./app")
    shutil.rmtree(shop.root / "app/templates")
    (shop.root / "app/Chart.yaml").unlink()
    shop.configure(shop.stack(entry={"destroy": True, **entry}, valuesFiles=["gone.yaml"]))


@pytest.mark.every_version
def test_exactly_the_deletes_of_the_row_are_gone(shop: HelmRepo) -> None:
    shop.chart(
        config_map("plain"),
        config_map("recreated"),
        secret("password", key="value"),
        annotated(config_map("kept"), {POLICY: "keep"}),
        annotated(config_map("other-policy"), {POLICY: "delete"}),
        hook(config_map("installed"), "post-install"),
        hook(config_map("farewell"), "pre-delete"),
        stateful_set("cache", "Delete"),
        stateful_set("db", "Retain"),
    )
    shop.write("app/crds/kind.yaml", documents(custom_kind(f"{shop.namespace}.example.com", "Gadget")))
    retire(shop)
    shop.by_hand("wait", "--for=create", "pvc/data-cache-0")
    shop.by_hand("wait", "--for=create", "pvc/data-db-0")
    shop.by_hand("delete", "configmap", "recreated")
    shop.by_hand("create", "configmap", "recreated")
    refused = shop.preview().row
    assert "recreated" in refused["reason"]["text"]
    shop.by_hand("delete", "configmap", "recreated")
    before = shop.objects(*KINDS)

    preview = shop.preview()
    assert "data-db-0" in preview.notes
    assert "CustomResourceDefinition.apiextensions.k8s.io/gadgets." in preview.notes
    deploy = shop.deploy(preview.row["hash"])
    assert deploy.row["outcome"] == "deployed", deploy.row

    after = shop.objects(*KINDS)
    deletes = {address for address, op in preview.changes.items() if op == "delete"}
    creates = {address for address, op in preview.changes.items() if op == "create"}
    assert deletes == before.keys() - after.keys() | {f"Release/{shop.namespace}/app"}
    assert f"PersistentVolumeClaim/{shop.namespace}/data-cache-0" in deletes
    assert creates == after.keys() - before.keys() == {f"ConfigMap/{shop.namespace}/farewell"}
    assert (shop.statuses(), shop.preview().row["state"]) == ([], "in-sync")
    shop.by_hand("delete", "crd", f"gadgets.{shop.namespace}.example.com")


def test_the_next_preview_shows_what_a_finalizer_blocks(shop: HelmRepo) -> None:
    shop.chart(config_map("plain"), config_map("blocked", finalizers=["example.com/hold"]))
    retire(shop)
    approved = shop.preview().row["hash"]

    failed = shop.run("deploy", "app", f"--hash={approved}", "--timeout=1", "--format=json", python=HURRIED).row
    assert (failed["outcome"], failed["done"]["deleted"]) == ("failed", [f"ConfigMap/{shop.namespace}/plain"])
    assert "blocked (finalizer example.com/hold)" in failed["reason"]["text"]
    assert list(shop.preview().changes) == [f"ConfigMap/{shop.namespace}/blocked", f"Release/{shop.namespace}/app"]

    shop.server.patch("v1", "ConfigMap", shop.namespace, "blocked", {"metadata": {"finalizers": None}})
    shop.put_out()
    assert shop.statuses() == []


def test_a_destroy_that_is_interrupted_in_a_hook_goes_on(shop: HelmRepo) -> None:
    pod = {"restartPolicy": "Never", "containers": [{"name": "work", "image": "work:1"}]}
    spec = {"suspend": True, "template": {"spec": pod}}
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "backup"}, "spec": spec}
    shop.chart(config_map("plain"), hook(job, "pre-delete"))
    retire(shop)

    def start_until_new_job(approved: str, old_uid: str = "") -> Any:
        process = shop.start("deploy", "app", f"--hash={approved}", "--format=json")
        deadline = time.monotonic() + SECONDS
        while (shop.live("Job", "backup", "batch/v1") or {}).get("metadata", {}).get("uid", old_uid) == old_uid:
            assert time.monotonic() < deadline
            time.sleep(0.1)
        return process

    with start_until_new_job(shop.preview().row["hash"]) as process:
        process.send_signal(signal.SIGINT)
        assert shop.ended(process).row["outcome"] == "failed"
    assert (shop.statuses(), shop.config_maps()) == (["uninstalling"], {"plain"})

    preview = shop.preview()
    assert preview.changes[f"Job.batch/{shop.namespace}/backup"] == "replace"
    old_uid = shop.live("Job", "backup", "batch/v1")["metadata"]["uid"]
    with start_until_new_job(preview.row["hash"], old_uid) as process:
        shop.server.patch("batch/v1", "Job", shop.namespace, "backup", {"spec": {"suspend": False}})
        assert shop.ended(process).row["outcome"] == "deployed"
    assert (shop.statuses(), shop.config_maps()) == ([], set())


def test_a_namespace_is_protected_by_the_claim_in_it(shop: HelmRepo) -> None:
    other = f"{shop.namespace}-x"
    shop.chart({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": other}})
    retire(shop, protect=["PersistentVolumeClaim"])
    assert shop.preview().row.get("hash")

    spec = stateful_set("db", "Retain")["spec"]["volumeClaimTemplates"][0]["spec"]
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": spec}
    shop.by_hand("create", "--filename=-", content=documents(claim), namespace=other)
    blocked = shop.preview()
    assert not blocked.row.get("hash")
    assert f"PersistentVolumeClaim/{other}/data" in blocked.notes
