"""The operations on one repository: issues, pull requests, deployments, commits, permissions and workflow runs."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from typing import Any, TypeVar
from urllib.parse import quote

import sluiceway
from sluiceway.dashboard.errors import (
    DashboardError,
    Denied,
    Invalid,
    NoHistory,
    NotFound,
    Outdated,
    Unreachable,
)
from sluiceway.dashboard.github import queries
from sluiceway.dashboard.github.api import PAGE, PERMISSIONS_ADVICE, TRIES, Api, Clock
from sluiceway.dashboard.github.endpoint import Endpoint
from sluiceway.dashboard.github.http import Request
from sluiceway.dashboard.github.models import (
    Actor,
    Allowance,
    Comment,
    Comparison,
    Deployment,
    History,
    Issue,
    Json,
    Kind,
    Permission,
    PullRequest,
    Repository,
    Revision,
    Run,
    State,
    Status,
    content,
    listed,
    text,
)

T = TypeVar("T")

PACING = 0.25
"""Seconds between two requests; four times as many between two writes (GitHub asks for one)."""
LOOKED_THROUGH = 20
"""How many of the newest issues, or of an issue's comments, are searched for one whose answer was lost."""
REVISIONS_KEPT = 100
"""How many revisions of a body GitHub keeps. It doesn't say which are gone; the first one may not be."""
REVISIONS_A_PAGE = 20
"""How many revisions, of up to 65,536 characters each, are asked for at once."""
_LONGEST_BODY = 65_536
LONGEST_DESCRIPTION = 140
"""GitHub refuses a longer description of a status."""
NO_HISTORY = (
    "This token may not read the issue's edit history (userContentEdits), which alone tells who ticked: no tick "
    "deploys anything. Give the action the token of a GitHub App, or set `dashboard.readOnly`."
)


