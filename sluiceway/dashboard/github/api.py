"""Calls to GitHub's API, with retries, rate limits and pagination (decision 0105).

A read is retried whenever an answer may still come. A write is retried blindly only where it surely was not made: it
never arrived, or a rate limit turned it away. Where its answer was lost, its result is looked for first.
"""

import random
import re
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from http import HTTPStatus
from typing import Any, TypeVar
from urllib.parse import parse_qsl, urlsplit

from sluiceway.dashboard.errors import Denied, GitHubError, Invalid, NotFound, Unreachable
from sluiceway.dashboard.github.http import EtagCache, NoResponse, Request, Response, Transport
from sluiceway.dashboard.github.models import Allowance, listed

T = TypeVar("T")

TRIES = 5
PATIENCE = 900.0
"""Seconds that one call may wait in all; a rate limit that lasts longer ends it."""
SECONDARY = 60.0
"""Seconds to wait after a secondary rate limit that doesn't say how long (GitHub's own advice), doubled each time."""
PAGE = 100
"""The most items that GitHub puts on a page."""
LONGEST_MESSAGE = 200
PERMISSIONS_ADVICE = " `sluiceway check` says what the job's `permissions` lack."

_A_YEAR = 3.2e7
_LIMIT_TYPES = {"RATE_LIMIT", "RATE_LIMITED"}
_LIMIT_WORDS = re.compile(
    "rate limit|submitted too quickly|request again later|before you try again", re.IGNORECASE
)
_LACKS_PERMISSION = "Resource not accessible by integration"
_GRAPHQL_ERRORS = {"NOT_FOUND": NotFound, "FORBIDDEN": Denied, "INSUFFICIENT_SCOPES": Denied}


class Clock:
    """The machine's clock. Tests hand in one that doesn't wait."""

    def now(self) -> float:
        """Return the seconds since 1970."""
        return time.time()

    def sleep(self, seconds: float) -> None:
        """Wait."""
        time.sleep(seconds)

    def jitter(self, seconds: float) -> float:
        """Return a wait of up to half as long again, so that jobs that were stopped together don't return together."""
        return seconds * random.uniform(1, 1.5)  # noqa: S311  # no secret: it only spreads requests


@dataclass(frozen=True, slots=True)
class _Retry:
    """Why a request is to be sent again, and after how long; ``unsure`` where a write may have been made."""

    why: str
    wait: float
    unsure: bool


