"""A tick covers values, and a stack in sync that has something to put in order can be ticked."""

import json
from dataclasses import dataclass, replace
from pathlib import Path

import pytest

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.adapters.kubernetes.digests import SealInput, seal_objects
from sluiceway.model.changes import Diff
from sluiceway.model.effects import Effect
from sluiceway.model.results import DriftFound
from tests.dashboard.github.standin import Person
from tests.dashboard.world import World
from tests.fakes import CANARY, DELETE, UPDATE, FakePlan

BOX = "**`web`**"
UNHELD, KEPT = "not all is held yet", "something is kept"


@dataclass
class Web:
    """A stack whose row reads the same whatever its value is."""

    value: str | None = f"{CANARY}-two"
    key: str = "the-key-of-the-namespace"
    upkeep: bool = False

    def __call__(self, place: Workplace) -> Preview:
        stated = [SealInput(UPDATE.address, self.value)]
        return Preview(
            Diff("web", (UPDATE,) if self.value else ()),
            notes=(KEPT, UNHELD) if self.upkeep else (KEPT,),
            upkeep=self.upkeep,
            seals=seal_objects(place.seal_key or self.key, stated),
        )

    def deployed(self, stack: str) -> None:
        if stack == "web":
            self.value, self.upkeep = None, False


@pytest.fixture
def web(world: World) -> Web:
    made, adapter = Web(), world.cluster.adapter
    world.cluster.adapter = replace(adapter, previews={**adapter.previews, "web": made})
    world.cluster.after_deploy = made.deployed
    return made


def ticked(world: World, ada: Person) -> None:
    assert world.job("schedule").code == 0
    ada.tick(1, BOX)


@pytest.mark.parametrize(
    ("then", "now", "words"),
    [
        (Web(), Web("three"), "The row lists what was approved, so a value or a covered file has changed"),
        (Web(), Web(key=""), "the approval has a key that this job"),
    ],
)
def test_a_tick_moves_once_and_says_why(  # noqa: PLR0913, PLR0917 - three fixtures, and a case
    world: World, ada: Person, web: Web, then: Web, now: Web, words: str
) -> None:
    web.key = then.key
    ticked(world, ada)
    web.value, web.key = now.value, now.key
    assert (world.after_edit().code, world.cluster.deploys, world.row("web").ticked) == (1, [], False)
    assert words in world.row("web").text()
    assert words in world.issue().comments[-1].body
    assert words in world.server.state.deployments[0].statuses[-1].description
    ada.tick(1, BOX)
    assert (world.after_edit().code, world.records("web")) == (0, ["error", "success"])
    assert "cover" not in world.row("web").text()


@pytest.mark.usefixtures("web")
def test_a_tick_that_moved_says_what_is_new(world: World, ada: Person) -> None:
    ticked(world, ada)
    hook = Effect("run", type="hook", name="@all")
    world.cluster.adapter.previews["web"] = Preview(Diff("web", (DELETE,), effects=(hook,)))
    assert (world.after_edit().code, world.cluster.deploys) == (1, [])
    assert (
        f"Approved, and no longer planned: update {UPDATE.address}. "
        f"New since: delete {DELETE.address}, runs hook \\@\u200ball."
    ) in world.issue().comments[-1].body


