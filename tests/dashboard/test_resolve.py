from types import SimpleNamespace

import pytest

from sluiceway.commands.github_run import Attempt, WorkflowRun
from sluiceway.dashboard import entry
from sluiceway.dashboard.github import GitHub
from sluiceway.dashboard.issue.comments import comment_on_stacks
from tests.dashboard.github.standin import Died, Fault, GitHubServer, Person
from tests.dashboard.github.standin.state import START, Comment
from tests.dashboard.test_settle import die
from tests.dashboard.world import World


@pytest.fixture(autouse=True)
def pending(world: World) -> None:
    world.first_scan("db", "web")


def refused(world: World, stack: str = "web") -> str:
    """Run what an edit starts; nothing may be deployed, and the row says why."""
    outcome = world.after_edit()
    assert (outcome.code, world.cluster.deploys, world.server.state.deployments) == (0, [], [])
    assert world.row(stack).ticked is False
    assert [one["stack"] for one in outcome.result["refused"]] == [stack]
    return world.row(stack).text()


@pytest.mark.slow
@pytest.mark.parametrize("role", ["read", "triage"])
def test_user_without_write_access_deploys_nothing(world: World, server: GitHubServer, role: str) -> None:
    server.person("tom", role).tick(1, "**`web`**")
    assert "tom has no write access" in refused(world)
    (comment,) = world.issue().comments
    assert "`web`: tom has no write access to this repository." in comment.body


def test_a_bot_deploys_nothing(world: World, server: GitHubServer) -> None:
    Person(server.state, server.state.account("robot", "Bot")).tick(1, "**`web`**")
    assert "A bot ticked this" in refused(world)


