from pathlib import Path

from sluiceway.adapters.base import Workplace
from sluiceway.adapters.kubernetes.digests import cluster_of
from tests.fakes import FakeRunner, stack


def cluster(path: str, context: str | None = None, **environment: str) -> str:
    return cluster_of(Workplace(stack(path), Path("/repo"), FakeRunner(), Path(), environment=environment), context)


def test_a_cluster_is_told_by_kubeconfig_and_context() -> None:
    assert cluster("a", HOME="/me", OTHER="1") == cluster("b", KUBECONFIG="/me/.kube/config")
    assert cluster("a", "staging") != cluster("a", "production")
    assert cluster("a", KUBECONFIG="/one") != cluster("a", KUBECONFIG="/two")
    assert cluster("a", KUBECONFIG="own") != cluster("b", KUBECONFIG="own")
