"""Validates the options of a stack with ``tool: helm``, as helm v3.18.0 and v4.3.0 read them.

Each validator returns its value, or raises ``ValueError`` with the problem. The patterns also go
into the JSON schema for editors.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Annotated, Any, ClassVar

from pydantic import ConfigDict, Field

from sluiceway.adapters.helm.target import is_local_chart
from sluiceway.adapters.kubernetes.ignore_differences.option import IgnoreDifferences
from sluiceway.adapters.options import (
    Line,
    Maybe,
    Minutes,
    Misfits,
    Namespace,
    Options,
    Text,
    text_of,
)

_DNS_LABEL = r"[a-z0-9](?:[a-z0-9-]*[a-z0-9])?"
_RELEASE_NAME = rf"(?!.{{54}}){_DNS_LABEL}(?:\.{_DNS_LABEL})*"
"""At most 53 characters. Helm checks each part between dots, so it rejects ``a..b``."""

_LOCAL_CHART = r"\.\.?(?:/[^\\\u0000-\u001f]*)?"
_REMOTE_CHART = (
    r"[A-Za-z0-9_][A-Za-z0-9._-]*/[A-Za-z0-9_][A-Za-z0-9._-]*"
    r"|oci://[A-Za-z0-9.-]+(?::[0-9]{1,5})?(?:/[a-z0-9][a-z0-9._-]*)+(?:@sha256:[0-9a-f]{64})?"
)
"""Either ``repo/name``, or a chart in an OCI registry, which may be pinned by a digest."""

_CHART_IN_REPOSITORY = r"[A-Za-z0-9_][A-Za-z0-9._-]*"
_REPOSITORY = r"https?://[A-Za-z0-9.\[\]:_-]+(?:/[!-\"$->A-~]*)?"
"""Printable ASCII without credentials, a query or a fragment."""

_NUMBER = "(?:0|[1-9][0-9]*)"
_PRERELEASE_PART = f"(?:{_NUMBER}|[0-9]*[A-Za-z-][0-9A-Za-z-]*)"
_EXACT_VERSION = (
    rf"v?{_NUMBER}\.{_NUMBER}\.{_NUMBER}"
    rf"(?:-{_PRERELEASE_PART}(?:\.{_PRERELEASE_PART})*)?"
    r"(?:\+[0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*)?"
)
"""All three numbers are required, because helm reads ``1.2`` as the range ``1.2.x``."""

_VALUES_FILE = r"""(?![-/])(?![^/]*:)[^\\,"\u0000-\u001f]*[^/\\,"\u0000-\u001f]"""

_INVALID_URL_ESCAPE = re.compile(r"%(?![0-9A-Fa-f]{2})")
_TAGGED_OCI_CHART = re.compile(r"oci://[^@]*/[^/@]*:[^/@]*")

_EXPECTED_CHART = (
    "expected `./path` or `../path` for a chart of this repo, and for any other `repo/name`, "
    "`oci://host/path`, or a name together with the option `repository`"
)


def _validate_chart(value: str) -> str:
    _check_characters(value)
    if is_local_chart(value):
        if value != value.strip():
            raise ValueError("ends in whitespace, which helm drops: remove it")
        return value
    if re.fullmatch(f"{_REMOTE_CHART}|{_CHART_IN_REPOSITORY}", value):
        return value

    if value.startswith("/"):
        raise ValueError(
            "is absolute: write a chart of this repo as `./path`, relative to the stack's directory"
        )
    if value.startswith(("http://", "https://")):
        raise ValueError("is a URL: name the chart here, and its repository in `repository`")
    if _TAGGED_OCI_CHART.fullmatch(value):
        raise ValueError("contains a tag: move it to the option `version`")
    raise ValueError(_EXPECTED_CHART)


def _validate_repository(value: str) -> str:
    if value.startswith("oci://"):
        raise ValueError("is a registry: remove it, and write the chart as `oci://host/path/name`")
    if "@" in value:
        # Helm would take it only on its command line, which other processes can read.
        raise ValueError(
            "contains a login: remove this option, run `helm repo add --password-stdin` in the "
            "job, and write the chart as `repo/name`"
        )
    if not re.fullmatch(_REPOSITORY, value):
        raise ValueError(
            "expected the URL of a chart repository, such as `https://charts.example.com/stable`"
        )
    return value


def _validate_values_file(value: str) -> str:
    """Reject the paths that helm misreads: it splits the flag as CSV, and tries each as a URL."""
    _check_characters(value)
    if value.strip() == "-":
        raise ValueError("is `-`, which makes helm read its standard input: name a file")
    if value.startswith("-"):
        raise ValueError("starts with `-`, like a flag: put `./` in front of it")
    if value.startswith("/"):
        raise ValueError("is absolute: write it relative to the stack's directory")
    if ":" in value.partition("/")[0]:
        raise ValueError(
            "contains a `:`, so helm treats it as a URL: name a file of this repo, without a `:`"
        )
    if separator := re.search('[,"]', value):
        raise ValueError(
            f"contains `{separator[0]}`, at which helm splits the flag: rename the file"
        )
    if _INVALID_URL_ESCAPE.search(value):
        raise ValueError(
            "contains a `%` that helm rejects as an invalid URL escape: rename the file"
        )
    if value.endswith("/") or value.rpartition("/")[2] in (".", ".."):
        raise ValueError("names a directory, expected a file")
    return value


def _check_characters(value: str) -> None:
    if not value:
        raise ValueError("is empty: set a value, or remove the key")
    if not value.isprintable():
        raise ValueError("contains a line break or another invisible character: remove it")
    if "\\" in value:
        raise ValueError("contains a backslash: use forward slashes")


def _find_conflicting_options(options: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield each key that conflicts with another, and the problem. ``options`` is not validated."""
    if options.get("waitForJobs") is True and options.get("wait") is False:
        yield "waitForJobs", "needs `wait`, which is false: remove one of the two"

    chart = options.get("chart")
    if not isinstance(chart, str):
        return
    is_plain_name = re.fullmatch(_CHART_IN_REPOSITORY, chart) is not None
    if is_plain_name and "repository" not in options:
        yield "chart", _EXPECTED_CHART
        return
    if "repository" in options and not is_plain_name:
        yield "repository", "needs `chart` to be only a name, such as `redis`: change one of them"

    if is_local_chart(chart):
        if "version" in options:
            yield (
                "version",
                "is not allowed for a local chart, which is deployed as it is: remove it",
            )
    elif "version" not in options and (is_plain_name or re.fullmatch(_REMOTE_CHART, chart)):
        yield "version", "is required for a remote chart: set one exact version"


