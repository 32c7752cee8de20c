"""Deployment records through the client, on the stand-in."""

from copy import copy

import pytest

from sluiceway.dashboard.errors import Invalid, NotFound
from sluiceway.dashboard.github import AccountKind, Actor, Deployment, GitHub, State
from tests.dashboard.github.standin import Fault, GitHubServer
from tests.dashboard.github.standin.state import Status as HeldStatus

PAYLOAD = {"v": 1, "hash": "abc", "ticker": "ada", "run": "17/1", "drift": False}


def made(github: GitHub, server: GitHubServer, task: str = "sluiceway:web", environment: str = "prod") -> Deployment:
    sha = server.state.branches["main"]
    return github.create_deployment(sha=sha, task=task, environment=environment, payload=PAYLOAD, description="x" * 200)


def test_a_record_is_made_of_what_is_given(server: GitHubServer, github: GitHub) -> None:
    record = made(github, server)

    assert (record.task, record.sha, record.payload) == ("sluiceway:web", server.state.branches["main"], PAYLOAD)
    (held,) = server.state.deployments
    assert (held.environment, held.description) == ("prod", "x" * 140)
    assert record.creator == Actor("github-actions[bot]", AccountKind.BOT)
    assert github.get_deployment(record.id) == record


def test_a_record_merges_nothing_and_waits_for_no_check(server: GitHubServer, github: GitHub) -> None:
    sha = server.state.branches["main"]
    server.state.push(["later"])
    server.state.checks_fail = True

    record = github.create_deployment(sha=sha, task="t", environment="e", payload=PAYLOAD, description="")

    assert record.sha == sha


def test_a_record_of_no_commit_is_refused(github: GitHub) -> None:
    with pytest.raises(Invalid, match="No ref found for"):
        github.create_deployment(sha="0" * 40, task="t", environment="e", payload=PAYLOAD, description="")


@pytest.mark.slow
def test_records_are_listed_by_task_environment_and_commit_newest_first(server: GitHubServer, github: GitHub) -> None:
    one, other = made(github, server), made(github, server, environment="stage")
    two = made(github, server)
    server.state.push(["later"])
    three = made(github, server, task="sluiceway:db")

    assert github.list_deployments(200, task="sluiceway:web") == [two, other, one]
    assert github.list_deployments(200, task="sluiceway:web", environment="prod") == [two, one]
    assert github.list_deployments(200, sha=three.sha) == [three]
    assert github.list_deployments(1) == [three]


def test_more_than_a_page_of_records_is_read_whole(server: GitHubServer, github: GitHub) -> None:
    for _ in range(120):
        server.state.deployments.append(_copied(server, github))

    found = github.list_deployments(200, task="sluiceway:web")
    records = github.list_latest_statuses("prod", 1000)

    assert len(found) == len(records) == 121
    assert [one for one, _ in records] == found


def _copied(server: GitHubServer, github: GitHub) -> object:
    if not server.state.deployments:
        made(github, server)
    copied = copy(server.state.deployments[0])
    copied.id, copied.statuses = server.state.next_id(), []
    return copied


def test_a_status_leaves_other_records_as_they_are(server: GitHubServer, github: GitHub) -> None:
    first, second = made(github, server), made(github, server)
    github.create_status(first.id, State.SUCCESS, "")
    status = github.create_status(second.id, State.SUCCESS, description="y" * 200, log_url="https://a.invalid/1")

    assert (status.state, status.description, status.log_url) == (State.SUCCESS, "y" * 139 + "…", "https://a.invalid/1")
    assert states(github, first) == [State.SUCCESS]
    assert states(github, second) == [State.SUCCESS]


def states(github: GitHub, record: Deployment) -> list[State]:
    found = github.list_statuses(record.id)
    return [status.state for status in found]


def test_statuses_come_newest_first(server: GitHubServer, github: GitHub) -> None:
    record = made(github, server)
    for state in (State.QUEUED, State.IN_PROGRESS, State.FAILURE):
        github.create_status(record.id, state, "")

    assert states(github, record) == [State.FAILURE, State.IN_PROGRESS, State.QUEUED]


@pytest.mark.parametrize("fault", [Fault.LOST, Fault.LATE_ERROR])
def test_a_status_whose_answer_was_lost_does_not_come_after_a_newer_one(
    server: GitHubServer, github: GitHub, fault: Fault
) -> None:
    record, state = made(github, server), server.state
    newer = HeldStatus(state.next_id(), "in_progress", "", "", "", state.bot, state.clock.at)
    server.faults.plan(fault, "repos/create-deployment-status")
    server.faults.before("repos/list-deployment-statuses", lambda: state.deployments[0].statuses.append(newer))

    status = github.create_status(record.id, State.QUEUED, description="behind")

    assert (status.state, status.description) == (State.QUEUED, "behind")
    assert states(github, record) == [State.IN_PROGRESS, State.QUEUED]


def test_records_come_with_their_newest_status(server: GitHubServer, github: GitHub) -> None:
    bare, ended = made(github, server), made(github, server, environment="stage")
    github.create_status(ended.id, State.QUEUED, "")
    newest = github.create_status(ended.id, State.ERROR, description="moved", log_url="https://a.invalid/2")

    assert github.list_latest_statuses("prod", 9) == [(bare, None)]
    assert github.list_latest_statuses("stage", 9) == [(ended, newest)]


@pytest.mark.parametrize("state", list(State))
def test_a_record_waits_for_its_result_until_there_is_one(state: State) -> None:
    ended = {State.SUCCESS, State.FAILURE, State.ERROR, State.INACTIVE}

    assert state.is_open == (state not in ended)


def test_a_record_that_is_not_there_is_not_found(github: GitHub) -> None:
    assert github.get_deployment(5) is None
    with pytest.raises(NotFound):
        github.list_statuses(5)
    with pytest.raises(NotFound):
        github.create_status(5, State.QUEUED, "")


def test_deleted_creator_is_ghost(server: GitHubServer, github: GitHub) -> None:
    record = made(github, server)
    server.state.deployments[0].creator = server.state.account("ada")
    server.delete_account("ada")

    again, ((listed, _),) = github.get_deployment(record.id), github.list_latest_statuses("prod", 9)

    assert again.creator == listed.creator == Actor("ghost", AccountKind.DELETED)
