from dataclasses import dataclass

import pytest

from sluiceway.adapters.base import Preview, Workplace
from sluiceway.model.changes import Diff
from sluiceway.model.reasons import Reason
from sluiceway.model.results import Deployed, Failure
from tests.dashboard.github.standin import Person
from tests.dashboard.world import World

LATE = Failure(Reason("timed-out", "Not ready after 10 minutes", detail="not-ready"))


@dataclass
class Pods:
    """Whether those of ``net`` run, whether a preview sees it if not, and the row's state during each wait."""

    shown: list[str]
    run: bool = False
    seen: bool = True


@pytest.fixture
def pods(world: World, monkeypatch: pytest.MonkeyPatch) -> Pods:
    made, cluster = Pods([]), world.cluster
    apply = cluster.adapter.deploys["net"]

    def preview(_place: Workplace) -> Preview:
        changes = cluster.stacks["net"].changes(cluster.code("net"))
        return Preview(Diff("net", changes), running=made.run or not made.seen)

    def wait(place: Workplace, _plan: object = None) -> Deployed | Failure:
        made.shown.append(world.states[place.stack.id])
        return Deployed() if made.run else LATE

    cluster.adapter.previews = {**cluster.adapter.previews, "net": preview}
    cluster.adapter.deploys = {**cluster.adapter.deploys, "net": lambda place: apply(place) and wait(place)}
    monkeypatch.setattr(cluster.adapter, "wait", wait, raising=False)
    world.declare(web="dependsOn: [net]")
    return made


@pytest.mark.slow
def test_a_failed_wait_keeps_its_box_and_holds_dependents_back_until_a_wait_succeeds(
    world: World, pods: Pods, ada: Person
) -> None:
    pods.seen = False
    world.push("net", "web")
    world.job("schedule")
    ada.tick(1, "**`net`**")
    assert world.after_edit().code == 1

    ada.tick(1, "**`web`**")
    world.job("schedule")
    assert "## In sync, but maybe not running" in world.issue().body
    assert (world.row("net").deployable, world.row("net").failed is not None) == (True, True)
    assert (world.row("web").ticked, world.records("web")) == (True, [])

    pods.run = True
    ada.tick(1, "**`net`**")
    assert world.after_edit().code == 0
    assert [deploy.stack for deploy in world.cluster.deploys] == ["net", "web"]
    assert (world.row("net").unblocks_dependents, world.row("net").failed) == (True, None)
    assert pods.shown == ["deploying", "deploying"]


def test_a_scan_sees_workloads_that_dont_run(world: World, pods: Pods) -> None:
    world.job("schedule")
    assert (world.row("net").unblocks_dependents, world.row("net").deployable) == (False, True)
    pods.run = True
    world.job("schedule")
    assert (world.row("net").unblocks_dependents, world.row("net").deployable) == (True, False)
