"""GraphQL queries, answered from the state. That an answer is what GitHub's schema gives, ``conforming`` judges."""

import json
from collections.abc import Callable
from datetime import timedelta
from typing import Any

from graphql import FieldNode, Undefined, value_from_ast_untyped

from tests.dashboard.github.standin.conforming import read_query
from tests.dashboard.github.standin.filling import Tree
from tests.dashboard.github.standin.shapes import moment
from tests.dashboard.github.standin.state import (
    VERSIONS_KEPT,
    Account,
    Deployment,
    Issue,
    State,
    Status,
    Token,
    Version,
)

MOST_PINNED = 3


class Refusal(Exception):
    """An error with a type, as GitHub gives it."""

    def __init__(self, kind: str, message: str) -> None:
        super().__init__(message)
        self.kind = kind


def execute(state: State, token: Token, body: Tree) -> Tree:
    """Execute a query or mutation and return GitHub's answer to it."""
    document, errors = read_query(body["query"])
    if errors:
        return {"errors": [{**error.formatted, "extensions": {"code": "undefinedField"}} for error in errors]}
    root = _Root(state, token)
    fields = {"viewer": root.viewer, "repository": root.repository, "pinIssue": root.pin_issue}
    try:
        return {"data": _selected(fields, document.definitions[0], body.get("variables") or {})}
    except Refusal as refusal:
        return {"data": None, "errors": [{"type": refusal.kind, "message": str(refusal)}]}


def _selected(value: Any, node: FieldNode, variables: Tree) -> Any:
    """Return the fields of ``value`` that a query selects. A field that is a function is called with its arguments."""
    if value is None or node.selection_set is None:
        return value
    if isinstance(value, list):
        return [_selected(item, node, variables) for item in value]
    found = {}
    for field in node.selection_set.selections:
        inner = value[field.name.value]
        if callable(inner):
            given = {one.name.value: value_from_ast_untyped(one.value, variables) for one in field.arguments or ()}
            inner = inner(**{name: argument for name, argument in given.items() if argument is not Undefined})
        found[(field.alias or field.name).value] = _selected(inner, field, variables)
    return found


class _Root:
    """The fields of ``Query`` and ``Mutation``."""

    def __init__(self, state: State, token: Token) -> None:
        self._state = state
        self._token = token

    def viewer(self) -> Tree:
        account = self._token.account
        return {"login": account.login + ("[bot]" if account.kind == "Bot" else "")}

    def repository(self, owner: str, name: str) -> Tree:
        if f"{owner}/{name}".lower() != self._state.name.lower():
            raise Refusal("NOT_FOUND", f"Could not resolve to a Repository with the name '{owner}/{name}'.")
        return {"issue": self._issue, "pullRequest": self._pull_request, "deployments": self._deployments}

    def pin_issue(self, input: dict[str, str]) -> Tree:  # noqa: A002  # GitHub's own word
        self._needs("issues", "write")
        issue = next((one for one in self._state.issues if f"I_{one.id}" == input["issueId"]), None)
        if issue is None:
            raise Refusal("NOT_FOUND", f"Could not resolve to a node with the global id of '{input['issueId']}'.")
        if sum(one.pinned for one in self._state.issues) >= MOST_PINNED:
            raise Refusal("UNPROCESSABLE", "Maximum 3 pinned issues per repository")
        issue.pinned = True
        return {"issue": self._shown(issue)}

    def _needs(self, scope: str, level: str) -> None:
        if not self._token.may(scope, level):
            raise Refusal("FORBIDDEN", "Resource not accessible by integration")

    def _issue(self, number: int) -> Tree:
        self._needs("issues", "read")
        issue = self._state.issue(number)
        if issue is None:
            raise Refusal("NOT_FOUND", f"Could not resolve to an Issue with the number of {number}.")
        return self._shown(issue)

    def _pull_request(self, number: int) -> Tree:
        self._needs("pull-requests", "read")
        issue = self._state.issue(number)
        if issue is None or not issue.is_pull_request:
            raise Refusal("NOT_FOUND", f"Could not resolve to a PullRequest with the number of {number}.")
        return self._shown(issue)

    def _shown(self, issue: Issue) -> Tree:
        return {
            "number": issue.number,
            "body": issue.body,
            "isPinned": issue.pinned,
            "userContentEdits": lambda first, after=None: self._history(issue, first, after),
            "comments": lambda last: {"nodes": [self._comment(one) for one in issue.comments[-last:]]},
        }

    def _history(self, issue: Issue, first: int, after: str | None) -> Tree | None:
        if self._state.history == "refused":
            raise Refusal("FORBIDDEN", "Resource not accessible by integration")
        edits = self._edits(issue) if self._state.history == "shown" else []
        page = _connection(edits, first, after, _edit, gone=max(0, len(issue.versions) - VERSIONS_KEPT))
        return None if self._state.history == "null" else page

    def _edits(self, issue: Issue) -> list[Version]:
        until = self._state.clock.at - timedelta(seconds=self._state.lag)
        known = [edit for edit in issue.edits if edit.at <= until]
        return known if len(known) > 1 else []

    def _comment(self, comment: Any) -> Tree:
        own = comment.author is self._token.account
        now = Version(comment.author, comment.at, comment.body)
        edits = [now, *reversed(comment.earlier)] if comment.earlier else []
        return {
            "fullDatabaseId": str(comment.id),
            "body": comment.body,
            "viewerDidAuthor": own,
            "userContentEdits": lambda first: _connection(edits, first, None, _edit),
        }

    def _deployments(
        self, first: int, after: str | None = None, environments: list[str] | None = None, **__: Any
    ) -> Tree:
        self._needs("deployments", "read")
        newest = reversed(self._state.deployments)
        found = [one for one in newest if environments is None or one.environment in environments]
        return _connection(found, first, after, _deployment)


def _connection(items: list[Any], first: int, after: str | None, show: Callable[[Any], Tree], *, gone: int = 0) -> Tree:
    """Return a page. A cursor says how many older items follow, so that newer ones don't move the next page.

    ``gone`` are older ones that are no longer kept.
    """
    begin = 0 if after is None else len(items) + gone - int(after)
    page = items[begin : begin + first]
    left = len(items) - begin - len(page)
    info = {"hasNextPage": left > 0, "endCursor": str(left + gone) if page else None}
    return {"nodes": [show(item) for item in page], "pageInfo": info}


def _actor(account: Account) -> Tree | None:
    return None if account.deleted else {"__typename": account.kind, "login": account.login}


def _edit(version: Version) -> Tree:
    return {"editedAt": moment(version.at), "diff": version.body, "editor": _actor(version.editor)}


def _deployment(one: Deployment) -> Tree:
    return {
        "databaseId": one.id,
        "task": one.task,
        "commitOid": one.sha,
        "payload": json.dumps(one.payload),
        "createdAt": moment(one.at),
        "creator": _actor(one.creator) or {"__typename": "User", "login": "ghost"},
        "latestStatus": _status(one.statuses[-1]) if one.statuses else None,
    }


def _status(one: Status) -> Tree:
    return {
        "id": f"DES_{one.id}",
        "state": one.state.upper(),
        "description": one.description,
        "logUrl": one.log_url or None,
        "createdAt": moment(one.at),
        "creator": _actor(one.creator) or {"__typename": "User", "login": "ghost"},
    }
