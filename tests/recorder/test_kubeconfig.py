import json
from pathlib import Path

import pytest

from recorder.clusters.base import ClusterError
from recorder.clusters.kubeconfig import check_server, read_server, write, write_impersonating
from tests.recorder.programs import KUBECONFIG

SERVER = "https://127.0.0.1:6443"


@pytest.fixture
def kubeconfig(tmp_path: Path) -> Path:
    path = tmp_path / "kubeconfig"
    path.write_text(KUBECONFIG.format(context="ours"), encoding="utf-8")
    return path


def test_kubeconfig_with_expected_server_is_accepted(kubeconfig: Path) -> None:
    assert read_server(kubeconfig, context="ours") == SERVER
    check_server(kubeconfig, context="ours", server=SERVER)


def test_another_current_context_is_refused(kubeconfig: Path) -> None:
    with pytest.raises(ClusterError, match="refused: the current context of kubeconfig is not theirs, which the "):
        read_server(kubeconfig, context="theirs")


def test_another_server_is_refused_without_naming_it(kubeconfig: Path) -> None:
    with pytest.raises(ClusterError) as caught:
        check_server(kubeconfig, context="ours", server="https://127.0.0.1:1")

    assert str(caught.value) == "refused: kubeconfig points ours at a server that the recorder did not create"


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("context: {cluster: ours", "context: {cluster: gone"),
        ("clusters:", "clusterz:"),
        ('{server: "https://127.0.0.1:6443"}', "{}"),
    ],
)
def test_a_context_without_a_server_is_refused(kubeconfig: Path, before: str, after: str) -> None:
    content = kubeconfig.read_text(encoding="utf-8")
    assert before in content
    kubeconfig.write_text(content.replace(before, after), encoding="utf-8")

    with pytest.raises(ClusterError, match="refused: kubeconfig names no server for ours"):
        read_server(kubeconfig, context="ours")


@pytest.mark.parametrize("content", ["", "[", "- a list"])
def test_invalid_kubeconfig_is_refused(kubeconfig: Path, content: str) -> None:
    kubeconfig.write_text(content, encoding="utf-8")

    with pytest.raises(ClusterError, match="refused: the current context"):
        read_server(kubeconfig, context="ours")


def test_missing_kubeconfig_is_refused(tmp_path: Path) -> None:
    with pytest.raises(ClusterError, match="refused: the current context"):
        read_server(tmp_path / "none", context="ours")


def test_a_copy_impersonates_a_user_on_the_same_server(tmp_path: Path) -> None:
    source, copy = tmp_path / "admin", tmp_path / "copy"
    write(source, context="ours", server=SERVER, ca_file=tmp_path / "ca", token=tmp_path.name)
    write_impersonating(copy, source=source, user="ann")
    assert read_server(copy, context="ours") == SERVER
    assert json.loads(copy.read_text())["users"][0]["user"] == {"token": tmp_path.name, "as": "ann"}
    assert copy.stat().st_mode & 0o777 == 0o600
