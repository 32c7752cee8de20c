import json
from pathlib import Path

import pytest

from recorder import tools
from recorder.tools import FoundTool, MissingTool, MissingToolError
from tests.recorder.programs import Machine, write_program


def path_of(result: FoundTool | MissingTool) -> Path:
    assert isinstance(result, FoundTool), result
    return result.path


@pytest.mark.parametrize(
    ("version", "wanted", "expected"),
    [
        ("1.34.0", "", True),
        ("1.34.0", "1.34.0", True),
        ("1.34.11", "1.34", True),
        ("1.34.11", "1.34.1", False),
        ("1.34.0", "1.3", False),
        ("1.37.0", "1.34", False),
        ("3.15.11", ">=3.15.11", True),
        ("3.16.0", ">=3.15.11", True),
        ("3.15.9", ">=3.15.11", False),
        ("4.0.0", ">=3.15.11", True),
    ],
)
def test_wanted_version_is_exact_prefix_or_minimum(version: str, wanted: str, *, expected: bool) -> None:
    assert tools.satisfies(version, wanted) is expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("tool", "output", "version"),
    [
        ("kubectl", json.dumps({"clientVersion": {"gitVersion": "v1.34.0"}}, indent=2), "v1.34.0"),
        ("kubectl", '{"clientVersion": {"gitVersion": "v1.35.2-eks-1234567"}}', "v1.35.2"),
        ("helm", "v3.18.0+g3ed59f8", "v3.18.0"),
        ("kube-apiserver", "Kubernetes v1.37.2", "v1.37.2"),
        ("etcd", "etcd Version: 3.6.13\nGit SHA: 1\nGo Version: go1.26.8", "v3.6.13"),
        ("kwok", "kwok version v0.7.0 go1.26.8 (linux/amd64)", "v0.7.0"),
        ("kind", "kind v0.33.0 go1.26.8 linux/amd64", "v0.33.0"),
        ("docker", "29.0.1", "v29.0.1"),
    ],
)
def test_version_is_parsed_from_tool_output(machine: Machine, tool: str, output: str, version: str) -> None:
    path = machine.install(tool, output)

    assert tools.find(tool) == FoundTool(tool, version, path, "PATH")


def test_third_party_tool_is_found_by_version(machine: Machine) -> None:
    path = machine.install("filesync", "filesync 1.2.0")

    assert tools.need("filesync", "1.2") == FoundTool("filesync", "v1.2.0", path, "PATH")
    with pytest.raises(MissingToolError, match=r"filesync 1\.3 was not found: looked in .*PATH \(v1\.2\.0\)"):
        tools.need("filesync", "1.3")


def test_directory_name_is_not_trusted(machine: Machine) -> None:
    machine.install("kubectl", "v1.37.1", folder="kubectl/v1.34.0")

    assert isinstance(tools.find("kubectl", "1.34"), MissingTool)
    assert tools.need("kubectl", "1.37").version == "v1.37.1"


def test_the_highest_version_of_the_cache_is_taken(machine: Machine) -> None:
    for version in ("v1.34.9", "v1.34.10", "v1.33.1"):
        machine.install("kube-apiserver", version, folder=f"kubernetes/{version}")

    assert tools.need("kube-apiserver", "1.34").version == "v1.34.10"
    assert tools.need("kube-apiserver").version == "v1.34.10"
    assert tools.need("kube-apiserver", "1.33").version == "v1.33.1"


