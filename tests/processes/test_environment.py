import os
from pathlib import Path

import pytest

from sluiceway.processes import tool_environment
from sluiceway.processes.environment import make_paths_absolute


@pytest.fixture(autouse=True)
def cwd(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The user's working directory, which contains a repo ``shop`` with a stack ``app``."""
    (tmp_path / "shop" / "app").mkdir(parents=True)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("HOME", "/home/me")
    return tmp_path


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [
        ("KUBECONFIG", "kube.yaml", "{cwd}/kube.yaml"),
        ("KUBECONFIG", "./kube.yaml:../b:/c/:~/.kube/config", "{cwd}/kube.yaml:{cwd}/../b:/c/:/home/me/.kube/config"),
        ("KUBECONFIG", "", ""),
        ("PATH", "./bin::/usr/bin:", "{cwd}/bin::/usr/bin:"),
        ("PATH", ".", "{cwd}"),
        ("SSL_CERT_DIR", "certs:/etc/ssl", "{cwd}/certs:/etc/ssl"),
        ("SSL_CERT_FILE", "ca:1.pem", "{cwd}/ca:1.pem"),
        ("GOOGLE_APPLICATION_CREDENTIALS", "gha-creds.json", "{cwd}/gha-creds.json"),
        ("HELM_PLUGINS", "plugins", "{cwd}/plugins"),
        ("TMPDIR", "/a/", "/a/"),
        ("KUBECTL_EXTERNAL_DIFF", "diff -u", "diff -u"),
        ("KUBECTL_EXTERNAL_DIFF", "tools/diff -u", "{cwd}/tools/diff -u"),
        ("KUBECTL_EXTERNAL_DIFF", "diff --from-file=a/b", "diff --from-file=a/b"),
        ("AWS_PROFILE", "team/prod", "team/prod"),
        ("GREETING", "./hello", "./hello"),
    ],
)
def test_paths_are_resolved_against_the_working_directory(cwd: Path, name: str, value: str, expected: str) -> None:
    assert tool_environment({name: value}) == {name: expected.format(cwd=cwd)}


def test_paths_of_an_env_file_are_resolved_against_the_root(cwd: Path) -> None:
    environment = tool_environment({"KUBECONFIG": "a"}, {"AWS_CONFIG_FILE": "b"}, root=Path("shop"))
    assert environment == {"KUBECONFIG": f"{cwd}/a", "AWS_CONFIG_FILE": f"{cwd}/shop/b"}


def test_path_that_exists_only_in_the_tools_directory_stays_relative(cwd: Path) -> None:
    tool_directory = cwd / "shop" / "app"
    (tool_directory / "kube.yaml").touch()
    variables = {"KUBECONFIG": "kube.yaml:other.yaml"}
    assert make_paths_absolute(variables, cwd, tool_directory) == {"KUBECONFIG": f"kube.yaml:{cwd}/other.yaml"}
    (cwd / "kube.yaml").touch()
    assert make_paths_absolute(variables, cwd, tool_directory) == {"KUBECONFIG": f"{cwd}/kube.yaml:{cwd}/other.yaml"}


def test_unreadable_directory_is_not_an_error(cwd: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def denied(*_: object, **__: object) -> None:
        raise PermissionError

    monkeypatch.setattr(os, "stat", denied)
    assert make_paths_absolute({"HOME": "x"}, cwd, cwd) == {"HOME": f"{cwd}/x"}
