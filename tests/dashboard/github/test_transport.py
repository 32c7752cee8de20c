"""The client over HTTP and PyGithub, on a stand-in that listens."""

import socket

import pytest

from sluiceway.dashboard.errors import Unreachable
from sluiceway.dashboard.github import transport
from tests.dashboard.github.standin import Fault, InProcess, over_http


@pytest.fixture
def server(server):
    server.state.open_issue(server.state.bot, "Deploys", "old")
    with server:
        yield server


@pytest.fixture
def refusing():
    """The address of a port of this test's own, on which nothing listens."""
    with socket.socket() as held:
        held.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{held.getsockname()[1]}"


@pytest.mark.slow
@pytest.mark.parametrize("fault", Fault, ids=lambda fault: fault.name)
def test_each_fault_leads_to_the_same_requests_as_without_sockets(server, fault):
    """So what the other tests show without sockets holds over HTTP too."""
    seen = []
    for number, github in enumerate((InProcess(server).client(), over_http(server))):
        for operation in ("issues/get", "issues/update", "issues/create-comment", "graphql LastComments"):
            server.faults.plan(fault, operation)
        server.exchanges.clear()
        github.write_body(1, f"body {number}", base=github.get_issue(1).body)
        github.comment_on_issue(1, f"comment {number}")
        seen.append(list(server.exchanges))

    assert seen[0] == seen[1]
    assert [version.body for version in server.state.issue(1).versions] == ["old", "body 0", "body 1"]
    assert [comment.body for comment in server.state.issue(1).comments] == ["comment 0", "comment 1"]


def test_a_server_that_is_not_there_is_unreachable(server, clock, refusing):
    github = over_http(server, clock, GITHUB_API_URL=f"http://{refusing}")

    with pytest.raises(Unreachable) as raised:
        github.create_deployment(sha="main", task="t", environment="e", payload={}, description="")

    assert str(raised.value) == "GitHub can't be reached: the connection failed (POST /repos/octo/shop/deployments)."
    assert clock.waits == [1, 2, 4, 8]
    assert github.get_viewer().login == "github-actions[bot]"  # GraphQL may be on another host


@pytest.mark.parametrize(
    ("given", "why"),
    [
        ({}, "TLS failed, perhaps because REQUESTS_CA_BUNDLE lacks the authority of its certificate"),
        ({"REQUESTS_CA_BUNDLE": "/nowhere"}, "the certificates that REQUESTS_CA_BUNDLE or CURL_CA_BUNDLE names don't"),
        ({"https_proxy": "http://me:CANARY@{}", "NO_PROXY": "", "no_proxy": ""}, "the proxy of HTTP_PROXY or HTTPS"),
    ],
)
def test_missing_prerequisite_is_named(server, refusing, monkeypatch, given, why):
    monkeypatch.setattr("sluiceway.dashboard.github.api.MAX_TRIES", 1)
    for name, value in given.items():
        monkeypatch.setenv(name, value.format(refusing))
    secure = server.url.replace("http:", "https:")  # which the stand-in doesn't speak

    with pytest.raises(Unreachable, match=f"^GitHub can't be reached: {why}") as raised:
        over_http(server, GITHUB_API_URL=secure).get_issue(1)

    assert "CANARY" not in str(raised.value)


@pytest.mark.parametrize(
    "fault", [Fault.LATE, pytest.param(Fault.TIMEOUT, marks=pytest.mark.slow)], ids=lambda fault: fault.name
)
def test_every_request_has_a_time_limit(server, monkeypatch, fault):
    monkeypatch.setattr(transport, "TIMEOUT_SECONDS", 1)
    server.hold = 1.3
    server.faults.plan(fault, "issues/create-comment")

    over_http(server).comment_on_issue(1, "words")

    assert [comment.body for comment in server.state.issues[0].comments] == ["words"]
