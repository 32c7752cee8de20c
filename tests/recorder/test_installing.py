"""``sluiceway-recorder tools``: listing tools, and installing them with the suggested command."""

import json
from pathlib import Path

import pytest
from typer.testing import CliRunner, Result

from recorder import required_tools, tools
from recorder.cli import app
from tests.recorded import VERSIONS
from tests.recorder.programs import Machine, write_program


@pytest.fixture(autouse=True)
def outside_project(machine: Machine, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(machine.root)


def run(*words: str) -> Result:
    return CliRunner().invoke(app, words)


def write_versions(text: str) -> None:
    Path("scenarios").mkdir()
    Path("scenarios/versions.yaml").write_text(text)


def fake_installer(machine: Machine, folder: str, program: str, version_output: str) -> str:
    """Return a script that logs its call and copies ``program`` into ``folder``."""
    executable = write_program(machine.root / program, f"echo '{version_output}'")
    return f'echo "$@" >> {machine.root}/calls; /bin/mkdir -p "{folder}"; /bin/cp {executable} "{folder}"'


def test_builtin_versions_apply_without_scenarios() -> None:
    listed = json.loads(run("tools", "--format=json").stdout)
    assert {entry["wanted"] for entry in listed if entry["tool"] == "helm"} >= {
        version[1:] for version in VERSIONS["helm"]
    }
    assert [entry["tool"] for entry in listed if not entry["command"]] == ["docker"]


def test_new_minor_requires_its_control_plane() -> None:
    write_versions("kubectl: [v1.99.1]")
    assert required_tools.for_all_versions(Path())[:2] == [("kubectl", "1.99.1"), ("kube-apiserver", "1.99")]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("tool", "program", "version_output", "package"),
    [
        ("helm", "helm", "v4.2.0+conda-forge+g3e5ed4b", "kubernetes-helm"),
        ("opentofu", "tofu", "OpenTofu v4.2.0\non linux_amd64", "opentofu"),
        ("mytool", "mytool", "mytool-4.2.0", "mytool"),
    ],
)
def test_suggested_command_installs_tool_once(machine: Machine, tool, program, version_output, package) -> None:
    write_versions(f"{tool}: [v4.2.0]")
    write_program(machine.bin / "micromamba", fake_installer(machine, "$4/bin", program, version_output))
    command = run("tools", tool).stdout.partition(": sluiceway-recorder ")[2].split()

    assert [run(*command).exit_code, run(*command).exit_code] == [0, 0]
    assert run("tools", tool).stdout.split()[:3] == [tool, "4.2.0", "v4.2.0"]
    assert [call.split()[-3:] for call in machine.calls()] == [["-c", "conda-forge", f"{package}=4.2.0"]]


@pytest.mark.parametrize("code", [0, 1])
def test_failed_pip_install_leaves_no_environment(machine: Machine, monkeypatch, code: int) -> None:
    pip = write_program(machine.root / "pip", f'echo "$@" >> {machine.root}/calls; exit {code}')
    venv = f'{fake_installer(machine, "$4/bin", "python", tools.FLOORS[tools.PULUMI_SDK])}; /bin/cp {pip} "$4/bin"'
    monkeypatch.setattr("sys.executable", str(write_program(machine.root / "ours", venv)))

    result = run("tools", "--install", "pulumi-sdk")

    assert (result.exit_code, " missing " in result.stdout) == (code, bool(code))
    assert "--require-hashes" in machine.calls()[-1]


def test_aws_provider_is_found_in_conda_forge_mirror(machine: Machine) -> None:
    wanted = tools.FLOORS[tools.AWS_PROVIDER]
    package = f"$4/plugins/registry.terraform.io/hashicorp/aws/{wanted}/linux_amd64"
    write_program(machine.bin / "micromamba", fake_installer(machine, package, "terraform-provider-aws", "no version"))

    assert run("tools", "--install", "provider-aws").stdout.split()[:3] == ["provider-aws", wanted, f"v{wanted}"]
    assert [call.split()[-1] for call in machine.calls()] == [f"terraform-provider-aws={wanted}"]


def test_an_unknown_tool_is_not_installed_unless_it_is_named(machine: Machine) -> None:
    write_versions("mytool: [v4.2.0]")
    write_program(machine.bin / "micromamba", fake_installer(machine, "$4/bin", "mytool", "4.2.0"))
    (line,) = run("tools", "--install").stdout.splitlines()
    assert (line.split()[2], machine.calls()) == ("missing", [])


@pytest.mark.parametrize(("helm", "last"), [("v3.18.0", "--version=v3.15.11"), ("v4.3.0", "--verify=false")])
def test_helm_installs_its_plugin_into_the_cache(machine: Machine, helm: str, last: str) -> None:
    machine.install("helm", helm, script=fake_installer(machine, "$HELM_PLUGINS/helm-diff/bin", "diff", "3.15.11"))
    assert run("tools", "--install", "helm-diff").exit_code == 0
    assert tools.need("helm-diff").path.is_relative_to(machine.assets)
    assert machine.calls()[0].endswith(last)


def test_each_failed_installer_is_reported(machine: Machine) -> None:
    write_program(machine.bin / "conda", "exit 3")
    result = run("tools", "--install", "helm=v4.99.0")
    assert result.exit_code == 1
    for words in ("conda failed (exit code 3)", "go is not on PATH", "helm=4.99.0 was not installed. Get it from"):
        assert words in result.stderr


@pytest.mark.parametrize("words", [["tools"], ["tools", "helm=latest"], ["cluster", "up"]])
def test_invalid_input_gives_one_line_error(words: list[str]) -> None:
    write_versions("helm: [4.2]")
    result = run(*words)
    assert (result.exit_code, result.stderr.count("\n")) == (2, 1)
