"""The options of a stack with ``tool: kubectl``."""

from typing import Annotated

from pydantic import Field

from sluiceway.adapters.kubernetes.ignore_differences.option import IgnoreDifferences
from sluiceway.adapters.options import Line, Maybe, Namespace, Options, Whole, text_of

FieldManager = Annotated[
    str,
    text_of(
        r"[A-Za-z0-9][A-Za-z0-9._-]{0,127}",
        "at most 128 letters, digits, `.`, `_` and `-`, a letter or digit first",
    ),
]

_LABEL_NAME = r"[A-Za-z0-9](?:[A-Za-z0-9._-]{0,61}[A-Za-z0-9])?"
_RESERVED_KEYS = r"app\.kubernetes\.io/managed-by$|sluiceway\.dev/"

MetadataKey = Annotated[
    str,
    text_of(
        rf"(?!{_RESERVED_KEYS})(?:[a-z0-9](?:[a-z0-9.-]{{0,251}}[a-z0-9])?/)?{_LABEL_NAME}",
        "a key such as `team` or `example.com/team`; `app.kubernetes.io/managed-by` and "
        "`sluiceway.dev/…` are taken",
    ),
]
LabelValue = Annotated[
    str,
    text_of(
        f"(?:{_LABEL_NAME})?",
        "at most 63 letters, digits, `.`, `_` and `-`, a letter or digit first and last",
    ),
]


class KubectlOptions(Options):
    """What a kubectl stack can set. Each is off by default; none changes a hash or a command line unless it is set."""

    context: Maybe[Line] = Field(
        default=None,
        description="The kubeconfig context (`--context`). Defaults to the current one.",
    )
    namespace: Maybe[Namespace] = Field(
        default=None,
        description="The namespace of objects that name none (`--namespace`). Defaults to the context's.",
    )
    recursive: bool = Field(
        default=False,
        description="Read the manifests of every subdirectory too, like `kubectl apply -R`. "
        "Not for a kustomization or a single file.",
    )
    prune: bool = Field(
        default=False,
        description=(
            "Delete objects that are removed from the manifests. Keeps an inventory of the "
            "stack's objects in a ConfigMap."
        ),
    )
    force_conflicts: bool = Field(
        default=False,
        description="Let every deploy take fields that another field manager owns, without "
        "`--repair-drift`.",
    )
    allow_empty: bool = Field(
        default=False,
        description="Accept a stack with no objects or a missing path. With `prune`, all its objects are "
        "deleted.",
    )
    field_manager: Maybe[FieldManager] = Field(
        default=None,
        description="The field manager that owns the stack's fields (`--field-manager`). Defaults to "
        "`kubectl`.",
    )
    concurrency: Maybe[Annotated[int, Whole(1, 64)]] = Field(
        default=None,
        description="How many objects `kubectl diff` requests in parallel. By default up to 16, in sets "
        "of 8 or more.",
    )
    wait: bool = Field(
        default=False,
        description=(
            "End a deploy only when the workloads run, and prune after that. Without "
            "`deployTimeout` the wait ends after 10 minutes."
        ),
    )
    inventory_labels: Maybe[dict[MetadataKey, LabelValue]] = Field(
        json_schema_extra={"additionalProperties": False},
        default=None,
        description="Labels for the inventory ConfigMap, if a policy requires them.",
    )
    inventory_annotations: Maybe[dict[MetadataKey, str]] = Field(
        json_schema_extra={"additionalProperties": False},
        default=None,
        description="Annotations for the inventory ConfigMap.",
    )
    ignore_differences: IgnoreDifferences = Field(default=[])
