"""The client's operations on pull requests and their comments."""

from contextlib import suppress

from sluiceway.dashboard.errors import NotFound
from sluiceway.dashboard.github import queries
from sluiceway.dashboard.github.api import MAX_TRIES, PAGE_SIZE
from sluiceway.dashboard.github.base import BaseClient, is_same_text
from sluiceway.dashboard.github.models import Comment, Json, PullRequest, Revision


class PullRequestClient(BaseClient):
    """The part of the client that works on pull requests."""

    def get_pull_request(self, number: int) -> PullRequest:
        return self._get(f"/pulls/{number}", PullRequest.model_validate)

    def list_comments(self, number: int) -> list[Comment]:
        """Return all comments of a pull request or an issue, oldest first."""
        return self._list(f"/issues/{number}/comments", Comment.model_validate)

    def add_comment(self, number: int, body: str) -> Comment:
        """Add a comment. If the response is lost, look for an equal comment before retrying.

        ``body`` must therefore name the run, so that it differs from all earlier comments.
        """

        def find_result() -> Comment | None:
            for comment in self.list_comments(number):
                if is_same_text(comment.body, body):
                    return comment
            return None

        route = f"POST /issues/{number}/comments"
        return self._write(route, {"body": body}, Comment.model_validate, find_result)

    def edit_comment(self, comment_id: int, body: str) -> None:
        """Replace the body of a comment, if it still exists."""
        with suppress(NotFound):
            self._write(f"PATCH /issues/comments/{comment_id}", {"body": body}, dict)

    def delete_comment(self, comment_id: int) -> None:
        """Delete a comment, if it still exists."""
        self._delete(f"/issues/comments/{comment_id}")

    def read_comment_history(self, number: int, comment_id: int) -> list[Revision]:
        """Return a comment's last revisions, newest first, if it is among the last 100 comments."""

        def parse(data: Json) -> list[Revision]:
            revisions: list[Revision] = []
            for comment in data["pullRequest"]["comments"]["nodes"]:
                if comment["fullDatabaseId"] == str(comment_id):
                    revisions += map(Revision.model_validate, comment["userContentEdits"]["nodes"])
            return revisions

        # Each try of our own edit may have added a revision, and the caller needs the one before.
        return self._query(
            queries.COMMENT_HISTORY, parse, number=number, last=PAGE_SIZE, first=MAX_TRIES + 1
        )
