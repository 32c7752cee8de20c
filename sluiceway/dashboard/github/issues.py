"""The client's operations on issues: their bodies, labels, comments and edit history."""

from collections.abc import Sequence
from typing import NamedTuple

from sluiceway.dashboard.errors import Denied, Invalid, NoHistory, Outdated
from sluiceway.dashboard.github import queries
from sluiceway.dashboard.github.api import (
    PAGE_SIZE,
    PERMISSIONS_ADVICE,
    require_list,
    require_string,
)
from sluiceway.dashboard.github.base import (
    BaseClient,
    is_same_text,
    parse_connection,
    quote_segment,
)
from sluiceway.dashboard.github.models import History, Issue, Json, Revision

REVISIONS_KEPT = 100
"""How many revisions GitHub keeps. It does not say which are gone, and may keep the first one."""
REVISIONS_PER_PAGE = 20
"""How many revisions are requested at once by default. Each contains the whole body."""
NO_HISTORY = (
    "This token may not read the issue's edit history (userContentEdits), which is the only "
    "record of who ticked, so no tick deploys anything. "
    "Give the action the token of a GitHub App, or set `dashboard.readOnly`."
)

_MAX_BODY_LENGTH = 65_536
_RECENT_ITEMS = 20
"""How many of the newest issues or comments are searched for a write whose response was lost."""


class _HistoryPage(NamedTuple):
    body: str
    revisions: list[Revision]
    next_cursor: str | None


