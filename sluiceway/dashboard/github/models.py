"""GitHub's objects as frozen values, each parsed from its JSON.

A parser raises ``KeyError``, ``TypeError`` or ``ValueError`` for a field that is missing or of another type: the whole
response then counts as unreadable.
"""

import json
from base64 import b64decode
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import IntEnum, StrEnum
from typing import Any, Self

Json = Mapping[str, Any]

MOST_FILES = 300
"""A comparison names this many files at most, and doesn't say that there are more."""


class Kind(StrEnum):
    """What an account is. ``OTHER`` is an organization, a mannequin or the like: nobody who could approve."""

    PERSON = "person"
    BOT = "bot"
    DELETED = "deleted"
    OTHER = "other"


@dataclass(frozen=True, slots=True)
class Actor:
    """An account. A bot's login ends with ``[bot]``; a deleted account's is ``ghost``."""

    login: str
    kind: Kind

    @classmethod
    def parse(cls, data: Json | None) -> Self:
        """Parse an account of REST (``type``) or GraphQL (``__typename``); null is a deleted one."""
        if data is None or data["login"] == "ghost":
            return cls("ghost", Kind.DELETED)
        login, kind = text(data["login"]), data["type"] if "type" in data else data["__typename"]
        if kind == "Bot":
            return cls(f"{login.removesuffix('[bot]')}[bot]", Kind.BOT)
        return cls(login, Kind.PERSON if kind == "User" else Kind.OTHER)


class Role(IntEnum):
    """A role in a repository; each may do all that the lower ones may."""

    NONE = 0
    READ = 1
    TRIAGE = 2
    WRITE = 3
    MAINTAIN = 4
    ADMIN = 5


_ROLES = {**{role.name.lower(): role for role in Role}, "pull": Role.READ, "push": Role.WRITE}


@dataclass(frozen=True, slots=True)
class Permission:
    """An account's role in the repository."""

    role: Role
    user: Actor

    @classmethod
    def parse(cls, data: Json) -> Self:
        """Parse the role from the flags where there are any: they also tell what a custom role may do."""
        flags = (data["user"] or {}).get("permissions")
        names = (
            [data["role_name"]]
            if flags is None
            else [name for name, may in flags.items() if may is True]
        )
        return cls(
            max((_ROLES.get(name, Role.NONE) for name in names), default=Role.NONE),
            Actor.parse(data["user"]),
        )


@dataclass(frozen=True, slots=True)
class Repository:
    """Whether the repository is a fork, and its default branch."""

    fork: bool
    default_branch: str

    @classmethod
    def parse(cls, data: Json) -> Self:
        """Parse a repository."""
        return cls(_flag(data["fork"]), text(data["default_branch"]))


@dataclass(frozen=True, slots=True)
class Issue:
    """An issue as it was when it was read. ``body`` is empty where there is none."""

    number: int
    node_id: str
    title: str
    body: str
    locked: bool
    labels: tuple[str, ...]
    url: str
    updated_at: datetime
    closed_at: datetime | None

    @classmethod
    def parse(cls, data: Json) -> Self:
        """Parse an issue."""
        return cls(
            number=int(data["number"]),
            node_id=text(data["node_id"]),
            title=text(data["title"]),
            body=_optional(data["body"]),
            locked=_flag(data["locked"]),
            labels=tuple(
                label if isinstance(label, str) else text(label["name"]) for label in data["labels"]
            ),
            url=text(data["html_url"]),
            updated_at=_time(data["updated_at"]),
            closed_at=None if data["closed_at"] is None else _time(data["closed_at"]),
        )

    def has_label(self, name: str) -> bool:
        """Tell whether it has a label; GitHub ignores case."""
        return name.lower() in {label.lower() for label in self.labels}


@dataclass(frozen=True, slots=True)
class PullRequest:
    """A pull request as it is now: the last commit of its branch, and the branch that it would be merged into."""

    head: str
    base: str

    @classmethod
    def parse(cls, data: Json) -> Self:
        """Parse a pull request."""
        return cls(text(data["head"]["sha"]), text(data["base"]["ref"]))


@dataclass(frozen=True, slots=True)
class Comment:
    """A comment on an issue or a pull request."""

    id: int
    author: Actor
    body: str
    url: str

    @classmethod
    def parse(cls, data: Json) -> Self:
        """Parse a comment."""
        return cls(
            int(data["id"]),
            Actor.parse(data["user"]),
            _optional(data.get("body")),
            text(data["html_url"]),
        )


@dataclass(frozen=True, slots=True)
class Revision:
    """One version of an issue's body: who wrote it, and when. ``body`` is None where somebody removed that version."""

    editor: Actor
    at: datetime
    body: str | None

    @classmethod
    def parse(cls, data: Json) -> Self:
        """Parse a ``UserContentEdit``. What GitHub calls its ``diff`` is the whole body after it."""
        body = None if data["diff"] is None else text(data["diff"])
        return cls(Actor.parse(data["editor"]), _time(data["editedAt"]), body)


