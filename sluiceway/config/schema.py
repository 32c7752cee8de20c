"""Generates the JSON Schema of ``sluiceway.yaml`` from the pydantic models that validate it."""

from typing import Any

from pydantic import BaseModel
from pydantic.json_schema import GenerateJsonSchema, JsonSchemaValue, models_json_schema
from pydantic_core import core_schema

from sluiceway.adapters.registry import find_adapter, known_tools
from sluiceway.config.keys import FileKeys

_DIALECT = "https://json-schema.org/draft/2020-12/schema"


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
    _tie_options_to_tool(definitions, option_models)
    return {"$schema": _DIALECT, "title": "sluiceway.yaml", **file_schema, "$defs": definitions}


class _WithoutNullDefaults(GenerateJsonSchema):
    """Omits ``default: null``. An optional key may be absent, but it may not be null."""

    def default_schema(self, schema: core_schema.WithDefaultSchema) -> JsonSchemaValue:
        if "default" in schema and schema["default"] is None:
            return self.generate_inner(schema["schema"])
        return super().default_schema(schema)


def _tie_options_to_tool(
    definitions: dict[str, Any], option_models: dict[str, type[BaseModel]]
) -> None:
    """Allow only known tools in an entry, and validate its ``options`` by its tool's schema."""
    entry = definitions["StackKeys"]
    entry["properties"]["tool"]["enum"] = list(option_models)
    # Each tool's own schema decides which options are allowed.
    del entry["properties"]["options"]["additionalProperties"]

    # An entry without a tool refers to a found stack. It needs a name, and can't have options.
    entry["anyOf"] = [
        {"required": ["tool"]},
        {"required": ["name"], "not": {"required": ["options"]}},
    ]

    entry["allOf"] = []
    for tool, model in option_models.items():
        condition = {"properties": {"tool": {"const": tool}}, "required": ["tool"]}
        rule: dict[str, Any] = {"properties": {"options": {"$ref": f"#/$defs/{model.__name__}"}}}
        if definitions[model.__name__].get("required"):
            rule["required"] = ["options"]
        entry["allOf"].append({"if": condition, "then": rule})
