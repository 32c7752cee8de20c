"""The keys of ``sluiceway.yaml`` as pydantic models, with their defaults.

The descriptions and the docstrings of the models are for users: they go into the JSON Schema, which
editors show, and into the docs.
"""

from typing import Annotated, Any, Literal

from pydantic import BeforeValidator, Discriminator, Field, Tag

from sluiceway.adapters.options import Line, Maybe, Minutes, Options, Whole
from sluiceway.config.key_types import (
    MAPPING_TAG,
    STRING_TAG,
    Environment,
    FilePath,
    Glob,
    Id,
    InputGlob,
    Label,
    Name,
    Repository,
    StackPath,
    Tickers,
    TimeZone,
    Title,
    ValueGlob,
    choose_mapping_tag,
)
from sluiceway.config.rule_keys import AutoDeploy, Destroy, Hold, ProtectGlob, Unprotect
from sluiceway.config.setting_keys import SettingSource
from sluiceway.config.variables import VariableName


def _check_scan_values(value: Any) -> Any:
    if not isinstance(value, bool) and value != "internal":
        raise ValueError("expected true, false or `internal`")
    return value


TargetNames = Annotated[list[Name], Field(json_schema_extra={"minItems": 1, "uniqueItems": True})]
"""Only for the schema: the expansion checks this key, and removes it."""


class StackDrift(Options):
    """Settings of the drift check of one stack."""

    enabled: Maybe[bool] = Field(
        default=None,
        description=(
            "Whether scans check this stack for drift. Defaults to the top-level `drift.enabled`."
        ),
    )


class StackKeys(Options):
    """One stack: a directory or a file that is previewed and deployed as a unit."""

    path: StackPath = Field(
        description=(
            "The stack's directory (for kubectl also a single file), relative to the root of the "
            "repo, with forward slashes; `.` is the root. With `*` or `**`, the entry is one stack "
            "for each directory that matches and has files for the tool."
        ),
        examples=["apps/web", ".", "charts/*"],
    )
    targets: Maybe[TargetNames] = Field(
        default=None,
        description="Makes the entry one stack for each of these targets, named after it.",
        examples=[["staging", "prod"]],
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
        description=(
            "The tool that deploys the stack. Without it, the entry adds settings to a stack "
            "that was found."
        ),
        examples=["kubectl"],
    )
    options: Maybe[dict[str, Any]] = Field(default=None, description="The options of the tool.")
    set: dict[Line, SettingSource] = Field(
        default={},
        description=(
            "Values that go into the stack: Helm values, variables of a root module, Pulumi "
            "config, or `${NAME}` in manifests. Each is a scalar, `{value: ANY}`, `{env: NAME}` or "
            "`{stack: ID, output: NAME}`."
        ),
        examples=[{"replicaCount": 3, "image.tag": {"env": "IMAGE_TAG"}}],
    )
    inputs: list[InputGlob] = Field(
        default=[],
        description=(
            "Globs of other files that the stack uses, relative to the root; use `../` for the "
            "rest of the checkout. A push that changes one of them previews the stack, and an "
            "approval covers them."
        ),
        examples=[["base/**"]],
    )
    preview_timeout: Minutes = Field(
        default=10,
        description=(
            "Time limit of a preview, in minutes. The drift check has its own limit of the same "
            "length."
        ),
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
            "A file of `NAME=value` lines for the tool's environment, relative to the root of "
            "the repo. Its values are masked in logs, except `HELM_KUBECONTEXT` and "
            "`TF_WORKSPACE`."
        ),
    )
    environment: Maybe[Environment] = Field(
        default=None,
        description=(
            "The GitHub environment of the stack's deployment records. Its rules apply only to a "
            "job that names it."
        ),
    )
    tickers: Maybe[Tickers] = Field(
        default=None,
        description="Overrides the top-level `tickers` for this stack.",
    )
    protect: list[ProtectGlob] = Field(
        default=[], description="Adds to the `protect` of the target and of the top level."
    )
    unprotect: Unprotect = Field(
        default=[],
        description=(
            "Exact addresses that `protect` doesn't apply to. With `targets`, a list for each "
            "target: `{staging: [ADDRESS]}`."
        ),
        examples=[["aws_db_instance.legacy"]],
    )
    hold: Maybe[Hold] = Field(default=None, description="Why this stack must not be deployed.")
    auto_deploy: Maybe[AutoDeploy] = Field(
        default=None,
        description="Replaces the inherited `autoDeploy` for this stack. `[]` turns it off.",
    )
    destroy: Destroy = Field(
        default=False,
        description=(
            "Retires the stack: its row deletes all that it deployed. With `targets`, a list of "
            "the targets to retire."
        ),
    )


