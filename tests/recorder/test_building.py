import json
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from typer.testing import CliRunner

from recorder import building, cli, required_tools, tools
from recorder.building import BuildError, Recipe
from recorder.tools import FoundTool
from tests.recorder.programs import Machine, wait_until, write_program

ROOT = Path(__file__).parents[2]

STAGING = {"Replace": [{"Old": {"Path": f"k8s.io/{name}"}} for name in ("api", "client-go")]}


@pytest.fixture
def calls(machine: Machine) -> Path:
    """Install a fake ``go`` that builds a script, and return the file that logs its calls."""
    calls = machine.root / "calls"
    (machine.root / "edit").write_text(json.dumps(STAGING), encoding="utf-8")
    write_program(
        machine.bin / "go",
        f"""
echo "$GOWORK $@" >> {calls}
case "$1 $2 $3" in
  "mod download "*) cat {machine.root}/download;;
  "mod edit -json") cat {machine.root}/edit;;
  list*) echo v0.33.0;;
  build*)
    while [ "$1" != -o ]; do shift; done
    cat {machine.root}/program > "$2"; chmod 755 "$2";;
esac""",
    )
    return calls


def set_built_version(machine: Machine, version: str) -> None:
    (machine.root / "download").write_text(json.dumps({"GoMod": "/modules/go.mod", "Version": version}))
    (machine.root / "program").write_text(f"#!/bin/sh\necho {version}\n", encoding="utf-8")


def recipe(tool: str, wanted: str = "") -> Recipe:
    result = building.find_recipe(tool, wanted)
    assert result is not None
    return result


# Terraform's module is published without the modules inside it, which it needs. Terragrunt has no recipe.
# Both come from conda-forge.
UNBUILT = ("docker", "terraform", "terragrunt", tools.PLUGIN, tools.PULUMI_SDK)


@pytest.mark.parametrize(
    ("tool", "wanted"),
    [requirement for requirement in required_tools.for_all_versions(ROOT) if requirement[0] not in UNBUILT],
)
def test_every_program_can_be_built(tool: str, wanted: str) -> None:
    assert tools.satisfies(recipe(tool, wanted).version, wanted)


def test_a_provider_is_built_from_our_source_into_the_mirror(machine: Machine, calls: Path) -> None:
    set_built_version(machine, "a plugin says no version")
    assert not isinstance(tools.find("provider-shelf"), FoundTool)

    built = building.build(recipe("provider-shelf"))

    assert built == tools.find("provider-shelf", "1.0.0")
    assert built.path.match("terraform-providers/example.test/acme/shelf/1.0.0/*/terraform-provider-shelf_v1.0.0")
    assert calls.read_text().startswith(f"off build -C {ROOT}/recorder/providers/source ")


def test_opentofu_is_built_as_the_main_module(machine: Machine, calls: Path) -> None:
    set_built_version(machine, "v1.12.6")
    (machine.root / "download").write_text(json.dumps({"Dir": "/modules/opentofu", "Version": "v1.12.6"}))

    assert building.build(recipe("opentofu", "1.12.6")).path == tools.need("opentofu", "1.12.6").path
    assert calls.read_text().splitlines()[-1].startswith("off build -C /modules/opentofu ")


def test_pulumi_is_built_with_its_yaml_host_beside_it(machine: Machine, calls: Path) -> None:
    set_built_version(machine, "v3.229.0")

    built = building.build(recipe("pulumi", "3.229.0"))

    assert sorted(path.name for path in built.path.parent.iterdir()) == ["pulumi", "pulumi-language-yaml"]
    assert [line.split()[-1] for line in calls.read_text().splitlines() if " download " in line] == [
        "github.com/pulumi/pulumi/pkg/v3@v3.229.0",
        "github.com/pulumi/pulumi-yaml@v1.36.0",
    ]
    assert " -X github.com/pulumi/pulumi/sdk/v3/go/common/version.Version=v3.229.0 " in calls.read_text()


def test_unbuildable_tool_or_version_has_no_recipe() -> None:
    assert building.find_recipe("docker", "") is None
    assert building.find_recipe("etcd", "3.4") is None


def test_tool_is_built_in_temporary_module_and_then_found(machine: Machine, calls: Path) -> None:
    set_built_version(machine, "v0.7.0")

    built = building.build(recipe("kwok"))

    target = machine.assets / "kwok" / "v0.7.0" / "kwok"
    assert built == tools.find("kwok") == FoundTool("kwok", "v0.7.0", target, str(machine.assets / "kwok"))
    lines = calls.read_text(encoding="utf-8").splitlines()
    assert lines[:3:2] == ["off mod init build.invalid/build", "off get sigs.k8s.io/kwok/cmd/kwok@v0.7.0"]
    assert lines[3].startswith("off build -trimpath -ldflags=-s -w -X sigs.k8s.io/kwok/pkg/consts.Version=v0.7.0 -o ")
    assert lines[3].endswith(" sigs.k8s.io/kwok/cmd/kwok")
    assert [path.name for path in target.parent.parent.iterdir()] == ["v0.7.0"]


