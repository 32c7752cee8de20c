"""Whoever ticks, or runs a job again, is told within that run what happens, or why nothing does."""

import json
from pathlib import Path

import pytest

from sluiceway.adapters.exits import abnormal_end_reason
from sluiceway.commands import context
from sluiceway.dashboard.deployments.records import REQUESTS_PER_DEPLOY
from sluiceway.model.results import Failure
from sluiceway.processes import Outcome as ToolOutcome
from tests.dashboard.github.standin import Fault, InProcess, Person
from tests.dashboard.world import Outcome, World


@pytest.fixture(autouse=True)
def pending(world: World) -> None:
    world.first_scan("db", "web")


def said(world: World) -> list[str]:
    return [comment.body.replace("\\", "") for comment in world.issue().comments]


def run_again(world: World, command: str = "auto") -> Outcome:
    """Run the last workflow run again, as its button does."""
    run = world.run
    run.attempt, run.status, run.conclusion = run.attempt + 1, "in_progress", None
    outcome = world.command(command, "issues", world.edited())
    world.server.state.end_run(run)
    return outcome


@pytest.mark.parametrize("command", ["auto", "resolve"])
def test_rerun_of_a_failed_deploy_fails_and_asks_for_a_new_tick(world: World, ada: Person, command: str) -> None:
    world.cluster.stacks["web"].fails = True
    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 1
    world.cluster.stacks["web"].fails = False
    outcome = run_again(world, command)
    assert (outcome.code, len(world.cluster.deploys)) == (1, 1)
    assert "::error::web was not deployed by attempt 1 of this run, and its box is not ticked now." in outcome.log
    assert "tick it again on the dashboard, http" in outcome.log

    ada.tick(1, "**`web`**")
    assert (run_again(world).code, world.states["web"]) == (0, "in-sync")
    outcome = run_again(world, command)
    assert (outcome.code, "No box is ticked: nothing is deployed." in outcome.log) == (0, True)


def test_a_cancelled_deploy_says_to_tick_again_and_gets_its_box_from_any_run(
    world: World, ada: Person, monkeypatch: pytest.MonkeyPatch
) -> None:
    def cancelled(_place: object) -> Failure:
        monkeypatch.setattr(context, "interrupted_by", lambda: 2)
        return Failure(abnormal_end_reason(ToolOutcome(ended="interrupted"), "kubectl apply", "kubectl"))

    monkeypatch.setattr("sluiceway.dashboard.auto.BATCH_SIZE", 1)
    world.cluster.adapter.deploys = {**world.cluster.adapter.deploys, "db": cancelled}
    ada.tick(1, "**`db`**")
    ada.tick(1, "**`web`**")
    outcome = world.after_edit()
    text = world.row("db").text()
    assert ("The run was cancelled" in text, "asked to end. Try again." in text) == (True, True)
    assert (outcome.code, "un it again" in text + outcome.log + outcome.out) == (1, False)
    assert (world.row("web").ticked, world.records("web")) == (True, [])

    monkeypatch.undo()
    run_again(world)
    assert (world.row("db").deployable, world.states["web"]) == (True, "in-sync")


def test_the_run_that_a_row_links_to_shows_that_row(world: World, ada: Person, tmp_path: Path) -> None:
    """Half of the deploy went through: what is left is another change than was ticked."""
    live, summary = world.cluster.stacks["web"], tmp_path / "summary.md"
    live.fails = True
    world.cluster.before_deploy = lambda _stack: setattr(live, "gone", True)
    ada.tick(1, "**`web`**")
    world.job("issues", world.edited(), GITHUB_STEP_SUMMARY=str(summary))
    assert f"[full preview]({world.server.url}/octo/shop/actions/runs/{world.run.id}/" in world.row("web").text()
    ticked, left = summary.read_text().split("## sluiceway preview, after the deploy")
    assert ("settings-1" in ticked, "old-0" in left, "old-0" in world.row("web").text()) == (True, True, True)


@pytest.mark.slow
def test_waiting_tick_gets_one_comment(world: World, ada: Person) -> None:
    world.declare(web="dependsOn: [db]")
    ada.tick(1, "**`web`**")
    world.after_edit()
    world.job("schedule")
    (comment,) = said(world)
    assert "- `web`: It depends on db, which must be deployed first: tick that too. (ticked by ada, " in comment

    ada.untick(1, "**`web`**")
    world.server.state.clock.advance(hours=1)
    ada.tick(1, "**`web`**")
    world.after_edit()
    assert len(said(world)) == 2


