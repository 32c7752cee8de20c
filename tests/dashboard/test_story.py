"""The whole story on the stand-in, with a simulated cluster: what ``tests/live`` tells with real tools."""

import json

from sluiceway.adapters.base import Preview
from sluiceway.model.changes import Diff
from sluiceway.model.results import Deployed
from tests.dashboard.github.standin import Person
from tests.dashboard.world import Live, World
from tests.fakes import UPDATE


def test_from_the_first_scan_to_the_last_deploy(world: World, ada: Person) -> None:
    # The first scan makes the issue.
    world.cluster.stacks["web"].code = 1
    outcome = world.job("workflow_dispatch")
    assert outcome.code == 0, outcome.log
    assert world.states == {"db": "in-sync", "net": "in-sync", "web": "pending"}
    assert outcome.outputs["dashboard-url"].endswith("/issues/1")
    assert (outcome.outputs["pending"], outcome.outputs["in-sync"], outcome.outputs["preview-failed"]) == (
        "1",
        "2",
        "0",
    )

    # A push narrows the scan.
    world.push("db")
    world.cluster.adapter.calls.clear()
    assert world.job("push").code == 0
    assert [one for one in world.cluster.adapter.calls if one.startswith("preview")] == ["preview db"]
    assert world.states == {"db": "pending", "net": "in-sync", "web": "pending"}

    # A person's tick deploys exactly the row.
    approved = world.row("db").hash
    ada.tick(1, "**`db`**")
    outcome = world.after_edit()
    assert outcome.code == 0, outcome.log
    assert [(deploy.stack, deploy.hash) for deploy in world.cluster.deploys] == [("db", approved)]
    assert world.states == {"db": "in-sync", "net": "in-sync", "web": "pending"}
    assert world.records("db") == ["success"]
    assert world.board.recent[0].stack == "db"
    assert world.board.recent[0].ticker == "ada"

    # A moved change is refused, and its row shows what a deploy would do now.
    ada.tick(1, "**`web`**")
    world.cluster.stacks["web"].code = 2
    outcome = world.after_edit()
    assert outcome.code == 1
    assert (world.records("web"), len(world.cluster.deploys)) == (["error"], 1)
    assert "no longer what was ticked" in world.issue().comments[-1].body
    assert (world.row("web").state, world.row("web").hash) == ("pending", world.cluster.hash("web"))
    assert (world.row("web").text().count("Note:"), "--repair-drift" in world.dashboard.body) == (1, False)
    assert world.row("web").ticked is False

    # Drift shows with who holds it, and a tick repairs it.
    world.declare("drift: {enabled: true}\n")
    world.cluster.stacks["net"].drift = 1
    assert world.job("schedule").code == 0
    assert world.row("net").state == "drift"
    assert "kubectl-edit" in world.dashboard.body
    ada.tick(1, "**`net`**")
    assert world.after_edit().code == 0
    assert world.cluster.deploys[-1].repaired
    assert world.row("net").state == "in-sync"

    # A row that deletes says so, and a tick deletes.
    world.cluster.stacks["net"] = Live(code=1, gone=True)
    assert world.job("schedule").code == 0
    assert (world.row("net").deletes, "**1 delete**" in world.dashboard.body) == (1, True)
    ada.tick(1, "**`net`**")
    assert world.after_edit().code == 0
    assert world.row("net").state == "in-sync"


def test_stacks_that_depend_on_others_wait(world: World, ada: Person) -> None:
    world.declare(db="dependsOn: [net]", web="dependsOn: [db]")
    world.first_scan("db", "net", "web")

    # Ticked alone, a stack stays ticked until the others are deployed.
    ada.tick(1, "**`db`**")
    outcome = world.after_edit()
    assert (outcome.code, world.cluster.deploys, world.row("db").ticked) == (0, [], True)
    assert "db stays ticked" in outcome.log

    # Ticked together they go out one after the other.
    ada.tick(1, "**`web`**")
    ada.tick(1, "**`net`**")
    outcome = world.after_edit()
    assert (outcome.code, outcome.log.count("is no longer waiting. Its deploy follows.")) == (0, 2)
    assert [deploy.stack for deploy in world.cluster.deploys] == ["net", "db", "web"]
    assert set(world.states.values()) == {"in-sync"}


def test_a_failed_deploy_ends_those_behind_it(world: World, ada: Person) -> None:
    world.declare(web="dependsOn: [db]")
    world.first_scan("db", "web")
    world.cluster.stacks["db"].fails = True
    ada.tick(1, "**`db`**")
    ada.tick(1, "**`web`**")
    outcome = world.after_edit()
    assert (outcome.code, world.records("db"), world.records("web")) == (1, ["failure"], ["failure"])
    assert "The last deploy failed" in world.row("db").text()
    assert world.row("db").hash == world.cluster.hash("db")  # a fresh row, to be ticked again
    assert "which it depends on, was not deployed" in world.row("web").text()


def test_a_run_that_died_is_settled_and_running_a_job_again_deploys_nothing(world: World, ada: Person) -> None:
    world.first_scan("db", "web")
    ada.tick(1, "**`db`**")
    ada.tick(1, "**`web`**")
    with world.workflow("issues", "cancelled"):
        outcome = world.command("resolve")
        assert [one["stack"] for one in json.loads(outcome.outputs["matrix"])["include"]] == ["db", "web"]
        (db, web) = (one["deployment"] for one in outcome.result["matrix"])
        assert world.states == {"db": "deploying", "net": "in-sync", "web": "deploying"}
        assert world.apply(db).code == 0
        again = world.apply(db)
        assert (again.code, len(world.cluster.deploys)) == (0, 1)
        assert "is not deployed again: it was deployed." in again.log
    # The run ended before web's turn: a job of it that is run again deploys nothing.
    world.run.attempt = 2
    outcome = world.apply(web)
    assert (outcome.code, len(world.cluster.deploys)) == (1, 1)
    assert "it belongs to attempt 1 of this run" in outcome.log
    assert "Its deploy follows" not in outcome.log
    assert world.job("schedule").code == 0
    assert (world.records("db"), world.records("web")) == (["success"], ["error"])
    assert world.states == {"db": "in-sync", "net": "in-sync", "web": "pending"}


def test_a_deployed_row_keeps_only_the_notes_of_its_deploy(world: World, ada: Person) -> None:
    adapter = world.cluster.adapter
    adapter.previews["web"] = Preview(Diff("web", (UPDATE,)), notes=("the state is still empty",))
    adapter.deploys["web"] = Deployed(notes=("a hook was slow",))
    world.job("schedule")
    assert "the state is still empty" in world.row("web").text()

    ada.tick(1, "**`web`**")
    world.after_edit()
    text = world.row("web").text()
    assert (world.states["web"], "still empty" in text, "a hook was slow" in text) == ("in-sync", False, True)