def test_places_are_searched_in_order(machine: Machine, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    envtest = tmp_path / "envtest"
    monkeypatch.setenv("KUBEBUILDER_ASSETS", str(envtest))
    on_path = machine.install("etcd", "3.5.0")
    assert path_of(tools.find("etcd")) == on_path
    in_envtest = write_program(envtest / "etcd", "echo 3.5.1")
    assert path_of(tools.find("etcd")) == in_envtest
    in_cache = machine.install("etcd", "3.6.0", folder="etcd/v3.6.0")

    assert path_of(tools.find("etcd")) == in_cache
    assert path_of(tools.find("etcd", "3.5.1")) == in_envtest
    assert path_of(tools.find("etcd", "3.5.0")) == on_path


def test_missing_tool_error_lists_places_and_install_command(machine: Machine) -> None:
    machine.install("kubectl", "v1.37.1", folder="kubectl/v1.37.1")
    machine.install("kubectl", "v1.30.0")

    with pytest.raises(MissingToolError) as caught:
        tools.need("kubectl", "1.34.0")

    assert str(caught.value) == (
        f"kubectl 1.34.0 was not found: looked in {machine.assets}/kubectl (v1.37.1); KUBEBUILDER_ASSETS (none); "
        "PATH (v1.30.0). Run: sluiceway-recorder tools --install kubectl=1.34.0"
    )


@pytest.mark.parametrize("script", ["echo v1.34.0; exit 1", "echo no version here", "exec sleep 5"])
def test_tool_without_version_counts_as_missing(machine: Machine, monkeypatch: pytest.MonkeyPatch, script: str) -> None:
    monkeypatch.setattr(tools, "VERSION_SECONDS", 0.3)
    write_program(machine.bin / "kwok", script)

    result = tools.find("kwok")

    assert isinstance(result, MissingTool)
    assert result.looked[-1] == "PATH (one that reports no version)"


def test_unrunnable_file_counts_as_missing(machine: Machine) -> None:
    file = machine.assets / "etcd" / "v3.6.0" / "etcd"
    file.parent.mkdir(parents=True)
    file.write_bytes(b"\x7fELF of another machine")
    file.chmod(0o755)

    assert isinstance(tools.find("etcd"), MissingTool)


def test_a_replaced_tool_is_asked_again(machine: Machine) -> None:
    machine.install("etcd", "3.5.0")
    assert tools.need("etcd").version == "v3.5.0"
    machine.install("etcd", "version 3.6.0")

    assert tools.need("etcd").version == "v3.6.0"


def test_docker_client_without_engine_counts_as_missing(machine: Machine) -> None:
    engine = machine.root / "engine"
    write_program(machine.bin / "docker", f'[ "$1" = info ] && cat {engine} 2>/dev/null || exit 1')
    assert isinstance(tools.find("docker"), MissingTool)

    engine.write_text("29.0.1\n", encoding="utf-8")

    assert tools.need("docker").version == "v29.0.1"


def test_version_command_does_not_get_kubeconfig(machine: Machine) -> None:
    write_program(machine.bin / "kubectl", 'if [ -n "$KUBECONFIG" ]; then exit 1; fi; echo v1.34.0')

    assert tools.need("kubectl").version == "v1.34.0"


@pytest.mark.parametrize("name", ["diff", "helm-diff"])
def test_helm_plugin_is_found_in_helm_plugins_or_cache(
    machine: Machine, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    assert isinstance(tools.find("helm-diff"), MissingTool)
    cached = machine.assets / "helm-plugins" / "v3.15.12" / "diff"
    write_program(cached / "bin" / "diff", "echo 3.15.12")
    assert path_of(tools.find("helm-diff", ">=3.15.11")) == cached

    monkeypatch.setenv("HELM_PLUGINS", f"{tmp_path / 'none'}:{tmp_path / 'plugins'}")
    installed = tmp_path / "plugins" / name
    write_program(installed / "bin" / "diff", "echo 3.15.11")

    assert path_of(tools.find("helm-diff", ">=3.15.11")) == installed
    assert path_of(tools.find("helm-diff", "3.15.12")) == cached


def test_cache_directory_name_may_omit_v(machine: Machine) -> None:
    for version in ("3.15.9", "v3.15.10", "3.15.11", ".build-3.16.0", "latest-3.17.0"):
        write_program(machine.assets / "helm-plugins" / version / "diff" / "bin" / "diff", f"echo {version[-7:]}")

    plugin = tools.need("helm-diff")

    assert (plugin.version, plugin.path) == ("v3.15.11", machine.assets / "helm-plugins" / "3.15.11" / "diff")
    assert tools.need("helm-diff", "3.15.10").path.parent.name == "v3.15.10"


def test_missing_plugin_error_lists_places(machine: Machine) -> None:
    write_program(machine.assets / "helm-plugins" / "3.15.10" / "diff" / "bin" / "diff", "echo 3.15.10")

    with pytest.raises(MissingToolError) as caught:
        tools.need("helm-diff", tools.PLUGIN_WANTED)

    assert str(caught.value) == (
        "helm-diff >=3.15.11 was not found: looked in HELM_PLUGINS (none); "
        f"{machine.assets}/helm-plugins (v3.15.10). Run: sluiceway-recorder tools --install helm-diff"
    )


def test_cache_directory_follows_xdg_cache_home(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HOME", "/home/somebody")

    assert tools.cache_directory({}) == Path("/home/somebody/.cache/sluiceway/assets")
    assert tools.cache_directory({"XDG_CACHE_HOME": "/caches"}) == Path("/caches/sluiceway/assets")


def test_all_of_path_is_searched(machine: Machine) -> None:
    first, second = machine.install("kubectl", "v1.35.0"), write_program(machine.system / "kubectl", "echo v1.34.0")

    assert (tools.need("kubectl").path, tools.need("kubectl", "1.34.0").path) == (first, second)


@pytest.mark.parametrize("script", ['[ "$1" = version ] && echo v3.2.1', "echo This is version 3.2.1. >&2"])
def test_third_party_version_may_come_from_subcommand_or_stderr(machine: Machine, script: str) -> None:
    write_program(machine.bin / "other", script)

    assert tools.need("other").version == "v3.2.1"
