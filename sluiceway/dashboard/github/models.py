"""The objects of GitHub's API, as frozen models that validate its JSON.

Validation is strict. If a field is missing or has another type, the whole response counts as
unreadable, because a guess could attribute a tick to the wrong user. Fields that no model declares
are ignored. Our GraphQL queries give their fields REST's names, so one model reads both.
"""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import IntEnum, StrEnum
from typing import Annotated, Any, Self

from pydantic import (
    AliasChoices,
    AliasPath,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    PlainValidator,
    field_validator,
    model_validator,
)

Json = Mapping[str, Any]

MAX_COMPARED_FILES = 300
"""A comparison lists at most this many files, and does not say whether there are more."""

# GraphQL sends large ids as strings.
_Integer = Annotated[int, BeforeValidator(int)]
_Time = Annotated[datetime, PlainValidator(datetime.fromisoformat)]
_NullAsEmpty = Annotated[str, BeforeValidator(lambda value: "" if value is None else value)]


class _Model(BaseModel):
    model_config = ConfigDict(strict=True, frozen=True, hide_input_in_errors=True, defer_build=True)


class AccountKind(StrEnum):
    """The type of an account. Only a ``PERSON`` can approve a deploy."""

    PERSON = "person"
    BOT = "bot"
    DELETED = "deleted"
    OTHER = "other"
    """An organization, a mannequin, or a type that we don't know."""


class _AccountJson(_Model):
    login: str
    type: Any = Field(validation_alias=AliasChoices("type", "__typename"))


@dataclass(frozen=True, slots=True)
class Actor:
    """An account. A bot's login ends with ``[bot]``, and a deleted account's login is ``ghost``."""

    login: str
    kind: AccountKind

    @classmethod
    def parse(cls, data: Json | None) -> Self:
        """Parse an account of REST or GraphQL. GraphQL sends null for a deleted account."""
        if data is None or data["login"] == "ghost":
            return cls("ghost", AccountKind.DELETED)

        account = _AccountJson.model_validate(data)
        if account.type == "Bot":
            # Only REST adds the suffix.
            return cls(f"{account.login.removesuffix('[bot]')}[bot]", AccountKind.BOT)
        if account.type == "User":
            return cls(account.login, AccountKind.PERSON)
        return cls(account.login, AccountKind.OTHER)


_Actor = Annotated[Actor, PlainValidator(Actor.parse)]


class Role(IntEnum):
    """A role in a repository. Each role includes the permissions of the lower ones."""

    NONE = 0
    READ = 1
    TRIAGE = 2
    WRITE = 3
    MAINTAIN = 4
    ADMIN = 5


_ROLES = {role.name.lower(): role for role in Role} | {"pull": Role.READ, "push": Role.WRITE}


class Permission(_Model):
    """An account's role in the repository."""

    role: Role
    user: _Actor

    @model_validator(mode="before")
    @classmethod
    def _find_role(cls, data: Json) -> Json:
        """Prefer the flags to the role's name, because they also describe a custom role."""
        flags = (data["user"] or {}).get("permissions")
        if flags is None:
            names = [data["role_name"]]
        else:
            names = [name for name, granted in flags.items() if granted is True]
        role = max((_ROLES.get(name, Role.NONE) for name in names), default=Role.NONE)
        return {**data, "role": role}


class Repository(_Model):
    """The facts that decide whether a run may work on the dashboard, and show values."""

    fork: bool
    default_branch: str
    visibility: str = ""


class Issue(_Model):
    """An issue at the moment when it was read."""

    number: _Integer
    node_id: str
    title: str
    body: _NullAsEmpty
    locked: bool
    labels: tuple[str, ...]
    url: str = Field(validation_alias="html_url")
    updated_at: _Time
    closed_at: _Time | None

    @field_validator("labels", mode="before")
    @classmethod
    def _get_label_names(cls, labels: Any) -> tuple[Any, ...]:
        return tuple(label if isinstance(label, str) else label["name"] for label in labels)

    def has_label(self, name: str) -> bool:
        """Check for a label, ignoring case as GitHub does."""
        return name.lower() in {label.lower() for label in self.labels}


