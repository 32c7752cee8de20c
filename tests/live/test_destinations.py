"""A row says where it goes, and its hash deploys there and nowhere else."""

import json
import re
import shlex
from collections.abc import Iterator

import pytest

from recorder.clusters.local import LocalCluster
from tests.live.helm_repo import HelmRepo
from tests.live.repo import Repo, config_map, documents
from tests.live.server import Server

pytestmark = pytest.mark.live

OWN_KEY = {"SLUICEWAY_SEAL_KEY": "k" * 32}
KEYS = pytest.mark.parametrize("key", [{}, OWN_KEY], ids=["no key", "own key"])


@pytest.fixture(scope="module")
def other_cluster(helm_cluster: LocalCluster) -> Iterator[LocalCluster]:
    with LocalCluster(helm_cluster.minor) as cluster:
        yield cluster


@pytest.fixture(autouse=True)
def contexts(shop: HelmRepo, other_cluster: LocalCluster) -> None:
    """Give the repo the contexts ``staging`` and ``again`` for its cluster, and ``production`` for the other one."""
    clusters = {"staging": shop.cluster, "again": shop.cluster, "production": other_cluster}
    configs = {name: json.loads(cluster.kubeconfig.read_bytes()) for name, cluster in clusters.items()}
    configs["again"]["clusters"][0]["cluster"]["server"] += "/"
    merged = {
        **configs["staging"],
        "clusters": [{**config["clusters"][0], "name": name} for name, config in configs.items()],
        "users": [{**config["users"][0], "name": name} for name, config in configs.items()],
        "contexts": [{"name": name, "context": {"cluster": name, "user": name}} for name in configs],
        "current-context": "staging",
    }
    shop.environment["KUBECONFIG"] = str(shop.write("kubeconfig", json.dumps(merged)))
    Server(other_cluster).create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": shop.namespace}})
    for context in ("staging", "production"):
        wait_for_key(shop, shop.namespace, context)


def wait_for_key(shop: HelmRepo, namespace: str, context: str) -> None:
    shop.by_hand("wait", "--for=create", "configmap/kube-root-ca.crt", f"--context={context}", namespace=namespace)


def refused_in_production(shop: HelmRepo, approved: str, key: dict[str, str]) -> None:
    moved = shop.deploy(approved, **key)
    assert (moved.row["outcome"], moved.row["context"]) == ("moved", "production")
    assert "approved for another cluster" in moved.notes


@KEYS
def test_a_first_install_is_approved_for_one_cluster(shop: HelmRepo, key) -> None:
    namespace = f"{shop.namespace}-new"

    def go_to(context: str) -> None:
        shop.configure(shop.stack(namespace=namespace, createNamespace=True, context=context))

    shop.chart(config_map("c"))
    go_to("staging")
    seen = shop.preview(**key)
    assert (seen.row["context"], seen.notes) == ("staging", "")
    go_to("production")
    refused_in_production(shop, seen.row["hash"], key)

    # An earlier stack makes the namespace, and the deploying job has another name and address for the cluster.
    shop.by_hand("create", "namespace", namespace)
    wait_for_key(shop, namespace, "staging")
    go_to("again")
    shop.chart(config_map("c", data={"other": "value"}))
    assert shop.deploy(seen.row["hash"], **key).row["outcome"] == "moved"
    shop.chart(config_map("c"))
    assert shop.deploy(seen.row["hash"], **key).row["outcome"] == "deployed"
    assert shop.config_maps(namespace) == {"c"}


@pytest.mark.every_version
def test_an_upgrade_goes_to_its_context_and_an_own_key_keeps_the_tie(shop: HelmRepo, other_cluster) -> None:
    shop.chart(config_map("c"))
    for context in ("staging", "production"):
        shop.by_hand_helm("install", "app", "app", f"--kube-context={context}")
    shop.chart(config_map("c"), config_map("d"))
    shop.configure(shop.stack())
    approved = shop.preview(**OWN_KEY).row["hash"]
    shop.configure(shop.stack(context="production"))
    refused_in_production(shop, approved, OWN_KEY)

    shop.put_out(HELM_KUBECONTEXT="staging")

    assert "d" in Server(other_cluster).names("v1", "ConfigMap", shop.namespace)
    assert shop.config_maps() == {"c"}


@KEYS
@pytest.mark.parametrize("kind", ["ConfigMap", "PriorityClass"])
def test_a_kubectl_stack_is_approved_for_one_cluster(shop: HelmRepo, key, kind) -> None:
    namespace = shop.namespace if kind == "ConfigMap" else f"{shop.namespace}-new"

    def go_to(context: str) -> None:
        shop.configure(Repo.stack(shop, namespace=namespace, context=context))

    priority = {"apiVersion": "scheduling.k8s.io/v1", "kind": kind, "metadata": {"name": namespace}, "value": 1}
    shop.write("app/all.yaml", documents(config_map("c") if kind == "ConfigMap" else priority))
    Repo.hook(shop, "")
    go_to("staging")
    seen = shop.preview(**key)
    assert seen.notes == ""
    go_to("production")
    refused_in_production(shop, seen.row["hash"], key)

    if namespace != shop.namespace:
        shop.by_hand("create", "namespace", namespace)
        wait_for_key(shop, namespace, "staging")
    go_to("again")
    assert shop.deploy(seen.row["hash"], **key).row["outcome"] == "deployed"


def test_a_context_that_is_switched_during_a_deploy_stops_it(shop: HelmRepo) -> None:
    shop.configure(shop.stack())
    shop.chart(config_map("c"))
    approved = shop.preview().row["hash"]
    switch = shlex.join((str(shop.kubectl), "config", "use-context", "production"))
    shop.hook(f'if [ "$2" = sluiceway-live ]; then "$helm" "$@"; {switch} >/dev/null; exit; fi')

    moved = shop.deploy(approved)

    assert (moved.row["outcome"], moved.argv("upgrade")) == ("moved", [])
    assert "current context has changed" in moved.notes


def test_the_context_of_an_env_file_is_named_and_a_slip_in_it_is_noted(shop: HelmRepo) -> None:
    def preview_with(line: str):
        shop.write("app.env", line)
        return shop.preview()

    shop.configure(shop.stack("app", {"envFile": "app.env"}))
    shop.chart(config_map("c"))
    assert preview_with("HELM_KUBECONTEXT=production").row["context"] == "production"
    assert "in context production" in shop.run("preview").out
    unknown = preview_with("HELM_KUBECONTEXT=prodution")
    assert (unknown.row["context"], unknown.row["state"]) == ("prodution", "preview-failed")
    assert 'context "prodution" does not exist' in unknown.err
    for line in ("HELM_KUBECONTEXT=", "HELM_KUBE_CONTEXT=production"):
        seen = preview_with(line)
        assert (seen.row["context"], "so the current context is used" in seen.notes) == ("staging", True)


def test_advised_commands_go_to_the_context_of_the_stack(shop: HelmRepo) -> None:
    shop.by_hand("create", "configmap", "c", "--context=production")
    shop.configure(shop.stack(context="production"))
    shop.chart(config_map("c"))

    for command in re.findall(r"`kubectl ([^`]+)`", shop.preview().row["reason"]["text"]):
        shop.by_hand(*shlex.split(command))

    assert shop.put_out().row["context"] == "production"
