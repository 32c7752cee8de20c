"""Sends requests to GitHub's API, with retries, rate limits and pagination.

A read is retried as long as a response may still come. A write is simply sent again only if it
certainly had no effect, because it never arrived or hit a rate limit. If its response was lost,
the caller's ``find_result`` first checks whether GitHub performed it.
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

T = TypeVar("T")

MAX_TRIES = 5
MAX_WAIT_SECONDS = 900.0
"""How long one call may wait in total. A rate limit that lasts longer fails the call."""
SECONDARY_LIMIT_SECONDS = 60.0
"""The wait that GitHub advises after a secondary rate limit that gives no time. It doubles."""
PAGE_SIZE = 100
"""The largest page that GitHub sends."""
MAX_MESSAGE_LENGTH = 200
PERMISSIONS_ADVICE = " `sluiceway check` says what the job's `permissions` lack."

_SECONDS_PER_YEAR = 3.2e7
"""Caps the times in headers, so that they always fit into a ``datetime``."""
_RATE_LIMIT_TYPES = {"RATE_LIMIT", "RATE_LIMITED"}
_RATE_LIMIT_MESSAGE = re.compile(
    "rate limit|submitted too quickly|request again later|before you try again", re.IGNORECASE
)
_MISSING_PERMISSION_MESSAGE = "Resource not accessible by integration"
_GRAPHQL_ERRORS = {"NOT_FOUND": NotFound, "FORBIDDEN": Denied, "INSUFFICIENT_SCOPES": Denied}


class Clock:
    """The system clock. Tests replace it with one that does not wait."""

    def now(self) -> float:
        return time.time()

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    def jitter(self, seconds: float) -> float:
        """Lengthen a wait by up to half, so that jobs which failed together retry separately."""
        return seconds * random.uniform(1, 1.5)  # noqa: S311 - it only spreads requests


@dataclass(frozen=True, slots=True)
class RateLimit:
    """How many requests remain until a rate limit resets."""

    remaining: int
    resets_at: datetime


@dataclass(frozen=True, slots=True)
class _Retry:
    """The decision to send a request again after ``wait`` seconds."""

    reason: str
    wait: float
    may_be_done: bool
    """True if GitHub may have performed the request although it failed."""


class Api:
    """Sends a request until GitHub responds. Raises ``GitHubError`` if it refuses or never does."""

    def __init__(
        self, transport: Transport, clock: Clock, mask_token: Callable[[str], str]
    ) -> None:
        self._send = EtagCache(transport)
        self._clock = clock
        self._mask_token = mask_token
        self._rate_limits: dict[str, RateLimit] = {}

    def call(
        self,
        request: Request,
        parse: Callable[[Response], T],
        find_result: Callable[[], T | None] | None = None,
        *,
        always_find: bool = False,
    ) -> T:
        """Send a request and parse its response. An unreadable response raises ``Unreachable``.

        ``find_result`` looks up the result of a write that must not be performed twice. Once a try
        may have been performed, it is called after every failed try. With ``always_find``, it is
        called from the first failed try on.
        """
        total_wait = 0.0
        may_be_done = always_find
        for attempt in range(MAX_TRIES):
            outcome = self._classify(request, self._send(request), attempt)
            if isinstance(outcome, Response):
                return _parse_response(request, outcome, parse)

            total_wait += outcome.wait
            may_be_done = may_be_done or outcome.may_be_done
            failure = f"GitHub can't be reached: {outcome.reason} ({request.name})."
            is_last_try = attempt == MAX_TRIES - 1 or total_wait > MAX_WAIT_SECONDS
            if not is_last_try:
                self._clock.sleep(outcome.wait)

            if find_result and may_be_done:
                try:
                    result = find_result()
                except Unreachable:
                    raise Unreachable(
                        f"{failure} It is not known whether the request took effect."
                    ) from None
                if result is not None:
                    return result
            if is_last_try:
                break
        raise Unreachable(failure)

    def graphql(self, query: str, variables: Mapping[str, Any], parse: Callable[[Any], T]) -> T:
        """Send a query and parse its ``data``. All of our queries and mutations are idempotent."""
        request = Request("POST", None, body={"query": query, "variables": dict(variables)})
        return self.call(request, lambda response: parse(response.data["data"]))

    def paginate(
        self, request: Request, parse: Callable[[Any], T], limit: int | None = None
    ) -> list[T]:
        """Return the items of all pages, up to ``limit``. An item on two pages appears once."""

        def parse_page(response: Response) -> tuple[dict[int, T], dict[str, str] | None]:
            page = {int(item["id"]): parse(item) for item in require_list(response.data)}
            return page, _find_next_page(response.headers.get("link", ""))

        items: dict[int, T] = {}
        parameters: Mapping[str, str | int] | None = {
            **request.parameters,
            "per_page": min(limit or PAGE_SIZE, PAGE_SIZE),
        }
        while parameters is not None and (limit is None or len(items) < limit):
            page_request = Request(request.verb, request.path, parameters)
            page, parameters = self.call(page_request, parse_page)
            # Without this check, links that lead in a circle would be followed forever.
            if page.keys() <= items.keys():
                break
            items |= page
        return list(items.values())[:limit]

    def pause(self, attempt: int) -> None:
        """Wait a little over ``2 ** attempt`` seconds."""
        self._clock.sleep(self._clock.jitter(2.0**attempt))

    def get_rate_limit(self) -> RateLimit | None:
        """Return the tighter of the last reported limits. REST and GraphQL count separately."""
        now = self._clock.now()
        active = [rate for rate in self._rate_limits.values() if rate.resets_at.timestamp() > now]
        return min(active, key=lambda rate: rate.remaining, default=None)

    def _classify(
        self, request: Request, response: Response | NoResponse, attempt: int
    ) -> Response | _Retry:
        """Return a successful response, or the decision to retry. Raise if a refusal is final."""
        backoff = self._clock.jitter(2.0**attempt)
        if isinstance(response, NoResponse):
            return _Retry(response.reason, backoff, may_be_done=response.sent)

        self._record_rate_limit(request, response.headers)
        if _is_rate_limited(response):
            wait = self._get_rate_limit_wait(response.headers, attempt)
            until = datetime.fromtimestamp(self._clock.now() + min(wait, _SECONDS_PER_YEAR), UTC)
            return _Retry(f"its rate limit lasts until {until:%H:%M} UTC", wait, may_be_done=False)
        if response.status >= HTTPStatus.INTERNAL_SERVER_ERROR:
            return _Retry(f"it responds with {response.status}", backoff, may_be_done=True)
        if response.status >= HTTPStatus.MULTIPLE_CHOICES:
            raise self._to_error(request, response)
        if request.is_graphql:
            return self._classify_graphql(request, response, backoff)
        return response

    def _classify_graphql(
        self, request: Request, response: Response, backoff: float
    ) -> Response | _Retry:
        """Check the body of a response, because GraphQL reports its errors with status 200."""
        errors = _get_errors(response)
        has_data = isinstance(response.data, dict) and isinstance(response.data.get("data"), dict)
        if has_data and not errors:
            return response

        if errors and (errors[0].get("type") or any("extensions" in error for error in errors)):
            error_class = _GRAPHQL_ERRORS.get(str(errors[0].get("type")), Invalid)
            raise error_class(
                f"GitHub refused the request: {self._quote_message(request, errors[0])}"
            )

        # An error without a type is a temporary problem on GitHub's side.
        return _Retry("GraphQL reports an internal error", backoff, may_be_done=True)

    def _record_rate_limit(self, request: Request, headers: Mapping[str, str]) -> None:
        remaining = _get_number(headers, "x-ratelimit-remaining")
        reset = _get_number(headers, "x-ratelimit-reset")
        if remaining is None or reset is None:
            return
        resets_at = datetime.fromtimestamp(min(reset, self._clock.now() + _SECONDS_PER_YEAR), UTC)
        api_name = "graphql" if request.is_graphql else "rest"
        self._rate_limits[api_name] = RateLimit(int(remaining), resets_at)

    def _get_rate_limit_wait(self, headers: Mapping[str, str], attempt: int) -> float:
        retry_after = _get_number(headers, "retry-after")
        if retry_after is not None:
            return self._clock.jitter(retry_after)

        reset = _get_number(headers, "x-ratelimit-reset")
        if headers.get("x-ratelimit-remaining") != "0" or reset is None:
            return self._clock.jitter(SECONDARY_LIMIT_SECONDS * 2**attempt)

        # The reset time refers to GitHub's clock, and ours may be wrong.
        try:
            now = parsedate_to_datetime(headers["date"]).timestamp()
        except (KeyError, ValueError):
            now = self._clock.now()
        return max(0.0, reset - now) + self._clock.jitter(1)

    def _to_error(self, request: Request, response: Response) -> GitHubError:
        message = self._quote_message(request, response.data)
        if response.status in {HTTPStatus.NOT_FOUND, HTTPStatus.GONE}:
            return NotFound(f"GitHub can't find this, or the token may not see it: {message}")
        if response.status in {HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN}:
            return Denied(f"GitHub doesn't let this token do it: {message}")
        if response.status < HTTPStatus.BAD_REQUEST:
            return Invalid(
                f"GitHub redirects, so the repository was renamed or moved ({request.name})."
            )
        return Invalid(f"GitHub refused the request with {response.status}: {message}")

    def _quote_message(self, request: Request, data: Any) -> str:
        """Return GitHub's message on one short line, without the token, and with our advice."""
        one_line = " ".join(_get_message(data).split())
        message = self._mask_token(one_line)[:MAX_MESSAGE_LENGTH].rstrip(".") or "no message"
        advice = PERMISSIONS_ADVICE if message == _MISSING_PERMISSION_MESSAGE else ""
        return f"{message} ({request.name}).{advice}"


