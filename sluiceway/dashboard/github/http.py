"""Defines HTTP requests and responses, and caches reads by their ETag."""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from http import HTTPStatus
from typing import Any
from urllib.parse import urlencode

MAX_CACHE_SIZE = 16 * 1024 * 1024
"""In characters of JSON. The oldest entries are evicted first."""
DEFAULT_PAGE_SIZE = 30
"""GitHub's page size if a request has no ``per_page``."""


@dataclass(frozen=True, slots=True)
class Request:
    """A request to GitHub's API."""

    verb: str
    path: str | None
    """Relative to the address of the REST API. None for GraphQL."""
    parameters: Mapping[str, str | int] = field(default_factory=dict)
    body: Mapping[str, Any] | None = field(default=None, repr=False)
    etag: str | None = field(default=None, repr=False)
    """Makes the request conditional."""

    @property
    def is_graphql(self) -> bool:
        return self.path is None

    @property
    def name(self) -> str:
        """How messages refer to the request."""
        return f"{self.verb} {self.path or '/graphql'}"


@dataclass(frozen=True, slots=True)
class Response:
    """A response with its parsed JSON. Header names are in lower case."""

    status: int
    headers: Mapping[str, str]
    data: Any = field(repr=False)


@dataclass(frozen=True, slots=True)
class NoResponse:
    """The result of a request that got no readable response."""

    reason: str
    sent: bool
    """False only if the request certainly never arrived."""


Transport = Callable[[Request], Response | NoResponse]
"""Sends one request, without retrying."""


@dataclass(frozen=True, slots=True, repr=False)
class _CacheEntry:
    etag: str
    link_header: str
    json_text: str


class EtagCache:
    """A transport that repeats reads with their ETag, since a 304 is exempt from the rate limit.

    No entry ever counts as fresh, because it could hide a tick. Every read is sent to GitHub, and
    the cached response is only used if GitHub confirms it with a 304.
    """

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._entries: dict[str, _CacheEntry] = {}

    def __call__(self, request: Request) -> Response | NoResponse:
        key = _get_cache_key(request)
        entry = self._entries.get(key) if key else None
        response = self._transport(replace(request, etag=entry.etag) if entry else request)
        if isinstance(response, NoResponse):
            return response

        if response.status == HTTPStatus.NOT_MODIFIED:
            if entry is None:
                return NoResponse("it responds with 304 to an unconditional request", sent=True)
            headers = {"link": entry.link_header, **response.headers}
            return Response(HTTPStatus.OK, headers, json.loads(entry.json_text))

        if key and response.status == HTTPStatus.OK:
            self._store(key, request, response)
        return response

    def _store(self, key: str, request: Request, response: Response) -> None:
        self._entries.pop(key, None)

        etag = response.headers.get("etag", "")
        link_header = response.headers.get("link", "")
        # The ETag does not cover the Link header. A full last page keeps its ETag when another page
        # is added, and the cached header would then hide that page.
        is_full_last_page = _is_full_page(request, response) and 'rel="next"' not in link_header
        if etag and response.data is not None and not is_full_last_page:
            self._entries[key] = _CacheEntry(etag, link_header, json.dumps(response.data))

        while sum(len(entry.json_text) for entry in self._entries.values()) > MAX_CACHE_SIZE:
            oldest_key = next(iter(self._entries))
            del self._entries[oldest_key]


def _get_cache_key(request: Request) -> str | None:
    if request.verb != "GET":
        return None
    return f"{request.path}?{urlencode(sorted(request.parameters.items()))}"


def _is_full_page(request: Request, response: Response) -> bool:
    if not isinstance(response.data, list):
        return False
    # The size can come from a Link header. If it is not a number, any page may be full.
    page_size = str(request.parameters.get("per_page", DEFAULT_PAGE_SIZE))
    return not page_size.isdecimal() or len(response.data) >= int(page_size)
