"""Predicting what an apply will make of an object that the cluster can't dry-run yet.

The deploy compares this with a real dry run before it applies the object.
"""

from collections.abc import Iterator
from typing import Any

from sluiceway.adapters.kubectl.cluster.readings import Pair
from sluiceway.adapters.kubectl.commands import DEFAULT_MANAGER
from sluiceway.adapters.kubectl.manifests.documents import Manifest
from sluiceway.adapters.kubectl.ownership.leftovers import migrates
from sluiceway.adapters.kubectl.stages.dependencies import Needs
from sluiceway.adapters.kubernetes import crd
from sluiceway.adapters.kubernetes.field_sets import compare_ownership
from sluiceway.adapters.kubernetes.list_items import WHOLE_ITEM, item_key
from sluiceway.adapters.kubernetes.managed_fields import (
    Ownership,
    UnreadableFields,
    managed_entries,
)
from sluiceway.adapters.kubernetes.object_changes import (
    LAST_APPLIED,
    LAST_APPLIED_PATH,
    was_applied_client_side,
    without_server_fields,
)
from sluiceway.adapters.kubernetes.objects import LiveObject, Tree, as_list, as_mapping
from sluiceway.model.paths import Path
from sluiceway.model.trees import MISSING, Float, is_same_tree, remove_paths

_LIST_TYPE, _KEYS = "x-kubernetes-list-type", "x-kubernetes-list-map-keys"
_METADATA = {
    "properties": {
        "finalizers": {_LIST_TYPE: "set"},
        "ownerReferences": {_LIST_TYPE: "map", _KEYS: ["uid"]},
    }
}


def forecast(pair: Pair, needs: Needs, manager: str) -> LiveObject:
    """Return an object after the apply. Raises :class:`~.managed_fields.UnreadableFields`."""
    manifest = pair.manifest
    if pair.live:
        return applied(manifest, pair.live, needs.definition(manifest), manager)
    metadata = {**as_mapping(manifest.tree.get("metadata")), "namespace": needs.namespace(manifest)}
    return LiveObject({**manifest.tree, "metadata": metadata})


def applied(
    manifest: Manifest, live: LiveObject, definition: LiveObject | None, manager: str
) -> LiveObject:
    """Return ``live`` after the apply. Raises :class:`~.managed_fields.UnreadableFields`."""
    schema = crd.served_schemas(definition)[manifest.api_version] if definition else {}
    schema = {
        **schema,
        "properties": {**as_mapping(schema.get("properties")), "metadata": _METADATA},
    }
    stated = without_server_fields(manifest.tree)
    stated["metadata"].pop("namespace", None)
    if (
        "status" in manifest.tree
        and definition
        and not crd.has_status_subresource(definition, manifest.api_version)
    ):
        stated["status"] = manifest.tree["status"]
    tree = _merged(remove_paths(live.tree, set(_let_go(manifest, live, manager))), stated, schema)
    if definition:  # the server drops what the new schema does not declare
        tree = remove_paths(tree, set(crd.undeclared_fields(LiveObject(tree), definition)))
    if "status" not in stated:
        tree = {
            key: node
            for key, node in {**tree, "status": live.tree.get("status")}.items()
            if node is not None
        }
    if was_applied_client_side(live) and manager == DEFAULT_MANAGER:  # the server writes it anew
        tree = _merged(tree, {"metadata": {"annotations": {LAST_APPLIED: ""}}}, {})
    return LiveObject(tree)


def depends_on_schema(pair: Pair, old: LiveObject, new: LiveObject, manager: str) -> bool:
    """Tell whether an object that is there ends up otherwise under the new definition: a default, a dropped field."""
    if pair.live is None or pair.manifest.api_version not in crd.served_schemas(old):
        return False
    try:
        return not is_same_tree(
            *(applied(pair.manifest, pair.live, each, manager).tree for each in (old, new))
        )
    except UnreadableFields:
        return True


def _let_go(manifest: Manifest, live: LiveObject, manager: str) -> Iterator[Path]:
    """Yield what the stack holds, no longer states, and nobody else holds."""
    entries = managed_entries(live)
    own = [entry for entry in entries if entry.is_applied_by(manager) or migrates(entry, manifest)]
    others = [Ownership.resolve(entry, live) for entry in entries if entry not in own]
    for entry in own:
        unstated = compare_ownership(
            manifest.tree, entry.fields, live.tree, built_in=False
        ).undeclared
        yield from (path for path in unstated if not any(held.owns(path) for held in others))
        if not entry.is_applied_by(manager):
            yield LAST_APPLIED_PATH


def _merged(live: Any, stated: Any, schema: Tree) -> Any:
    if isinstance(stated, dict):
        return _merged_map(
            {} if schema.get("x-kubernetes-map-type") == "atomic" else as_mapping(live),
            stated,
            schema,
        )
    if isinstance(stated, list):
        return _merged_list(
            as_list(live) if schema.get(_LIST_TYPE) in ("map", "set") else [], stated, schema
        )
    if isinstance(stated, Float):  # the server writes 1.0 as 1, and 0.50 as 0.5
        return int(float(stated)) if float(stated).is_integer() else Float(float(stated))
    return stated


def _merged_map(live: Tree, stated: Tree, schema: Tree) -> Tree:
    properties, result = as_mapping(schema.get("properties")), dict(live)
    for key, node in stated.items():
        below = as_mapping(properties.get(key, schema.get("additionalProperties")))
        if node is not None or below.get("nullable"):
            result[key] = _merged(live.get(key), node, below)
        elif not isinstance(live.get(key), dict):
            result.pop(key, None)
    for key, below in properties.items():
        if key not in result and "default" in as_mapping(below):
            result[key] = _merged(MISSING, below["default"], below)
    return result


def _merged_list(live: list[Any], stated: list[Any], schema: Tree) -> list[Any]:
    """Merge by keys, in the stated order. An item of somebody else stays behind the stated one that it follows."""
    of_item = as_mapping(schema.get("items"))
    key_names = [str(name) for name in as_list(schema.get(_KEYS))] or [WHOLE_ITEM]
    whole = [_merged(MISSING, item, of_item) for item in stated]
    if not live:
        return whole

    keys = [item_key(item, key_names) for item in whole]
    given = dict(zip(keys, stated, strict=True))
    runs = {key: [item] for key, item in zip(keys, whole, strict=True)}
    run = first = list[Any]()
    for item in live:
        key = item_key(item, key_names)
        if key in given:
            run = runs[key] = [_merged(item, given[key], of_item)]
        else:
            run.append(item)
    return [item for each in (first, *runs.values()) for item in each]
