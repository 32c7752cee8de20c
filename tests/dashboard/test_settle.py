import pytest

from sluiceway.dashboard.settle import DIED_DURING_DEPLOY
from tests.dashboard.github.standin import Died, Fault, Person
from tests.dashboard.world import World


@pytest.fixture(autouse=True)
def ticked(world: World, ada: Person) -> None:
    world.first_scan("web")
    ada.tick(1, "**`web`**")


def die(_stack: str = "") -> None:
    raise Died


@pytest.mark.slow
@pytest.mark.parametrize("more", ["", "dashboard: {redact: true}\n"], ids=["", "redacted"])
def test_a_job_that_died_in_the_middle_of_a_deploy_gets_its_result(world: World, more: str) -> None:
    world.declare(more)
    world.cluster.after_deploy = die
    with pytest.raises(Died), world.workflow("issues", "cancelled"):
        world.command("auto", "issues", world.edited())
    assert (world.records("web"), world.states["web"]) == (["in_progress"], "deploying")
    with world.workflow("schedule"):
        outcome = world.command("settle")
    assert (outcome.code, world.records("web"), world.states["web"]) == (0, ["error"], "preview-failed")
    assert "it is not known how far the deploy got" in world.row("web").text()
    assert world.job("schedule").code == 0
    assert world.states["web"] == "in-sync"


def test_a_run_that_is_still_going_keeps_its_record(world: World) -> None:
    with world.workflow("issues"):
        world.command("resolve")
        other, going = world.server.state.start_run("schedule"), world.run
        world.run = other
        world.command("settle")
        world.run = going
        assert (world.records("web"), world.states["web"]) == (["queued"], "deploying")


@pytest.mark.slow
def test_a_deploy_whose_result_could_not_be_recorded_is_red_and_settled(world: World) -> None:
    world.cluster.after_deploy = lambda _stack: world.server.faults.plan(
        Fault.SERVER_ERROR, "repos/create-deployment-status", times=20
    )
    outcome = world.after_edit()
    assert (outcome.code, "the result could not be recorded" in outcome.log) == (1, True)
    assert world.states["web"] == "deploying"  # its record is open until the run is over
    world.cluster.after_deploy = lambda _stack: None
    world.server.faults.stop()
    world.job("schedule")
    assert (world.records("web"), world.states["web"], len(world.cluster.deploys)) == (["error"], "in-sync", 1)


def test_a_row_whose_record_succeeded_is_drawn_from_it(world: World) -> None:
    with world.workflow("issues"):
        world.command("resolve")
        before = world.dashboard.body
        record = world.server.state.deployments[-1]
        world.apply(record.id)
        world.issue().write(world.server.state.bot, before, world.server.state.clock.advance(seconds=1))
        assert world.states["web"] == "deploying"
        world.command("settle")
    assert (world.states["web"], [one.ticker for one in world.board.recent]) == ("in-sync", ["ada"])


@pytest.mark.slow
def test_the_row_of_a_killed_deploy_keeps_saying_why(world: World) -> None:
    def die(_stack: str) -> None:
        raise Died

    world.cluster.before_deploy = die
    with pytest.raises(Died):
        world.after_edit()
    for _ in range(2):
        world.job("schedule")
        assert (world.states["web"], DIED_DURING_DEPLOY in world.row("web").text()) == ("pending", True)
