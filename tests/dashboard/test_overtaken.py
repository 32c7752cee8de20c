"""Runs that are overtaken: by a later sluiceway.yaml, by a force push, by a deploy between two of their reads."""

from collections.abc import Callable
from pathlib import Path

import pytest

from tests.dashboard.commits.test_old_checkouts import at, began
from tests.dashboard.github.standin import Died, Person
from tests.dashboard.github.standin.state import Status
from tests.dashboard.test_settle import die
from tests.dashboard.world import Live, World


def add(world: World, name: str, **entries: str) -> None:
    """Push a sluiceway.yaml with one stack more, and scan that."""
    cluster, adapter = world.cluster, world.cluster.adapter
    cluster.stacks[name] = Live(code=1)
    adapter.previews = {**adapter.previews, name: cluster._preview}
    adapter.deploys = {**adapter.deploys, name: cluster._deploy}
    world.declare(**entries)
    world.push(files=["sluiceway.yaml", f"{name}/all.yaml"])
    assert world.job("push").code == 0


def as_before(world: World) -> None:
    """Put back the sluiceway.yaml of the commits before."""
    lines = "".join(f"  - {{path: {name}, tool: fake}}\n" for name in ("db", "net", "web"))
    (world.root / "sluiceway.yaml").write_text(f"stacks:\n{lines}")


def overtaken(world: World, by: Callable[[], None]) -> None:
    """Scan all, of the commit as it is; right before the last preview something else happens."""
    old, adapter = began(world, "schedule"), world.cluster.adapter
    preview = adapter.previews["web"]

    def overtake(place: object) -> object:
        adapter.previews = {**adapter.previews, "web": preview}
        outer = world.run
        by()
        world.run = outer
        return preview(place)

    adapter.previews = {**adapter.previews, "web": overtake}
    with at(world, old):
        world.command("scan", "schedule")


@pytest.mark.slow
def test_stack_added_by_a_later_commit_keeps_its_row_and_tick(world: World, ada: Person) -> None:
    world.first_scan()

    def by() -> None:
        add(world, "fresh")
        ada.tick(1, "**`fresh`**")

    overtaken(world, by)
    assert (world.row("fresh").ticked, world.issue().comments) == (True, [])
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["fresh"]


@pytest.mark.slow
def test_stack_removed_by_a_later_commit_is_not_restored(world: World) -> None:
    world.first_scan()

    def by() -> None:
        (world.root / "sluiceway.yaml").write_text("stacks:\n  - {path: db, tool: fake}\n  - {path: web, tool: fake}\n")
        world.push(files=["sluiceway.yaml"])
        world.job("push")

    overtaken(world, by)
    assert world.states == {"db": "in-sync", "web": "in-sync"}


@pytest.mark.slow
def test_the_tick_of_a_stack_that_came_since_is_left_to_its_own_run(world: World, ada: Person) -> None:
    world.first_scan()
    old = began(world, "schedule")
    add(world, "fresh")
    ada.tick(1, "**`fresh`**")
    as_before(world)
    with at(world, old):
        assert world.command("auto", "schedule").code == 0
    assert (world.row("fresh").ticked, world.issue().comments) == (True, [])


@pytest.mark.parametrize("is_new", [True, False])
def test_older_run_leaves_superseded_records_waiting(world: World, ada: Person, *, is_new: bool) -> None:
    world.declare(web="dependsOn: [db]")
    world.first_scan("db", "web")
    old, last = began(world, "schedule"), "fresh" if is_new else "web"
    if is_new:
        add(world, "fresh", fresh="dependsOn: [db]")
    else:
        world.push("web")
        world.job("push")
    ada.tick(1, f"**`{last}`**")
    ada.tick(1, "**`db`**")
    own = world.run = world.server.state.start_run("issues")
    (go,) = world.command("resolve").result["matrix"]
    assert world.apply(go["deployment"]).code == 0
    if is_new:
        as_before(world)
    with at(world, old):
        assert world.command("auto", "schedule").code == 0
    assert (world.records(last), [deploy.stack for deploy in world.cluster.deploys]) == (["queued"], ["db"])
    world.declare(**{last: "dependsOn: [db]"})
    world.run = own
    assert [go["stack"] for go in world.command("settle").result["matrix"]] == [last]


