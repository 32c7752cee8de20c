"""Generates strict JSON Schemas from TypedDicts, with the help of pydantic.

A TypedDict's docstring and the :class:`Doc` of each field become descriptions in the schema.
"""

from dataclasses import dataclass
from typing import Any

_DRAFT = "https://json-schema.org/draft/2020-12/schema"

# The schema calls `RowDocument` just `Row`.
_CLASS_SUFFIX = "Document"


@dataclass(frozen=True, slots=True)
class Doc:
    """An annotation with a field's description and constraints. They are not checked at runtime."""

    description: str
    pattern: str | None = None
    minimum: int | None = None

    def __get_pydantic_json_schema__(self, core_schema: Any, handler: Any) -> dict[str, Any]:
        schema = {**handler(core_schema), "description": self.description}
        if self.pattern is not None:
            schema["pattern"] = self.pattern
        if self.minimum is not None:
            schema["minimum"] = self.minimum
        return schema


def generate_schema(document_type: Any, title: str) -> dict[str, Any]:
    """Return the schema of a TypedDict, or of a union of them. It rejects unknown keys."""
    # Importing pydantic is slow, and most users of the TypedDicts need no schema.
    from pydantic import TypeAdapter  # noqa: PLC0415

    root = TypeAdapter(document_type).json_schema()
    definitions = {
        name.removesuffix(_CLASS_SUFFIX): _make_strict(definition)
        for name, definition in root.pop("$defs", {}).items()
    }
    root = _make_strict(root) if "properties" in root else {"title": title, **root}

    schema = {"$schema": _DRAFT, **root, "title": title, "$defs": definitions}
    return {key: _rename_references(value) for key, value in schema.items()}


def _make_strict(definition: dict[str, Any]) -> dict[str, Any]:
    # Pydantic gives each field a title that only repeats its name.
    for field in definition["properties"].values():
        field.pop("title", None)
    return {
        **definition,
        "title": definition["title"].removesuffix(_CLASS_SUFFIX),
        "additionalProperties": False,
    }


def _rename_references(node: Any) -> Any:
    if isinstance(node, list):
        return [_rename_references(item) for item in node]
    if not isinstance(node, dict):
        return node
    return {
        key: value.removesuffix(_CLASS_SUFFIX) if key == "$ref" else _rename_references(value)
        for key, value in node.items()
    }
