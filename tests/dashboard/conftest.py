"""Fixtures: the stand-in of GitHub, and a repo on it."""

import pytest

from tests.dashboard.attacker import RULES, Forger
from tests.dashboard.github.standin import GitHubServer, Person
from tests.dashboard.world import Cluster, World


@pytest.fixture
def server():
    """A stand-in that has to have been asked, and to have answered, as GitHub's descriptions say."""
    server = GitHubServer()
    yield server
    assert server.violations == []


@pytest.fixture
def world(server, tmp_path):
    """A repo of three stacks."""
    return World(tmp_path / "repo", server, Cluster(["db", "net", "web"]))


@pytest.fixture
def ada(server):
    """Who may deploy."""
    return server.person("ada", "write")


@pytest.fixture
def boss(world: World) -> Person:
    """The one who may deploy. ``web`` would lose an object, and ``db`` has an update."""
    person = world.server.person("boss", "admin")
    world.declare(RULES)
    world.cluster.stacks["web"].gone = True
    world.first_scan("db", "web")
    return person


@pytest.fixture
def forger(world: World) -> Forger:
    return Forger(world)
