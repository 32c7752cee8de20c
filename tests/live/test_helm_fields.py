"""What the row says of objects and fields that others have touched, held against the cluster after the deploy."""

import json
import os
import re
import subprocess
from typing import Any

import pytest

from tests.live.helm_repo import HelmRepo, annotated, custom_kind
from tests.live.repo import SECONDS, SECRET, config_map, deployment, documents, secret

pytestmark = [pytest.mark.live, pytest.mark.every_version]

KEEP = {"helm.sh/resource-policy": "keep"}


@pytest.fixture(autouse=True)
def _stack(shop: HelmRepo) -> None:
    shop.configure(shop.stack(wait=False))


def installed(shop: HelmRepo, *objects: Any) -> None:
    shop.chart(*objects)
    shop.by_hand_helm("install", "app", "app")


def patch(shop: HelmRepo, named: str, **tree: Any) -> None:
    shop.by_hand("patch", named, "--type=merge", f"--patch={json.dumps(tree)}")


def named(changes: Any) -> dict[str, str]:
    return {
        it["name"].rpartition("/")[2]: " ".join([it.get("tracking") or it["op"], *it["changedKeys"]]) for it in changes
    }


def follow(shop: HelmRepo, text: str) -> None:
    """Run the command with kubectl that a text of the product names."""
    command = " && ".join(re.findall(r"`((?:helm get|kubectl) [^`]*)`", text))
    environment = {**shop.environment, "PATH": f"{shop.kubectl.parent}{os.pathsep}{shop.environment['PATH']}"}
    subprocess.run(["/bin/sh", "-c", command], env=environment, timeout=SECONDS, check=True)


def test_an_object_that_is_there_is_refused_until_handed_over_and_then_taken_over(shop: HelmRepo) -> None:
    installed(shop, config_map("one"))
    shop.by_hand("create", "configmap", "rates", "--from-literal=vat=19", "--from-literal=mine=x")
    shop.chart(config_map("one"), config_map("rates", data={"vat": "21"}))
    follow(shop, shop.preview().row["reason"]["text"])
    assert named(shop.put_out().row["changes"]) == {"rates": "import data.vat"}
    assert shop.live("ConfigMap", "rates")["data"] == {"vat": "21", "mine": "x"}


@pytest.mark.parametrize("has_release", [False, True])
def test_objects_from_kubectl_are_adopted_at_once_and_change_without_a_repair(
    shop: HelmRepo, has_release: bool
) -> None:
    if has_release:
        installed(shop, config_map("first"))
    for verb in ("apply", "create"):
        shop.by_hand(verb, "-f", "-", content=documents(config_map(verb, data={"a": "1"})))
    shop.chart(*(config_map(name, data={"a": "1"}) for name in ("apply", "create")))
    follow(shop, shop.preview().row["reason"]["text"])
    holders = [it["manager"] for change in shop.put_out().row["changes"] for it in change.get("holders", ())]
    assert holders == ["kubectl-client-side-apply", "kubectl-create"]
    shop.chart(*(config_map(name, data={"a": "2"}) for name in ("apply", "create")))
    shop.put_out()
    assert [shop.live("ConfigMap", name)["data"] for name in ("apply", "create")] == [{"a": "2"}] * 2


def test_a_kept_object_that_comes_back_shows_what_is_written_and_what_goes(shop: HelmRepo) -> None:
    installed(shop, annotated(config_map("settings", data={"level": "a", "old": "b"}), KEEP))
    patch(shop, "configmap/settings", data={"level": "c", "mine": "x"})
    shop.by_hand_helm("uninstall", "app")
    shop.chart(annotated(config_map("settings", data={"level": "a"}), KEEP))
    row, stays = shop.put_out().row, {"old": "b"} if shop.major == 3 else {}
    assert named(row["changes"]) == {"settings": "import data.level" + ("" if stays else " data.old")}
    assert shop.live("ConfigMap", "settings")["data"] == {"level": "a", "mine": "x", **stays}


def test_keep_is_what_the_live_object_says(shop: HelmRepo) -> None:
    installed(shop, config_map("one"), annotated(config_map("goes"), KEEP), config_map("stays"))
    shop.by_hand("annotate", "configmap/goes", "helm.sh/resource-policy-")
    shop.by_hand("annotate", "configmap/stays", "helm.sh/resource-policy=keep")
    shop.chart(config_map("one"))
    assert named(shop.put_out().row["changes"]) == {"goes": "delete", "stays": "forget"}
    assert shop.config_maps() == {"one", "stays"}


def test_an_object_of_the_release_that_was_made_anew_is_still_its_own(shop: HelmRepo) -> None:
    installed(shop, config_map("one", data={"a": "b"}))
    shop.by_hand("delete", "configmap/one")
    shop.by_hand("create", "configmap", "one", "--from-literal=a=b")
    shop.chart(config_map("one", data={"a": "b"}), config_map("two"))
    assert named(shop.put_out().row["changes"]) == {"two": "create"}


