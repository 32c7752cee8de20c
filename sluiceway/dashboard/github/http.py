"""HTTP requests and responses as the client sees them, and the ETag cache that makes a repeated read free."""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from http import HTTPStatus
from typing import Any
from urllib.parse import urlencode

CACHE_CHARACTERS = 16 * 1024 * 1024
"""How much JSON the cache holds; the oldest entries go first."""
ITEMS_A_PAGE = 30
"""GitHub's page size where ``per_page`` is not given."""


@dataclass(frozen=True, slots=True)
class Request:
    """A request. ``path`` is below the API's address, or None for GraphQL. ``etag`` makes it conditional."""

    verb: str
    path: str | None
    parameters: Mapping[str, str | int] = field(default_factory=dict)
    body: Mapping[str, Any] | None = field(default=None, repr=False)
    etag: str | None = field(default=None, repr=False)

    @property
    def name(self) -> str:
        """What it is called in a message."""
        return f"{self.verb} {self.path or '/graphql'}"


@dataclass(frozen=True, slots=True)
class Response:
    """What GitHub answered. Header names are lower case."""

    status: int
    headers: Mapping[str, str]
    data: Any = field(repr=False)


@dataclass(frozen=True, slots=True)
class NoResponse:
    """No answer that can be read. ``sent`` is False where the request surely never arrived."""

    why: str
    sent: bool


Transport = Callable[[Request], Response | NoResponse]
"""Sends one request, once."""


@dataclass(frozen=True, slots=True, repr=False)
class _Entry:
    etag: str
    link: str
    text: str


class EtagCache:
    """A transport that repeats a read with its ETag: a 304 doesn't count against the rate limit (decision 0104).

    Nothing is ever taken for fresh. Each read goes to GitHub, and only its 304 brings back the earlier response.
    """

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._entries: dict[str, _Entry] = {}

    def __call__(self, request: Request) -> Response | NoResponse:
        """Send a request once; a 304 becomes the response that it confirms."""
        url = (
            f"{request.path}?{urlencode(sorted(request.parameters.items()))}"
            if request.verb == "GET"
            else ""
        )
        entry = self._entries.get(url)
        response = self._transport(replace(request, etag=entry.etag) if entry else request)
        if isinstance(response, NoResponse):
            return response
        if response.status == HTTPStatus.NOT_MODIFIED:
            if entry is None:
                return NoResponse("it answers 304 to what was asked without a condition", sent=True)
            return Response(
                HTTPStatus.OK, {"link": entry.link, **response.headers}, json.loads(entry.text)
            )
        if url and response.status == HTTPStatus.OK:
            self._store(url, request, response)
        return response

    def _store(self, url: str, request: Request, response: Response) -> None:
        self._entries.pop(url, None)
        etag, link = response.headers.get("etag", ""), response.headers.get("link", "")
        if (
            etag
            and response.data is not None
            and not _is_full_last_page(request, response.data, link)
        ):
            self._entries[url] = _Entry(etag, link, json.dumps(response.data))
        while sum(len(entry.text) for entry in self._entries.values()) > CACHE_CHARACTERS:
            del self._entries[next(iter(self._entries))]


def _is_full_last_page(request: Request, data: Any, link: str) -> bool:
    """Tell whether a page would keep its ETag when another page comes after it: the ETag doesn't cover ``Link``."""
    size = str(request.parameters.get("per_page", ITEMS_A_PAGE))
    is_full = isinstance(data, list) and len(data) >= (int(size) if size.isdecimal() else 0)
    return is_full and 'rel="next"' not in link
