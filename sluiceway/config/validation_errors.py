"""Rewrites pydantic's validation errors as findings with a position and a hint.

The messages name keys and types. They never quote a string value, which could be a secret.
"""

from collections.abc import Iterator, Mapping
from typing import Any, get_args, get_origin

from pydantic import BaseModel, ValidationError
from pydantic.fields import FieldInfo
from pydantic_core import ErrorDetails

from sluiceway.adapters.options import found as describe_type
from sluiceway.config.document import Finding, Node, find_node, find_position, suggest_name
from sluiceway.config.key_types import LIST_TAG, MAPPING_TAG, STRING_TAG
from sluiceway.config.keys import FileKeys, TargetKeys
from sluiceway.config.rule_keys import SINGLE_STACK_KEYS
from sluiceway.model.paths import Path, Segment

MAX_FINDINGS = 1000
"""For one model. Further errors are only counted."""

_MAX_QUOTED_LENGTH = 40
_NOT_KEYS = (STRING_TAG, LIST_TAG, MAPPING_TAG, "[key]")
"""pydantic puts these into the location of an error, but they don't appear in the file."""
_EXPECTED_TYPES: Mapping[str, str] = {
    "string_type": "text",
    "bool_type": "true or false",
    "int_type": "a whole number",
    "list_type": "a list",
}


def explain_validation_error(
    error: ValidationError, model: type[BaseModel], root: Node, model_path: Path = ()
) -> list[Finding]:
    """Return a finding for each error of ``model``, which validated the node at ``model_path``."""
    findings = []
    for details in error.errors(include_url=False)[:MAX_FINDINGS]:
        relative_path = _read_path(details)
        path = (*model_path, *relative_path)
        problem = _describe_error(details, model, relative_path, find_node(root, path))
        findings.append(Finding(find_position(root, path), path, problem))

    omitted = error.error_count() - MAX_FINDINGS
    if omitted > 0:
        findings.append(Finding(findings[-1].position, model_path, f"and {omitted} more problems"))
    return findings


def list_keys(model: type[BaseModel]) -> list[str]:
    """Return the keys of ``model`` as they are spelled in the file."""
    return [field.alias or name for name, field in model.model_fields.items()]


def _read_path(details: ErrorDetails) -> Path:
    location = details["loc"]
    if details["type"] == "extra_forbidden":
        # The last segment is the user's unknown key, even if it looks like a tag.
        return (*_drop_tags(location[:-1]), location[-1])
    return _drop_tags(location)


def _drop_tags(location: Path) -> Path:
    return tuple(segment for segment in location if segment not in _NOT_KEYS)


def _describe_error(
    details: ErrorDetails, model: type[BaseModel], path: Path, node: Node | None
) -> str:
    value = details["input"]
    match details["type"]:
        case "missing":
            return f"is required: {_as_clause(_find_description(model, path))}"
        case "extra_forbidden":
            return _describe_unknown_key(path[-1], _find_model(model, path[:-1]))
        case "value_error":
            return str(details["ctx"]["error"])
        case "model_type" | "dict_type":
            return _describe_expected_mapping(value, path, _list_keys_at(model, path))
        case error_type if error_type in _EXPECTED_TYPES:
            hint = _make_type_hint(error_type, value, node)
            return f"expected {_EXPECTED_TYPES[error_type]}, found {describe_type(value)}{hint}"
        case _:
            return _as_clause(details["msg"])


def _describe_unknown_key(key: Segment, parent: type[BaseModel] | None) -> str:
    if parent in (FileKeys, TargetKeys) and key in SINGLE_STACK_KEYS:
        return "is about one stack, and is never inherited: move it to that stack's entry"

    known_keys = list_keys(parent) if parent else []
    suggestion = suggest_name(str(key), known_keys)
    ending = f"; did you mean `{suggestion}`?" if suggestion else "."
    return f"unknown key{ending} Known here: {', '.join(known_keys) or 'none'}"


def _describe_expected_mapping(value: Any, path: Path, known_keys: list[str]) -> str:
    problem = f"expected a mapping, found {describe_type(value)}"
    if isinstance(value, bool) and path:
        # For example, `drift: true` has to be `drift: {enabled: true}`.
        if "enabled" in known_keys:
            example = f"enabled: {describe_type(value)}"
        else:
            example = f"{known_keys[0]}: …" if known_keys else "…"
        return f"{problem}: write `{path[-1]}: {{{example}}}`"
    if known_keys:
        return f"{problem}. Known keys: {', '.join(known_keys)}"
    return problem


def _make_type_hint(error_type: str, value: Any, node: Node | None) -> str:
    is_unquoted_text = error_type == "string_type" and isinstance(value, (bool, int, float))
    if node and node.variable:
        advice = "write in quotes" if is_unquoted_text else "change"
        return f": {advice} the value of `{node.variable}` on line {node.position.line}"
    if is_unquoted_text:
        if node and 0 < len(node.source) <= _MAX_QUOTED_LENGTH:
            return f': write it in quotes, `"{node.source}"`'
        return ": write it in quotes"
    if error_type == "bool_type" and isinstance(value, str):
        return ": write true or false, without quotes"
    if error_type == "list_type" and isinstance(value, (str, dict)):
        return ": write each item on its own line, after `- `"
    return ""


def _find_description(model: type[BaseModel], path: Path) -> str:
    parent = _find_model(model, path[:-1])
    field = _find_field(parent, path[-1]) if parent else None
    if field and field.description:
        return field.description
    return "it has no default"


def _list_keys_at(model: type[BaseModel], path: Path) -> list[str]:
    nested_model = _find_model(model, path)
    return list_keys(nested_model) if nested_model else []


def _find_model(model: type[BaseModel], path: Path) -> type[BaseModel] | None:
    """Return the nested model that validates the mapping at ``path``, or None."""
    keys = (segment for segment in path if not isinstance(segment, int))
    for key in keys:
        field = _find_field(model, key)
        nested_model = next(_walk_models(field.annotation), None) if field else None
        if field is None or nested_model is None:
            return None
        # In a mapping of models, the next key is a name that the user chose.
        if get_origin(field.annotation) is dict and next(keys, None) is None:
            return None
        model = nested_model
    return model


def _find_field(model: type[BaseModel], key: Segment) -> FieldInfo | None:
    for name, field in model.model_fields.items():
        if (field.alias or name) == key:
            return field
    return None


def _walk_models(annotation: Any) -> Iterator[type[BaseModel]]:
    """Yield the models in a type annotation, such as the one in ``list[StackKeys]``."""
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        yield annotation
    for argument in get_args(annotation):
        yield from _walk_models(argument)


def _as_clause(sentence: str) -> str:
    """Drop the capital letter and the full stop, so that the sentence can follow a colon."""
    return sentence[:1].lower() + sentence[1:].removesuffix(".")
