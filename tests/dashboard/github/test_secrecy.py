"""No token in a log, an error or a result, whatever GitHub answers."""

import logging
import traceback

import pytest

from sluiceway.dashboard.errors import GitHubError
from sluiceway.dashboard.github import GitHub
from tests.dashboard.github.standin import Fault, GitHubServer, StandInClock, over_http

SECRET = "ghs_SeCrEt0123456789"  # noqa: S105  # it opens nothing


@pytest.fixture
def github(listening: GitHubServer, clock: StandInClock) -> GitHub:
    server = listening
    server.state.token(SECRET, server.state.bot, {"issues": "read", "deployments": "write"})
    server.state.open_issue(server.state.bot, "Deploys", "old")
    return over_http(server, clock, INPUT_TOKEN=SECRET)


@pytest.mark.parametrize("fault", [None, *Fault], ids=str)
def test_token_is_never_logged_or_reported(  # noqa: PLR0913, PLR0917 - five fixtures, and a case
    github: GitHub,
    server: GitHubServer,
    monkeypatch: pytest.MonkeyPatch,
    caplog: pytest.LogCaptureFixture,
    capfd: pytest.CaptureFixture[str],
    fault: Fault,
) -> None:
    caplog.set_level(logging.DEBUG)
    caplog.set_level(logging.DEBUG, logger="github")  # which the client turns off
    monkeypatch.setattr("sluiceway.dashboard.github.api.MAX_TRIES", 2)
    if fault is not None:
        server.faults.plan(fault, times=2)

    results = []
    for call in (lambda: github.get_issue(1), lambda: github.comment_on_issue(1, "words")):
        try:
            results.append(call())
        except GitHubError as error:
            results.append(error)

    captured = capfd.readouterr()
    told = " ".join(map(repr, results)) + caplog.text + captured.out + captured.err
    assert any(isinstance(result, GitHubError) for result in results)
    assert "github.Requester" in {record.name for record in caplog.records}
    assert SECRET not in told


def test_token_that_github_echoes_is_masked(server: GitHubServer, github: GitHub) -> None:
    server.person("ada")
    with pytest.raises(GitHubError) as denied:
        github.create_deployment(sha=SECRET, task="t", environment="e", payload={}, description="")
    assert "No ref found for: ***" in str(denied.value)
    assert SECRET not in str(denied.value)


def test_no_traceback_contains_the_token(github: GitHub, monkeypatch: pytest.MonkeyPatch) -> None:
    def broken(*_: object) -> None:
        raise ZeroDivisionError

    monkeypatch.setattr("sluiceway.dashboard.github.api.Api._classify", broken)
    with pytest.raises(ZeroDivisionError) as raised:
        github.get_issue(1)

    shown = traceback.TracebackException.from_exception(raised.value, capture_locals=True).format()
    assert SECRET not in "".join(shown)
