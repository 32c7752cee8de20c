"""Checkouts that are older than what was scanned: runs that waited, that are run again, or that were overtaken."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

from tests.dashboard.github.standin import Person
from tests.dashboard.github.standin.state import Run
from tests.dashboard.world import World

LATER = "A later commit, which touches this stack, was scanned"


@pytest.fixture(autouse=True)
def scanned(world: World) -> None:
    """Two stacks are behind their code, as the dashboard says."""
    world.first_scan("db", "web")


@contextmanager
def at(world: World, run: Run) -> Iterator[None]:
    """Let commands be of a run that began earlier."""
    outer, world.run = world.run, run
    try:
        yield
    finally:
        world.run = outer
        world.server.state.end_run(run)


def began(world: World, event: str) -> Run:
    return world.server.state.start_run(event)


@pytest.mark.slow
def test_a_scan_of_an_older_commit_leaves_what_later_ones_touch(world: World) -> None:
    old = began(world, "schedule")
    world.push("web")
    world.job("push")
    world.cluster.stacks["db"].out = world.cluster.stacks["db"].code
    web, root = world.row("web"), world.board.root
    world.cluster.adapter.calls.clear()
    with at(world, old):
        outcome = world.command("scan", "schedule")
    assert (outcome.code, world.previewed()) == (0, {"db", "net"})
    assert "2 of 3 stacks are scanned: a later commit" in outcome.log
    assert (world.row("web"), world.states["db"]) == (web, "in-sync")
    assert root is not None
    assert world.board.root is not None
    assert (world.board.root.scan_sha, world.board.root.scan_run) == (root.scan_sha, root.scan_run)


def test_a_scan_of_an_older_commit_looks_at_nothing_where_a_later_one_touches_all(world: World) -> None:
    old = began(world, "workflow_dispatch")
    world.push("web", files=["sluiceway.yaml"])
    world.job("push")
    body = world.dashboard.body
    with at(world, old):
        outcome = world.command("scan", "workflow_dispatch")
    assert (outcome.code, world.dashboard.body) == (0, body)
    assert "was scanned already. Nothing is scanned." in outcome.log


def test_a_scan_that_is_overtaken_by_one_of_a_later_commit_leaves_what_that_drew(world: World) -> None:
    old = began(world, "schedule")

    def overtake(_place: object) -> object:
        previews["net"] = preview
        world.push("web")
        assert world.job("push").code == 0
        return preview(_place)

    previews = world.cluster.adapter.previews = dict(world.cluster.adapter.previews)
    preview, previews["net"] = previews["net"], overtake
    with at(world, old):
        assert world.command("scan", "schedule").code == 0
    assert world.row("web").hash == world.cluster.hash("web")
    assert world.board.root is not None
    assert world.board.root.scan_sha == world.tip


@pytest.mark.slow
def test_deploy_of_older_commit_does_not_redraw_row_of_later_one(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    with at(world, began(world, "issues")):
        outcome = world.command("resolve")
        (go,) = outcome.result["matrix"]
        own = world.run
        world.push("web")
        world.job("push")
        assert world.states["web"] == "deploying"
        world.run = own
        assert world.apply(go["deployment"]).code == 0
    assert (world.records("web"), [deploy.stack for deploy in world.cluster.deploys]) == (["success"], ["web"])
    assert (world.states["web"], LATER in world.row("web").text()) == ("preview-failed", True)
    # The next push looks at it, whatever it touches.
    world.push("db")
    world.job("push")
    assert (world.row("web").state, world.row("web").hash) == ("pending", world.cluster.hash("web"))


@pytest.mark.slow
def test_a_deploy_of_an_older_commit_that_later_ones_do_not_touch_is_in_sync(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    with at(world, began(world, "issues")):
        outcome = world.command("resolve")
        own = world.run
        world.push("net")
        world.job("push")
        world.run = own
        assert world.apply(outcome.result["matrix"][0]["deployment"]).code == 0
    assert world.states == {"db": "pending", "net": "pending", "web": "in-sync"}


def test_a_row_is_not_drawn_from_a_record_of_an_older_commit(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    with at(world, began(world, "issues")):
        outcome = world.command("resolve")
        own = world.run
        world.push("web")
        world.job("push")
        world.run, body = own, world.dashboard.body
        world.apply(outcome.result["matrix"][0]["deployment"])
        # The job died after it had told the record, and before it drew the row.
        world.issue().write(world.server.state.bot, body, world.server.state.clock.advance(seconds=1))
    with world.workflow("schedule"):
        world.command("settle")
    assert (world.states["web"], LATER in world.row("web").text()) == ("preview-failed", True)


def test_a_tick_on_a_later_row_is_left_to_a_later_run(world: World, ada: Person) -> None:
    old = began(world, "issues")
    world.push("web")
    world.job("push")
    ada.tick(1, "**`web`**")
    ada.tick(1, "**`db`**")
    with at(world, old):
        outcome = world.command("auto", "issues", world.edited())
    assert (outcome.code, [deploy.stack for deploy in world.cluster.deploys]) == (0, ["db"])
    assert (world.row("web").ticked, world.records("web")) == (True, [])
    assert "web stays ticked: its row is from a later commit than this run." in outcome.log
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["db", "web"]


def test_a_commit_that_is_no_longer_on_the_branch_is_an_older_one(world: World) -> None:
    base = world.tip
    world.push("db")
    off = began(world, "push")
    world.server.state.force_push(base, ["web/all.yaml"])
    world.job("push", {"forced": True})
    body = world.dashboard.body
    with at(world, off):
        outcome = world.command("scan", "push")
    assert (outcome.code, world.dashboard.body) == (0, body)


def test_stack_deployed_during_a_scan_is_previewed_again(world: World, ada: Person) -> None:
    """The row is the same before and after, so that only the record tells that what was previewed is past."""
    world.cluster.stacks["web"].out = world.cluster.stacks["web"].code
    world.job("schedule")
    assert world.states["web"] == "in-sync"
    world.cluster.stacks["web"].out = 0

    def deploy() -> None:
        outer = world.run
        world.job("schedule")
        ada.tick(1, "**`web`**")
        assert world.after_edit().code == 0
        world.run = outer

    world.server.faults.before("issues/update", deploy)
    with world.workflow("schedule"):
        outcome = world.command("scan", "schedule")
    assert (outcome.code, len(world.cluster.deploys), world.states["web"]) == (0, 1, "in-sync")
    assert "Other runs deployed or redrew 1 stack meanwhile" in outcome.log