class PullRequest(_Model):
    """The current state of a pull request."""

    head: str = Field(validation_alias=AliasPath("head", "sha"))
    """The last commit of its branch."""
    base: str = Field(validation_alias=AliasPath("base", "ref"))
    """The branch that it would be merged into."""


class Comment(_Model):
    """A comment on an issue or a pull request."""

    id: _Integer
    author: _Actor = Field(validation_alias="user")
    body: _NullAsEmpty = ""
    url: str = Field(validation_alias="html_url")


class Revision(_Model):
    """One version of the body of an issue or a comment, which GraphQL calls ``UserContentEdit``."""

    editor: _Actor
    at: _Time = Field(validation_alias="editedAt")
    body: str | None = Field(validation_alias="diff")
    """The whole body after the edit, despite GitHub's name. None if a user removed the revision."""


@dataclass(frozen=True, slots=True)
class History:
    """An issue's body and its revisions."""

    body: str
    edits: tuple[Revision, ...]
    """Newest first, ending with the body as it was created. Empty if it was never edited."""
    complete: bool
    """False if there are older revisions than were requested, or than GitHub keeps."""


class State(StrEnum):
    """The state of a deployment status."""

    QUEUED = "queued"
    WAITING = "waiting"
    PENDING = "pending"
    IN_PROGRESS = "in_progress"
    SUCCESS = "success"
    FAILURE = "failure"
    ERROR = "error"
    INACTIVE = "inactive"

    @property
    def is_open(self) -> bool:
        """Whether a deployment in this state has no result yet."""
        return self in {State.QUEUED, State.WAITING, State.PENDING, State.IN_PROGRESS}


class Status(_Model):
    """One status of a deployment."""

    id: str = Field(validation_alias="node_id")
    state: State
    description: _NullAsEmpty
    log_url: _NullAsEmpty
    creator: _Actor
    created_at: _Time

    @model_validator(mode="before")
    @classmethod
    def _fall_back_to_target_url(cls, data: Json) -> Json:
        return {**data, "log_url": data.get("log_url") or data.get("target_url")}

    @field_validator("state", mode="before")
    @classmethod
    def _parse_state(cls, name: str) -> State:
        # GraphQL writes states in upper case.
        return State(name.lower())


class Deployment(_Model):
    """A deployment, which may be one of our records or belong to another workflow."""

    id: _Integer
    task: _NullAsEmpty
    sha: str
    payload: Json
    """Empty if the payload is not a JSON object."""
    creator: _Actor
    created_at: _Time

    @field_validator("payload", mode="plain")
    @classmethod
    def _parse_payload(cls, payload: Any) -> Json:
        # GraphQL encodes the payload as a JSON string, and the payload may itself be such a string.
        for _ in range(2):
            if isinstance(payload, str):
                try:
                    payload = json.loads(payload)
                except ValueError:
                    return {}
        return payload if isinstance(payload, dict) else {}


class _ChangedFile(_Model):
    filename: str
    previous_filename: str = Field(validation_alias=AliasChoices("previous_filename", "filename"))


@dataclass(frozen=True, slots=True)
class Comparison:
    """The difference between a base commit and a head commit."""

    files: frozenset[str] | None
    """None if any file may have changed: the list is full or unusable, or the head is not ahead."""
    ahead: bool | None
    """Whether the head is the base or descends from it. None if that is unknown."""

    @classmethod
    def parse(cls, data: Json) -> Self:
        """Parse a comparison. A renamed file counts under both of its names."""
        ahead = data["status"] in {"ahead", "identical"}
        files = data.get("files")
        if not ahead or not isinstance(files, list) or len(files) >= MAX_COMPARED_FILES:
            return cls(None, ahead)

        names: set[str] = set()
        for file in map(_ChangedFile.model_validate, files):
            names |= {file.filename, file.previous_filename}
        return cls(frozenset(names), ahead)


class Run(_Model):
    """One attempt of a workflow run."""

    status: str
    ended: Annotated[datetime | None, PlainValidator(datetime.fromisoformat)] = None
    """When the attempt ended, or a later time. None while it is running."""

    @model_validator(mode="before")
    @classmethod
    def _find_end(cls, data: Json) -> Json:
        if data["status"] == "completed":
            return {"status": data["status"], "ended": data["updated_at"]}
        return {"status": data["status"]}
