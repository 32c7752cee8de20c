"""The provider ``shelf`` for Pulumi. A ``shelf:index:Item`` is the file ``$SHELF_DIR/<id>.json``.

A ``shelf:index:Crate`` is an item that takes any property, and reports its changes in the ``style`` of other providers.

It runs in the Python of the tool ``pulumi-sdk``, and imports nothing of the recorder.
"""

import asyncio
import json
import os
import signal
import sys
from collections.abc import Iterator, Mapping
from itertools import count, zip_longest
from pathlib import Path
from typing import Any

import pulumi
from pulumi.provider.experimental import provider as sdk
from pulumi.provider.experimental.property_value import Computed, PropertyValue
from pulumi.provider.experimental.server import main

VERSION = "1.0.0"
TEXT = {"type": "string"}
INPUTS = {
    "shelf": TEXT,  # a change replaces the item, and makes the new one first
    "slot": TEXT,  # a change replaces the item, and deletes the old one first
    "text": TEXT,
    "token": TEXT | {"secret": True},
    "labels": {"type": "object", "additionalProperties": TEXT},
    "tags": {"type": "array", "items": TEXT},
    "name": TEXT,  # `auto` becomes the resource's name with a random suffix
    # an asset or an archive, of which the item holds the content
    "box": {"$ref": "pulumi.json#/Any"},
}
OUTPUTS = INPUTS | {"length": {"type": "number"}, "revision": {"type": "number"}}
SCHEMA = {
    "name": "shelf",
    "version": VERSION,
    "provider": {"inputProperties": {"credentials": TEXT}},
    "resources": {"shelf:index:Item": {"inputProperties": INPUTS, "properties": OUTPUTS}},
    "functions": {"shelf:index:getOwner": {"outputs": {"properties": {"name": TEXT}}}},
}
CRATE = "shelf:index:Crate"
REPLACING = ("shelf", "slot")

UNKNOWN = PropertyValue("04da6b54-80e4-46f7-96ec-b56ff0331ba9")
"""The engine's sign for a value that is not known yet. The SDK reads it as ``Computed``, and can't write that."""


def plain(value: Any) -> Any:
    """Return properties as JSON has them, without their marks."""
    value = value.value if isinstance(value, PropertyValue) else value
    if isinstance(value, pulumi.Asset | pulumi.Archive):
        return content(value)
    if isinstance(value, Mapping):
        return {key: plain(item) for key, item in value.items()}
    return [plain(item) for item in value] if isinstance(value, tuple) else value


def content(asset: Any) -> Any:
    """Return the text of an asset, or the texts in an archive by their names."""
    if isinstance(asset, pulumi.StringAsset):
        return asset.text
    if isinstance(asset, pulumi.AssetArchive):
        return plain(asset.assets)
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


def wrapped(value: Any, *, secret: bool = False) -> Any:
    """Return a value as the SDK takes it."""
    if isinstance(value, Computed):
        return UNKNOWN
    if isinstance(value, dict):
        value = {key: wrapped(item) for key, item in value.items()}
    elif isinstance(value, list):
        value = [wrapped(item) for item in value]
    return PropertyValue(float(value) if type(value) is int else value, is_secret=secret)


def properties(item: Mapping[str, Any]) -> dict[str, Any]:
    """Return an item for the engine. Only ``token`` is marked: a secret in another field comes back unmarked."""
    return {key: wrapped(value, secret=key == "token") for key, value in item.items()}


def differences(path: str, old: Any, new: Any) -> Iterator[tuple[str, str]]:
    """Yield the path and the kind of each difference. None is a value that is not there."""
    if isinstance(old, dict) and isinstance(new, dict):
        for key in sorted(old.keys() | new.keys()):
            step = f".{key}" if key.isidentifier() else f"[{json.dumps(key, ensure_ascii=False)}]"
            yield from differences(path + step, old.get(key), new.get(key))
    elif isinstance(old, list) and isinstance(new, list):
        for index, sides in enumerate(zip_longest(old, new)):
            yield from differences(f"{path}[{index}]", *sides)
    elif old != new:
        yield path, "ADD" if old is None else "DELETE" if new is None else "UPDATE"


def in_style(style: str | None, response: Any) -> Any:
    """Return a diff as another kind of provider would report it."""
    if style in ("unquoted", "dotted"):
        opening, closing = (".", "") if style == "unquoted" else ('.["', '"]')
        paths = response.detailed_diff.items()
        response.detailed_diff = {
            path.replace('["', opening).replace('"]', closing): kind for path, kind in paths
        }
    if style in ("names", "replaces", "nothing"):
        response.detailed_diff = {}
    if style in ("replaces", "nothing"):
        response.diffs = []
    if style == "nothing":
        response.replaces = []
    return response


def file_of(name: str) -> Path:
    """Return the file of the item with the id ``name``."""
    return Path(os.environ["SHELF_DIR"], f"{name}.json")


