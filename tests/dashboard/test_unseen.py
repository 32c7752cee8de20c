"""What no scan has seen: commits since the last one, rows that are gone, and diffs that GitHub gives up on."""

from pathlib import Path

import pytest

from tests.dashboard.commits.test_old_checkouts import at, began
from tests.dashboard.github.standin import Died, Fault, Person
from tests.dashboard.test_settle import die
from tests.dashboard.world import World


@pytest.fixture(autouse=True)
def pending(world: World) -> None:
    world.first_scan("db", "web")


def deployed(world: World) -> list[str]:
    return [deploy.stack for deploy in world.cluster.deploys]


@pytest.mark.slow
def test_a_tick_waits_for_the_scan_of_a_commit_that_touches_its_stack(world: World, ada: Person) -> None:
    world.push("web")  # with [skip ci]
    ada.tick(1, "**`web`**")
    ada.tick(1, "**`db`**")
    outcome = world.after_edit()
    assert (outcome.code, deployed(world), world.records("web")) == (0, ["db"], [])
    assert (world.row("web").hash, world.row("web").ticked) == (world.cluster.hash("web"), False)
    assert "changed after it was ticked" in world.row("web").text()
    assert (world.board.root.scan_sha, world.previewed()) == (world.tip, {"db", "web"})
    (comment,) = world.issue().comments
    assert "that no scan has seen. It is scanned first" in comment.body
    assert f"web stays ticked. The branch is at {world.tip[:7]}" in outcome.log


@pytest.mark.slow
def test_a_tick_whose_row_the_scan_leaves_as_it_was_is_deployed_in_the_same_run(world: World, ada: Person) -> None:
    world.push(files=["web/README.md"])
    scanned = []
    world.cluster.before_deploy = lambda _stack: scanned.append(world.board.root.scan_sha)
    ada.tick(1, "**`web`**")
    assert (world.after_edit().code, deployed(world), scanned) == (0, ["web"], [world.tip])


def test_a_tick_waits_for_the_scan_of_what_it_depends_on(world: World, ada: Person) -> None:
    world.declare(web="dependsOn: [net]")
    world.push("net")
    ada.tick(1, "**`web`**")
    assert (world.after_edit().code, deployed(world)) == (0, [])
    assert (world.states["net"], world.row("web").ticked) == ("pending", True)


def test_a_queued_stack_waits_for_the_scan_of_a_commit_that_touches_it(world: World, ada: Person) -> None:
    world.declare(web="dependsOn: [db]")
    ada.tick(1, "**`web`**")
    ada.tick(1, "**`db`**")
    with world.workflow("issues"):
        (first,) = world.command("resolve").result["matrix"]
        world.command("apply", deployment=first["deployment"])
    world.push(files=["web/README.md"])
    scanned = []
    world.cluster.before_deploy = lambda _stack: scanned.append(world.board.root.scan_sha)
    assert (world.job("schedule").code, deployed(world), scanned) == (0, ["db", "web"], [world.tip])


@pytest.mark.slow
def test_separate_jobs_request_a_scan_that_explains_the_next_step(world: World, ada: Person, tmp_path: Path) -> None:
    world.push(files=["web/README.md"])
    ada.tick(1, "**`web`**")
    with world.workflow("issues"):
        event = world.edited()
        outputs = world.command("resolve", "issues", event).outputs
        assert (outputs["matrix"], outputs["rescan"]) == ("", "true")
        world.command("scan", "issues", event, shard="1/1", rows=tmp_path / "rows.json")
        world.command("scan", "issues", event, merge=[str(tmp_path / "rows.json")])
    assert "`web`: The scan left its row as it was." in world.issue().comments[-1].body
    with world.workflow("issues"):
        assert [go["stack"] for go in world.command("resolve").result["matrix"]] == ["web"]


@pytest.mark.slow
@pytest.mark.parametrize("instead", ["", "- [ ] #12"], ids=["removed", "turned into an issue"])
def test_removed_row_is_restored_by_the_run_of_that_edit(world: World, ada: Person, instead: str) -> None:
    row = world.row("web")
    ada.edit(1, world.dashboard.body.replace(row.text().split("\n")[0], instead))
    with world.workflow("issues"):
        assert world.command("resolve").outputs["rescan"] == "true"
    outcome = world.after_edit()
    assert (outcome.code, world.previewed(), world.row("web").hash) == (0, {"web"}, row.hash)
    assert "The dashboard lacks a preview of web" in outcome.log
    assert (world.after_edit().code, world.previewed()) == (0, set())


def test_removed_first_line_is_restored_by_the_run_of_that_edit(world: World, ada: Person) -> None:
    body = world.dashboard.body
    ada.edit(1, "Hello")
    assert world.job("issues", {**world.edited(), "changes": {"body": {"from": body}}}).code == 0
    assert world.states == {"db": "pending", "net": "in-sync", "web": "pending"}


def test_the_row_of_a_run_that_died_gets_its_box_from_the_run_of_another_tick(world: World, ada: Person) -> None:
    ada.tick(1, "**`web`**")
    world.cluster.before_deploy = die
    with pytest.raises(Died):
        world.after_edit()
    world.cluster.before_deploy = lambda _stack: None
    ada.tick(1, "**`db`**")
    assert (world.after_edit().code, deployed(world), world.row("web").deployable) == (0, ["db"], True)


@pytest.mark.parametrize("status", [500, 422])
def test_a_push_that_github_can_not_compare_is_scanned_whole(world: World, status: int) -> None:
    world.server.state.diffs_fail = status
    world.server.faults.plan(Fault.SERVER_ERROR, "repos/get-commit", times=100)
    world.push("net")
    outcome = world.job("push")
    assert (outcome.code, world.previewed(), world.states["net"]) == (0, {"db", "net", "web"}, "pending")
    assert "GitHub can't tell what changed" in outcome.log


def test_without_comparisons_an_older_run_still_writes_nothing_over_a_later_one(world: World) -> None:
    world.server.state.diffs_fail = 500
    world.push("net")
    old = began(world, "push")
    world.push("web")
    world.job("push")
    body = world.dashboard.body
    with at(world, old):
        assert (world.command("auto", "push").code, world.dashboard.body) == (0, body)
