"""Conditional requests: what is asked, what is kept, and that no answer is older than GitHub's."""

import traceback
from collections.abc import Mapping
from typing import Any

import pytest

from sluiceway.dashboard.github import (
    GitHub,
    http,
)
from sluiceway.dashboard.github.http import EtagCache, NoResponse, Request, Response
from tests.dashboard.github.standin import Fault, GitHubServer, InProcess, StandInClock

ONE, OTHER = Request("GET", "/repos/octo/shop/issues/1"), Request("GET", "/repos/octo/shop/issues/2")
LINK = '<https://api.github.com/repositories/1/issues?page=2>; rel="next"'
SAME = Response(304, {"x-ratelimit-remaining": "17"}, None)


def whole(data: Any, etag: str = 'W/"a"', **headers: str) -> Response:
    return Response(200, {"etag": etag, **headers}, data)


class Scripted:
    """A transport that answers as it was told, one by one, and notes with which ETag it was asked."""

    def __init__(self, *outcomes: Response | NoResponse) -> None:
        self.outcomes = list(outcomes)
        self.conditions: list[str | None] = []

    def __call__(self, request: Request) -> Response | NoResponse:
        self.conditions.append(request.etag)
        return self.outcomes.pop(0)


def asked(
    *outcomes: Response | NoResponse, requests: list[Request]
) -> tuple[list[Response | NoResponse], list[str | None]]:
    """Return what came of the requests, and with which ETags they were sent."""
    transport = Scripted(*outcomes)
    memory = EtagCache(transport)
    return [memory(request) for request in requests], transport.conditions


def test_a_304_gives_the_answer_before_with_its_link_and_the_headers_of_now() -> None:
    first = whole([{"id": 1}], link=LINK, **{"x-ratelimit-remaining": "18"})

    (_, again), conditions = asked(first, SAME, requests=[ONE, ONE])

    assert again == Response(200, {"link": LINK, "x-ratelimit-remaining": "17"}, [{"id": 1}])
    assert conditions == [None, 'W/"a"']


def test_a_link_of_a_304_is_the_newer_one() -> None:
    newer = Response(304, {"link": LINK.replace("2", "3")}, None)

    (_, again), _ = asked(whole([{"id": 1}], link=LINK), newer, requests=[ONE, ONE])

    assert isinstance(again, Response)
    assert again.headers["link"] == newer.headers["link"]


def test_changed_response_replaces_the_cached_one() -> None:
    found, conditions = asked(
        whole({"n": 1}), whole({"n": 2}, 'W/"b"'), SAME, Response(200, {}, {"n": 3}), whole({}), requests=[ONE] * 5
    )

    assert [one.data for one in found if isinstance(one, Response)] == [{"n": 1}, {"n": 2}, {"n": 2}, {"n": 3}, {}]
    assert conditions == [None, 'W/"a"', 'W/"b"', 'W/"b"', None]


@pytest.mark.parametrize(
    "between",
    [
        NoResponse("the connection failed", sent=True),
        Response(502, {"etag": 'W/"b"'}, {"message": "Server Error"}),
        Response(403, {"etag": 'W/"b"', "retry-after": "7"}, {"message": "You have exceeded a secondary rate limit."}),
        Response(404, {"etag": 'W/"b"'}, {"message": "Not Found"}),
    ],
)
def test_missing_response_is_passed_on_and_not_cached(between: Response | NoResponse) -> None:
    found, conditions = asked(whole({"n": 1}), between, SAME, requests=[ONE] * 3)

    assert found[1] == between
    assert isinstance(found[2], Response)
    assert found[2].data == {"n": 1}
    assert conditions == [None, 'W/"a"', 'W/"a"']


@pytest.mark.parametrize("answer", [whole(None), Response(200, {}, {}), Response(201, {"etag": 'W/"a"'}, {})])
def test_only_a_whole_answer_with_an_etag_is_kept(answer: Response) -> None:
    _, conditions = asked(answer, whole({}), requests=[ONE, ONE])

    assert conditions == [None, None]


@pytest.mark.parametrize(
    "other",
    [
        OTHER,
        Request("GET", ONE.path, {"per_page": 1}),
        Request("PATCH", ONE.path, body={"title": "T"}),
        Request("POST", None, body={"query": "query Viewer { viewer { login } }"}),
    ],
)
def test_only_the_very_same_read_is_asked_with_its_etag(other: Request) -> None:
    _, conditions = asked(whole({"n": 1}), whole({"n": 2}), SAME, requests=[ONE, other, ONE])

    assert conditions == [None, None, 'W/"a"']


@pytest.mark.parametrize("request_", [ONE, Request("POST", "/repos/octo/shop/issues", body={}), Request("POST", None)])
def test_unrequested_304_counts_as_no_response(request_: Request) -> None:
    (found,), _ = asked(SAME, requests=[request_])

    assert found == NoResponse("it responds with 304 to an unconditional request", sent=True)


@pytest.mark.parametrize(
    ("count", "parameters", "headers", "kept"),
    [
        (2, {"per_page": 2}, {}, False),
        (2, {"per_page": "2", "page": "4"}, {"link": '<https://a.invalid>; rel="prev"'}, False),
        (30, {}, {}, False),
        (1, {"per_page": "many"}, {}, False),
        (2, {"per_page": 2}, {"link": LINK}, True),
        (1, {"per_page": 2}, {}, True),
        (29, {}, {}, True),
    ],
)
def test_a_full_last_page_is_not_kept_since_one_may_follow_it_unseen(
    count: int, parameters: Mapping[str, str | int], headers: Mapping[str, str], kept: bool
) -> None:
    request = Request("GET", "/repos/octo/shop/issues", parameters)
    page = whole([{"id": number} for number in range(count)], **headers)

    _, conditions = asked(page, whole([]), requests=[request, request])

    assert (conditions[1] is not None) == kept


