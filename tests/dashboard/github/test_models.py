"""Answers that are not as GitHub describes them."""

import json
from collections.abc import Mapping
from typing import Any

import pytest

from sluiceway.dashboard.errors import Denied, GitHubError, Invalid, NoHistory, NotFound, Unreachable
from sluiceway.dashboard.github import AccountKind, Actor, Deployment, GitHub, Role
from sluiceway.dashboard.github.api import Api
from sluiceway.dashboard.github.http import Request, Response
from sluiceway.dashboard.github.models import Comparison, Permission
from tests.dashboard.github.standin import StandInClock

ACCOUNT = {"login": "ada", "type": "User"}
DEPLOYMENT = {
    "id": 5,
    "task": "sluiceway:web",
    "sha": "a" * 40,
    "payload": {"v": 1},
    "creator": ACCOUNT,
    "created_at": "2026-03-02T08:00:00Z",
}
IN_GRAPHQL = {**DEPLOYMENT, "creator": {"__typename": "User", "login": "ada"}, "latestStatus": None}
GHOST = Actor("ghost", AccountKind.DELETED)


def answering(data: Any, status: int = 200, headers: Mapping[str, str] | None = None) -> tuple[GitHub, list[Request]]:
    """Return a client that always gets the same answer, and the requests that it sent."""
    sent: list[Request] = []

    def transport(request: Request) -> Response:
        sent.append(request)
        return Response(status, headers or {}, data)

    return GitHub(Api(transport, StandInClock(), str), "octo/shop"), sent


@pytest.mark.parametrize(
    "data", [None, [], {}, "words", {"number": "x"}, {"data": None}, {"data": {"repository": None}}]
)
def test_malformed_response_is_unreadable_and_never_crashes(data: Any) -> None:
    github, _ = answering(data)

    for call in (
        github.get_repository,
        github.get_viewer,
        lambda: github.get_permission("ada"),
        lambda: github.get_issue(1),
        lambda: github.read_history(1),
        lambda: github.write_body(1, "new", base="old"),
        lambda: github.comment_on_issue(1, "words"),
        lambda: github.create_deployment(sha="a", task="t", environment="e", payload={}, description=""),
        lambda: github.list_latest_statuses("e", 9),
        lambda: github.get_run(1, 1),
    ):
        with pytest.raises(Unreachable):
            call()
    assert github.compare("a", "b") == Comparison(files=None, ahead=None)


@pytest.mark.parametrize("files", [None, {}, "", 0, {"filename": "a.yaml"}, "a.yaml"])
def test_changed_files_are_unknown_if_they_are_not_a_list(files: Any) -> None:
    github, _ = answering({"status": "ahead", "files": files})

    assert github.compare("a", "b") == Comparison(files=None, ahead=True)


@pytest.mark.parametrize("data", [None, {}, ["words"], [{"id": None}], [{"id": 1}]])
def test_malformed_page_is_unreadable(data: Any) -> None:
    with pytest.raises(Unreachable):
        answering(data)[0].list_deployments(9)


def test_pages_that_never_end_end() -> None:
    link = {"link": '<https://api.github.com/repositories/1/deployments?page=2>; rel="next"'}
    github, sent = answering([DEPLOYMENT], headers=link)

    found = github.list_deployments(9)

    assert [one.id for one in found] == [5]
    assert len(sent) == 2


@pytest.mark.parametrize("nodes", [None, {}, [None], [IN_GRAPHQL, None], [IN_GRAPHQL, {}]])
def test_a_list_that_lacks_something_is_unreadable_not_shorter(nodes: Any) -> None:
    page = {"nodes": nodes, "pageInfo": {"hasNextPage": False, "endCursor": None}}
    issue = {"body": "", "author": None, "userContentEdits": page}
    github, _ = answering({"data": {"repository": {"deployments": page, "issue": issue}}})

    with pytest.raises(Unreachable):
        github.list_latest_statuses("e", 9)
    with pytest.raises(NoHistory if nodes is None or None in nodes else Unreachable):
        github.read_history(1)


@pytest.mark.parametrize("missing", sorted(DEPLOYMENT))
def test_a_field_that_is_missing_makes_the_answer_unreadable(missing: str) -> None:
    tree = {name: value for name, value in DEPLOYMENT.items() if name != missing}

    assert answering(DEPLOYMENT)[0].get_deployment(5).id == 5
    with pytest.raises(Unreachable):
        answering(tree)[0].get_deployment(5)


