"""Deployment records where runs meet, where there are many, and where others touch them."""

from collections import Counter
from pathlib import Path

import pytest

from sluiceway.dashboard import auto
from sluiceway.dashboard.deployments import records
from tests.dashboard.github.standin import Fault, GitHubServer, Person
from tests.dashboard.github.standin.state import Run, Status
from tests.dashboard.world import Cluster, World


@pytest.fixture
def waiting(world: World, ada: Person) -> int:
    """The record of ``web``, which waits for ``db``; ``db`` is deployed, and the run goes on."""
    world.declare(web="dependsOn: [db]")
    world.first_scan("db", "web")
    ada.tick(1, "**`web`**")
    ada.tick(1, "**`db`**")
    world.run = world.server.state.start_run("issues")
    (go,) = world.command("resolve").result["matrix"]
    assert world.apply(go["deployment"]).code == 0
    (found,) = [one.id for one in world.server.state.deployments if one.task == "sluiceway:web"]
    return found


def settled(world: World, run: Run) -> list[int]:
    """Run settle in a run and return which records it started."""
    outer, world.run = world.run, run
    outcome = world.command("settle")
    world.run = outer
    return [go["deployment"] for go in outcome.result["matrix"]]


def test_of_two_runs_that_start_a_waiting_record_the_first_has_it(world: World, waiting: int) -> None:
    first, second = world.run, world.server.state.start_run("schedule")
    started: list[int] = []
    world.server.faults.before("repos/create-deployment-status", lambda: started.extend(settled(world, first)))
    assert settled(world, second) == []
    assert started == [waiting]
    # The second run's own status came after the first's: the record is the first's all the same.
    world.run = second
    assert world.apply(waiting).code == 1
    world.server.state.end_run(second)
    world.run = first
    third = world.server.state.start_run("schedule")
    settled(world, third)
    assert world.records("web") == ["queued"]
    assert world.apply(waiting).code == 0
    assert (world.records("web"), [deploy.stack for deploy in world.cluster.deploys]) == (["success"], ["db", "web"])


def test_late_claim_does_not_hide_the_result(world: World, ada: Person) -> None:
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    (record,) = world.server.state.deployments
    at, bot = world.server.state.clock.advance(seconds=1), world.server.state.bot
    late = Status(world.server.state.next_id(), "in_progress", "Deploying.", record.statuses[-1].log_url, "", bot, at)
    record.statuses.append(late)
    world.job("schedule")
    assert (world.records("web"), world.states["web"]) == (["success"], "in-sync")


@pytest.mark.slow
def test_a_record_that_waits_is_found_when_its_stack_gets_another_environment(world: World, waiting: int) -> None:
    world.declare(web="dependsOn: [db], environment: other")
    run = world.server.state.start_run("schedule")
    assert settled(world, run) == [waiting]


