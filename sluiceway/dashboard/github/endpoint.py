"""Reads GitHub's addresses, the repository and the token from a job's environment."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Self
from urllib.parse import urlsplit

from sluiceway.dashboard.errors import DashboardError

DEFAULT_API_URL = "https://api.github.com"
_REPOSITORY = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*/[A-Za-z0-9_.-]+")
_PRINTABLE_ASCII = re.compile(r"[!-~]+")


class Token:
    """Wraps a token so that its value appears in no repr, log or traceback."""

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

    def mask(self, text: str) -> str:
        return text.replace(self._value, "***")


@dataclass(frozen=True, slots=True)
class Endpoint:
    """Where requests are sent, and with which token."""

    token: Token
    repository: str
    """``owner/name``."""
    api_url: str
    graphql_url: str

    @classmethod
    def from_environment(cls, environment: Mapping[str, str]) -> Self:
        """Read the endpoint. Raises ``DashboardError`` if a variable is missing or malformed."""
        token = _read_token(environment)

        repository = environment.get("GITHUB_REPOSITORY", "")
        if not _REPOSITORY.fullmatch(repository):
            raise DashboardError("GITHUB_REPOSITORY must be owner/name.")

        api_url = _read_url(environment, "GITHUB_API_URL", DEFAULT_API_URL)
        # GitHub Enterprise Server has /api/v3 and /api/graphql. Elsewhere GraphQL is below REST.
        default_graphql_url = f"{api_url.removesuffix('/v3')}/graphql"
        graphql_url = _read_url(environment, "GITHUB_GRAPHQL_URL", default_graphql_url)
        return cls(token, repository, api_url, graphql_url)


def _read_token(environment: Mapping[str, str]) -> Token:
    # The value is never assigned to a variable, where a traceback could show it.
    token = Token((environment.get("INPUT_TOKEN") or environment.get("GITHUB_TOKEN") or "").strip())
    if not token.reveal():
        raise DashboardError("There is no token. The action passes it as INPUT_TOKEN.")
    if not _PRINTABLE_ASCII.fullmatch(token.reveal()):
        raise DashboardError(
            "The token contains invalid characters. Check that nothing but the token was pasted."
        )
    return token


def _read_url(environment: Mapping[str, str], variable: str, default: str) -> str:
    url = (environment.get(variable) or default).rstrip("/")
    if not _is_plain_http_url(url):
        raise DashboardError(
            f"{variable} must be an http or https address without user, query or fragment."
        )
    return url


def _is_plain_http_url(url: str) -> bool:
    try:
        parts = urlsplit(url)
        has_host = bool(parts.hostname) and (parts.port is None or parts.port > 0)
    except ValueError:
        return False
    has_extras = "@" in parts.netloc or parts.query or parts.fragment
    return parts.scheme in {"http", "https"} and has_host and not has_extras