def test_a_deleted_account_deploys_nothing(world: World, server: GitHubServer, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    server.delete_account("ada")
    assert "is deleted" in refused(world)


@pytest.mark.parametrize(("rule", "why"), [("maintain", "lacks the role"), ("[bob]", "is not among the `tickers`")])
def test_the_rule_of_a_stack_narrows(world: World, ada: Person, rule: str, why: str) -> None:
    world.declare(web=f"tickers: {rule}")
    ada.tick(1, "**`web`**")
    assert why in refused(world)


def test_a_listed_login_in_another_case_may(world: World, ada: Person) -> None:
    world.declare(web="tickers: [ADA]")
    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    assert world.states["web"] == "in-sync"


def test_deploys_that_are_off(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    world.declare("deploys: false\n")
    assert "Deploys are turned off" in refused(world)


def test_a_version_that_was_removed_from_the_history_is_nobodys_tick(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    ada.edit(1, world.dashboard.body + "more\n")
    ada.remove_version(1, 1)
    assert "removed from its history" in refused(world)


@pytest.mark.slow
def test_unanswered_permission_request_deploys_nothing_and_keeps_the_tick(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    world.server.faults.plan(Fault.SERVER_ERROR, "repos/get-collaborator-permission-level", times=100)
    outcome = world.after_edit()
    assert (outcome.code, world.cluster.deploys, world.row("web").ticked) == (1, [], True)
    assert "GitHub can't be reached" in outcome.log

    # A run that meets it more than once says it once.
    outcome = world.job("schedule")
    assert (outcome.code, outcome.log.count("::error::"), len(outcome.result["problems"])) == (1, 1, 1)


def test_a_comment_of_a_run_lists_all(world: World, server: GitHubServer) -> None:
    tom = server.person("tom", "read")
    tom.tick(1, "**`web`**")
    tom.tick(1, "**`db`**")
    world.after_edit()
    (comment,) = world.issue().comments
    assert comment.body.count("no write access") == 2
    assert f"/actions/runs/{world.run.id}/" in comment.body


def test_two_runs_that_resolve_one_tick_open_one_record(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    # Right before the first run opens its record, another one resolves the same tick.
    world.server.faults.before("repos/create-deployment", lambda: resolved_by_another(world))
    with world.workflow("issues"):
        world.command("resolve")
    states = sorted(world.records("web"))
    assert states == ["error", "queued"]


def resolved_by_another(world: World) -> None:
    outer = world.run
    world.run = world.server.state.start_run("issues")
    world.command("resolve")
    world.run = outer


def test_a_record_that_was_made_twice_is_deployed_once(
    world: World, ada: Person, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The answer was lost, and GitHub's list did not hold the record yet when it was looked for."""
    ada.tick(1, "**`web`**")
    looked, hidden = GitHub.list_deployments, [True]

    def late(self, most, **wanted):
        return () if hidden and hidden.pop() else looked(self, most, **wanted)

    monkeypatch.setattr(GitHub, "list_deployments", late)
    world.server.faults.plan(Fault.LOST, "repos/create-deployment")
    assert world.after_edit().code == 0
    assert (sorted(world.records("web")), len(world.cluster.deploys)) == (["error", "success"], 1)


def test_refusal_is_reported_even_if_the_body_cannot_be_written(world: World, server: GitHubServer) -> None:
    server.person("tom", "read").tick(1, "**`web`**")
    server.faults.plan(Fault.SERVER_ERROR, "issues/update", times=100)
    assert world.after_edit().code == 1
    (comment,) = world.issue().comments
    assert "`web`: tom has no write access" in comment.body


def test_a_comment_about_very_many_ticks_fits(world: World) -> None:
    notes = {f"{number:03}" + "x" * 200: "No." * 50 for number in range(300)}
    step = SimpleNamespace(github=world.github, run=WorkflowRun("octo/shop", attempt=Attempt(1, 1)))
    comment_on_stacks(step, 1, "Not deployed", notes)
    (found,) = world.issue().comments
    assert len(found.body) < 65_536
    assert f"\n- and {300 - found.body.count('xxx`')} more" in found.body


def test_former_dashboard_issue_says_that_it_is_obsolete(world: World, ada: Person) -> None:
    other = world.server.state.open_issue(world.server.state.account("old", "Bot"), "Old", world.dashboard.body, [])
    ada.tick(other.number, "**`web`**")
    outcome = world.job("issues", world.edited(other.number))
    assert (outcome.code, world.cluster.deploys) == (0, [])
    assert f"The issue #{other.number} is not the dashboard: " in outcome.log


@pytest.mark.slow
def test_a_tick_that_had_its_record_gets_no_other_one(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    body = world.dashboard.body
    assert world.after_edit().code == 0
    # The issue's text is put back by its author, the tick with it.
    world.issue().write(world.server.state.bot, body, world.server.state.clock.advance(seconds=1))
    world.cluster.stacks["web"].out = 0
    assert world.after_edit().code == 0
    assert (world.records("web"), len(world.cluster.deploys)) == (["success"], 1)
    assert "This tick was already handled" in world.row("web").text()


def test_tick_survives_a_renamed_account(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    body = world.dashboard.body
    assert world.after_edit().code == 0
    accounts = world.server.state.accounts
    accounts["lovelace"] = accounts.pop("ada")
    accounts["lovelace"].login = "lovelace"
    world.issue().write(world.server.state.bot, body, world.server.state.clock.advance(seconds=1))
    world.cluster.stacks["web"].out = 0
    assert world.after_edit().code == 0
    assert (world.records("web"), len(world.cluster.deploys)) == (["success"], 1)


def test_a_run_opens_no_more_records_than_github_takes_jobs(
    world: World, ada: Person, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(entry, "MAX_MATRIX_SIZE", 1)
    ada.tick(1, "**`web`**")
    ada.tick(1, "**`db`**")
    with world.workflow("issues"):
        first = world.command("resolve")
    assert [go["stack"] for go in first.result["matrix"]] == ["db"]
    assert (world.row("web").ticked, "web stays ticked. A matrix has room for 1." in first.log) == (True, True)
    assert "`web`: A matrix has room for 1." in world.issue().comments[-1].body
    with world.workflow("issues"):
        second = world.command("resolve")
    assert [go["stack"] for go in second.result["matrix"]] == ["web"]


def test_ticker_who_lost_permission_while_queued_deploys_nothing(world: World, ada: Person) -> None:
    world.declare(web="dependsOn: [db]")
    ada.tick(1, "**`web`**")
    ada.tick(1, "**`db`**")
    with world.workflow("issues"):
        outcome = world.command("resolve")
        assert world.apply(outcome.result["matrix"][0]["deployment"]).code == 0
        world.server.person("ada", "read")
        outcome = world.command("settle")
    assert (outcome.result["matrix"], world.records("web"), len(world.cluster.deploys)) == ([], ["error"], 1)
    assert "ada has no write access to this repository. Nothing was deployed." in outcome.log


def test_of_two_jobs_of_one_attempt_one_deploys_and_its_result_stays(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    with world.workflow("issues"):
        (go,) = world.command("resolve").result["matrix"]
        world.server.faults.before("repos/create-deployment-status", lambda: world.apply(go["deployment"]))
        outcome = world.apply(go["deployment"])
    assert (outcome.code, len(world.cluster.deploys), world.records("web")) == (1, 1, ["success"])


@pytest.mark.slow
def test_a_claim_that_got_no_answer_is_not_taken_for_that_of_another_job(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    with world.workflow("issues"):
        (go,) = world.command("resolve").result["matrix"]

        def other() -> None:
            world.cluster.before_deploy = die
            with pytest.raises(Died):  # after it has claimed the record
                world.apply(go["deployment"])
            world.cluster.before_deploy = lambda _stack: None
            world.server.faults.plan(Fault.DROPPED, "repos/create-deployment-status")

        world.server.faults.before("repos/create-deployment-status", other)
        outcome = world.apply(go["deployment"])
    assert (outcome.code, world.cluster.deploys, "Another job deploys record" in outcome.log) == (1, [], True)


def test_a_tick_that_a_dead_run_overwrote_is_found_again(world: World, ada: Person) -> None:
    old = world.dashboard.body
    ada.tick(1, "**`web`**")
    world.issue().write(world.server.state.bot, old, world.server.state.clock.advance(seconds=1))
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["web"]


def test_a_rescan_is_asked_for_by_its_box(world: World, ada: Person) -> None:
    ada.tick(1, "Scan all stacks now")
    world.cluster.adapter.calls.clear()
    assert world.after_edit().code == 0
    assert {"preview db", "preview net", "preview web"} <= set(world.cluster.adapter.calls)
    assert not world.board.rescan


def test_a_record_that_somebody_else_made_is_not_deployed(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    with world.workflow("issues"):
        world.command("resolve")
        record = world.server.state.deployments[-1]
        record.creator = ada.account
        outcome = world.apply(record.id)
    assert (outcome.code, world.cluster.deploys) == (1, [])
    assert "no deployment record" in outcome.log


def test_a_dashboard_with_as_many_comments_as_github_takes_works(world: World, server: GitHubServer) -> None:
    server.person("tom", "read").tick(1, "**`web`**")
    world.issue().comments.extend(Comment(server.state.next_id(), server.state.bot, START, "old") for _ in range(2500))
    outcome = world.after_edit()
    assert (outcome.code, world.row("web").ticked) == (0, False)
    assert "The comment would have been: web: tom has no write access" in outcome.log


@pytest.mark.slow
def test_a_locked_dashboard_works_and_the_log_has_its_comments(world: World, ada: Person) -> None:
    """Who may write may comment there, but not a workflow."""
    eve, issue = world.server.person("eve", "triage"), world.issue()
    issue.locked = True
    eve.tick(1, "**`web`**")
    outcome = world.after_edit()
    assert (outcome.code, world.cluster.deploys, issue.comments) == (0, [], [])
    assert "The comment would have been: web: eve has no write access" in outcome.log
    ada.tick(1, "**`web`**")
    assert (world.after_edit().code, len(world.cluster.deploys)) == (0, 1)
