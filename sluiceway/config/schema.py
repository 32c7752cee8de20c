"""Generates the JSON Schema of ``sluiceway.yaml`` from the pydantic models that validate it."""

from typing import Any

from pydantic import BaseModel
from pydantic.json_schema import GenerateJsonSchema, JsonSchemaValue, models_json_schema
from pydantic_core import core_schema

from sluiceway.adapters.registry import find_adapter, known_tools
from sluiceway.config.keys import FileKeys
from sluiceway.config.variables import NAME

_DIALECT = "https://json-schema.org/draft/2020-12/schema"
_REFERENCE_PREFIX = "#/$defs/"
_TEMPLATE_SUFFIX = "WithVariables"
_ANNOTATIONS = ("title", "description", "default", "examples")
_CONDITIONS = ("if", "then", "else", "allOf")
_NEVER_VARIABLES = ("targets", "destroy")


def json_schema() -> dict[str, Any]:
    """Return a strict schema that includes the options of every installed adapter."""
    option_models: dict[str, type[BaseModel]] = {}
    for tool in known_tools():
        if adapter := find_adapter(tool):
            option_models[tool] = adapter.options()

    models: list[type[BaseModel]] = [FileKeys, *option_models.values()]
    _references, generated = models_json_schema(
        [(model, "validation") for model in models],
        by_alias=True,
        schema_generator=_WithoutNullDefaults,
    )
    definitions = generated["$defs"]
    file_schema = definitions.pop("FileKeys")
    del file_schema["title"]
    file_schema["properties"]["stacks"]["items"] = _build_entry_schema(definitions, option_models)
    return {"$schema": _DIALECT, "title": "sluiceway.yaml", **file_schema, "$defs": definitions}


class _WithoutNullDefaults(GenerateJsonSchema):
    """Omits ``default: null``. An optional key may be absent, but it may not be null."""

    def default_schema(self, schema: core_schema.WithDefaultSchema) -> JsonSchemaValue:
        if "default" in schema and schema["default"] is None:
            return self.generate_inner(schema["schema"])
        return super().default_schema(schema)


def _build_entry_schema(
    definitions: dict[str, Any], option_models: dict[str, type[BaseModel]]
) -> dict[str, Any]:
    """Return the schema of an item of ``stacks``. Only one that is expanded may use variables."""
    entry = definitions["StackKeys"]
    entry["properties"]["tool"]["enum"] = list(option_models)
    # Each tool's own schema decides which options are allowed.
    del entry["properties"]["options"]["additionalProperties"]

    # An entry without a tool refers to a found stack. It needs a name, and can't have options.
    entry["anyOf"] = [
        {"required": ["tool"]},
        {"required": ["name"], "not": {"required": ["options"]}},
        {"required": ["targets"], "not": {"required": ["options"]}},
    ]

    # The template is a copy of the entry's schema, in which any value may be a variable.
    entry_reference = {"$ref": f"{_REFERENCE_PREFIX}StackKeys"}
    template_reference = _allow_variables_within(entry_reference, definitions)
    template = definitions[f"StackKeys{_TEMPLATE_SUFFIX}"]
    for key in _NEVER_VARIABLES:
        template["properties"][key] = entry["properties"][key]

    entry["allOf"] = []
    template["allOf"] = []
    for tool, model in option_models.items():
        condition = {"properties": {"tool": {"const": tool}}, "required": ["tool"]}
        reference = {"$ref": _REFERENCE_PREFIX + model.__name__}
        rule: dict[str, Any] = {"properties": {"options": reference}}
        if definitions[model.__name__].get("required"):
            rule["required"] = ["options"]
        template_rule = _allow_variables_within(rule, definitions)
        entry["allOf"].append({"if": condition, "then": rule})
        template["allOf"].append({"if": condition, "then": template_rule})

    has_path_glob = {"properties": {"path": {"pattern": r"\*"}}, "required": ["path"]}
    is_expanded = {"anyOf": [{"required": ["targets"]}, has_path_glob]}
    return {"if": is_expanded, "then": template_reference, "else": entry_reference}


def _allow_variables_within(schema: dict[str, Any], definitions: dict[str, Any]) -> dict[str, Any]:
    """Copy ``schema`` and the definitions that it uses, with variables allowed in their values."""
    # A condition on one key can't be decided if that key is a variable.
    copy = {key: value for key, value in schema.items() if key not in _CONDITIONS}
    if "$ref" in schema:
        name = schema["$ref"].removeprefix(_REFERENCE_PREFIX)
        copy["$ref"] += _TEMPLATE_SUFFIX
        if name + _TEMPLATE_SUFFIX not in definitions:
            # Reserve the name first, because a definition may refer to itself.
            template = definitions[name + _TEMPLATE_SUFFIX] = {}
            template.update(_allow_variables_within(definitions[name], definitions))

    if "properties" in schema:
        copy["properties"] = {
            key: _allow_variable(value, definitions) for key, value in schema["properties"].items()
        }
    for keyword in ("items", "additionalProperties", "propertyNames"):
        if isinstance(schema.get(keyword), dict):
            copy[keyword] = _allow_variable(schema[keyword], definitions)
    for keyword in ("anyOf", "oneOf"):
        if keyword in schema:
            copy[keyword] = [_allow_variables_within(part, definitions) for part in schema[keyword]]
    return copy


def _allow_variable(schema: dict[str, Any], definitions: dict[str, Any]) -> dict[str, Any]:
    """Return a schema that also accepts ``${NAME}``: alone, or for a string as a part of it."""
    rules = _allow_variables_within(schema, definitions)
    annotations = {key: rules.pop(key) for key in _ANNOTATIONS if key in rules}
    pattern = rf"\$\{{{NAME}\}}"
    if schema.get("type", "string") != "string":
        pattern = f"^{pattern}$"
    return {**annotations, "anyOf": [rules, {"type": "string", "pattern": pattern}]}
