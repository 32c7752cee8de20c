"""What is sent again, and what never is."""

from collections.abc import Callable
from contextlib import suppress
from typing import Any

import pytest

from sluiceway.dashboard.errors import Denied, GitHubError, Unreachable
from sluiceway.dashboard.github import GitHub, State
from sluiceway.dashboard.github.api import MAX_TRIES, MAX_WAIT_SECONDS
from tests.dashboard.github.standin import Fault, GitHubServer, InProcess, StandInClock

PAYLOAD = {"run": "17/1"}


def sha(server: GitHubServer) -> str:
    return server.state.branches["main"]


Write = tuple[str, Callable[[GitHub, GitHubServer], Any], Callable[[GitHubServer], Any], Any]

WRITES: dict[str, Write] = {
    "create issue": (
        "issues/create",
        lambda github, _: github.create_issue(title="New", body="words", labels=[]),
        lambda server: [issue.title for issue in server.state.issues],
        ["Deploys", "New"],
    ),
    "write body": (
        "issues/update",
        lambda github, _: github.write_body(1, "new", base="old"),
        lambda server: [version.body for version in server.state.issues[0].versions],
        ["old", "new"],
    ),
    "close": (
        "issues/update",
        lambda github, _: github.update_issue(1, state="closed"),
        lambda server: server.state.issues[0].closed is not None,
        True,
    ),
    "comment": (
        "issues/create-comment",
        lambda github, _: github.comment_on_issue(1, "words"),
        lambda server: [comment.body for comment in server.state.issues[0].comments],
        ["words"],
    ),
    "add labels": (
        "issues/add-labels",
        lambda github, _: github.add_label(1, "one"),
        lambda server: [label.name for label in server.state.issues[0].labels],
        ["one"],
    ),
    "ensure label": (
        "issues/create-label",
        lambda github, _: github.ensure_label("one", color="0e8a16", description=""),
        lambda server: [label.name for label in server.state.labels],
        ["one"],
    ),
    "pin": (
        "graphql Pin",
        lambda github, _: github.pin(github.get_issue(1)),
        lambda server: [issue.number for issue in server.state.issues if issue.pinned],
        [1],
    ),
    "create deployment": (
        "repos/create-deployment",
        lambda github, server: github.create_deployment(
            sha=sha(server), task="t", environment="e", payload=PAYLOAD, description=""
        ),
        lambda server: [one.payload for one in server.state.deployments[1:]],
        [PAYLOAD],
    ),
    "create status": (
        "repos/create-deployment-status",
        lambda github, server: github.create_status(server.state.deployments[0].id, State.QUEUED, description="d"),
        lambda server: [status.state for status in server.state.deployments[0].statuses],
        ["queued"],
    ),
}


@pytest.fixture(autouse=True)
def _filled(server: GitHubServer, github: GitHub) -> None:
    server.state.open_issue(server.state.bot, "Deploys", "old")
    github.create_deployment(sha=sha(server), task="t", environment="e", payload={"run": "16/1"}, description="")


@pytest.mark.slow
@pytest.mark.parametrize("fault", list(Fault), ids=lambda fault: fault.name)
@pytest.mark.parametrize("name", WRITES)
def test_a_write_is_made_exactly_once_whatever_goes_wrong_once(
    server: GitHubServer, github: GitHub, name: str, fault: Fault
) -> None:
    operation, write, made, expected = WRITES[name]
    server.faults.plan(fault, operation)

    write(github, server)

    assert server.faults.happened == [(operation, fault)]
    assert made(server) == expected
    if fault.done and name in ("create issue", "write body", "comment", "create deployment", "create status"):
        assert [one.fault for one in server.exchanges[1:] if one.operation == operation] == [fault]  # never sent again


@pytest.mark.parametrize("name", ["create issue", "comment", "create deployment", "create status"])
def test_after_one_lost_answer_it_is_looked_for_before_every_other_try(
    server: GitHubServer, github: GitHub, name: str
) -> None:
    operation, write, made, expected = WRITES[name]
    server.faults.plan(Fault.DROPPED, operation)
    server.faults.plan(Fault.SECONDARY, operation)
    server.faults.plan(Fault.LATE_ERROR, operation)

    write(github, server)

    assert made(server) == expected


READS: dict[str, Callable[[GitHub], Any]] = {
    "issues/get": lambda github: github.get_issue(1),
    "graphql History": lambda github: github.read_history(1),
    "repos/list-deployments": lambda github: github.list_deployments(9),
}


@pytest.mark.slow
@pytest.mark.parametrize("fault", list(Fault), ids=lambda fault: fault.name)
def test_a_read_goes_on_until_there_is_an_answer(server: GitHubServer, github: GitHub, fault: Fault) -> None:
    for operation, read in READS.items():
        server.faults.plan(fault, operation, times=MAX_TRIES - 1)
        assert read(github), operation


