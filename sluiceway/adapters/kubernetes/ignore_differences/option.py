"""Declares and validates the option ``ignoreDifferences`` for kubectl stacks and Helm stacks.

A validator returns its value, or raises ``ValueError``. The error's message continues a sentence
that starts with the name of the key.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Annotated, Any, ClassVar

from pydantic import AfterValidator, Field

from sluiceway.adapters.kubernetes.ignore_differences.paths import expand_path, pattern_covers
from sluiceway.adapters.kubernetes.object_changes import SERVER_FIELDS
from sluiceway.adapters.options import Maybe, Misfits, Namespace, Options, Text, text_of
from sluiceway.model.path_patterns import Key, PathPattern
from sluiceway.model.paths import write_path

_IDENTITY_PATHS = (("apiVersion",), ("kind",), ("metadata", "name"), ("metadata", "namespace"))

_POINTER_INDEX = re.compile("[0-9]{1,9}")

_BEFORE_DOTTED_METADATA_KEY = re.compile(
    r"""
    (?:^[\w.*-]*|\][\w.*-]*)                # Any steps before the map.
    \bmetadata\.(?:labels|annotations)\.
    (?=[^.\[]++\.|[^.\[/]++/)               # The key has a dot or a slash,
    (?!.*\])                                # and no brackets follow.
    """,
    re.VERBOSE,
)

_BEFORE_DOTTED_DATA_KEY = re.compile(r"^(?:data|stringData|binaryData)\.(?=[^.\[]++\.)")
"""Applies to ConfigMaps and Secrets only. Other kinds may have nested maps in ``data``."""

_ARGO_CD_KEYS = {
    "jsonPointers": "`/spec/replicas` is `paths: [spec.replicas]` here",
    "jqPathExpressions": (
        '`.webhooks[]?.clientConfig` is `paths: ["webhooks[*].clientConfig"]` here'
    ),
    "managedFieldsManagers": "list the fields that the manager writes under `paths`",
}
"""The keys of Argo CD's option with the same name, and what to write instead."""


def _validate_path(path: str) -> str:
    if not path.isprintable():
        raise ValueError("contains a control character or a line break: remove it")
    if path.startswith("/"):
        raise ValueError(f"is a JSON pointer: write `{_pointer_to_path(path)}`, as a row prints it")
    if "**" in path:
        raise ValueError(
            "contains `**`: use `*` for one name or index. "
            "A path already includes everything below it"
        )
    if problem := _dotted_key_problem(_BEFORE_DOTTED_METADATA_KEY, path):
        raise ValueError(problem)

    _validate_pattern(expand_path(path)[0])
    return path


def _validate_pattern(pattern: PathPattern) -> None:
    for step in pattern.steps[1:]:
        if isinstance(step, Key) and not step.is_quoted and step.glob.isdigit():
            raise ValueError(
                'has a number after a dot: write `[0]` for an item of a list, `["0"]` for a key'
            )
    for identity_path in _IDENTITY_PATHS:
        if pattern_covers(pattern, identity_path):
            raise ValueError(
                f"covers `{write_path(identity_path)}`, which identifies the object: "
                "name a field of its content"
            )
    if any(pattern_covers(pattern, ("metadata", name)) for name in SERVER_FIELDS):
        raise ValueError(
            "names a field that the API server maintains and that is never compared: remove it"
        )


def _require_paths(paths: list[str]) -> list[str]:
    if not paths:
        raise ValueError("lists no field: name one, such as `spec.replicas`")
    return paths


def _find_entry_problems(entry: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the key and the message for each problem that only the whole entry reveals."""
    for key, advice in _ARGO_CD_KEYS.items():
        if key in entry:
            yield key, f"is a key of Argo CD: {advice}"

    if entry.get("kind") in ("ConfigMap", "Secret") and isinstance(entry.get("paths"), list):
        for path in entry["paths"]:
            if problem := _dotted_key_problem(_BEFORE_DOTTED_DATA_KEY, str(path)):
                yield "paths", problem


def _dotted_key_problem(before_key: re.Pattern[str], path: str) -> str:
    """Return a message if an unquoted key of a string map would be read as several steps."""
    match = before_key.search(path)
    if match is None:
        return ""
    map_path = path[: match.end()].removesuffix(".")
    key = path[match.end() :]
    return f"has a key with a dot: write `{map_path}{write_path([key])}`"


def _pointer_to_path(pointer: str) -> str:
    segments: list[str | int] = []
    for token in pointer.removeprefix("/").split("/"):
        key = token.replace("~1", "/").replace("~0", "~")
        segments.append(int(key) if _POINTER_INDEX.fullmatch(key) else key)
    return write_path(segments).replace('["*"]', "[*]")


Kind = Annotated[
    str, text_of("[A-Z][A-Za-z0-9-]*", "one kind as a manifest writes it, such as `Deployment`")
]
Group = Annotated[
    str,
    text_of("[a-z0-9.-]*", "an API group without a version, such as `apps`; leave it out for any"),
]
ObjectName = Annotated[
    str, text_of(r"[^/\u0000-\u001f]+", "the name of an object, without its namespace")
]
FieldPath = Annotated[str, Text(_validate_path, r"[^/.].*")]


class IgnoredFields(Options):
    """Fields of some objects that the stack leaves to others."""

    fits: ClassVar[Misfits | None] = _find_entry_problems

    kind: Kind = Field(description="The kind of the objects.", examples=["Deployment"])
    group: Maybe[Group] = Field(
        default=None,
        description='Their API group, `""` for the core group. Defaults to any.',
        examples=["apps"],
    )
    name: Maybe[ObjectName] = Field(
        default=None, description="Their name, with `*` as a wildcard. Defaults to any."
    )
    namespace: Maybe[Namespace] = Field(
        default=None, description="Their namespace. Defaults to any."
    )
    paths: Annotated[list[FieldPath], AfterValidator(_require_paths)] = Field(
        description="The fields, as a row prints them. `*` matches any item, or part of one name.",
        examples=[
            ["spec.replicas"],
            ["containers[web].image"],
            ["webhooks[*].clientConfig.caBundle"],
        ],
        json_schema_extra={"minItems": 1},
    )


IgnoreDifferences = Annotated[
    list[IgnoredFields],
    Field(
        description=(
            "Fields that something else manages, such as an autoscaler. They are set when an "
            "object is created, and ignored afterwards."
        ),
    ),
]
