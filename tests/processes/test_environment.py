import os
from pathlib import Path

import pytest

from sluiceway.processes import tool_environment
from sluiceway.processes.environment import with_absolute_paths


@pytest.fixture(autouse=True)
def here(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Where the person stands: beside a repo ``shop`` with a stack ``app``."""
    (tmp_path / "shop" / "app").mkdir(parents=True)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("HOME", "/home/me")
    return tmp_path


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [
        ("KUBECONFIG", "kube.yaml", "{here}/kube.yaml"),
        ("KUBECONFIG", "./kube.yaml:../b:/c/:~/.kube/config", "{here}/kube.yaml:{here}/../b:/c/:/home/me/.kube/config"),
        ("KUBECONFIG", "", ""),
        ("PATH", "./bin::/usr/bin:", "{here}/bin::/usr/bin:"),
        ("PATH", ".", "{here}"),
        ("SSL_CERT_DIR", "certs:/etc/ssl", "{here}/certs:/etc/ssl"),
        ("SSL_CERT_FILE", "ca:1.pem", "{here}/ca:1.pem"),
        ("GOOGLE_APPLICATION_CREDENTIALS", "gha-creds.json", "{here}/gha-creds.json"),
        ("HELM_PLUGINS", "plugins", "{here}/plugins"),
        ("TMPDIR", "/a/", "/a/"),
        ("KUBECTL_EXTERNAL_DIFF", "diff -u", "diff -u"),
        ("KUBECTL_EXTERNAL_DIFF", "tools/diff -u", "{here}/tools/diff -u"),
        ("KUBECTL_EXTERNAL_DIFF", "diff --from-file=a/b", "diff --from-file=a/b"),
        ("AWS_PROFILE", "team/prod", "team/prod"),
        ("GREETING", "./hello", "./hello"),
    ],
)
def test_what_holds_paths_counts_from_where_the_person_stands(here: Path, name: str, value: str, expected: str) -> None:
    assert tool_environment({name: value}) == {name: expected.format(here=here)}


def test_an_env_file_counts_from_the_root_of_the_repo(here: Path) -> None:
    found = tool_environment({"KUBECONFIG": "a"}, {"AWS_CONFIG_FILE": "b"}, root=Path("shop"))
    assert found == {"KUBECONFIG": f"{here}/a", "AWS_CONFIG_FILE": f"{here}/shop/b"}


def test_what_is_only_in_the_directory_of_the_tool_stays_as_it_is(here: Path) -> None:
    tool_directory = here / "shop" / "app"
    (tool_directory / "kube.yaml").touch()
    variables = {"KUBECONFIG": "kube.yaml:other.yaml"}
    assert with_absolute_paths(variables, here, tool_directory) == {"KUBECONFIG": f"kube.yaml:{here}/other.yaml"}
    (here / "kube.yaml").touch()
    assert with_absolute_paths(variables, here, tool_directory) == {"KUBECONFIG": f"{here}/kube.yaml:{here}/other.yaml"}


def test_a_directory_that_may_not_be_read_is_no_failure(here: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def denied(*_: object, **__: object) -> None:
        raise PermissionError

    monkeypatch.setattr(os, "stat", denied)
    assert with_absolute_paths({"HOME": "x"}, here, here) == {"HOME": f"{here}/x"}