class IssueClient(BaseClient):
    """The part of the client that works on issues."""

    def get_issue(self, number: int) -> Issue:
        return self._get(f"/issues/{number}", Issue.model_validate)

    def list_open_issues(self, creator: str, label: str | None = None) -> list[Issue]:
        """Return the open issues of an author, sorted by number."""
        label_filter = {} if label is None else {"labels": label}
        issues = self._list_issues(
            limit=None,
            creator=creator,
            state="open",
            sort="created",
            direction="asc",
            **label_filter,
        )
        return sorted(issues, key=lambda issue: issue.number)

    def list_closed_issues(self, creator: str, label: str) -> list[Issue]:
        """Return the closed issues of an author, most recently closed first."""
        issues = self._list_issues(
            limit=None,
            creator=creator,
            state="closed",
            sort="updated",
            direction="desc",
            labels=label,
        )
        return sorted(
            issues,
            key=lambda issue: (issue.closed_at or issue.updated_at, issue.number),
            reverse=True,
        )

    def create_issue(self, *, title: str, body: str, labels: Sequence[str]) -> Issue:
        """Create an issue. If the response is lost, look for a new, equal issue before retrying."""

        def find_equal_issues() -> dict[int, Issue]:
            newest = self._list_issues(_RECENT_ITEMS, state="all", sort="created", direction="desc")
            return {
                issue.number: issue
                for issue in newest
                if issue.title == title and is_same_text(issue.body, body)
            }

        def find_result() -> Issue | None:
            equal_issues = find_equal_issues()
            new_numbers = equal_issues.keys() - existing.keys()
            return equal_issues[min(new_numbers)] if new_numbers else None

        existing = find_equal_issues()
        fields = {"title": title, "body": body, "labels": list(labels)}
        return self._write("POST /issues", fields, Issue.model_validate, find_result)

    def write_body(self, number: int, body: str, *, base: str) -> Issue:
        """Write a body that was built from ``base``. Retry only while the issue still has ``base``.

        Raises ``Outdated`` if the issue has a third body after a failed try. Then either ours was
        not written, or it has been overwritten since.
        """

        def find_result() -> Issue | None:
            current = self.get_issue(number)
            if is_same_text(current.body, body):
                return current
            if is_same_text(current.body, base):
                return None
            raise Outdated("The issue was edited while it was written; nothing was overwritten.")

        route = f"PATCH /issues/{number}"
        return self._write(
            route, {"body": body}, Issue.model_validate, find_result, always_find=True
        )

    def update_issue(self, number: int, **fields: str) -> Issue:
        """Set an issue's ``title``, ``body``, ``state`` or ``state_reason``."""
        return self._write(f"PATCH /issues/{number}", fields, Issue.model_validate)

    def add_label(self, number: int, name: str) -> None:
        self._write(f"POST /issues/{number}/labels", {"labels": [name]}, require_list)

    def ensure_label(self, name: str, *, color: str, description: str) -> None:
        """Create a label unless it exists. ``color`` is six hexadecimal digits."""
        path = f"/labels/{quote_segment(name)}"
        if self._get_or_none(path, dict) is not None:
            return

        label = {"name": name, "color": color, "description": description}
        try:
            self._write("POST /labels", label, dict)
        except Invalid:
            # Another run may have created it first, or an earlier try whose response was lost.
            self._get(path, dict)

    def pin(self, issue: Issue) -> None:
        """Pin an issue unless it is pinned. Raises ``Invalid`` if too many issues are pinned."""
        is_pinned = self._query(
            queries.PINNED, lambda data: data["issue"]["isPinned"] is True, number=issue.number
        )
        if not is_pinned:
            self._api.graphql(queries.PIN, {"issue": issue.node_id}, dict)

    def list_own_comments(self, number: int) -> dict[int, str]:
        """Return the bodies of our comments by id. Only the issue's newest comments are read."""

        def parse(data: Json) -> dict[int, str]:
            return {
                int(comment["fullDatabaseId"]): require_string(comment["body"])
                for comment in data["issue"]["comments"]["nodes"]
                if comment["viewerDidAuthor"]
            }

        return self._query(queries.LAST_COMMENTS, parse, number=number, last=_RECENT_ITEMS)

    def comment_on_issue(self, number: int, body: str) -> None:
        """Add a comment. If the response is lost, look for a new, equal one before retrying."""

        def find_equal_comments() -> set[int]:
            comments = self.list_own_comments(number)
            return {comment_id for comment_id, text in comments.items() if is_same_text(text, body)}

        def find_result() -> int | None:
            return max(find_equal_comments() - existing, default=None)

        existing = find_equal_comments()
        route = f"POST /issues/{number}/comments"
        self._write(route, {"body": body}, lambda data: int(data["id"]), find_result)

    def read_history(
        self, number: int, *, limit: int = 50, attempt: int = 0, page_size: int = REVISIONS_PER_PAGE
    ) -> History:
        """Return an issue's body and up to ``limit`` of its revisions.

        The body and the first page of revisions come from one request. The revisions can lag behind
        the body, so a caller that reads them again counts ``attempt`` up, which adds a growing
        wait. Raises ``NoHistory`` if the token may not read them.
        """
        if attempt:
            self.pause(attempt - 1)

        body, revisions, cursor = self._read_history_page(number, min(limit, page_size), None)
        while cursor is not None and len(revisions) < limit:
            page = self._read_history_page(number, min(limit - len(revisions), page_size), cursor)
            revisions += page.revisions
            cursor = page.next_cursor

        # If the history is as long as GitHub keeps, any number of revisions may be missing before
        # the oldest entry. It may also look a little shorter, because each edit removes a revision
        # while the pages are read. A longer history proves that GitHub has removed none.
        may_have_gap = REVISIONS_KEPT - REVISIONS_PER_PAGE <= len(revisions) <= REVISIONS_KEPT
        if cursor is None and may_have_gap:
            return History(body, tuple(revisions[:-1]), complete=False)
        return History(body, tuple(revisions), complete=cursor is None)

    def _read_history_page(self, number: int, size: int, cursor: str | None) -> _HistoryPage:
        try:
            return self._query(
                queries.HISTORY, _parse_history_page, number=number, first=size, after=cursor
            )
        except (Denied, Invalid) as error:
            # No permission of a job grants access to the history, so that advice would mislead.
            cause = str(error).removesuffix(PERMISSIONS_ADVICE)
            raise NoHistory(f"{NO_HISTORY} {cause}") from None

    def _list_issues(self, limit: int | None, **parameters: str) -> list[Issue]:
        """List issues without the pull requests, which GitHub includes in the same list."""

        def parse(data: Json) -> Issue | None:
            return None if "pull_request" in data else Issue.model_validate(data)

        items = self._list("/issues", parse, limit, **parameters)
        return [issue for issue in items if issue is not None]


def choose_history_page_size(body: str) -> int:
    """Return how many revisions like ``body`` are as large as a default page of full bodies."""
    fitting = REVISIONS_PER_PAGE * _MAX_BODY_LENGTH // (len(body) + 1)
    return max(REVISIONS_PER_PAGE, min(PAGE_SIZE, fitting))


def _parse_history_page(data: Json) -> _HistoryPage:
    edits = data["issue"]["userContentEdits"]
    if edits is None or edits["nodes"] is None or None in edits["nodes"]:
        raise Denied("GitHub returned null instead of the history.")
    revisions, cursor = parse_connection(edits, Revision.model_validate)
    return _HistoryPage(require_string(data["issue"]["body"]), revisions, cursor)
