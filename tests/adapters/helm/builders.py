"""Builds the output of helm and its diff plugin: a release, a render, and both forms of a diff."""

import json
from collections.abc import Callable, Iterable, Sequence
from itertools import chain, product
from random import Random
from typing import Any

from sluiceway.adapters.kubernetes.objects import LiveObject
from tests.adapters.kubernetes import random_trees
from tests.strategies import any_text

Tree = dict[str, Any]

RELEASE_NOT_FOUND = "Error: release: not found\n"
"""Helm's error for a missing release."""

RELEASE_ANNOTATIONS = {"meta.helm.sh/release-name": "web", "meta.helm.sh/release-namespace": "shop"}
"""The annotations of a live object of the release."""


def kube_object(kind: str = "ConfigMap", name: str = "a", api_version: str = "v1", **more: Any) -> Tree:
    """Return an object. ``annotations`` and ``namespace`` go to its metadata."""
    metadata = {key: more.pop(key) for key in ("annotations", "labels", "namespace") if key in more}
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **metadata}, **more}


def config(name: str = "a", /, **data: Any) -> Tree:
    """Return a ConfigMap with this data."""
    return kube_object("ConfigMap", name, data=data)


def hook(tree: Tree, event: str = "pre-upgrade") -> Tree:
    """Return the object as a hook."""
    return {**tree, "metadata": {**tree["metadata"], "annotations": {"helm.sh/hook": event}}}


def with_keep_policy(tree: Tree) -> Tree:
    """Return the object with the annotation that keeps helm from deleting it."""
    return {**tree, "metadata": {**tree["metadata"], "annotations": {"helm.sh/resource-policy": "keep"}}}


def manifest(*trees: Tree, source: str = "web/templates/all.yaml") -> str:
    """Return what ``helm template`` prints of these objects. JSON is YAML."""
    return "".join(f"---\n# Source: {source}\n{json.dumps(tree, ensure_ascii=False)}\n" for tree in trees)


def release_output(*trees: Tree, state: str = "deployed", revision: int = 1) -> str:
    """Return what ``helm get all`` prints of a release with these objects."""
    return f"{state} {revision}\n---\n{manifest(*trees)}\n"


def history(*revisions: tuple[int, str]) -> str:
    """Return what ``helm history`` prints."""
    return json.dumps([{"revision": revision, "status": status} for revision, status in revisions])


def diff_entry(change: str, tree: Tree, *fields: str, **more: Any) -> Tree:
    """Return an object's entry in the structured diff. ``fields`` are the dotted paths that changed."""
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


def combine_cases(*tables: Iterable[tuple[Any, ...]]) -> list[tuple[Any, ...]]:
    """Return the product of the tables, with each combination joined into one tuple."""
    return [tuple(chain(*cases)) for cases in product(*tables)]


def any_bytes(rng: Random) -> bytes:
    return rng.randbytes(rng.randrange(40))


def any_unicode(rng: Random) -> str:
    """Draw a string that can be encoded as UTF-8."""
    return any_text(20)(rng).encode("utf-8", "replace").decode()


def trees(leaves: Callable[[Random], Any], keys: Sequence[str]) -> Callable[[Random], Any]:
    return lambda rng: random_trees.tree(rng, lambda: leaves(rng), keys)


def maps(values: Callable[[Random], Any], keys: Sequence[str], min_size: int = 0) -> Callable[[Random], Tree]:
    return lambda rng: {rng.choice(keys): values(rng) for _ in range(rng.randint(min_size, 3))}
