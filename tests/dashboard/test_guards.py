"""``hold``, ``protect``, ``destroy``, and stacks that lose their entry."""

from dataclasses import replace

import pytest

from sluiceway.dashboard.body import Board, Root, build_body, parse_body
from tests.dashboard.body.boards import SETTINGS
from tests.dashboard.github.standin import Person
from tests.dashboard.world import Live, World
from tests.fakes import CONFLICT

BLOCKERS = [("hold: incident 412", "incident 412"), ("protect: [ConfigMap]", "ConfigMap/shop/old-0")]


@pytest.mark.slow
@pytest.mark.parametrize(("keys", "detail"), BLOCKERS)
@pytest.mark.parametrize("redact", [False, True])
def test_a_blocked_row_has_no_box_and_says_why(world: World, keys: str, detail: str, redact: bool) -> None:
    world.declare(f"dashboard: {{redact: {str(redact).lower()}}}", web=keys)
    world.cluster.stacks["web"] = Live(code=1, gone=True)
    assert world.job("schedule").code == 0

    row = world.row("web")
    assert (row.state, row.hash, row.ticked, row.text().count("No box")) == ("pending", None, None, 1)
    assert (detail in row.text().partition("No box")[2]) is not redact
    assert world.previewed_for("db/all.yaml") == {"db"}


@pytest.mark.slow
@pytest.mark.parametrize(("keys", "_detail"), BLOCKERS)
@pytest.mark.parametrize("moment", ["before the record", "after the record"])
def test_a_tick_from_before_obeys_the_default_branch(
    world: World, ada: Person, keys: str, _detail: str, moment: str
) -> None:
    world.cluster.stacks["web"].gone = True
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    with world.workflow("issues"):
        if moment == "before the record":
            world.merge(keys)
        for entry in world.command("resolve", "issues", world.edited()).result["matrix"]:
            world.merge(keys)
            world.command("apply", "issues", world.edited(), deployment=entry["deployment"])
    world.job("push")
    world.job("schedule")

    assert (world.cluster.deploys, world.row("web").blocked) == ([], True)
    assert set(world.records("web")) <= {"error"}
    assert "Interrupted" not in str(
        [status.description for record in world.server.state.deployments for status in record.statuses]
    )
    assert world.dashboard.comments


@pytest.mark.slow
def test_a_targets_tickers_and_environment_apply(world: World, ada: Person) -> None:
    targets = "targets: {prod: {tickers: admin, environment: production}}"
    boss = world.server.person("boss", "admin")
    world.declare(targets, web="targets: [prod]")
    world.cluster.stacks["web:prod"] = Live(code=1)
    world.cluster.adapter.previews["web:prod"] = world.cluster.adapter.previews["web"]
    world.job("schedule")

    for person, environments in ((ada, []), (boss, ["production"])):
        person.tick(1, "**`web:prod`**")
        with world.workflow("issues"):
            matrix = world.command("resolve", "issues", world.edited()).result["matrix"]
        assert [entry["environment"] for entry in matrix] == environments


def test_stacks_are_destroyed_in_reverse_order_and_their_entries_can_go(world: World, ada: Person) -> None:
    world.declare(net="destroy: true", web="destroy: true, dependsOn: [net]")
    world.cluster.stacks.update(net=Live(code=1, gone=True), web=Live(code=1, gone=True))
    world.job("schedule")
    assert "This destroys the stack" in world.row("web").text()

    ada.tick(1, "**`net`**")
    world.after_edit()
    assert world.cluster.deploys == []
    assert "a dependency of web, which must be destroyed first" in world.dashboard.comments[-1].body
    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["web", "net"]
    assert world.dashboard.body.count("its entry can go") == 2

    del world.cluster.stacks["net"], world.cluster.stacks["web"]
    world.declare()
    world.job("schedule")
    assert (list(world.states), world.board.undeclared) == (["db"], ())


@pytest.mark.slow
def test_a_destroy_is_refused_if_a_dependent_has_come_back(world: World, ada: Person) -> None:
    world.declare(net="destroy: true", web="destroy: true, dependsOn: [net]")
    world.cluster.stacks["net"] = Live(code=1, gone=True)
    world.job("schedule")
    world.cluster.stacks["web"] = Live(code=1, gone=True)
    ada.tick(1, "**`net`**")
    assert (world.after_edit().code, world.cluster.deploys) == (1, [])
    assert "must be destroyed first" in world.dashboard.comments[-1].body


def test_a_deploy_that_the_adapter_refuses_is_recorded_with_its_reason(world: World, ada: Person) -> None:
    world.first_scan("net", "web")
    world.cluster.adapter.deploys["web"] = replace(CONFLICT, refused=True)
    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 1
    assert world.server.state.deployments[0].statuses[-1].description.startswith(CONFLICT.reason.what)
    assert CONFLICT.reason.what in world.dashboard.comments[-1].body


@pytest.mark.slow
def test_a_deployed_stack_that_lost_its_entry_keeps_a_line(world: World, ada: Person) -> None:
    world.first_scan("net", "web")
    ada.tick(1, "**`web`**")
    world.after_edit()
    world.push("web")
    world.job("push")
    stacks = world.cluster.stacks
    never_deployed, deployed = stacks.pop("net"), stacks.pop("web")

    for _ in range(2):
        world.declare()
        assert world.job("schedule").code == 0
        assert (list(world.states), world.board.undeclared) == (["db"], ("web",))
    section = world.dashboard.body.partition("## No longer declared")[2]
    assert section.index("`ignore`") < section.index("`destroy: true`")

    stacks.update(net=never_deployed, web=deployed)
    world.declare()
    world.job("schedule")
    assert world.board.undeclared == ()

    del stacks["web"]
    for keys, undeclared in (("", ("web",)), ("ignore: [web]", ())):
        world.declare(keys)
        world.job("schedule")
        assert world.board.undeclared == undeclared


def test_too_many_undeclared_stacks_do_not_stop_a_scan() -> None:
    stacks = tuple(f"environments/production/stack-{number:04}" for number in range(1000))
    kept = parse_body(build_body(Board(Root(), undeclared=stacks), SETTINGS)).undeclared
    assert 300 < len(kept) < len(stacks)
