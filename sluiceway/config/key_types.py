"""The types of single values in ``sluiceway.yaml``, with their rules.

A ``_check`` function returns its value in normal form, or raises ``ValueError`` with a message for
the user.
"""

import re
from typing import Annotated, Any, Literal

from pydantic import AfterValidator, BeforeValidator, Discriminator, Field, Tag

from sluiceway.adapters.options import Options, Text, text_of
from sluiceway.config.document import printable

REPOSITORY = r"[A-Za-z0-9._-]+(?:/[A-Za-z0-9._-]+)+"
"""``OWNER/NAME``. Some hosts have groups between the two."""

_TIME_ZONE = r"[A-Za-z0-9_+-]+(?:/[A-Za-z0-9_+-]+)*"
_LOGIN = r"[A-Za-z0-9][A-Za-z0-9_-]{0,99}"
_CONTROL_CHARACTER = re.compile("[\x00-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff]")
_WINDOWS_DRIVE = re.compile(r"[A-Za-z]:/")
_UNSUPPORTED_GLOB_SYNTAX = re.compile(r"[{}\[\]]|^!")
_ONLY_WILDCARDS = re.compile(r"""[*.\[\]"]*""")
_ROLES = ("write", "maintain", "admin")
_MAX_LABEL_LENGTH = 50
"""GitHub's limit."""


def repo_path(value: str) -> str:
    """Check a path in the repo, and strip a leading ``./`` and a trailing ``/``."""
    if not value:
        raise ValueError("is empty: write `.` for the root of the repo")
    reject_control_characters(value)
    if "\\" in value:
        raise ValueError("contains a backslash: use forward slashes")
    if value.startswith("/") or _WINDOWS_DRIVE.match(value):
        raise ValueError("is absolute: write it relative to the root of the repo")

    segments = value.split("/")
    if ".." in segments:
        raise ValueError("contains `..`: write it relative to the root of the repo")

    normalized = "/".join(segment for segment in segments if segment not in ("", ".")) or "."
    stripped = value.removeprefix("./").rstrip("/") or "."
    if stripped != normalized:
        raise ValueError(f"has redundant slashes or dots: write `{printable(normalized)}`")
    return normalized


def reject_control_characters(value: str) -> None:
    if _CONTROL_CHARACTER.search(value):
        raise ValueError("contains a control character or a line break: remove it")


def _check_file_path(value: str) -> str:
    path = repo_path(value)
    if path == "." or value.endswith("/"):
        raise ValueError("names a directory, expected a file")
    return path


def _check_glob(value: str) -> str:
    """Check a glob of stack ids or paths, in the syntax of ``sluiceway.model.globs``."""
    if unsupported := _UNSUPPORTED_GLOB_SYNTAX.search(value):
        raise ValueError(
            f"contains `{unsupported.group()}`, which globs don't support: only `*`, `**` and `?` "
            "are special"
        )
    glob = repo_path(value)
    reject_partial_double_star(glob)
    return glob


def reject_partial_double_star(glob: str) -> None:
    if any("**" in segment and segment != "**" for segment in glob.split("/")):
        raise ValueError(
            "has `**` next to other characters: use `**` alone between slashes, or `*` within a "
            "name"
        )


def _check_input_glob(value: str) -> str:
    """Check a glob that may start with ``../``, since the root may be below the checkout's top."""
    glob = re.sub(r"^(?:\.\./)+", "", value)
    parent_steps = value.removesuffix(glob)
    if ".." in glob.split("/") or (parent_steps and glob in ("", ".")):
        raise ValueError(
            "may have `..` only at its start, followed by a name, as in `../../modules/**`"
        )
    return parent_steps + _check_glob(glob)


def _check_value_glob(value: str) -> str:
    """Check a glob of ``showValues``. It must name a field, so that it can't reveal everything."""
    reject_control_characters(value)
    if "**" in value:
        raise ValueError(
            "contains `**`, which could reveal more values than you intend: use one `*` for each "
            "name"
        )
    if _ONLY_WILDCARDS.fullmatch(value):
        raise ValueError(
            "has only wildcards, so it would show every value at that depth: name a field"
        )
    return value


def _check_time_zone(value: str) -> str:
    import zoneinfo  # noqa: PLC0415 - few files set a time zone

    try:
        zoneinfo.ZoneInfo(value)
    except (zoneinfo.ZoneInfoNotFoundError, ValueError, OSError):
        # A machine without a time zone database can only check the form of the name.
        if zoneinfo.available_timezones() or not re.fullmatch(_TIME_ZONE, value):
            raise ValueError(
                "expected the name of an IANA time zone, such as `UTC` or `Europe/Berlin`"
            ) from None
    return value


