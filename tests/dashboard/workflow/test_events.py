from pathlib import Path
from typing import Any

import pytest

from sluiceway.commands.arguments import Arguments, UsageProblem
from sluiceway.commands.github_run import Attempt, WorkflowRun
from sluiceway.dashboard.body import Board, BodySettings, build_body
from sluiceway.dashboard.errors import DashboardError
from sluiceway.dashboard.workflow.events import Skip, choose_work
from tests.dashboard.world import World

MAIN = "refs/heads/main"
QUEUE = "refs/heads/gh-readonly-queue/main/pr-7-4f2c9e1"


def body() -> str:
    built = build_body(Board(), BodySettings("https://github.example/octo/shop"))
    assert isinstance(built, str)
    return built


def of(event: str, ref: str = MAIN, *, fork: bool = False, **payload: Any) -> Any:
    return choose_work(
        WorkflowRun("octo/shop", event=event, ref=ref, payload=payload, fork=fork, default_branch="main")
    )


def edited(**more: Any) -> dict[str, Any]:
    issue = {"body": body(), "user": {"type": "Bot"}}
    return {"action": "edited", "changes": {"body": {}}, "issue": issue, "sender": {"type": "User"}, **more}


def test_each_event_has_its_work() -> None:
    assert of("push") == "scan"
    assert of("schedule") == of("workflow_dispatch") == "all"
    assert of("pull_request") == of("merge_group", QUEUE) == "check"
    assert of("issues", **edited()) == "ticks"


def test_pull_request_target_and_forks_are_refused_with_the_reason() -> None:
    with pytest.raises(DashboardError, match="pull_request_target"):
        of("pull_request_target")
    for event in ("push", "schedule", "issues"):
        with pytest.raises(DashboardError, match="fork"):
            of(event, fork=True)
    assert of("pull_request", fork=True) == "check"


def test_the_default_branch_alone_is_shown() -> None:
    assert isinstance(of("push", "refs/heads/topic"), Skip)
    assert isinstance(of("push", "refs/tags/v1"), Skip)
    with pytest.raises(DashboardError, match="not topic"):
        of("workflow_dispatch", "refs/heads/topic")
    assert isinstance(of("push", deleted=True), Skip)


@pytest.mark.parametrize(
    "more",
    [
        {"sender": {"type": "Bot"}},
        {"changes": {"title": {}}},
        {"action": "opened"},
        {"issue": {"body": "Hello", "user": {"type": "Bot"}}},
        {"issue": {"body": "", "user": {"type": "User"}}},
        {"issue": None, "sender": None, "changes": None},
    ],
)
def test_an_edit_that_ticks_nothing_starts_nothing(more: dict[str, Any]) -> None:
    assert isinstance(of("issues", **edited(**more)), Skip)


@pytest.mark.parametrize("event", ["", "release", "watch"])
def test_another_event_is_a_notice(event: str) -> None:
    assert isinstance(of(event), Skip)


def test_the_program_ends_as_the_event_asks(world: World) -> None:
    assert world.job("release").code == 0
    refused = world.job("pull_request_target")
    assert (refused.code, "::error::" in refused.log) == (1, True)
    assert world.server.exchanges == []


COMMANDS = ["scan", "resolve", "settle", "auto"]


@pytest.mark.parametrize("command", COMMANDS)
def test_a_fork_is_refused_though_the_event_does_not_say_that_it_is_one(world: World, command: str) -> None:
    world.server.state.fork = True
    outcome = world.command(command, "schedule", {"repository": None})
    assert (outcome.code, "This is a fork" in outcome.log) == (1, True)
    said = world.command(command, "schedule")
    assert (said.code, "This is a fork" in said.log) == (1, True)
    assert world.server.state.issues == []


