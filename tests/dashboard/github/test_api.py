"""The tries of one request, outcome by outcome."""

from contextlib import nullcontext

import pytest

from sluiceway.dashboard.errors import Denied, GitHubError, NotFound, Unreachable
from sluiceway.dashboard.github.api import Api
from sluiceway.dashboard.github.http import NoResponse, Request, Response
from tests.dashboard.github.standin import StandInClock

WRITE = Request("POST", "/repos/octo/shop/deployments", body={"ref": "main"})
DONE = Response(201, {}, {"id": 1})
FOUND = Response(200, {}, {"id": 1})
LOST = NoResponse("the connection failed", sent=True)
NEVER_SENT = NoResponse("the connection failed", sent=False)
LIMITED = Response(403, {"retry-after": "7"}, {"message": "You have exceeded a secondary rate limit."})
BROKEN = Response(502, {}, {"message": "Server Error"})


def api(outcomes: list, clock: StandInClock | None = None) -> Api:
    """Return an API whose transport answers as it is told, one by one."""
    return Api(lambda _request: outcomes.pop(0), clock or StandInClock(), str)


def called(outcomes: list, looks: list, *, always: bool = False) -> tuple[object, int, int]:
    """Return what came of a write, or its error, and how many outcomes and looks were left over."""

    def find() -> object:
        if isinstance(found := looks.pop(0), Exception):
            raise found
        return found

    try:
        result = api(outcomes).call(WRITE, lambda response: response, find, always_find=always)
    except GitHubError as error:
        result = error
    return result, len(outcomes), len(looks)


@pytest.mark.parametrize("unsure", [LOST, BROKEN])
def test_a_write_that_shows_late_is_found_although_the_try_between_was_turned_away(
    unsure: Response | NoResponse,
) -> None:
    assert called([unsure, LIMITED], [None, FOUND]) == (FOUND, 0, 0)
    assert called([unsure, NEVER_SENT, DONE], [None, None]) == (DONE, 0, 0)


@pytest.mark.parametrize("sure", [NEVER_SENT, LIMITED])
def test_a_write_that_was_surely_not_made_is_not_looked_for(sure: Response | NoResponse) -> None:
    assert called([sure, DONE], []) == (DONE, 0, 0)
    assert called([sure, DONE], [None], always=True) == (DONE, 0, 0)


def test_refusal_of_a_later_try_is_final() -> None:
    denied, *left = called([LOST, Response(403, {}, {"message": "no"})], [None])

    assert isinstance(denied, Denied)
    assert left == [0, 0]


@pytest.mark.parametrize("found", [FOUND, NotFound("It is gone.")])
def test_after_the_last_try_it_is_looked_for_once_more(found: object) -> None:
    assert called([LOST] * 5, [None] * 4 + [found]) == (found, 0, 0)


@pytest.mark.parametrize(
    ("looks", "known"), [([Unreachable("x")], False), ([None] * 4 + [Unreachable("x")], False), ([None] * 5, True)]
)
def test_outcome_is_unknown_if_it_cannot_be_checked(looks: list[object], known: bool) -> None:
    result, _, left = called([LOST] * 5, looks)

    assert isinstance(result, Unreachable)
    assert str(result).endswith("It is not known whether the request took effect.") == (not known)
    assert left == 0


@pytest.mark.parametrize(
    ("status", "headers", "waits"),
    [
        (403, {"retry-after": "9"}, [9]),
        (403, {"x-ratelimit-remaining": "0", "x-ratelimit-reset": "1772438520"}, [121]),
        (403, {"x-ratelimit-remaining": "0"}, [60]),
        (429, {}, [60]),
        (429, {"retry-after": "soon"}, [60]),
        (429, {"retry-after": "9" * 40}, []),
        (403, {"x-ratelimit-remaining": "17"}, []),
    ],
)
def test_rate_limit_is_recognised_by_its_headers(status: int, headers: dict[str, str], waits: list[float]) -> None:
    clock = StandInClock()
    limited = Response(status, headers, {"message": "Slow down"})

    with nullcontext() if waits else pytest.raises(GitHubError):
        assert api([limited, DONE], clock).call(WRITE, lambda response: response) == DONE

    assert clock.waits == waits


def test_the_lower_of_the_two_limits_is_what_is_left_until_its_hour_is_over() -> None:
    clock = StandInClock()
    reset = str(int(clock.now()) + 60)
    limits = [{}, *({"x-ratelimit-remaining": left, "x-ratelimit-reset": reset} for left in ("17", "900"))]
    api = Api(lambda _request: Response(200, limits.pop(0), {"data": {}}), clock, str)
    api.call(Request("GET", "/a"), id)
    assert api.get_rate_limit() is None  # as on a server of one's own
    api.call(Request("GET", "/a"), id)
    api.graphql("query", {}, id)
    assert api.get_rate_limit().remaining == 17
    clock.sleep(61)
    assert api.get_rate_limit() is None