def test_the_staging_modules_of_kubernetes_are_replaced_by_their_releases(machine: Machine, calls: Path) -> None:
    set_built_version(machine, "v1.34.4")

    building.build(recipe("kube-apiserver", "1.34"))

    lines = calls.read_text(encoding="utf-8").splitlines()
    assert lines[1:5] == [
        "off mod download -json k8s.io/kubernetes@v1.34",
        "off mod edit -json /modules/go.mod",
        "off mod edit -replace=k8s.io/api=k8s.io/api@v0.34.4 -replace=k8s.io/client-go=k8s.io/client-go@v0.34.4",
        "off get k8s.io/kubernetes/cmd/kube-apiserver@v1.34.4",
    ]


def test_helm_3_is_linked_with_kubernetes_minor(machine: Machine, calls: Path) -> None:
    set_built_version(machine, "v3.18.0")

    building.build(recipe("helm", "3.18.0"))

    assert "version.version=v3.18.0 -X helm.sh/helm/v3/pkg/chartutil.k8sVersionMinor=33 " in calls.read_text()


@pytest.mark.parametrize(("step", "words"), [("mod init", "go mod init"), ("get", "go get"), ("build", "go build")])
def test_a_step_that_fails_is_named_and_nothing_is_kept(machine: Machine, step: str, words: str) -> None:
    answer = """echo '{"Version": "v3.6.13"}'"""
    write_program(machine.bin / "go", f'case "$1 $2" in {step.replace(" ", "?")}*) exit 2;; esac; {answer}')

    with pytest.raises(BuildError) as caught:
        building.build(recipe("etcd"))

    assert str(caught.value) == f"etcd v3.6.13 could not be built: {words} failed (exit code 2)"
    assert list((machine.assets / "etcd").iterdir()) == []


def test_slow_step_times_out(machine: Machine, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(building, "BUILD_SECONDS", 0.2)
    write_program(machine.bin / "go", "exec sleep 60")

    with pytest.raises(
        BuildError, match=r"etcd v3\.6\.13 could not be built: go mod init failed \(timed out after 0\.2 sec"
    ):
        building.build(recipe("etcd"))


@pytest.mark.usefixtures("calls")
def test_build_with_wrong_version_is_discarded(machine: Machine) -> None:
    set_built_version(machine, "v0.0.0")

    with pytest.raises(BuildError, match=r"kwok v0\.7\.0 was built, but its version is 0\.0\.0"):
        building.build(recipe("kwok"))

    assert list((machine.assets / "kwok").iterdir()) == []


def test_a_missing_go_is_named(machine: Machine) -> None:
    assert not (machine.bin / "go").exists()

    with pytest.raises(
        BuildError, match=r"kwok can.t be built: go is not on PATH\. Get it from https://go\.dev/doc/inst"
    ):
        building.build(recipe("kwok"))


def test_the_command_builds_only_what_is_missing(machine: Machine, calls: Path) -> None:
    machine.install("etcd", "3.5.9")
    set_built_version(machine, "v0.7.0")

    result = CliRunner().invoke(cli.app, ["tools", "--build", "etcd", "kwok", "docker"])

    assert result.exit_code == 0
    assert [line.split()[:3] for line in result.stdout.splitlines()] == [
        ["etcd", ">=3.5.0", "v3.5.9"],
        ["kwok", ">=0.7.0", "v0.7.0"],
        ["docker", "any", "missing"],
    ]
    assert "etcd" not in calls.read_text(encoding="utf-8")


@pytest.mark.slow
def test_terminated_build_leaves_nothing(machine: Machine) -> None:
    write_program(machine.bin / "go", f"echo > {machine.root}/started; exec sleep 60")
    argv = [sys.executable, "-m", "recorder", "tools", "--build"]
    with subprocess.Popen(argv, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as command:
        wait_until((machine.root / "started").exists)
        command.send_signal(signal.SIGTERM)
        output, _ = command.communicate(timeout=20)

    assert (command.returncode, output.splitlines()[1:]) == (128 + signal.SIGTERM, [])
    assert list((machine.assets / "kubectl").iterdir()) == []


def test_command_reports_failed_build(machine: Machine) -> None:
    write_program(machine.bin / "go", "exit 1")

    result = CliRunner().invoke(cli.app, ["tools", "--build", "kwok"])

    assert result.exit_code == 1
    assert "recorder: kwok v0.7.0 could not be built: go mod init failed (exit code 1)\n" in result.stderr
