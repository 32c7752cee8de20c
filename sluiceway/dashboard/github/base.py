"""The ways to send a request about one repository, which all parts of the client share."""

from collections.abc import Callable
from contextlib import suppress
from typing import Any, TypeVar
from urllib.parse import quote

from sluiceway.dashboard.errors import NotFound
from sluiceway.dashboard.github.api import Api, require_list
from sluiceway.dashboard.github.http import Request
from sluiceway.dashboard.github.models import Json

T = TypeVar("T")


class BaseClient:
    """Sends requests about ``repository``, which is ``owner/name``. Paths are relative to it."""

    def __init__(self, api: Api, repository: str) -> None:
        self._api = api
        self._repository = repository

    def pause(self, attempt: int) -> None:
        """Wait a little over ``2 ** attempt`` seconds for something that GitHub shows late."""
        self._api.pause(attempt)

    def _get(self, path: str, parse: Callable[[Any], T], **parameters: str | int) -> T:
        request = Request("GET", self._full_path(path), parameters)
        return self._api.call(request, lambda response: parse(response.data))

    def _get_or_none(self, path: str, parse: Callable[[Any], T]) -> T | None:
        try:
            return self._get(path, parse)
        except NotFound:
            return None

    def _list(
        self, path: str, parse: Callable[[Any], T], limit: int | None = None, **parameters: str
    ) -> list[T]:
        request = Request("GET", self._full_path(path), parameters)
        return self._api.paginate(request, parse, limit)

    def _write(
        self,
        route: str,
        body: Json,
        parse: Callable[[Any], T],
        find_result: Callable[[], T | None] | None = None,
        *,
        always_find: bool = False,
    ) -> T:
        """Send ``body`` to a route such as ``POST /issues``. ``Api.call`` explains the rest."""
        verb, path = route.split()
        request = Request(verb, self._full_path(path), body=body)
        return self._api.call(
            request, lambda response: parse(response.data), find_result, always_find=always_find
        )

    def _delete(self, path: str) -> None:
        # An earlier try may have deleted the object, and lost its response.
        with suppress(NotFound):
            self._api.call(Request("DELETE", self._full_path(path)), lambda _response: None)

    def _query(self, query: str, parse: Callable[[Json], T], **variables: Any) -> T:
        """Send a GraphQL query and parse its ``repository`` field."""
        owner, _, name = self._repository.partition("/")
        variables = {"owner": owner, "name": name, **variables}
        return self._api.graphql(query, variables, lambda data: parse(data["repository"]))

    def _full_path(self, path: str) -> str:
        return f"/repos/{self._repository}{path}"


def parse_connection(connection: Json, parse: Callable[[Json], T]) -> tuple[list[T], str | None]:
    """Parse one page of a GraphQL connection. Return its items and the cursor of the next page."""
    items = [parse(node) for node in require_list(connection["nodes"])]
    page_info = connection["pageInfo"]
    cursor = page_info["endCursor"] if page_info["hasNextPage"] else None
    return items, cursor


def quote_segment(name: str) -> str:
    """Escape a name, including its slashes, for use as one segment of a path."""
    return quote(name, safe="")


def is_same_text(first: str, second: str) -> bool:
    """Compare two bodies, ignoring their line endings, which GitHub's web pages change."""
    return first.replace("\r\n", "\n").rstrip() == second.replace("\r\n", "\n").rstrip()