def test_a_scan_explains_the_lost_tick_of_an_earlier_release(
    world: World, ada: Person, web: Web, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr("sluiceway.dashboard.body.drawing.VERSION_KEY", "other")
        ticked(world, ada)
    web.value = "three"
    world.push("web")
    assert world.job("push").code == 0
    assert "from an earlier release" in world.row("web").text()


def test_a_scan_carries_no_tick_over_to_other_values(world: World, ada: Person, web: Web) -> None:
    ticked(world, ada)
    web.value = "three"
    world.push("web")
    assert (world.job("push").code, world.row("web").ticked, world.records("web")) == (0, False, [])
    assert "a value that it does not show" in world.row("web").text()


def test_values_leave_no_trace_except_a_keyed_hash(world: World, ada: Person, web: Web, tmp_path: Path) -> None:
    world.job("schedule")
    other, key = world.row("web").hash, "0f" * 16
    world.extra = {"SLUICEWAY_SEAL_KEY": key, "GITHUB_STEP_SUMMARY": str(tmp_path / "summary")}
    seals = seal_objects(key, [SealInput(UPDATE.address, web.value)])
    shard = world.command("scan", shard="1/1", rows=tmp_path / "rows")
    ticked(world, ada)
    body = world.dashboard.body
    assert world.row("web").hash != other
    outcome = world.after_edit()
    assert world.records("web") == ["success"]
    files = [(tmp_path / name).read_text() for name in ("rows", "summary")]
    left = repr((shard, outcome, body, files, world.server.state.deployments))
    for hidden in (CANARY, key, seals.over([UPDATE]), *(seals.digests or {}).values()):
        assert hidden[:12] not in left


def test_a_redacted_row_still_says_that_its_tick_covers_no_values(world: World, web: Web) -> None:
    web.key = ""
    world.declare("dashboard: {redact: true}\n")
    world.job("schedule")
    assert "A tick does not cover values." in world.row("web").text()


@pytest.mark.slow
@pytest.mark.parametrize("section", ["true", "false"])
def test_a_tick_puts_a_stack_in_order_each_time(world: World, ada: Person, web: Web, section: str) -> None:
    world.declare(f"dashboard: {{inSyncSection: {section}}}\n")
    for count in (1, 2):
        web.value, web.upkeep = None, True
        ticked(world, ada)
        assert UNHELD in world.dashboard.body.partition("<details>")[0]
        assert (world.after_edit().code, len(world.cluster.deploys)) == (0, count)
        assert (world.row("web").state, world.row("web").ticked) == ("in-sync", None)
        body = world.dashboard.body
        assert UNHELD not in body
        assert (KEPT in body) == ("3 stacks in sync, 1 with notes" in body) == (section == "true")


@pytest.mark.slow
def test_such_a_tick_deploys_no_change(world: World, ada: Person, web: Web) -> None:
    web.value, web.upkeep = None, True
    ticked(world, ada)
    web.value = "three"
    assert (world.after_edit().code, world.cluster.deploys, world.row("web").state) == (1, [], "pending")


@pytest.mark.slow
def test_upkeep_does_not_block_dependents(world: World, ada: Person, web: Web) -> None:
    web.value, web.upkeep, world.cluster.stacks["db"].code = None, True, 1
    world.declare(db="dependsOn: [web]")
    assert world.job("schedule").outputs["pending"] == "1"
    ada.tick(1, "**`db`**")
    assert (world.after_edit().code, world.records("db"), world.row("web").ticked) == (0, ["success"], False)


def test_shards_pass_the_box_on_and_earlier_ones_are_read(world: World, web: Web, tmp_path: Path) -> None:
    web.value, web.upkeep, file = None, True, tmp_path / "rows"
    world.command("scan", shard="1/1", rows=file)
    part = json.loads(file.read_text())
    del part["rows"][0]["upkeep"]
    file.write_text(json.dumps(part))
    assert world.command("scan", merge=(str(file),)).code == 0
    assert [stack for stack, row in world.board.rows.items() if row.deployable] == ["web"]


def test_a_key_that_is_too_short_is_refused(world: World) -> None:
    outcome = world.job("schedule", SLUICEWAY_SEAL_KEY="too short")
    assert (outcome.code, "SLUICEWAY_SEAL_KEY needs at least 32 random" in outcome.log) == (2, True)


def test_a_tick_on_changes_that_only_the_drift_check_found_deploys_with_that_check(world: World, ada: Person) -> None:
    found, adapter = DriftFound(preview=Preview(Diff("web", (UPDATE,)), plan=FakePlan("web"))), world.cluster.adapter
    world.cluster.adapter = replace(adapter, drifts={**adapter.drifts, "web": found})
    world.declare(web="drift: {enabled: true}")
    ticked(world, ada)
    assert (world.after_edit().code, world.records("web")) == (0, ["success"])
