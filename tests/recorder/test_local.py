import base64
import re
from pathlib import Path

import pytest

from recorder.clusters import control_plane, local
from recorder.clusters.base import ClusterError
from recorder.clusters.control_plane import Layout
from recorder.clusters.identity import Identity
from recorder.clusters.local import LocalCluster
from recorder.clusters.process_group import ProcessGroup
from recorder.clusters.start import open_cluster, open_clusters
from tests.recorder.programs import Machine

KEEP_RUNNING = "exec sleep 60"


@pytest.fixture
def started(monkeypatch: pytest.MonkeyPatch) -> list[Identity]:
    """Collect every process that a group starts, so that a test can check that none is left."""
    identities: list[Identity] = []
    start = ProcessGroup.start

    def start_and_record(self: ProcessGroup, name: str, argv: list[str], env: dict[str, str]) -> None:
        start(self, name, argv, env)
        identities.extend(self.identities.values())

    monkeypatch.setattr(ProcessGroup, "start", start_and_record)
    return identities


def install(machine: Machine, *, apiserver: str = KEEP_RUNNING, etcd: str = KEEP_RUNNING) -> None:
    kubernetes = "kubernetes/v1.34.4"
    machine.install("etcd", "etcd Version: 3.6.13", folder="etcd/v3.6.13", script=etcd)
    machine.install("kube-apiserver", "Kubernetes v1.34.4", folder=kubernetes, script=apiserver)
    machine.install("kube-controller-manager", "Kubernetes v1.34.4", folder=kubernetes, script=KEEP_RUNNING)
    machine.install("kube-scheduler", "Kubernetes v1.34.4", folder=kubernetes, script=KEEP_RUNNING)


def assert_nothing_left(machine: Machine, started: list[Identity]) -> None:
    assert started
    assert not any(process.alive for process in started)
    assert machine.left_in_temporary() == []


def test_a_missing_tool_is_named_with_its_version(machine: Machine) -> None:
    with pytest.raises(ClusterError) as caught:
        LocalCluster("1.34").__enter__()
    assert str(caught.value).startswith("a local cluster of 1.34 can't be created: etcd was not found: looked in ")

    install(machine)
    with pytest.raises(ClusterError, match=r"can't be created: kube-apiserver 1\.37 was not found: .*\(v1\.34\.4\)"):
        LocalCluster("1.37").__enter__()
    with pytest.raises(ClusterError, match="can't be created: kwok was not found"):
        LocalCluster("1.34", nodes=1).__enter__()
    assert machine.left_in_temporary() == []


def test_crashed_server_is_reported_with_end_of_log(machine: Machine, started: list[Identity]) -> None:
    install(machine, apiserver="seq 100; echo unknown flag >&2; exit 3")

    with pytest.raises(ClusterError) as caught:
        LocalCluster("1.34").__enter__()

    message = str(caught.value)
    assert message.startswith(
        "kube-apiserver of sluiceway-local-1.34 exited unexpectedly (exit code 3); its log ends with:\n"
    )
    assert message.endswith("\n99\n100\nunknown flag")
    assert len(message.splitlines()) == 1 + local.TAIL_LINES
    assert_nothing_left(machine, started)


def test_crashed_etcd_is_reported(machine: Machine, started: list[Identity]) -> None:
    install(machine, etcd="echo no space; exit 1")

    with pytest.raises(
        ClusterError, match=r"etcd of .* exited unexpectedly \(exit code 1\); its log ends with:\nno space"
    ):
        LocalCluster("1.34").__enter__()

    assert_nothing_left(machine, started)


