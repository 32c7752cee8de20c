"""Fixtures: the client on the stand-in."""

import pytest

from tests.dashboard.github.standin import InProcess, StandInClock


@pytest.fixture(autouse=True)
def _no_proxy(monkeypatch):
    """What is on loopback is asked directly."""
    monkeypatch.setenv("NO_PROXY", "127.0.0.1")


@pytest.fixture
def clock(server):
    return StandInClock(server.state.clock)


@pytest.fixture
def github(server, clock):
    """The client without sockets; ``test_transport.py`` has it over HTTP."""
    return InProcess(server).client(clock)


@pytest.fixture
def listening(server):
    with server:
        yield server
