"""Declares resources one after the other, without dependencies between them."""

import hashlib
import os
from pathlib import Path

import pulumi

EDITED = False
STACK = pulumi.get_stack()

_declared = []


def change(old: object, new: object) -> object:
    """Return ``old`` until the scenario has edited this file."""
    return new if EDITED else old


async def _wait_for(resources: list) -> None:
    for resource in resources:
        await resource.urn.future()


def declare(base: type, kind: str, name: str, options: dict | None, properties: dict) -> pulumi.Resource:
    """Declare a resource. An input that turns out to be None makes it wait, and is not sent."""
    properties = {**properties, "after": _wait_for(_declared[-1:])}
    _declared.append(base(kind, name, properties, pulumi.ResourceOptions(**options or {})))
    return _declared[-1]


def item(name: str, options: dict | None = None, /, **properties: object) -> pulumi.Resource:
    """Declare an item."""
    return declare(pulumi.CustomResource, "shelf:index:Item", name, options, {"revision": None, **properties})


def crate(name: str, options: dict | None = None, /, **properties: object) -> pulumi.Resource:
    """Declare a crate, which takes any property."""
    return declare(pulumi.CustomResource, "shelf:index:Crate", name, options, properties)


def random_word() -> str:
    """Return seven hex digits that differ from call to call, also between two runs."""
    calls = Path(os.environ["SHELF_DIR"]).with_name(f"calls-{STACK}")
    with calls.open("a") as stream:
        stream.write(".")
    return hashlib.sha256(calls.read_bytes()).hexdigest()[:7]