def test_after_a_force_push_a_commit_of_the_branch_is_scanned_though_it_is_not_the_tip(world: World) -> None:
    base = world.tip
    world.first_scan("db")
    world.cluster.stacks["db"].code = 0
    world.server.state.force_push(base, ["web/all.yaml"])
    world.cluster.stacks["web"].code += 1
    old = began(world, "schedule")
    world.push("net")
    with at(world, old):
        assert world.command("scan", "schedule").code == 0
    assert world.states == {"db": "in-sync", "net": "in-sync", "web": "pending"}


@pytest.mark.slow
def test_an_open_record_that_no_row_names_is_found_by_the_next_tick(world: World, ada: Person) -> None:
    world.declare(web="environment: first")
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    world.server.faults.before("issues/update", die)
    with pytest.raises(Died), world.workflow("issues", "cancelled"):
        world.command("resolve")
    world.declare(web="environment: other")
    world.push(files=["sluiceway.yaml"])
    world.job("push")
    assert world.records("web") == ["queued", "error"]
    world.job("schedule")
    assert (world.records("web"), world.row("web").ticked) == (["error", "error"], False)
    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    assert world.states["web"] == "in-sync"


@pytest.mark.parametrize(("command", "event"), [("settle", "schedule"), ("scan", "schedule"), ("scan", "push")])
def test_a_deploy_that_ends_after_its_record_was_read_does_not_go_on_by_its_row(
    world: World, ada: Person, command: str, event: str
) -> None:
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    own = world.run = world.server.state.start_run("issues")
    (go,) = world.command("resolve").result["matrix"]
    if event == "push":
        world.push("db")
    other = world.run = world.server.state.start_run(event)

    def finish() -> None:
        world.run = own
        assert world.apply(go["deployment"]).code == 0
        world.run = other

    world.server.faults.before("issues/get", finish)
    world.command(command, event)
    assert (world.records("web"), world.states["web"]) == (["success"], "in-sync")


@pytest.fixture
def rows(tmp_path: Path) -> Path:
    return tmp_path / "rows.json"


@pytest.mark.parametrize("is_pushed", [True, False])
def test_a_success_that_turned_inactive_during_the_shards_is_an_old_one(
    world: World, ada: Person, rows: Path, *, is_pushed: bool
) -> None:
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    world.after_edit()
    world.server.state.clock.advance(hours=1)
    if is_pushed:
        world.push("web")
    else:
        world.cluster.stacks["web"].out = 0  # somebody went back by hand
    world.run = world.server.state.start_run("schedule")
    world.command("scan", shard="1/1", rows=rows)
    now = world.server.state.clock.advance(minutes=2)
    (record,) = world.server.state.deployments
    record.statuses.append(Status(world.server.state.next_id(), "inactive", "", "", "", world.server.state.bot, now))
    world.server.state.clock.advance(minutes=1)
    world.command("scan", merge=[str(rows)])
    assert (world.row("web").state, world.row("web").hash) == ("pending", world.cluster.hash("web"))


@pytest.mark.slow
def test_shard_result_is_discarded_if_a_crashed_run_deployed_meanwhile(world: World, ada: Person, rows: Path) -> None:
    world.first_scan("web")
    ada.tick(1, "**`web`**")
    dead = world.run = world.server.state.start_run("issues")
    (go,) = world.command("resolve").result["matrix"]
    run = world.server.state.start_run("schedule")

    def shards(_stack: str) -> None:
        world.server.state.clock.advance(minutes=1)
        world.run = run
        assert world.command("scan", shard="1/1", rows=rows).code == 0
        world.run = dead

    world.cluster.before_deploy, world.cluster.after_deploy = shards, die
    with pytest.raises(Died):
        world.apply(go["deployment"])
    world.server.state.end_run(dead, "cancelled")
    world.run = run
    world.command("scan", merge=[str(rows)])
    assert (world.records("web"), world.row("web").state, world.row("web").hash) == (["error"], "preview-failed", None)
