"""Texts as helm and its diff plugin print them: a release, a render, and both forms of a diff."""

import json
from collections.abc import Callable, Iterable, Sequence
from itertools import chain, product
from random import Random
from typing import Any

from sluiceway.adapters.kubernetes.objects import LiveObject
from tests.adapters.kubernetes import random_trees
from tests.strategies import any_text

Tree = dict[str, Any]

MISSING = "Error: release: not found\n"
"""What helm says of a release that is not there."""

OURS = {"meta.helm.sh/release-name": "web", "meta.helm.sh/release-namespace": "shop"}
"""The annotations of a live object of the release."""


def made(kind: str = "ConfigMap", name: str = "a", api_version: str = "v1", **more: Any) -> Tree:
    """Return an object. ``annotations`` and ``namespace`` go to its metadata."""
    metadata = {key: more.pop(key) for key in ("annotations", "labels", "namespace") if key in more}
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **metadata}, **more}


def config(name: str = "a", /, **data: Any) -> Tree:
    """Return a ConfigMap with these texts."""
    return made("ConfigMap", name, data=data)


def hook(tree: Tree, event: str = "pre-upgrade") -> Tree:
    """Return the object as a hook."""
    return {**tree, "metadata": {**tree["metadata"], "annotations": {"helm.sh/hook": event}}}


def kept(tree: Tree) -> Tree:
    """Return the object as one that helm leaves behind."""
    return {**tree, "metadata": {**tree["metadata"], "annotations": {"helm.sh/resource-policy": "keep"}}}


def manifest(*trees: Tree, source: str = "web/templates/all.yaml") -> str:
    """Return what ``helm template`` prints of these objects. JSON is YAML."""
    return "".join(f"---\n# Source: {source}\n{json.dumps(tree, ensure_ascii=False)}\n" for tree in trees)


def stored(*trees: Tree, state: str = "deployed", revision: int = 1) -> str:
    """Return what ``helm get all`` prints of a release with these objects."""
    return f"{state} {revision}\n---\n{manifest(*trees)}\n"


def history(*revisions: tuple[int, str]) -> str:
    """Return what ``helm history`` prints."""
    return json.dumps([{"revision": revision, "status": status} for revision, status in revisions])


def said(change: str, tree: Tree, *fields: str, **more: Any) -> Tree:
    """Return what the structured output says of an object; each of ``fields`` is a path with its last key."""
    live = LiveObject(tree)
    parts = (field.rpartition(".") for field in fields)
    changes = [
        {"path": path, "field": field, "change": "replace", "oldValue": "x", "newValue": "y"}
        for path, _, field in parts
    ]
    return {
        "apiVersion": live.api_version,
        "kind": live.kind,
        "namespace": live.namespace or "shop",
        "name": live.name,
        "changeType": change,
        "resourceStatus": {"oldExists": change != "ADD", "newExists": change != "REMOVE"},
        **({"changes": changes} if changes else {}),
        **more,
    }


def structured(*entries: Tree) -> str:
    """Return a structured output."""
    return json.dumps(entries)


def crossed(*tables: Iterable[tuple[Any, ...]]) -> list[tuple[Any, ...]]:
    """Return each case of one table joined with each of the others."""
    return [tuple(chain(*cases)) for cases in product(*tables)]


def any_bytes(dice: Random) -> bytes:
    return dice.randbytes(dice.randrange(40))


def any_unicode(dice: Random) -> str:
    """Draw a text that UTF-8 can hold."""
    return any_text(20)(dice).encode("utf-8", "replace").decode()


def trees(leaves: Callable[[Random], Any], keys: Sequence[str]) -> Callable[[Random], Any]:
    return lambda dice: random_trees.tree(dice, lambda: leaves(dice), keys)


def maps(values: Callable[[Random], Any], keys: Sequence[str], least: int = 0) -> Callable[[Random], Tree]:
    return lambda dice: {dice.choice(keys): values(dice) for _ in range(dice.randint(least, 3))}
