from pathlib import Path

import pytest
import yaml

from sluiceway.adapters.kubernetes.waiting.findings import format_cause
from sluiceway.adapters.kubernetes.waiting.pods import replaces_pods, workload_addresses
from sluiceway.adapters.kubernetes.waiting.readiness import assess_readiness, has_readiness
from tests.adapters.kubectl.factories import live


@pytest.mark.slow
def test_each_status_in_the_table_has_the_expected_readiness() -> None:
    table = yaml.load(Path(__file__).with_name("readiness.yaml").read_text(encoding="utf-8"), yaml.CSafeLoader)
    for name, cases in table.items():
        version, kind = name.split()
        for expected, tree in cases.items():
            live_object = live(kind, version=version, metadata={"generation": 2, **tree.pop("metadata", {})}, **tree)
            readiness = assess_readiness(live_object)
            actual = f"{readiness.state}: {format_cause(readiness, lambda _word: False)}".removesuffix(": ")
            assert (name, has_readiness(live_object), actual) == (name, True, expected)


def test_other_built_in_kinds_have_no_readiness() -> None:
    others = (
        live(),
        live("Service"),
        live("CronJob", version="batch/v1"),
        live("Ingress", version="networking.k8s.io/v1"),
    )
    assert not any(map(has_readiness, others))


def test_replaces_pods() -> None:
    assert replaces_pods(live("StatefulSet", version="apps/v1", spec={}))
    for spec in (
        {"paused": True},
        {"replicas": 0},
        {"updateStrategy": {"type": "OnDelete"}},
        {"updateStrategy": {"rollingUpdate": {"partition": 1}}},
    ):
        assert not replaces_pods(live("StatefulSet", version="apps/v1", spec=spec)), spec
    assert not replaces_pods(live("ReplicaSet", version="apps/v1"))


def test_a_pod_belongs_to_the_deployment_of_its_replica_set() -> None:
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-2-5d4f"}
    pod = live("Pod", metadata={"labels": {"pod-template-hash": "5d4f"}, "ownerReferences": [owner]})
    assert list(workload_addresses(pod)) == ["ReplicaSet.apps/t/web-2-5d4f", "Deployment.apps/t/web-2"]