class GitHub:
    """One repository, as one token sees it. Each method raises :class:`GitHubError` where its request fails."""

    def __init__(self, api: Api, repository: str) -> None:
        self._api = api
        self._name = repository

    def pause(self, number: int) -> None:
        """Wait two to the power of ``number`` seconds or a little longer, for what GitHub doesn't show yet."""
        self._api.pause(number)

    # The repository, its people, commits and runs.

    def repository(self) -> Repository:
        """Return the repository."""
        return self._get("", Repository.model_validate)

    def viewer(self) -> Actor:
        """Return who the token is: ``github-actions[bot]`` for a job's own, ``<slug>[bot]`` for an app's."""
        login = self._api.graphql(queries.VIEWER, {}, lambda data: text(data["viewer"]["login"]))
        # GraphQL calls each viewer a user
        return Actor(login, Kind.BOT if login.endswith("[bot]") else Kind.PERSON)

    def allowance(self) -> Allowance | None:
        """Return what the last answers said is left of the hour's requests; None where they name no limit."""
        return self._api.allowance()

    def permission(self, login: str) -> Permission | None:
        """Return what an account may do here now; None where there is no such account."""
        return self._get_or_none(
            f"/collaborators/{_part(login)}/permission", Permission.model_validate
        )

    def compare(self, base: str, head: str) -> Comparison | None:
        """Return what changed between two commits; None where one is gone, as after a force push.

        Of a diff that GitHub gives up on, with 500 or 422, nothing is known.
        """
        try:
            return self._get_or_none(f"/compare/{_part(base)}...{_part(head)}", Comparison.parse)
        except (Invalid, Unreachable):
            return Comparison(files=None, ahead=None)

    def commit(self, ref: str) -> str | None:
        """Return the sha that a branch, a tag or a sha stands for now; None where there is none."""
        try:
            return self._get(f"/commits/{_part(ref)}", lambda data: text(data["sha"]), per_page=1)
        except (NotFound, Invalid):
            return None

    def file(self, path: str) -> bytes | None:
        """Return what a file holds on the default branch; None where there is no such file."""
        return self._get_or_none(f"/contents/{_part(path)}", content)

    def run(self, number: int, attempt: int) -> Run | None:
        """Return an attempt of a workflow run; None where GitHub no longer has it."""
        return self._get_or_none(f"/actions/runs/{number}/attempts/{attempt}", Run.model_validate)

    # Issues.

    def issue(self, number: int) -> Issue:
        """Return an issue."""
        return self._get(f"/issues/{number}", Issue.model_validate)

    def open_issues(self, creator: str, label: str | None = None) -> list[Issue]:
        """Return the open issues of an author, by number."""
        labels = {} if label is None else {"labels": label}
        found = self._issues(
            None, creator=creator, state="open", sort="created", direction="asc", **labels
        )
        return sorted(found, key=lambda issue: issue.number)

    def closed_issues(self, creator: str, label: str) -> list[Issue]:
        """Return the closed issues of an author, the last closed first."""
        found = self._issues(
            None, creator=creator, state="closed", sort="updated", direction="desc", labels=label
        )
        return sorted(
            found,
            key=lambda issue: (issue.closed_at or issue.updated_at, issue.number),
            reverse=True,
        )

    def create_issue(self, *, title: str, body: str, labels: Sequence[str]) -> Issue:
        """Create an issue. Where the answer is lost, a new one with this title and body is looked for first."""

        def equals() -> dict[int, Issue]:
            newest = self._issues(LOOKED_THROUGH, state="all", sort="created", direction="desc")
            return {
                issue.number: issue
                for issue in newest
                if issue.title == title and _alike(issue.body, body)
            }

        def find() -> Issue | None:
            return next(
                (issue for number, issue in sorted(equals().items()) if number not in known), None
            )

        known = equals()
        return self._write(
            "POST /issues",
            {"title": title, "body": body, "labels": list(labels)},
            Issue.model_validate,
            find,
        )

    def write_body(self, number: int, body: str, *, was: str) -> Issue:
        """Write a body that was built from ``was``. It is only sent again while the issue still holds ``was``.

        Raises :class:`Outdated` where it holds neither: ours was not written, or somebody has written since.
        """

        def find() -> Issue | None:
            now = self.issue(number)
            if _alike(now.body, body):
                return now
            if _alike(now.body, was):
                return None
            raise Outdated("The issue was edited while it was written; nothing was overwritten.")

        request = Request("PATCH", self._path(f"/issues/{number}"), body={"body": body})
        return self._api.call(
            request, lambda response: Issue.model_validate(response.data), find, always_find=True
        )

    def update_issue(self, number: int, **fields: str) -> Issue:
        """Set an issue's ``title``, ``body``, ``state`` or ``state_reason``."""
        return self._write(f"PATCH /issues/{number}", fields, Issue.model_validate)

    def add_label(self, number: int, name: str) -> None:
        """Give an issue one more label."""
        self._write(f"POST /issues/{number}/labels", {"labels": [name]}, listed)

    def ensure_label(self, name: str, *, color: str, description: str) -> None:
        """Make a label unless there is one of this name. ``color`` is six hexadecimal digits."""
        if self._get_or_none(f"/labels/{_part(name)}", dict) is None:
            try:
                self._write(
                    "POST /labels", {"name": name, "color": color, "description": description}, dict
                )
            except Invalid:  # somebody else was quicker, or an answer was lost
                self._get(f"/labels/{_part(name)}", dict)

    def pin(self, issue: Issue) -> None:
        """Pin an issue unless it is pinned. Raises :class:`Invalid` where as many are pinned as GitHub takes."""
        if not self._query(
            queries.PINNED, lambda data: data["issue"]["isPinned"] is True, number=issue.number
        ):
            self._api.graphql(queries.PIN, {"issue": issue.node_id}, dict)

    def last_comments(self, number: int) -> dict[int, str]:
        """Return the texts, by id, of those of an issue's last comments that are ours."""

        def parse(data: Json) -> dict[int, str]:
            ours = (one for one in data["issue"]["comments"]["nodes"] if one["viewerDidAuthor"])
            return {int(one["fullDatabaseId"]): text(one["body"]) for one in ours}

        return self._query(queries.LAST_COMMENTS, parse, number=number, last=LOOKED_THROUGH)

    def comment(self, number: int, body: str) -> None:
        """Comment on an issue. Where the answer is lost, a new and equal comment of ours is looked for first."""

        def equals() -> set[int]:
            return {one for one, said in self.last_comments(number).items() if _alike(said, body)}

        known, route = equals(), f"POST /issues/{number}/comments"
        self._write(
            route,
            {"body": body},
            lambda data: int(data["id"]),
            lambda: max(equals() - known, default=None),
        )

    def history(
        self, number: int, *, most: int = 50, again: int = 0, page_size: int = REVISIONS_A_PAGE
    ) -> History:
        """Return an issue's body and up to ``most`` revisions; the body and the first page are read at one moment.

        ``again`` is how often it was asked for before and lacked the newest revision: it waits so much longer first.
        Raises :class:`NoHistory` where GitHub refuses them, by an error or by null.
        """

        def parse(data: Json) -> tuple[str, list[Revision], str | None]:
            edits = data["issue"]["userContentEdits"]
            if edits is None or edits["nodes"] is None or None in edits["nodes"]:
                raise Denied("GitHub answers with null in its place.")
            return text(data["issue"]["body"]), *_connection(edits, Revision.model_validate)

        def page(wanted: int, after: str | None) -> tuple[str, list[Revision], str | None]:
            first = min(wanted, page_size)
            try:
                return self._query(queries.HISTORY, parse, number=number, first=first, after=after)
            except (Denied, Invalid) as error:
                raise NoHistory(
                    f"{NO_HISTORY} {str(error).removesuffix(PERMISSIONS_ADVICE)}"
                ) from None

        if again:
            self._api.pause(again - 1)
        body, edits, after = page(most, None)
        while after is not None and len(edits) < most:
            _, older, after = page(most - len(edits), after)
            edits += older
        # Of a history as long as GitHub keeps, any number of revisions may be gone before the first one. It may be
        # shorter, since each edit takes one away while the pages are read. A longer one shows that none are gone.
        if after is None and REVISIONS_KEPT - REVISIONS_A_PAGE <= len(edits) <= REVISIONS_KEPT:
            return History(body, tuple(edits[:-1]), whole=False)
        return History(body, tuple(edits), whole=after is None)

    # Pull requests.

    def pull_request(self, number: int) -> PullRequest:
        """Return a pull request."""
        return self._get(f"/pulls/{number}", PullRequest.model_validate)

    def comments(self, number: int) -> list[Comment]:
        """Return all comments of a pull request or an issue, the oldest first."""
        return self._api.pages(
            Request("GET", self._path(f"/issues/{number}/comments")), Comment.model_validate
        )

    def add_comment(self, number: int, body: str) -> Comment:
        """Comment on a pull request. Where the answer is lost, an equal comment is looked for: name the run in it."""

        def find() -> Comment | None:
            return next((one for one in self.comments(number) if _alike(one.body, body)), None)

        return self._write(
            f"POST /issues/{number}/comments", {"body": body}, Comment.model_validate, find
        )

    def edit_comment(self, comment: int, body: str) -> None:
        """Give a comment another body, unless it is gone."""
        with suppress(NotFound):
            self._write(f"PATCH /issues/comments/{comment}", {"body": body}, dict)

    def delete_comment(self, comment: int) -> None:
        """Delete a comment, unless it is gone."""
        self._delete(f"/issues/comments/{comment}")

    def comment_history(self, number: int, comment: int) -> list[Revision]:
        """Return the last revisions of a comment, newest first; none unless it is among a pull request's last 100."""

        def parse(data: Json) -> list[Revision]:
            found = (
                one
                for one in data["pullRequest"]["comments"]["nodes"]
                if one["fullDatabaseId"] == str(comment)
            )
            return [
                Revision.model_validate(edit)
                for one in found
                for edit in one["userContentEdits"]["nodes"]
            ]

        return self._query(
            queries.COMMENT_HISTORY, parse, number=number, last=PAGE, first=TRIES + 1
        )

    # Deployments.

    def deployment(self, number: int) -> Deployment | None:
        """Return a deployment; None where there is none."""
        return self._get_or_none(f"/deployments/{number}", Deployment.model_validate)

    def deployments(self, most: int, **filters: str) -> list[Deployment]:
        """Return the newest deployments of a ``task``, ``environment`` or ``sha``, newest first."""
        found = self._api.pages(
            Request("GET", self._path("/deployments"), filters), Deployment.model_validate, most
        )
        return sorted(found, key=lambda deployment: deployment.id, reverse=True)

    def latest_statuses(
        self, environment: str, most: int
    ) -> list[tuple[Deployment, Status | None]]:
        """Return an environment's newest deployments, each with its newest status: a hundred in one request."""

        def pair(data: Json) -> tuple[Deployment, Status | None]:
            return Deployment.model_validate(data), None if data[
                "latestStatus"
            ] is None else Status.model_validate(data["latestStatus"])

        found: list[tuple[Deployment, Status | None]] = []
        after = None
        while True:
            wanted = {
                "environments": [environment],
                "first": min(most - len(found), PAGE),
                "after": after,
            }
            page, after = self._query(
                queries.RECORDS, lambda data: _connection(data["deployments"], pair), **wanted
            )
            found += page
            if after is None or len(found) >= most:
                return found

    def create_deployment(
        self, *, sha: str, task: str, environment: str, payload: Json, description: str
    ) -> Deployment:
        """Create a deployment: nothing is merged into it, and no check has to pass first.

        Where the answer is lost, an equal one is looked for first: the payload must name the run, to be the only one.
        """
        body = {
            "ref": sha,
            "task": task,
            "environment": environment,
            "payload": dict(payload),
            "description": description[:LONGEST_DESCRIPTION],
            "auto_merge": False,
            "required_contexts": [],
            "transient_environment": False,
            "production_environment": False,
        }

        def find() -> Deployment | None:
            similar = self.deployments(PAGE, task=task, environment=environment, sha=sha)
            return next(
                (deployment for deployment in similar if deployment.payload == payload), None
            )

        return self._write("POST /deployments", body, Deployment.model_validate, find)

    def delete_deployment(self, number: int) -> None:
        """Delete a deployment, unless it is gone. Raises :class:`Invalid` for one that is active."""
        self._delete(f"/deployments/{number}")

    def statuses(self, deployment: int) -> list[Status]:
        """Return the statuses of a deployment, newest first."""
        return self._api.pages(
            Request("GET", self._path(f"/deployments/{deployment}/statuses")), Status.model_validate
        )

    def create_status(
        self, deployment: int, state: State, description: str, log_url: str = ""
    ) -> Status:
        """Add a status to a deployment; the others of its environment keep theirs.

        Where the answer is lost, an equal one is looked for first: this one must not come again after a newer one.
        """
        if len(description) > LONGEST_DESCRIPTION:
            description = f"{description[: LONGEST_DESCRIPTION - 1]}…"
        link = {"log_url": log_url} if log_url else {}
        body = {"state": state.value, "description": description, "auto_inactive": False, **link}

        def find() -> Status | None:
            wanted, found = (state, description, log_url), self.statuses(deployment)
            return next(
                (one for one in found if (one.state, one.description, one.log_url) == wanted), None
            )

        return self._write(
            f"POST /deployments/{deployment}/statuses", body, Status.model_validate, find
        )

    def _path(self, path: str) -> str:
        return f"/repos/{self._name}{path}"

    def _get(self, path: str, parse: Callable[[Any], T], **parameters: str | int) -> T:
        return self._api.call(
            Request("GET", self._path(path), parameters), lambda response: parse(response.data)
        )

    def _get_or_none(self, path: str, parse: Callable[[Any], T]) -> T | None:
        try:
            return self._get(path, parse)
        except NotFound:
            return None

    def _write(
        self,
        route: str,
        body: Json,
        parse: Callable[[Any], T],
        find: Callable[[], T | None] | None = None,
    ) -> T:
        verb, path = route.split()
        return self._api.call(
            Request(verb, self._path(path), body=body), lambda response: parse(response.data), find
        )

    def _delete(self, path: str) -> None:
        with suppress(NotFound):  # also where the answer to an earlier try was lost
            self._api.call(Request("DELETE", self._path(path)), lambda _response: None)

    def _query(self, query: str, parse: Callable[[Json], T], **variables: Any) -> T:
        owner, _, name = self._name.partition("/")
        variables = {"owner": owner, "name": name, **variables}
        return self._api.graphql(query, variables, lambda data: parse(data["repository"]))

    def _issues(self, most: int | None, **parameters: str) -> list[Issue]:
        """Return issues without the pull requests, which GitHub lists among them."""
        request = Request("GET", self._path("/issues"), parameters)
        found = self._api.pages(
            request,
            lambda data: None if "pull_request" in data else Issue.model_validate(data),
            most,
        )
        return [issue for issue in found if issue is not None]