@pytest.mark.parametrize("name", [name for name in DEPLOYMENT if name not in {"payload", "creator", "id"}])
def test_a_field_of_another_kind_makes_the_answer_unreadable(name: str) -> None:
    with pytest.raises(Unreachable):
        answering({**DEPLOYMENT, name: 7})[0].get_deployment(5)


@pytest.mark.parametrize("payload", ['{"v": 1}', json.dumps('{"v": 1}')])
def test_a_payload_of_graphql_is_text_once_or_twice(payload: str) -> None:
    found = Deployment.model_validate({**IN_GRAPHQL, "payload": payload})

    assert found == Deployment.model_validate(DEPLOYMENT)


@pytest.mark.parametrize("payload", [None, "", "words", "[1]", 7, [1], '"words"'])
def test_payload_that_is_not_an_object_is_empty(payload: Any) -> None:
    found = Deployment.model_validate({**DEPLOYMENT, "payload": payload})

    assert found.payload == {}


@pytest.mark.parametrize(
    ("tree", "expected"),
    [
        (None, GHOST),
        ({"login": "ghost", "type": "User"}, GHOST),
        ({"login": "x[bot]", "type": "Bot"}, Actor("x[bot]", AccountKind.BOT)),
        ({"login": "x", "__typename": "Bot"}, Actor("x[bot]", AccountKind.BOT)),
        ({"login": "x", "__typename": "Mannequin"}, Actor("x", AccountKind.OTHER)),
        ({"login": "x", "type": "something new"}, Actor("x", AccountKind.OTHER)),
    ],
)
def test_other_account_types_are_never_read_as_users(tree: dict[str, str] | None, expected: Actor) -> None:
    assert Actor.parse(tree) == expected


@pytest.mark.parametrize(
    ("user", "name", "role"),
    [
        ({**ACCOUNT, "permissions": {"pull": True, "push": True, "admin": False}}, "deployer", Role.WRITE),
        ({**ACCOUNT, "permissions": {"pull": False, "push": False, "admin": False}}, "admin", Role.NONE),
        ({**ACCOUNT, "permissions": {"something new": True}}, "something new", Role.NONE),
        (ACCOUNT, "maintain", Role.MAINTAIN),
        (ACCOUNT, "deployer", Role.NONE),
        (None, "write", Role.WRITE),
    ],
)
def test_flags_say_more_than_a_name(user: dict[str, Any] | None, name: str, role: Role) -> None:
    found = Permission.model_validate({"permission": "admin", "role_name": name, "user": user})

    assert found.role is role


@pytest.mark.parametrize(
    ("errors", "kind"),
    [
        ([{"type": "NOT_FOUND", "message": "gone"}], NotFound),
        ([{"type": "FORBIDDEN", "message": "no"}], Denied),
        ([{"type": "INSUFFICIENT_SCOPES", "message": "no"}], Denied),
        ([{"type": "UNPROCESSABLE", "message": "no"}], Invalid),
        ([{"type": "SOMETHING_NEW", "message": "no"}], Invalid),
        ([{"message": "no such field", "extensions": {"code": "undefinedField"}}], Invalid),
        ([{"message": "Something went wrong while executing your query."}], Unreachable),
        ([{"type": "RATE_LIMITED", "message": "API rate limit exceeded"}], Unreachable),
        ([{"type": "RATE_LIMIT", "message": "API rate limit already exceeded"}], Unreachable),
        ([{"message": "You have exceeded a secondary rate limit."}], Unreachable),
    ],
)
def test_the_errors_of_graphql_have_their_kinds_even_beside_data(errors: list[dict[str, Any]], kind: type) -> None:
    github, _ = answering({"data": {"viewer": {"login": "ada"}}, "errors": errors})

    with pytest.raises(kind):
        github.get_viewer()


@pytest.mark.parametrize(
    ("status", "kind"), [(401, Denied), (403, Denied), (404, NotFound), (410, NotFound), (409, Invalid)]
)
def test_a_refusal_is_asked_once(status: int, kind: type) -> None:
    github, sent = answering({"message": "no\n::error::x"}, status)

    with pytest.raises(kind) as result:
        github.get_issue(1)

    assert "\n" not in str(result.value)
    assert len(sent) == 1


@pytest.mark.parametrize("status", [302, 307, 308])
def test_a_redirect_says_that_the_repository_has_moved(status: int) -> None:
    github, sent = answering({"message": "Moved"}, status)

    with pytest.raises(GitHubError, match="renamed or moved"):
        github.create_deployment(sha="a", task="t", environment="e", payload={}, description="")
    assert len(sent) == 1