def require_list(value: Any) -> list[Any]:
    """Return a JSON array. Anything else makes the response unreadable, rather than empty."""
    if not isinstance(value, list):
        raise TypeError
    return value


def require_string(value: Any) -> str:
    """Return a JSON string. Anything else makes the response unreadable."""
    if not isinstance(value, str):
        raise TypeError
    return value


def _parse_response(request: Request, response: Response, parse: Callable[[Response], T]) -> T:
    try:
        return parse(response)
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        problem = f"{type(error).__name__} in {request.name}"
    # This is raised outside of the handler, because the original error may quote the response.
    raise Unreachable(f"GitHub's response can't be read ({problem}).")


def _is_rate_limited(response: Response) -> bool:
    if response.status == HTTPStatus.TOO_MANY_REQUESTS:
        return True
    if response.status == HTTPStatus.FORBIDDEN:
        return (
            response.headers.get("x-ratelimit-remaining") == "0"
            or _get_number(response.headers, "retry-after") is not None
            or bool(_RATE_LIMIT_MESSAGE.search(_get_message(response.data)))
        )
    return any(
        error.get("type") in _RATE_LIMIT_TYPES or _RATE_LIMIT_MESSAGE.search(_get_message(error))
        for error in _get_errors(response)
    )


def _get_message(data: Any) -> str:
    if not isinstance(data, dict):
        return ""
    return str(data.get("message") or "")


def _get_errors(response: Response) -> list[dict[str, Any]]:
    errors = response.data.get("errors") if isinstance(response.data, dict) else None
    if not isinstance(errors, list):
        return []
    return [error for error in errors if isinstance(error, dict)]


def _get_number(headers: Mapping[str, str], name: str) -> float | None:
    """Return a numeric header. Only its first digits are read, so that it is always finite."""
    value = headers.get(name, "")
    return float(value[:12]) if value.isdecimal() else None


def _find_next_page(link_header: str) -> dict[str, str] | None:
    """Return the query parameters of the next page, or None on the last page."""
    for link in link_header.split(","):
        url, _, relation = link.partition(";")
        if 'rel="next"' in relation:
            return dict(parse_qsl(urlsplit(url.strip(" <>")).query))
    return None