def test_broken_config_is_reported_to_the_ticker(world: World, ada: Person) -> None:
    world.declare("nonsense: 1\n")
    ada.tick(1, "**`web`**")
    ada.tick(1, "Scan all stacks now")
    event = world.edited()
    assert world.job("issues", event).code == 2
    (comment,) = said(world)
    assert [f"`{box}`: sluiceway.yaml is missing" in comment for box in ("web", "Scan all stacks now")] == [True] * 2

    # A run that waited for its turn says nothing of ticks that are gone by then.
    ada.untick(1, "**`web`**")
    ada.untick(1, "Scan all stacks now")
    assert (world.job("issues", event).code, len(said(world))) == (2, 1)


def test_closed_dashboard_is_reported_to_the_ticker(world: World, ada: Person) -> None:
    ada.close(1)
    ada.tick(1, "**`web`**")
    world.job("issues", world.edited())
    assert ["is closed: nothing is deployed from it" in one for one in said(world)] == [True]


def test_unknown_permission_is_reported_to_the_ticker(world: World, ada: Person) -> None:
    world.server.faults.plan(Fault.SERVER_ERROR, "repos/get-collaborator-permission-level", times=5)
    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 1
    assert ["`web`: GitHub can't be reached" in one for one in said(world)] == [True]


@pytest.mark.parametrize(
    ("history", "words"),
    [
        ("refused", "This token may not read the issue's edit history"),
        ("null", "This token may not read the issue's edit history"),
        ("empty", "GitHub hides the history from this token"),
    ],
)
def test_refused_history_is_reported_and_deploys_nothing(world: World, ada: Person, history: str, words: str) -> None:
    world.server.state.history = history
    ada.tick(1, "**`web`**")
    outcome = world.after_edit()
    assert (outcome.code, world.cluster.deploys, world.server.state.deployments) == (1, [], [])
    assert (words in outcome.log, "`permissions`" in outcome.log) == (True, False)
    assert [words in one for one in said(world)] == [True]


def test_rows_are_drawn_without_the_history_and_a_read_only_dashboard_succeeds(world: World) -> None:
    world.server.state.history = "refused"
    world.push("net")
    outcome = world.job("push")
    assert (outcome.code, outcome.log.count("::error::"), world.states["net"]) == (1, 1, "pending")
    world.declare("dashboard: {readOnly: true}\n")
    assert (world.job("schedule").code, world.row("net").ticked) == (0, None)


def test_no_more_ticks_are_taken_up_than_the_hour_has_requests_for(world: World, ada: Person) -> None:
    """Each job of the matrix is a client of its own, which pays for every read."""
    server = world.server
    ada.tick(1, "**`db`**")
    ada.tick(1, "**`web`**")
    server.remaining = 90
    with world.workflow("issues"):
        (go,) = json.loads(world.command("resolve").outputs["matrix"])["include"]
        world.github, before = InProcess(server).client(), server.remaining
        assert world.apply(go["deployment"]).code == 0
    assert before - server.remaining + 3 <= REQUESTS_PER_DEPLOY  # and three that opened its record
    assert (world.records("db"), world.records("web"), world.row("web").ticked) == (["success"], [], True)
    assert ["no room for its deploy now. The first run after 09:00 UTC" in one for one in said(world)] == [True]

    assert (world.after_edit().code, world.records("web"), len(said(world))) == (0, [], 1)
    server.state.clock.advance(hours=1)
    assert (world.after_edit().code, world.records("web")) == (0, ["success"])


def test_a_queued_stack_is_not_started_without_the_requests_to_end_it(world: World, ada: Person) -> None:
    world.declare(web="dependsOn: [db]")
    ada.tick(1, "**`db`**")
    ada.tick(1, "**`web`**")
    world.cluster.after_deploy = lambda _stack: setattr(world.server, "remaining", 60)
    outcome = world.after_edit()
    assert (outcome.code, world.states["web"], "hourly limit" in outcome.log) == (0, "queued", True)
