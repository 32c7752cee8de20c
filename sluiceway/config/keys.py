"""The keys of ``sluiceway.yaml`` as pydantic models: their rules, defaults, and the descriptions that an editor shows.

A rule returns its value normalised, or raises ``ValueError`` with the problem.
"""

import re
from typing import Annotated, Any, Literal

from pydantic import AfterValidator, BeforeValidator, Discriminator, Field, Tag

from sluiceway.adapters.options import Line, Maybe, Minutes, Options, Text, Whole, text_of
from sluiceway.config.document import printable

REPOSITORY = r"[A-Za-z0-9._-]+(?:/[A-Za-z0-9._-]+)+"
"""``OWNER/NAME``; some hosts have groups between the two."""

_CONTROL = re.compile("[\x00-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff]")
_DRIVE = re.compile(r"[A-Za-z]:/")
_SHOWS_ALL = re.compile(r"""[*.\[\]"]*""")
_ROLES = ("write", "maintain", "admin")


def repo_path(value: str) -> str:
    """Return a path below the root of the repo, without a leading ``./`` and a trailing ``/``; ``.`` is the root."""
    if not value:
        raise ValueError("is empty: write `.` for the root of the repo")
    if _CONTROL.search(value):
        raise ValueError("holds a control character or a line break: take it out")
    if "\\" in value:
        raise ValueError("holds a backslash: write forward slashes")
    if value.startswith("/") or _DRIVE.match(value):
        raise ValueError("is absolute: write it relative to the root of the repo")
    if ".." in value.split("/"):
        raise ValueError("holds `..`: write it relative to the root of the repo")
    plain = "/".join(name for name in value.split("/") if name not in ("", ".")) or "."
    if plain != (value.removeprefix("./").rstrip("/") or "."):
        raise ValueError(f"is not written plainly: write `{printable(plain)}`")
    return plain


def _file_path(value: str) -> str:
    """Return the path of a file below the root of the repo."""
    plain = repo_path(value)
    if plain == "." or value.endswith("/"):
        raise ValueError("names a directory, expected a file")
    return plain


def _glob(value: str) -> str:
    """Return a glob over stack ids or paths; see ``sluiceway.model.globs``."""
    if bad := re.search(r"[{}\[\]]|^!", value):
        raise ValueError(
            f"holds `{bad.group()}`, which no glob here knows: only `*`, `**` and `?` are special"
        )
    plain = repo_path(value)
    if any("**" in name and name != "**" for name in plain.split("/")):
        raise ValueError(
            "has `**` beside other characters: `**` stands alone between slashes, `*` within a name"
        )
    return plain


def _input_glob(value: str) -> str:
    """Return a glob over the files of the checkout, of which the root may be a directory: it may begin with ``../``."""
    rest = re.sub(r"^(?:\.\./)+", "", value)
    if ".." in rest.split("/") or (rest != value and rest in ("", ".")):
        raise ValueError(
            "takes `..` only at its start, and before a name: write it as `../../modules/**`"
        )
    return value.removesuffix(rest) + _glob(rest)


def _shown_value(value: str) -> str:
    """Return a glob over property paths; it must name something."""
    if _CONTROL.search(value):
        raise ValueError("holds a control character or a line break: take it out")
    if "**" in value:
        raise ValueError(
            "holds `**`: `*` stands for one name, so that a list shows what it names and no more"
        )
    if _SHOWS_ALL.fullmatch(value):
        raise ValueError(
            "names nothing, so it would show every value of some depth: name a property"
        )
    return value


def _time_zone(value: str) -> str:
    """Return the name of a time zone that this machine's IANA database holds."""
    from zoneinfo import ZoneInfo, ZoneInfoNotFoundError, available_timezones  # noqa: PLC0415 - few files set it

    try:
        ZoneInfo(value)
    except (ZoneInfoNotFoundError, ValueError, OSError):
        if available_timezones() or not re.fullmatch(
            r"[A-Za-z0-9_+-]+(?:/[A-Za-z0-9_+-]+)*", value
        ):
            raise ValueError(
                "expected the name of an IANA time zone, such as `UTC` or `Europe/Berlin`"
            ) from None
    return value


def _role(value: str) -> str:
    """Return the least right on the repo that may tick."""
    if value not in _ROLES:
        raise ValueError("expected `write`, `maintain` or `admin`, or a list of logins")
    return value


def _login(value: str) -> str:
    """Return a GitHub login."""
    if value in _ROLES:
        raise ValueError(f"is a right and no login: write `tickers: {value}`, without a list")
    if value.startswith("@"):
        raise ValueError("starts with `@`: write the login alone")
    if not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9_-]{0,99}", value):
        raise ValueError("expected a GitHub login: letters, digits and `-`")
    return value


