"""Fixtures: the stand-in of GitHub, and a repo on it."""

import pytest

from tests.dashboard.attacker import RULES, Forger
from tests.dashboard.github.standin import GitHubServer, Person
from tests.dashboard.world import Cluster, World


@pytest.fixture
def server():
    """A fake GitHub. The test fails if a request or response violates GitHub's API descriptions."""
    server = GitHubServer()
    yield server
    assert server.violations == []


@pytest.fixture
def world(server, tmp_path):
    """A repo of three stacks."""
    return World(tmp_path / "repo", server, Cluster(["db", "net", "web"]))


@pytest.fixture
def ada(server):
    """A user with write access."""
    return server.person("ada", "write")


@pytest.fixture
def boss(world: World) -> Person:
    """The only user who may deploy. ``web`` would lose an object, and ``db`` has an update."""
    person = world.server.person("boss", "admin")
    world.declare(RULES)
    world.cluster.stacks["web"].gone = True
    world.first_scan("db", "web")
    return person


@pytest.fixture
def forger(world: World) -> Forger:
    return Forger(world)
