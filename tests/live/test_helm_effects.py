"""What an upgrade does besides its changes is on the row and in the hash, and honest twins still deploy."""

import json
import shutil
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.live.helm_repo import HelmRepo, custom_kind, difference, hook
from tests.live.repo import SECONDS, SECRET, config_map, deployment, documents, secret

pytestmark = pytest.mark.live

KINDS = (("v1", "ConfigMap"), ("v1", "Secret"), ("apps/v1", "Deployment"))


@pytest.fixture(autouse=True)
def _stack(shop: HelmRepo) -> None:
    shop.configure(shop.stack(wait=False))
    wait_until(lambda: shop.live("ConfigMap", "kube-root-ca.crt"))


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + SECONDS
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


def install(shop: HelmRepo, *objects: Any, client_side: bool = False) -> None:
    shop.chart(*objects)
    shop.by_hand_helm("install", "app", "app", *["--server-side=false"] * (client_side and shop.major == 4))


def patch(shop: HelmRepo, name: str, **tree: Any) -> None:
    shop.by_hand("patch", name, "--type=merge", f"--patch={json.dumps(tree)}")


def effects(row: Any) -> set[str]:
    """Return each effect as its kind, the name of its object, and its paths or claims."""
    lines = set()
    for effect in row["effects"]:
        names = [address.rpartition("/")[2] for address in (effect["address"], *effect.get("objects", ()))]
        lines.add(" ".join([effect["kind"], *names, *effect.get("paths", ())]))
    return lines


def outcome(shop: HelmRepo, approved: Any, *more: str, **environment: str) -> str:
    answer = shop.deploy(approved["hash"], *more, **environment)
    assert answer.row["outcome"] == "deployed" or not answer.argv("upgrade")
    return str(answer.row["outcome"])


def job(name: str, **spec: Any) -> Any:
    pod = {"restartPolicy": "Never", "containers": [{"name": "run", "image": "busybox"}]}
    spec = {"template": {"spec": pod}, "suspend": True, **spec}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name}, "spec": spec}


def database(image: str) -> Any:
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    workload = deployment(
        "db",
        container={"image": image},
        replicas=1,
        podManagementPolicy="Parallel",
        persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete", "whenDeleted": "Delete"},
        volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": claim}],
    )
    return {**workload, "kind": "StatefulSet"}


def grant(shop: HelmRepo, resources: str) -> dict[str, str]:
    """Return the environment of an account that may only read ``resources``."""
    shop.by_hand("create", "role", "reader", "--verb=get,list", f"--resource={resources}")
    shop.by_hand("create", "rolebinding", "reader", "--role=reader", "--user=reader")
    return {"HELM_KUBEASUSER": "reader"}


@pytest.mark.every_version
def test_the_old_value_is_the_live_one(shop: HelmRepo) -> None:
    install(shop, config_map("a", data={"days": "7", "old": "x"}), secret("login", key=SECRET), client_side=True)
    shop.chart(config_map("a", data={"days": "30"}), secret("login", key=f"{SECRET}-new"))
    hashes = [shop.preview().row["hash"]]
    for name, tree in (
        *(("configmap/a", {"data": {key: value}}) for key in ("days", "old") for value in ("3650", "1")),
        *(("secret/login", {"stringData": {"key": f"{SECRET}-{value}"}}) for value in "ab"),
    ):
        patch(shop, name, **tree)
        hashes.append(shop.preview().row["hash"])
    assert len(set(hashes)) == len(hashes)

    patch(shop, "secret/login", stringData={"theirs": SECRET})
    patch(shop, "configmap/a", data={"theirs": "x"})
    assert outcome(shop, {"hash": hashes[-1]}) == "deployed"


def test_a_colleagues_deploy_of_the_same_key_moves_the_hash(shop: HelmRepo) -> None:
    install(shop, config_map("a", data={"days": "7"}))
    shop.chart(config_map("a", data={"days": "30"}))
    approved = shop.preview().row
    shop.chart(config_map("a", data={"days": "3650"}))
    shop.by_hand_helm("upgrade", "app", "app")
    shop.chart(config_map("a", data={"days": "30"}))
    assert outcome(shop, approved) == "moved"