def _logins(value: list[str]) -> list[str]:
    """Return who may tick; a list of nobody would be a stack that can't be deployed."""
    if not value:
        raise ValueError(
            "lists nobody: to turn deploys off, write `deploys: false` at the top of the file"
        )
    return value


def _label(value: str) -> str:
    """Return the name of a GitHub label."""
    if _CONTROL.search(value) or not value.strip() or "," in value or len(value) > 50:  # noqa: PLR2004 - GitHub's limit
        raise ValueError(
            "expected the name of a label: one line of at most 50 characters, without a comma"
        )
    return value


_RELATIVE = r"(?!/)(?!(?:.*/)?\.\.(?:/|$))[^\\\u0000-\u001f]+"

StackPath = Annotated[str, Text(repo_path, _RELATIVE)]
FilePath = Annotated[str, Text(_file_path, _RELATIVE)]
Glob = Annotated[str, Text(_glob, r"(?!/)(?!!)(?!(?:.*/)?\.\.(?:/|$))[^\\{}\[\]\u0000-\u001f]+")]
InputGlob = Annotated[
    str, Text(_input_glob, r"(?:\.\./)*(?!/)(?!!)(?!(?:.*/)?\.\.(?:/|$))[^\\{}\[\]\u0000-\u001f]+")
]
ValueGlob = Annotated[str, Text(_shown_value, r"(?!.*\*\*)(?![*.\[\]\"]*$)[^\u0000-\u001f]+")]
Name = Annotated[str, text_of(r"[A-Za-z0-9._-]+", "letters, digits, `.`, `_` and `-`")]
Id = Annotated[str, text_of(r"[A-Za-z0-9._/:@+-]+", "letters, digits and `. _ / : @ + -`")]
Environment = Annotated[
    str, text_of(r"(?=.*\S)[^\u0000-\u001f\u007f-\u009f]{1,255}", "one line, at most 255 long")
]
Repository = Annotated[str, text_of(REPOSITORY, "OWNER/NAME")]
Login = Annotated[str, Text(_login, r"(?!(?:write|maintain|admin)$)[A-Za-z0-9][A-Za-z0-9_-]{0,99}")]
TimeZone = Annotated[str, Text(_time_zone, r"[A-Za-z0-9_+-]+(?:/[A-Za-z0-9_+-]+)*")]
Label = Annotated[str, Text(_label, r"(?=.*\S)[^,\u0000-\u001f]{1,50}")]
Title = Annotated[
    str, text_of(r"(?=.*\S)[^\u0000-\u001f\u007f-\u009f]{1,256}", "one line, at most 256 long")
]

# A tag in angle brackets is dropped from the path of a problem: it names a form, no key of the file.
TEXT, LIST, MAPPING = "<text>", "<list>", "<mapping>"


def _ticker_form(value: Any) -> str:
    return LIST if isinstance(value, list) else TEXT


def _ignore_form(value: Any) -> str:
    return MAPPING if isinstance(value, (dict, Options)) else TEXT


Tickers = Annotated[
    Annotated[Literal["write", "maintain", "admin"], BeforeValidator(_role), Tag(TEXT)]
    | Annotated[
        list[Login], AfterValidator(_logins), Field(json_schema_extra={"minItems": 1}), Tag(LIST)
    ],
    Discriminator(_ticker_form),
]


class StackDrift(Options):
    """Settings of the drift check of one stack."""

    enabled: Maybe[bool] = Field(
        default=None,
        description="Whether scans check this stack for drift. Without it what the file says for all.",
    )


class StackKeys(Options):
    """One stack: a directory or a file that is previewed and deployed alone."""

    path: StackPath = Field(
        description="The stack's directory (for kubectl also a single file), relative to the root of the repo, "
        "with forward slashes; `.` is the root.",
        examples=["apps/web", "."],
    )
    name: Maybe[Name] = Field(
        default=None,
        description="Distinguishes stacks with the same path. The id becomes `path:name`.",
    )
    id: Maybe[Id] = Field(
        default=None, description="The stack's id. Defaults to `path` or `path:name`."
    )
    tool: Maybe[str] = Field(
        default=None,
        description="The tool that deploys the stack. Without it, the entry adds settings to a stack that was found.",
        examples=["kubectl"],
    )
    options: Maybe[dict[str, Any]] = Field(default=None, description="The options of the tool.")
    inputs: list[InputGlob] = Field(
        default=[],
        description="Globs of other files that the stack uses, relative to the root; `../` leads to the rest of the "
        "checkout. A push that changes one previews it.",
        examples=[["base/**"]],
    )
    preview_timeout: Minutes = Field(
        default=10,
        description="Time limit of a preview, in minutes. The drift check gets the same again.",
    )
    deploy_timeout: Maybe[Minutes] = Field(
        default=None, description="Time limit of a deploy, in minutes."
    )
    depends_on: list[Line] = Field(
        default=[],
        description="The ids of the stacks that are deployed before this one.",
        examples=[["namespaces"]],
    )
    drift: Maybe[StackDrift] = Field(default=None, description="Drift settings for this stack.")
    env_file: Maybe[FilePath] = Field(
        default=None,
        description=(
            "A file of `NAME=value` lines for the tool's environment, relative to the root of the repo. "
            "Its values are masked in logs, except `HELM_KUBECONTEXT` and `TF_WORKSPACE`."
        ),
    )
    environment: Maybe[Environment] = Field(
        default=None,
        description="The GitHub environment of the stack's deployment records. Its rules apply only to a job that "
        "names it.",
    )
    tickers: Maybe[Tickers] = Field(
        default=None,
        description="Overrides the top-level `tickers` for this stack.",
    )


