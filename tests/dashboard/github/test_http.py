"""Conditional requests: what is asked, what is kept, and that no answer is older than GitHub's."""

import traceback
from collections.abc import Mapping
from typing import Any

import pytest

from sluiceway.dashboard.github import Comment, GitHub, Issue, remembering
from sluiceway.dashboard.github.http import Answer, NoAnswer, Request
from sluiceway.dashboard.github.remembering import Remembering
from tests.dashboard.github.conftest import connected
from tests.dashboard.github.standin import Fault, GitHubServer, StandInTime

ONE, OTHER = Request("GET", "/repos/octo/shop/issues/1"), Request("GET", "/repos/octo/shop/issues/2")
LINK = '<https://api.github.com/repositories/1/issues?page=2>; rel="next"'
SAME = Answer(304, {"x-ratelimit-remaining": "17"}, None)


def whole(data: Any, etag: str = 'W/"a"', **headers: str) -> Answer:
    return Answer(200, {"etag": etag, **headers}, data)


class Scripted:
    """A transport that answers as it was told, one by one, and notes with which ETag it was asked."""

    def __init__(self, *outcomes: Answer | NoAnswer) -> None:
        self.outcomes = list(outcomes)
        self.conditions: list[str | None] = []

    def send(self, request: Request) -> Answer | NoAnswer:
        self.conditions.append(request.etag)
        return self.outcomes.pop(0)

    def speaks_of_limit(self, message: str) -> bool:
        return "rate limit" in message


def asked(*outcomes: Answer | NoAnswer, requests: list[Request]) -> tuple[list[Answer | NoAnswer], list[str | None]]:
    """Return what came of the requests, and with which ETags they were sent."""
    transport = Scripted(*outcomes)
    memory = Remembering(transport)
    return [memory.send(request) for request in requests], transport.conditions


def test_a_304_gives_the_answer_before_with_its_link_and_the_headers_of_now() -> None:
    first = whole([{"id": 1}], link=LINK, **{"x-ratelimit-remaining": "18"})

    (_, again), conditions = asked(first, SAME, requests=[ONE, ONE])

    assert again == Answer(200, {"link": LINK, "x-ratelimit-remaining": "17"}, [{"id": 1}])
    assert conditions == [None, 'W/"a"']


def test_a_link_of_a_304_is_the_newer_one() -> None:
    newer = Answer(304, {"link": LINK.replace("2", "3")}, None)

    (_, again), _ = asked(whole([{"id": 1}], link=LINK), newer, requests=[ONE, ONE])

    assert isinstance(again, Answer)
    assert again.headers["link"] == newer.headers["link"]


def test_what_has_changed_takes_the_place_of_what_was_kept() -> None:
    found, conditions = asked(
        whole({"n": 1}), whole({"n": 2}, 'W/"b"'), SAME, Answer(200, {}, {"n": 3}), whole({}), requests=[ONE] * 5
    )

    assert [one.data for one in found if isinstance(one, Answer)] == [{"n": 1}, {"n": 2}, {"n": 2}, {"n": 3}, {}]
    assert conditions == [None, 'W/"a"', 'W/"b"', 'W/"b"', None]


@pytest.mark.parametrize(
    "between",
    [
        NoAnswer("the connection failed", sent=True),
        Answer(502, {"etag": 'W/"b"'}, {"message": "Server Error"}),
        Answer(403, {"etag": 'W/"b"', "retry-after": "7"}, {"message": "You have exceeded a secondary rate limit."}),
        Answer(404, {"etag": 'W/"b"'}, {"message": "Not Found"}),
    ],
)
def test_what_is_no_answer_is_passed_on_and_not_kept(between: Answer | NoAnswer) -> None:
    found, conditions = asked(whole({"n": 1}), between, SAME, requests=[ONE] * 3)

    assert found[1] == between
    assert isinstance(found[2], Answer)
    assert found[2].data == {"n": 1}
    assert conditions == [None, 'W/"a"', 'W/"a"']


@pytest.mark.parametrize("answer", [whole(None), Answer(200, {}, {}), Answer(201, {"etag": 'W/"a"'}, {})])
def test_only_a_whole_answer_with_an_etag_is_kept(answer: Answer) -> None:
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
def test_a_304_that_nobody_asked_for_is_no_answer(request_: Request) -> None:
    (found,), _ = asked(SAME, requests=[request_])

    assert found == NoAnswer("it answers 304 to what was asked without a condition", sent=True)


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