@pytest.mark.slow
@pytest.mark.parametrize("fault", [Fault.SERVER_ERROR, Fault.DROPPED, Fault.NONSENSE], ids=lambda fault: fault.name)
@pytest.mark.parametrize("operation", READS)
def test_read_gives_up_in_time_with_a_message(
    server: GitHubServer, github: GitHub, clock: StandInClock, operation: str, fault: Fault
) -> None:
    server.faults.plan(fault, operation, times=MAX_TRIES)

    with pytest.raises(Unreachable) as result:
        READS[operation](github)
    assert str(result.value).startswith("GitHub can't be reached: ")
    assert clock.waits == [1, 2, 4, 8]


@pytest.mark.parametrize(
    ("fault", "waits"), [(Fault.SECONDARY, [7, 7]), (Fault.SECONDARY_SILENT, [60, 120]), (Fault.PRIMARY, [121, 121])]
)
def test_a_rate_limit_is_waited_out_as_it_asks(
    server: GitHubServer, github: GitHub, clock: StandInClock, fault: Fault, waits: list[int]
) -> None:
    server.faults.status = 429 if fault is Fault.SECONDARY else 403
    server.faults.plan(fault, "issues/get", times=2)

    github.get_issue(1)
    assert [round(wait) for wait in clock.waits] == waits


TOO_QUICKLY = {"message": "was submitted too quickly"}
INVALID = {"resource": "IssueComment", "code": "unprocessable", "field": "data", **TOO_QUICKLY}


@pytest.mark.parametrize(
    ("status", "answer"), [(403, TOO_QUICKLY), (422, {"message": "Validation Failed", "errors": [INVALID]})]
)
def test_request_submitted_too_quickly_is_retried(
    server: GitHubServer, github: GitHub, clock: StandInClock, status: int, answer: dict[str, object]
) -> None:
    server.faults.status, server.faults.silent = status, answer
    server.faults.plan(Fault.SECONDARY_SILENT, "issues/create-comment")

    github.comment_on_issue(1, "words")
    assert [round(wait) for wait in clock.waits] == [60]


def test_reset_time_follows_githubs_clock(
    server: GitHubServer, github: GitHub, clock: StandInClock, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(clock, "now", lambda: 0.0)
    server.faults.plan(Fault.PRIMARY, "issues/get")

    github.get_issue(1)
    assert [round(wait) for wait in clock.waits] == [121]


def test_a_limit_that_lasts_longer_than_our_patience_ends_at_once(
    server: GitHubServer, github: GitHub, clock: StandInClock
) -> None:
    server.remaining = 0

    with pytest.raises(Unreachable, match="its rate limit lasts until 09:00 UTC"):
        github.read_history(1)
    assert clock.waits == []


def test_waits_for_limits_end_with_our_patience(server: GitHubServer, github: GitHub, clock: StandInClock) -> None:
    server.faults.plan(Fault.SECONDARY_SILENT, "issues/get", times=MAX_TRIES)

    with pytest.raises(Unreachable):
        github.get_issue(1)
    assert clock.waits == [60, 120, 240, 480]
    assert sum(clock.waits) <= MAX_WAIT_SECONDS


def test_a_refusal_is_not_a_rate_limit(server: GitHubServer, clock: StandInClock) -> None:
    server.state.token("ghs_nothing", server.state.bot, {})
    github = InProcess(server, "ghs_nothing").client(clock)

    with pytest.raises(Denied):
        github.get_issue(1)
    assert clock.waits == []


@pytest.mark.parametrize("seed", [*range(5), *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(5, 100))])
def test_nothing_is_made_twice_and_nothing_is_claimed_that_is_not(
    server: GitHubServer, github: GitHub, seed: int
) -> None:
    server.faults.by_chance(seed, 0.35)

    done = []
    for name, (_, write, _, _) in WRITES.items():
        with suppress(GitHubError):
            write(github, server)
            done.append(name)

    assert {name: WRITES[name][2](server) for name in done} == {name: WRITES[name][3] for name in done}
    assert len(server.state.issues) <= 2
    assert len(server.state.issues[0].versions) <= 2
    assert len(server.state.issues[0].comments) <= 1
    assert len(server.state.deployments) <= 2
    assert len(server.state.deployments[0].statuses) <= 1


def test_the_same_seed_fails_alike() -> None:
    def happened() -> list[tuple[str, Fault]]:
        server = GitHubServer()
        server.state.open_issue(server.state.bot, "Deploys", "old")
        server.faults.by_chance(7, 0.5)
        github = InProcess(server).client()
        for number in range(10):
            with suppress(GitHubError):
                github.comment_on_issue(1, f"comment {number}")
                github.get_issue(1)
        return server.faults.happened

    first = happened()
    assert len({fault for _, fault in first}) > 4
    assert first == happened()