class TargetKeys(Options):
    """One place that entries are deployed to, with the settings that its stacks share."""

    vars: dict[VariableName, Any] = Field(
        default={},
        description="The values of `${NAME}` in the entries that have this target.",
        examples=[{"context": "eks-prod", "replicas": 3}],
    )
    preview_timeout: Maybe[Minutes] = Field(
        default=None, description="The default `previewTimeout` of its stacks."
    )
    deploy_timeout: Maybe[Minutes] = Field(
        default=None, description="The default `deployTimeout` of its stacks."
    )
    drift: Maybe[StackDrift] = Field(default=None, description="The default `drift` of its stacks.")
    env_file: Maybe[FilePath] = Field(
        default=None, description="An env file that is read before each stack's own."
    )
    environment: Maybe[Environment] = Field(
        default=None, description="The `environment` of its stacks. An entry can't override it."
    )
    tickers: Maybe[Tickers] = Field(
        default=None, description="The `tickers` of its stacks. An entry can't override them."
    )
    protect: list[ProtectGlob] = Field(
        default=[], description="Adds to the top-level `protect` for its stacks."
    )
    hold: Maybe[Hold] = Field(
        default=None, description="Why its stacks must not be deployed. An entry can't override it."
    )
    auto_deploy: Maybe[AutoDeploy] = Field(
        default=None, description="Replaces the top-level `autoDeploy` for its stacks."
    )


class IgnoredKeys(Options):
    """Stacks to skip, with a reason."""

    glob: Glob = Field(description="A glob of stack ids.")
    reason: Line = Field(description="Why they are skipped.")


IgnoreItem = Annotated[
    Annotated[Glob, Tag(STRING_TAG)] | Annotated[IgnoredKeys, Tag(MAPPING_TAG)],
    Discriminator(choose_mapping_tag),
]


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
        description=(
            "Globs of files that belong to no stack: a push that changes only these previews "
            "nothing, and moves no hash."
        ),
        examples=[["docs/**", "**/*.md"]],
    )
    log_diff: bool = Field(
        default=False,
        description=(
            "Print the tool's own diff of each pending stack to the job log. It contains values "
            "in clear text."
        ),
    )
    values: Annotated[bool | Literal["internal"], BeforeValidator(_check_scan_values)] = Field(
        default=False,
        description=(
            "Show the rows with their values in the run's summary, if the repo is private. "
            "`internal` allows that in an internal repo too."
        ),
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
            "Globs of field paths whose values are shown as `old → new`. All other values are "
            "hidden."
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
    notify: bool = Field(
        default=False,
        description="Comment on the dashboard issue when there is new drift or a new failure.",
    )


class FileKeys(Options):
    """What Sluiceway previews and deploys."""

    repository: Maybe[Repository] = Field(
        default=None,
        description=(
            "The repo's `OWNER/NAME`, unless `--repository` or `GITHUB_REPOSITORY` is set. It is "
            "part of each inventory's name, so spell it as your CI does."
        ),
        examples=["octo-org/shop"],
    )
    former_repositories: list[Repository] = Field(
        default=[],
        description=(
            "The names that this repo had before it was renamed or moved. Stacks with `prune` "
            "take over the inventories of those names, so don't list a name that another repo "
            "uses now."
        ),
        examples=[["octo-org/old-shop"]],
    )
    targets: dict[Name, TargetKeys] = Field(
        default={},
        description="The places that entries are deployed to, such as clusters or environments.",
    )
    stacks: list[StackKeys] = Field(
        default=[], description="The stacks of this repo, and settings of those that are found."
    )
    drift: DriftKeys = Field(default=DriftKeys(), description="Drift settings for all stacks.")
    ignore: list[IgnoreItem] = Field(
        default=[],
        description="Stacks to skip: globs of ids, or mappings with `glob` and `reason`.",
        examples=[["sandbox/**", {"glob": "legacy/*", "reason": "Moves to Helm first"}]],
    )
    deploys: bool = Field(default=True, description="Whether a tick on the dashboard deploys.")
    tickers: Tickers = Field(
        default="write",
        description=(
            "Who may deploy from the dashboard: everyone with that role in the repo, or a list "
            "of logins. Write access is always required."
        ),
    )
    protect: list[ProtectGlob] = Field(
        default=[],
        description="Globs of the types and addresses that no deploy may delete or replace.",
        examples=[["aws_db_instance", "PersistentVolumeClaim"]],
    )
    hold: Maybe[Hold] = Field(default=None, description="Why no stack may be deployed.")
    auto_deploy: Maybe[AutoDeploy] = Field(
        default=None,
        description=(
            "The changes that need no approval. It doesn't apply to a stack that has no entry, or "
            "whose entry or target has `tickers`."
        ),
    )
    scan: ScanKeys = Field(default=ScanKeys(), description="Settings of scans.")
    dashboard: DashboardKeys = Field(
        default=DashboardKeys(), description="Settings of the dashboard issue."
    )