@pytest.mark.every_version
def test_all_that_an_upgrade_undoes_is_on_the_row(shop: HelmRepo) -> None:
    env = [{"name": name, "value": "1"} for name in "AB"]
    web = deployment(replicas=0, container={"env": env})
    others = (config_map("flag", data={"on": "yes"}), config_map("gone"), job("migrate"), web)
    install(shop, database("db:1"), *others, client_side=True)
    shop.chart(database("db:2"), *others)
    approved = shop.preview().row
    assert approved["effects"] == []

    shop.by_hand("scale", "statefulset/db", "--replicas=2")
    wait_until(lambda: shop.live("PersistentVolumeClaim", "data-db-1"))
    patch(shop, "configmap/flag", data={"on": "no"})
    shop.by_hand("delete", "configmap/gone", "job/migrate")
    swap = [{"op": "replace", "path": "/spec/template/spec/containers/0/env", "value": env[::-1]}]
    shop.by_hand("patch", "deployment/web", "--type=json", f"--patch={json.dumps(swap)}")
    assert outcome(shop, approved) == "moved"

    row, before = shop.preview().row, shop.objects(*KINDS)
    assert (effects(row), row.get("drift")) == (
        {
            "overwrite db spec.replicas",
            "delete-claims db data-db-1",
            "overwrite flag data.on",
            "overwrite web spec.template.spec.containers[0].env",
            "recreate gone",
            "recreate migrate",
            "run migrate",
        },
        None,
    )
    assert outcome(shop, row) == "deployed"
    written = difference(before, shop.objects(*KINDS))
    assert {address.rpartition("/")[2] for address in written} == {"flag", "gone", "web"}
    assert shop.live("Job", "migrate", "batch/v1")
    assert shop.live("StatefulSet", "db", "apps/v1")["spec"]["replicas"] == 1

    patch(shop, "configmap/flag", data={"on": "no"})
    row = shop.preview().row
    assert (row["state"], row["effects"]) == ("in-sync", [])


def test_an_edit_during_the_deploy_is_not_undone(shop: HelmRepo) -> None:
    install(shop, config_map("flag", data={"on": "yes"}), client_side=True)
    shop.chart(config_map("flag", data={"on": "yes"}), config_map("new"))
    approved = shop.preview().row
    edit = f"""{shop.kubectl} -n {shop.namespace} patch configmap flag -p '{{"data":{{"on":"no"}}}}' >/dev/null"""
    shop.hook(f'if [ "$1" = history ]; then {edit}; fi')
    assert outcome(shop, approved) == "moved"


@pytest.mark.parametrize("replicas", [0, None])
def test_an_autoscaler_moves_no_hash(shop: HelmRepo, replicas: int | None) -> None:
    shop.configure(shop.stack(wait=False), dashboard={"showValues": ["spec.replicas"]})
    install(shop, deployment(replicas=replicas), client_side=True)
    shop.chart(deployment(replicas=replicas, container={"image": "nginx:2"}))
    shop.by_hand("scale", "deployment/web", "--replicas=2")
    approved = shop.preview().row
    assert effects(approved) == {"overwrite web spec.replicas"}
    shop.by_hand("scale", "deployment/web", "--replicas=3")
    assert outcome(shop, approved) == "deployed"


def test_a_job_with_a_time_to_live_may_expire(shop: HelmRepo) -> None:
    stays, dropped = job("stays", ttlSecondsAfterFinished=60), job("dropped", ttlSecondsAfterFinished=60)
    install(shop, config_map("a"), stays, dropped)
    shop.chart(config_map("b"), stays)
    approved = shop.preview().row
    assert effects(approved) == {"run stays"}
    shop.by_hand("delete", "job/stays", "job/dropped")
    assert outcome(shop, approved) == "deployed"

    shop.configure(shop.stack(entry={"destroy": True}))
    approved = shop.preview().row
    shop.by_hand("delete", "job/stays")
    assert shop.deploy(approved["hash"]).row["outcome"] == "deployed"

    shop.configure(shop.stack(wait=False))
    install(shop, config_map("a"), stays)
    shop.by_hand("delete", "job/stays")
    assert shop.drift().row["state"] == "in-sync"