@pytest.mark.slow
@pytest.mark.parametrize("command", COMMANDS[:-1])
@pytest.mark.parametrize(
    ("event", "ref", "words"),
    [
        ("pull_request", "refs/pull/7/merge", "shows the branch main, not refs/pull/7/merge"),
        ("push", "refs/heads/topic", "shows the branch main, not topic"),
        ("pull_request_target", "refs/heads/main", "Sluiceway doesn't run on it"),
        ("merge_group", QUEUE, "not merged yet"),
    ],
)
def test_single_commands_are_refused_where_auto_is(
    world: World, command: str, event: str, ref: str, words: str
) -> None:
    outcome = world.command(command, event, GITHUB_REF=ref)
    assert (outcome.code, words in outcome.log) == (1, True)
    assert world.server.state.issues == []


@pytest.mark.parametrize("event", ["pull_request_target", "merge_group"])
def test_a_shard_is_refused_on_an_unsafe_event(world: World, tmp_path: Path, event: str) -> None:
    outcome = world.command("scan", event, shard="1/1", rows=tmp_path / "rows.json")
    assert (outcome.code, (tmp_path / "rows.json").exists(), world.previewed()) == (2, False, set())


def test_a_merge_queue_is_only_checked_even_in_the_job_that_has_token_and_cluster(world: World) -> None:
    """An older workflow starts that job on every event but a pull request."""
    good = world.job("merge_group", GITHUB_REF=QUEUE)
    assert (good.code, "No problems in 3 stacks" in good.out) == (0, True)
    world.declare("nonsense: 1\n")
    assert world.job("merge_group", GITHUB_REF=QUEUE).code == 2
    assert (world.server.exchanges, world.cluster.adapter.calls) == ([], [])


def test_a_pull_request_is_checked_without_a_token(world: World) -> None:
    good = world.job("pull_request", INPUT_TOKEN="", GITHUB_TOKEN="")
    assert (good.code, "No problems in 3 stacks" in good.out) == (0, True)
    world.declare("nonsense: 1\n")
    assert world.job("pull_request", INPUT_TOKEN="").code == 2
    assert world.server.exchanges == []


def test_a_pull_request_that_takes_the_file_away_is_red(world: World) -> None:
    """Else it is the default branch that is red, after the merge."""
    (world.root / "sluiceway.yaml").unlink()
    outcome = world.job("pull_request", INPUT_TOKEN="")
    assert (outcome.code, outcome.result["outcome"]) == (1, "failed")
    assert "there is no sluiceway.yaml" in outcome.log
    assert "set the action's `root`" in outcome.log


@pytest.mark.parametrize("lacking", ["INPUT_TOKEN", "GITHUB_REPOSITORY"])
def test_missing_input_is_reported(world: World, lacking: str) -> None:
    world.github = None
    outcome = world.command("resolve", **{lacking: ""})
    assert (outcome.code, outcome.result["outcome"]) == (1, "failed")
    assert "::error::" in outcome.log
    assert world.server.exchanges == []


def test_outside_of_a_workflow_run_no_record_is_opened(world: World) -> None:
    outcome = world.job("schedule", GITHUB_RUN_ID="")
    assert (outcome.code, "GITHUB_RUN_ID" in outcome.log) == (2, True)


def test_a_page_of_an_attempt_is_read_back() -> None:
    found = WorkflowRun.from_arguments(
        Arguments(environ={"GITHUB_RUN_ID": "12", "GITHUB_RUN_ATTEMPT": "3", "GITHUB_REPOSITORY": "o/n"})
    )
    assert found.url == "https://github.com/o/n/actions/runs/12/attempts/3"
    assert Attempt.from_url(found.url) == found.attempt
    assert Attempt.from_url("https://github.com/o/n/actions/runs/12") is None


def test_unreadable_event_is_reported() -> None:
    with pytest.raises(UsageProblem, match="GITHUB_EVENT_PATH"):
        WorkflowRun.from_arguments(Arguments(environ={"GITHUB_EVENT_PATH": "/nowhere.json"}))
    with pytest.raises(UsageProblem, match="numbers"):
        WorkflowRun.from_arguments(Arguments(environ={"GITHUB_RUN_ID": "x"}))
