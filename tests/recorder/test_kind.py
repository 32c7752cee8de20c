import os
import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest

from recorder.clusters import kind
from recorder.clusters.base import ClusterError
from recorder.clusters.kind import KindCluster
from recorder.clusters.start import open_cluster
from recorder.versions import BUILTIN_DIRECTORY, images
from tests.recorder.programs import Machine, wait_until, write_program

ROOT = Path(__file__).parents[2]

OWNER_SCRIPT = """
import time
from recorder.clusters.kind import KindCluster
with KindCluster("1.34"):
    print("ready", flush=True)
    time.sleep(60)
"""


def commands(machine: Machine) -> list[str]:
    return [" ".join(call.split()[:2]) for call in machine.calls()]


def test_a_cluster_is_created_used_and_deleted(machine: Machine) -> None:
    machine.with_kind()

    with open_cluster("kind", "1.34") as cluster:
        assert isinstance(cluster, KindCluster)
        name = cluster.name
        assert (cluster.kind, cluster.minor, cluster.server_version) == ("kind", "1.34", "v1.34.11")
        assert cluster.context == f"kind-{name}"
        assert cluster.environment() == {"KUBECONFIG": str(cluster.kubeconfig)}
        assert cluster.kubeconfig.stat().st_mode & 0o777 == 0o600
        assert cluster.directory.stat().st_mode & 0o777 == 0o700
        cluster.check()

    kubeconfig = f"--kubeconfig={cluster.kubeconfig}"
    image = images(BUILTIN_DIRECTORY)["1.34"]
    assert machine.calls() == [
        f"create cluster --name={name} --image={image} {kubeconfig} --wait=120s KUBECONFIG=",
        f"delete cluster --name={name} {kubeconfig} KUBECONFIG=",
    ]
    assert machine.left_in_temporary() == []


def test_cluster_names_are_unique() -> None:
    names = {KindCluster("1.34").name for _ in range(20)}

    assert len(names) == 20
    assert all(name.startswith("sluiceway-1-34-") for name in names)


def test_project_can_override_node_image(machine: Machine) -> None:
    machine.with_kind()
    image = f"kindest/node:v1.34.99@sha256:{'0' * 64}"
    (machine.root / "scenarios").mkdir()
    (machine.root / "scenarios/versions.yaml").write_text(f"images: {{1.34: '{image}'}}")

    with KindCluster("1.34", home=machine.root):
        assert f"--image={image} " in machine.calls()[0]


