"""What one job asks GitHub for again, and that it costs nothing where nothing has changed."""

import pytest

from tests.dashboard.github.standin import InProcess, over_http
from tests.dashboard.github.standin.server import Exchange
from tests.dashboard.world import World


def exchanged(world: World, event: str) -> list[Exchange]:
    """Run ``auto`` as a job of its own, which remembers nothing of the one before; return what it asked."""
    world.github = InProcess(world.server).client()
    before = len(world.server.exchanges)
    assert world.job(event).code == 0
    return world.server.exchanges[before:]


@pytest.mark.slow
def test_a_job_in_a_quiet_repo_pays_for_no_read_twice(world: World) -> None:
    world.cluster.stacks["web"].code = 1
    exchanged(world, "workflow_dispatch")
    left = world.server.remaining

    asked = exchanged(world, "schedule")

    confirmed = [one.operation for one in asked if one.status == 304]
    assert confirmed.count("issues/list-for-repo") >= 3
    assert confirmed.count("issues/get") >= 1
    assert left - world.server.remaining == len(asked) - len(confirmed)


def test_a_client_without_sockets_asks_alike(world: World) -> None:
    exchanged(world, "workflow_dispatch")
    with world.server:
        for client in (InProcess(world.server).client(), over_http(world.server)):
            before = len(world.server.exchanges)
            assert client.get_issue(1) == client.get_issue(1)
            assert [one.status for one in world.server.exchanges[before:]] == [200, 304]