def test_mutating_a_response_does_not_change_the_cache() -> None:
    transport = Scripted(whole({"n": [1]}), SAME, SAME)
    memory = EtagCache(transport)
    for _ in range(3):
        found = memory(ONE)
        assert isinstance(found, Response)
        assert found.data == {"n": [1]}
        found.data["n"].append(2)


def test_cache_is_bounded_by_size_and_evicts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(http, "MAX_CACHE_SIZE", 100)
    large, small = whole({"body": "x" * 60}), whole({"body": "x"})

    _, conditions = asked(large, large, small, SAME, small, requests=[ONE, OTHER, OTHER, OTHER, ONE])
    assert conditions == [None, None, 'W/"a"', 'W/"a"', None]
    _, conditions = asked(*[large] * 5, SAME, requests=[ONE] * 6)
    assert conditions == [None] + ['W/"a"'] * 5
    _, conditions = asked(whole({"body": "x" * 200}), small, SAME, requests=[ONE] * 3)
    assert conditions == [None, None, 'W/"a"']


def statuses(server: GitHubServer, operation: str) -> list[int]:
    return [exchange.status for exchange in server.exchanges if exchange.operation == operation]


def test_an_edit_of_anyone_is_seen_at_once(server: GitHubServer, github: GitHub) -> None:
    server.state.open_issue(server.state.bot, "Deploys", "- [ ] one\n")
    ada = server.person("ada")
    bodies = []
    for change in (
        lambda: None,
        lambda: None,
        lambda: ada.tick(1, "one"),
        lambda: github.update_issue(1, title="Other"),
    ):
        change()
        found = github.get_issue(1)
        bodies.append((found.title, found.body))

    assert bodies == [("Deploys", "- [ ] one\n")] * 2 + [("Deploys", "- [x] one\n"), ("Other", "- [x] one\n")]
    assert statuses(server, "issues/get") == [200, 304, 200, 200]


@pytest.mark.parametrize("known", [2, 3, 4])
def test_no_item_is_missed_whatever_page_was_full(server, github, monkeypatch, known):
    monkeypatch.setattr("sluiceway.dashboard.github.api.PAGE_SIZE", 3)
    for _ in range(known):
        server.state.open_issue(server.state.bot, "Deploys", "old")
    assert len(github.list_open_issues("github-actions[bot]")) == known
    server.state.open_issue(server.state.bot, "Deploys", "new")
    assert len(github.list_open_issues("github-actions[bot]")) == known + 1


@pytest.mark.slow
@pytest.mark.parametrize("fault", Fault, ids=lambda fault: fault.name)
def test_conditional_request_is_retried_after_any_fault(server: GitHubServer, github: GitHub, fault: Fault) -> None:
    server.state.open_issue(server.state.bot, "Deploys", "old")
    before = github.get_issue(1)
    server.faults.plan(fault, "issues/get")

    assert github.get_issue(1) == before
    assert github.get_issue(1) == before
    assert statuses(server, "issues/get")[-1] == 304


def test_unsolicited_304_is_retried(server: GitHubServer, github: GitHub, clock: StandInClock) -> None:
    server.state.open_issue(server.state.bot, "Deploys", "old")
    server.faults.plan(Fault.UNASKED, "issues/get")

    github.get_issue(1)
    assert statuses(server, "issues/get") == [304, 200]
    assert clock.waits == [1]


SECRET = "ghs_SeCrEt0123456789"  # noqa: S105  # it opens nothing


def test_cache_contains_no_token_and_shows_nothing(server: GitHubServer, clock: StandInClock) -> None:
    server.state.token(SECRET, server.state.bot)
    server.state.open_issue(server.state.bot, "Deploys", "hush")
    github = InProcess(server, SECRET).client(clock)
    github.get_issue(1)
    memory = github._api._send

    assert isinstance(memory, EtagCache)
    assert len(memory._entries) == 1
    kept = [(address, one.etag, one.link_header, one.json_text) for address, one in memory._entries.items()]
    assert "hush" in str(kept)
    assert SECRET not in str(kept)
    shown = repr(memory) + repr(memory._entries) + repr(github._api) + repr(vars(memory))
    assert [word for word in ("hush", "Deploys", 'W/"', SECRET) if word in shown] == []


def test_no_traceback_shows_what_is_kept(
    server: GitHubServer, clock: StandInClock, monkeypatch: pytest.MonkeyPatch
) -> None:
    server.state.open_issue(server.state.bot, "Deploys", "hush")
    github = InProcess(server).client(clock)
    github.get_issue(1)

    def broken(*_: object) -> None:
        raise ZeroDivisionError

    monkeypatch.setattr(InProcess, "_send", broken)
    with pytest.raises(ZeroDivisionError) as raised:
        github.get_issue(1)

    shown = "".join(traceback.TracebackException.from_exception(raised.value, capture_locals=True).format())
    assert "http.py" in shown
    assert [word for word in ("hush", 'W/"') if word in shown] == []