def connect(
    environment: Mapping[str, str], *, pacing: float = PACING, clock: Clock | None = None
) -> GitHub:
    """Return the client for a job's environment; nothing is sent yet.

    Raises :class:`DashboardError` where the token, the repository's name or the extra ``github`` is missing.
    """
    endpoint = Endpoint.of(environment)
    try:
        # heavy, and an extra
        from sluiceway.dashboard.github.transport import PyGithubTransport  # noqa: PLC0415
    except ModuleNotFoundError as error:
        if error.name is None or error.name.partition(".")[0] not in {
            "github",
            "requests",
            "urllib3",
        }:
            raise
        advice = (
            "What talks to GitHub needs more than was installed: pip install 'sluiceway[github]'."
        )
        raise DashboardError(advice) from None
    transport = PyGithubTransport(endpoint, f"sluiceway/{sluiceway.__version__}", pacing)
    return GitHub(Api(transport, clock or Clock(), endpoint.token.conceal), endpoint.repository)


def revisions_a_page(body: str) -> int:
    """Return how many revisions of about the size of ``body`` make an answer no larger than the usual page may be."""
    return max(REVISIONS_A_PAGE, min(PAGE, REVISIONS_A_PAGE * _LONGEST_BODY // (len(body) + 1)))


def _connection(data: Json, parse: Callable[[Json], T]) -> tuple[list[T], str | None]:
    """Parse one page of a GraphQL connection: its items, and the cursor of the next page."""
    info = data["pageInfo"]
    return [parse(node) for node in listed(data["nodes"])], info["endCursor"] if info[
        "hasNextPage"
    ] else None


def _part(name: str) -> str:
    """Return a name as one part of a path."""
    return quote(name, safe="")


def _alike(one: str, other: str) -> bool:
    """Tell whether two bodies are the same but for their line ends, which GitHub's pages change."""
    return one.replace("\r\n", "\n").rstrip() == other.replace("\r\n", "\n").rstrip()
