"""Validates the values of ``set``. No message quotes a literal, which could be a secret."""

import math
import re
from collections.abc import Iterator
from typing import Annotated, Any

from pydantic import BeforeValidator, ConfigDict, Discriminator, Field, Tag, WithJsonSchema

from sluiceway.adapters.options import Line, Maybe, Options, Text
from sluiceway.config.document import Node
from sluiceway.config.key_types import MAPPING_TAG, STRING_TAG, choose_mapping_tag
from sluiceway.model.paths import Path, Segment
from sluiceway.model.settings import Setting
from sluiceway.processes.environment import SEAL_KEY, is_own_secret

_VARIABLE = r"[A-Za-z_][A-Za-z0-9_]*"
_FORMS = ("value", "env", "stack")


def _check_variable(name: str) -> str:
    if not re.fullmatch(_VARIABLE, name):
        raise ValueError("expected the name of a variable, without `$`: letters, digits and `_`")
    if is_own_secret(name):
        raise ValueError(
            f"`{SEAL_KEY}` and `INPUT_*` are Sluiceway's own secrets, and never go into a stack: "
            "use another variable"
        )
    return name


def _check_scalar(value: Any) -> Any:
    if not isinstance(value, list):
        return value
    raise ValueError("is a list: write it as `{value: [...]}`")


def _check_form(keys: Any) -> Any:
    if not isinstance(keys, dict):
        return keys
    forms = [form for form in _FORMS if form in keys]
    if ("stack" in keys) != ("output" in keys):
        raise ValueError("needs both `stack` and `output` to read an output of another stack")
    if not forms:
        raise ValueError(
            "expected `value`, `env`, or `stack` with `output`. To set a mapping, write it as "
            "`{value: {...}}`"
        )
    if len(forms) > 1:
        raise ValueError(f"has both `{forms[0]}` and `{forms[1]}`: keep one")
    if "value" in keys and "secret" in keys:
        raise ValueError(
            "has `secret` with a `value`, but this file keeps no secret: use `env` or SOPS"
        )
    return keys


_VariableName = Annotated[str, Text(_check_variable, f"(?!INPUT_|{SEAL_KEY}$){_VARIABLE}")]


class SettingKeys(Options):
    """Where a value of `set` comes from."""

    model_config = ConfigDict(
        json_schema_extra={
            "oneOf": [{"required": [form]} for form in _FORMS],
            "dependentRequired": {"stack": ["output"], "output": ["stack"]},
            "not": {"required": ["value", "secret"]},
        }
    )

    value: Any = Field(default=None, description="A literal, which may be a list or a mapping.")
    env: Maybe[_VariableName] = Field(
        default=None, description="A variable of the environment. Its value is always a string."
    )
    stack: Maybe[Line] = Field(
        default=None,
        description="The id of a root module or a Pulumi stack. It becomes a `dependsOn`.",
    )
    output: Maybe[Line] = Field(default=None, description="The name of an output of that stack.")
    secret: bool = Field(default=False, description="Mask the variable's or the output's value.")


_Scalar = Annotated[
    Any,
    BeforeValidator(_check_scalar),
    WithJsonSchema({"not": {"type": ["array", "object"]}}),
    Tag(STRING_TAG),
]
SettingSource = Annotated[
    _Scalar | Annotated[SettingKeys, BeforeValidator(_check_form), Tag(MAPPING_TAG)],
    Discriminator(choose_mapping_tag),
]


def build_setting(key: str, source: Any) -> Setting:
    if not isinstance(source, SettingKeys):
        return Setting(key, literal=source)
    return Setting(
        key,
        literal=source.value,
        env=source.env or "",
        stack=source.stack or "",
        output=source.output or "",
        is_secret=source.secret,
    )


def find_unusable_literals(document: Node) -> Iterator[tuple[Path, str]]:
    """Yield a problem for each literal that is missing, or that JSON can't express."""
    for path, node in _walk_literals(document):
        if node.data is None and not node.source:
            yield path, 'has no value: write `null` or `""` if you mean that'
        elif isinstance(node.data, float) and not math.isfinite(node.data):
            yield path, "is not a finite number: write it in quotes"


def find_rewritten_numbers(document: Node) -> Iterator[tuple[Path, str]]:
    """Yield a warning for each number that loses its spelling, such as the tag ``1.10``."""
    for path, node in _walk_literals(document):
        if type(node.data) in (int, float) and str(node.data) != node.source:
            yield path, "is a number, so its spelling is lost: if it is text, write it in quotes"


def _walk_literals(document: Node) -> Iterator[tuple[Path, Node]]:
    """Yield each scalar that a ``set`` contains, directly or below ``value``."""
    for index, entry in _get_children(document, "stacks").items():
        for key, setting in _get_children(entry, "set").items():
            path = ("stacks", index, "set", key)
            if setting.is_scalar:
                yield path, setting
            elif "value" in setting.children:
                yield from _walk_scalars((*path, "value"), setting.children["value"])


def _get_children(node: Node, key: str) -> dict[Segment, Node]:
    return node.children[key].children if key in node.children else {}


def _walk_scalars(path: Path, node: Node) -> Iterator[tuple[Path, Node]]:
    if node.is_scalar:
        yield path, node
    for segment, child in node.children.items():
        yield from _walk_scalars((*path, segment), child)
