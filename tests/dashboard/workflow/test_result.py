import json
from pathlib import Path

import pytest
from jsonschema import Draft202012Validator

from sluiceway.reports.result_file import result_schema
from tests.dashboard.github.standin import GitHubServer, Person
from tests.dashboard.world import World

SCHEMA = Path(__file__).parents[3] / "schema" / "result.schema.json"
VALIDATOR = Draft202012Validator(result_schema())


def test_the_committed_schema_is_the_generated_one() -> None:
    text = json.dumps(result_schema(), indent=2, ensure_ascii=False) + "\n"
    assert SCHEMA.read_text("utf-8") == text, "run: sluiceway schema result > schema/result.schema.json"
    Draft202012Validator.check_schema(result_schema())


@pytest.mark.slow
def test_every_command_keeps_to_it(world: World, server: GitHubServer, ada: Person) -> None:
    world.declare(db="dependsOn: [net]")
    world.push("db", "net", "web")
    VALIDATOR.validate(world.job("schedule").result)
    server.person("tom", "read").tick(1, "**`web`**")
    ada.tick(1, "**`net`**")
    ada.tick(1, "**`db`**")
    with world.workflow("issues"):
        outcome = world.command("resolve")
        VALIDATOR.validate(outcome.result)
        assert [one["outcome"] for one in outcome.result["deployments"]] == ["queued", "waiting"]
        assert [one["ticker"] for one in outcome.result["refused"]] == ["tom"]
        assert json.loads(outcome.outputs["matrix"]) == {"include": outcome.result["matrix"]}
        (go,) = outcome.result["matrix"]
        outcome = world.apply(go["deployment"])
        VALIDATOR.validate(outcome.result)
        assert [one["outcome"] for one in outcome.result["deployments"]] == ["deployed"]
        outcome = world.command("settle")
        VALIDATOR.validate(outcome.result)
        assert [one["stack"] for one in outcome.result["matrix"]] == ["db"]


def test_nothing_to_deploy_gives_an_empty_matrix(world: World) -> None:
    world.first_scan()
    with world.workflow("issues"):
        assert world.command("resolve").outputs["matrix"] == ""


def test_whatever_ends_a_command_is_in_its_result(world: World, tmp_path: Path) -> None:
    """What is refused, what asks for nothing, and what can't be read: the file is never that of another step."""
    nothing = world.job("release")
    assert (nothing.result["outcome"], nothing.outputs["outcome"]) == ("ok", "ok")
    for outcome, words in [
        (world.job("pull_request_target"), "Sluiceway doesn't run on it"),
        (world.job("schedule", GITHUB_RUN_ID=""), "GITHUB_RUN_ID is not set"),
        (world.job("schedule", GITHUB_EVENT_PATH="/nowhere.json"), "can't be read"),
        (world.command("scan", merge=["/nowhere.json"]), "can't be read"),
        (world.command("scan", shard="7", rows=tmp_path / "rows.json"), "expected I/N"),
    ]:
        VALIDATOR.validate(outcome.result)
        assert outcome.code != 0
        assert (outcome.outputs["outcome"], [words in one for one in outcome.result["problems"]]) == ("failed", [True])
    world.declare("nonsense: 1\n")
    for event in ("pull_request", "schedule"):
        outcome = world.job(event)
        assert (outcome.code, outcome.result["outcome"], len(outcome.result["problems"])) == (2, "failed", 1)


def test_a_shard_has_a_result(world: World, tmp_path: Path) -> None:
    outcome = world.command("scan", shard="1/1", rows=tmp_path / "rows.json")
    VALIDATOR.validate(outcome.result)
    assert (outcome.result["command"], outcome.result["outcome"]) == ("scan", "ok")


def test_moved_deploy_and_missing_shard_are_reported(world: World, ada: Person, tmp_path: Path) -> None:
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    world.cluster.stacks["web"].code += 1
    moved = world.after_edit()
    assert (moved.code, [one[:11] for one in moved.result["problems"]]) == (1, ["web: Moved:"])
    assert "::error::web: Moved:" in moved.log
    with world.workflow("schedule"):
        world.command("scan", shard="1/2", rows=tmp_path / "rows.json")
        outcome = world.command("scan", merge=[str(tmp_path / "rows.json")])
    assert (outcome.code, "No shard of the scan has a row for this stack" in outcome.log) == (1, True)


def test_unwritable_result_is_reported_and_fails(world: World) -> None:
    outcome = world.job("schedule", GITHUB_OUTPUT="/nowhere/output")
    assert (outcome.code, "the outputs of this step can't be written" in outcome.log) == (1, True)
