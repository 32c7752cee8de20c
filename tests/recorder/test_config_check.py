"""The step ``check``, whose result is what Sluiceway says about a configuration."""

from pathlib import Path

import pytest

from recorder.scenarios.check import check_scenario
from recorder.scenarios.config_check import check_config
from recorder.scenarios.model import Scenario, ScenarioError
from recorder.stack_snapshot import PrintedOutput, build_stack_snapshot
from tests.recorder.repo import SCENARIO, Repo

WRONG_CONFIG = "stacks: [{path: app, tool: kubectl, options: {prun: true}}]"


def test_only_a_check_step_accepts_an_invalid_configuration(tmp_path: Path) -> None:
    repo = Repo(tmp_path, tmp_path / "cache")
    repo.set_up()
    text = f"{SCENARIO}  - {{write: sluiceway.yaml, text: '{WRONG_CONFIG}'}}\n  - check: recorded\n"
    scenario = Scenario.load(repo.scenario("wrong", text))
    assert check_scenario(scenario)["check"].files["sluiceway.yaml"] == WRONG_CONFIG.encode()
    assert not scenario.needs_cluster

    with pytest.raises(ScenarioError, match=r"options\.prun"):
        check_scenario(Scenario.load(repo.scenario("wrong", f"{text}  - preview: recorded\n")))


def test_the_wording_of_a_problem_stays_out_of_the_data(tmp_path: Path) -> None:
    (tmp_path / "app").mkdir()
    (tmp_path / "sluiceway.yaml").write_text(WRONG_CONFIG)
    snapshot = build_stack_snapshot(check_config(tmp_path, {}), None, PrintedOutput())

    location = {"file": "sluiceway.yaml", "line": 1, "key": "stacks[0].options.prun"}
    assert {"level": "error", **location} in snapshot.data["problems"]
    assert any(line.startswith("sluiceway.yaml:1: error: stacks[0].options.prun: ") for line in snapshot.text)
    assert f"  | {WRONG_CONFIG}" in snapshot.text