def test_a_destroy_covers_the_live_size_of_a_stateful_set(shop: HelmRepo) -> None:
    install(shop, database("db:1"), hook(config_map("bye"), "pre-delete"))
    shop.configure(shop.stack(entry={"destroy": True}))
    shop.by_hand("scale", "statefulset/db", "--replicas=2")
    assert effects(shop.preview().row) == {"delete-claims db data-db-0 data-db-1", "run bye"}


def test_an_account_that_cannot_read_untouched_objects_gets_the_same_hash(shop: HelmRepo) -> None:
    def chart(version: int) -> tuple[Any, ...]:
        web = deployment(replicas=0, container={"resources": {"limits": {"cpu": f"{version}000m"}}})
        others = (database(f"db:{version}"), job("once"), job("again", ttlSecondsAfterFinished=60))
        return web, secret("login", key=f"{SECRET}-{version}"), *others

    install(shop, *chart(1))
    shop.chart(*chart(2))
    assert outcome(shop, shop.preview(**grant(shop, "secrets,configmaps")).row) == "deployed"


@pytest.mark.every_version
def test_a_null_that_reaches_the_cluster_is_on_the_row(shop: HelmRepo) -> None:
    group = f"{shop.namespace}.example.com"
    shop.by_hand("apply", "-f", "-", content=documents(custom_kind(group, "Widget")))
    shop.served(f"{group}/v1", "Widget")
    kinds = (*KINDS, (f"{group}/v1", "Widget"))

    def chart(version: int, **nulls: None) -> tuple[Any, ...]:
        container = {"image": f"nginx:{version}", "resources": {"limits": {"memory": "1Gi", **nulls}}}
        widget = {"apiVersion": f"{group}/v1", "kind": "Widget", "metadata": {"name": "w"}, "spec": {"a": 1, **nulls}}
        return deployment(replicas=0, container=container), widget, config_map("a", data={"a": "b", **nulls})

    def deploy(*objects: Any) -> None:
        shop.chart(*objects)
        before = shop.objects(*kinds)
        done = shop.put_out()
        for address, paths in difference(before, shop.objects(*kinds)).items():
            assert set(paths) <= set(done.changes.get(address, ()))

    install(shop, *chart(1))
    deploy(*chart(2, cpu=None))
    shop.assert_in_sync()
    deploy(*chart(3, cpu=None))
    deploy(*chart(4))

    shop.by_hand_helm("uninstall", "app")
    install(shop, *chart(1, cpu=None))
    shop.assert_in_sync()
    deploy(*chart(2, cpu=None))
    assert shop.live("ConfigMap", "a")["data"].get("cpu") == ("" if shop.major == 4 else None)


def test_a_patch_of_a_custom_resource_replaces_a_whole_list(shop: HelmRepo) -> None:
    group = f"{shop.namespace}.example.com"
    shop.by_hand("apply", "-f", "-", content=documents(custom_kind(group, "Widget")))
    shop.served(f"{group}/v1", "Widget")

    def widget(*parts: str, **more: None) -> Any:
        spec = {"parts": list(parts), "size": "s", **more}
        return {"apiVersion": f"{group}/v1", "kind": "Widget", "metadata": {"name": "w"}, "spec": spec}

    install(shop, widget("a", "b"), client_side=True)
    patch(shop, f"widget.{group}/w", spec={"parts": ["a", "hand"], "size": "hand", "theirs": {"a": "b"}})
    shop.chart(widget("c", "b", theirs=None))
    done = shop.put_out()
    assert shop.live("Widget", "w", f"{group}/v1")["spec"] == {"parts": ["c", "b"], "size": "hand"}
    assert effects(done.row) == {"overwrite w spec.parts[1] spec.theirs.a"}


