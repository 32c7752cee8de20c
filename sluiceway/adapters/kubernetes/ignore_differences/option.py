"""The option ``ignoreDifferences``, which kubectl and Helm stacks share.

A rule returns its value, or raises ``ValueError`` with the problem.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Annotated, Any, ClassVar

from pydantic import AfterValidator, Field

from sluiceway.adapters.kubernetes.ignore_differences.paths import expand_path, pattern_covers
from sluiceway.adapters.kubernetes.object_changes import SERVER_FIELDS
from sluiceway.adapters.options import Maybe, Misfits, Namespace, Options, Text, text_of
from sluiceway.model.path_patterns import Key
from sluiceway.model.paths import write_path

_IDENTITY = (("apiVersion",), ("kind",), ("metadata", "name"), ("metadata", "namespace"))
_INDEX = re.compile("[0-9]{1,9}")
_FLAT = re.compile(
    r"(?:^[\w.*-]*|\][\w.*-]*)\bmetadata\.(?:labels|annotations)\.(?=[^.\[]++\.|[^.\[/]++/)(?!.*\])"
)
_FLAT_DATA = re.compile(r"^(?:data|stringData|binaryData)\.(?=[^.\[]++\.)")
"""Maps of strings, before more than one name. Other kinds than ConfigMap and Secret may have a nested ``data``."""
_OF_ARGO = {
    "jsonPointers": "`/spec/replicas` is `paths: [spec.replicas]` here",
    "jqPathExpressions": '`.webhooks[]?.clientConfig` is `paths: ["webhooks[*].clientConfig"]` here',
    "managedFieldsManagers": "list the fields that the manager writes under `paths`",
}


def _path(value: str) -> str:
    """Return the path of a field that can be left to others."""
    if not value.isprintable():
        raise ValueError("holds a control character or a line break: take it out")
    if value.startswith("/"):
        raise ValueError(f"is a JSON pointer: write `{_from_pointer(value)}`, as a row prints it")
    if "**" in value:
        raise ValueError(
            "holds `**`: `*` stands for one name or index, and a path takes along all that is below it"
        )
    if problem := _dotted_key(_FLAT, value):
        raise ValueError(problem)
    glob = expand_path(value)[0]
    if any(
        isinstance(step, Key) and not step.is_quoted and step.glob.isdigit()
        for step in glob.steps[1:]
    ):
        raise ValueError(
            'has a number behind a dot: write `[0]` for an item of a list, `["0"]` for a key'
        )
    if found := next((path for path in _IDENTITY if pattern_covers(glob, path)), None):
        raise ValueError(
            f"covers `{write_path(found)}`, which says what object this is: name a field of its content"
        )
    if any(pattern_covers(glob, ("metadata", key)) for key in SERVER_FIELDS):
        raise ValueError(
            "names a field that the API server keeps for itself, and that is never compared: take it out"
        )
    return value


def _dotted_key(flat_map: re.Pattern[str], path: str) -> str:
    flat = flat_map.search(path)
    return (
        f"has a key with a dot: write `{path[: flat.end() - 1]}{write_path([path[flat.end() :]])}`"
        if flat
        else ""
    )


def _paths(value: list[str]) -> list[str]:
    """Return the paths of an entry."""
    if not value:
        raise ValueError("lists no field: name one, such as `spec.replicas`")
    return value


def _misfits(entry: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the keys of Argo CD's option of the same name, with what stands for each, and dotted keys of data."""
    yield from (
        (key, f"is a key of Argo CD: {instead}")
        for key, instead in _OF_ARGO.items()
        if key in entry
    )
    if entry.get("kind") in ("ConfigMap", "Secret") and isinstance(entry.get("paths"), list):
        yield from (
            ("paths", problem)
            for path in entry["paths"]
            if (problem := _dotted_key(_FLAT_DATA, str(path)))
        )


def _from_pointer(pointer: str) -> str:
    keys = (key.replace("~1", "/").replace("~0", "~") for key in pointer.split("/")[1:])
    return write_path([int(key) if _INDEX.fullmatch(key) else key for key in keys]).replace(
        '["*"]', "[*]"
    )


Kind = Annotated[
    str, text_of("[A-Z][A-Za-z0-9-]*", "one kind as a manifest writes it, such as `Deployment`")
]
Group = Annotated[
    str,
    text_of("[a-z0-9.-]*", "an API group without a version, such as `apps`; leave it out for any"),
]
FieldPath = Annotated[str, Text(_path, r"[^/.].*")]


class IgnoredFields(Options):
    """Fields of some objects that the stack leaves to others."""

    fits: ClassVar[Misfits | None] = _misfits

    kind: Kind = Field(description="The kind of the objects.", examples=["Deployment"])
    group: Maybe[Group] = Field(
        default=None,
        description='Their API group, `""` for the core group. Defaults to any.',
        examples=["apps"],
    )
    name: Maybe[
        Annotated[
            str, text_of(r"[^/\u0000-\u001f]+", "the name of an object, without its namespace")
        ]
    ] = Field(default=None, description="Their name, with `*` as a wildcard. Defaults to any.")
    namespace: Maybe[Namespace] = Field(
        default=None, description="Their namespace. Defaults to any."
    )
    paths: Annotated[list[FieldPath], AfterValidator(_paths)] = Field(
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
            "Fields that something else manages, such as an autoscaler. They are set when an object is created, and "
            "ignored afterwards."
        ),
    ),
]
