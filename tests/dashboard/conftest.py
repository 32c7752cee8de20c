"""Fixtures: the stand-in of GitHub, and a repo on it."""

import pytest

from tests.dashboard.github.standin import GitHubServer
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