class IgnoredKeys(Options):
    """Stack ids to leave out, and why."""

    glob: Glob = Field(description="A glob of stack ids.")
    reason: Line = Field(description="Why they are skipped.")


class DriftKeys(Options):
    """Drift settings for all stacks."""

    enabled: bool = Field(
        default=False,
        description="Whether scans check for drift. The command `drift` always checks.",
    )


class ScanKeys(Options):
    """Settings of scans."""

    unrelated: list[Glob] = Field(
        default=[],
        description="Globs of files that belong to no stack: a push that changes only these previews nothing.",
        examples=[["docs/**", "**/*.md"]],
    )
    log_diff: bool = Field(
        default=False,
        description="Print the tool's own diff of each pending stack to the job log. It holds values in clear text.",
    )


class DashboardKeys(Options):
    """Settings of the dashboard issue."""

    title: Title = Field(default="Sluiceway", description="The title of the dashboard issue.")
    label: Label = Field(
        default="sluiceway", description="The label by which the dashboard issue is found."
    )
    pin: bool = Field(default=False, description="Pin the dashboard issue.")
    redact: bool = Field(
        default=False,
        description="Leave the names of objects, contexts and workspaces out of the dashboard.",
    )
    read_only: bool = Field(default=False, description="Show the stacks without boxes to tick.")
    show_values: list[ValueGlob] = Field(
        default=[],
        description=(
            "Globs of field paths whose values are shown as `old → new`. All other values are hidden."
        ),
        examples=[["spec.replicas", "spec.template.spec.containers[*].image"]],
    )
    recently_deployed: Annotated[int, Whole(0, 100)] = Field(
        default=10, description="How many of the latest deploys are listed."
    )
    time_zone: TimeZone = Field(
        default="UTC",
        description="The IANA time zone in which times are written.",
        examples=["Europe/Berlin"],
    )
    in_sync_section: bool = Field(default=True, description="List the stacks that are in sync.")


class FileKeys(Options):
    """What Sluiceway previews and deploys."""

    repository: Maybe[Repository] = Field(
        default=None,
        description=(
            "The repo's `OWNER/NAME`, unless `--repository` or `GITHUB_REPOSITORY` is set. It is part of each "
            "inventory's name, so spell it as your CI does."
        ),
        examples=["octo-org/shop"],
    )
    former_repositories: list[Repository] = Field(
        default=[],
        description=(
            "The names that this repo had before it was renamed or moved. Stacks with `prune` take over the "
            "inventories of those names, so list none that another repo deploys under."
        ),
        examples=[["octo-org/old-shop"]],
    )
    stacks: list[StackKeys] = Field(
        default=[], description="The stacks of this repo, and settings of those that are found."
    )
    drift: DriftKeys = Field(default=DriftKeys(), description="Drift settings for all stacks.")
    ignore: list[
        Annotated[
            Annotated[Glob, Tag(TEXT)] | Annotated[IgnoredKeys, Tag(MAPPING)],
            Discriminator(_ignore_form),
        ]
    ] = Field(
        default=[],
        description="Stacks to skip: globs of ids, or mappings with `glob` and `reason`.",
        examples=[["sandbox/**", {"glob": "legacy/*", "reason": "Moves to Helm first"}]],
    )
    deploys: bool = Field(default=True, description="Whether a tick on the dashboard deploys.")
    tickers: Tickers = Field(
        default="write",
        description=(
            "Who may deploy from the dashboard: everyone with that role in the repo, or a list of logins. Write "
            "access is always required."
        ),
    )
    scan: ScanKeys = Field(default=ScanKeys(), description="Settings of scans.")
    dashboard: DashboardKeys = Field(
        default=DashboardKeys(), description="Settings of the dashboard issue."
    )
