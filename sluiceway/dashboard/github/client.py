"""The client for one repository: its accounts, commits, files and workflow runs."""

from base64 import b64decode
from collections.abc import Mapping
from typing import Any

import sluiceway
from sluiceway.dashboard.errors import DashboardError, Invalid, NotFound, Unreachable
from sluiceway.dashboard.github import queries
from sluiceway.dashboard.github.api import Api, Clock, RateLimit, require_string
from sluiceway.dashboard.github.base import quote_segment
from sluiceway.dashboard.github.deployments import DeploymentClient
from sluiceway.dashboard.github.endpoint import Endpoint
from sluiceway.dashboard.github.issues import IssueClient
from sluiceway.dashboard.github.models import (
    AccountKind,
    Actor,
    Comparison,
    Permission,
    Repository,
    Run,
)
from sluiceway.dashboard.github.pull_requests import PullRequestClient

PACING_SECONDS = 0.25
"""The time between two requests. Writes wait four times as long, since GitHub asks for a second."""

_OPTIONAL_PACKAGES = {"github", "requests", "urllib3"}
"""What the extra ``github`` installs."""


def connect(
    environment: Mapping[str, str], *, pacing: float = PACING_SECONDS, clock: Clock | None = None
) -> "GitHub":
    """Return the client for a job's environment, without sending a request yet.

    Raises ``DashboardError`` if the token, the repository or the extra ``github`` is missing.
    """
    endpoint = Endpoint.from_environment(environment)
    try:
        # PyGithub is optional, and slow to import.
        from sluiceway.dashboard.github.transport import PyGithubTransport  # noqa: PLC0415
    except ModuleNotFoundError as error:
        if error.name is None or error.name.partition(".")[0] not in _OPTIONAL_PACKAGES:
            raise
        raise DashboardError(
            "This command needs the packages for GitHub's API: pip install 'sluiceway[github]'."
        ) from None

    transport = PyGithubTransport(endpoint, f"sluiceway/{sluiceway.__version__}", pacing)
    api = Api(transport, clock or Clock(), endpoint.token.mask)
    return GitHub(api, endpoint.repository)


class GitHub(IssueClient, PullRequestClient, DeploymentClient):
    """One repository, as one token sees it. A method raises ``GitHubError`` if a request fails."""

    def get_repository(self) -> Repository:
        return self._get("", Repository.model_validate)

    def get_viewer(self) -> Actor:
        """Return the token's owner: ``github-actions[bot]`` for a job, ``SLUG[bot]`` for an app."""
        login = self._api.graphql(
            queries.VIEWER, {}, lambda data: require_string(data["viewer"]["login"])
        )
        # GraphQL gives every viewer the type User, so only the login identifies a bot.
        return Actor(login, AccountKind.BOT if login.endswith("[bot]") else AccountKind.PERSON)

    def get_rate_limit(self) -> RateLimit | None:
        """Return the hourly limit as of the last responses, or None if they mention no limit."""
        return self._api.get_rate_limit()

    def get_permission(self, login: str) -> Permission | None:
        """Return the current role of an account, or None if there is no such account."""
        path = f"/collaborators/{quote_segment(login)}/permission"
        return self._get_or_none(path, Permission.model_validate)

    def compare(self, base: str, head: str) -> Comparison | None:
        """Compare two commits. Return None if one of them is gone, as after a force push."""
        path = f"/compare/{quote_segment(base)}...{quote_segment(head)}"
        try:
            return self._get_or_none(path, Comparison.parse)
        except (Invalid, Unreachable):
            # GitHub responds with 500 or 422 when it gives up on a diff.
            return Comparison(files=None, ahead=None)

    def resolve_ref(self, ref: str) -> str | None:
        """Return the commit that a branch, tag or sha refers to, or None if there is none."""
        path = f"/commits/{quote_segment(ref)}"
        try:
            return self._get(path, lambda data: require_string(data["sha"]), per_page=1)
        except (NotFound, Invalid):
            return None

    def read_file(self, path: str) -> bytes | None:
        """Return the content of a file on the default branch, or None if it does not exist."""
        return self._get_or_none(f"/contents/{quote_segment(path)}", _decode_content)

    def get_run(self, run_id: int, attempt: int) -> Run | None:
        """Return an attempt of a workflow run, or None if GitHub no longer has it."""
        return self._get_or_none(f"/actions/runs/{run_id}/attempts/{attempt}", Run.model_validate)


def _decode_content(data: Any) -> bytes:
    """Decode a file. GitHub sends no content for a directory, or for a file over 1 MB."""
    if isinstance(data, dict) and data.get("encoding") == "base64":
        return b64decode(require_string(data["content"]))
    return b""
