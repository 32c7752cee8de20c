import json
from pathlib import Path

import pytest

from recorder.clusters import detached, kind
from recorder.clusters.base import ClusterError
from recorder.clusters.process_group import ProcessGroup
from tests.recorder.programs import Machine


def commands(machine: Machine) -> list[str]:
    return [" ".join(call.split()[:2]) for call in machine.calls()]


def test_clusters_directory_follows_xdg_cache_home(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HOME", "/home/somebody")

    assert detached.clusters_directory({}) == Path("/home/somebody/.cache/sluiceway/clusters")
    assert detached.clusters_directory({"XDG_CACHE_HOME": "/caches"}) == Path("/caches/sluiceway/clusters")


def test_no_clusters_are_listed_at_first(machine: Machine) -> None:
    assert not machine.clusters.exists()
    assert detached.list_clusters() == []


def test_kind_cluster_runs_until_stopped(machine: Machine) -> None:
    machine.with_kind()

    clusters = detached.start_clusters("kind", ["1.34", "1.37"], nodes=0)

    assert [cluster.name for cluster in clusters] == ["kind-1.34", "kind-1.37"]
    assert detached.list_clusters() == clusters
    assert clusters[0].server_version == "v1.34.11"
    assert clusters[0].kubeconfig == machine.clusters / "kind-1.34" / "kubeconfig"
    assert clusters[0].kubeconfig.exists()
    assert [detached.find_stopped(cluster) for cluster in clusters] == [[], []]
    assert "delete cluster" not in commands(machine)

    detached.stop_cluster(clusters[0])

    assert detached.list_clusters() == clusters[1:]
    name = clusters[0].context.removeprefix("kind-")
    assert machine.calls()[-1].startswith(f"delete cluster --name={name} --kubeconfig={clusters[0].kubeconfig}")


def test_externally_deleted_kind_cluster_is_reported(machine: Machine) -> None:
    machine.with_kind()
    clusters = detached.start_clusters("kind", ["1.34"], nodes=0)

    (machine.root / "names").write_text("another\n", encoding="utf-8")

    assert detached.find_stopped(clusters[0]) == [clusters[0].context]


def test_cluster_stays_listed_if_delete_fails(machine: Machine) -> None:
    machine.with_kind(delete=1)
    clusters = detached.start_clusters("kind", ["1.34"], nodes=0)

    with pytest.raises(ClusterError, match=r"kind delete failed \(exit code 1\)"):
        detached.stop_cluster(clusters[0])

    assert detached.list_clusters() == clusters


def test_hanging_kind_command_times_out(machine: Machine, monkeypatch: pytest.MonkeyPatch) -> None:
    machine.with_kind()
    clusters = detached.start_clusters("kind", ["1.34"], nodes=0)
    machine.install("kind", "kind v0.33.0", script="exec sleep 60")
    monkeypatch.setattr(kind, "COMMAND_SECONDS", 0.3)

    with pytest.raises(ClusterError, match=r"kind get: timed out after 0\.3 seconds"):
        detached.find_stopped(clusters[0])


def test_failed_start_leaves_no_cluster(machine: Machine) -> None:
    machine.with_kind()

    with pytest.raises(ClusterError, match=r"no node image is pinned for Kubernetes 1\.30"):
        detached.start_clusters("kind", ["1.34", "1.30"], nodes=0)

    assert detached.list_clusters() == []
    assert commands(machine) == ["create cluster", "delete cluster"]


def test_second_cluster_of_same_name_is_refused(machine: Machine) -> None:
    machine.with_kind()
    clusters = detached.start_clusters("kind", ["1.34"], nodes=0)

    with pytest.raises(ClusterError, match=r"kind-1\.34 already exists: stop that cluster"):
        detached.start_clusters("kind", ["1.34"], nodes=0)

    assert detached.list_clusters() == clusters


def test_partly_started_cluster_can_be_stopped(machine: Machine) -> None:
    group = ProcessGroup(machine.clusters / "local-1.34")
    group.start("etcd", ["/bin/sleep", "60"], {})
    processes = group.identities

    [unfinished] = detached.list_clusters()
    assert (unfinished.name, unfinished.server_version) == ("local-1.34", "")
    assert detached.find_stopped(unfinished) == []
    detached.stop_cluster(unfinished)

    assert not any(process.alive for process in processes.values())
    assert detached.list_clusters() == []
    group.close()


def test_reused_pid_is_reported_as_stopped_and_not_signalled(machine: Machine) -> None:
    group = ProcessGroup(machine.clusters / "local-1.34")
    group.start("etcd", ["/bin/sleep", "60"], {})
    file = machine.clusters / "local-1.34" / "processes.json"
    saved = json.loads(file.read_text(encoding="utf-8"))
    reused_pid = {**saved["etcd"], "started": "before the last boot"}
    file.write_text(json.dumps({"etcd": reused_pid}), encoding="utf-8")

    [cluster] = detached.list_clusters()
    assert detached.find_stopped(cluster) == ["etcd"]
    detached.stop_cluster(cluster)

    assert group.identities["etcd"].alive
    group.close()