def _check_role(value: str) -> str:
    if value not in _ROLES:
        raise ValueError("expected `write`, `maintain` or `admin`, or a list of logins")
    return value


def _check_login(value: str) -> str:
    if value in _ROLES:
        raise ValueError(f"is a role, not a login: write `tickers: {value}`, without a list")
    if value.startswith("@"):
        raise ValueError("starts with `@`: write the login alone")
    if not re.fullmatch(_LOGIN, value):
        raise ValueError("expected a GitHub login: letters, digits and `-`")
    return value


def _check_logins(logins: list[str]) -> list[str]:
    if not logins:
        raise ValueError(
            "is an empty list: to turn deploys off, write `deploys: false` at the top of the file"
        )
    return logins


def _check_label(value: str) -> str:
    is_one_line = value.strip() and not _CONTROL_CHARACTER.search(value)
    if not is_one_line or "," in value or len(value) > _MAX_LABEL_LENGTH:
        raise ValueError(
            f"expected the name of a label: one line of at most {_MAX_LABEL_LENGTH} characters, "
            "without a comma"
        )
    return value


# The pattern after a check function is for the JSON Schema, and only approximates the function.
_NOT_ABSOLUTE = r"(?!/)"
_NOT_NEGATED = r"(?!!)"
_NO_PARENT_SEGMENT = r"(?!(?:.*/)?\.\.(?:/|$))"
_NOT_BLANK = r"(?=.*\S)"
_LINE_CHARACTER = r"[^\u0000-\u001f\u007f-\u009f]"
_PATH = _NOT_ABSOLUTE + _NO_PARENT_SEGMENT + r"[^\\\u0000-\u001f]+"
_GLOB = _NOT_ABSOLUTE + _NOT_NEGATED + _NO_PARENT_SEGMENT + r"[^\\{}\[\]\u0000-\u001f]+"

StackPath = Annotated[str, Text(repo_path, _PATH)]
FilePath = Annotated[str, Text(_check_file_path, _PATH)]
Glob = Annotated[str, Text(_check_glob, _GLOB)]
InputGlob = Annotated[str, Text(_check_input_glob, r"(?:\.\./)*" + _GLOB)]
ValueGlob = Annotated[str, Text(_check_value_glob, r"(?!.*\*\*)(?![*.\[\]\"]*$)[^\u0000-\u001f]+")]
Name = Annotated[str, text_of(r"[A-Za-z0-9._-]+", "letters, digits, `.`, `_` and `-`")]
Id = Annotated[str, text_of(r"[A-Za-z0-9._/:@+-]+", "letters, digits and `. _ / : @ + -`")]
Environment = Annotated[
    str, text_of(_NOT_BLANK + _LINE_CHARACTER + "{1,255}", "one line of at most 255 characters")
]
Title = Annotated[
    str, text_of(_NOT_BLANK + _LINE_CHARACTER + "{1,256}", "one line of at most 256 characters")
]
Repository = Annotated[str, text_of(REPOSITORY, "OWNER/NAME")]
Login = Annotated[str, Text(_check_login, r"(?!(?:write|maintain|admin)$)" + _LOGIN)]
TimeZone = Annotated[str, Text(_check_time_zone, _TIME_ZONE)]
Label = Annotated[str, Text(_check_label, _NOT_BLANK + r"[^,\u0000-\u001f]{1,50}")]

# Some keys have two forms. A tag selects the form, so that pydantic reports only its errors.
STRING_TAG = "<text>"
LIST_TAG = "<list>"
MAPPING_TAG = "<mapping>"


def choose_list_tag(value: Any) -> str:
    return LIST_TAG if isinstance(value, list) else STRING_TAG


def choose_mapping_tag(value: Any) -> str:
    return MAPPING_TAG if isinstance(value, (dict, Options)) else STRING_TAG


_Role = Annotated[
    Literal["write", "maintain", "admin"], BeforeValidator(_check_role), Tag(STRING_TAG)
]
_Logins = Annotated[
    list[Login],
    AfterValidator(_check_logins),
    Field(json_schema_extra={"minItems": 1}),
    Tag(LIST_TAG),
]
Tickers = Annotated[_Role | _Logins, Discriminator(choose_list_tag)]
