"""The test provider ``shelf`` for Pulumi.

A ``shelf:index:Item`` is stored as the file ``$SHELF_DIR/<id>.json``. A ``shelf:index:Crate`` is an
item that accepts any property, and whose ``style`` makes it report changes as other providers do.
If a crate has the property ``reports``, it reports exactly the paths in that list as changed.

This file runs in the Python of the tool ``pulumi-sdk``, so it can't import the recorder.
"""

import asyncio
import json
import os
import signal
import sys
from collections.abc import Iterator, Mapping
from itertools import zip_longest
from pathlib import Path
from typing import Any

import pulumi
from pulumi.provider.experimental import provider as sdk
from pulumi.provider.experimental.property_value import Computed, PropertyValue
from pulumi.provider.experimental.server import main

VERSION = "1.0.0"
CRATE = "shelf:index:Crate"

STRING = {"type": "string"}
INPUTS = {
    # A change replaces the item, creating the new one first.
    "shelf": STRING,
    # A change replaces the item, deleting the old one first.
    "slot": STRING,
    "text": STRING,
    "token": STRING | {"secret": True},
    "labels": {"type": "object", "additionalProperties": STRING},
    "tags": {"type": "array", "items": STRING},
    # The value `auto` becomes the resource's name with a random suffix.
    "name": STRING,
    # An asset or an archive. The item stores its content.
    "box": {"$ref": "pulumi.json#/Any"},
}
COMPUTED_OUTPUTS = {"length": {"type": "number"}, "revision": {"type": "number"}}
REPLACING_INPUTS = ("shelf", "slot")

SCHEMA = {
    "name": "shelf",
    "version": VERSION,
    "provider": {"inputProperties": {"credentials": STRING}},
    "resources": {
        "shelf:index:Item": {"inputProperties": INPUTS, "properties": INPUTS | COMPUTED_OUTPUTS}
    },
    "functions": {"shelf:index:getOwner": {"outputs": {"properties": {"name": STRING}}}},
}

UNKNOWN = PropertyValue("04da6b54-80e4-46f7-96ec-b56ff0331ba9")
"""The engine's marker for an unknown value. The SDK reads it as ``Computed`` but can't write it."""


class Shelf(sdk.Provider):
    """Handles the requests of Pulumi's engine."""

    async def get_schema(self, _request: Any) -> Any:
        """Return the schema, which programs in YAML need."""
        return sdk.GetSchemaResponse(json.dumps(SCHEMA))

    async def invoke(self, _request: Any) -> Any:
        """Run the only function, ``getOwner``."""
        return sdk.InvokeResponse(to_properties({"name": "librarian"}))

    async def check(self, request: Any) -> Any:
        """Reject properties that an item does not have, and generate a name for ``auto``."""
        inputs = dict(request.new_inputs)
        unknown_keys = [key for key in inputs if not is_allowed(key, request.type)]
        failures = [sdk.CheckFailure(key, "is no property of an Item") for key in unknown_keys]

        if unwrap(inputs.get("name")) == "auto":
            random_name = PropertyValue(f"{request.name}-{request.random_seed.hex()[:7]}")
            inputs["name"] = request.old_inputs.get("name", random_name)
        return sdk.CheckResponse(inputs=inputs, failures=failures)

    async def diff(self, request: Any) -> Any:
        """Compare the new inputs with the item's last known state."""
        old = unwrap(request.old_state)
        new = unwrap(request.new_inputs)
        keys = set(INPUTS)
        if request.type == CRATE:
            keys = (old.keys() | new.keys()) - COMPUTED_OUTPUTS.keys()

        changed_keys = []
        detailed_diff = {}
        for key in sorted(keys):
            differences = dict(find_differences(key, old.get(key), new.get(key)))
            if not differences or key in request.ignore_changes:
                continue
            changed_keys.append(key)
            suffix = "_REPLACE" if key in REPLACING_INPUTS else ""
            for path, kind in differences.items():
                diff_kind = sdk.PropertyDiffKind[kind + suffix]
                detailed_diff[path] = sdk.PropertyDiff(diff_kind, input_diff=False)

        response = sdk.DiffResponse(
            changes=bool(changed_keys),
            replaces=[key for key in changed_keys if key in REPLACING_INPUTS],
            diffs=changed_keys,
            detailed_diff=detailed_diff,
            delete_before_replace="slot" in changed_keys,
        )
        apply_style(response, new.get("style"))
        if "reports" in new:
            update = sdk.PropertyDiff(sdk.PropertyDiffKind.UPDATE, input_diff=False)
            response.changes = True
            response.detailed_diff = dict.fromkeys(new["reports"], update)
        return response

    async def create(self, request: Any) -> Any:
        item_id = find_free_id(request.name)
        outputs = await write_item(item_id, request.properties, revision=1, preview=request.preview)
        return sdk.CreateResponse("" if request.preview else item_id, outputs)

    async def update(self, request: Any) -> Any:
        revision = int(unwrap(request.olds).get("revision", 0)) + 1
        outputs = await write_item(
            request.resource_id, request.news, revision=revision, preview=request.preview
        )
        return sdk.UpdateResponse(outputs)

    async def delete(self, request: Any) -> None:
        """Delete an item, or fail if ``SHELF_KEEPS`` is set."""
        if os.environ.get("SHELF_KEEPS"):
            raise RuntimeError("the shelf keeps it")
        item_file(request.resource_id).unlink(missing_ok=True)

    async def read(self, request: Any) -> Any:
        file = item_file(request.resource_id)
        if not file.exists():
            return sdk.ReadResponse("")
        item = json.loads(file.read_bytes())

        # As in providers bridged from Terraform, a field that the program never set is only an
        # output. An import has no inputs yet, and gets all of them.
        declared_keys = request.inputs or INPUTS
        inputs = {
            key: value
            for key, value in item.items()
            if key in declared_keys and is_allowed(key, request.type)
        }
        return sdk.ReadResponse(request.resource_id, to_properties(item), to_properties(inputs))


