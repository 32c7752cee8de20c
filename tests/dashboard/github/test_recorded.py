"""The client on recorded HTTP: from the stand-in, or from GitHub itself (``tests/dashboard/github/recording.py``)."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from vcr.cassette import Cassette

from sluiceway.dashboard.errors import NotFound
from sluiceway.dashboard.github import AccountKind, GitHub, Role, State, connect
from sluiceway.dashboard.github.models import Comparison
from tests.dashboard.github import recording
from tests.dashboard.github.recording import Target

pytestmark = pytest.mark.vcr
LABEL = "sluiceway-test"
BODY = "<!-- root -->\n- [ ] **one** 3 to create <!-- row -->\n"
TICKED = BODY.replace("[ ]", "[x]")
UNKNOWN = "0" * 40


@pytest.fixture
def target(record_mode: str) -> Iterator[Target]:
    with recording.target(record_mode, os.environ) as target:
        yield target


@pytest.fixture
def vcr_config(target: Target) -> dict[str, object]:
    return recording.vcr_settings(target)


@pytest.fixture
def github(target: Target, vcr: Cassette, vcr_cassette_dir: str) -> Iterator[GitHub]:
    found = connect(target.environment, pacing=0 if target.what == recording.STANDIN else 0.25)
    yield found
    if vcr.dirty:  # whatever the mode: something was recorded
        recording.note(Path(vcr_cassette_dir), target)


def test_a_repository_tells_what_it_is_and_who_may_what(github: GitHub) -> None:
    viewer = github.get_viewer()

    assert github.get_repository().default_branch
    permission = github.get_permission(viewer.login)
    assert permission is None if viewer.kind is AccountKind.BOT else permission.role >= Role.WRITE


def test_what_has_not_changed_is_not_sent_again(github: GitHub, vcr: Cassette) -> None:
    issue = github.create_issue(title="Sluiceway's test", body=BODY, labels=[])
    assert [github.get_issue(issue.number), github.get_issue(issue.number)] == [issue, issue]
    closed = github.update_issue(issue.number, state="closed")
    assert github.get_issue(issue.number) == closed

    assert [answer["status"]["code"] for answer in vcr.responses] == [200, 201, 200, 304, 200, 200]


@pytest.mark.slow
def test_an_issue_lives(github: GitHub) -> None:
    assert github.ensure_label(LABEL, color="0e8a16", description="Made by a test") is None
    issue = github.create_issue(title="Sluiceway's test", body=BODY, labels=[LABEL])
    bot = github.get_viewer()
    found = github.list_open_issues(bot.login, LABEL)
    assert issue.number in [one.number for one in found]

    written = github.write_body(issue.number, TICKED, base=BODY)
    assert written.body == TICKED
    history = github.read_history(issue.number)
    assert [(edit.editor, edit.body) for edit in history.edits] == [(bot, TICKED), (bot, BODY)]
    assert (history.body, history.complete) == (TICKED, True)

    github.comment_on_issue(issue.number, "Words of run 1/1")
    assert github.pin(written) is None
    closed = github.update_issue(issue.number, state="closed")
    assert closed.closed_at is not None
    ended = github.list_closed_issues(bot.login, LABEL)[:1]
    assert [one.number for one in ended] == [issue.number]


@pytest.mark.slow
def test_a_record_lives(github: GitHub) -> None:
    repository = github.get_repository()
    sha = github.resolve_ref(repository.default_branch)
    payload = {"v": 1, "hash": "abc", "run": "1/1", "drift": False}
    record = github.create_deployment(
        sha=sha, task="sluiceway:test", environment="sluiceway-test", payload=payload, description=""
    )
    assert (record.task, record.payload, record.sha) == ("sluiceway:test", payload, sha)

    for state in (State.QUEUED, State.IN_PROGRESS, State.FAILURE):
        status = github.create_status(record.id, state, description=f"It is {state}", log_url="https://example.com/1")
        assert (status.state, status.log_url) == (state, "https://example.com/1")
    statuses = github.list_statuses(record.id)
    assert [status.state for status in statuses] == [State.FAILURE, State.IN_PROGRESS, State.QUEUED]
    assert github.list_latest_statuses("sluiceway-test", 1) == [(record, statuses[0])]
    assert github.list_deployments(1, task="sluiceway:test") == [record]


def test_commits_are_compared_and_what_is_unknown_is_not_found(github: GitHub) -> None:
    repository = github.get_repository()
    sha = github.resolve_ref(repository.default_branch)

    assert github.compare(sha, sha) == Comparison(frozenset(), ahead=True)
    assert github.compare(UNKNOWN, sha) is github.resolve_ref("no-such-branch") is github.get_run(1, 1) is None
    with pytest.raises(NotFound):
        github.get_issue(10**8)
