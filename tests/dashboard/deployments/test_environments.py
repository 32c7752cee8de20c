"""A stack's GitHub environment: the job that deploys is told it, and it may change while a record is open."""

import json

import pytest

from sluiceway.commands.arguments import Exit
from tests.dashboard.github.standin import Person
from tests.dashboard.world import World

FIRST, OTHER = "environment: first", "environment: other"


@pytest.fixture
def record(world: World, ada: Person) -> int:
    """The open record of ``web``, whose run goes on."""
    world.declare(web=FIRST)
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    world.run = world.server.state.start_run("issues")
    outcome = world.command("resolve")
    world.declare(web=OTHER)
    (go,) = json.loads(outcome.outputs["matrix"])["include"]
    return int(go["deployment"])


@pytest.mark.slow
def test_a_scan_leaves_its_row_as_it_is_and_the_deploy_goes_on(world: World, ada: Person, record: int) -> None:
    own = world.run
    world.push("db")
    with world.workflow("push"):
        assert world.command("scan", "push").code == Exit.DONE
    ada.tick(1, "**`db`**")  # a later record, so that the one of `web` is not the newest
    assert world.job("issues", world.edited()).code == Exit.DONE
    with world.workflow("schedule"):
        assert world.command("scan", "schedule").code == Exit.DONE
    assert (world.row("web").state, world.row("web").deployment) == ("deploying", record)
    world.run = own
    assert world.apply(record).code == Exit.DONE
    assert (world.records("web"), world.states["web"]) == (["success"], "in-sync")


def test_a_tick_of_a_row_that_came_back_opens_no_second_one(world: World, ada: Person, record: int) -> None:
    before = next(version.body for version in world.dashboard.versions if "hash=" in (version.body or ""))
    ada.edit(1, before or "")
    ada.tick(1, "**`web`**")
    outcome = world.job("issues", world.edited())
    assert outcome.code == Exit.DONE, outcome.log
    assert (world.records("web"), world.cluster.deploys) == (["queued", "error"], [])
    assert world.row("web").ticked is not True
    assert record


def test_the_record_of_a_run_that_died_gets_its_result(world: World, record: int) -> None:
    world.server.state.end_run(world.run, "cancelled")
    world.job("schedule")
    assert (world.records("web"), world.states["web"]) == (["error"], "pending")
    assert record


def test_the_record_of_a_stack_that_is_gone_gets_its_result(world: World, record: int) -> None:
    own, stacks = world.run, world.cluster.stacks
    del stacks["web"]
    world.declare()
    assert world.job("schedule").code == Exit.DONE
    assert world.row("web").deployment == record
    world.server.state.end_run(own, "cancelled")
    assert world.job("schedule").code == Exit.DONE
    assert (world.records("web"), sorted(world.states)) == (["error"], ["db", "net"])


@pytest.mark.slow
def test_each_matrix_job_gets_its_environment(world: World, ada: Person) -> None:
    world.declare(web=f"{FIRST}, dependsOn: [db]")
    world.first_scan("db", "web")
    ada.tick(1, "**`db`**")
    ada.tick(1, "**`web`**")
    with world.workflow("issues"):
        (db,) = json.loads(world.command("resolve").outputs["matrix"])["include"]
        world.apply(db["deployment"])
        (web,) = json.loads(world.command("settle").outputs["matrix"])["include"]
    assert (db["environment"], web["environment"]) == ("sluiceway", "first")