def is_allowed(key: str, resource_type: str) -> bool:
    return key in INPUTS or resource_type == CRATE


def item_file(item_id: str) -> Path:
    return Path(os.environ["SHELF_DIR"], f"{item_id}.json")


def find_free_id(name: str) -> str:
    """Return ``<name>-<number>`` with the lowest number that no item has."""
    number = 1
    while item_file(f"{name}-{number}").exists():
        number += 1
    return f"{name}-{number}"


async def write_item(item_id: str, inputs: Any, *, revision: int, preview: bool) -> dict[str, Any]:
    """Write an item, unless this is a preview, and return its outputs."""
    item = unwrap(inputs)
    text = item.get("text", "")
    length = text if isinstance(text, Computed) else len(text)
    outputs = item | {"length": length, "revision": revision}
    if preview:
        return to_properties(outputs | {"revision": Computed()})
    if text == "refused":
        raise RuntimeError(f"the shelf refuses {json.dumps(item, sort_keys=True)}")

    file = item_file(item_id)
    file.parent.mkdir(parents=True, exist_ok=True)
    if text == "slow":
        await wait_until_released(file)
    file.write_text(json.dumps(outputs, sort_keys=True), "utf-8")
    return to_properties(outputs)


async def wait_until_released(file: Path) -> None:
    """Create ``<id>.busy`` beside an item's file, and wait until a test or scenario removes it."""
    busy_file = file.with_suffix(".busy")
    busy_file.write_text(str(os.getpid()), "utf-8")
    sys.stderr.write("the shelf is busy\n")
    while busy_file.exists():  # noqa: ASYNC110 # Another process removes the file.
        await asyncio.sleep(0.05)


def find_differences(path: str, old: Any, new: Any) -> Iterator[tuple[str, str]]:
    """Yield the path and the kind of each difference. None means a missing value."""
    if isinstance(old, dict) and isinstance(new, dict):
        for key in sorted(old.keys() | new.keys()):
            quoted_key = json.dumps(key, ensure_ascii=False)
            segment = f".{key}" if key.isidentifier() else f"[{quoted_key}]"
            yield from find_differences(path + segment, old.get(key), new.get(key))
    elif isinstance(old, list) and isinstance(new, list):
        for index, (old_item, new_item) in enumerate(zip_longest(old, new)):
            yield from find_differences(f"{path}[{index}]", old_item, new_item)
    elif old == new:
        return
    elif old is None:
        yield path, "ADD"
    elif new is None:
        yield path, "DELETE"
    else:
        yield path, "UPDATE"


def apply_style(response: Any, style: str | None) -> None:
    """Change a diff so that it looks like that of a less precise provider."""
    if style in ("unquoted", "dotted"):
        opening, closing = (".", "") if style == "unquoted" else ('.["', '"]')
        response.detailed_diff = {
            path.replace('["', opening).replace('"]', closing): property_diff
            for path, property_diff in response.detailed_diff.items()
        }
    if style in ("names", "replaces", "nothing"):
        response.detailed_diff = {}
    if style in ("replaces", "nothing"):
        response.diffs = []
    if style == "nothing":
        response.replaces = []


def unwrap(value: Any) -> Any:
    """Convert the SDK's properties to JSON values, dropping the marks on secrets."""
    if isinstance(value, PropertyValue):
        value = value.value

    if isinstance(value, pulumi.Asset | pulumi.Archive):
        return read_asset(value)
    if isinstance(value, Mapping):
        return {key: unwrap(item) for key, item in value.items()}
    if isinstance(value, tuple):
        return [unwrap(item) for item in value]
    return value


def read_asset(asset: Any) -> Any:
    """Return the content of an asset, or the content of each file of an archive by name."""
    if isinstance(asset, pulumi.StringAsset):
        return asset.text
    if isinstance(asset, pulumi.AssetArchive):
        return unwrap(asset.assets)
    if isinstance(asset, pulumi.RemoteAsset):
        return asset.uri

    path = Path(asset.path)
    if not path.is_dir():
        return path.read_text("utf-8")
    return {
        file.relative_to(path).as_posix(): file.read_text("utf-8")
        for file in path.rglob("*")
        if file.is_file()
    }


def to_properties(item: Mapping[str, Any]) -> dict[str, Any]:
    """Convert an item for the engine. A secret in any field but ``token`` loses its mark."""
    return {key: wrap(value, secret=key == "token") for key, value in item.items()}


def wrap(value: Any, *, secret: bool = False) -> Any:
    """Convert a JSON value to the SDK's ``PropertyValue``."""
    if isinstance(value, Computed):
        return UNKNOWN

    if isinstance(value, dict):
        value = {key: wrap(item) for key, item in value.items()}
    elif isinstance(value, list):
        value = [wrap(item) for item in value]
    elif isinstance(value, int) and not isinstance(value, bool):
        value = float(value)
    return PropertyValue(value, is_secret=secret)


if __name__ == "__main__":
    # The engine stops its plugins with SIGINT. The SDK's own handling sometimes prints a traceback,
    # which would make takes differ.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    # The SDK adds a traceback to each error, which would contain this machine's paths.
    sys.tracebacklimit = 0
    main(sys.argv[1:], VERSION, Shelf())