async def put(file: Path, inputs: Any, revision: int, *, preview: bool) -> dict[str, Any]:
    """Write an item, unless this is a preview, and return its outputs."""
    item = plain(inputs)
    text = item.get("text", "")
    outputs = item | {
        "length": text if isinstance(text, Computed) else len(text),
        "revision": revision,
    }
    if preview:
        return properties(outputs | {"revision": Computed()})
    if text == "refused":
        raise RuntimeError(f"the shelf refuses {json.dumps(item, sort_keys=True)}")
    file.parent.mkdir(parents=True, exist_ok=True)
    if text == "slow":
        # No fixed time: whoever wants this write to end removes the file.
        busy = file.with_suffix(".busy")
        busy.write_text(str(os.getpid()), "utf-8")
        sys.stderr.write("the shelf is busy\n")
        while busy.exists():  # noqa: ASYNC110 - another process removes it
            await asyncio.sleep(0.05)
    file.write_text(json.dumps(outputs, sort_keys=True), "utf-8")  # noqa: ASYNC240 - a few bytes
    return properties(outputs)


class Shelf(sdk.Provider):
    """The provider's answers to the engine."""

    async def get_schema(self, _request: Any) -> Any:
        """Describe the item, for programs in YAML."""
        return sdk.GetSchemaResponse(json.dumps(SCHEMA))

    async def invoke(self, _request: Any) -> Any:
        """Answer the only function, ``getOwner``."""
        return sdk.InvokeResponse(properties({"name": "librarian"}))

    async def check(self, request: Any) -> Any:
        """Refuse properties that an item does not have, and make up a name if asked to."""
        unknown = [key for key in request.new_inputs if key not in INPUTS and request.type != CRATE]
        wrong = [sdk.CheckFailure(key, "is no property of an Item") for key in unknown]
        inputs = dict(request.new_inputs)
        if plain(inputs.get("name")) == "auto":
            random_name = PropertyValue(f"{request.name}-{request.random_seed.hex()[:7]}")
            inputs["name"] = request.old_inputs.get("name", random_name)
        return sdk.CheckResponse(inputs=inputs, failures=wrong)

    async def diff(self, request: Any) -> Any:
        """Compare the new inputs with the item as it was last seen."""
        old, new = plain(request.old_state), plain(request.new_inputs)
        keys = (
            (old.keys() | new.keys()) - {"length", "revision"} if request.type == CRATE else INPUTS
        )
        found = {key: dict(differences(key, old.get(key), new.get(key))) for key in sorted(keys)}
        changed = [
            key for key, paths in found.items() if paths and key not in request.ignore_changes
        ]
        detailed = {
            path: sdk.PropertyDiff(
                sdk.PropertyDiffKind[kind + "_REPLACE" * (key in REPLACING)], input_diff=False
            )
            for key in changed
            for path, kind in found[key].items()
        }
        response = sdk.DiffResponse(
            changes=bool(changed),
            replaces=[key for key in changed if key in REPLACING],
            diffs=changed,
            detailed_diff=detailed,
            delete_before_replace="slot" in changed,
        )
        return in_style(new.get("style"), response)

    async def create(self, request: Any) -> Any:
        """Make an item. Its id is its name and the first free number."""
        name = next(
            name for number in count(1) if not file_of(name := f"{request.name}-{number}").exists()
        )
        outputs = await put(file_of(name), request.properties, 1, preview=request.preview)
        return sdk.CreateResponse("" if request.preview else name, outputs)

    async def update(self, request: Any) -> Any:
        """Write an item again."""
        revision = int(plain(request.olds).get("revision", 0)) + 1
        outputs = await put(
            file_of(request.resource_id), request.news, revision, preview=request.preview
        )
        return sdk.UpdateResponse(outputs)

    async def delete(self, request: Any) -> None:
        """Delete an item, unless ``SHELF_KEEPS`` is set."""
        if os.environ.get("SHELF_KEEPS"):
            raise RuntimeError("the shelf keeps it")
        file_of(request.resource_id).unlink(missing_ok=True)

    async def read(self, request: Any) -> Any:
        """Read an item. As with bridged providers, what the program never set is an output and no input."""
        file = file_of(request.resource_id)
        if not file.exists():
            return sdk.ReadResponse("")
        item = json.loads(file.read_bytes())
        known = item if request.type == CRATE else INPUTS
        inputs = {
            key: value
            for key, value in item.items()
            if key in known and key in (request.inputs or INPUTS)
        }
        return sdk.ReadResponse(request.resource_id, properties(item), properties(inputs))


if __name__ == "__main__":
    # The engine ends its plugins with SIGINT. The SDK's way of ending prints a traceback in some runs only.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    sys.tracebacklimit = 0  # the SDK adds the traceback to each error, with this machine's paths
    main(sys.argv[1:], VERSION, Shelf())