class Api:
    """Sends a request until there is an answer. Raises :class:`GitHubError` for a refusal, or after the last try."""

    def __init__(self, transport: Transport, clock: Clock, conceal: Callable[[str], str]) -> None:
        self._send = EtagCache(transport)
        self._clock = clock
        self._conceal = conceal
        self._allowances: dict[bool, Allowance] = {}

    def allowance(self) -> Allowance | None:
        """Return the lower of what REST and GraphQL, which count apart, last said is left; None without a limit."""
        now = self._clock.now()
        current = (one for one in self._allowances.values() if one.until.timestamp() > now)
        return min(current, key=lambda one: one.left, default=None)

    def call(
        self,
        request: Request,
        read: Callable[[Response], T],
        find: Callable[[], T | None] | None = None,
        *,
        always_find: bool = False,
    ) -> T:
        """Return what ``read`` makes of the response. One that it can't read is as good as none.

        ``find`` looks for the result of a write that must not be made twice. It is called after each failed try once
        one of them may have been made, and with ``always_find`` after every failed try.
        """
        waited, unsure = 0.0, always_find
        for number in range(TRIES):
            outcome = self._judge(request, self._send(request), number)
            if isinstance(outcome, Response):
                return _parsed(request, outcome, read)
            waited, unsure = waited + outcome.wait, unsure or outcome.unsure
            failure = f"GitHub can't be reached: {outcome.why} ({request.name})."
            is_last = number == TRIES - 1 or waited > PATIENCE
            if not is_last:
                self._clock.sleep(outcome.wait)
            try:
                if find and unsure and (found := find()) is not None:
                    return found
            except Unreachable:
                raise Unreachable(
                    f"{failure} Whether it was done all the same is not known."
                ) from None
            if is_last:
                break
        raise Unreachable(failure)

    def graphql(self, query: str, variables: Mapping[str, Any], parse: Callable[[Any], T]) -> T:
        """Return what ``parse`` makes of a query's ``data``. Every query and mutation of ours may be sent twice."""
        request = Request("POST", None, body={"query": query, "variables": dict(variables)})
        return self.call(request, lambda response: parse(response.data["data"]))

    def pages(
        self, request: Request, parse: Callable[[Any], T], most: int | None = None
    ) -> list[T]:
        """Return the items of all pages, or the first ``most``. One that moves between pages is given once."""

        def read(response: Response) -> tuple[dict[int, T], dict[str, str] | None]:
            items = {int(item["id"]): parse(item) for item in listed(response.data)}
            return items, _next_page(response.headers.get("link", ""))

        found: dict[int, T] = {}
        parameters: Mapping[str, str | int] | None = {
            **request.parameters,
            "per_page": min(most or PAGE, PAGE),
        }
        while parameters is not None and (most is None or len(found) < most):
            page, parameters = self.call(Request(request.verb, request.path, parameters), read)
            if page.keys() <= found.keys():  # else pages that lead in a circle would never end
                break
            found |= page
        return list(found.values())[:most]

    def pause(self, number: int) -> None:
        """Wait before asking again for what GitHub doesn't show yet; ``number`` counts from 0."""
        self._clock.sleep(self._clock.jitter(2.0**number))

    def _judge(
        self, request: Request, response: Response | NoResponse, number: int
    ) -> Response | _Retry:
        """Return a good response, or when to try again. Raises where GitHub refuses for good."""
        pause = self._clock.jitter(2.0**number)
        if isinstance(response, NoResponse):
            return _Retry(response.why, pause, unsure=response.sent)
        left, reset = (
            _number(response.headers.get(f"x-ratelimit-{name}")) for name in ("remaining", "reset")
        )
        if left is not None and reset is not None:
            until = datetime.fromtimestamp(min(reset, self._clock.now() + _A_YEAR), UTC)
            self._allowances[request.path is None] = Allowance(int(left), until)
        if _is_rate_limit(response):
            wait = self._rate_limit_wait(response.headers, number)
            until = datetime.fromtimestamp(self._clock.now() + min(wait, _A_YEAR), UTC)
            return _Retry(f"its rate limit lasts until {until:%H:%M} UTC", wait, unsure=False)
        if response.status >= HTTPStatus.INTERNAL_SERVER_ERROR:
            return _Retry(f"it answers {response.status}", pause, unsure=True)
        if response.status >= HTTPStatus.MULTIPLE_CHOICES:
            raise self._refusal(request, response)
        if request.path is not None:
            return response
        # GraphQL answers 200 with errors. One without a type is GitHub's own trouble, and passes.
        errors = _errors(response)
        if (
            not errors
            and isinstance(response.data, dict)
            and isinstance(response.data.get("data"), dict)
        ):
            return response
        if errors and (errors[0].get("type") or any("extensions" in error for error in errors)):
            kind = _GRAPHQL_ERRORS.get(str(errors[0].get("type")), Invalid)
            raise kind(f"GitHub refuses: {self._quoted(request, errors[0])}")
        return _Retry("GraphQL answers with an error of its own", pause, unsure=True)

    def _rate_limit_wait(self, headers: Mapping[str, str], number: int) -> float:
        asked, reset = (
            _number(headers.get("retry-after")),
            _number(headers.get("x-ratelimit-reset")),
        )
        if asked is not None:
            return self._clock.jitter(asked)
        if headers.get("x-ratelimit-remaining") != "0" or reset is None:
            return self._clock.jitter(SECONDARY * 2**number)
        try:  # a reset is given by GitHub's clock, and ours may be wrong
            now = parsedate_to_datetime(headers["date"]).timestamp()
        except (KeyError, ValueError):
            now = self._clock.now()
        return max(0.0, reset - now) + self._clock.jitter(1)

    def _refusal(self, request: Request, response: Response) -> GitHubError:
        quoted = self._quoted(request, response.data)
        if response.status in {404, 410}:
            return NotFound(f"GitHub has no such thing, or the token may not see it: {quoted}")
        if response.status in {401, 403}:
            return Denied(f"GitHub doesn't let this token do it: {quoted}")
        if response.status < HTTPStatus.BAD_REQUEST:
            return Invalid(
                f"GitHub redirects, so the repository was renamed or moved ({request.name})."
            )
        return Invalid(f"GitHub refuses with {response.status}: {quoted}")

    def _quoted(self, request: Request, data: Any) -> str:
        """Return GitHub's message on one line, cut and without the token, and what to do about a missing permission."""
        words = (
            self._conceal(" ".join(_message(data).split()))[:LONGEST_MESSAGE].rstrip(".")
            or "without a word"
        )
        advice = PERMISSIONS_ADVICE if words == _LACKS_PERMISSION else ""
        return f"{words} ({request.name}).{advice}"


def _parsed(request: Request, response: Response, read: Callable[[Response], T]) -> T:
    try:
        return read(response)
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        why = f"{type(error).__name__} in {request.name}"
    raise Unreachable(f"GitHub answers something that can't be read ({why}).")


def _is_rate_limit(response: Response) -> bool:
    if response.status == HTTPStatus.TOO_MANY_REQUESTS:
        return True
    if response.status == HTTPStatus.FORBIDDEN:
        headers = response.headers
        by_headers = (
            headers.get("x-ratelimit-remaining") == "0"
            or _number(headers.get("retry-after")) is not None
        )
        return by_headers or bool(_LIMIT_WORDS.search(_message(response.data)))
    return any(
        error.get("type") in _LIMIT_TYPES or _LIMIT_WORDS.search(_message(error))
        for error in _errors(response)
    )


def _message(data: Any) -> str:
    return str(data.get("message") or "") if isinstance(data, dict) else ""


def _errors(response: Response) -> list[dict[str, Any]]:
    errors = response.data.get("errors") if isinstance(response.data, dict) else None
    return (
        [error for error in errors if isinstance(error, dict)] if isinstance(errors, list) else []
    )


def _number(text: str | None) -> float | None:
    return float(text[:12]) if text is not None and text.isdecimal() else None


def _next_page(link: str) -> dict[str, str] | None:
    """Return the parameters of the next page from a ``Link`` header."""
    for part in link.split(","):
        address, _, relation = part.partition(";")
        if 'rel="next"' in relation:
            return dict(parse_qsl(urlsplit(address.strip(" <>")).query))
    return None