ReleaseName = Annotated[
    str,
    text_of(
        _RELEASE_NAME,
        "at most 53 lower-case letters, digits, `-` and `.`, with a letter or digit at both ends "
        "and around each `.`",
    ),
]
ChartName = Annotated[
    str, Text(_validate_chart, f"{_LOCAL_CHART}|{_REMOTE_CHART}|{_CHART_IN_REPOSITORY}")
]
RepositoryUrl = Annotated[str, Text(_validate_repository, _REPOSITORY)]
ChartVersion = Annotated[
    str,
    text_of(
        _EXACT_VERSION, "one exact version, such as `1.2.3` or `1.2.3-rc.1`: no range, no `latest`"
    ),
]
ValuesFile = Annotated[str, Text(_validate_values_file, _VALUES_FILE)]


class HelmOptions(Options):
    """What a Helm stack is: one release, made from one chart."""

    fits: ClassVar[Misfits | None] = _find_conflicting_options

    # This repeats the rules about `version` and `repository` for editors.
    model_config = ConfigDict(
        json_schema_extra={
            "if": {
                "properties": {"chart": {"pattern": f"^(?:{_LOCAL_CHART})$"}},
                "required": ["chart"],
            },
            "then": {"properties": {"version": False}},
            "else": {"required": ["version"]},
            "allOf": [
                {
                    "if": {
                        "properties": {"chart": {"pattern": f"^{_CHART_IN_REPOSITORY}$"}},
                        "required": ["chart"],
                    },
                    "then": {"required": ["repository"]},
                    "else": {"properties": {"repository": False}},
                }
            ],
        }
    )

    release: ReleaseName = Field(description="The name of the release.", examples=["web"])
    namespace: Namespace = Field(
        description="The namespace of the release (`--namespace`).", examples=["shop"]
    )
    context: Maybe[Line] = Field(
        default=None,
        description=(
            "The kubeconfig context (`--kube-context`). Defaults to `HELM_KUBECONTEXT`, then the "
            "current one."
        ),
    )
    chart: ChartName = Field(
        description=(
            "A local chart, as `./path` or `../path` from the stack's directory, or a remote one, "
            "as `repo/name`, `oci://host/path`, or its name in `repository`."
        ),
        examples=[
            "./",
            "../charts/web",
            "bitnami/redis",
            "oci://registry.example.com/charts/redis",
        ],
    )
    repository: Maybe[RepositoryUrl] = Field(
        default=None,
        description=(
            "The URL of the chart repository that has `chart`, so that no `helm repo add` is "
            "needed."
        ),
        examples=["https://charts.example.com/stable"],
    )
    version: Maybe[ChartVersion] = Field(
        default=None,
        description=(
            "The exact version of a remote chart (`--version`). Required for a remote chart, not "
            "allowed for a local one."
        ),
        examples=["1.2.3"],
    )
    values_files: list[ValuesFile] = Field(
        default=[],
        description=(
            "The values files, relative to the stack's directory, inside the repo (`--values`). "
            "Later files override earlier ones."
        ),
        examples=[["values-prod.yaml", "../common.yaml"]],
    )
    create_namespace: bool = Field(
        default=False,
        description="Create the namespace if it is missing (`--create-namespace`).",
    )
    ignore_differences: IgnoreDifferences = Field(default=[])
    wait: bool = Field(
        default=True,
        description="Wait until the objects are ready. Turning this off also turns off rollbacks.",
    )
    wait_for_jobs: bool = Field(
        default=False,
        description=(
            "Also wait until the release's Jobs are complete, after helm and without a rollback."
        ),
    )
    timeout: Maybe[Minutes] = Field(
        default=None,
        description=(
            "How many minutes helm waits for each hook, and for the objects (`--timeout`). Without "
            "it, what `deployTimeout` allows, or else 5."
        ),
        examples=[15],
    )
    rollback: bool = Field(
        default=True,
        description=(
            "Roll back a failed deploy, unless that could delete something that existed before."
        ),
    )