def test_what_a_caller_does_to_an_answer_stays_with_it() -> None:
    transport = Scripted(whole({"n": [1]}), SAME, SAME)
    memory = Remembering(transport)
    for _ in range(3):
        found = memory.send(ONE)
        assert isinstance(found, Answer)
        assert found.data == {"n": [1]}
        found.data["n"].append(2)


def test_memory_is_bounded_by_number_and_what_was_used_last_stays(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(remembering, "MOST", 2)
    third = Request("GET", "/repos/octo/shop/issues/3")

    _, conditions = asked(
        whole({}), whole({}), SAME, whole({}), SAME, whole({}), requests=[ONE, OTHER, ONE, third, ONE, OTHER]
    )

    assert conditions == [None, None, 'W/"a"', None, 'W/"a"', None]


def test_memory_is_bounded_by_size_and_gets_its_room_back(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(remembering, "MOST_CHARACTERS", 100)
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
    for change in (lambda: None, lambda: None, lambda: ada.tick(1, "one"), lambda: github.retitle(1, "Other")):
        change()
        found = github.issue(1)
        assert isinstance(found, Issue)
        bodies.append((found.title, found.body))

    assert bodies == [("Deploys", "- [ ] one\n")] * 2 + [("Deploys", "- [x] one\n"), ("Other", "- [x] one\n")]
    assert statuses(server, "issues/get") == [200, 304, 200, 200]


@pytest.mark.parametrize("known", [99, 100, 101])
def test_no_comment_is_missed_whatever_page_was_full(server: GitHubServer, github: GitHub, known: int) -> None:
    server.state.open_issue(server.state.bot, "Deploys", "old")
    for number in range(known):
        github.comment(1, f"comment {number}")
    counts = []
    for _ in range(2):
        found = github.comments(1)
        assert isinstance(found, tuple)
        counts.append(len(found))
        assert isinstance(github.comment(1, "one more"), Comment)

    assert counts == [known, known + 1]


@pytest.mark.parametrize("fault", Fault, ids=lambda fault: fault.name)
def test_a_condition_is_asked_again_whatever_goes_wrong(server: GitHubServer, github: GitHub, fault: Fault) -> None:
    server.state.open_issue(server.state.bot, "Deploys", "old")
    before = github.issue(1)
    server.faults.plan(fault, "issues/get")

    assert github.issue(1) == before
    assert github.issue(1) == before
    assert statuses(server, "issues/get")[-1] == 304


def test_a_304_that_was_not_asked_for_is_asked_again(
    server: GitHubServer, github: GitHub, waiting: StandInTime
) -> None:
    server.state.open_issue(server.state.bot, "Deploys", "old")
    server.faults.plan(Fault.UNASKED, "issues/get")

    assert isinstance(github.issue(1), Issue)
    assert statuses(server, "issues/get") == [304, 200]
    assert waiting.waits == [1]


SECRET = "ghs_SeCrEt0123456789"  # noqa: S105  # it opens nothing


def test_memory_holds_no_token_and_shows_nothing(server: GitHubServer, waiting: StandInTime) -> None:
    server.state.token(SECRET, server.state.bot)
    server.state.open_issue(server.state.bot, "Deploys", "hush")
    github = connected(server, waiting, INPUT_TOKEN=SECRET)
    github.issue(1)
    memory = github._caller._transport

    assert isinstance(memory, Remembering)
    assert len(memory._kept) == 1
    kept = [(address, one.etag, one.link, one.text) for address, one in memory._kept.items()]
    assert "hush" in str(kept)
    assert SECRET not in str(kept)
    shown = repr(memory) + repr(memory._kept) + repr(github._caller) + repr(vars(memory))
    assert [word for word in ("hush", "Deploys", 'W/"', SECRET) if word in shown] == []


def test_no_traceback_shows_what_is_kept(
    server: GitHubServer, waiting: StandInTime, monkeypatch: pytest.MonkeyPatch
) -> None:
    server.state.open_issue(server.state.bot, "Deploys", "hush")
    github = connected(server, waiting)
    github.issue(1)

    def broken(*_: object) -> None:
        raise ZeroDivisionError

    monkeypatch.setattr("sluiceway.dashboard.github.transport.PyGithubTransport.send", broken)
    with pytest.raises(ZeroDivisionError) as raised:
        github.issue(1)

    shown = "".join(traceback.TracebackException.from_exception(raised.value, capture_locals=True).format())
    assert "remembering.py" in shown
    assert [word for word in ("hush", 'W/"') if word in shown] == []