def test_variables_that_redirect_kind_are_removed(machine: Machine, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("KIND_CLUSTER_NAME", "production")
    monkeypatch.setenv("KIND_EXPERIMENTAL_PROVIDER", "podman")
    monkeypatch.setenv("DOCKER_HOST", "unix:///run/docker.sock")
    machine.with_kind()

    environment = kind._build_environment()

    assert "DOCKER_HOST" in environment
    assert not {"KUBECONFIG", "KIND_CLUSTER_NAME", "KIND_EXPERIMENTAL_PROVIDER"} & set(environment)


def test_partly_created_cluster_is_deleted(machine: Machine) -> None:
    machine.with_kind(create=3)

    with pytest.raises(ClusterError, match=r"could not create .*\(exit code 3\); its log ends with:\nmaking nodes"):
        KindCluster("1.34").__enter__()

    assert commands(machine) == ["create cluster", "delete cluster"]
    assert machine.left_in_temporary() == []


def test_error_line_is_shown_even_if_long_output_follows(machine: Machine) -> None:
    machine.with_kind()
    machine.install("kind", "kind v0.33.0", script='[ $1 = delete ] && exit; echo "ERROR: no node"; seq 100; exit 1')

    with pytest.raises(ClusterError, match=r"its log ends with:\nERROR: no node\n86\n"):
        KindCluster("1.34").__enter__()


def test_a_cluster_is_deleted_when_its_use_fails(machine: Machine) -> None:
    machine.with_kind()

    with pytest.raises(RuntimeError, match="the use"), KindCluster("1.34"):
        raise RuntimeError("the use")

    assert commands(machine) == ["create cluster", "delete cluster"]
    assert machine.left_in_temporary() == []


def test_failed_delete_names_the_cluster(machine: Machine) -> None:
    machine.with_kind(delete=1)
    cluster = KindCluster("1.34")

    with pytest.raises(ClusterError) as caught, cluster:
        pass

    assert str(caught.value) == (
        f"the cleanup command failed (exit code 1): delete the cluster with 'kind delete cluster --name {cluster.name}'"
    )
    assert machine.left_in_temporary() == []


def test_docker_client_without_engine_is_rejected(machine: Machine) -> None:
    machine.with_kind()
    write_program(machine.bin / "docker", 'echo "Cannot connect to the Docker daemon" >&2; exit 1')

    with pytest.raises(ClusterError) as caught:
        KindCluster("1.34").__enter__()

    assert str(caught.value) == "kind needs Docker, and no Docker engine answers: start it, or use --cluster=local"
    assert machine.calls() == []


def test_missing_kind_suggests_local_cluster(machine: Machine) -> None:
    machine.with_kind()
    (machine.bin / "kind").unlink()

    with pytest.raises(ClusterError, match=r"kind >=0.33.0 was not found: looked in .*\nOr use --cluster=local$"):
        KindCluster("1.34").__enter__()


def test_a_minor_without_a_pinned_image_is_refused(machine: Machine) -> None:
    machine.with_kind()

    with pytest.raises(ClusterError, match=r"no node image is pinned for Kubernetes 1\.30: choose one of 1\.34, 1\.37"):
        KindCluster("1.30").__enter__()

    assert machine.calls() == []


@pytest.mark.parametrize("context", ["production", "kind-production", "sluiceway-local-1.34"])
def test_foreign_context_is_refused_and_cluster_deleted(machine: Machine, context: str) -> None:
    machine.with_kind(context=context)

    with pytest.raises(ClusterError, match=r"^refused: the current context of kubeconfig is not kind-sluiceway-1-34-"):
        KindCluster("1.34").__enter__()

    assert commands(machine) == ["create cluster", "delete cluster"]
    assert machine.left_in_temporary() == []


def test_redirected_kubeconfig_is_refused(machine: Machine) -> None:
    machine.with_kind()

    with KindCluster("1.34") as cluster:
        content = cluster.kubeconfig.read_text(encoding="utf-8")
        cluster.kubeconfig.write_text(content.replace("127.0.0.1", "production.example"), encoding="utf-8")

        with pytest.raises(ClusterError, match=r"refused: kubeconfig points kind-sluiceway-1-34-.* at a server"):
            cluster.check()


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGKILL])
@pytest.mark.slow
def test_cluster_is_deleted_when_owner_is_killed(machine: Machine, number: signal.Signals) -> None:
    machine.with_kind()
    owner = subprocess.Popen(
        [
            sys.executable,
            "-c",
            OWNER_SCRIPT,
        ],
        cwd=ROOT,
        env={**os.environ, "TMPDIR": str(machine.temporary)},
        stdout=subprocess.PIPE,
    )
    with owner:
        assert owner.stdout is not None
        assert owner.stdout.readline() == b"ready\n"
        owner.send_signal(number)
        assert owner.wait(10) == -number

    wait_until(lambda: commands(machine) == ["create cluster", "delete cluster"])
    wait_until(lambda: machine.left_in_temporary() == [])


def test_timeout_during_creation_leaves_nothing(machine: Machine, monkeypatch: pytest.MonkeyPatch) -> None:
    machine.with_kind()
    script = (machine.bin / "kind").read_text(encoding="utf-8")
    (machine.bin / "kind").write_text(script.replace("    exit 0;;\nesac", "    sleep 60;;\nesac"), encoding="utf-8")
    monkeypatch.setattr(kind, "CREATE_SECONDS", 0.5)
    started = time.monotonic()

    with pytest.raises(
        ClusterError, match=r"creating the kind cluster sluiceway-1-34-.*: timed out after 0\.5 seconds"
    ):
        KindCluster("1.34").__enter__()

    assert time.monotonic() - started < 20
    assert commands(machine) == ["create cluster", "delete cluster"]
    assert machine.left_in_temporary() == []