def test_server_that_never_becomes_ready_times_out(
    machine: Machine, started: list[Identity], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(local, "READY_SECONDS", 0.3)
    install(machine)

    with pytest.raises(ClusterError, match=r"kube-apiserver: timed out after 0\.3 seconds"):
        LocalCluster("1.34").__enter__()

    assert_nothing_left(machine, started)


def test_taken_port_is_retried(machine: Machine, started: list[Identity]) -> None:
    ports = machine.root / "ports"
    install(machine, apiserver=f'echo "$@" >> {ports}; echo "listen tcp: bind: address already in use"; exit 1')

    with pytest.raises(ClusterError, match="address already in use"):
        LocalCluster("1.34").__enter__()

    tried = re.findall(r"--secure-port=(\d+)", ports.read_text(encoding="utf-8"))
    assert len(tried) == local.PORT_TRIES
    assert {int(port) in local.PORTS for port in tried} == {True}
    assert_nothing_left(machine, started)


def test_an_interrupted_start_leaves_nothing(
    machine: Machine, started: list[Identity], monkeypatch: pytest.MonkeyPatch
) -> None:
    install(machine)

    def interrupted(*_: object, **__: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr(local, "wait_until", interrupted)

    with pytest.raises(KeyboardInterrupt):
        LocalCluster("1.34").__enter__()

    assert_nothing_left(machine, started)


def test_user_variables_do_not_reach_control_plane(machine: Machine, monkeypatch: pytest.MonkeyPatch) -> None:
    seen = machine.root / "environment"
    monkeypatch.setenv("HTTPS_PROXY", "http://proxy.example")
    install(machine, etcd=f"env > {seen}; exit 1")

    with pytest.raises(ClusterError):
        LocalCluster("1.34").__enter__()

    names = {line.partition("=")[0] for line in seen.read_text(encoding="utf-8").splitlines()}
    assert names - {"PWD", "OLDPWD", "SHLVL", "_"} == {"HOME", "PATH", "LC_ALL", "TZ", "GOGC"}


@pytest.mark.parametrize("name", ["directory", "kubeconfig", "api", "processes"])
def test_attributes_raise_before_cluster_starts(name: str) -> None:
    with pytest.raises(ValueError, match="use it inside its with block"):
        getattr(LocalCluster("1.34"), name)


def test_unknown_cluster_kind_is_refused() -> None:
    with pytest.raises(ClusterError, match="unknown cluster kind 'minikube': choose one of kind, local"):
        open_cluster("minikube", "1.34")


def test_failed_open_clusters_leaves_nothing(machine: Machine, started: list[Identity]) -> None:
    install(machine)

    with pytest.raises(ClusterError, match=r"kube-apiserver 1\.37 was not found"), open_clusters("local", ["1.37"]):
        pytest.fail("there is no 1.37")

    assert machine.left_in_temporary() == []
    assert started == []


def test_control_plane_listens_on_loopback_and_uses_ip_range_of_kind(tmp_path: Path) -> None:
    layout = Layout(tmp_path)
    binary = Path("/bin/tool")

    apiserver = control_plane.apiserver_command(binary, layout, port=20001)
    others = (
        *control_plane.etcd_command(binary),
        *control_plane.controller_manager_command(binary, layout),
        *control_plane.scheduler_command(binary, layout),
        *control_plane.kwok_command(binary, layout),
    )

    assert {"--bind-address=127.0.0.1", "--secure-port=20001"} <= set(apiserver)
    assert "--service-cluster-ip-range=10.96.0.0/16" in apiserver
    assert others.count("--secure-port=0") == 2
    assert all(value.startswith("unix://") for value in re.findall(r"--\S*urls=(\S+)", " ".join(others)))


def test_secrets_are_private_and_new_each_time(tmp_path: Path) -> None:
    layouts = [Layout(tmp_path / name) for name in ("one", "two")]
    for layout in layouts:
        layout.directory.mkdir()

    first, second = (control_plane.write_secrets(layout) for layout in layouts)

    assert first.keys() == second.keys()
    assert len({*first.values(), *second.values()}) == 2 * len(first)
    assert all(len(token) >= 43 for token in first.values())
    for layout in layouts:
        assert {file.stat().st_mode & 0o777 for file in layout.directory.iterdir()} == {0o600}
    keys = [layout.service_account_key.read_text(encoding="utf-8") for layout in layouts]
    assert keys[0] != keys[1]


def test_generated_key_is_valid_for_its_curve() -> None:
    lines = control_plane.generate_ec_key().splitlines()

    assert (lines[0], lines[-1]) == ("-----BEGIN EC PRIVATE KEY-----", "-----END EC PRIVATE KEY-----")
    der = base64.b64decode("".join(lines[1:-1]))
    assert der[1] == len(der) - 2
    number = int.from_bytes(der[7:39], "big")
    assert 0 < number < control_plane._P256_ORDER