def test_the_row_says_what_becomes_of_replicas(shop: HelmRepo) -> None:
    installed(
        shop, deployment("scaled", replicas=0), deployment("plain", replicas=0), deployment("empty", replicas=None)
    )
    shop.by_hand("scale", "deployment/scaled", "deployment/empty", "--replicas=2")
    shop.chart(deployment("scaled"), deployment("plain"), deployment("empty", replicas=None))
    assert ("hash" in shop.preview().row) == (shop.major == 3)
    done = shop.put_out(*["--repair-drift"] * (shop.major == 4))
    after = {"scaled": 1 if shop.major == 3 else 2, "plain": 1, "empty": 1}
    assert named(done.row["changes"]) == dict.fromkeys(after, "update spec.replicas")
    for name, replicas in after.items():
        assert shop.live("Deployment", name, "apps/v1")["spec"]["replicas"] == replicas
        assert (f"/{name} becomes 1" in done.notes) == (replicas == 1)


def test_a_dropped_field_stays_only_where_the_row_says_so(shop: HelmRepo) -> None:
    installed(shop, config_map("one", data={"a": "b", "c": "d", "e": "f"}), secret("login", a=SECRET, b=SECRET))
    patch(shop, "configmap/one", data={"a": "hand"})
    shop.chart(config_map("one", data={"e": "f"}), secret("login", a=SECRET))
    notes = shop.put_out().notes
    assert ("another manager owns it: data.a of" in notes) == (shop.major == 4)
    assert set(shop.live("ConfigMap", "one")["data"]) == ({"a", "e"} if shop.major == 4 else {"e"})
    assert ("never removed" in notes, set(shop.live("Secret", "login")["data"])) == (True, {"a", "b"})


def test_a_hotfix_then_the_same_in_the_code_then_the_next_change(shop: HelmRepo) -> None:
    installed(shop, deployment(replicas=0))
    shop.by_hand("set", "image", "deployment/web", "web=nginx:2")
    shop.chart(deployment(replicas=0, container={"image": "nginx:2"}))
    shop.put_out()
    shop.chart(deployment(replicas=0, container={"image": "nginx:3"}))
    assert shop.preview().row.get("reason", {}).get("detail") == ("conflict" if shop.major == 4 else None)
    shop.put_out("--repair-drift")
    assert shop.live("Deployment", "web", "apps/v1")["spec"]["template"]["spec"]["containers"][0]["image"] == "nginx:3"


def test_a_port_that_helm_3_loses_is_told_before_after_and_as_drift(shop: HelmRepo) -> None:
    def service(*protocols: str) -> Any:
        ports = [{"name": it.lower(), "protocol": it, "port": 53} for it in protocols]
        return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "dns"}, "spec": {"ports": ports}}

    installed(shop, service("UDP"))
    shop.chart(service("UDP", "TCP"))
    notes = shop.put_out().notes
    assert ("may lose either" in notes, "did not reach the cluster: spec.ports[53/" in notes) == (shop.major == 3,) * 2
    if shop.major == 3:
        seen = shop.drift()
        assert (named(seen.row["drift"]), seen.row.get("hash")) == ({"dns": "update spec.ports[1]"}, None)
        follow(shop, seen.notes)
    assert (len(shop.live("Service", "dns")["spec"]["ports"]), shop.drift().row["state"]) == (2, "in-sync")


def test_a_custom_resource_that_was_changed_by_hand_is_drift(shop: HelmRepo) -> None:
    group = f"{shop.namespace}.example.com"
    shop.by_hand("apply", "-f", "-", content=documents(custom_kind(group, "Widget")))
    shop.served(f"{group}/v1", "Widget")
    spec = {"size": 1, "on": False, "parts": ["a"]}
    installed(shop, {"apiVersion": f"{group}/v1", "kind": "Widget", "metadata": {"name": "w"}, "spec": spec})
    patch(shop, f"widget.{group}/w", spec={"size": 5, "on": None, "parts": ["a", "b"], "mine": "x"})
    seen = shop.drift()
    assert named(seen.row["drift"]) == {"w": "update spec.on spec.parts[1] spec.size"}
    if shop.major == 3:
        assert shop.deploy(None, "--repair-drift").row["outcome"] == "refused"
        follow(shop, seen.notes)
    else:
        assert shop.deploy(seen.row["hash"], "--repair-drift").row["outcome"] == "deployed"
    assert (shop.live("Widget", "w", f"{group}/v1")["spec"], shop.drift().row["state"]) == (
        {**spec, "mine": "x"},
        "in-sync",
    )