@dataclass(frozen=True, slots=True)
class History:
    """An issue's body and its revisions, newest first; the last is the body as it was created.

    An issue that was never edited has none. ``whole`` is False where there are older ones than were asked for, or than
    GitHub keeps.
    """

    body: str
    edits: tuple[Revision, ...]
    whole: bool


class State(StrEnum):
    """What a deployment status says."""

    QUEUED = "queued"
    WAITING = "waiting"
    PENDING = "pending"
    IN_PROGRESS = "in_progress"
    SUCCESS = "success"
    FAILURE = "failure"
    ERROR = "error"
    INACTIVE = "inactive"

    @property
    def open(self) -> bool:
        """Whether a deployment in this state still waits for its result."""
        return self in {State.QUEUED, State.WAITING, State.PENDING, State.IN_PROGRESS}


@dataclass(frozen=True, slots=True)
class Status:
    """One status of a deployment. ``description`` and ``log_url`` are empty where there is none."""

    id: str
    state: State
    description: str
    log_url: str
    creator: Actor
    created_at: datetime

    @classmethod
    def parse(cls, data: Json) -> Self:
        """Parse a status of REST, or of GraphQL: our query gives its fields REST's names."""
        return cls(
            id=text(data["node_id"]),
            state=State(text(data["state"]).lower()),
            description=_optional(data["description"]),
            log_url=_optional(data.get("log_url") or data.get("target_url")),
            creator=Actor.parse(data["creator"]),
            created_at=_time(data["created_at"]),
        )


@dataclass(frozen=True, slots=True)
class Deployment:
    """A deployment. ``payload`` is empty where it is no object."""

    id: int
    task: str
    sha: str
    payload: Json
    creator: Actor
    created_at: datetime

    @classmethod
    def parse(cls, data: Json) -> Self:
        """Parse a deployment of REST, or of GraphQL: our query gives its fields REST's names."""
        return cls(
            id=int(data["id"]),
            task=_optional(data["task"]),
            sha=text(data["sha"]),
            payload=_payload(data["payload"]),
            creator=Actor.parse(data["creator"]),
            created_at=_time(data["created_at"]),
        )


@dataclass(frozen=True, slots=True)
class Comparison:
    """What lies between two commits. ``ahead``: the second is the first, or comes after it; None: not known.

    ``files`` is None where any file may have changed: there are 300 or more, or the second commit is not ahead.
    """

    files: frozenset[str] | None
    ahead: bool | None

    @classmethod
    def parse(cls, data: Json) -> Self:
        """Parse a comparison; a renamed file counts by both names."""
        ahead, files = data["status"] in {"ahead", "identical"}, data.get("files")
        if not ahead or files is None or len(files) >= MOST_FILES:
            return cls(None, ahead)
        before = (file["previous_filename"] for file in files if "previous_filename" in file)
        return cls(frozenset(map(text, (*(file["filename"] for file in files), *before))), ahead)


@dataclass(frozen=True, slots=True)
class Run:
    """One attempt of a workflow run. ``ended`` is when it ended, or later; None while it goes on."""

    ended: datetime | None

    @classmethod
    def parse(cls, data: Json) -> Self:
        """Parse an attempt."""
        return cls(_time(data["updated_at"]) if text(data["status"]) == "completed" else None)


def content(data: Any) -> bytes:
    """Return the bytes of a file; none where GitHub sends none, as of a directory or a file over 1 MB."""
    return (
        b64decode(text(data["content"]))
        if isinstance(data, dict) and data.get("encoding") == "base64"
        else b""
    )


@dataclass(frozen=True, slots=True)
class Allowance:
    """How many requests are left of a rate limit, and until when."""

    left: int
    until: datetime


def text(given: Any) -> str:
    """Return a JSON string. Raises ``TypeError`` for anything else."""
    if not isinstance(given, str):
        raise TypeError
    return given


def listed(given: Any) -> list[Any]:
    """Return a JSON array. Raises ``TypeError`` for anything else, which is unreadable and not empty."""
    if not isinstance(given, list):
        raise TypeError
    return given


def _optional(given: Any) -> str:
    return "" if given is None else text(given)


def _flag(given: Any) -> bool:
    if not isinstance(given, bool):
        raise TypeError
    return given


def _time(given: Any) -> datetime:
    return datetime.fromisoformat(text(given))


def _payload(given: Any) -> Json:
    """Return a payload's object. GraphQL gives its JSON as text, of which the object may be text once more."""
    for _ in range(2):
        if isinstance(given, str):
            try:
                given = json.loads(given)
            except ValueError:
                return {}
    return given if isinstance(given, dict) else {}
