"""The test providers' setup for OpenTofu, Terraform and Pulumi, and the ``shelf`` command."""

import json
import subprocess
from pathlib import Path

import pytest

from recorder import required_tools, tools
from recorder.providers import mirror, pulumi_home, shelf
from recorder.scenarios.model import Scenario, ScenarioError

SCENARIOS = Path(__file__).parents[2] / "scenarios"


@pytest.mark.parametrize(
    ("name", "helpers"),
    [("update", []), ("drift", ["provider-shelf"]), ("drift-gone", ["provider-time"]), ("remote-state", ["rclone"])],
)
def test_a_scenario_needs_only_what_it_names_and_no_cluster(name: str, helpers: list[str]) -> None:
    needed = required_tools.for_recording(Scenario.load(SCENARIOS / "terraform" / f"{name}.yaml"), "v1.0.0", "kind")
    assert [tool for tool, _ in needed] == ["terraform", *helpers]


@pytest.mark.parametrize("installed", [True, False])
def test_the_tools_get_a_mirror_and_no_registry(tmp_path: Path, installed: bool) -> None:
    if installed:
        (tmp_path / "sluiceway/assets/terraform-providers/example.test").mkdir(parents=True)
    for _ in range(2):  # once for each step
        variables = mirror.set_up(tmp_path, {"XDG_CACHE_HOME": str(tmp_path)})
    config = "".join(Path(variables["TF_CLI_CONFIG_FILE"]).read_text().split())
    assert config == f'provider_installation{{filesystem_mirror{{path="{tmp_path}/mirror"}}}}'
    assert [path.name for path in (tmp_path / "mirror").iterdir()] == ["example.test"] * installed


def test_required_pulumi_sdk_matches_lock_file() -> None:
    needed = required_tools.for_recording(Scenario.load(SCENARIOS / "pulumi" / "update.yaml"), "v1.0.0", "kind")
    assert [tool for tool, _ in needed] == ["pulumi", "pulumi-sdk"]
    assert f"\npulumi=={tools.FLOORS['pulumi-sdk']} " in (pulumi_home.SOURCE / "requirements.lock").read_text()


def test_required_moto_matches_lock_file() -> None:
    lock = pulumi_home.SOURCE.with_name("moto") / "requirements.lock"
    assert f"\nmoto=={tools.FLOORS[tools.MOTO]} " in lock.read_text()


def test_pulumi_gets_file_backend_and_plugins(tmp_path: Path) -> None:
    variables = pulumi_home.set_up(tmp_path, Path("/bin/echo"))
    assert variables["PULUMI_BACKEND_URL"] == f"file://{tmp_path}/backend"
    plugins = sorted(Path(variables["PULUMI_HOME"]).glob("plugins/*/pulumi-*"))
    started = [subprocess.check_output([plugin, "engine"], text=True).split()[-2:] for plugin in plugins]
    programs = (str(pulumi_home.SOURCE / "python_host.py"), "pulumi.dynamic", str(pulumi_home.SOURCE / "provider.py"))
    assert started == [[program, "engine"] for program in programs]


def test_shelf_command_creates_changes_and_removes_item(tmp_path: Path) -> None:
    shelf.change_item(tmp_path, ["set", "db", '{"size": 1, "zone": "north"}'])
    shelf.change_item(tmp_path, ["set", "db", '{"size": 2}'])
    assert json.loads((tmp_path / "db.json").read_bytes()) == {"revision": 1, "size": 2, "zone": "north"}
    shelf.change_item(tmp_path, ["remove", "db"])
    with pytest.raises(ScenarioError, match="shelf remove db: there is no such item"):
        shelf.change_item(tmp_path, ["remove", "db"])
