"""GitHub's addresses, the repository and the token, read from a job's environment."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Self
from urllib.parse import urlsplit

from sluiceway.dashboard.errors import DashboardError

API_URL = "https://api.github.com"
_REPOSITORY = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*/[A-Za-z0-9_.-]+")
_PRINTABLE = re.compile(r"[!-~]+")


class Token:
    """A token whose value shows in no repr, log or traceback."""

    __slots__ = ("_value",)

    def __init__(self, value: str) -> None:
        self._value = value

    def __repr__(self) -> str:
        return "Token(…)"

    def __reduce__(self) -> str:
        raise TypeError("a token isn't pickled")

    def reveal(self) -> str:
        """Return the value, for the header of a request."""
        return self._value

    def conceal(self, text: str) -> str:
        """Return a text without the value."""
        return text.replace(self._value, "***")


@dataclass(frozen=True, slots=True)
class Endpoint:
    """A token, a repository (``owner/name``), and the addresses of REST and GraphQL."""

    token: Token
    repository: str
    api_url: str
    graphql_url: str

    @classmethod
    def of(cls, environment: Mapping[str, str]) -> Self:
        """Read it from a job's environment. Raises :class:`DashboardError` for what is missing or malformed."""
        token = Token(
            (environment.get("INPUT_TOKEN") or environment.get("GITHUB_TOKEN") or "").strip()
        )
        repository = environment.get("GITHUB_REPOSITORY", "")
        api_url = (environment.get("GITHUB_API_URL") or API_URL).rstrip("/")
        # On GitHub Enterprise Server GraphQL is beside REST's /api/v3, elsewhere below REST's address.
        graphql_url = (
            environment.get("GITHUB_GRAPHQL_URL") or f"{api_url.removesuffix('/v3')}/graphql"
        ).rstrip("/")
        if not token.reveal():
            raise DashboardError("There is no token: the action hands it over as INPUT_TOKEN.")
        if not _PRINTABLE.fullmatch(token.reveal()):
            raise DashboardError(
                "The token holds characters that no token has: was more than the token pasted?"
            )
        if not _REPOSITORY.fullmatch(repository):
            raise DashboardError("GITHUB_REPOSITORY must be owner/name.")
        for name, url in (("GITHUB_API_URL", api_url), ("GITHUB_GRAPHQL_URL", graphql_url)):
            if not _is_address(url):
                raise DashboardError(
                    f"{name} must be an http or https address without user, query or fragment."
                )
        return cls(token, repository, api_url, graphql_url)


def _is_address(url: str) -> bool:
    try:
        parts = urlsplit(url)
        named = bool(parts.hostname) and (parts.port is None or parts.port > 0)
    except ValueError:
        return False
    return (
        parts.scheme in {"http", "https"}
        and named
        and not ("@" in parts.netloc or parts.query or parts.fragment)
    )
