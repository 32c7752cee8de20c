"""Stacks that read outputs of others, and deploys that run at the same time."""

from pathlib import Path
from threading import Barrier

import pytest

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.dashboard.body import parse_body
from sluiceway.model.changes import Change, Diff
from sluiceway.model.facts import Facts
from sluiceway.model.sealing import Seals
from tests.dashboard.github.standin import Died, Person
from tests.dashboard.world import World
from tests.fakes import CONFLICT

READS = "set: {host: {stack: db, output: host}}"
RULE = "autoDeploy: [{op: update, type: ConfigMap}]"


@pytest.fixture
def system(world: World) -> World:
    """Each deploy of ``db`` gives it a new host, which ``web`` then has to be deployed with."""
    cluster = world.cluster
    db = cluster.stacks["db"]

    def preview(place: Workplace) -> Preview:
        live = cluster.stacks[place.stack.id]
        if place.stack.id == "web":
            live.code = int(place.settings["host"].value)
        changes: tuple[Change, ...] = live.changes(live.code)
        changed_outputs = ("host",) if changes and live is db else ()
        facts = Facts(is_first_deploy=False)
        return Preview(Diff(place.stack.id, changes), seals=Seals({}), facts=facts, changed_outputs=changed_outputs)

    cluster.adapter.previews.update(db=preview, web=preview)
    cluster.adapter.outputs["db"] = lambda _place: {"host": str(db.out)}
    world.declare(web=READS)
    world.job("schedule")
    return world


def test_a_reader_waits_for_its_source_and_is_scanned_after_its_deploy(system: World, ada: Person) -> None:
    system.push("db")
    outcome = system.job("push")
    row = system.row("web")
    assert (outcome.code, row.state, row.ticked, outcome.result["counts"]["waiting"]) == (0, "waiting", None, 1)
    assert "Waits for the output `host` of `db`" in system.dashboard.body.partition("## Waiting for outputs")[2]

    for stack, states in (("db", ["in-sync", "pending"]), ("web", ["in-sync", "in-sync"])):
        ada.tick(1, f"**`{stack}`**")
        assert system.after_edit().code == 0
        assert [system.states["db"], system.states["web"]] == states


@pytest.mark.slow
def test_a_reader_waits_although_its_source_is_in_another_shard(system: World, tmp_path: Path) -> None:
    system.push("db")
    files = [tmp_path / f"rows-{number}.json" for number in (1, 2, 3)]
    with system.workflow("schedule"):
        for number, file in enumerate(files, 1):
            system.command("scan", "schedule", shard=f"{number}/3", rows=file)
        assert system.command("scan", "schedule", merge=list(map(str, files))).code == 0
    assert "Waits for the output `host`" in system.row("web").text()


@pytest.mark.slow
def test_a_reader_follows_its_source_by_rule(system: World) -> None:
    system.declare(db=RULE, web=f"{READS}, {RULE}")
    system.push("db")
    assert system.job("push").code == 0
    assert [deploy.stack for deploy in system.cluster.deploys] == ["db", "web"]


@pytest.mark.slow
def test_a_job_that_cannot_preview_the_reader_asks_for_a_scan(system: World, ada: Person) -> None:
    system.push("db")
    system.job("push")
    system.cluster.adapter.previews["web"] = CONFLICT
    ada.tick(1, "**`db`**")
    with system.workflow("issues"):
        (entry,) = system.command("resolve").result["matrix"]
        assert system.apply(entry["deployment"]).code == 0
        assert system.command("settle").result["rescan"] is True
    assert system.row("web").unseen


@pytest.mark.slow
def test_a_reader_is_scanned_although_the_job_of_its_source_died(system: World, ada: Person) -> None:
    def die() -> None:
        raise Died

    system.push("db")
    system.job("push")
    system.cluster.after_deploy = lambda _stack: system.server.faults.before("issues/update", die)
    ada.tick(1, "**`db`**")
    with pytest.raises(Died):
        system.after_edit()
    assert (system.records("db"), system.states["web"]) == (["success"], "waiting")
    assert (system.after_edit().code, system.states["web"]) == (0, "pending")


@pytest.mark.slow
def test_parallel_deploys_overlap_and_keep_their_order(world: World, ada: Person) -> None:
    world.declare(web="dependsOn: [db, net]")
    world.first_scan("db", "net", "web")
    both_deploy = Barrier(2, timeout=10)
    world.cluster.before_deploy = lambda stack: stack == "web" or both_deploy.wait()
    ada.edit(1, world.dashboard.body.replace("- [ ] **", "- [x] **"))

    outcome = world.job("issues", world.edited(), parallel=4)

    assert (outcome.code, world.cluster.deploys[-1].stack) == (0, "web"), outcome.log
    assert set(world.states.values()) == {"in-sync"}
    assert len(parse_body(world.dashboard.body).recent) == 3
