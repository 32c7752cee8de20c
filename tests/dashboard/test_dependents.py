from collections.abc import Callable

import pytest

from sluiceway.adapters.base import Workplace
from sluiceway.model.changes import Change
from sluiceway.model.results import Failure
from tests.dashboard.github.standin import Person
from tests.dashboard.world import Cluster, World
from tests.fakes import CONFLICT


@pytest.fixture
def world(world: World) -> World:
    """``net`` makes the namespace without which ``web`` and ``db`` can't be previewed. Only ``web`` says so."""
    world.declare(web="dependsOn: [net]")
    needing = _needing(world.cluster, "net")
    world.cluster.adapter.previews = {**world.cluster.adapter.previews, "db": needing, "web": needing}
    world.push("db", "net", "web")
    world.job("schedule")
    assert world.states == {"db": "preview-failed", "net": "pending", "web": "preview-failed"}
    return world


def _needing(cluster: Cluster, other: str) -> Callable[[Workplace], tuple[Change, ...] | Failure]:
    def preview(place: Workplace) -> tuple[Change, ...] | Failure:
        stack, needed = cluster.stacks[place.stack.id], cluster.stacks[other]
        return stack.changes(stack.code) if needed.out == needed.code else CONFLICT

    return preview


@pytest.mark.slow
def test_waiting_stack_is_previewed_after_its_dependency_deploys(world: World, ada: Person) -> None:
    ada.tick(1, "**`net`**")
    outcome = world.after_edit()
    assert outcome.code == 0
    assert world.states == {"db": "preview-failed", "net": "in-sync", "web": "pending"}
    assert world.row("web").hash == world.cluster.hash("web")

    ada.tick(1, "**`web`**")
    assert world.after_edit().code == 0
    assert world.states["web"] == "in-sync"


def test_dependent_that_still_fails_is_not_reported_again(world: World, ada: Person) -> None:
    before = world.row("web")
    world.cluster.after_deploy = lambda stack: setattr(world.cluster.stacks[stack], "out", 0)
    ada.tick(1, "**`net`**")
    outcome = world.after_edit()
    assert (outcome.code, outcome.log.count("::error")) == (0, 0)
    assert world.row("web") == before
