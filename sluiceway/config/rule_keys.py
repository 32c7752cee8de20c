"""Validates the values of ``protect``, ``unprotect``, ``hold``, ``autoDeploy`` and ``destroy``.

A glob that can match nothing is refused, because its author believes that it protects something.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Annotated, Any, Literal, get_args

from pydantic import (
    AfterValidator,
    BeforeValidator,
    ConfigDict,
    Discriminator,
    Field,
    Tag,
    WrapValidator,
)

from sluiceway.adapters.options import Fitting, Line, Maybe, Options, Text
from sluiceway.config.document import printable
from sluiceway.config.key_types import (
    LIST_TAG,
    MAPPING_TAG,
    STRING_TAG,
    Name,
    choose_list_tag,
    choose_mapping_tag,
    reject_control_characters,
)
from sluiceway.model.path_patterns import parse_pattern
from sluiceway.model.stacks import AutoDeployRule

SINGLE_STACK_KEYS = ("unprotect", "destroy")
"""These are never inherited, and never apply to several stacks at once."""

_OpName = Literal["create", "update", "replace", "delete"]
_OPS = get_args(_OpName)

_INSTANCE_KEY = re.compile(r'\[(?:"(?>\\.|[^"\\])*+"|[0-9*?]++)\]')
"""As in ``aws_instance.web[0]`` or ``module.site["eu"]``."""
_QUOTED_STRING = re.compile(r'"(?>\\.|[^"\\])*+"')
_NEVER_IN_ADDRESS = re.compile(r"^[!/]|[\s{}\[\]()|,^\\+]|//|[/.$]$")
_NEVER_IN_TYPE = re.compile(r"^/|[^\w*?:/.$@-]|//|[/.$]$")
_ACTION_PREFIX = "action "
"""The type of an action in a root module is the only one with a space."""
_TRIMMED_LINE = r"[^\s\u0000-\u001f](?:[^\u0000-\u001f]*[^\s\u0000-\u001f])?"


def _check_not_blank(value: str) -> None:
    reject_control_characters(value)
    if not value.strip():
        raise ValueError("is empty, so it can match nothing: write a type or an address")
    if value != value.strip():
        raise ValueError("starts or ends with a space, so it can match nothing: remove the space")


def _reject_unmatchable(match: re.Match[str] | None) -> None:
    if match:
        raise ValueError(
            f"can match nothing because of `{printable(match.group())}`: only `*` and `?` are "
            "special, and each item is one glob"
        )


def _check_protect_glob(value: str) -> str:
    _check_not_blank(value)
    # The name at the end of a Pulumi URN, and an instance's key, may contain any character.
    before_name = value.rpartition("::")[0] or value
    _reject_unmatchable(_NEVER_IN_ADDRESS.search(_INSTANCE_KEY.sub("_", before_name)))
    return value


def _check_type_glob(value: str) -> str:
    _check_not_blank(value)
    _reject_unmatchable(_NEVER_IN_TYPE.search(value.removeprefix(_ACTION_PREFIX)))
    return value


def _check_address(value: str) -> str:
    _check_not_blank(value)
    if "*" in _QUOTED_STRING.sub("", value):
        raise ValueError("is a glob, expected an exact address as the row prints it")
    return value


def _check_field_glob(value: str) -> str:
    reject_control_characters(value)
    if "**" in value:
        raise ValueError("contains `**`: use one `*` for each name, or `..` for any depth")
    try:
        parse_pattern(value)
    except ValueError as error:
        raise ValueError(f"can match nothing: {error}") from None
    if not value.strip('*.[]"'):
        raise ValueError("has only wildcards: name a field, or omit `paths` to allow every field")
    return value


def _check_op(value: Any) -> Any:
    if value in _OPS:
        return value
    problem = "expected `create`, `update`, `replace` or `delete`"
    if isinstance(value, str):
        problem = f"`{printable(value)}` is not an op, {problem}"
    raise ValueError(problem)


def _check_not_empty(items: list[Any]) -> list[Any]:
    if not items:
        raise ValueError("is an empty list, so the rule can match nothing: add an item")
    return items


def _check_hold(value: Any) -> Any:
    if isinstance(value, str):
        return value
    raise ValueError("expected the reason as text. To lift a hold, remove the key")


_NOT_EMPTY = (AfterValidator(_check_not_empty), Field(json_schema_extra={"minItems": 1}))
_Op = Annotated[_OpName, BeforeValidator(_check_op)]
_Ops = Annotated[
    Annotated[_Op, Tag(STRING_TAG)] | Annotated[list[_Op], *_NOT_EMPTY, Tag(LIST_TAG)],
    Discriminator(choose_list_tag),
]
_TypeGlob = Annotated[str, Text(_check_type_glob, rf"(?:{_ACTION_PREFIX})?[\w*?:/.$@-]+")]
_FieldGlob = Annotated[str, Text(_check_field_glob, r"(?!.*\*\*)" + _TRIMMED_LINE)]
_FieldGlobs = Annotated[list[_FieldGlob], *_NOT_EMPTY]
_Addresses = list[Annotated[str, Text(_check_address, _TRIMMED_LINE)]]

ProtectGlob = Annotated[str, Text(_check_protect_glob, _TRIMMED_LINE)]
Hold = Annotated[Line, BeforeValidator(_check_hold)]
Unprotect = Annotated[
    Annotated[_Addresses, Tag(STRING_TAG)] | Annotated[dict[Name, _Addresses], Tag(MAPPING_TAG)],
    Discriminator(choose_mapping_tag),
]
Destroy = Annotated[
    Annotated[bool, Tag(STRING_TAG)] | Annotated[list[Name], Tag(LIST_TAG)],
    Discriminator(choose_list_tag),
]


def _find_rule_misfits(rule: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield each key that does not go with the rule's ``op``, and why."""
    ops = rule["op"] if isinstance(rule.get("op"), list) else [rule.get("op")]
    if not ops or any(op not in _OPS for op in ops):
        return
    if "type" not in rule and set(ops) != {"update"}:
        yield "type", "is required for anything but an update: name the types that it applies to"
    if "paths" in rule and "update" not in ops:
        yield "paths", "applies only to updates: add `update` to `op`, or remove it"


class AutoDeployKeys(Options):
    """Changes that need no approval."""

    model_config = ConfigDict(
        json_schema_extra={
            "if": {"properties": {"op": {"enum": ["update", ["update"]]}}},
            "else": {"required": ["type"]},
        }
    )

    op: _Ops = Field(description="`create`, `update`, `replace` or `delete`, or a list of them.")
    type: Maybe[_TypeGlob] = Field(
        default=None,
        description="A glob of types. Required for anything but an update.",
        examples=["Deployment"],
    )
    paths: Maybe[_FieldGlobs] = Field(
        default=None,
        description="The fields that an update may change, as in `showValues`. Defaults to all.",
        examples=[["spec..containers[*].image"]],
    )


# `Options.fits` would not do: pydantic applies it only to the first field that uses a model.
AutoDeploy = list[Annotated[AutoDeployKeys, WrapValidator(Fitting(_find_rule_misfits))]]


def build_rule(keys: AutoDeployKeys) -> AutoDeployRule:
    ops = keys.op if isinstance(keys.op, list) else [keys.op]
    return AutoDeployRule(
        ops=tuple(dict.fromkeys(ops)),
        type=keys.type,
        paths=tuple(keys.paths) if keys.paths else None,
    )
