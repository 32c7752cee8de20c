"""What a Helm deploy waits for, and for how long. No node takes these pods, so each test writes their status."""

from typing import Any

import pytest

from tests.live.helm_repo import HelmRepo, custom_kind, hook, stuck
from tests.live.repo import config_map
from tests.live.test_waiting import deploying, job, pods, set_status, until

pytestmark = pytest.mark.live


def unscheduled_job(name: str) -> Any:
    tree = job(name)
    tree["spec"]["template"]["spec"]["nodeSelector"] = {"example.com/nowhere": "true"}
    return tree


def end_job(shop: HelmRepo, name: str, phase: str) -> None:
    (pod,) = until(lambda: shop.server.listed("v1", "Pod", shop.namespace, f"job-name={name}"))
    set_status(shop, pod["metadata"]["name"], {"phase": phase})
    conditions = lambda: shop.live("Job", name, "batch/v1")["status"].get("conditions", [])  # noqa: E731
    until(lambda: {"Complete", "Failed"}.intersection(condition["type"] for condition in conditions()))


@pytest.mark.every_version
def test_a_job_that_fails_after_the_deploy_is_told_and_an_option_waits_for_it(shop: HelmRepo) -> None:
    address = f"Job.batch/{shop.namespace}/migrate"
    shop.only()
    shop.chart(unscheduled_job("migrate"))
    assert f"not waited for: {address} (it is still running" in shop.put_out().notes

    end_job(shop, "migrate", "Failed")
    rules = [{"apiGroups": [""], "resources": ["secrets"], "verbs": ["get", "list"]}]
    rules.append({"apiGroups": ["", "batch"], "resources": ["configmaps", "jobs"], "verbs": ["get"]})
    without_list = str(shop.cluster.user_kubeconfig(shop.namespace, rules))
    seen, again = shop.preview(), shop.deploy(None, KUBECONFIG=without_list)
    assert (seen.code, seen.row["state"], seen.row["running"]) == (0, "in-sync", False)
    assert f"not running: {address}: it failed (BackoffLimitExceeded)" in seen.notes
    assert (again.code, again.row["reason"]["detail"]) == (1, "workload-failed")

    shop.only(waitForJobs=True)
    shop.chart(unscheduled_job("second"))
    with deploying(shop) as deploy:
        deploy.says("waiting for Job second: 0 of 1 pod completed")
        end_job(shop, "second", "Failed")
        answer = deploy.ended()
    assert (answer.row["outcome"], answer.row["reason"]["detail"]) == ("failed", "workload-failed")
    assert shop.statuses() == ["superseded", "deployed"]


def test_a_custom_resource_that_helm_takes_for_ready(shop: HelmRepo) -> None:
    group = f"{shop.namespace[-6:]}.example.com"
    definition = custom_kind(group, "Queue")
    definition["spec"]["versions"][0]["subresources"] = {"status": {}}
    shop.server.create(definition)

    def write(size: int) -> None:
        shop.chart({"apiVersion": f"{group}/v1", "kind": "Queue", "metadata": {"name": "q"}, "spec": {"size": size}})

    def report(generation: int, **conditions: str) -> None:
        dated = [
            {"type": name, "status": status, "observedGeneration": generation} for name, status in conditions.items()
        ]
        set_status(shop, "q", {"conditions": dated}, "Queue", f"{group}/v1")

    try:
        shop.served(f"{group}/v1", "Queue")
        shop.only()
        write(1)
        shop.by_hand_helm("install", "app", "app")
        report(1, Ready="True", Synced="True")
        write(2)
        with deploying(shop) as deploy:
            deploy.says("Queue q: its controller has not seen this version yet")
            report(2, Ready="True", Synced="False")
            deploy.says("Queue q: Synced is False")
            report(2, Ready="True", Failed="True")
            answer = deploy.ended()
        again = shop.deploy(None)
    finally:
        shop.server.delete(definition["apiVersion"], definition["kind"], None, definition["metadata"]["name"])

    for row in (answer.row, again.row):
        assert (row["outcome"], row["reason"]["names"]["cause"]) == ("failed", "Failed is True")
    assert shop.statuses() == ["superseded", "deployed"]


def test_helm_gives_up_on_a_hook_in_time_for_its_rollback(shop: HelmRepo) -> None:
    shop.only(timeout=10)
    shop.chart(config_map("c"))
    (upgrade,) = shop.put_out().argv("upgrade")
    assert "--timeout=600s" in upgrade
    shop.chart(config_map("c"), hook(unscheduled_job("migrate"), "pre-upgrade"))

    answer = shop.deploy(shop.preview().row["hash"], "--timeout=0.25")

    assert answer.row["reason"]["detail"] == "not-ready"
    assert "helm had 10 s for each step instead of the 10 min of options.timeout" in answer.notes
    assert shop.statuses() == ["superseded", "failed", "deployed"]


def test_a_stateful_set_that_the_fix_does_not_reach(shop: HelmRepo) -> None:
    workload = {**stuck(), "kind": "StatefulSet"}
    shop.only(rollback=False)
    shop.chart(workload)
    shop.by_hand_helm("install", "app", "app")
    pods(shop, 1)
    del workload["spec"]["template"]["spec"]["nodeSelector"]
    shop.chart(workload)

    answer = shop.deploy(shop.preview().row["hash"], "--timeout=0.2")

    assert "its pod web-0 is of an older revision (Unschedulable)" in answer.notes
    assert shop.follow(answer.notes) == f"kubectl delete pod web-0 --namespace={shop.namespace}"
    shop.put_out()
