"""``dashboard.notify``: one comment for what is new, and none for what is known."""

import pytest

from sluiceway.dashboard.issue import notifications
from sluiceway.model.changes import Change
from sluiceway.model.results import DriftFound
from tests.dashboard.github.standin import Person
from tests.dashboard.world import World
from tests.fakes import CONFLICT


@pytest.fixture
def world(world: World) -> World:
    world.declare("drift: {enabled: true}\ndashboard: {notify: true}")
    world.first_scan()
    return world


def scan(world: World) -> list[str]:
    """Scan all stacks, and return the stacks that the new comment names."""
    known = len(world.dashboard.comments)
    world.job("schedule")
    comments = world.dashboard.comments[known:]
    assert len(comments) <= 1
    return [line.split("`")[1] for comment in comments for line in comment.body.splitlines()[2:]]


def test_drift_and_failures_are_announced_once_and_again_when_they_return(world: World) -> None:
    previews = world.cluster.adapter.previews
    working = previews["db"]
    world.cluster.stacks["web"].drift, previews["db"] = 1, CONFLICT
    assert (scan(world), scan(world)) == (["db", "web"], [])

    # The drift is the same after a failed preview, and with other code.
    previews["web"], previews["db"] = CONFLICT, working
    assert scan(world) == ["web"]
    previews["web"] = working
    world.push("web")
    assert scan(world) == []

    world.cluster.stacks["web"].drift, previews["db"] = 2, CONFLICT
    assert scan(world) == ["db", "web"]


@pytest.mark.slow
@pytest.mark.parametrize("max_keys", [300, 3])
def test_less_drift_is_no_news(world: World, monkeypatch: pytest.MonkeyPatch, max_keys: int) -> None:
    monkeypatch.setattr(notifications, "_MAX_DRIFT_KEYS", max_keys)
    for names, announced in (("abc", ["web"]), ("ab", []), ("abd", ["web"]), ("a", [])):
        drift = tuple(Change(name, "ConfigMap", name, "delete") for name in names)
        world.cluster.adapter.drifts["web"] = DriftFound(drift)
        assert scan(world) == announced


@pytest.mark.slow
def test_a_deploy_that_keeps_failing_is_announced_once(world: World, ada: Person) -> None:
    for fails, comments in ((True, 1), (True, 1), (False, 1), (True, 2)):
        world.cluster.stacks["web"].fails = fails
        world.push("web")
        world.job("push")
        ada.tick(1, "**`web`**")
        world.after_edit()
        assert len(world.dashboard.comments) == comments
    assert "The deploy failed." in world.dashboard.comments[-1].body


@pytest.mark.slow
def test_a_deploy_whose_run_died_is_announced_once(world: World, ada: Person) -> None:
    world.push("web")
    world.job("push")
    ada.tick(1, "**`web`**")
    with world.workflow("issues", "cancelled"):
        world.command("resolve")
    assert (scan(world), scan(world)) == (["web"], [])


@pytest.mark.slow
def test_without_the_key_nothing_is_announced_or_stored(world: World) -> None:
    world.cluster.stacks["web"].drift = 1
    assert scan(world) == ["web"]
    world.declare("drift: {enabled: true}")
    world.cluster.stacks["db"].drift = 1
    assert (scan(world), "notified" in world.dashboard.body) == ([], False)
