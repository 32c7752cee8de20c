"""The stand-in itself: what it must not let pass, and that it can be relied on."""

import json
import urllib.error
import urllib.request
from collections.abc import Callable
from contextlib import nullcontext

import pytest

from sluiceway.dashboard.errors import Denied, Unreachable
from sluiceway.dashboard.github import GitHub
from tests.dashboard.github.everything import use_everything
from tests.dashboard.github.standin import TOKEN, Fault, GitHubServer, InProcess, StandInClock
from tests.dashboard.github.standin.conforming import Sent, answer_problems
from tests.dashboard.github.standin.state import State

WORKFLOW = {"contents": "read", "issues": "write", "deployments": "write", "actions": "read"}
BODY = "- [ ] one\n- [x] two\n- [ ] two more\n"


def ask(server: GitHubServer, verb: str, path: str, body: object = None, token: str = TOKEN) -> tuple[int, object]:
    data = None if body is None else json.dumps(body).encode()
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    request = urllib.request.Request(f"{server.url}{path}", data, headers, method=verb)  # noqa: S310  # loopback
    try:
        with urllib.request.urlopen(request, timeout=10) as answer:  # noqa: S310
            return answer.status, json.loads(answer.read())
    except urllib.error.HTTPError as error:
        with error:
            return error.code, json.loads(error.read())


@pytest.fixture
def loose() -> GitHubServer:
    """A stand-in that may be asked for what isn't described."""
    server = GitHubServer()
    server.state.open_issue(server.state.bot, "Deploys", BODY)
    return server


@pytest.mark.parametrize(
    ("verb", "path", "body", "violation"),
    [
        ("GET", "/repos/octo/shop/branches", None, "is not in the description"),
        ("GET", "/repos/octo/shop/issues?author=ada", None, "parameter author"),
        ("PATCH", "/repos/octo/shop/issues/1", {"text": "x"}, "text"),
        ("POST", "/graphql", {"query": "query Q { viewer { password } }"}, "Cannot query field 'password'"),
    ],
)
def test_undescribed_request_is_a_violation(
    loose: GitHubServer, verb: str, path: str, body: object, violation: str
) -> None:
    with loose:
        ask(loose, verb, path, body)

    assert violation in " ".join(loose.violations)


def test_an_answer_that_is_not_described_is_a_violation(loose: GitHubServer, monkeypatch: pytest.MonkeyPatch) -> None:
    with loose:
        monkeypatch.setattr(loose._rest.shapes, "issue", lambda issue: {"number": issue.number, "invented": True})
        ask(loose, "GET", "/repos/octo/shop/issues/1")

    assert "invented" in " ".join(loose.violations)


def test_broken_fake_is_a_violation(loose: GitHubServer, monkeypatch: pytest.MonkeyPatch) -> None:
    with loose:
        monkeypatch.delattr(loose.state, "issues")
        with pytest.raises(OSError, match=r"closed|reset|aborted"):
            ask(loose, "GET", "/repos/octo/shop/issues/1")

    assert "AttributeError" in " ".join(loose.violations)


def test_the_permissions_of_a_workflow_are_enough_for_everything(server: GitHubServer, clock: StandInClock) -> None:
    server.person("ada")
    server.state.token("ghs_workflow", server.state.bot, WORKFLOW)
    github = InProcess(server, "ghs_workflow").client(clock)

    use_everything(github, server.state.branches["main"], server.state.start_run().id)

    assert {exchange.status for exchange in server.exchanges} == {200, 201, 404}


NEEDS: dict[str, Callable[[GitHub], object]] = {
    "issues": lambda github: github.get_issue(1),
    "deployments": lambda github: github.list_deployments(9),
    "contents": lambda github: github.compare("main", "main"),
    "actions": lambda github: github.get_run(1, 1),
}


@pytest.mark.parametrize("scope", NEEDS)
def test_each_permission_is_needed(server: GitHubServer, clock: StandInClock, scope: str) -> None:
    server.state.token("ghs_less", server.state.bot, {name: level for name, level in WORKFLOW.items() if name != scope})
    github = InProcess(server, "ghs_less").client(clock)

    server.state.open_issue(server.state.bot, "Deploys", BODY)

    for name, use in NEEDS.items():
        with pytest.raises(Denied) if name == scope else nullcontext():
            use(github)


