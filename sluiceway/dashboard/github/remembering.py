"""Conditional requests: what was read before is asked for again with its ETag (decision 0104).

Nothing is ever taken for fresh. Each read goes to GitHub, and only its own 304 brings back what it answered before.
"""

import json
from collections import OrderedDict
from dataclasses import dataclass, field, replace
from http import HTTPStatus
from typing import Any
from urllib.parse import urlencode

from sluiceway.dashboard.github.http import Answer, NoAnswer, Request, Transport

MOST = 500
"""How many answers are kept, and..."""
MOST_CHARACTERS = 16 * 1024 * 1024
"""...of how many characters of JSON in all; the ones that were not used for longest go first."""

ITEMS_A_PAGE = 30
"""How many items a page has where ``per_page`` doesn't say."""


@dataclass(frozen=True, slots=True)
class _Kept:
    etag: str = field(repr=False)
    link: str = field(repr=False)
    text: str = field(repr=False)


class Remembering:
    """A transport that keeps the answers to reads and asks whether they still hold. For one token."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._kept: OrderedDict[str, _Kept] = OrderedDict()
        self._characters = 0

    def send(self, request: Request) -> Answer | NoAnswer:
        """Send a request once; a 304 becomes the answer that it confirms."""
        address = f"{request.path}?{urlencode(sorted(request.parameters.items()))}" if request.verb == "GET" else ""
        kept = self._kept.get(address)
        answer = self._transport.send(request if kept is None else replace(request, etag=kept.etag))
        if isinstance(answer, NoAnswer):
            return answer
        if answer.status == HTTPStatus.NOT_MODIFIED:
            if kept is None:
                return NoAnswer("it answers 304 to what was asked without a condition", sent=True)
            self._kept.move_to_end(address)
            return Answer(HTTPStatus.OK, {"link": kept.link, **answer.headers}, json.loads(kept.text))
        if address and answer.status == HTTPStatus.OK:
            self._keep(address, request, answer)
        return answer

    def speaks_of_limit(self, message: str) -> bool:
        """Tell whether a message of GitHub's speaks of a rate limit, primary or secondary."""
        return self._transport.speaks_of_limit(message)

    def _keep(self, address: str, request: Request, answer: Answer) -> None:
        self._forget(address)
        etag, link = answer.headers.get("etag", ""), answer.headers.get("link", "")
        if not etag or answer.data is None or _may_grow(request, answer.data, link):
            return
        self._kept[address] = _Kept(etag, link, json.dumps(answer.data))
        self._characters += len(self._kept[address].text)
        while len(self._kept) > MOST or self._characters > MOST_CHARACTERS:
            self._forget(next(iter(self._kept)))

    def _forget(self, address: str) -> None:
        kept = self._kept.pop(address, None)
        self._characters -= len(kept.text) if kept else 0


def _may_grow(request: Request, data: Any, link: str) -> bool:
    """Tell whether a page could stay as it is while another comes after it: an ETag needn't speak of ``Link``."""
    told = str(request.parameters.get("per_page", ITEMS_A_PAGE))
    full = isinstance(data, list) and len(data) >= (int(told) if told.isdecimal() else 0)
    return full and 'rel="next"' not in link
