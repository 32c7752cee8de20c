import json
from collections.abc import Iterator
from pathlib import Path
from typing import Annotated, Any

import pytest
from jsonschema import Draft202012Validator
from pydantic import Field

from sluiceway.adapters.options import Line, Options
from sluiceway.adapters.registry import find_adapter
from sluiceway.config import schema
from sluiceway.config.schema import json_schema
from tests.fakes import FakeAdapter

COMMITTED = Path(__file__).parents[2] / "schema/sluiceway.schema.json"
SCHEMA = json_schema()


@pytest.mark.slow
def test_schema_is_valid() -> None:
    Draft202012Validator.check_schema(SCHEMA)
    assert SCHEMA["$schema"] == "https://json-schema.org/draft/2020-12/schema"


def test_committed_schema_is_up_to_date() -> None:
    assert COMMITTED.read_text(encoding="utf-8") == json.dumps(SCHEMA, indent=2, ensure_ascii=False) + "\n", (
        "run: sluiceway schema > schema/sluiceway.schema.json"
    )


def objects(part: Any, at: str = "#") -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield each schema of a mapping with its keys, and where it stands."""
    if isinstance(part, dict):
        if "properties" in part and part.get("type") == "object":
            yield at, part
        for key, inner in part.items():
            yield from objects(inner, f"{at}/{key}")
    elif isinstance(part, list):
        for index, inner in enumerate(part):
            yield from objects(inner, f"{at}/{index}")


def test_every_mapping_is_strict() -> None:
    schemas = dict(objects(SCHEMA))
    assert {
        "#",
        "#/$defs/StackKeys",
        "#/$defs/KubectlOptions",
        "#/$defs/HelmOptions",
        "#/$defs/DashboardKeys",
    } <= schemas.keys()
    assert {at for at, part in schemas.items() if part["additionalProperties"] is not False} == set()


def test_every_key_has_a_description() -> None:
    for at, part in objects(SCHEMA):
        for key, inner in part["properties"].items():
            description = inner.get("description") or SCHEMA["$defs"][inner["$ref"].rpartition("/")[2]]["description"]
            assert description.endswith("."), f"{at} {key}"
            assert inner["title"], f"{at} {key}"


def test_every_default_is_valid() -> None:
    for _, part in objects(SCHEMA):
        for inner in part["properties"].values():
            if "default" in inner:
                Draft202012Validator({**inner, "$defs": SCHEMA["$defs"]}).validate(inner["default"])


def test_nothing_may_be_null() -> None:
    assert '"null"' not in json.dumps(SCHEMA)


class Release(Options):
    """The options of a tool that requires one."""

    release: Annotated[str, Field(description="The name of the release.")]
    notes: Line = Field(default="x", description="What to say.")


def test_installed_adapter_adds_its_options(monkeypatch: pytest.MonkeyPatch) -> None:
    class Adapter(FakeAdapter):
        def options(self) -> type[Release]:
            return Release

    monkeypatch.setattr(schema, "known_tools", lambda: ("kubectl", "release"))
    monkeypatch.setattr(schema, "find_adapter", lambda tool: Adapter() if tool == "release" else find_adapter(tool))
    validator = Draft202012Validator(json_schema())
    entry = {"path": "web", "tool": "release", "options": {"release": "web"}}
    assert validator.is_valid({"stacks": [entry, {"path": "x", "tool": "kubectl", "options": {"prune": True}}]})
    assert not validator.is_valid({"stacks": [{**entry, "options": {"prune": True}}]})
    assert not validator.is_valid({"stacks": [{"path": "web", "tool": "release"}]})
    assert not validator.is_valid({"stacks": [{**entry, "tool": "kubectl"}]})