def test_people_tick_one_box_and_leave_all_else(server: GitHubServer) -> None:
    issue = server.state.open_issue(server.state.bot, "Deploys", BODY)
    ada = server.person("ada")

    ada.tick(1, "one")
    ada.untick(1, "two")

    assert issue.body == "- [x] one\n- [ ] two\n- [ ] two more\n"
    assert [version.editor.login for version in issue.edits] == ["ada", "ada", "github-actions"]
    with pytest.raises(AssertionError, match="2 lines"):
        ada.tick(1, "two")
    with pytest.raises(AssertionError, match="0 lines"):
        ada.untick(1, "three")


def test_the_same_body_is_no_edit_and_one_from_the_form_has_other_line_ends(server: GitHubServer) -> None:
    issue = server.state.open_issue(server.state.bot, "Deploys", BODY)
    ada = server.person("ada")

    ada.edit(1, BODY)
    assert issue.edits == []
    ada.edit(1, BODY, from_form=True)
    assert issue.body == BODY.replace("\n", "\r\n")


def test_a_renamed_label_stays_on_its_issues(server: GitHubServer, github: GitHub) -> None:
    server.state.open_issue(server.state.bot, "Deploys", BODY, ["sluiceway"])
    server.person("ada").rename_label("sluiceway", "deploys")

    issue = github.get_issue(1)
    assert issue.labels == ("deploys",)
    assert github.list_open_issues("github-actions[bot]", "sluiceway") == []


def test_an_hours_budget_is_spent_and_comes_back(server: GitHubServer, github: GitHub) -> None:
    server.state.open_issue(server.state.bot, "Deploys", BODY)
    server.remaining = 2

    assert (github.get_repository().fork, github.get_issue(1).number) == (False, 1)
    with pytest.raises(Unreachable):
        github.get_issue(1)
    server.state.clock.advance(hours=1)
    github.get_issue(1)


def test_unchanged_response_costs_no_quota_and_has_an_etag_per_token(server: GitHubServer) -> None:
    server.state.open_issue(server.state.bot, "Deploys", BODY)
    server.state.token("ghs_other", server.state.bot)
    path = "/repos/octo/shop/issues/1"

    def asked(token: str, condition: str | None) -> tuple[int, str, str, int]:
        reply, _ = server.answer("GET", path, token, None, condition)
        assert reply is not None
        return reply.status, reply.headers["etag"], reply.text, int(reply.headers["x-ratelimit-remaining"])

    status, etag, text, left = asked(TOKEN, None)
    assert (status, etag[:3], left) == (200, 'W/"', 4999)
    assert asked(TOKEN, etag) == (304, etag, "", 4999)
    assert asked("ghs_other", etag)[::2] == (200, text)
    server.person("ada").tick(1, "one")
    assert asked(TOKEN, etag)[0] == 200
    assert server.remaining == 4997


@pytest.mark.parametrize(
    ("sent", "answer", "problem"),
    [
        (Sent("GET", "/repos/octo/shop", {}, None, 'W/"a"'), "", None),
        (Sent("GET", "/repos/octo/shop/issues/1", {}, None, 'W/"a"'), "", None),
        (Sent("GET", "/repos/octo/shop/issues/1", {}, None), "", "without a condition"),
        (Sent("PATCH", "/repos/octo/shop/issues/1", {}, "{}", 'W/"a"'), "", "without a condition"),
        (Sent("GET", "/repos/octo/shop", {}, None, 'W/"a"'), "{}", "with a body"),
    ],
)
def test_304_only_answers_a_conditional_request(sent: Sent, answer: str, problem: str | None) -> None:
    found = answer_problems(sent, 304, answer, closed=True)

    assert found == [] if problem is None else problem in " ".join(found)


def test_faults_wait_their_turn_and_stop(server: GitHubServer, github: GitHub) -> None:
    server.state.open_issue(server.state.bot, "Deploys", BODY)
    server.faults.plan(Fault.SERVER_ERROR, "issues/get", after=1, times=2)
    for _ in range(3):
        github.get_issue(1)

    assert [exchange.status for exchange in server.exchanges] == [200, 502, 502, 304, 304]
    server.faults.by_chance(1, 1.0)
    server.faults.stop()
    github.get_issue(1)


@pytest.mark.slow
def test_the_same_requests_get_the_same_answers() -> None:
    def answers() -> list[object]:
        server = GitHubServer(State("acme/web"))
        server.person("ada")
        github, run = InProcess(server).client(), server.state.start_run()
        return [use_everything(github, server.state.branches["main"], run.id), server.exchanges]

    assert answers() == answers()
