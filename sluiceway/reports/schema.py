"""The JSON Schema of what is printed with ``--format json``, from the types of :mod:`sluiceway.reports.json`.

Committed as ``schema/output.schema.json``; ``sluiceway schema output`` prints it.
"""

from typing import Any

from sluiceway.reports.json import CheckDocument, RowsDocument, StacksDocument

_TITLE = "What sluiceway prints with --format json, version 1"
_FAILED: dict[str, Any] = {"properties": {"state": {"const": "preview-failed"}}}
_ROW_RULES: list[dict[str, Any]] = [
    {"if": _FAILED, "then": {"required": ["reason"], "properties": {"hash": False}}},
    {
        "if": {"properties": {"outcome": {"enum": ["deployed", "in-sync", "moved"]}}, "required": ["outcome"]},
        "then": {"required": ["hash"], "not": _FAILED},
    },
    {
        "if": {"required": ["driftReason"]},
        "then": {"properties": {"driftChecked": {"const": False}, "hash": False}},
    },
]
_TOGETHER = {
    "drift": ["driftChecked"],
    "driftChecked": ["drift"],
    "driftReason": ["drift"],
    "outcome": ["done"],
    "done": ["outcome"],
}


def output_schema() -> dict[str, Any]:
    """Return the schema: draft 2020-12, strict (no key but those it names), one definition a document."""
    from pydantic import TypeAdapter  # noqa: PLC0415 - heavy, and needed only where a schema is made

    documents = TypeAdapter(RowsDocument | CheckDocument | StacksDocument).json_schema()
    schema = strict_schema({"title": _TITLE, **documents}, _TITLE)
    schema["$defs"]["Row"].update(allOf=_ROW_RULES, dependentRequired=_TOGETHER)
    return schema


def strict_schema(schema: dict[str, Any], title: str) -> dict[str, Any]:
    """Return pydantic's ``schema`` with no key allowed but those it names, and without "Document" in its names."""
    definitions = {name.removesuffix("Document"): _strict(part) for name, part in schema.pop("$defs", {}).items()}
    top = _strict(schema) if "properties" in schema else schema
    draft = "https://json-schema.org/draft/2020-12/schema"
    return {"$schema": draft, **_renamed(top), "title": title, "$defs": _renamed(definitions)}


def _strict(definition: dict[str, Any]) -> dict[str, Any]:
    for field in definition["properties"].values():
        field.pop("title", None)
    return {**definition, "title": definition["title"].removesuffix("Document"), "additionalProperties": False}


def _renamed(node: Any) -> Any:
    if isinstance(node, dict):
        return {
            key: value.removesuffix("Document") if key == "$ref" else _renamed(value) for key, value in node.items()
        }
    return [_renamed(item) for item in node] if isinstance(node, list) else node
