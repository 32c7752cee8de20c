"""``sluiceway-recorder tools``: what it lists, and that the command it names brings the tool."""

import json
from pathlib import Path

import pytest
from typer.testing import CliRunner, Result

from recorder import required_tools, tools
from recorder.cli import app
from tests.recorded import VERSIONS
from tests.recorder.programs import Machine, write_program


@pytest.fixture(autouse=True)
def elsewhere(machine: Machine, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(machine.root)


def run(*words: str) -> Result:
    return CliRunner().invoke(app, words)


def lists(text: str) -> None:
    Path("scenarios").mkdir()
    Path("scenarios/versions.yaml").write_text(text)


def bringing(machine: Machine, folder: str, program: str, says: str) -> str:
    """Return a script that notes its call and puts ``program`` into ``folder``."""
    made = write_program(machine.root / program, f"echo '{says}'")
    return f'echo "$@" >> {machine.root}/calls; /bin/mkdir -p "{folder}"; /bin/cp {made} "{folder}"'


def test_without_scenarios_the_versions_are_our_own() -> None:
    listed = json.loads(run("tools", "--format=json").stdout)
    assert {each["wanted"] for each in listed if each["tool"] == "helm"} >= {it[1:] for it in VERSIONS["helm"]}
    assert [each["tool"] for each in listed if not each["command"]] == ["docker"]


def test_a_new_minor_calls_for_its_control_plane() -> None:
    lists("kubectl: [v1.99.1]")
    assert required_tools.for_all_versions(Path())[:2] == [("kubectl", "1.99.1"), ("kube-apiserver", "1.99")]


@pytest.mark.parametrize(
    ("tool", "program", "says", "package"),
    [
        ("helm", "helm", "v4.2.0+conda-forge+g3e5ed4b", "kubernetes-helm"),
        ("opentofu", "tofu", "OpenTofu v4.2.0\non linux_amd64", "opentofu"),
        ("mytool", "mytool", "mytool-4.2.0", "mytool"),
    ],
)
def test_the_named_command_brings_the_tool_once(machine: Machine, tool, program, says, package) -> None:
    lists(f"{tool}: [v4.2.0]")
    write_program(machine.bin / "micromamba", bringing(machine, "$4/bin", program, says))
    command = run("tools", tool).stdout.partition(": sluiceway-recorder ")[2].split()

    assert [run(*command).exit_code, run(*command).exit_code] == [0, 0]
    assert run("tools", tool).stdout.split()[:3] == [tool, "4.2.0", "v4.2.0"]
    assert [call.split()[-3:] for call in machine.calls()] == [["-c", "conda-forge", f"{package}=4.2.0"]]


@pytest.mark.parametrize("code", [0, 1])
def test_the_sdk_of_pulumi_is_installed_whole_or_not_at_all(machine: Machine, monkeypatch, code: int) -> None:
    pip = write_program(machine.root / "pip", f'echo "$@" >> {machine.root}/calls; exit {code}')
    venv = f'{bringing(machine, "$4/bin", "python", tools.FLOORS[tools.PULUMI_SDK])}; /bin/cp {pip} "$4/bin"'
    monkeypatch.setattr("sys.executable", str(write_program(machine.root / "ours", venv)))

    done = run("tools", "--install", "pulumi-sdk")

    assert (done.exit_code, " missing " in done.stdout) == (code, bool(code))
    assert "--require-hashes" in machine.calls()[-1]


def test_the_aws_provider_is_found_in_the_mirror_that_conda_forge_lays_out(machine: Machine) -> None:
    wanted = tools.FLOORS[tools.AWS_PROVIDER]
    package = f"$4/plugins/registry.terraform.io/hashicorp/aws/{wanted}/linux_amd64"
    write_program(machine.bin / "micromamba", bringing(machine, package, "terraform-provider-aws", "no version"))

    assert run("tools", "--install", "provider-aws").stdout.split()[:3] == ["provider-aws", wanted, f"v{wanted}"]
    assert [call.split()[-1] for call in machine.calls()] == [f"terraform-provider-aws={wanted}"]


def test_an_unknown_tool_is_not_installed_unless_it_is_named(machine: Machine) -> None:
    lists("mytool: [v4.2.0]")
    write_program(machine.bin / "micromamba", bringing(machine, "$4/bin", "mytool", "4.2.0"))
    (line,) = run("tools", "--install").stdout.splitlines()
    assert (line.split()[2], machine.calls()) == ("missing", [])


@pytest.mark.parametrize(("helm", "last"), [("v3.18.0", "--version=v3.15.11"), ("v4.3.0", "--verify=false")])
def test_helm_installs_its_plugin_into_the_cache(machine: Machine, helm: str, last: str) -> None:
    machine.says("helm", helm, script=bringing(machine, "$HELM_PLUGINS/helm-diff/bin", "diff", "3.15.11"))
    assert run("tools", "--install", "helm-diff").exit_code == 0
    assert tools.need("helm-diff").path.is_relative_to(machine.assets)
    assert machine.calls()[0].endswith(last)


def test_each_way_that_fails_is_told(machine: Machine) -> None:
    write_program(machine.bin / "conda", "exit 3")
    result = run("tools", "--install", "helm=v4.99.0")
    assert result.exit_code == 1
    for words in ("conda failed (exit code 3)", "go is not on PATH", "helm=4.99.0 was not installed. Get it from"):
        assert words in result.stderr


@pytest.mark.parametrize("words", [["tools"], ["tools", "helm=latest"], ["cluster", "up"]])
def test_a_mistake_is_one_sentence(words: list[str]) -> None:
    lists("helm: [4.2]")
    result = run(*words)
    assert (result.exit_code, result.stderr.count("\n")) == (2, 1)