def test_one_release_under_two_contexts_is_noted(shop: HelmRepo) -> None:
    config = yaml.safe_load(Path(shop.environment["KUBECONFIG"]).read_text(encoding="utf-8"))
    config["contexts"].append({**config["contexts"][0], "name": "alias"})
    shop.environment["KUBECONFIG"] = str(shop.write("kubeconfig", documents(config)))
    shop.chart(config_map("a"))
    shop.configure(shop.stack(entry={"name": "prod"}), shop.stack(entry={"name": "staging"}, context="alias"))
    for _state in ("pending", "in-sync"):
        rows = shop.preview().rows.values()
        assert ["shares objects with" in " ".join(row["notes"]) for row in rows] == [True, True]
        shop.by_hand_helm("upgrade", "--install", "app", "app")


@pytest.mark.parametrize("has_git", [False, True])
def test_without_a_key_the_hash_covers_the_code(shop: HelmRepo, has_git: bool) -> None:
    def commit() -> None:
        for arguments in (["init"], ["add", "."], ["-c", "user.name=a", "-c", "user.email=a@b", "commit", "-m."]):
            if has_git:
                subprocess.run(["/usr/bin/git", *arguments], cwd=shop.root, capture_output=True, check=True)

    keyless = grant(shop, "secrets,serviceaccounts")
    text = "{apiVersion: v1, kind: ServiceAccount, metadata: {name: a, labels: {a: x{{ .Values.a }}{{ .Values.b }} }}}"
    shop.chart(text=text, values={"a": 10})
    shop.write("app/prod.yaml", "b: 10\n")
    shop.configure(shop.stack(valuesFiles=["prod.yaml"]))
    commit()
    seen = shop.preview(**keyless)
    assert ("values from app/prod.yaml" in seen.notes) == (not has_git)

    for name, old in {"values.yaml": "10", "templates/all.yaml": ": x", "prod.yaml": "10"}.items():
        shop.edit(f"app/{name}", old, f"{old}00")
        commit()
        is_covered = has_git or name != "prod.yaml"
        assert (shop.preview(**keyless).row["hash"] != seen.row["hash"]) == is_covered
        shop.edit(f"app/{name}", f"{old}00", old)
        commit()

    # Another clone, with a comment, under an account that has the key.
    shop.root = shutil.copytree(shop.root, shop.root.with_name("clone"))
    shop.edit("app/values.yaml", "a:", "# the size\r\na:")
    assert outcome(shop, seen.row) == "deployed"


def test_inputs_are_covered(shop: HelmRepo) -> None:
    shop.configure(shop.stack(entry={"inputs": ["shared/**"]}))
    shop.chart(config_map("a"))
    shop.write("shared/file", "one")
    approved = shop.preview().row
    shop.write("shared/file", "two")
    assert outcome(shop, approved) == "moved"


def test_a_namespace_that_helm_creates_is_an_effect_even_if_it_appears(shop: HelmRepo) -> None:
    namespace = f"{shop.namespace}-new"
    shop.configure(shop.stack(namespace=namespace, createNamespace=True))
    shop.chart(config_map("a"))
    approved = shop.preview().row
    assert effects(approved) == {f"create-if-missing {namespace}"}
    shop.by_hand("create", "namespace", namespace)
    wait_until(lambda: shop.server.config_map(namespace, "kube-root-ca.crt"))
    assert outcome(shop, approved) == "deployed"


def test_a_repair_covers_the_values_that_it_undoes(shop: HelmRepo) -> None:
    objects = (config_map("flag", data={"on": "yes"}), secret("login", key=SECRET), deployment(replicas=0))
    install(shop, *objects, job("again", ttlSecondsAfterFinished=60), hook(config_map("hooked")))
    shop.by_hand("scale", "deployment/web", "--replicas=1")
    rows = []
    for on, key in (("no", "a"), ("never", "a"), ("never", "b")):
        patch(shop, "configmap/flag", data={"on": on})
        patch(shop, "secret/login", stringData={"key": SECRET + key})
        rows.append(shop.drift().row)
    assert len({row["hash"] for row in rows}) == len(rows)
    assert effects(rows[-1]) == {"run again", "run hooked"}

    shop.by_hand("scale", "deployment/web", "--replicas=2")
    shop.by_hand("delete", "job/again")
    assert outcome(shop, rows[-1], "--repair-drift") == "deployed"