@pytest.mark.slow
def test_a_record_that_waits_is_found_however_many_came_after_it(
    world: World, ada: Person, waiting: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(records, "RECORDS_TO_READ", 3)
    own = world.run
    for _ in range(4):
        world.push("net")
        with world.workflow("push"):
            world.command("scan", "push")
        ada.tick(1, "**`net`**")
        with world.workflow("issues"):
            (go,) = world.command("resolve").result["matrix"]
            world.apply(go["deployment"])
    assert settled(world, own) == [waiting]


def test_any_number_of_waiting_records_is_found(
    server: GitHubServer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(records, "RECORDS_TO_READ", 3)
    names = [f"s{number}" for number in range(6)]
    world = World(tmp_path / "many", server, Cluster(["base", *names]))
    world.declare(**dict.fromkeys(names, "dependsOn: [base]"))
    world.push("base", *names)
    world.first_scan()
    ada = server.person("ada", "write")
    for name in ("base", *names):
        ada.tick(1, f"**`{name}`**")
    assert world.after_edit().code == 0
    assert set(world.states.values()) == {"in-sync"}
    assert len(world.cluster.deploys) == 7


@pytest.mark.slow
def test_a_success_that_another_workflow_made_inactive_is_one(world: World, ada: Person, waiting: int) -> None:
    (record,) = [one for one in world.server.state.deployments if one.task == "sluiceway:db"]
    at = world.server.state.clock.advance(seconds=1)
    record.statuses.append(Status(world.server.state.next_id(), "inactive", "", "", "", ada.account, at))
    assert settled(world, world.run) == [waiting]


@pytest.mark.slow
def test_the_requests_of_a_deploy_do_not_grow_with_what_it_depends_on(tmp_path: Path) -> None:
    few, many = (Counter(_requests(tmp_path / str(count), count)) for count in (2, 4))
    assert many == few


def _requests(place: Path, count: int) -> list[str]:
    """Deploy a stack that depends on ``count`` others, and return what that apply asked of REST."""
    place.mkdir()
    names = [f"s{number:02}" for number in range(count)]
    server = GitHubServer()
    other = World(place / "repo", server, Cluster([*names, "last"]))
    other.declare(last=f"dependsOn: [{', '.join(names)}]")
    other.push(*names, "last")
    other.job("schedule")
    ada = server.person("ada", "write")
    for name in (*names, "last"):
        ada.tick(1, f"**`{name}`**")
    with other.workflow("issues"):
        for go in other.command("resolve").result["matrix"]:
            assert other.apply(go["deployment"]).code == 0
        (go,) = other.command("settle").result["matrix"]
        before = len(server.exchanges)
        assert other.apply(go["deployment"]).code == 0
        asked = (exchange.operation for exchange in server.exchanges[before:])
        return [operation for operation in asked if not operation.startswith("graphql")]


def test_unprocessed_ticks_stay_if_github_stops_responding(
    world: World, ada: Person, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(auto, "BATCH_SIZE", 1)
    world.first_scan("db", "net", "web")
    for name in ("db", "net", "web"):
        ada.tick(1, f"**`{name}`**")
    world.cluster.after_deploy = lambda _stack: world.server.faults.plan(Fault.SERVER_ERROR, times=10_000)
    assert world.after_edit().code == 1
    world.cluster.after_deploy = lambda _stack: None
    world.server.faults.stop()
    assert [len(world.records(stack)) for stack in ("db", "net", "web")] == [1, 0, 0]
    assert (world.row("net").ticked, world.row("web").ticked) == (True, True)
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["db", "net", "web"]


@pytest.mark.slow
@pytest.mark.parametrize("state", ["success", "inactive"])
def test_status_from_another_account_starts_no_record(world: World, ada: Person, state: str) -> None:
    """Whoever may write can give any record a status, also who may not deploy the stack."""
    world.declare(web="dependsOn: [db]")
    world.first_scan("db", "web")
    ada.tick(1, "**`web`**")
    ada.tick(1, "**`db`**")
    with world.workflow("issues"):
        (go,) = world.command("resolve").result["matrix"]
        _told(world, ada, go["deployment"], state)
        assert settled(world, world.run) == []
        assert world.apply(go["deployment"]).code == 0
        assert len(settled(world, world.run)) == 1


def test_a_status_of_somebody_else_frees_no_stack_that_is_being_deployed(world: World, ada: Person) -> None:
    world.first_scan("web")
    ada.tick(1, "**`web`**")

    def meanwhile(_stack: str) -> None:
        world.cluster.before_deploy = lambda _stack: None
        _told(world, ada, world.server.state.deployments[-1].id, "failure")
        outer = world.run
        world.job("schedule")
        world.run = outer
        assert world.states["web"] == "deploying"

    world.cluster.before_deploy = meanwhile
    assert world.after_edit().code == 0
    assert (world.records("web"), world.states["web"]) == (["success"], "in-sync")


def _told(world: World, who: Person, record: int, state: str) -> None:
    """Let somebody give a record a status by GitHub's API."""
    (found,) = [one for one in world.server.state.deployments if one.id == record]
    at = world.server.state.clock.advance(seconds=1)
    found.statuses.append(Status(world.server.state.next_id(), state, "", "", "", who.account, at))
