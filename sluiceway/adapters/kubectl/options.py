"""Declares and validates the options of a stack with ``tool: kubectl``.

The descriptions are shown to users, in the JSON schema for editors and in the docs. The adapter
reads the validated options through ``target.py``. An option that is not set must change neither a
hash nor a command line, so that existing approvals and recordings stay valid.
"""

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

ReplaceableKind = Annotated[str, text_of("Job", "`Job`, the only kind that is safe to replace")]

_LABEL_NAME = r"[A-Za-z0-9](?:[A-Za-z0-9._-]{0,61}[A-Za-z0-9])?"
"""The syntax of a label's value, and of the part of a key after the slash."""

_KEY_PREFIX = r"[a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?/"
"""The DNS name with which a key may start, as in ``example.com/team``."""

_RESERVED_KEYS = r"app\.kubernetes\.io/managed-by$|sluiceway\.dev/"
"""Sluiceway sets these keys on the inventory itself."""

MetadataKey = Annotated[
    str,
    text_of(
        f"(?!{_RESERVED_KEYS})(?:{_KEY_PREFIX})?{_LABEL_NAME}",
        "a key such as `team` or `example.com/team`; `app.kubernetes.io/managed-by` and "
        "`sluiceway.dev/…` are reserved",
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
    """The options of a kubectl stack. All of them are optional."""

    context: Maybe[Line] = Field(
        default=None,
        description="The kubeconfig context (`--context`). Defaults to the current one.",
    )
    namespace: Maybe[Namespace] = Field(
        default=None,
        description=(
            "The namespace for objects that don't set one (`--namespace`). Defaults to the "
            "context's namespace."
        ),
    )
    recursive: bool = Field(
        default=False,
        description=(
            "Also read the manifests in subdirectories, like `kubectl apply -R`. Not allowed for "
            "a kustomization or a single file."
        ),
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
        description=(
            "Let every deploy overwrite fields that another field manager owns, even without "
            "`--repair-drift`."
        ),
    )
    allow_empty: bool = Field(
        default=False,
        description=(
            "Accept a stack with no objects or a missing path. With `prune`, deploying it deletes "
            "everything that it deployed before."
        ),
    )
    field_manager: Maybe[FieldManager] = Field(
        default=None,
        description=(
            "The field manager that owns the stack's fields (`--field-manager`). Defaults to "
            "`kubectl`."
        ),
    )
    concurrency: Maybe[Annotated[int, Whole(1, 64)]] = Field(
        default=None,
        description=(
            "How many objects `kubectl diff` requests in parallel. Defaults to at most 16, or to "
            "1 if the stack has fewer than 8 objects."
        ),
    )
    wait: bool = Field(
        default=False,
        description=(
            "After applying, wait until the workloads are running, and only then prune. The wait "
            "ends after `deployTimeout`, or after 10 minutes if that is not set."
        ),
    )
    replace: list[ReplaceableKind] = Field(
        default=[],
        description=(
            "Kinds whose objects are deleted and created again if an immutable field changes. Only "
            "`Job` is accepted."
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
